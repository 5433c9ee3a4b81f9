package paxoslab.check.store;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.api.AcceptArgs;
import paxoslab.api.AcceptReply;
import paxoslab.api.Fate;
import paxoslab.rules.Cause;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Call;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Result;
import paxoslab.trace.TraceEvent.Send;

/**
 * Finds writes that a server acknowledged too early: before an instance had chosen them, or while
 * an earlier instance was undecided. Only a later read exposes this, and that read isn't the bug.
 */
final class EarlyReplies {
  private static final int MAX_EARLIER_INSTANCES = 100;

  private record Vote(int seq, int ballot) {}

  private final Header header;

  private final RunIndex run;

  private final Map<Vote, Set<Integer>> votes = new HashMap<>();

  /** By instance: the virtual time at which a majority had accepted a value. */
  private final Map<Integer, Long> decisionTimes = new HashMap<>();

  private final PaxosCallLog log;

  EarlyReplies(Header header, RunIndex run, PaxosCallLog log) {
    this.header = header;
    this.run = run;
    this.log = log;
  }

  void on(TraceEvent event) {
    if (event instanceof Reply reply && reply.msg() instanceof AcceptReply vote) {
      Send send = run.request(reply).orElse(null);
      if (vote.ok() && send != null && send.msg() instanceof AcceptArgs accept) {
        Set<Integer> voters =
            votes.computeIfAbsent(new Vote(accept.seq(), accept.n()), v -> new HashSet<>());
        // A proposer may have asked itself by calling its own handler.
        voters.addAll(List.of(reply.from(), send.from()));
        if (voters.size() > header.peers() / 2) {
          decisionTimes.putIfAbsent(accept.seq(), reply.t());
        }
      }
    } else if (event instanceof Result result && result.fate() == Fate.CHOSEN) {
      // A server that is alone, or calls its own handlers, needs no message for a majority.
      decisionTimes.putIfAbsent(result.seq(), result.t());
    }
  }

  /**
   * Attributes the violation to the first call of done for an undecided instance. That server can't
   * have read the decision before its peer forgot it.
   */
  Optional<Finding> explainEarlyDone(Finding finding, Result read) {
    return log.dones().stream()
        .filter(call -> call.seq() >= 0) // There are no instances below 0.
        .filter(call -> call.id() < read.id() && isUndecided(call.seq(), call.t()))
        .findFirst()
        .map(
            call ->
                WrongReadExplainer.attributeTo(
                    call,
                    finding.extended(
                        "%s called done(%d) before instance %2$d was decided. Later %s"
                            .formatted(name(call.peer()), call.seq(), finding.text()),
                        new Finding.Step(
                            call.id(),
                            "%s called done(%d) before that instance was decided"
                                .formatted(name(call.peer()), call.seq()))),
                    Cause.SERVER_DONE_EARLY));
  }

  /**
   * Attributes the violation to a reply to a write, if that reply came too early.
   *
   * @param write the write's description, such as {@code put(k, "x")}
   * @param operation the fields that identify the write in a server's own record of it
   * @param chosen the first decision on it, or null if there is none yet
   */
  Optional<Finding> explain(
      Finding finding, String write, Reply reply, List<Object> operation, @Nullable Result chosen) {
    String name = name(reply.from());
    Call start = log.lastStartBefore(reply, operation);
    if (chosen == null && start == null) {
      return Optional.empty(); // The server's record of the write can't be recognized.
    }
    int seq = chosen != null ? chosen.seq() : Objects.requireNonNull(start).seq();
    if (isUndecided(seq, reply.t())) {
      String text = "%s replied DONE to %s before instance %d was decided";
      text = text.formatted(name, write, seq);
      return WrongReadExplainer.withReason(finding, reply, text, Cause.ANSWERED_EARLY);
    }
    for (int before = Math.max(0, seq - MAX_EARLIER_INSTANCES); before < seq; before++) {
      if (isUndecided(before, reply.t())) {
        String text = "%s replied DONE to %s in instance %d, while instance %d was still undecided";
        text = text.formatted(name, write, seq, before);
        return WrongReadExplainer.withReason(finding, reply, text, Cause.ANSWERED_EARLY);
      }
    }
    return Optional.empty();
  }

  private String name(int server) {
    return header.nodes().get(server).name();
  }

  private boolean isUndecided(int seq, long time) {
    Long decisionTime = decisionTimes.get(seq);
    return decisionTime == null || decisionTime > time;
  }
}
