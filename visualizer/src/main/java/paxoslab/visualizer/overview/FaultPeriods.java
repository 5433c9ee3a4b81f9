package paxoslab.visualizer.overview;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import paxoslab.topology.InjectedFault;
import paxoslab.trace.NetworkCut;
import paxoslab.visualizer.overview.RowItem.Kind;
import paxoslab.visualizer.playback.Cut;
import paxoslab.visualizer.playback.Timeline;

/** Turns a run's faults into the bars of the overview. */
final class FaultPeriods {
  /** A fault holds from its start up to, but not including, its end. */
  private record Period(Kind kind, int lane, int start, int end, String label, String brief) {}

  private final Timeline run;
  private final List<Period> periods = new ArrayList<>();

  FaultPeriods(Timeline run) {
    this.run = run;
    addNodeFaults(Kind.CRASHED, InjectedFault.Crash.class);
    addNodeFaults(Kind.PAUSED, InjectedFault.Pause.class);
    addNodeFaults(Kind.DEAF, InjectedFault.Deafness.class);
    for (Cut cut : run.cuts()) {
      add(Kind.PARTITION, cut.fault(), describe(cut, _ -> true), describeBriefly(cut));
    }
    for (InjectedFault.Clog clog : run.faults().all(InjectedFault.Clog.class)) {
      String link = run.laneName(clog.from()) + "→" + run.laneName(clog.to());
      add(Kind.CLOGGED, clog, link, link);
    }
  }

  private void addNodeFaults(Kind kind, Class<? extends InjectedFault> type) {
    for (InjectedFault fault : run.faults().all(type)) {
      String name = run.laneName(fault.start().peer());
      add(kind, fault, name, name);
    }
  }

  private void add(Kind kind, InjectedFault fault, String label, String brief) {
    periods.add(
        new Period(kind, fault.start().peer(), run.startOf(fault), run.endOf(fault), label, brief));
  }

  private String describe(Cut cut, Predicate<Integer> isListed) {
    if (!(cut.links() instanceof NetworkCut.Sides sides)) {
      return cut.words(run, isListed);
    }
    StringJoiner text = new StringJoiner(" | ");
    for (List<Integer> side : sides.withIsolatedServers(run.peerLanes()).groups()) {
      List<String> names = side.stream().filter(isListed).sorted().map(run::laneName).toList();
      text.add(names.isEmpty() ? "clients" : String.join(" ", names));
    }
    return text.toString();
  }

  /** A label for a narrow bar, without the clients. */
  private String describeBriefly(Cut cut) {
    if (cut.links() instanceof NetworkCut.OneWay link) {
      return "no " + run.laneName(link.from()) + "→" + run.laneName(link.to());
    }
    List<List<Integer>> sides =
        cut.withLonePeers(run).groups().stream()
            .map(side -> side.stream().filter(lane -> !run.isClient(lane)).sorted().toList())
            .filter(side -> !side.isEmpty())
            .sorted(Comparator.comparingInt(List::size))
            .toList();
    return sides.size() == 2 && sides.getFirst().size() == 1
        ? run.laneName(sides.getFirst().getFirst()) + " cut off"
        : describe(cut, lane -> !run.isClient(lane));
  }

  List<RowItem> ofNode(int lane) {
    return periods.stream()
        .filter(period -> period.lane == lane)
        .map(period -> item(period.kind, period.start, period.end, period.kind.legend))
        .toList();
  }

  /** A row for each of these kinds that occurs in the run. */
  List<OverviewRow> rows(Kind... kinds) {
    return Stream.of(kinds)
        .map(kind -> new OverviewRow(kind.legend, -1, merged(kind), List.of()))
        .filter(row -> !row.items().isEmpty())
        .toList();
  }

  /** Divides the faults of one kind into periods in which the same ones hold. */
  private List<RowItem> merged(Kind kind) {
    NavigableMap<Integer, List<Period>> beginningAt = new TreeMap<>();
    List<Period> ofKind = periods.stream().filter(period -> period.kind == kind).toList();
    for (Period period : kind == Kind.CRASHED ? alignedByInstant(ofKind) : ofKind) {
      beginningAt.computeIfAbsent(period.start, _ -> new ArrayList<>()).add(period);
      beginningAt.putIfAbsent(period.end, new ArrayList<>());
    }
    List<RowItem> items = new ArrayList<>();
    List<Period> holding = new ArrayList<>();
    beginningAt.forEach((index, beginning) -> {
      holding.removeIf(period -> period.end == index);
      holding.addAll(beginning);
      if (!holding.isEmpty()) {
        int end = Objects.requireNonNull(beginningAt.higherKey(index));
        items.add(item(kind, index, end, labels(holding)));
      }
    });
    return items;
  }

  /** The crashes of one instant share a bar, because only one of several would be visible. */
  private List<Period> alignedByInstant(List<Period> crashes) {
    Map<Long, Integer> firstStart = new HashMap<>();
    Map<Long, Integer> lastEnd = new HashMap<>();
    for (Period crash : crashes) {
      firstStart.merge(run.time(crash.start), crash.start, Math::min);
      lastEnd.merge(endTime(crash), crash.end, Math::max);
    }
    return crashes.stream()
        .map(crash ->
            new Period(
                crash.kind,
                crash.lane,
                firstStart.getOrDefault(run.time(crash.start), crash.start),
                lastEnd.getOrDefault(endTime(crash), crash.end),
                crash.label,
                crash.brief))
        .toList();
  }

  private long endTime(Period period) {
    return period.end < run.size() ? run.time(period.end) : Long.MAX_VALUE;
  }

  /** The texts for a bar, the longest first. */
  private static String[] labels(List<Period> holding) {
    return Stream.of(join(holding, Period::label), join(holding, Period::brief))
        .distinct()
        .toArray(String[]::new);
  }

  private static String join(List<Period> periods, Function<Period, String> label) {
    return periods.stream().map(label).distinct().sorted().collect(Collectors.joining(", "));
  }

  private RowItem item(Kind kind, int start, int end, String... labels) {
    return RowItem.period(kind, start, Math.min(end, run.size() - 1), labels);
  }
}
