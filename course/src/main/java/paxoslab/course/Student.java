package paxoslab.course;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A person in one lab, as tables and pages show them: who they are, the name of their result, and
 * the dates of the version that counts. It is computed from {@link RosterRow}s and {@link
 * DownloadEntry}s.
 *
 * @param due this student's due date; null if the course's applies
 * @param lateDays this student's free late days; null if the course's number applies
 * @param person the student's number in the course's list of people, the same in all labs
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

  /** Creates a student who hasn't been looked up in the course's list of people yet. */
  public Student(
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
      String replyTo) {
    this(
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
        /* holds= */ List.of(),
        DateNotes.NONE);
  }

  /** A student without dates, late days or a feedback prefix. */
  public static Student undated(
      String submission,
      String name,
      String email,
      String id,
      String sisId,
      String login,
      String section) {
    return new Student(submission, name, email, id, sisId, login, section, null, null, null, "");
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

  public Student withDates(
      @Nullable Instant newSubmitted, @Nullable Instant newDue, DateNotes notes) {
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
        lateDays,
        replyTo,
        person,
        holds,
        notes);
  }

  public Student withPerson(int newPerson) {
    return withIdentity(submission, name, id, newPerson, holds);
  }

  /** Returns this student with further reasons to hold their grade. */
  public Student withHolds(List<Hold> added) {
    List<Hold> all = Stream.concat(holds.stream(), added.stream()).distinct().toList();
    return withIdentity(submission, name, id, person, all);
  }

  public boolean isHeldFor(Hold.Reason reason) {
    return holds.stream().anyMatch(hold -> hold.reason() == reason);
  }

  /** Returns this student with a different submission and name. */
  public Student withSubmissionAndName(String newSubmission, String newName) {
    return withIdentity(newSubmission, newName, id, person, holds);
  }

  /** Returns this student with the free late days and the feedback prefix of one submission. */
  public Student withSubmissionDetails(@Nullable Integer freeDays, String replyPrefix) {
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
        freeDays,
        replyPrefix,
        person,
        holds,
        dateNotes);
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

  /** This student as a row of the roster that a results folder saves. */
  public RosterRow toRow() {
    return new RosterRow(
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
        dateNotes);
  }
}
