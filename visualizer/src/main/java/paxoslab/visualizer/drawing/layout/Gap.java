package paxoslab.visualizer.drawing.layout;

import java.util.BitSet;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.selection.Attempt;
import paxoslab.visualizer.playback.selection.ProofRetries;

/**
 * A place between two drawn events at which a diagram leaves messages out.
 *
 * @param before the index of the drawn event before it; -1 at the diagram's edge
 * @param after the index of the drawn event after it
 */
public record Gap(int before, int after, Map<Unit, Integer> counts) {
  /** Resends and heartbeats are counted once for each receiver. */
  public enum Unit {
    BALLOT("ballot"),
    ELECTION("election"),
    RESEND("resend"),
    HEARTBEAT("heartbeat"),
    MESSAGE("message");

    private final String noun;

    Unit(String noun) {
      this.noun = noun;
    }
  }

  /** Returns a gap wherever omitted attempts begin. A drawn event must follow each of them. */
  public static List<Gap> of(Collection<Attempt> omitted, BitSet drawn) {
    Map<Integer, Gap> gaps = new TreeMap<>();
    for (Attempt attempt : omitted) {
      Gap gap =
          gaps.computeIfAbsent(
              drawn.nextSetBit(attempt.start()),
              after -> new Gap(drawn.previousSetBit(after - 1), after, new EnumMap<>(Unit.class)));
      switch (attempt.kind()) {
        case BALLOT -> gap.counts.merge(Unit.BALLOT, 1, Integer::sum);
        case ELECTION -> gap.counts.merge(Unit.ELECTION, 1, Integer::sum);
        case HEARTBEAT -> gap.counts.merge(Unit.HEARTBEAT, attempt.requests().size(), Integer::sum);
        case OTHER -> gap.counts.merge(Unit.RESEND, attempt.requests().size(), Integer::sum);
      }
    }
    return List.copyOf(gaps.values());
  }

  /** The gaps in a violation's diagram for the retries of the requests that it draws. */
  public static List<Gap> ofRetries(BitSet drawn, Timeline run) {
    return run.cached(
        List.of(Gap.class, drawn.clone()), () -> of(new ProofRetries(run).undrawn(drawn), drawn));
  }

  /** A text such as "12 ballots omitted", for some gaps together. */
  public static String describe(List<Gap> gaps) {
    Map<Unit, Integer> totals = new EnumMap<>(Unit.class);
    gaps.forEach(
        gap -> gap.counts.forEach((unit, count) -> totals.merge(unit, count, Integer::sum)));
    StringJoiner text = new StringJoiner(", ", "", " omitted");
    totals.forEach(
        (unit, count) ->
            text.add(
                String.format(Locale.ROOT, "%,d %s%s", count, unit.noun, count == 1 ? "" : "s")));
    return text.toString();
  }
}
