package backup.api;

/** The view service's reply to {@link PingArgs}: the view as it is now. */
public record PingReply(View view) {
  /** Rejects a view that is or contains null. */
  public PingReply {
    View.requireComplete(view);
  }
}
