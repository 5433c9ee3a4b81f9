package paxoslab.net;

import paxoslab.child.Codec;
import paxoslab.child.HostCodecs;
import paxoslab.host.Stimulus;
import paxoslab.wire.Messages;

/**
 * A message from one process to another.
 *
 * @param stimulus the request or reply for the receiver's host
 */
record Envelope(CallId call, Stimulus stimulus) {
  static final Codec<Envelope> CODEC =
      Codec.record(Envelope.class, CallId.CODEC, HostCodecs.STIMULUS);

  boolean isReply() {
    return stimulus instanceof Stimulus.ReplyArrived;
  }

  /** The type of the message in it, such as {@code PrepareArgs}. */
  String type() {
    return Messages.name(
        stimulus instanceof Stimulus.Deliver request
            ? request.request()
            : ((Stimulus.ReplyArrived) stimulus).reply());
  }
}
