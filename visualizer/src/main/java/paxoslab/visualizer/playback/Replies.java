package paxoslab.visualizer.playback;

import java.util.List;
import org.jspecify.annotations.Nullable;
import paxoslab.api.AcceptReply;
import paxoslab.api.ChooseReply;
import paxoslab.api.PrepareReply;
import paxoslab.api.SeqReply;
import paxoslab.diagnose.StoreText;
import paxoslab.wire.LabReply;
import paxoslab.wire.Messages;
import paxoslab.wire.Value;

/** Classifies the replies of Paxos, of a store and of other labs. */
public final class Replies {
  private Replies() {}

  /** True for a successful reply, and for any request. */
  public static boolean isOk(Record message) {
    return switch (message) {
      case PrepareReply _, AcceptReply _ -> Messages.isYes(message);
      case ChooseReply chooseReply -> chooseReply.ok();
      case SeqReply doneReply -> doneReply.ok();
      default -> !StoreText.isRejection(message);
    };
  }

  /** True for a lab's reply that has a true boolean field, and no string that might qualify it. */
  public static boolean isPlainYes(@Nullable Record message) {
    if (!(message instanceof LabReply reply)) {
      return false;
    }
    List<Value> values = reply.body().fields().stream().map(Value.Field::value).toList();
    return values.contains(new Value.Scalar(true))
        && values.stream().noneMatch(Value.Text.class::isInstance);
  }

  /** True if the request that arrives at an event gets a reply that is not ok. */
  public static boolean isRejected(int arrival, Timeline run) {
    return run.answer(arrival).filter(reply -> !isOk(reply.msg())).isPresent();
  }

  /** True for a reply to prepare or accept. */
  public static boolean isAcceptorReply(Record reply) {
    return reply instanceof PrepareReply || reply instanceof AcceptReply;
  }
}
