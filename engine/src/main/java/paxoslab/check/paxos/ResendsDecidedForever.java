package paxoslab.check.paxos;

import java.util.HashMap;
import java.util.Map;
import paxoslab.api.ChooseArgs;
import paxoslab.api.ChooseReply;
import paxoslab.check.ballots.Handling;
import paxoslab.rules.Rules;
import paxoslab.trace.TraceEvent.Send;

/**
 * A peer that doesn't acknowledge a decision is told again, but not forever: it learns when it
 * starts the instance.
 */
final class ResendsDecidedForever extends Monitor {
  /** Virtual microseconds of telling one peer again and again. */
  private static final long PATIENCE = 60_000_000;

  /** After so long a pause it is another try, for which there may be another reason. */
  private static final long PAUSE = 15_000_000;

  private record Link(int seq, int from, int to) {}

  private record Streak(Send first, long last) {}

  private final Map<Link, Streak> streaks = new HashMap<>();

  ResendsDecidedForever(Run run) {
    super(Rules.RESENDS_DECIDED_FOREVER, run);
  }

  void chooses(Send send, ChooseArgs choose) {
    Link link = new Link(choose.seq(), send.from(), send.to());
    Streak before = streaks.get(link);
    Send first = before != null && send.t() - before.last <= PAUSE ? before.first : send;
    streaks.put(link, new Streak(first, send.t()));
    if (send.t() - first.t() > PATIENCE) {
      String text =
          "%s still sends %s the decision of instance %d, after %d s of resending it."
              .formatted(
                  name(send.from()),
                  name(send.to()),
                  choose.seq(),
                  (send.t() - first.t()) / 1_000_000);
      report(choose.seq(), send, text, first.id());
    }
  }

  /** A peer that acknowledges the decision isn't the reason for resending it. */
  void received(Handling answer) {
    if (answer.reply().msg() instanceof ChooseReply reply && reply.ok()) {
      streaks.remove(new Link(answer.seq(), answer.send.from(), answer.peer()));
    }
  }
}
