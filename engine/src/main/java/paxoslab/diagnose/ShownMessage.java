package paxoslab.diagnose;

import java.util.Optional;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.LabReply;
import paxoslab.wire.LabRequest;

/** Converts a lab's message to the form that reports show, with replicated commands decoded. */
public final class ShownMessage {
  private ShownMessage() {}

  /** Returns empty unless the event sends a lab's request or reply. */
  public static Optional<Record> decode(TraceEvent event, TraceIndex index) {
    if (event instanceof Send send && send.msg() instanceof LabRequest lab) {
      return Optional.of(lab.withBody(index.commands().request(send, lab.body())));
    } else if (event instanceof Reply reply && reply.msg() instanceof LabReply lab) {
      return index
          .request(reply)
          .filter(_ -> !lab.isRejection())
          .map(send -> lab.withBody(index.commands().reply(send, lab.body())));
    }
    return Optional.empty();
  }
}
