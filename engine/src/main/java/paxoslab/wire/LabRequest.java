package paxoslab.wire;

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
}
