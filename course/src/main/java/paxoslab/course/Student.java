package paxoslab.course;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A person in one lab, as a roster's row states them or as tables and pages show them: who they
 * are, the name of their submission or result, and its dates. Most rows give only a few of the
 * fields.
 *
 * @param due this student's due date; null if the course's applies
 * @param lateDays this student's free late days; null if the course's number applies
 * @param person the student's number in the course's list of people, the same in all labs; {@link
 *     #NOBODY} until it is looked up
 * @param holds why the student's grade is open, apart from an unusable result
 */
public record Student(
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
    int person,
    List<Hold> holds,
    DateNotes dateNotes)
    implements StudentDetails {
  /** The {@link #person} of a student who is not in the list of people. */
  public static final int NOBODY = -1;

  /** A student without dates, late days or a feedback prefix. */
  public static Student undated(
      String submission,
      String name,
      String email,
      String id,
      String sisId,
      String login,
      String section) {
    return new Student(
        submission,
        name,
        email,
        id,
        sisId,
        login,
        section,
        null,
        null,
        null,
        "",
        NOBODY,
        List.of(),
        DateNotes.NONE);
  }

  /** A student known only by the name of their submission. */
  public static Student of(String submission) {
    return of(submission, submission, /* email= */ "");
  }

  /** A student known only by the name and email in a table of grades; both may be empty. */
  public static Student of(String submission, String name, String email) {
    String shownName = name.isEmpty() ? submission : name;
    return undated(
        submission,
        shownName,
        email,
        /* id= */ "",
        /* sisId= */ "",
        /* login= */ "",
        /* section= */ "");
  }

  /**
   * The due date that applies to this student; null if there is none. Their own date replaces the
   * course's, except that a platform's extension applies only if it is later.
   */
  public @Nullable Instant effectiveDue(@Nullable Instant courseDue) {
    boolean ownDateApplies =
        due != null && (!dateNotes.isExtension() || (courseDue != null && due.isAfter(courseDue)));
    return ownDateApplies ? due : courseDue;
  }

  /** True if a row names no student, and so is about all authors of its submission. */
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

  public Student withSubmission(String newSubmission) {
    return withSubmissionAndName(newSubmission, isNameless() ? newSubmission : name);
  }

  public Student withDates(
      @Nullable Instant newSubmitted, @Nullable Instant newDue, DateNotes notes) {
    return withDetails(newSubmitted, newDue, lateDays, replyTo, notes);
  }

  /** Returns this student with another's dates, free late days and feedback prefix. */
  public Student withDatesOf(Student other) {
    return withDetails(other.submitted, other.due, other.lateDays, other.replyTo, other.dateNotes);
  }

  public Student withPerson(int newPerson) {
    return withIdentity(submission, name, id, newPerson, holds);
  }

  /** Returns this student with further reasons to hold their grade. */
  public Student withHolds(List<Hold> added) {
    List<Hold> all = Stream.concat(holds.stream(), added.stream()).distinct().toList();
    return withIdentity(submission, name, id, person, all);
  }

  /** Returns this student with only the holds that leave open who made a submission. */
  public Student withOnlyHoldsAboutIdentity() {
    return withIdentity(
        submission, name, id, person, holds.stream().filter(Hold::isAboutIdentity).toList());
  }

  public boolean isHeldFor(Hold.Reason reason) {
    return holds.stream().anyMatch(hold -> hold.reason() == reason);
  }

  /** Returns this student with a different submission and name. */
  public Student withSubmissionAndName(String newSubmission, String newName) {
    return withIdentity(newSubmission, newName, id, person, holds);
  }

  /** Returns this student with the dates, free late days and feedback prefix of one submission. */
  public Student withDetails(
      @Nullable Instant newSubmitted,
      @Nullable Instant newDue,
      @Nullable Integer freeDays,
      String replyPrefix,
      DateNotes notes) {
    return new Student(
        submission,
        name,
        email,
        id,
        sisId,
        login,
        section,
        newSubmitted,
        newDue,
        freeDays,
        replyPrefix,
        person,
        holds,
        notes);
  }

  public Student withId(String newId) {
    return withIdentity(submission, name, newId, person, holds);
  }

  private Student withIdentity(
      String newSubmission, String newName, String newId, int newPerson, List<Hold> newHolds) {
    return new Student(
        newSubmission,
        newName,
        email,
        newId,
        sisId,
        login,
        section,
        submitted,
        due,
        lateDays,
        replyTo,
        newPerson,
        newHolds,
        dateNotes);
  }
}
