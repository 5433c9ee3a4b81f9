package paxoslab.visualizer.overview;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.trace.NetworkCut;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.overview.RowItem.Kind;
import paxoslab.visualizer.playback.Cut;
import paxoslab.visualizer.playback.Timeline;

/** Finds the periods in which the network is cut, or a node is crashed, paused or deaf. */
final class FaultPeriods {
  // The trace format records a pause as two notes with these texts.
  private static final String PAUSE_NOTE = "is paused";
  private static final String RESUME_NOTE = "resumes";

  private record NodeFault(Kind kind, int lane) {}

  /** A fault holds from its start up to, but not including, its end. */
  private record Period(Kind kind, int lane, int start, int end, String label, String brief) {}

  private final Timeline run;
  private final List<Period> periods = new ArrayList<>();

  /** The first event of each fault that holds at the current event of the scan. */
  private final Map<NodeFault, Integer> openFaults = new LinkedHashMap<>();

  FaultPeriods(Timeline run) {
    this.run = run;
    for (int index = 0; index < run.size(); index++) {
      observe(index);
    }
    List.copyOf(openFaults.keySet()).forEach(fault -> end(fault.kind, fault.lane, run.size()));
    for (Cut cut : run.cuts()) {
      periods.add(
          new Period(
              Kind.PARTITION,
              -1,
              cut.start(),
              cut.end(),
              describe(cut, lane -> true),
              describeBriefly(cut)));
    }
  }

  private void observe(int index) {
    TraceEvent event = run.event(index);
    int lane = event.peer();
    if (event instanceof TraceEvent.Kill) {
      end(Kind.PAUSED, lane, index);
      begin(Kind.CRASHED, lane, index);
    } else if (event instanceof TraceEvent.Restart) {
      end(Kind.CRASHED, lane, index);
    } else if (event instanceof TraceEvent.Deaf change && change.deaf()) {
      begin(Kind.DEAF, lane, index);
    } else if (event instanceof TraceEvent.Deaf) {
      end(Kind.DEAF, lane, index);
    } else if (event instanceof TraceEvent.Heal) {
      IntStream.range(0, run.laneNames().size()).forEach(node -> end(Kind.DEAF, node, index));
    } else if (event instanceof TraceEvent.Note note && lane >= 0) {
      if (note.text().startsWith(PAUSE_NOTE)) {
        begin(Kind.PAUSED, lane, index);
      } else if (note.text().equals(RESUME_NOTE)) {
        end(Kind.PAUSED, lane, index);
      }
    }
  }

  private void begin(Kind kind, int lane, int index) {
    openFaults.putIfAbsent(new NodeFault(kind, lane), index);
  }

  private void end(Kind kind, int lane, int index) {
    Integer start = openFaults.remove(new NodeFault(kind, lane));
    if (start != null) {
      periods.add(new Period(kind, lane, start, index, run.laneName(lane), run.laneName(lane)));
    }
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

  /** A label for a narrow bar, without the clients or the letters of the peers' names. */
  private String describeBriefly(Cut cut) {
    if (cut.links() instanceof NetworkCut.OneWay link) {
      return "no " + run.laneName(link.from()) + "→" + run.laneName(link.to());
    } else if (run.isPaxosAlone() && cut.links() instanceof NetworkCut.Sides sides) {
      return sides.withIsolatedServers(run.peerLanes()).groups().stream()
          .map(side -> side.stream().sorted().map(String::valueOf).collect(Collectors.joining(" ")))
          .collect(Collectors.joining(" | "));
    }
    return describe(cut, lane -> !run.isClient(lane));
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
    for (Period period : periods) {
      if (period.kind == kind) {
        beginningAt.computeIfAbsent(period.start, any -> new ArrayList<>()).add(period);
        beginningAt.putIfAbsent(period.end, new ArrayList<>());
      }
    }
    List<RowItem> items = new ArrayList<>();
    List<Period> holding = new ArrayList<>();
    beginningAt.forEach(
        (index, beginning) -> {
          holding.removeIf(period -> period.end == index);
          holding.addAll(beginning);
          if (!holding.isEmpty()) {
            int end = Objects.requireNonNull(beginningAt.higherKey(index));
            items.add(
                item(kind, index, end, join(holding, Period::label), join(holding, Period::brief)));
          }
        });
    return items;
  }

  private static String join(List<Period> periods, Function<Period, String> label) {
    return periods.stream().map(label).distinct().sorted().collect(Collectors.joining(", "));
  }

  private RowItem item(Kind kind, int start, int end, String... labels) {
    return RowItem.period(kind, start, Math.min(end, run.size() - 1), labels);
  }
}
