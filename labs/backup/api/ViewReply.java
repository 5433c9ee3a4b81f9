package backup.api;

/** The reply to {@link ViewArgs}. */
public record ViewReply(View view) {
  /** Rejects a view that is or contains null. */
  public ViewReply {
    View.requireComplete(view);
  }
}
