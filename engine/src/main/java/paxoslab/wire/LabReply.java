package paxoslab.wire;

import org.jspecify.annotations.Nullable;

/**
 * The answer to a {@link LabRequest}, in neutral form.
 *
 * @param body the type is the binary name of the message's class
 * @param own true if it answers a request that the student declared
 */
public record LabReply(Value.Struct body, boolean own) {
  private static final Value.Field REFUSED = new Value.Field("ok", new Value.Scalar(false));

  /** The reply to a request that the lab declares. */
  public LabReply(Value.Struct body) {
    this(body, false);
  }

  /** The same reply with other contents. */
  public LabReply with(Value.Struct other) {
    return new LabReply(other, own);
  }

  /** True if its field {@code ok} is false. */
  public boolean isRefusal() {
    return body.fields().contains(REFUSED);
  }

  /** True if it has a field {@code ok} that is true. A reply without that field is neither. */
  public boolean isOk() {
    return body.fields().contains(new Value.Field("ok", new Value.Scalar(true)));
  }

  // Written out for speed, as in Value.
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof LabReply its && own == its.own && body.equals(its.body);
  }

  @Override
  public int hashCode() {
    return 31 * body.hashCode() + Boolean.hashCode(own);
  }
}
