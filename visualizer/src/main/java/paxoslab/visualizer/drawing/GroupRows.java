package paxoslab.visualizer.drawing;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.playback.state.ShardHistory;
import paxoslab.visualizer.playback.state.ShardHistory.Move;

/**
 * The vertical layout of a shard diagram: a row for each client, then a box for each group that
 * ever owned a shard, with a slot for each of those shards. The violation's shard is lowest, so
 * that shards which move together don't cross.
 */
final class GroupRows {
  private static final double CLIENT = 54;
  private static final double APART = 14;
  private static final double INSIDE = 12;
  private static final double STRAND = 10;

  /** The height of the violation's shard, and of the caption line below it. */
  private static final double WIDE = 36;

  private static final double NOTE = 26;

  /**
   * The minimum height of a caption line above another object, whose symbols reach into it. Fonts
   * don't shrink with the layout.
   */
  private static final double LEAST = 34;

  private static final double MOST = 1.5;

  private final ShardHistory parts;
  private final Box area;

  /** The height of one unit, in pixels. */
  private final double unit;

  /** The extra pixels, beyond its units, of a caption line above another object. */
  private final double more;

  private final List<Integer> clients;

  /** By group, the parts that it ever had. */
  private final List<TreeSet<Integer>> held = new ArrayList<>();

  /** By group, the objects that the diagram is about and that it ever had. */
  private final List<List<String>> objects = new ArrayList<>();

  /** By group, the other parts that it ever had. */
  private final List<List<Integer>> strands = new ArrayList<>();

  GroupRows(ShardHistory parts, Box area, double scale) {
    this.parts = parts;
    this.area = area;
    this.clients =
        parts.operations().stream().map(one -> one.client()).distinct().sorted().toList();
    parts.groups().forEach(group -> held.add(new TreeSet<>()));
    IntStream.range(0, parts.declared().count()).forEach(held.get(parts.first())::add);
    parts.moves().forEach(move -> held.get(move.from()).addAll(move.parts()));
    parts.moves().forEach(move -> held.get(move.to()).addAll(move.parts()));
    for (TreeSet<Integer> its : held) {
      objects.add(parts.objects().stream().filter(one -> its.contains(parts.part(one))).toList());
      strands.add(its.stream().filter(part -> !parts.isTopic(part)).toList());
    }
    double whole = clients.size() * CLIENT + APART;
    int above = 0;
    for (int group = 0; group < held.size(); group++) {
      whole += isShown(group) ? units(group) + APART : 0;
      above += above(group);
    }
    double even = Math.min(MOST * scale, area.height() / whole);
    this.more = Math.max(0, Math.min(LEAST * scale, 2 * NOTE * even) - NOTE * even);
    this.unit = even - above * more / whole;
  }

  boolean isShown(int group) {
    return !held.get(group).isEmpty() || parts.rejects(group);
  }

  /** The number of a group's objects that are above another one. */
  private int above(int group) {
    return Math.max(0, objects.get(group).size() - 1);
  }

  private double height(int group) {
    return units(group) * unit + above(group) * more;
  }

  private double units(int group) {
    int rows = Math.max(objects.get(group).size(), parts.rejects(group) ? 1 : 0);
    return 2 * INSIDE + strands.get(group).size() * STRAND + rows * (WIDE + NOTE);
  }

  /** The bounds of a group's box. */
  Box box(int group) {
    double y = area.y() + (clients.size() * CLIENT + APART) * unit;
    for (int above = 0; above < group; above++) {
      y += isShown(above) ? height(above) + APART * unit : 0;
    }
    return new Box(area.x(), y, area.width(), height(group));
  }

  /** The middle of an object's strand while a group has it. */
  double y(String object, int group) {
    List<String> own = objects.get(group);
    int below = own.size() - 1 - own.indexOf(object);
    double units = INSIDE + NOTE + WIDE / 2 + below * (WIDE + NOTE);
    return box(group).bottom() - units * unit - below * more;
  }

  /** The upper end of the first object. */
  double top() {
    IntStream owners =
        IntStream.range(0, held.size()).filter(group -> !objects.get(group).isEmpty());
    DoubleStream tops =
        owners.mapToDouble(group -> y(objects.get(group).get(0), group) - wide() / 2);
    return tops.min().orElse(area.bottom());
  }

  /** The middle of another part while a group has it. */
  double y(int part, int group) {
    return box(group).y() + (INSIDE + (strands.get(group).indexOf(part) + 0.5) * STRAND) * unit;
  }

  double wide() {
    return WIDE * unit;
  }

  /** The height of the caption line below the violation's shard. */
  double note() {
    return NOTE * unit;
  }

  /** The thickness of the other parts. */
  double thick() {
    return STRAND * 0.3 * unit;
  }

  /** The visible lanes from the top. A group is represented by its first server. */
  List<Integer> lanes() {
    IntStream shown = IntStream.range(0, held.size()).filter(this::isShown);
    Stream<Integer> servers = shown.mapToObj(group -> parts.groups().get(group).nodes().get(0));
    return Stream.concat(clients.stream(), servers).toList();
  }

  boolean hasPlace(int lane) {
    int group = parts.groupOf(lane);
    return group < 0 ? clients.contains(lane) : isShown(group);
  }

  /**
   * The y coordinate of an event. If its group no longer has the shard, it is in the vacated slot.
   */
  double eventY(int lane, int index) {
    int group = parts.groupOf(lane);
    if (group < 0) {
      return y(lane);
    }
    String object = parts.object(index);
    List<Move> moves = parts.moves(parts.part(object));
    List<Move> before = moves.stream().filter(move -> move.leaves() < index).toList();
    boolean left = !before.isEmpty() && before.get(before.size() - 1).to() != group;
    if (!objects.get(group).contains(object)) {
      return y(lane);
    }
    return y(object, group) - (left ? 0 : wide() / 2);
  }

  /** The y coordinate of a lane's events. In a group, it is at the violation's shard. */
  double y(int lane) {
    int group = parts.groupOf(lane);
    if (group < 0) {
      return area.y() + (clients.indexOf(lane) + 0.5) * row();
    }
    Box box = box(group);
    return objects.get(group).contains(parts.object())
        ? y(parts.object(), group) - wide() / 2
        : box.y() + box.height() / 2;
  }

  /** The height of a client's row. */
  double row() {
    return CLIENT * unit;
  }

  ShardHistory parts() {
    return parts;
  }
}
