package paxoslab.diagnose.paxos;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.diagnose.Diagnosis;
import paxoslab.rules.Cause;
import paxoslab.trace.TraceEvent.Deliver;
import paxoslab.trace.TraceEvent.DeliverReply;
import paxoslab.trace.TraceEvent.Result;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.VirtualTime;

/**
 * Explains why a decision that some peers know hasn't reached another, from the choose messages.
 */
public final class MissingChoose {
  private static final int MAX_SENDERS = 3;

  private final InstanceLog log;

  public MissingChoose(InstanceLog log) {
    this.log = log;
  }

  public Optional<Diagnosis> cause() {
    // Prefer a peer that was never sent a choose, as the clearest case.
    return log.behind().stream()
        .filter(peer -> informedPeers(peer).findAny().isPresent())
        .min(Comparator.comparing(peer -> !choosesTo(peer).isEmpty()))
        .map(
            peer ->
                blocked(peer)
                    .orElseGet(() -> choosesTo(peer).isEmpty() ? neverSent(peer) : lost(peer)));
  }

  /** The first CHOSEN status of each peer that no partition separates from this one. */
  private Stream<Result> informedPeers(int peer) {
    return log.chosen.values().stream().filter(known -> log.network.join(known.peer(), peer));
  }

  private List<Send> choosesTo(int peer) {
    return log.chooseRequests.stream().filter(send -> send.to() == peer).toList();
  }

  /** Detects a peer that sends choose in sequence and is stuck retrying an unresponsive peer. */
  private Optional<Diagnosis> blocked(int peer) {
    for (Result known : informedPeers(peer).toList()) {
      int sender = known.peer();
      List<Send> own = log.chooseRequests.stream().filter(send -> send.from() == sender).toList();
      int first = own.size();
      while (first > 0 && isUnansweredRetry(own.get(first - 1), own.get(own.size() - 1))) {
        first--;
      }
      int times = own.size() - first;
      if (times > 1
          && own.get(first).to() != peer
          && own.stream().noneMatch(send -> send.to() == peer && isAnswered(send))) {
        Send last = own.get(own.size() - 1);
        String text =
            "%s learned the decision, and has sent choose to %s without getting a reply (%d"
                + " times from event %d on), but none to %s in between";
        int since = own.get(first).id();
        text = text.formatted(log.name(sender), log.name(last.to()), times, since, log.name(peer));
        return Optional.of(
            Diagnosis.of(Cause.CHOOSE_BLOCKED, text, sender, last.at(), Stream.of(last)));
      }
    }
    return Optional.empty();
  }

  private boolean isUnansweredRetry(Send send, Send last) {
    return send.to() == last.to() && !isAnswered(send);
  }

  private boolean isAnswered(Send send) {
    return log.run.about(send, DeliverReply.class).findAny().isPresent();
  }

  private Diagnosis lost(int peer) {
    List<Send> sent = choosesTo(peer);
    Send last = sent.get(sent.size() - 1);
    String times = sent.size() == 1 ? "once," : sent.size() + " times, most recently";
    long came =
        sent.stream()
            .filter(send -> log.run.about(send, Deliver.class).findAny().isPresent())
            .count();
    String fate;
    if (sent.size() == 1) {
      fate = came == 0 ? "but it has not arrived" : "and it arrived";
    } else {
      fate = came == 0 ? "but none has arrived" : "and " + came + " of them arrived";
    }
    String text =
        "%s was sent choose %s by %s at %s, %s"
            .formatted(
                log.name(peer), times, log.name(last.from()), VirtualTime.of(last.t()), fate);
    return Diagnosis.of(Cause.CHOOSE_LOST, text, last.from(), last.at(), Stream.of(last));
  }

  private Diagnosis neverSent(int peer) {
    Result first = informedPeers(peer).findFirst().orElseThrow();
    String known =
        "%s reported the decision at %s, but nobody has sent %s a choose"
            .formatted(log.name(first.peer()), VirtualTime.of(first.t()), log.name(peer));
    if (log.chooseRequests.stream().allMatch(send -> send.from() == send.to())) {
      return Diagnosis.of(
          Cause.CHOOSE_UNSENT, known, first.peer(), accepts(first.peer()), Stream.of(first));
    }
    Map<Integer, Set<Integer>> receivers =
        log.chooseRequests.stream()
            .collect(
                Collectors.groupingBy(
                    Send::from,
                    TreeMap::new,
                    Collectors.mapping(Send::to, Collectors.toCollection(TreeSet::new))));
    String text =
        receivers.entrySet().stream()
            .limit(MAX_SENDERS)
            .map(
                entry ->
                    "%s sent choose only to %s"
                        .formatted(log.name(entry.getKey()), log.names(entry.getValue())))
            .collect(Collectors.joining(", ", known + "; ", ""));
    Send last = log.chooseRequests.get(log.chooseRequests.size() - 1);
    return Diagnosis.of(Cause.CHOOSE_UNSENT, text, last.from(), last.at(), Stream.of(first, last));
  }

  /** The line of a peer's last accept request. The code after it should announce the decision. */
  private @Nullable String accepts(int peer) {
    return log.attempts.stream()
        .filter(attempt -> attempt.proposer == peer && !attempt.accept.asked.isEmpty())
        .map(attempt -> attempt.accept.last().at())
        .reduce((earlier, later) -> later)
        .orElse(null);
  }
}
