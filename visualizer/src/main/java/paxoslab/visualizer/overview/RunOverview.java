package paxoslab.visualizer.overview;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import paxoslab.util.Phrases;
import paxoslab.visualizer.chapters.Chapter;
import paxoslab.visualizer.chapters.RunChapters;
import paxoslab.visualizer.overview.RowItem.Kind;
import paxoslab.visualizer.playback.GroupLanes;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.TimelineOperation;

/** The facts that the overview of a run shows, whatever the size of the screen. */
public final class RunOverview {
  final Timeline run;
  final List<OverviewRow> rows;

  /** The rows of faults, which stay at the top and shade the other rows. */
  final List<OverviewRow> faults;

  /** The row of the chapters, which is the topmost; none for a short run. */
  final List<OverviewRow> chapters;

  /** True if the rows are Paxos instances; false if they are nodes. */
  final boolean hasInstances;

  /** The headings of the columns right of the time axis. */
  final List<String> headings;

  /** The number of items of each kind that occurs in {@link #rows}. */
  final Map<Kind, Integer> counts = new EnumMap<>(Kind.class);

  /** The epochs of the items of each of those kinds. */
  final Map<Kind, Set<Integer>> epochs = new EnumMap<>(Kind.class);

  public static RunOverview of(Timeline run) {
    return run.cached(RunOverview.class, () -> new RunOverview(run));
  }

  private RunOverview(Timeline run) {
    this.run = run;
    List<OverviewRow> instances = run.isPaxosAlone() ? new InstanceRows(run).rows() : List.of();
    FaultPeriods periods = new FaultPeriods(run);
    hasInstances = !instances.isEmpty();
    rows = hasInstances ? instances : NodeRows.of(run, periods);
    headings = hasInstances ? InstanceRows.HEADINGS : List.of();
    // A node's own row shows its crashes and pauses.
    faults =
        hasInstances || GroupLanes.areUsed(run)
            ? periods.rows(Kind.PARTITION, Kind.CLOGGED, Kind.CRASHED, Kind.PAUSED, Kind.DEAF)
            : periods.rows(Kind.PARTITION, Kind.CLOGGED);
    chapters = chapterRows(run);

    for (OverviewRow row : rows) {
      for (RowItem item : row.items()) {
        counts.merge(item.kind(), 1, Integer::sum);
        epochs.computeIfAbsent(item.kind(), _ -> new TreeSet<>()).add(item.epoch());
      }
    }
  }

  private static List<OverviewRow> chapterRows(Timeline run) {
    List<RowItem> bars = new ArrayList<>();
    for (Chapter chapter : RunChapters.of(run).all()) {
      // A bar reaches up to the next one, so that a fault which opens a chapter begins with it.
      int end = Math.min(chapter.span().last() + 1, run.size() - 1);
      bars.add(
          RowItem.period(
              Kind.CHAPTER, chapter.span().first(), end, String.valueOf(chapter.number())));
    }
    if (!bars.isEmpty() && run.trace().failure().isPresent()) {
      bars.add(RowItem.moment(Kind.FAILURE, run.size() - 1));
    }
    return bars.isEmpty()
        ? List.of()
        : List.of(new OverviewRow(Kind.CHAPTER.legend, -1, bars, List.of()));
  }

  /** The rows that stay at the top while the others scroll. */
  List<OverviewRow> topRows() {
    return Stream.concat(chapters.stream(), faults.stream()).toList();
  }

  public int rowCount() {
    return rows.size();
  }

  /** A headline such as {@code The whole run: 3 peers, 6 instances, 5 learned}. */
  public String summary() {
    List<String> facts = new ArrayList<>();
    int servers = run.peerLanes().size();
    int clients =
        (int) Operations.of(run).all().stream().map(TimelineOperation::client).distinct().count();
    String groups =
        GroupLanes.areUsed(run)
            ? " in " + Phrases.count(run.trace().header().groups().size(), "group")
            : "";
    facts.add(Phrases.count(servers, run.isPaxosAlone() ? "peer" : "server") + groups);
    if (hasInstances) {
      facts.add(Phrases.count(rows.size(), "instance"));
      addCount(facts, Kind.LEARNED, "learned");
      addCount(facts, Kind.FORGOTTEN, Kind.FORGOTTEN.legend);
    } else if (clients > 0) {
      facts.add(Phrases.count(clients, "client"));
      int completed = counts.getOrDefault(Kind.OPERATION, 0) + counts.getOrDefault(Kind.READ, 0);
      facts.add(Phrases.count(completed, "completed operation"));
      addCount(facts, Kind.UNFINISHED, Kind.UNFINISHED.legend);
    }
    return "The whole run: "
        + String.join(", ", facts)
        + (run.trace().failure().isPresent() ? "; the test fails" : "")
        + run.trace().played().map(note -> ". " + note).orElse("");
  }

  private void addCount(List<String> facts, Kind kind, String adjective) {
    if (counts.containsKey(kind)) {
      facts.add(String.format(Locale.ROOT, "%,d %s", counts.get(kind), adjective));
    }
  }
}
