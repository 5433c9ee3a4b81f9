package paxoslab.visualizer.cluster;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.Finding;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.Slide;
import paxoslab.visualizer.playback.protocol.NodeState;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.steps.Step;

/**
 * One frame of the cluster view: the ring with its messages, and beside it the servers' state and
 * the latest events. It scales with the frame. Draw it once, and then use it for hit testing.
 */
public final class ClusterDrawing {
  /** The size below the caption, in pixels, that needs no scaling. */
  private static final double WIDTH = 1200;

  private static final double HEIGHT = 488;
  private static final double MARGIN = 24;
  private static final double HEADLINE = 72;
  private static final double LINE = 25;
  private static final double LEADING = 21;
  private static final Font LARGE = new Font(27, true);
  private static final Font MEDIUM = new Font(21, true);

  private final Timeline run;
  private final Moment now;
  private final DrawingOptions frame;
  private final TextMeasure measure;
  private final List<NodeState> nodes;
  private @Nullable Finding violation;
  private @Nullable Step step;
  private final Map<Box, ClusterHeadlines.Item> headlineRows = new HashMap<>();
  private RunFields fields = RunFields.missing("");
  private List<Card> cards = List.of();
  private @Nullable Stroke stroke;
  private boolean questionIsOpen;
  private @Nullable ClusterTargets targets;

  /**
   * What the user has selected, and the texts around the ring.
   *
   * @param server the selected server, or -1
   * @param message the index of the event that sent the selected message, or -1
   * @param violation shown from the moment of the run's violation
   */
  public record Overlay(int server, int message, @Nullable ViolationText violation) {
    /** Without a selection. */
    public static Overlay of(@Nullable ViolationText violation) {
      return new Overlay(-1, -1, violation);
    }
  }

  public ClusterDrawing(Timeline run, Moment now, DrawingOptions frame, TextMeasure measure) {
    this.run = run;
    this.now = now;
    this.frame = frame;
    this.measure = measure;
    Protocol protocol = Protocol.of(run);
    this.nodes =
        IntStream.range(0, run.laneNames().size())
            .mapToObj(lane -> protocol.node(now.index(), lane))
            .toList();
    this.violation = violationAt(run, now).orElse(null);
  }

  /** The violation that ends the run, if it has happened by now. */
  public static Optional<Finding> violationAt(Timeline run, Moment now) {
    return run.trace().failure().filter(it -> run.size() == 0 || run.indexOf(it) <= now.index());
  }

  /** Adds the nodes' real fields, the open cards, and the line that the user is drawing. */
  public ClusterDrawing inspect(RunFields known, List<Card> open, @Nullable Stroke line) {
    fields = known;
    cards = open;
    stroke = line;
    return this;
  }

  /** Hides the headlines, which may answer a lecture's open question. */
  public ClusterDrawing keepQuestionOpen() {
    questionIsOpen = true;
    return this;
  }

  /** Shows a step's caption and its messages in place of the latest headline and all others. */
  public void describe(Step current) {
    step = current;
    if (current.text().violation() == null) {
      violation = null;
    }
  }

  /** The sentence above the ring. */
  public Slide caption(@Nullable ViolationText text) {
    if (violation != null && text != null) {
      return new Slide(
          text.headline(), Slide.Kind.STATEMENT, isBug() ? violation : null, List.of(), 0);
    } else if (questionIsOpen) {
      return Slide.of("The slide's question is still open");
    } else if (step != null) {
      return step.text();
    }
    List<ClusterHeadlines.Item> past = pastHeadlines();
    return Slide.of(past.isEmpty() ? "The servers start" : past.get(past.size() - 1).text());
  }

  private List<ClusterHeadlines.Item> pastHeadlines() {
    return ClusterHeadlines.of(run).stream()
        .takeWhile(item -> item.index() <= now.index())
        .toList();
  }

  /** The whole view. */
  public Drawing draw(Overlay overlay) {
    return drawBelow(HEADLINE, overlay);
  }

  /** For a window, which shows the {@link #caption} itself. */
  public Drawing drawWithoutCaption(Overlay overlay) {
    return drawBelow(0, overlay);
  }

  private Drawing drawBelow(double captionHeight, Overlay overlay) {
    double scale = Math.min(frame.width() / WIDTH, frame.height() / (HEIGHT + captionHeight));
    Pen pen = new Pen(frame.theme(), measure, scale);
    double width = frame.width() / scale;
    double height = frame.height() / scale;
    double split = 0.61 * width;
    StatePanel state = new StatePanel(run, now, nodes, fields, pen);
    Ring ring =
        new Ring(
            run,
            new Box(MARGIN, captionHeight, split - MARGIN, height - captionHeight - captions()));
    MessageMarks messages = cluster(pen, ring, state, overlay);
    targets = new ClusterTargets(run, scale, ring, messages, state.cards, headlineRows);
    if (stroke != null) {
      Point origin = new Point(0, 0);
      Point from = origin.toward(stroke.from(), 1 / scale);
      pen.line(from, origin.toward(stroke.to(), 1 / scale), 4, 10, pen.theme.text());
    }

    ViolationText text = violation == null ? null : overlay.violation();
    Box side =
        new Box(split + 12, captionHeight, width - split - 12 - MARGIN, height - captionHeight - 6);
    double top = text == null ? state.draw(side, cards) : state.drawAboveViolation(side, cards);
    Box rest = new Box(side.x(), top, side.width(), side.bottom() - top);
    if (captionHeight > 0) {
      headline(pen, caption(text), width - 2 * MARGIN);
    }
    if (text != null) {
      violation(pen, text, rest);
    } else if (!questionIsOpen) {
      headlineList(pen, pastHeadlines(), rest);
    }
    Drawing drawn = new Drawing(frame.width(), frame.height(), frame.theme().ground(), pen.marks);
    List<MessageTarget> selectable = overlay.message() < 0 ? List.of() : messages.targets();
    return selectable.stream()
        .filter(message -> message.arrow().start() == overlay.message())
        .findFirst()
        .map(
            message ->
                MessageCard.over(drawn, message, captionHeight * scale, frame.theme(), measure))
        .orElse(drawn);
  }

  /** The room for the majorities' captions. Several groups need it for their rings. */
  private double captions() {
    return Protocol.of(run).hasPhases() && run.trace().header().groups().size() <= 1
        ? 2 * MajorityMarks.LINE
        : 0;
  }

  private boolean isBug() {
    return violation != null && !ViolationText.isUnwritten(violation);
  }

  private MessageMarks cluster(Pen pen, Ring ring, StatePanel state, Overlay overlay) {
    int blamed = violation != null && isBug() ? violation.peer() : -1;
    NodeMarks servers = new NodeMarks(run, now, state.nodesWithFields(), ring, pen);
    MessageMarks messages = new MessageMarks(run, now, ring, pen);
    servers.drawLinks();
    if (captions() > 0) {
      MajorityMarks majorities =
          new MajorityMarks(run, now.index(), questionIsOpen ? -1 : now.index(), nodes);
      majorities.drawBands(ring, pen);
      majorities.drawCaptions(
          new Box(MARGIN, ring.area.bottom(), ring.area.width(), captions()), pen);
    }
    state.drawGroupCaptions(ring);
    if (step != null && step.diagram() instanceof Content.Stepwise replay) {
      messages.drawArrows(flights(replay.current().arrows()), overlay.message());
    } else {
      messages.drawArrows(overlay.message());
    }
    servers.drawNodes(overlay.server(), blamed, state.waits());
    messages.drawLabels(overlay.message());
    return messages;
  }

  /** The messages that have left by now, whether or not they have arrived. */
  private List<Flight> flights(List<Arrow> arrows) {
    List<Flight> moving = Motion.of(run).flights(now);
    List<Flight> flights = new ArrayList<>();
    for (Arrow arrow : arrows) {
      if (arrow.start() <= now.index()) {
        flights.add(
            moving.stream()
                .filter(flight -> flight.arrow().equals(arrow))
                .findAny()
                .orElse(Flight.past(arrow))
                .withRoutine(false));
      }
    }
    return flights;
  }

  private static void headline(Pen pen, Slide caption, double width) {
    Font font = pen.width(caption.sentence(), LARGE) <= width ? LARGE : MEDIUM;
    int ink = caption.violation() == null ? pen.theme.text() : pen.theme.violation();
    Point at = new Point(MARGIN, 25);
    for (String line : pen.wrap(caption.sentence(), font, width, 2)) {
      pen.text(line, at, font, ink, Pen.LEFT);
      at = at.plus(0, 28);
    }
  }

  private void headlineList(Pen pen, List<ClusterHeadlines.Item> past, Box area) {
    int rows = Math.max(0, (int) (area.height() / LINE));
    Point at = new Point(area.x() + 60, area.y() + LINE / 2);
    for (ClusterHeadlines.Item item : past.subList(Math.max(0, past.size() - rows), past.size())) {
      String time = String.format(Locale.ROOT, "%,d ms", run.time(item.index()) / 1_000);
      pen.text(time, at.plus(-10, 0), Pen.SMALL, pen.theme.muted(), Pen.RIGHT);
      Font font = new Font(16, item.fault());
      int ink = item.fault() ? pen.theme.text() : pen.theme.second();
      pen.text(pen.fit(item.text(), font, area.right() + 12 - at.x()), at, font, ink, Pen.LEFT);
      headlineRows.put(new Box(area.x(), at.y() - LINE / 2, area.width(), LINE), item);
      at = at.plus(0, LINE);
    }
  }

  private static void violation(Pen pen, ViolationText text, Box area) {
    double y = area.y() + LEADING / 2;
    for (ViolationText.Section section : text.sections()) {
      Font body = section.isCode() ? Font.code(15) : new Font(16, false);
      y = paragraph(pen, section.heading(), Pen.LABEL, pen.theme.text(), area, y);
      y = paragraph(pen, section.text(), body, pen.theme.second(), area, y) + LEADING / 3;
    }
  }

  /**
   * Draws as many lines as fit below {@code top}, and returns the y coordinate of the next line.
   */
  private static double paragraph(Pen pen, String text, Font font, int ink, Box area, double top) {
    int rows = (int) ((area.bottom() - top) / LEADING + 0.5);
    if (text.isEmpty() || rows < 1) {
      return top;
    }
    double y = top;
    for (String line : pen.wrap(text, font, area.width(), rows)) {
      pen.text(line, new Point(area.x(), y), font, ink, Pen.LEFT);
      y += LEADING;
    }
    return y;
  }

  /** The targets of the mouse in the frame that was drawn. */
  public ClusterTargets targets() {
    return Objects.requireNonNull(targets, "draw comes first");
  }
}
