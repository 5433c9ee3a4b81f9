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
import paxoslab.diagnose.Names;
import paxoslab.rules.Cause;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.VirtualTime;
import paxoslab.wire.Messages;

/**
 * Detects a livelock of dueling proposers: each round is rejected because another proposer has
 * prepared a higher ballot, whose round is then rejected for the same reason.
 */
public final class Duel {
  /** Lost rounds per proposer that count as a duel. Random backoff ends one much earlier. */
  private static final int MANY = 8;

  private final int seq;
  private final RunIndex run;

  /** The highest prepare that each acceptor promised. */
  private final Map<Integer, Send> promised = new HashMap<>();

  /** Each proposer's ballots that were rejected because of another proposer's higher one. */
  private final Map<Integer, TreeSet<Integer>> lost = new TreeMap<>();

  private final Set<Integer> overtook = new HashSet<>();
  private long since;
  private @Nullable Send lastOvertaker;
  private @Nullable Reply lastRefusal;

  private Duel(List<TraceEvent> events, int seq) {
    this.run = new RunIndex(events);
    this.seq = seq;
  }

  /** Diagnoses a duel that still keeps an instance undecided at this virtual time, if any. */
  public static Optional<Diagnosis> in(
      List<TraceEvent> events, int seq, long now, IntFunction<String> names) {
    Duel duel = new Duel(events, seq);
    for (TraceEvent event : events) {
      if (event instanceof TraceEvent.Heal
          || event instanceof TraceEvent.Partition
          || event instanceof TraceEvent.Kill) {
        // Rounds before a network change or a crash say nothing about the current duel.
        duel.lost.clear();
        duel.overtook.clear();
        duel.since = event.t();
      } else if (event instanceof Reply reply) {
        duel.answered(reply);
      }
    }
    return duel.cause(now, names);
  }

  private void answered(Reply reply) {
    Send request = run.request(reply).orElse(null);
    if (request == null
        || Messages.ballot(request.msg()) < 0
        || Messages.seq(request.msg()) != seq) {
      return;
    }
    boolean ok = BallotAttempt.isYes(reply);
    Send before = promised.get(reply.from());
    int ballot = Messages.ballot(request.msg());
    if (ok && request.msg() instanceof PrepareArgs) {
      if (before == null || ballot > Messages.ballot(before.msg())) {
        promised.put(reply.from(), request);
      }
    } else if (!ok
        && before != null
        && before.from() != request.from()
        && Messages.ballot(before.msg()) > ballot) {
      lost.computeIfAbsent(request.from(), p -> new TreeSet<>()).add(ballot);
      overtook.add(before.from());
      lastOvertaker = before;
      lastRefusal = reply;
    }
  }

  private Optional<Diagnosis> cause(long now, IntFunction<String> names) {
    List<String> losers = new ArrayList<>();
    List<Integer> ballots = new ArrayList<>();
    lost.forEach(
        (proposer, refused) -> {
          if (refused.size() >= MANY && overtook.contains(proposer)) {
            losers.add(names.apply(proposer));
            ballots.addAll(refused);
          }
        });
    if (losers.size() < 2
        || lastOvertaker == null
        || lastRefusal == null
        || VirtualTime.isLongAgo(lastRefusal.t(), now)) {
      return Optional.empty();
    }
    String text =
        ("%s keep preempting each other (a livelock): %s%,d of their ballots were rejected after another proposer had prepared a higher ballot")
            .formatted(
                Names.listed(losers),
                since == 0 ? "" : "since " + VirtualTime.of(since) + ", ",
                ballots.size());
    Stream<TraceEvent> evidence = Stream.of(lastOvertaker, lastRefusal);
    return Optional.of(
        Diagnosis.of(Cause.DUEL, text, lastOvertaker.from(), lastOvertaker.at(), evidence));
  }
}
