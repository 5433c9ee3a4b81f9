package paxoslab.visualizer.drawing.layout;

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
 * The vertical layout of a shard diagram: a row for each client, then a box for each replica group
 * that ever owned a shard or whose rejection is part of the violation.
 *
 * <p>A box has a slot for each shard that its group ever owned. An <i>object</i> is a key that the
 * violation concerns. It is drawn as a wide <i>band</i> with a caption line below, at the bottom of
 * the box. The other shards are thin <i>strands</i> above. All boxes use this order, so shards that
 * move together don't cross.
 *
 * <p>A {@code lane} is a node's number, and a {@code group} is a position in the history's groups,
 * or -1 for a client. Heights are given in units, which are stretched or shrunk to fit the
 * available area.
 */
public final class GroupRows implements LaneLayout {
  private static final double CLIENT_HEIGHT = 54;
  private static final double BOX_GAP = 14;
  private static final double BOX_PADDING = 12;
  private static final double THIN_STRAND_SPACING = 10;

  private static final double BAND_HEIGHT = 36;
  private static final double CAPTION_HEIGHT = 26;

  /**
   * The height that a caption between two bands should keep, in pixels at scale 1. The lower band's
   * symbols reach into it, and fonts don't shrink with the units.
   */
  private static final double MIN_INNER_CAPTION_HEIGHT = 34;

  /** The maximum height of a unit, in pixels at scale 1. */
  private static final double MAX_STRETCH = 1.5;

  private final ShardHistory history;
  private final Box area;
  private final boolean hasStrands;

  /** The height of one unit, in pixels. */
  private final double unit;

  /** The pixels that are added to each caption between two bands to keep it high enough. */
  private final double extraCaptionPixels;

  private final List<Integer> clients;

  /** For each group, the shards that it ever owned. */
  private final List<TreeSet<Integer>> ownedShards = new ArrayList<>();

  /** For each group, the objects in those shards. */
  private final List<List<String>> objects = new ArrayList<>();

  /** For each group, those of its shards that contain none of the objects. */
  private final List<List<Integer>> thinShards = new ArrayList<>();

  /**
   * Lays out the rows, with thin strands for the shards without an object if {@code hasStrands}.
   */
  public GroupRows(ShardHistory history, Box area, double scale, boolean hasStrands) {
    this.hasStrands = hasStrands;
    this.history = history;
    this.area = area;
    this.clients =
        history.operations().stream()
            .map(operation -> operation.client())
            .distinct()
            .sorted()
            .toList();
    history.groups().forEach(_ -> ownedShards.add(new TreeSet<>()));
    IntStream.range(0, history.declaration().count())
        .forEach(ownedShards.get(history.initialOwner())::add);
    history.moves().forEach(move -> ownedShards.get(move.from()).addAll(move.shards()));
    history.moves().forEach(move -> ownedShards.get(move.to()).addAll(move.shards()));
    for (TreeSet<Integer> shards : ownedShards) {
      objects.add(
          history.objects().stream()
              .filter(object -> shards.contains(history.shardOf(object)))
              .toList());
      thinShards.add(shards.stream().filter(this::hasStrand).toList());
    }
    double totalUnits = clients.size() * CLIENT_HEIGHT + BOX_GAP;
    int innerCaptions = 0;
    for (int group = 0; group < ownedShards.size(); group++) {
      totalUnits += isShown(group) ? heightInUnits(group) + BOX_GAP : 0;
      innerCaptions += innerCaptionCount(group);
    }
    double uniformUnit = Math.min(MAX_STRETCH * scale, area.height() / totalUnits);
    // Enlarge cramped captions, to at most twice their height, and shrink the unit to pay for that.
    double captionPixels =
        Math.min(MIN_INNER_CAPTION_HEIGHT * scale, 2 * CAPTION_HEIGHT * uniformUnit);
    this.extraCaptionPixels = Math.max(0, captionPixels - CAPTION_HEIGHT * uniformUnit);
    this.unit = uniformUnit - innerCaptions * extraCaptionPixels / totalUnits;
  }

  public boolean hasStrand(int shard) {
    return hasStrands && !history.holdsFollowedObject(shard);
  }

  public boolean isShown(int group) {
    return !ownedShards.get(group).isEmpty() || history.rejects(group);
  }

  /** The number of a group's caption lines that lie between two bands. */
  private int innerCaptionCount(int group) {
    return Math.max(0, objects.get(group).size() - 1);
  }

  private double height(int group) {
    return heightInUnits(group) * unit + innerCaptionCount(group) * extraCaptionPixels;
  }

  private double heightInUnits(int group) {
    // A group whose rejection is drawn gets the height of one band, even if it has no object.
    int bands = Math.max(objects.get(group).size(), history.rejects(group) || !hasStrands ? 1 : 0);
    return 2 * BOX_PADDING
        + thinShards.get(group).size() * THIN_STRAND_SPACING
        + bands * (BAND_HEIGHT + CAPTION_HEIGHT);
  }

  /** The bounds of a group's box. */
  public Box box(int group) {
    double y = area.y() + (clients.size() * CLIENT_HEIGHT + BOX_GAP) * unit;
    for (int above = 0; above < group; above++) {
      y += isShown(above) ? height(above) + BOX_GAP * unit : 0;
    }
    return new Box(area.x(), y, area.width(), height(group));
  }

  /** The middle of an object's band in a group's box. */
  public double y(String object, int group) {
    List<String> groupObjects = objects.get(group);
    int bandsBelow = groupObjects.size() - 1 - groupObjects.indexOf(object);
    double units =
        BOX_PADDING
            + CAPTION_HEIGHT
            + BAND_HEIGHT / 2
            + bandsBelow * (BAND_HEIGHT + CAPTION_HEIGHT);
    return box(group).bottom() - units * unit - bandsBelow * extraCaptionPixels;
  }

  /** The upper edge of the topmost band. */
  public double topOfBands() {
    IntStream owners =
        IntStream.range(0, ownedShards.size()).filter(group -> !objects.get(group).isEmpty());
    DoubleStream tops =
        owners.mapToDouble(group -> y(objects.get(group).getFirst(), group) - bandHeight() / 2);
    return tops.min().orElse(area.bottom());
  }

  /** The middle of a shard's thin strand in a group's box. */
  public double y(int shard, int group) {
    return box(group).y()
        + (BOX_PADDING + (thinShards.get(group).indexOf(shard) + 0.5) * THIN_STRAND_SPACING) * unit;
  }

  public double bandHeight() {
    return BAND_HEIGHT * unit;
  }

  /** The height of the caption line below a band. */
  public double captionHeight() {
    return CAPTION_HEIGHT * unit;
  }

  /** The line width of a thin strand. */
  public double strandWidth() {
    return THIN_STRAND_SPACING * 0.3 * unit;
  }

  /** The visible lanes from the top. A group is represented by its first server. */
  public List<Integer> lanes() {
    IntStream shown = IntStream.range(0, ownedShards.size()).filter(this::isShown);
    Stream<Integer> servers =
        shown.mapToObj(group -> history.groups().get(group).nodes().getFirst());
    return Stream.concat(clients.stream(), servers).toList();
  }

  public boolean hasRow(int lane) {
    int group = history.groupOf(lane);
    return group < 0 ? clients.contains(lane) : isShown(group);
  }

  /**
   * The y coordinate of an event. A server's event is on the upper edge of its object's band, or in
   * the middle of the empty slot if the shard has moved away.
   */
  public double eventY(int lane, int index) {
    int group = history.groupOf(lane);
    if (group < 0) {
      return y(lane);
    }
    String object = history.objectAt(index);
    List<Move> moves = history.moves(history.shardOf(object));
    List<Move> before = moves.stream().filter(move -> move.leaves() < index).toList();
    boolean hasMovedAway = !before.isEmpty() && before.getLast().to() != group;
    if (!objects.get(group).contains(object)) {
      return y(lane);
    }
    return y(object, group) - (hasMovedAway ? 0 : bandHeight() / 2);
  }

  /** The y coordinate of a lane's events. In a group, it is at the violation's shard. */
  public double y(int lane) {
    int group = history.groupOf(lane);
    if (group < 0) {
      return area.y() + (clients.indexOf(lane) + 0.5) * clientRowHeight();
    }
    Box box = box(group);
    return objects.get(group).contains(history.mainObject())
        ? y(history.mainObject(), group) - bandHeight() / 2
        : box.y() + box.height() / 2;
  }

  /** The height of a client's row. */
  public double clientRowHeight() {
    return CLIENT_HEIGHT * unit;
  }

  public ShardHistory shardHistory() {
    return history;
  }
}
