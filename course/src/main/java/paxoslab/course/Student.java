package paxoslab.course;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One student's identity, submission and dates. Unknown strings are empty.
 *
 * @param submission the submission's name
 * @param name the student's name, or the submission's if unknown
 * @param id the learning platform's id: Canvas's "ID", or the number in Moodle's "Identifier"
 * @param sisId Canvas's "SIS User ID"
 * @param login Canvas's "SIS Login ID"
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

  /** Prefixes an id that may be a group's rather than the student's. */
  public static final String UNSURE = "?";

  /** A student who hasn't been looked up yet. */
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
        "",
        DateNotes.NONE);
  }

  public static Student of(String submission) {
    return new Student(submission, submission, "", "", "", "", "", null, null, null, "");
  }

  /** A student known only by the name and email in a table of grades; both may be empty. */
  public static Student of(String submission, String name, String email) {
    String known = name.isEmpty() ? submission : name;
    return new Student(submission, known, email, "", "", "", "", null, null, null, "");
  }

  /** True if only the submission's name is known. */
  public boolean isNameless() {
    return name.equals(submission);
  }

  /**
   * The name plus an identifier that distinguishes namesakes: an email, an id or the submission.
   */
  public String inFull() {
    return isUnknown() && !isNameless() && !submission.isEmpty()
        ? name + " (" + submission + ")"
        : inShort();
  }

  private String inShort() {
    return Stream.of(email, id, sisId, login)
        .filter(text -> !text.isEmpty())
        .findFirst()
        .map(key -> name + " (" + key + ")")
        .orElse(name);
  }

  /** The number in the id, such as 17 for {@code Participant 17}. */
  public String number() {
    return id.replaceFirst("^\\D+(?=\\d)", "");
  }

  /** True if the student comes from a Moodle download. */
  public boolean isFromMoodle() {
    return id.startsWith(UNSURE);
  }

  /** True if Canvas has anonymized the student, as in {@code anon_aB3dE}. */
  public boolean isAnonymous() {
    return replyTo.startsWith("anon_") && isUnknown();
  }

  /**
   * True if the name in Canvas's download differs from the student's, such as {@code team7_12345}
   * for Jane Doe. That is a group's submission, with one member's id.
   */
  public boolean isOneOfAGroup() {
    String own = submission.replaceFirst("_\\d+$", "");
    return !replyTo.isEmpty() && !isAnonymous() && !letters(own).equals(letters(name));
  }

  /** A name's letters, sorted so that the order of its parts doesn't matter. */
  private static List<Integer> letters(String text) {
    return RosterColumn.plain(text).codePoints().sorted().boxed().toList();
  }

  public boolean isUnknown() {
    return (id + sisId + login + email).isEmpty();
  }

  /** The due date that applies to this student, given the course's; null if there is none. */
  public @Nullable Instant dueOr(@Nullable Instant usual) {
    boolean counts =
        due != null && (!dateNotes.isExtension() || (usual != null && due.isAfter(usual)));
    return counts ? due : usual;
  }

  /**
   * Returns this student with missing dates filled in from {@code other}.
   *
   * @param givenColumns the columns in which an empty cell is deliberate and clears the value. An
   *     empty cell never clears a platform's extension or an unreadable date
   */
  public Student dated(Student other, Set<RosterColumn> givenColumns) {
    DateNotes others = other.dateNotes;
    boolean hasTime =
        submitted != null
            || !dateNotes.unreadTime().isEmpty()
            || (givenColumns.contains(RosterColumn.SUBMITTED) && others.unreadTime().isEmpty());
    boolean hasDue;
    if (due != null) {
      hasDue = others.isExtension() || other.due == null || due.equals(dueOr(other.due));
    } else {
      boolean clearsDue =
          givenColumns.contains(RosterColumn.DUE)
              && !others.isExtension()
              && others.unreadDue().isEmpty();
      hasDue = clearsDue || !dateNotes.unreadDue().isEmpty();
    }
    Student withTime = hasTime ? this : other;
    Student withDue = hasDue ? this : other;
    return new Student(
        submission,
        name,
        email,
        id,
        sisId,
        login,
        section,
        withTime.submitted,
        withDue.due,
        lateDays != null || givenColumns.contains(RosterColumn.LATE_DAYS)
            ? lateDays
            : other.lateDays,
        replyTo.isEmpty() ? other.replyTo : replyTo,
        person,
        doubt,
        new DateNotes(
            withDue.dateNotes.isExtension(),
            withTime.dateNotes.unreadTime(),
            withDue.dateNotes.unreadDue(),
            withTime.dateNotes.delivered()));
  }

  /**
   * Returns this student with the submission time from a download.
   *
   * @param time null if it is unreadable
   * @param cell the location and text of that time
   */
  public Student deliveredAt(@Nullable Instant time, String cell) {
    return time == null
        ? withDates(null, due, new DateNotes(false, cell, "", cell))
        : withDates(time, due, new DateNotes(false, "", "", time.toString()));
  }

  public Student withDates(@Nullable Instant itsTime, @Nullable Instant itsDue, DateNotes notes) {
    return new Student(
        submission,
        name,
        email,
        id,
        sisId,
        login,
        section,
        itsTime,
        itsDue,
        lateDays,
        replyTo,
        person,
        doubt,
        notes);
  }

  /** Returns this student with a {@link #person} number and a {@link #doubt}. */
  public Student in(int number, String why) {
    return with(submission, name, id, number, why);
  }

  /** Returns this student with a different submission and name. */
  public Student as(String itsSubmission, String known) {
    return with(itsSubmission, known, id, person, doubt);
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

  public Student withId(String itsId) {
    return with(submission, name, itsId, person, doubt);
  }

  private Student with(String work, String known, String itsId, int number, String why) {
    return new Student(
        work, known, email, itsId, sisId, login, section, submitted, due, lateDays, replyTo, number,
        why, dateNotes);
  }
}
