package paxoslab.diagnose.paxos;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.api.PrepareArgs;
import paxoslab.diagnose.Diagnosis;
import paxoslab.rules.Cause;
import paxoslab.topology.ActiveFaults;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.VirtualTime;
import paxoslab.util.Phrases;
import paxoslab.wire.Messages;

/**
 * Detects a livelock of dueling proposers: each round is rejected because another proposer has
 * prepared a higher ballot, whose round is then rejected for the same reason.
 */
public final class DuelDetector {
  /** Lost rounds per proposer that count as a duel. Random backoff ends one much earlier. */
  private static final int MIN_LOST_ROUNDS = 8;

  private final int seq;
  private final RunIndex run;

  /** The highest prepare that each acceptor promised. */
  private final Map<Integer, Send> promised = new HashMap<>();

  /** Each proposer's ballots that were rejected because of another proposer's higher one. */
  private final Map<Integer, TreeSet<Integer>> lostBallots = new TreeMap<>();

  /** The proposers whose prepare caused another proposer's rejection. */
  private final Set<Integer> preemptors = new HashSet<>();

  /** The time of the last crash or network change, from which rounds are counted. */
  private long sinceMicros;

  private @Nullable Send lastPreemptingPrepare;
  private @Nullable Reply lastRejection;

  private DuelDetector(List<TraceEvent> events, int seq) {
    this.run = new RunIndex(events);
    this.seq = seq;
  }

  /** Diagnoses a duel that still keeps an instance undecided at this virtual time, if any. */
  public static Optional<Diagnosis> detect(
      List<TraceEvent> events, int seq, long now, IntFunction<String> names) {
    DuelDetector duel = new DuelDetector(events, seq);
    for (TraceEvent event : events) {
      if (ActiveFaults.isNetworkEvent(event) || event instanceof TraceEvent.Kill) {
        // Rounds before a network change or a crash say nothing about the current duel.
        duel.lostBallots.clear();
        duel.preemptors.clear();
        duel.sinceMicros = event.t();
      } else if (event instanceof Reply reply) {
        duel.recordReply(reply);
      }
    }
    return duel.diagnose(now, names);
  }

  private void recordReply(Reply reply) {
    Send request = run.request(reply).orElse(null);
    if (request == null
        || Messages.ballot(request.msg()) < 0
        || Messages.seq(request.msg()) != seq) {
      return;
    }
    boolean ok = BallotAttempt.isVote(reply);
    Send highestPromise = promised.get(reply.from());
    int ballot = Messages.ballot(request.msg());
    if (ok && request.msg() instanceof PrepareArgs) {
      if (highestPromise == null || ballot > Messages.ballot(highestPromise.msg())) {
        promised.put(reply.from(), request);
      }
    } else if (!ok
        && highestPromise != null
        && highestPromise.from() != request.from()
        && Messages.ballot(highestPromise.msg()) > ballot) {
      lostBallots.computeIfAbsent(request.from(), _ -> new TreeSet<>()).add(ballot);
      preemptors.add(highestPromise.from());
      lastPreemptingPrepare = highestPromise;
      lastRejection = reply;
    }
  }

  private Optional<Diagnosis> diagnose(long now, IntFunction<String> names) {
    List<String> losers = new ArrayList<>();
    List<Integer> ballots = new ArrayList<>();
    lostBallots.forEach((proposer, rejected) -> {
      if (rejected.size() >= MIN_LOST_ROUNDS && preemptors.contains(proposer)) {
        losers.add(names.apply(proposer));
        ballots.addAll(rejected);
      }
    });
    if (losers.size() < 2
        || lastPreemptingPrepare == null
        || lastRejection == null
        || VirtualTime.isLongAgo(lastRejection.t(), now)) {
      return Optional.empty();
    }
    String text =
        ("%s keep preempting each other (a livelock). %s%,d of their ballots were rejected because of another proposer's higher one")
            .formatted(
                Phrases.joinWithAnd(losers),
                sinceMicros == 0 ? "" : "Since " + VirtualTime.format(sinceMicros) + ", ",
                ballots.size());
    Stream<TraceEvent> evidence = Stream.of(lastPreemptingPrepare, lastRejection);
    return Optional.of(
        Diagnosis.of(
            Cause.DUEL, text, lastPreemptingPrepare.from(), lastPreemptingPrepare.at(), evidence));
  }
}
