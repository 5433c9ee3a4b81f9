package paxoslab.wire;

import org.jspecify.annotations.Nullable;
import paxoslab.api.Request;

/**
 * A request of a lab other than Paxos, in neutral form: so the engine needs no class of that lab.
 *
 * @param body the type is the binary name of the message's class
 * @param own true if the student declared that class, which only their nodes may load
 */
public record LabRequest(Value.Struct body, boolean own) implements Request<LabReply> {
  /** A request of a type that the lab declares. */
  public LabRequest(Value.Struct body) {
    this(body, false);
  }

  /** The same request with other contents. */
  public LabRequest with(Value.Struct other) {
    return new LabRequest(other, own);
  }

  // Written out for speed, as in Value.
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof LabRequest its && own == its.own && body.equals(its.body);
  }

  @Override
  public int hashCode() {
    return 31 * body.hashCode() + Boolean.hashCode(own);
  }
}
