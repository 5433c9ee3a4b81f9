package paxoslab.visualizer.drawing.layout;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import paxoslab.util.Phrases;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.selection.Attempt;
import paxoslab.visualizer.playback.selection.ProofRetries;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.TimelineOperation;

/**
 * A place between two drawn events at which a diagram leaves messages out.
 *
 * @param before the index of the drawn event before it; -1 at the diagram's edge
 * @param after the index of the drawn event after it
 * @param senders the lanes of the nodes whose requests are omitted
 */
public record Gap(int before, int after, Map<Unit, Integer> counts, Set<Integer> senders) {
  private static final int MAX_NAMED_SENDERS = 2;

  /** Resends and heartbeats are counted once for each receiver. */
  public enum Unit {
    OPERATION("operation"),
    BALLOT("ballot"),
    ELECTION("election"),
    RESEND("resend"),
    RESENT_DECISION("resent decision"),
    RESENT_DONE("resent done message"),
    HEARTBEAT("heartbeat");

    private final String noun;

    Unit(String noun) {
      this.noun = noun;
    }
  }

  /** Returns a gap wherever omitted attempts begin. A drawn event must follow each of them. */
  public static List<Gap> of(Collection<Attempt> omitted, BitSet drawn) {
    Map<Integer, Gap> gaps = new TreeMap<>();
    for (Attempt attempt : omitted) {
      Gap gap = around(attempt.start(), drawn, gaps);
      gap.senders.add(attempt.rounds().getFirst().first().from());
      switch (attempt.kind()) {
        case BALLOT -> gap.counts.merge(Unit.BALLOT, 1, Integer::sum);
        case ELECTION -> gap.counts.merge(Unit.ELECTION, 1, Integer::sum);
        case HEARTBEAT -> gap.counts.merge(Unit.HEARTBEAT, attempt.requests().size(), Integer::sum);
        case OTHER ->
            gap.counts.merge(resendUnit(attempt), attempt.requests().size(), Integer::sum);
      }
    }
    return List.copyOf(gaps.values());
  }

  /** A bare "resend" would seem to be about the ballot whose arrows cross the gap. */
  private static Unit resendUnit(Attempt resend) {
    return switch (resend.rounds().getFirst().first().phase()) {
      case DECIDE -> Unit.RESENT_DECISION;
      case FORGET -> Unit.RESENT_DONE;
      case PREPARE, ACCEPT, OTHER -> Unit.RESEND;
    };
  }

  private static Gap around(int index, BitSet drawn, Map<Integer, Gap> gaps) {
    return gaps.computeIfAbsent(
        drawn.nextSetBit(index),
        after ->
            new Gap(
                drawn.previousSetBit(after - 1),
                after,
                new EnumMap<>(Unit.class),
                new TreeSet<>()));
  }

  /**
   * The gaps in a violation's diagram for the retries of its requests, and for its clients' other
   * operations.
   */
  public static List<Gap> inProof(BitSet drawn, Timeline run) {
    return run.cached(List.of(Gap.class, drawn.clone()), () -> findInProof(drawn, run));
  }

  private static List<Gap> findInProof(BitSet drawn, Timeline run) {
    Map<Integer, Gap> gaps = new TreeMap<>();
    of(new ProofRetries(run).undrawn(drawn), drawn).forEach(gap -> gaps.put(gap.after, gap));
    Map<Integer, BitSet> drawnByLane = new HashMap<>();
    drawn.stream()
        .forEach(
            index -> drawnByLane.computeIfAbsent(run.lane(index), _ -> new BitSet()).set(index));
    List<Integer> callsOfHiddenClients = new ArrayList<>();
    for (TimelineOperation operation : Operations.of(run).all()) {
      BitSet clientEvents = drawnByLane.get(operation.client());
      int call = operation.call();
      int end = operation.isPending() ? run.size() : operation.result();
      boolean beginsInDiagram = drawn.nextSetBit(0) < call && call < drawn.length();
      if (beginsInDiagram && clientEvents != null && clientEvents.get(call, end + 1).isEmpty()) {
        around(call, drawn, gaps).counts.merge(Unit.OPERATION, 1, Integer::sum);
      } else if (beginsInDiagram && clientEvents == null) {
        callsOfHiddenClients.add(call);
      }
    }
    // The legend names the hidden clients, so they need no gap. But a count must be complete.
    for (int call : callsOfHiddenClients) {
      Gap gap = gaps.get(drawn.nextSetBit(call));
      if (gap != null) {
        gap.counts.computeIfPresent(Unit.OPERATION, (_, count) -> count + 1);
      }
    }
    return List.copyOf(gaps.values());
  }

  /** One gap that stands for several, which are in order. */
  public static Gap sum(List<Gap> gaps) {
    Map<Unit, Integer> counts = new EnumMap<>(Unit.class);
    gaps.forEach(
        gap -> gap.counts.forEach((unit, count) -> counts.merge(unit, count, Integer::sum)));
    Set<Integer> senders = new TreeSet<>();
    gaps.forEach(gap -> senders.addAll(gap.senders));
    return new Gap(gaps.getFirst().before, gaps.getLast().after, counts, senders);
  }

  /** A text such as "resends omitted". */
  public String describeWithoutCounts() {
    return counts.keySet().stream()
        .map(unit -> unit.noun + "s")
        .collect(Collectors.joining(", ", "", " omitted"));
  }

  /** A text such as "12 ballots omitted". A gap after the last step lies in the slide's future. */
  public String describe(Timeline run) {
    StringJoiner text = new StringJoiner(", ", after == run.size() ? "later: " : "", " omitted");
    counts.forEach((unit, count) -> text.add(Phrases.count(count, unit.noun)));
    return text.toString();
  }

  /** The same for a page with one step, where a bare count would seem to be about that step. */
  public String describeWithSenders(Timeline run) {
    String names =
        senders.size() <= MAX_NAMED_SENDERS
            ? Phrases.joinWithAnd(senders.stream().map(run::laneName).toList())
            : senders.size() + " nodes";
    return "%s (from %s)".formatted(describe(run), names);
  }
}
