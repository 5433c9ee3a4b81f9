package paxoslab.diagnose;

import java.util.Optional;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.LabReply;
import paxoslab.wire.LabRequest;

/** A lab's message as reports show it, with replicated commands decoded. */
public final class ShownMessage {
  private ShownMessage() {}

  /** Empty unless the event sends a lab's request, or the reply to one. */
  public static Optional<Record> of(TraceEvent event, TraceIndex index) {
    if (event instanceof Send send && send.msg() instanceof LabRequest lab) {
      return Optional.of(lab.with(index.commands().request(send, lab.body())));
    } else if (event instanceof Reply reply && reply.msg() instanceof LabReply lab) {
      return index
          .request(reply)
          .filter(send -> !lab.isRefusal())
          .map(send -> lab.with(index.commands().reply(send, lab.body())));
    }
    return Optional.empty();
  }
}
