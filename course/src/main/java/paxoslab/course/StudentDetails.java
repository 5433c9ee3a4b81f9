package paxoslab.course;

import java.time.Instant;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The details by which rosters, downloads and grades name a student. As in a table, an unknown
 * string is empty.
 */
public sealed interface StudentDetails permits DownloadEntry, Student {
  /** The name of the student's submission, such as {@code Jane Doe_12345}. */
  String submission();

  /** The student's name, or the submission's if it is unknown. */
  String name();

  String email();

  /** The learning platform's id: Canvas's "ID", or the number in Moodle's "Identifier". */
  String id();

  /** The id in the university's student information system: Canvas's "SIS User ID". */
  String sisId();

  String login();

  /** The file name prefix by which the platform routes feedback to the student. */
  String replyTo();

  @Nullable Instant submitted();

  DateNotes dateNotes();

  /** True if only the submission's name is known. */
  default boolean isNameless() {
    return name().equals(submission());
  }

  /**
   * The name plus an identifier that distinguishes namesakes: an email, an id or the submission.
   */
  default String distinguishingName() {
    return hasNoIdentifier() && !isNameless() && !submission().isEmpty()
        ? name() + " (" + submission() + ")"
        : nameWithIdentifier();
  }

  default String nameWithIdentifier() {
    return Stream.of(email(), id(), sisId(), login())
        .filter(text -> !text.isEmpty())
        .findFirst()
        .map(key -> name() + " (" + key + ")")
        .orElse(name());
  }

  /** The number in the id, such as 17 for {@code Participant 17}. */
  default String idNumber() {
    return id().replaceFirst("^\\D+(?=\\d)", "");
  }

  /** True if Canvas has anonymized the student, as in {@code anon_aB3dE}. */
  default boolean isAnonymous() {
    return replyTo().startsWith("anon_") && hasNoIdentifier();
  }

  /** True if the student has no id, login or email. */
  default boolean hasNoIdentifier() {
    return (id() + sisId() + login() + email()).isEmpty();
  }

  /**
   * The submission's name in Canvas's download, such as {@code red_101}; empty for other sources.
   */
  default String canvasSubmission() {
    return replyTo().replaceFirst("_\\d+$", "");
  }

  /** Canvas's number of the uploaded file; empty for other sources. */
  default String canvasAttachment() {
    return replyTo().substring(replyTo().lastIndexOf('_') + 1);
  }
}
