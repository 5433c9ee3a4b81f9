package paxoslab.visualizer.drawing;

import java.util.List;
import java.util.Optional;
import paxoslab.api.AcceptArgs;
import paxoslab.api.Fate;
import paxoslab.trace.Header.Group;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Sketch;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.state.AcceptorState;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.Disks;
import paxoslab.visualizer.playback.state.ForgettingTracker;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.visualizer.playback.state.ShardHistory;
import paxoslab.visualizer.playback.state.StateTable;
import paxoslab.visualizer.playback.state.ValueLabel;

/**
 * Draws the table left of the lanes: each node's name, and its current state, such as its promise
 * and vote.
 */
final class LaneHeaders extends Marks {

  private static final double NAME = 56;
  private static final double GROUPS = 100;

  /** A narrower diagram has room only for names. */
  private static final double NARROW = 640;

  /** A diagram wider than ROOMY lists disk contents in full, in a header of width DISK. */
  private static final double ROOMY = 800;

  private static final double DISK = 300;

  /** From this width on, the column of logs is as wide as up to five short entries need. */
  private static final double WITH_LOG = 930;

  private static final double[] LOG = {0, 112, 138, 178, 178, 200};

  /** A whole log may take this share of the width. */
  private static final double LOG_SHARE = 0.24;

  /** The number of initial events or accept requests that are scanned to size the columns. */
  private static final int EARLY = 2_000;

  /** The width of a column that a lab declares. */
  private static final double COLUMN = 72;

  /** The width of a column with a key's value. */
  private static final double KEY = 128;

  /** A lower lane has no room for a second line below its name. */
  private static final double SECOND_LINE = 50;

  private static final double ABOVE_OBJECT = 64;

  static final int VALUE = 14;

  /**
   * The distance by which a line of the header may overlap the lanes, which start with free space.
   */
  private static final double BESIDE = 16;

  /** The spacing of the lines below a name. */
  private static final double LINE = 19;

  /** The distance by which the last line may hang below its lane without touching the next name. */
  private static final double BELOW_LANE = 12;

  private final double width;
  private final double logs;
  private final double firstColumn = sketch.px(Sizes.INSET + NAME);
  private final int instance;
  private final StateTable holdings;
  private final TableMoment moment;
  private final int columns;
  final LogBoxes entries;

  /** The baseline of the next line below a lane's name, and the limit for such lines. */
  private double next;

  private double bottom;

  LaneHeaders(Plan plan, double width) {
    super(plan);
    this.width = width;
    this.holdings = plan.holdings();
    this.instance = holdings.instance();
    this.moment = TableMoment.of(plan, holdings);
    // The logs take the space of votes that aren't part of the proof.
    double own = width > sketch.px(GROUPS) ? logColumn(sketch, timeline) : 0;
    boolean votes =
        !plan.isWordedProof()
            || plan.focus().filter(found -> found.facts().fields().contains("vote")).isPresent();
    this.columns = Math.min(own > 0 && !votes ? 1 : Integer.MAX_VALUE, holdings.heads().size());
    this.logs = width - own - sketch.px(COLUMN * (holdings.heads().size() - columns));
    this.entries = new LogBoxes(plan, moment.index(), logs, width - sketch.px(14));
  }

  /**
   * The width of the lane headers. They show only names if the diagram is narrow or has no table.
   */
  static double width(Sketch sketch, Timeline timeline) {
    StateTable table = Protocol.of(timeline).holdings(0, -1);
    int columns = table.heads().size();
    if (isNarrow(sketch) || columns == 0) {
      return names(sketch, timeline);
    } else if (!table.hasBallots()) {
      return sketch.px(
              Sizes.INSET + NAME + columns * (table instanceof StateTable.Declared ? COLUMN : KEY))
          + logColumn(sketch, timeline);
    }
    List<TraceEvent> early = timeline.trace().events().subList(0, Math.min(timeline.size(), EARLY));
    double vote =
        RunIndex.all(timeline.trace().events(), TraceEvent.Send.class)
            .map(TraceEvent.Send::msg)
            .filter(AcceptArgs.class::isInstance)
            .map(AcceptArgs.class::cast)
            .limit(EARLY)
            .map(
                accept ->
                    ValueLabel.of(accept.v(), VALUE, timeline) + " at " + Math.max(10, accept.n()))
            .distinct()
            .mapToDouble(text -> sketch.width(text, sketch.font(16, true)))
            .reduce(sketch.px(COLUMN + BESIDE), Math::max);
    boolean roomy = sketch.frame().width() > sketch.px(ROOMY);
    boolean disks = roomy && early.stream().anyMatch(TraceEvent.Disk.class::isInstance);
    return Math.max(
        disks ? sketch.px(DISK) : 0, sketch.px(Sizes.INSET + NAME + COLUMN + BESIDE) + vote);
  }

  /** The width of the logs' column; 0 if they stay empty. */
  private static double logColumn(Sketch sketch, Timeline run) {
    var sizes =
        run.peerLanes().stream().map(lane -> ServerTable.of(run).log().at(run.size(), lane).size());
    int most = sketch.frame().width() < sketch.px(WITH_LOG) ? 1 : LOG.length - 1;
    double usual = sketch.px(LOG[Math.min(most, sizes.reduce(0, Math::max))]);
    // A short log is what its diagram is about, so even a narrow one has room for all of it.
    double whole = LogBoxes.wholeWidth(sketch, run) + sketch.px(14);
    boolean fits =
        whole <= Math.min(sketch.px(LOG[LOG.length - 1]), LOG_SHARE * sketch.frame().width());
    return usual > 0 && fits ? Math.max(usual, whole) : usual;
  }

  static boolean isNarrow(Sketch sketch) {
    return sketch.frame().width() < sketch.px(NARROW);
  }

  /** The width of the lane headers with names only. */
  static double names(Sketch sketch, Timeline timeline) {
    return sketch.px(ShardHistory.of(timeline).isPresent() ? GROUPS : Sizes.INSET + NAME + 4);
  }

  /** Covers whatever sticks out of the lanes, and draws the headers. */
  void draw() {
    double top = view.area().y() - sketch.px(Sizes.STRIP);
    double height = view.area().bottom() + sketch.px(Sizes.RULER) - top;
    double left = view.area().x() - sketch.px(10);
    sketch.box(new Box(0, top, left, height), 0, theme.ground());
    double right = view.area().right() + sketch.px(10);
    sketch.box(new Box(right, top, sketch.frame().width() - right, height), 0, theme.ground());
    // A step's caption may name any lane, so small names are better than missing ones.
    double smallest = plan.isReplay() ? 8 : sketch.px(14);
    double size = Math.min(sketch.px(20), Math.max(smallest, view.laneHeight()));
    double free = top;
    boolean first = true;
    for (int lane : view.lanes()) {
      double baseline = view.y(lane) + size * 0.36;
      if (baseline - size < free) {
        continue; // With this many lanes, not all names fit.
      }
      free = baseline - size * 0.1;
      boolean cells = width > sketch.px(GROUPS) && !timeline.isClient(lane);
      double above = baseline - Math.max(sketch.px(34), size * 1.7);
      if (cells && first) {
        titles(above);
        if (!moment.legendNote().isEmpty()) {
          plan.notes().add(moment.legendNote());
        }
      }
      head(lane, baseline, size, cells);
      first &= !cells;
    }
  }

  /** True if a status such as "forgotten" replaces the ballots in every row. */
  private boolean hasOnlyStatuses() {
    return holdings.hasBallots()
        && view.lanes().stream().allMatch(l -> timeline.isClient(l) || rowStatus(l).isPresent());
  }

  private void titles(double wanted) {
    Font font = sketch.font(14, false);
    // Near the top edge, the headings move closer to their columns.
    double baseline = Math.max(font.size(), wanted);
    if (baseline > wanted + font.size() || hasOnlyStatuses()) {
      return; // There is no room above the lanes, or no row has ballots.
    }
    if (holdings.hasBallots() && Acceptors.of(timeline).manyInstances()) {
      sketch.words(sketch.px(Sizes.INSET), baseline, "#" + instance, font, theme.second());
    }
    for (int i = 0; i < columns; i++) {
      sketch.fitted(
          left(i), baseline, left(i + 1) - left(i), holdings.heads().get(i), font, theme.muted());
    }
    if (logs < width) {
      entries.drawHead(baseline);
    }
    // A trace has no server's memory, so the columns say where their contents come from.
    double above = baseline - sketch.px(LINE);
    if (above - font.size() >= view.area().y() - sketch.px(Sizes.STRIP / (plan.isReplay() ? 2 : 4))
        && !(content instanceof Content.Lecture)) {
      // A truncated phrase would mislead.
      if (columns > 0 && sketch.width(holdings.source(), font) <= logs - firstColumn) {
        sketch.words(firstColumn, above, holdings.source(), font, theme.muted());
      }
      if (logs < width) {
        entries.drawSource(above);
      }
    }
  }

  /** The x coordinate of a column. The last column takes the remaining width. */
  private double left(int column) {
    return column == columns ? logs : firstColumn + sketch.px(column * COLUMN);
  }

  /** Draws a server's cells, and highlights those that the current event changed. */
  private void row(int lane, double baseline) {
    // A term counts from the arrival that begins a step, so the vote beside it has to as well.
    boolean wholeStep = plan.focus().isPresent() && view.ribbon() > 0;
    int index = wholeStep ? Disks.of(timeline).afterWrites(plan.present()) : moment.index();
    for (int i = 0; i < columns; i++) {
      String cell = holdings.at(index, lane, i);
      if (cell.equals(StateTable.UNKNOWN)) {
        plan.notes().add(StateTable.UNKNOWN + ": unknown");
      }
      boolean changed =
          holdings.changes(plan.present(), lane, i)
              && cell.equals(holdings.at(plan.present(), lane, i));
      Font font = sketch.font(16, changed);
      boolean counts = holdings.heads().get(i).equals(Roles.of(timeline).time());
      Roles.Role role = Roles.of(timeline).at(plan.present(), lane);
      boolean leads = counts && role.leads() && (plan.isSlide() || content instanceof Content.Run);
      String held = cell + (leads ? " leads" : "");
      String text = sketch.fit(held, font, left(i + 1) - left(i) - sketch.px(4));
      if (changed) {
        double pad = sketch.px(6);
        double wide = sketch.width(text, font) + 2 * pad;
        sketch.box(
            new Box(left(i) - pad, baseline - sketch.px(20), wide, sketch.px(28)), 4, theme.now());
      }
      sketch.words(
          left(i),
          baseline,
          text,
          font,
          counts ? theme.words(palette.number(role.number())) : theme.text());
    }
  }

  private void head(int lane, double baseline, double size, boolean cells) {
    double left = sketch.px(Sizes.INSET);
    double room = (cells ? firstColumn : width) - left - sketch.px(4);
    // A group's box may replace its servers' lanes.
    Group group = view.rows() == null ? null : timeline.group(lane).orElse(null);
    sketch.fitted(left, baseline, room, view.name(lane), new Font(size, true), theme.text());
    int now = Math.max(plan.present(), moment.index());
    boolean stopped =
        timeline.size() > 0
            && (plan.isReplay() ? protocol.isDown(now, lane) : timeline.killedAt(lane) <= now);
    RowStatus words = cells && instance >= 0 ? rowStatus(lane).orElse(null) : null;
    boolean crashed = stopped && (words == null || !words.saysCrashed());
    boolean second = view.laneHeight() >= sketch.px(SECOND_LINE);
    // On a slide, the last lane has room for two lines as well.
    next = baseline + sketch.px(plan.isSlide() ? 20 : 22);
    double below = next;
    double low = view.y(lane) + view.laneHeight() / 2 + sketch.px(BELOW_LANE);
    // The last lane ends with the diagram.
    double beyond = BELOW_LANE;
    if (!plan.isWhatIf()) {
      beyond = plan.hasRuler() ? 0 : -4;
    }
    bottom = Math.min(low, view.area().bottom() + sketch.px(beyond));
    // The object's name may be right below the lanes.
    boolean crowded = plan.hasObject() && view.laneHeight() < sketch.px(ABOVE_OBJECT);
    if (group != null) {
      String servers = group.nodes().size() + " servers";
      sketch.fitted(left, next, width - left, servers, sketch.font(14, false), theme.second());
    } else if (second && !crowded && (crashed || timeline.isClient(lane))) {
      String role = crashed ? "crashed" : "client";
      sketch.words(left, next, role, sketch.font(14, false), theme.second());
    }
    if (!cells) {
      return;
    }
    if (words == null || (holdings instanceof StateTable.DoneAndMin && second)) {
      row(lane, baseline);
      if (words != null) {
        line("", words.text(), true, words.ink());
      }
    } else {
      Font font = sketch.font(15, true);
      sketch.fitted(firstColumn, baseline, width - firstColumn, words.text(), font, words.ink());
    }
    if (instance >= 0) {
      String fate = fate(Acceptors.of(timeline).at(now, instance, lane), words != null);
      boolean many =
          holdings instanceof StateTable.DoneAndMin && Acceptors.of(timeline).manyInstances();
      if (second && !fate.isEmpty() && !plan.isOutcome() && !many) {
        // Below a column it would read as a part of that, and beside "crashed" as one phrase.
        if (stopped && next + sketch.px(LINE) <= bottom) {
          next += sketch.px(LINE);
        }
        double x = stopped && next == below ? firstColumn : left;
        sketch.fitted(x, next, width - x, fate, sketch.font(14, true), plan.chosenInk(instance));
        next += sketch.px(LINE);
      }
      line("", ForgettingTracker.of(timeline).at(now, lane), false, theme.text());
    }
    if (logs < width) {
      entries.draw(lane, baseline);
    }
    if (second && plan.present() >= protocol.listsDiskFrom(lane, plan::isKept)) {
      // The disk's lines also have a label below the name.
      if (crashed && next == below) {
        next += sketch.px(LINE);
      }
      held(lane);
    } else if (second && !stopped && plan.isDiagnosis()) {
      String written = Disks.of(timeline).unreported(moment.index(), lane);

      line("wrote", written, false, theme.text());
    }
  }

  /** A remark on the instance's outcome at one peer; "" for none. */
  private String fate(AcceptorState state, boolean hasStatus) {
    if (state.chosen() != null) {
      return "learned " + ValueLabel.of(state.chosen(), VALUE, timeline);
    }
    return state.fate() == Fate.FORGOTTEN && !hasStatus ? "forgotten" : "";
  }

  private Optional<RowStatus> rowStatus(int lane) {
    return RowStatus.of(plan, moment.index(), instance, lane);
  }

  /** Lists the contents of a peer's store and disk, as far as there is room. */
  private void held(int lane) {
    int room = (int) Math.ceil((bottom - next) / sketch.px(LINE));
    for (StorageLine one :
        StorageLine.fit(
            StorageLine.all(plan, holdings, moment.index(), lane, logs < width), room)) {
      line(one.kind(), one.text(), one.strong(), one.muted() ? theme.muted() : theme.text());
    }
  }

  /**
   * Writes the next line below a name, if there is room. A list is cut after its last whole item.
   */
  private void line(String kind, String all, boolean strong, int ink) {
    if (next < bottom && !all.isEmpty()) {
      Font font = sketch.font(14, strong);
      String text = all;
      double room = width - firstColumn + sketch.px(BESIDE);
      int end = all.lastIndexOf(", ");
      for (; end > 0 && sketch.width(text, font) > room; end = all.lastIndexOf(", ", end - 1)) {
        text = all.substring(0, end) + ", …";
      }
      sketch.fitted(sketch.px(Sizes.INSET), next, sketch.px(NAME - 4), kind, font, theme.muted());
      sketch.fitted(firstColumn, next, room, text, font, ink);
      next += sketch.px(LINE);
    }
  }
}
