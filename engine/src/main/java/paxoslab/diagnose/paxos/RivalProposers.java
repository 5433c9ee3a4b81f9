package paxoslab.diagnose.paxos;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.diagnose.Diagnosis;
import paxoslab.rules.Cause;
import paxoslab.trace.Finding.Step;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.TraceEvent.Start;
import paxoslab.util.Phrases;
import paxoslab.wire.Location;
import paxoslab.wire.Messages;

/**
 * Detects a peer that runs several proposers for one instance: each start call launches another,
 * and they preempt each other. A request belongs to the start call that its causal chain leads to.
 *
 * <p>A trace shows causes, not tasks, and a single proposer that each start wakes can leave the
 * same chains. So the diagnosis states the observation, and offers several proposers only as the
 * likely explanation.
 */
final class RivalProposers {
  /** The prepare and accept requests to other peers that descend from one start call. */
  private record Proposer(Start start, List<Send> requests) {
    Send first() {
      return requests.getFirst();
    }

    boolean isActiveAt(Send request) {
      return first().id() <= request.id() && request.id() <= requests.getLast().id();
    }
  }

  private final int peer;
  private final RunIndex run;

  /** Maps an event and an instance to the start call made while the peer handled that event. */
  private final Map<List<Integer>, Start> starts = new HashMap<>();

  /** The peer's proposers, by instance and then by the event id of their start call. */
  private final Map<Integer, Map<Integer, Proposer>> proposers = new TreeMap<>();

  private RivalProposers(List<TraceEvent> events, int peer) {
    this.run = new RunIndex(events);
    this.peer = peer;
  }

  /** Diagnoses the largest set of concurrent proposers for one instance, if it has at least two. */
  static Optional<Diagnosis> detect(List<TraceEvent> events, int peer, IntFunction<String> names) {
    RivalProposers rivals = new RivalProposers(events, peer);
    events.forEach(rivals::recordEvent);
    return rivals.proposers.values().stream()
        .map(RivalProposers::largestOverlap)
        .filter(concurrent -> concurrent.size() > 1)
        .max(Comparator.comparingInt(List::size))
        .map(concurrent -> diagnosis(concurrent, names.apply(peer)));
  }

  private void recordEvent(TraceEvent event) {
    if (event instanceof Start call && call.peer() == peer) {
      int trigger = call.cause() == TraceEvent.NONE ? call.id() : call.cause();
      starts.put(List.of(trigger, call.seq()), call);
    } else if (event instanceof Send send
        && send.from() == peer
        && send.to() != peer
        && Messages.ballot(send.msg()) >= 0) {
      recordRequest(send);
    }
  }

  private void recordRequest(Send send) {
    int seq = Messages.seq(send.msg());
    Start start = startOf(send, seq);
    if (start != null) {
      proposers
          .computeIfAbsent(seq, _ -> new LinkedHashMap<>())
          .computeIfAbsent(start.id(), _ -> new Proposer(start, new ArrayList<>()))
          .requests
          .add(send);
    }
  }

  /**
   * Returns the start call from which a request descends, or null. Caches it for later requests.
   */
  private @Nullable Start startOf(Send send, int seq) {
    for (int trigger = send.cause();
        trigger != TraceEvent.NONE;
        trigger = previousTrigger(trigger)) {
      Start start = starts.get(List.of(trigger, seq));
      if (start != null) {
        starts.put(List.of(send.cause(), seq), start);
        return start;
      }
    }
    return null;
  }

  /** The event that the peer was handling when it began to wait for this one, or NONE. */
  private int previousTrigger(int trigger) {
    return run.event(trigger)
        .flatMap(event ->
            event instanceof TraceEvent.DeliverReply || event instanceof TraceEvent.Timeout
                ? run.request(event)
                : Optional.of(event))
        .map(TraceEvent::cause)
        .orElse(TraceEvent.NONE);
  }

  /** The largest subset of these proposers that are active at the same time. */
  private static List<Proposer> largestOverlap(Map<Integer, Proposer> proposersByStart) {
    return proposersByStart.values().stream()
        .map(proposer ->
            proposersByStart.values().stream()
                .filter(other -> other.isActiveAt(proposer.first()))
                .toList())
        .max(Comparator.comparingInt(List::size))
        .orElse(List.of());
  }

  private static Diagnosis diagnosis(List<Proposer> concurrent, String name) {
    Proposer earliest = concurrent.getFirst();
    Proposer latest = concurrent.getLast();
    List<Location> lines =
        concurrent.stream()
            .flatMap(proposer -> Stream.ofNullable(proposer.start.at()))
            .distinct()
            .toList();
    String text =
        ("%s seems to run several proposers for instance %3$d. The requests that follow from at"
                + " least %2$d calls of start%4$s overlap in time")
            .formatted(
                name,
                concurrent.size(),
                latest.start.seq(),
                lines.isEmpty()
                    ? ""
                    : " at "
                        + Phrases.joinWithAnd(lines.stream().map(Location::toString).toList()));
    String start = "start(%d) is called at %s".formatted(latest.start.seq(), name);
    String overlap =
        "The requests that follow from at least %d such calls overlap in time"
            .formatted(concurrent.size());
    return Diagnosis.of(
            Cause.RIVAL_PROPOSERS,
            text,
            latest.start.peer(),
            latest.start.at() == null ? latest.first().at() : latest.start.at(),
            Stream.concat(
                concurrent.stream().map(proposer -> proposer.start), Stream.of(latest.first())))
        .withSteps(
            new Step(earliest.start.id(), start),
            new Step(latest.start.id(), start),
            new Step(latest.first().id(), overlap));
  }
}
