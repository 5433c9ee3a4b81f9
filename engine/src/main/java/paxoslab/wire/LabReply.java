package paxoslab.wire;

import org.jspecify.annotations.Nullable;

/**
 * The reply to a {@link LabRequest}. It holds the message as a {@link Value}, so the engine can
 * read it without the lab's classes.
 *
 * @param body the message, whose type is the binary name of its class
 * @param own true if the student, rather than the lab, declared the request's class
 */
public record LabReply(Value.Struct body, boolean own) {
  private static final Value.Field NOT_OK = new Value.Field("ok", new Value.Scalar(false));

  /** The reply to a request that the lab declares. */
  public LabReply(Value.Struct body) {
    this(body, false);
  }

  /** The same reply with other contents. */
  public LabReply withBody(Value.Struct other) {
    return new LabReply(other, own);
  }

  /** True if its field {@code ok} is false. */
  public boolean isRejection() {
    return body.fields().contains(NOT_OK);
  }

  /**
   * True if it has a field {@code ok} that is true. A reply without that field is neither ok nor a
   * rejection.
   */
  public boolean isOk() {
    return body.fields().contains(new Value.Field("ok", new Value.Scalar(true)));
  }

  // A record's generated equals and hashCode are slow until the JIT has optimized them.
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof LabReply that && own == that.own && body.equals(that.body);
  }

  @Override
  public int hashCode() {
    return 31 * body.hashCode() + Boolean.hashCode(own);
  }
}
