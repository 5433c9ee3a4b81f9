package paxoslab.visualizer.drawing.layout;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.trace.Header;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.LabelSide;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Cut;
import paxoslab.visualizer.playback.GroupLanes;
import paxoslab.visualizer.playback.LaneOrder;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.state.Roles;

/**
 * The places of events on the drawing. A run that is short enough fits whole; a longer one is shown
 * around the playhead.
 *
 * @param readable the width of a step that can be read
 * @param leastZoom the zoom at which the whole run is in sight
 * @param pan the pixels by which the user has moved the view
 * @param folded the lanes that are left out
 * @param order the places of the lanes
 * @param layout even lanes, or a box for each replica group
 * @param headroom the pixels above the area that are reserved for headings
 */
public record Viewport(
    Axis axis,
    Box area,
    double scale,
    double readable,
    double columnWidth,
    double leastZoom,
    double firstColumn,
    double pan,
    BitSet folded,
    LaneOrder order,
    LaneLayout layout,
    double headroom) {
  /** The length of a message that never arrives, in columns. */
  public static final double STUMP = 1.5;

  public static final double NARROWEST = 34;
  private static final double WIDEST = 160;
  private static final double RIBBON = 26;

  /** Steps narrower than this can't be told apart. */
  public static final double DENSE = 10;

  public static Viewport of(Axis axis, Box area, double scale, double middle, double zoom) {
    // One more than there are: marks and numbers hang over the last one.
    double columns = Math.max(1, axis.length()) + 1;
    double whole = area.width() / columns;
    double readable = Math.clamp(whole, NARROWEST * scale, WIDEST * scale);
    double least = Math.min(1, whole / readable);
    double wide = readable * Math.max(least, zoom);
    double shown = area.width() / wide;
    double first = Math.max(0, Math.min(middle - shown / 2, columns - shown));
    BitSet none = new BitSet();
    LaneOrder order = LaneOrder.of(axis.timeline());
    return new Viewport(
        axis, area, scale, readable, wide, least, first, 0, none, order, new LaneLayout.Even(), 0);
  }

  public Timeline timeline() {
    return axis.timeline();
  }

  private Viewport with(BitSet shared, LaneOrder places, LaneLayout newLayout) {
    return new Viewport(
        axis,
        area,
        scale,
        readable,
        columnWidth,
        leastZoom,
        firstColumn,
        pan,
        shared,
        places,
        newLayout,
        headroom);
  }

  /** The same view moved towards later events, as far as the run goes. */
  public Viewport panned(double pixels) {
    if (pixels == 0) {
      return this;
    }
    double last = Math.max(1, axis.length()) + 1 - area.width() / columnWidth;
    double first = Math.max(0, Math.min(firstColumn + pixels / columnWidth, last));
    double moved = (first - firstColumn) * columnWidth;
    return placed(area, first, moved, headroom);
  }

  private Viewport placed(Box lanes, double first, double moved, double room) {
    return new Viewport(
        axis,
        lanes,
        scale,
        readable,
        columnWidth,
        leastZoom,
        first,
        moved,
        folded,
        order,
        layout,
        room);
  }

  public Viewport without(List<Integer> lanes) {
    BitSet absent = (BitSet) folded.clone();
    lanes.forEach(absent::set);
    return with(absent, order, layout);
  }

  /** The same run with so many pixels between two events, if there are fewer. */
  public Viewport wider(int from, int to, double pixels) {
    Axis wider = axis.withMinDistance(from, to, pixels / columnWidth);
    double middle = firstColumn + area.width() / columnWidth / 2;
    return wider == axis ? this : along(wider, middle);
  }

  /** Steps as wide as here, on another axis or around another place. */
  private Viewport along(Axis other, double middle) {
    return of(other, area, scale, middle, columnWidth / readable);
  }

  /** The same run with so many more pixels before its first event. */
  public Viewport leading(double pixels) {
    return pixels <= 0 ? this : along(axis.withLeadingRoom(pixels / columnWidth), 0);
  }

  public HeadingRoom headingRoom() {
    return new HeadingRoom(headroom / scale, laneHeight() / scale, lanes().size());
  }

  /** The same view with room for the table's headings, given the pixels that are free above it. */
  public Viewport belowHeadings(double margin, Content content) {
    double pixels =
        scale
            * new HeadingRoom(margin / scale, laneHeight() / scale, lanes().size())
                .shortfall(content);
    Box lanes = new Box(area.x(), area.y() + pixels, area.width(), area.height() - pixels);
    return placed(lanes, firstColumn, pan, margin + pixels);
  }

  public Viewport inPlainOrder() {
    return with(folded, LaneOrder.HEADER_ORDER, layout);
  }

  /** The same with one lane below all others, which are in the order of the trace's header. */
  public Viewport withLast(int last) {
    int count = timeline().laneNames().size();
    List<Integer> ranks =
        IntStream.range(0, count)
            .map(lane -> lane == last ? count - 1 : lane > last ? lane - 1 : lane)
            .boxed()
            .toList();
    return with(folded, new LaneOrder(ranks, /* hosts= */ List.of()), layout);
  }

  /** The same with all clients, and groups in place of their servers. */
  public Viewport grouped(GroupRows groups) {
    return with(new BitSet(), order, groups);
  }

  /** The same with only the rows of a page of steps. */
  public Viewport withRows(PageRows rows) {
    BitSet absent = new BitSet();
    absent.set(0, timeline().laneNames().size());
    rows.lanes().forEach(absent::clear);
    return with(absent, rows.order(timeline()), rows);
  }

  /** True if each replica group is a box with its shards, instead of a lane for each server. */
  public boolean hasGroupBoxes() {
    return layout instanceof GroupRows;
  }

  public boolean hasGroupLanes() {
    return layout instanceof PageRows rows && rows.hasGroupLanes();
  }

  /** True for a client that is drawn on one row with others. */
  public boolean isSharedRow(int lane) {
    return layout instanceof PageRows rows && rows.sharingClients().contains(lane);
  }

  /** The name before a lane's row. */
  public String rowName(int lane) {
    if (isGroupLane(lane)) {
      return GroupLanes.kindOf(timeline().group(lane).orElseThrow(), timeline()).orElse(name(lane));
    }
    return isSharedRow(lane) ? "clients" : name(lane);
  }

  /** True if a lane stands for all servers of a group. */
  public boolean isGroupLane(int lane) {
    return hasGroupLanes() && timeline().group(lane).isPresent();
  }

  public boolean isWhole() {
    return columnWidth <= leastZoom * readable * 1.001;
  }

  /** The same run with all of it in sight. */
  public Viewport whole() {
    return of(axis, area, scale, 0.0, leastZoom);
  }

  /**
   * The same steps with an event near the right end, and as much as there is room for before it.
   */
  public Viewport endingAt(int present) {
    double shown = area.width() / columnWidth;
    double middle = axis.at(present) + 1.5 - shown / 2;
    return along(axis, middle);
  }

  public boolean isFolded(int lane) {
    return lane >= 0
        && (folded.get(order.host(lane))
            || (layout instanceof GroupRows rows && !rows.hasRow(lane)));
  }

  /** True if steps are too narrow for messages to be drawn one by one. */
  public boolean dense() {
    return columnWidth < DENSE * scale;
  }

  public int firstAt(double x) {
    return axis.firstEventFrom(firstColumn + (x - area.x()) / columnWidth);
  }

  /** The middle of an event's column; one past the last event is the diagram's end. */
  public double x(int index) {
    return area.x() + (axis.at(index) - firstColumn) * columnWidth;
  }

  /** The place of a pause's sign: in its longest part, if changes of the network divide it. */
  public double x(Pause pause) {
    List<Integer> bounds = new ArrayList<>(List.of(pause.before()));
    timeline().cuts().stream()
        .flatMap(cut -> Stream.of(cut.start(), cut.end()))
        .filter(change ->
            pause.before() < change && change < pause.after() && pause.after() < timeline().size())
        .filter(change -> x(pause.before()) < x(change) && x(change) < x(pause.after()))
        .sorted()
        .forEach(bounds::add);
    bounds.add(pause.after());
    Pause longest =
        IntStream.range(1, bounds.size())
            .mapToObj(i -> new Pause(bounds.get(i - 1), bounds.get(i)))
            .max(Comparator.comparingLong(part -> part.micros(timeline())))
            .orElse(pause);
    return breakBetween(x(longest.before()), longest.after());
  }

  /**
   * The place of a mark between a position and the next event. A box may reach beyond the middle.
   */
  public double breakBetween(double left, int next) {
    double middle = (left + x(next)) / 2;
    return Protocol.of(timeline()).drawsVoteBoxes()
        ? Math.max(middle, x(next) - BallotAxis.BREAK_LEAD * columnWidth)
        : middle;
  }

  /** The scale of the votes' boxes, which shrink only if they would overlap. */
  public double boxScale() {
    return Math.min(
        scale, Math.min(columnWidth / BallotAxis.COLUMN, 0.8 * laneHeight() / VoteBox.HEIGHT));
  }

  /** The side of a lane that fewer messages cross. */
  public LabelSide outerSide(int lane) {
    return y(lane) > area.y() + area.height() / 2 + 1 ? LabelSide.BELOW : LabelSide.ABOVE;
  }

  /** The middle of a lane. */
  public double y(int lane) {
    if (isFolded(lane)) {
      return area.bottom();
    }
    return layout instanceof GroupRows rows
        ? rows.y(lane)
        : area.y() + (place(lane) + 0.5) * laneHeight();
  }

  /** A lane's name, or that of the group whose box replaces it. */
  public String name(int lane) {
    return timeline()
        .group(lane)
        .filter(_ -> hasGroupBoxes() || hasGroupLanes())
        .map(Header.Group::name)
        .orElse(timeline().laneName(lane));
  }

  /** How many lanes that aren't folded stand above a lane. */
  private int place(int lane) {
    int rank = order.rank(order.host(lane));
    int place = rank;
    for (int other = folded.nextSetBit(0); other >= 0; other = folded.nextSetBit(other + 1)) {
      place -= order.rank(other) < rank ? 1 : 0;
    }
    return place;
  }

  /** The lanes that have a row of their own, from the top. */
  public List<Integer> lanes() {
    if (layout instanceof GroupRows rows) {
      return rows.lanes();
    }
    Stream<Integer> all = IntStream.range(0, timeline().laneNames().size()).boxed();
    return all.filter(lane -> !folded.get(lane)).sorted(Comparator.comparing(this::place)).toList();
  }

  /** All lanes but the folded ones are as high. */
  public double laneHeight() {
    if (layout instanceof GroupRows rows) {
      return rows.clientRowHeight();
    }
    int lanes = timeline().laneNames().size() - folded.cardinality();
    return area.height() / Math.max(1, lanes);
  }

  /** The height of the ribbon that tells a lane's view or term; 0 where servers count none. */
  public double ribbon() {
    return Roles.of(timeline()).epochName().isEmpty() || hasGroupLanes()
        ? 0
        : Math.min(RIBBON * scale, 0.6 * laneHeight());
  }

  public Box ribbon(int lane, double left, double right) {
    return new Box(left, y(lane) - ribbon() / 2, right - left, ribbon());
  }

  public Point at(int index, int lane) {
    return new Point(
        x(index), layout instanceof GroupRows rows ? rows.eventY(lane, index) : y(lane));
  }

  /** The index of the first event in sight. */
  public int first() {
    return axis.firstEventFrom(firstColumn);
  }

  /** One more than the index of the last event in sight. */
  public int end() {
    return axis.firstEventFrom(Math.nextUp(firstColumn + area.width() / columnWidth));
  }

  public boolean shows(int index) {
    double x = x(index);
    return x >= area.x() - 0.5 && x <= area.right() + 0.5;
  }

  public List<Arrow> arrows() {
    // A message that never arrives is drawn as a stump, which may reach into sight.
    int from = axis.firstEventFrom(firstColumn - STUMP);
    return timeline().arrows().crossing(from, end() - 1).stream()
        .filter(a -> a.end() < 0 || shows(a.start(), a.end()))
        .filter(a -> !(isFolded(a.from()) && isFolded(a.to())))
        .toList();
  }

  public List<Cut> cuts() {
    return timeline().cuts().stream().filter(cut -> shows(cut.start(), cut.end())).toList();
  }

  public double clamp(double x) {
    return Math.max(area.x(), Math.min(x, area.right()));
  }

  public boolean shows(int start, int end) {
    return x(end) >= area.x() && x(start) <= area.right();
  }
}
