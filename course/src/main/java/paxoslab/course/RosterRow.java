package paxoslab.course;

import java.time.Instant;
import java.util.List;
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
    return submitted != null || hasLabDates();
  }

  /** True if it has a deadline or free days, which unlike a time are about only one lab. */
  public boolean hasLabDates() {
    return due != null || lateDays != null;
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
}
