package paxoslab.course.versions;

/**
 * Something that the staff should know about the authors or dates that a command brought.
 *
 * @param subject the name of a submission or a student
 */
public record RecordingNotice(String lab, Kind kind, String subject, String detail) {
  /** What happened. */
  public enum Kind {
    TABLE_REPEATED,
    AUTHORS_CORRECTED,
    AUTHORS_KEPT,

    TIME_KEPT,
    DEADLINE_KEPT
  }
}
