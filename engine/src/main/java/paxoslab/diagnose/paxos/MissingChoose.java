package paxoslab.diagnose.paxos;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.diagnose.Diagnosis;
import paxoslab.rules.Cause;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.TraceEvent.StatusIs;
import paxoslab.trace.VirtualTime;
import paxoslab.wire.Location;

/**
 * Explains why a peer lacks a decision that other peers know. A choose message announces the
 * decision, and it was either never sent to that peer, or sent without effect.
 */
public final class MissingChoose {

  private final InstanceLog log;

  public MissingChoose(InstanceLog log) {
    this.log = log;
  }

  public Optional<Diagnosis> diagnose() {
    // Prefer a peer that was never sent a choose, as the clearest case.
    return log.peersWithoutDecision().stream()
        .filter(peer -> informedPeers(peer).findAny().isPresent())
        .min(Comparator.comparing(peer -> !choosesTo(peer).isEmpty()))
        .map(peer -> choosesTo(peer).isEmpty() ? diagnoseNeverSent(peer) : diagnoseLost(peer));
  }

  /** The first CHOSEN status of each peer whose requests can reach this one. */
  private Stream<StatusIs> informedPeers(int peer) {
    return log.chosen.values().stream()
        .filter(known ->
            log.faults.networkObstacle(known.peer(), peer, /* isRequest= */ true).isEmpty());
  }

  private List<Send> choosesTo(int peer) {
    return log.chooseRequests.stream().filter(send -> send.to() == peer).toList();
  }

  private Diagnosis diagnoseLost(int peer) {
    List<Send> sent = choosesTo(peer);
    Send last = sent.getLast();
    String times = sent.size() == 1 ? "once," : sent.size() + " times, most recently";
    String text =
        "%s was sent choose %s by %s at %s"
            .formatted(log.name(peer), times, log.name(last.from()), VirtualTime.format(last.t()));
    return Diagnosis.of(Cause.CHOOSE_LOST, text, last.from(), last.at(), Stream.of(last));
  }

  private Diagnosis diagnoseNeverSent(int peer) {
    StatusIs first = informedPeers(peer).findFirst().orElseThrow();
    String text =
        "%s reported the decision at %s, but nobody has sent %s a choose"
            .formatted(log.name(first.peer()), VirtualTime.format(first.t()), log.name(peer));
    if (log.chooseRequests.stream().allMatch(send -> send.from() == send.to())) {
      return Diagnosis.of(
          Cause.CHOOSE_UNSENT, text, first.peer(), lastAcceptLine(first.peer()), Stream.of(first));
    }
    Send last = log.chooseRequests.getLast();
    return Diagnosis.of(Cause.CHOOSE_UNSENT, text, last.from(), last.at(), Stream.of(first, last));
  }

  /** The line of a peer's last accept request. The code after it should announce the decision. */
  private @Nullable Location lastAcceptLine(int peer) {
    return log.attempts.stream()
        .filter(attempt -> attempt.proposer == peer && !attempt.accept.exchanges.isEmpty())
        .map(attempt -> attempt.accept.lastRequest().at())
        .reduce((_, later) -> later)
        .orElse(null);
  }
}
