package paxoslab.course;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What one row of a roster says about a student. Most tables give only a few of the fields.
 *
 * @param due a personal deadline
 * @param lateDays the student's remaining free late days
 */
public record RosterRow(
    String submission,
    String name,
    String email,
    String id,
    String sisId,
    String login,
    String section,
    @Nullable Instant submitted,
    @Nullable Instant due,
    @Nullable Integer lateDays,
    String replyTo,
    DateNotes dateNotes)
    implements StudentDetails {
  public static RosterRow undated(String submission, String name, String email, String id) {
    return new RosterRow(
        submission, name, email, id, "", "", "", null, null, null, "", DateNotes.NONE);
  }

  public RosterRow withDates(
      @Nullable Instant newSubmitted, @Nullable Instant newDue, DateNotes notes) {
    return new RosterRow(
        submission,
        name,
        email,
        id,
        sisId,
        login,
        section,
        newSubmitted,
        newDue,
        lateDays,
        replyTo,
        notes);
  }

  /** True if the row names no student, and so is about all authors of its submission. */
  public boolean namesOnlySubmission() {
    return isNameless() && hasNoIdentifier();
  }

  public boolean hasOnlyName() {
    return submission.isEmpty() && hasNoIdentifier();
  }

  public boolean hasDates() {
    return submitted != null || due != null || lateDays != null;
  }

  /** This row's dates, for all authors of a submission. */
  public RosterRow forSubmission(String newSubmission) {
    return new RosterRow(
        newSubmission,
        newSubmission,
        "",
        "",
        "",
        "",
        section,
        submitted,
        due,
        lateDays,
        replyTo,
        dateNotes);
  }

  public RosterRow withSubmission(String newSubmission) {
    return new RosterRow(
        newSubmission,
        isNameless() ? newSubmission : name,
        email,
        id,
        sisId,
        login,
        section,
        submitted,
        due,
        lateDays,
        replyTo,
        dateNotes);
  }

  /** The student of a saved roster's row, who hasn't been looked up in the list of people. */
  public Student toStudent() {
    return new Student(
        submission,
        name,
        email,
        id,
        sisId,
        login,
        section,
        submitted,
        due,
        lateDays,
        replyTo,
        Student.NOBODY,
        List.of(),
        dateNotes);
  }

  /**
   * Returns this row with missing dates, late days and feedback prefix filled in from {@code
   * other}, an earlier row about the same student.
   *
   * @param givenColumns the columns of this row's table. An empty cell in one of them is deliberate
   *     and stays empty, unless {@code other} has a platform's extension or an unreadable date
   *     there
   */
  public RosterRow withMissingDatesFrom(RosterRow other, Set<RosterColumn> givenColumns) {
    RosterRow timeSource = overridesTimeOf(other, givenColumns) ? this : other;
    RosterRow dueSource = overridesDueOf(other, givenColumns) ? this : other;
    boolean overridesLateDays = lateDays != null || givenColumns.contains(RosterColumn.LATE_DAYS);
    return new RosterRow(
        submission,
        name,
        email,
        id,
        sisId,
        login,
        section,
        timeSource.submitted,
        dueSource.due,
        overridesLateDays ? lateDays : other.lateDays,
        replyTo.isEmpty() ? other.replyTo : replyTo,
        new DateNotes(
            dueSource.dateNotes.isExtension(),
            timeSource.dateNotes.unreadableTime(),
            dueSource.dateNotes.unreadableDue(),
            timeSource.dateNotes.platformTime()));
  }

  private boolean overridesTimeOf(RosterRow other, Set<RosterColumn> givenColumns) {
    if (submitted != null || !dateNotes.unreadableTime().isEmpty()) {
      return true;
    }
    return givenColumns.contains(RosterColumn.SUBMITTED)
        && other.dateNotes.unreadableTime().isEmpty();
  }

  private boolean overridesDueOf(RosterRow other, Set<RosterColumn> givenColumns) {
    if (due != null) {
      // A platform's extension must not shorten a deadline that the staff have set.
      boolean otherHasFixedDue = other.due != null && !other.dateNotes.isExtension();
      return !otherHasFixedDue || !dateNotes.isExtension() || !due.isBefore(other.due);
    }
    boolean clearsDue =
        givenColumns.contains(RosterColumn.DUE)
            && !other.dateNotes.isExtension()
            && other.dateNotes.unreadableDue().isEmpty();
    return clearsDue || !dateNotes.unreadableDue().isEmpty();
  }
}
