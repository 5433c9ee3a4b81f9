package paxoslab.debug;

/** Thrown when the debugger can show nothing of a run or a node. */
public final class DebugException extends Exception {
  private static final long serialVersionUID = 1L;

  private final transient DebugNotice notice;

  public DebugException(DebugNotice.Kind kind, String text) {
    super(text);
    this.notice = new DebugNotice(kind, text);
  }

  public DebugException(DebugNotice notice) {
    this(notice.kind(), notice.text());
  }

  public DebugNotice notice() {
    return notice;
  }
}
