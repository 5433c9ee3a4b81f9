package paxoslab.debug;

/** Thrown when the debugger can show nothing of a run or a node. */
public final class DebugException extends Exception {
  private static final long serialVersionUID = 1L;

  private final transient Notice notice;

  public DebugException(Notice.Kind kind, String text) {
    super(text);
    this.notice = new Notice(kind, text);
  }

  public DebugException(Notice notice) {
    this(notice.kind(), notice.text());
  }

  public Notice notice() {
    return notice;
  }
}
