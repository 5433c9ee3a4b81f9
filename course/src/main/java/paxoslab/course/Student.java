package paxoslab.course;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a roster, or a learning platform's download of submissions, says about one student: who they
 * are, what they submitted, and their dates. Most sources give only a few of the fields. As in a
 * table, an unknown string is empty.
 *
 * @param submission the name of the student's submission, such as {@code Jane Doe_12345}
 * @param name the student's name, or the submission's if unknown
 * @param id the learning platform's id: Canvas's "ID", or the number in Moodle's "Identifier". See
 *     also {@link #MOODLE_FOLDER_ID_PREFIX}
 * @param sisId the id in the university's student information system: Canvas's "SIS User ID"
 * @param login the user name, such as Canvas's "SIS Login ID"
 * @param submitted when the student submitted; null if unknown
 * @param due this student's due date; null if the course's applies
 * @param lateDays this student's free late days; null if the course's number applies
 * @param replyTo the file name prefix by which the platform routes feedback to the student
 * @param person the student's number in the course's list of people, the same in all labs
 * @param doubt why the staff must confirm the student's identity; empty if it is clear
 * @param dateNotes where the dates came from, and which were unreadable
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
    String doubt,
    DateNotes dateNotes) {
  /** The {@link #person} of a student who is not in the list of people. */
  public static final int NOBODY = -1;

  /**
   * Prefixes an id taken from a folder name in a Moodle download, because that number may be a
   * group's rather than the student's.
   */
  public static final String MOODLE_FOLDER_ID_PREFIX = "?";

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
        /* doubt= */ "",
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

  /** True if only the submission's name is known. */
  public boolean isNameless() {
    return name.equals(submission);
  }

  /**
   * The name plus an identifier that distinguishes namesakes: an email, an id or the submission.
   */
  public String distinguishingName() {
    return hasNoIdentifier() && !isNameless() && !submission.isEmpty()
        ? name + " (" + submission + ")"
        : nameWithIdentifier();
  }

  private String nameWithIdentifier() {
    return Stream.of(email, id, sisId, login)
        .filter(text -> !text.isEmpty())
        .findFirst()
        .map(key -> name + " (" + key + ")")
        .orElse(name);
  }

  /** The number in the id, such as 17 for {@code Participant 17}. */
  public String idNumber() {
    return id.replaceFirst("^\\D+(?=\\d)", "");
  }

  /** True if the student comes from a Moodle download. */
  public boolean isFromMoodle() {
    return id.startsWith(MOODLE_FOLDER_ID_PREFIX);
  }

  /** True if Canvas has anonymized the student, as in {@code anon_aB3dE}. */
  public boolean isAnonymous() {
    return replyTo.startsWith("anon_") && hasNoIdentifier();
  }

  /**
   * True if Canvas's download names the submission after someone other than this student, such as
   * {@code team7_12345} for Jane Doe. Canvas names a group's submission after the group and one
   * member's id.
   */
  public boolean isCanvasGroupMember() {
    String nameInDownload = submission.replaceFirst("_\\d+$", "");
    boolean isFromCanvas = !replyTo.isEmpty();
    return isFromCanvas
        && !isAnonymous()
        && !sortedLetters(nameInDownload).equals(sortedLetters(name));
  }

  /** A name's letters, sorted so that the order of its parts doesn't matter. */
  private static List<Integer> sortedLetters(String text) {
    return RosterColumn.normalize(text).codePoints().sorted().boxed().toList();
  }

  /** True if the student has no id, login or email. */
  public boolean hasNoIdentifier() {
    return (id + sisId + login + email).isEmpty();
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

  /**
   * Returns this student with missing dates, late days and feedback prefix filled in from {@code
   * other}, an earlier row about the same student.
   *
   * @param givenColumns the columns of this student's table. An empty cell in one of them is
   *     deliberate and stays empty, unless {@code other} has a platform's extension or an
   *     unreadable date there
   */
  public Student withMissingDatesFrom(Student other, Set<RosterColumn> givenColumns) {
    Student timeSource = overridesTimeOf(other, givenColumns) ? this : other;
    Student dueSource = overridesDueOf(other, givenColumns) ? this : other;
    boolean overridesLateDays = lateDays != null || givenColumns.contains(RosterColumn.LATE_DAYS);
    return new Student(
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
        person,
        doubt,
        new DateNotes(
            dueSource.dateNotes.isExtension(),
            timeSource.dateNotes.unreadableTime(),
            dueSource.dateNotes.unreadableDue(),
            timeSource.dateNotes.platformTime()));
  }

  private boolean overridesTimeOf(Student other, Set<RosterColumn> givenColumns) {
    if (submitted != null || !dateNotes.unreadableTime().isEmpty()) {
      return true;
    }
    return givenColumns.contains(RosterColumn.SUBMITTED)
        && other.dateNotes.unreadableTime().isEmpty();
  }

  private boolean overridesDueOf(Student other, Set<RosterColumn> givenColumns) {
    if (due != null) {
      // A platform's extension must not shorten a deadline that the staff have set.
      boolean otherHasFixedDue = other.due != null && !other.dateNotes.isExtension();
      return !otherHasFixedDue || due.equals(effectiveDue(other.due));
    }
    boolean clearsDue =
        givenColumns.contains(RosterColumn.DUE)
            && !other.dateNotes.isExtension()
            && other.dateNotes.unreadableDue().isEmpty();
    return clearsDue || !dateNotes.unreadableDue().isEmpty();
  }

  /**
   * Returns this student with the submission time from a download.
   *
   * @param time null if it is unreadable
   * @param cell the location and text of that time
   */
  public Student withPlatformTime(@Nullable Instant time, String cell) {
    if (time == null) {
      return withDates(null, due, DateNotes.forUnreadablePlatformTime(cell));
    }
    return withDates(time, due, DateNotes.forPlatformTime(time));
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
        doubt,
        notes);
  }

  /** Returns this student with a {@link #person} number and a {@link #doubt}. */
  public Student withPerson(int newPerson, String newDoubt) {
    return withIdentity(submission, name, id, newPerson, newDoubt);
  }

  /** Returns this student with a different submission and name. */
  public Student withSubmissionAndName(String newSubmission, String newName) {
    return withIdentity(newSubmission, newName, id, person, doubt);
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
        doubt,
        dateNotes);
  }

  public Student withId(String newId) {
    return withIdentity(submission, name, newId, person, doubt);
  }

  private Student withIdentity(
      String newSubmission, String newName, String newId, int newPerson, String newDoubt) {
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
        newDoubt,
        dateNotes);
  }
}
