package paxoslab.visualizer.cluster;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import paxoslab.debug.NodeTimeouts.Countdown;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.NodeState;
import paxoslab.visualizer.playback.protocol.Protocol;

/**
 * Draws the servers' state beside the ring: a table of their logs, a table of their main fields,
 * and the open {@link NodeCard}s. It also supplies what the ring itself shows of those fields.
 */
final class StatePanel {

  /** With more servers, there is room for only one table, or for one card. */
  private static final int MAX_SERVERS_FOR_TWO_TABLES = 5;

  /** A field with a longer text doesn't fit into a server's circle. */
  private static final int MAX_CHARS_IN_CIRCLE = 8;

  private static final double MAX_GROUP_CAPTION_WIDTH = 150;

  private final Timeline run;

  /** The log positions that the caption names. */
  private final List<Integer> named;

  /** The lanes (node indexes) of each replica group's servers. */
  private final List<List<Integer>> groups;

  private final List<NodeState> nodes;
  private final RunFields fields;
  private final PlaybackMoment now;
  private final Pen pen;

  /** The main fields of each running server, by lane and then by heading. */
  private final Map<Integer, Map<String, String>> values = new HashMap<>();

  final CardMarks cards;

  StatePanel(
      Timeline run,
      PlaybackMoment now,
      List<Integer> named,
      List<NodeState> nodes,
      RunFields fields,
      Pen pen) {
    this.named = named;
    this.run = run;
    this.groups = Ring.groups(run);
    this.nodes = nodes;
    this.fields = fields;
    this.now = now;
    this.pen = pen;

    this.cards = new CardMarks(run, fields, now.index(), pen);
    for (int lane : run.peerLanes()) {
      if (!nodes.get(lane).down()) {
        values.put(lane, fields.columnValues(lane, now.index()));
      }
    }
  }

  /** The nodes for the ring. A server whose messages reveal no state shows its first fields. */
  List<NodeState> nodesWithFields() {
    List<NodeState> filled = new ArrayList<>(nodes);
    if (groups.size() == 1) {
      values.forEach(
          (lane, serverValues) -> filled.set(lane, withFields(nodes.get(lane), serverValues)));
    }
    return filled;
  }

  /**
   * With several groups, there is no room for fields at each server, so this draws one field in the
   * middle of each group.
   */
  void drawGroupCaptions(Ring ring) {
    if (groups.size() == 1) {
      return;
    }
    for (List<Integer> group : groups) {
      String caption =
          group.stream()
              .flatMap(lane -> values.getOrDefault(lane, Map.of()).entrySet().stream())
              .map(field -> describeField(field, " "))
              .findFirst()
              .orElse("");
      String fitted = pen.fit(caption, Pen.LABEL, MAX_GROUP_CAPTION_WIDTH);
      pen.text(fitted, ring.middleOf(group), Pen.LABEL, pen.theme.text(), Pen.CENTRE);
    }
  }

  /**
   * The countdowns to draw around the servers. If a server that isn't the leader keeps a deadline
   * in a field, that deadline replaces the timer inferred from the trace.
   */
  List<RunAnimation.Wait> waits() {
    List<RunAnimation.Wait> waits = new ArrayList<>();
    List<RunAnimation.Wait> traced = new ArrayList<>(RunAnimation.of(run).waits(now));
    for (int lane : run.peerLanes()) {
      Countdown timeout = fields.countdown(lane, now.index()).orElse(null);
      if (timeout != null && timeout.end() > now.micros() && !nodes.get(lane).leads()) {
        waits.add(new RunAnimation.Wait(lane, timeout.start(), timeout.end(), /* disk= */ false));
        traced.removeIf(wait -> wait.lane() == lane && !wait.disk());
      }
    }
    // Several groups poll each other all the time, so their timers would be noise.
    traced.removeIf(wait -> groups.size() > 1 && !wait.disk());
    waits.addAll(traced);
    return waits;
  }

  /**
   * A node's state is the text inside its circle, and its role the caption outside. If it has
   * neither, the first field becomes the state if it fits, and the first remaining field the role.
   */
  private static NodeState withFields(NodeState node, Map<String, String> values) {
    if (!node.state().isEmpty() || !node.role().isEmpty()) {
      return node;
    }
    String state = "";
    String role = "";
    for (Map.Entry<String, String> field : values.entrySet()) {
      String text = describeField(field, " ");
      if (state.isEmpty() && role.isEmpty() && text.length() <= MAX_CHARS_IN_CIRCLE) {
        state = text;
      } else if (role.isEmpty()) {
        // "leader 1" below every server would read as that server's role.
        role = describeField(field, ": ");
      }
    }
    return new NodeState(state, role, node.epoch(), node.leads(), node.down(), node.log());
  }

  private static String describeField(Map.Entry<String, String> field, String separator) {
    String value = field.getValue();
    return value.isEmpty() ? "no " + field.getKey() : field.getKey() + separator + value;
  }

  /**
   * Draws from the top of an area, and returns the y coordinate of the bottom. Cards take all the
   * room below the tables, and several cards replace them.
   */
  double draw(Box area, List<NodeCard> openCards) {
    int servers = run.peerLanes().size();
    double top = area.y();
    if (openCards.isEmpty()) {
      return drawTables(area, /* heightFraction= */ 0.66, /* sharesWithCard= */ false);
    }
    if (openCards.size() == 1 && servers <= MAX_SERVERS_FOR_TWO_TABLES) {
      top = drawTables(area, /* heightFraction= */ 0.42, /* sharesWithCard= */ true);
    }
    cards.draw(openCards, nodes, new Box(area.x(), top, area.width(), area.bottom() - top));
    return area.bottom();
  }

  /**
   * Like {@link #draw}, but leaves the lower half for a violation's explanation. It draws the
   * newest card, or the tables if no card is open.
   */
  double drawAboveViolation(Box area, List<NodeCard> openCards) {
    if (openCards.isEmpty()) {
      return drawTables(area, /* heightFraction= */ 0.5, /* sharesWithCard= */ false);
    }
    Box half = new Box(area.x(), area.y(), area.width(), area.height() / 2);
    cards.draw(openCards.subList(openCards.size() - 1, openCards.size()), nodes, half);
    return half.bottom() + 8;
  }

  /**
   * Draws the tables into a fraction of an area's height, and returns the y coordinate of their
   * bottom.
   */
  private double drawTables(Box area, double heightFraction, boolean sharesWithCard) {
    int servers = run.peerLanes().size();

    boolean hasFields = !fields.headings().isEmpty();
    double tableHeight = heightFraction * area.height();
    double top = area.y();
    boolean fieldsReplaceLog =
        hasFields && (sharesWithCard || servers > MAX_SERVERS_FOR_TWO_TABLES);
    if (Protocol.of(run).logTerms().isPresent() && !fieldsReplaceLog) {
      tableHeight /= hasFields ? 2 : 1;
      RingLogs logs =
          new RingLogs(run, now.index(), nodes, named, pen, MajorityMarks.none(run, nodes));
      Box place = new Box(area.x(), top, area.width(), tableHeight);
      top = logs.draw(place, /* maxRowHeight= */ 42, logs.hasOnePosition() ? 1 : Integer.MAX_VALUE);
    }
    if (hasFields) {
      FieldTable table =
          new FieldTable(
              run,
              fields.headings(),
              values,
              (lane, heading) -> fields.hasChanged(lane, heading, now.index()),
              pen);
      double rowHeight = Math.min(32, (tableHeight - 36) / servers);
      top = table.draw(new Box(area.x(), top, area.width(), tableHeight), rowHeight);
    }
    return top;
  }
}
