package paxoslab.visualizer.drawing;

import java.util.List;
import java.util.OptionalInt;
import paxoslab.trace.Finding;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Sketch;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.layout.LogColumns;
import paxoslab.visualizer.drawing.logs.LogCells;
import paxoslab.visualizer.drawing.logs.LogTable;
import paxoslab.visualizer.drawing.logs.NamedPositions;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.LogTerms;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.state.Acceptors;

/**
 * Places the {@link LogTable} in a diagram. A diagram of ballots shows only its own instance. The
 * entry that a violation is about has a red frame at the blamed server. Constants are pixels at
 * scale 1.
 */
final class LaneLogs extends DiagramPainter {
  private static final double ONE_LINE_HEIGHT = 26;
  private static final double PROPOSAL_SIZE = 6;

  /** Room for a heading such as "instance 12". */
  private static final double MIN_INSTANCE_WIDTH = 84;

  /** A proof may name the two instances of a repeated write, and that of a read. */
  private static final int STORE_COLUMNS = 3;

  private static final int MAX_VERDICT_COLUMNS = 3;

  // The fractions of a diagram's width that logs may take.
  private static final double MAX_STORE_FRACTION = 0.39;
  private static final double MAX_WHOLE_LOG_FRACTION = 0.19;
  private static final double LONG_LOG_FRACTION = 0.15;
  private static final double MAX_PAGE_FRACTION = 0.22;

  private final LogCells cells = new LogCells(timeline, sketch);
  private final LogTable table;
  private final int index;

  /** Lays out the logs after an event, with rows of at most the given width and height. */
  LaneLogs(Plan plan, int index, Box room) {
    super(plan);
    this.index = index;
    Box row =
        new Box(room.x(), 0, room.width(), Math.min(room.height(), rowHeight(sketch, timeline)));
    if (protocol.drawsVoteBoxes()) {
      table = LogTable.ofOne(cells, index, Math.max(0, plan.lastInstance()), row);
    } else if (content instanceof Content.Replay page && page.log() != null) {
      List<Integer> named = NamedPositions.ofStep(timeline, index, page.instance(), page.current());
      table = LogTable.ofPage(cells, index, page.log(), named, row);
    } else {
      Content step = plan.reveal() == null ? content : plan.reveal();
      List<Integer> named = NamedPositions.of(timeline, index, step, shownViolation().orElse(null));
      // The fewer its columns, the more of a verdict's entries can be read.
      int maxColumns =
          Math.min(
              protocol.longestLog(), plan.isVerdict() ? MAX_VERDICT_COLUMNS : Integer.MAX_VALUE);
      table = LogTable.of(cells, index, timeline.peerLanes(), named, row, maxColumns);
    }
  }

  private static double rowHeight(Sketch sketch, Timeline run) {
    boolean hasRequests =
        Protocol.of(run).sampleCells().stream().anyMatch(cell -> !cell.request().isEmpty());
    return sketch.px(hasRequests ? LogCells.TWO_LINE_HEIGHT : ONE_LINE_HEIGHT);
  }

  /** The width of the logs, which is the same at every event of a run; 0 if it has none. */
  static double width(Sketch sketch, Timeline run) {
    Protocol protocol = Protocol.of(run);
    if (!protocol.hasLogBesideLanes()) {
      return 0;
    }
    LogCells cells = new LogCells(run, sketch);
    double height = rowHeight(sketch, run);
    double column = cells.columnWidth(height);
    int length = protocol.longestLog();
    double gaps = sketch.px(2 * LogTable.GAP_WIDTH);
    double diagram = sketch.frame().width();
    if (protocol.drawsVoteBoxes()) {
      return Math.max(sketch.px(MIN_INSTANCE_WIDTH), column);
    } else if (isOnlyColumn(run)) {
      double wanted = length <= STORE_COLUMNS ? length * column : STORE_COLUMNS * column + gaps;
      return Math.min(wanted, MAX_STORE_FRACTION * diagram);
    }
    double whole = MAX_WHOLE_LOG_FRACTION * diagram;
    double named = length * (column + cells.epochNameWidth());
    if (length * cells.narrowColumnWidth(height) <= whole) {
      return named <= whole ? named : Math.min(whole, length * column);
    }
    // The cells and the log together take about the same room in every lab.
    boolean hasOneCell =
        protocol.stateTable(/* instance= */ 0, /* index= */ -1).headings().size() < 2;
    return Math.max(column + gaps, LONG_LOG_FRACTION * diagram + (hasOneCell ? column : 0));
  }

  /** How much wider the logs are on a page of steps, so that they have all of its columns. */
  static double extraWidthOnPage(Sketch sketch, Timeline run) {
    Protocol protocol = Protocol.of(run);
    if (!protocol.hasLogBesideLanes() || protocol.drawsVoteBoxes()) {
      return 0;
    }
    double column = new LogCells(run, sketch).narrowColumnWidth(rowHeight(sketch, run));
    double wanted =
        protocol.longestLog() <= LogColumns.MAX_POSITIONS
            ? 0
            : LogColumns.MAX_POSITIONS * column + sketch.px(2 * LogTable.GAP_WIDTH);
    return Math.max(
        0, Math.min(wanted, MAX_PAGE_FRACTION * sketch.frame().width()) - width(sketch, run));
  }

  /** True for a store on Paxos, whose logs stand for all of its servers' state. */
  private static boolean isOnlyColumn(Timeline run) {
    return !Protocol.of(run).drawsVoteBoxes()
        && Protocol.of(run).stateTable(/* instance= */ 0, /* index= */ -1).headings().isEmpty();
  }

  void drawHeadings(double baseline) {
    for (int position : table.positions()) {
      table.drawHeading(position, baseline - 0.36 * sketch.px(14), /* reserved= */ 0);
    }
  }

  /** Draws a server's row, whose middle is at {@code y}. */
  void drawRow(int lane, double y) {
    table.drawRow(lane, y);
    if (plan.isReplay() && isOnlyColumn(timeline)) {
      table.positions().forEach(instance -> markProposal(lane, instance, y));
    }
    Finding violation = shownViolation().orElse(null);
    if (violation != null && violation.peer() == lane && curtain.isOpen() && timeline.size() > 0) {
      OptionalInt blamed =
          table.positions().stream()
              .mapToInt(Integer::intValue)
              .filter(instance -> plan.chosenInk(instance) == theme.violation())
              .findFirst();
      table
          .cellPlace(
              lane,
              blamed.orElse(NamedPositions.ofViolation(timeline, index, violation).orElse(-1)),
              y)
          .ifPresent(this::drawViolationFrame);
    }
    LogTerms terms = protocol.logTerms().orElseThrow();
    for (LogCells.Symbol symbol : cells.drawnSymbols()) {
      // Votes and entries on the lanes show what an outline means, and votes have their ballots.
      boolean isOnLanes =
          symbol == LogCells.Symbol.TENTATIVE
              ? !isOnlyColumn(timeline)
              : symbol == LogCells.Symbol.BARE_EPOCH
                  && StateColumns.isInstanceReplay(timeline, content);
      if (!isOnLanes) {
        legend.hint(
            switch (symbol) {
              case TENTATIVE -> "outlined cell: " + terms.tentativeLabel();
              case DECIDED -> "filled cell: " + terms.finalLabel();
              case FORGOTTEN -> "grey entry: forgotten after done()";
              case BARE_EPOCH -> "number: " + terms.epochName();
              case QUESTION_MARK -> StateColumns.UNKNOWN_NOTE;
              case UNDECIDED_GAP -> "dashed …: not all " + terms.finalLabel();
            });
      }
    }
  }

  /** The proposal's own symbol may lie on an earlier page. */
  private void markProposal(int lane, int instance, double y) {
    if (!Acceptors.of(timeline).pendingValues(index, instance, lane).isEmpty()) {
      Box cell = table.place(instance, y).orElseThrow();
      double size = sketch.px(PROPOSAL_SIZE);
      sketch.box(new Box(cell.x() + size, cell.bottom() - 2 * size, size, size), 1, theme.text());
      legend.note("square in a cell: proposing");
    }
  }

  private void drawViolationFrame(Box place) {
    sketch.frame(place.grown(sketch.px(1)), /* width= */ 2.5, SOLID, theme.violation());
    legend.note("thick frame: at issue");
  }

  /** The instance whose cell in a store's log lies at a point. */
  OptionalInt instanceAt(Point point) {
    return view.lanes().stream()
        .filter(lane -> isOnlyColumn(timeline) && !timeline.isClient(lane))
        .flatMapToInt(lane -> table.positionAt(point, view.y(lane)).stream())
        .filter(instance -> instance < protocol.logLength(index, timeline.peerLanes().getFirst()))
        .findFirst();
  }
}
