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
import paxoslab.diagnose.Names;
import paxoslab.rules.Cause;
import paxoslab.trace.Finding.Step;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Call;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.Messages;

/**
 * Several proposers of one peer for one instance: each start begins another, and they outbid each
 * other. A request belongs to the start from which its causes descend.
 *
 * <p>A trace shows causes, not tasks: one proposer that each start wakes can leave the same chains.
 * So the sentence gives the observation, and several proposers only as its likely reading.
 */
final class RivalProposers {
  /** The requests for the votes of other peers that descend from one start. */
  private record Proposer(Call start, List<Send> requests) {
    Send first() {
      return requests.get(0);
    }

    boolean isAtWork(Send request) {
      return first().id() <= request.id() && request.id() <= requests.get(requests.size() - 1).id();
    }
  }

  private final int peer;
  private final RunIndex run;

  /** By event and instance: the start that was called while the peer handled that event. */
  private final Map<List<Integer>, Call> starts = new HashMap<>();

  /** By instance, then by the id of the start. */
  private final Map<Integer, Map<Integer, Proposer>> proposers = new TreeMap<>();

  private RivalProposers(List<TraceEvent> events, int peer) {
    this.run = new RunIndex(events);
    this.peer = peer;
  }

  /** The most proposers that a peer runs at once for one instance, if there are two. */
  static Optional<Diagnosis> in(List<TraceEvent> events, int peer, IntFunction<String> names) {
    RivalProposers rivals = new RivalProposers(events, peer);
    events.forEach(rivals::see);
    return rivals.proposers.values().stream()
        .map(RivalProposers::atOnce)
        .filter(together -> together.size() > 1)
        .max(Comparator.comparingInt(List::size))
        .map(together -> diagnosis(together, names.apply(peer)));
  }

  private void see(TraceEvent event) {
    if (event instanceof Call call && call.peer() == peer && call.op().equals("start")) {
      int turn = call.cause() == TraceEvent.NONE ? call.id() : call.cause();
      starts.put(List.of(turn, call.seq()), call);
    } else if (event instanceof Send send
        && send.from() == peer
        && send.to() != peer
        && Messages.ballot(send.msg()) >= 0) {
      asked(send);
    }
  }

  private void asked(Send send) {
    int seq = Messages.seq(send.msg());
    Call start = startOf(send, seq);
    if (start != null) {
      proposers
          .computeIfAbsent(seq, s -> new LinkedHashMap<>())
          .computeIfAbsent(start.id(), id -> new Proposer(start, new ArrayList<>()))
          .requests
          .add(send);
    }
  }

  /** The start from which a request descends, or null; notes it for the requests that follow. */
  private @Nullable Call startOf(Send send, int seq) {
    for (int turn = send.cause(); turn != TraceEvent.NONE; turn = before(turn)) {
      Call start = starts.get(List.of(turn, seq));
      if (start != null) {
        starts.put(List.of(send.cause(), seq), start);
        return start;
      }
    }
    return null;
  }

  /** The event that a peer handled when it began to wait for this one, or NONE. */
  private int before(int turn) {
    return run.event(turn)
        .flatMap(
            event ->
                event instanceof TraceEvent.DeliverReply || event instanceof TraceEvent.Timeout
                    ? run.request(event)
                    : Optional.of(event))
        .map(TraceEvent::cause)
        .orElse(TraceEvent.NONE);
  }

  /** The most of these proposers that work at the same time. */
  private static List<Proposer> atOnce(Map<Integer, Proposer> all) {
    return all.values().stream()
        .map(one -> all.values().stream().filter(o -> o.isAtWork(one.first())).toList())
        .max(Comparator.comparingInt(List::size))
        .orElse(List.of());
  }

  private static Diagnosis diagnosis(List<Proposer> together, String name) {
    Proposer earliest = together.get(0);
    Proposer latest = together.get(together.size() - 1);
    List<String> lines =
        together.stream()
            .flatMap(proposer -> Stream.ofNullable(proposer.start.at()))
            .distinct()
            .toList();
    String text =
        ("%s seems to run several proposers for instance %3$d: the requests that follow from at"
                + " least %2$d calls of start%4$s overlap in time")
            .formatted(
                name,
                together.size(),
                latest.start.seq(),
                lines.isEmpty() ? "" : " at " + Names.listed(lines));
    String start = "start(%d) is called at %s".formatted(latest.start.seq(), name);
    String overlap =
        "The requests that follow from at least %d such calls overlap in time"
            .formatted(together.size());
    return Diagnosis.of(
            Cause.RIVAL_PROPOSERS,
            text,
            latest.start.peer(),
            latest.start.at() == null ? latest.first().at() : latest.start.at(),
            Stream.concat(
                together.stream().map(proposer -> proposer.start), Stream.of(latest.first())))
        .with(
            new Step(earliest.start.id(), start),
            new Step(latest.start.id(), start),
            new Step(latest.first().id(), overlap));
  }
}
