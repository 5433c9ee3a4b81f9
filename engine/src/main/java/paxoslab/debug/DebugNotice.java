package paxoslab.debug;

/** Something that the debugger can't show, or shows differently; the text includes the remedy. */
public record DebugNotice(Kind kind, String text) {
  /** The reason for a notice. */
  public enum Kind {
    /** The sources are missing, or the test scripts this node. */
    NO_CODE,
    /** Reference code stays hidden. */
    REFERENCE,
    NOT_COMPILED,
    NOT_REPLAYABLE,
    /** The code has changed since the run, so the values are those of the new code. */
    CHANGED_CODE,
    /** The code behaves differently from some event on. */
    DIVERGES,
    /** The course's hints setting withholds the {@link FailingStep}. */
    HINTS,

    CYCLE,
    HUGE_COLLECTION,
    /** A {@link NodeStep}, a method or the run is too long to record in full. */
    TRUNCATED,
    /** Reading a collection would run a student's method. */
    UNREADABLE
  }
}
