package paxoslab.diagnose.paxos;

import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import paxoslab.diagnose.Names;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.DeliverReply;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.Messages;

/** Summarizes the rejected rounds of the proposer that received an instance's latest rejection. */
public final class RejectedRounds {
  private RejectedRounds() {}

  /**
   * Returns a clause such as {@code p0 had heard p1 and p2 reject 100 of its ballots, most recently
   * ballot 98}.
   *
   * @param names maps a peer's index to its name
   */
  public static Optional<String> in(List<TraceEvent> events, int seq, IntFunction<String> names) {
    RunIndex run = new RunIndex(events);
    List<Send> all =
        RunIndex.all(events, DeliverReply.class)
            .filter(heard -> run.reply(heard).filter(BallotAttempt::isYes).isEmpty())
            .flatMap(heard -> run.request(heard).stream())
            .filter(send -> Messages.ballot(send.msg()) >= 0 && Messages.seq(send.msg()) == seq)
            .toList();
    if (all.isEmpty()) {
      return Optional.empty();
    }
    Send latest = all.get(all.size() - 1);
    List<Send> its = all.stream().filter(send -> send.from() == latest.from()).toList();
    return Optional.of(
        "%2$s had heard %1$s reject %3$d of its ballots, most recently ballot %4$d"
            .formatted(
                Names.listed(
                    its.stream().map(Send::to).distinct().sorted().map(names::apply).toList()),
                names.apply(latest.from()),
                its.stream().map(send -> Messages.ballot(send.msg())).distinct().count(),
                Messages.ballot(latest.msg())));
  }
}
