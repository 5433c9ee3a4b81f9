package paxoslab.visualizer.drawing;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import paxoslab.trace.TraceEvent;
import paxoslab.util.Phrases;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.layout.GroupRows;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.state.ShardHistory;

/**
 * Draws the crashes of servers that share their group's lane: a bolt on the lower edge of the
 * group's box, and a line from there to the restart.
 */
final class GroupCrashMarks extends DiagramPainter {
  private static final double BOLT_RADIUS = 9;

  private final ShardHistory shards;
  private final GroupRows rows;

  GroupCrashMarks(Plan plan, GroupRows rows) {
    super(plan);
    this.shards = rows.shardHistory();
    this.rows = rows;
  }

  /** The size of a lane's group, such as {@code 3 servers} or {@code 2 of 3 up}. */
  static String describeServers(Plan plan, int lane) {
    List<Integer> servers = plan.timeline().group(lane).orElseThrow().nodes();
    long down =
        servers.stream().filter(plan.timeline().faultsAfter(plan.present())::isDown).count();
    if (down > 0) {
      return "%d of %d up".formatted(servers.size() - down, servers.size());
    }
    return Phrases.count(servers.size(), "server");
  }

  /** The names of the servers that are down at the current event. */
  static List<String> crashedServers(Plan plan) {
    Timeline run = plan.timeline();
    return run.peerLanes().stream()
        .filter(run.faultsAfter(plan.present())::isDown)
        .map(run::laneName)
        .toList();
  }

  /** The indexes of the crashes so far. */
  private IntStream crashes() {
    return timeline
        .cached("kills", () -> timeline.where(TraceEvent.Kill.class::isInstance))
        .stream()
        .filter(i -> i <= plan.present() && !timeline.isClient(timeline.lane(i)));
  }

  private boolean hasRow(int crash) {
    int group = shards.groupOf(timeline.lane(crash));
    return group >= 0 && rows.isShown(group);
  }

  private boolean isDrawn(int crash) {
    return hasRow(crash) && view.shows(crash, downUntil(crash));
  }

  /** The servers that have crashed in groups without a box. */
  private List<String> omittedServers() {
    IntStream lanes = crashes().filter(i -> !hasRow(i)).map(timeline::lane);
    return lanes.distinct().sorted().mapToObj(timeline::laneName).toList();
  }

  /** The index of the server's restart, or of the current event if it is still down. */
  private int downUntil(int crash) {
    return timeline
        .cached("restarts", () -> timeline.where(TraceEvent.Restart.class::isInstance))
        .stream()
        .filter(i -> i > crash && i <= plan.present() && timeline.lane(i) == timeline.lane(crash))
        .findFirst()
        .orElse(plan.present());
  }

  void draw() {
    if (!omittedServers().isEmpty()) {
      legend.note("crashes not shown: " + Legend.listed(omittedServers()));
    }
    // Omitted events take no room, so several crashes may share a position, and then a label.
    Map<Point, Set<String>> servers = new LinkedHashMap<>();
    Map<Point, Integer> firstCrashes = new HashMap<>();
    for (int crash : crashes().filter(this::isDrawn).toArray()) {
      int lane = timeline.lane(crash);
      double y = rows.box(shards.groupOf(lane)).bottom();
      Point from = new Point(view.clamp(view.x(crash)), y);
      Point to = new Point(Math.min(plan.curtainEdge(), view.clamp(view.x(downUntil(crash)))), y);
      curtain.drawFrom(crash, () -> sketch.line(from, to, 3, theme.second()));
      legend.line("a server is down", theme.second());
      EventMarks.explainCrash(legend);
      firstCrashes.putIfAbsent(from, crash);
      if (view.shows(crash)) {
        servers.computeIfAbsent(from, _ -> new LinkedHashSet<>()).add(timeline.laneName(lane));
      }
    }
    servers.forEach((at, names) ->
        curtain.drawFrom(firstCrashes.getOrDefault(at, 0), () -> drawCrash(at, names)));
  }

  private void drawCrash(Point at, Set<String> servers) {
    double size = sketch.px(BOLT_RADIUS);
    sketch.bolt(at, size, theme.text());
    Font font = sketch.font(14, false);
    String text = String.join(", ", servers) + " crashed";
    double halfWidth = sketch.width(text, font) / 2;
    // Only inside the box, because a label below it would seem to belong to the next group.
    List<Point> centres = new ArrayList<>();
    for (double shift : new double[] {0, halfWidth, -halfWidth}) {
      centres.add(at.plus(shift, -size - 0.7 * font.size()));
    }
    labels.over(centres, text, font, theme.second(), 20);
  }
}
