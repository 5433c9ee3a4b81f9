package backup.api;

/** The reply to {@link ViewArgs}. */
public record ViewReply(View view) {
  /** Refuses a view that is or contains null. */
  public ViewReply {
    View.requireComplete(view);
  }
}
