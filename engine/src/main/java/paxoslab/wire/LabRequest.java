package paxoslab.wire;

import org.jspecify.annotations.Nullable;
import paxoslab.api.Request;

/**
 * A request in a lab other than Paxos. It holds the message as a {@link Value}, so the engine can
 * read it without the lab's classes.
 *
 * @param body the message, whose type is the binary name of its class
 * @param own true if the student declared that class, which only their nodes may load
 */
public record LabRequest(Value.Struct body, boolean own) implements Request<LabReply> {
  /** A request of a type that the lab declares. */
  public LabRequest(Value.Struct body) {
    this(body, false);
  }

  /** The same request with other contents. */
  public LabRequest withBody(Value.Struct other) {
    return new LabRequest(other, own);
  }

  // A record's generated equals and hashCode are slow until the JIT has optimized them.
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof LabRequest that && own == that.own && body.equals(that.body);
  }

  @Override
  public int hashCode() {
    return 31 * body.hashCode() + Boolean.hashCode(own);
  }
}
