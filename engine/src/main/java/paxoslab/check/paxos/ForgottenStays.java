package paxoslab.check.paxos;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.api.Fate;
import paxoslab.check.ballots.Handling;
import paxoslab.rules.Rules;
import paxoslab.trace.Finding;
import paxoslab.trace.Finding.Step;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.TraceEvent.Start;
import paxoslab.trace.TraceEvent.StatusIs;
import paxoslab.wire.Messages;

/**
 * FORGOTTEN exactly below min(); no start, no promise and no acceptance there.
 *
 * <p>After a stimulus a peer is asked its statuses and min() in some order, so answers are compared
 * when the next stimulus comes.
 */
final class ForgottenStays extends Monitor {
  private final List<Map<Integer, StatusIs>> fresh;

  /** For each peer its last start below min(); null if the last start was a good one. */
  private final @Nullable Start[] vain;

  ForgottenStays(Run run) {
    super(Rules.FORGOTTEN_STAYS, run);
    fresh =
        Stream.<Map<Integer, StatusIs>>generate(LinkedHashMap::new).limit(book.nodes()).toList();
    vain = new Start[book.nodes()];
  }

  void answered(StatusIs status) {
    fresh.get(status.peer()).put(status.seq(), status);
  }

  void restarted(int peer) {
    fresh.get(peer).clear();
    vain[peer] = null;
  }

  void before(int peer) {
    Map<Integer, StatusIs> answers = fresh.get(peer);
    int min = book.min(peer);
    for (StatusIs status : answers.values()) {
      if ((status.fate() == Fate.FORGOTTEN) != status.seq() < min && !silenced(status.seq())) {
        String text =
            "%s reports instance %d as %s, but its min() is %d."
                .formatted(name(peer), status.seq(), status.fate(), min);
        Step wrong =
            step(
                status,
                "reports instance %d as %s, but %s",
                status.seq(),
                status.fate(),
                status.seq() < min
                    ? "all below min() must be FORGOTTEN"
                    : "only those below min() may be");
        List<Integer> evidence = List.of(book.minAt(peer));
        report(status.seq(), status, text, evidence, null, contradicted(status, min), wrong);
      }
    }
    answers.clear();
  }

  /** The step that a wrong status contradicts: an earlier FORGOTTEN, or else the peer's min(). */
  private Step contradicted(StatusIs wrong, int min) {
    return RunIndex.eventsOfType(book.events, StatusIs.class)
        .filter(earlier -> earlier.peer() == wrong.peer() && earlier.seq() == wrong.seq())
        .filter(earlier -> earlier.fate() == Fate.FORGOTTEN && wrong.seq() < min)
        .findFirst()
        .map(earlier -> step(earlier, "reports instance %d as FORGOTTEN", earlier.seq()))
        .orElseGet(() -> step(book.minAt(wrong.peer()), wrong.peer(), "returns min() = %d", min));
  }

  void started(Start start) {
    vain[start.peer()] = start.seq() < book.min(start.peer()) ? start : null;
  }

  void sent(Send send, String what) {
    Start start = vain[send.from()];
    if (start != null && send.cause() == start.id() && Messages.seq(send.msg()) == start.seq()) {
      String text =
          "%s was asked to start instance %d, which is below its min() of %d, and sends %s."
              .formatted(name(send.from()), start.seq(), book.min(send.from()), what);
      Finding proposed = violation(send, text, List.of(book.minAt(send.from()), start.id()), null);
      report(start.seq(), proposed.headed(name(send.from()) + " proposed in a forgotten instance"));
    }
  }

  /** A peer answers about an instance that it had forgotten. */
  void replied(Handling handling) {
    if (handling.isYes()) {
      String voted = name(handling.peer()) + " " + did(handling.isAccept());
      String text =
          "%s ballot %d for instance %d, which is below its min() of %d."
              .formatted(voted, handling.ballot(), handling.seq(), handling.min);
      Finding vote = violation(handling.reply(), text, List.of(handling.deliver), null);
      report(handling.seq(), vote.headed(voted + " in a forgotten instance"));
    }
  }
}
