package paxoslab.visualizer.cluster;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.Finding;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.logs.NamedPositions;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.Slide;
import paxoslab.visualizer.playback.protocol.NodeState;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.steps.Step;

/**
 * Draws one frame of the cluster view, which shows a run at one moment.
 *
 * <p>At the top is a one-sentence caption. On the left are the servers, arranged on a ring, with
 * the messages between them. On the right is the servers' state, and below it either the latest
 * <em>headlines</em> (notable events, such as "s1 crashes") or the explanation of the run's
 * violation.
 *
 * <p>Create one instance per frame, optionally configure it, and draw it once. Afterwards, {@link
 * #targets} finds what is under the mouse.
 */
public final class ClusterDrawing {
  /**
   * The layout is designed for this size below the caption, in pixels, and is scaled to the frame.
   */
  private static final double BASE_WIDTH = 1200;

  private static final double BASE_HEIGHT = 488;

  /** The fraction of the width that the ring takes. */
  private static final double RING_FRACTION = 0.61;

  private static final double PANEL_GAP = 12;
  private static final double MARGIN = 24;
  private static final double CAPTION_HEIGHT = 72;
  private static final double HEADLINE_ROW_HEIGHT = 25;
  private static final double TEXT_LINE_HEIGHT = 21;
  private static final Font CAPTION_FONT = new Font(27, /* bold= */ true);
  private static final Font LONG_CAPTION_FONT = new Font(21, /* bold= */ true);

  private final Timeline run;
  private final PlaybackMoment now;
  private final DrawingOptions frame;
  private final TextMeasure measure;

  /** The state of each server and client at {@link #now}. */
  private List<NodeState> nodes;

  /** The Paxos instance whose promises are shown; -1 unless the run has several. */
  private int instance;

  /** The violation that this frame explains; null if none is shown yet. */
  private @Nullable Finding violation;

  /** The current step, if the user is stepping through a recorded run. */
  private @Nullable Step step;

  /** Where each headline was drawn, so that the user can click it. */
  private final Map<Box, ClusterHeadlines.Item> headlineRows = new HashMap<>();

  /** The fields read from the nodes' objects; none unless {@link #withInspection} is called. */
  private RunFields fields = RunFields.missing("");

  private List<NodeCard> cards = List.of();

  /** The line that the user is dragging across the ring to partition it. */
  private @Nullable DragLine dragLine;

  /** True while a lecture asks a question, whose answer the frame must not give away. */
  private boolean questionIsOpen;

  /** Null until the frame is drawn. */
  private @Nullable ClusterTargets targets;

  /**
   * The user's selection, and the explanation of the run's violation.
   *
   * @param server the selected server, or -1
   * @param message the index of the event that sent the selected message, or -1
   * @param violation the explanation, which is shown once the violation has happened; null if the
   *     run has none
   */
  public record Overlay(int server, int message, @Nullable ViolationText violation) {
    /** An overlay in which nothing is selected. */
    public static Overlay of(@Nullable ViolationText violation) {
      return new Overlay(-1, -1, violation);
    }
  }

  public ClusterDrawing(
      Timeline run, PlaybackMoment now, DrawingOptions frame, TextMeasure measure) {
    this.run = run;
    this.now = now;
    this.frame = frame;
    this.measure = measure;
    this.instance = Protocol.of(run).currentInstance(now.index());
    this.nodes = Protocol.of(run).nodes(now.index(), instance);
    this.violation = violationAt(run, now).orElse(null);
  }

  /** The violation that ends the run, if it has happened by now. */
  public static Optional<Finding> violationAt(Timeline run, PlaybackMoment now) {
    return run.trace()
        .failure()
        .filter(failure -> run.size() == 0 || run.eventOf(failure) <= now.index());
  }

  /**
   * Adds the fields read from the nodes' objects, the open cards that list them, and the line that
   * the user is dragging.
   */
  public ClusterDrawing withInspection(
      RunFields nodeFields, List<NodeCard> openCards, @Nullable DragLine line) {
    fields = nodeFields;
    cards = openCards;
    dragLine = line;
    return this;
  }

  /** Hides the headlines, which may answer a lecture's open question. */
  public void keepQuestionOpen() {
    questionIsOpen = true;
  }

  /**
   * Shows a step of a recorded run. Its text becomes the caption, and only its messages are drawn.
   * The violation is hidden unless this step reports it.
   */
  public void showStep(Step current) {
    step = current;
    int shown =
        switch (current.diagram()) {
          case Content.Stepwise diagram -> diagram.instance();
          case Content.Ring ring when !ring.marks().isEmpty() ->
              run.matter().paxosInstance(ring.marks().getFirst());
          default -> -1;
        };
    if (instance >= 0 && shown >= 0) {
      instance = shown;
      nodes = Protocol.of(run).nodes(now.index(), instance);
    }
    if (current.text().violation() == null) {
      violation = null;
    }
  }

  /** The sentence above the ring. */
  public Slide caption(@Nullable ViolationText text) {
    if (violation != null && text != null) {
      return new Slide(
          text.headline(),
          Slide.Kind.STATEMENT,
          isBug() ? violation : null,
          /* boxes= */ List.of(),
          /* correctChoice= */ 0);
    } else if (questionIsOpen) {
      return Slide.of("The slide's question is still open");
    } else if (step != null) {
      return step.text();
    }
    List<ClusterHeadlines.Item> past = pastHeadlines();
    return Slide.of(past.isEmpty() ? "The servers start" : past.getLast().text());
  }

  private List<ClusterHeadlines.Item> pastHeadlines() {
    return ClusterHeadlines.findAll(run).stream()
        .takeWhile(item -> item.index() <= now.index())
        .toList();
  }

  /** Draws the whole frame. */
  public Drawing draw(Overlay overlay) {
    return drawFrame(CAPTION_HEIGHT, overlay);
  }

  /** Draws the frame for a window that displays the {@link #caption} itself. */
  public Drawing drawWithoutCaption(Overlay overlay) {
    return drawFrame(/* captionHeight= */ 0, overlay);
  }

  private Drawing drawFrame(double captionHeight, Overlay overlay) {
    double scale =
        Math.min(frame.width() / BASE_WIDTH, frame.height() / (BASE_HEIGHT + captionHeight));
    Pen pen = new Pen(frame.theme(), measure, scale);
    double width = frame.width() / scale;
    double height = frame.height() / scale;
    double ringRight = RING_FRACTION * width;

    List<Integer> named =
        step == null && violation == null
            ? List.of()
            : NamedPositions.of(
                run, now.index(), step == null ? Content.Run.PROOF : step.diagram(), violation);
    StatePanel state = new StatePanel(run, now, named, nodes, fields, pen);
    double ringHeight = height - captionHeight - majorityCaptionsHeight();
    Ring ring = new Ring(run, new Box(MARGIN, captionHeight, ringRight - MARGIN, ringHeight));
    // A tally could answer a lecture's question.
    CampaignMarks campaigns =
        questionIsOpen
            ? CampaignMarks.none(run, pen)
            : new CampaignMarks(run, now.index(), Math.max(0, instance), pen);
    MessageMarks messages = drawRing(pen, ring, state, campaigns, overlay);
    targets = new ClusterTargets(run, scale, ring, messages, state.cards, headlineRows);
    drawDragLine(pen, scale);

    ViolationText explanation = violation == null ? null : overlay.violation();
    double panelWidth = width - ringRight - PANEL_GAP - MARGIN;
    Box panel =
        new Box(ringRight + PANEL_GAP, captionHeight, panelWidth, height - captionHeight - 6);
    double stateBottom =
        explanation == null ? state.draw(panel, cards) : state.drawAboveViolation(panel, cards);
    Box belowState = new Box(panel.x(), stateBottom, panel.width(), panel.bottom() - stateBottom);
    if (captionHeight > 0) {
      drawCaption(pen, caption(explanation), width - 2 * MARGIN);
    }
    if (explanation != null) {
      drawViolation(pen, explanation, belowState);
    } else if (!questionIsOpen) {
      double top = campaigns.drawList(belowState);
      drawHeadlines(
          pen, pastHeadlines(), new Box(panel.x(), top, panel.width(), panel.bottom() - top));
    }

    Drawing drawing = new Drawing(frame.width(), frame.height(), frame.theme().ground(), pen.marks);
    return selectedMessage(messages, overlay)
        .map(message ->
            MessageCard.drawOver(drawing, message, captionHeight * scale, frame.theme(), measure))
        .orElse(drawing);
  }

  private void drawDragLine(Pen pen, double scale) {
    if (dragLine != null) {
      // The line is in pixels of the frame, so cancel the pen's scaling.
      Point from = dragLine.from().scaled(1 / scale);
      Point to = dragLine.to().scaled(1 / scale);
      pen.line(from, to, /* width= */ 4, /* dash= */ 10, pen.theme.text());
    }
  }

  private static Optional<ClickableMessage> selectedMessage(
      MessageMarks messages, Overlay overlay) {
    if (overlay.message() < 0) {
      return Optional.empty();
    }
    return messages.targets().stream()
        .filter(message -> message.arrow().start() == overlay.message())
        .findFirst();
  }

  /**
   * The height below the ring for captions such as "A majority has promised". It is 0 outside
   * Paxos, and with several replica groups, whose rings need the space.
   */
  private double majorityCaptionsHeight() {
    return Protocol.of(run).hasPhases() && run.trace().header().groups().size() <= 1
        ? 2 * MajorityMarks.LINE_HEIGHT
        : 0;
  }

  /**
   * True if there is a violation, other than reaching a method that the student hasn't written yet.
   */
  private boolean isBug() {
    return violation != null && !ViolationText.isNotImplemented(violation);
  }

  /** Draws the ring's layers from back to front, and returns the drawn messages. */
  private MessageMarks drawRing(
      Pen pen, Ring ring, StatePanel state, CampaignMarks campaigns, Overlay overlay) {
    int blamed = violation != null && isBug() ? violation.peer() : NodeMarks.NO_NODE;
    NodeMarks servers =
        new NodeMarks(run, now, instance, state.nodesWithFields(), ring, pen, campaigns);
    MessageMarks messages = new MessageMarks(run, now, ring, pen, campaigns);
    servers.drawLinks();
    if (majorityCaptionsHeight() > 0) {
      int lastRevealed = questionIsOpen ? MajorityMarks.BEFORE_FIRST_EVENT : now.index();
      MajorityMarks majorities = new MajorityMarks(run, now.index(), lastRevealed, nodes);
      majorities.showOnly(instance, now.index(), nodes);
      majorities.drawBands(ring, pen);
      majorities.drawCaptions(
          new Box(MARGIN, ring.area.bottom(), ring.area.width(), majorityCaptionsHeight()), pen);
    }
    state.drawGroupCaptions(ring);
    messages.drawArrows(flights(), overlay.message());
    servers.drawNodes(overlay.server(), blamed, state.waits());
    messages.drawLabels(overlay.message());
    return messages;
  }

  /**
   * The messages to draw. In a step, these are its messages that have been sent by now, including
   * those that have arrived. None of them counts as routine, so even a heartbeat is drawn at full
   * strength.
   */
  private List<Flight> flights() {
    List<Flight> moving = RunAnimation.of(run).flights(now);
    List<Arrow> own = step == null ? List.of() : messagesOf(step, run);
    if (own.isEmpty() && !(step != null && step.diagram() instanceof Content.Stepwise)) {
      return moving;
    }
    return own.stream()
        .filter(arrow -> arrow.start() <= now.index())
        .map(arrow -> Flight.find(arrow, moving).withRoutine(false))
        .toList();
  }

  /** The messages that a step is about; none if it shows whatever is in flight. */
  public static List<Arrow> messagesOf(Step step, Timeline run) {
    return switch (step.diagram()) {
      case Content.Stepwise replay -> List.copyOf(replay.current().arrows());
      case Content.Ring ring -> ring.marks().stream().flatMap(run.arrows()::leaving).toList();
      default -> List.of();
    };
  }

  private static void drawCaption(Pen pen, Slide caption, double width) {
    Font font =
        pen.width(caption.sentence(), CAPTION_FONT) <= width ? CAPTION_FONT : LONG_CAPTION_FONT;
    int colour = caption.violation() == null ? pen.theme.text() : pen.theme.violation();
    Point at = new Point(MARGIN, 25);
    for (String line : pen.wrap(caption.sentence(), font, width, /* maxLines= */ 2)) {
      pen.text(line, at, font, colour, Pen.LEFT);
      at = at.plus(0, 28);
    }
  }

  /** Lists as many of the latest headlines as fit, with faults in bold. */
  private void drawHeadlines(Pen pen, List<ClusterHeadlines.Item> past, Box area) {
    int rows = Math.max(0, (int) (area.height() / HEADLINE_ROW_HEIGHT));
    Point at = new Point(area.x() + 60, area.y() + HEADLINE_ROW_HEIGHT / 2);
    for (ClusterHeadlines.Item item : past.subList(Math.max(0, past.size() - rows), past.size())) {
      String time = String.format(Locale.ROOT, "%,d ms", run.time(item.index()) / 1_000);
      pen.text(time, at.plus(-10, 0), Pen.SMALL, pen.theme.muted(), Pen.RIGHT);
      Font font = new Font(16, /* bold= */ item.fault());
      int colour = item.fault() ? pen.theme.text() : pen.theme.second();
      pen.text(pen.fit(item.text(), font, area.right() + 12 - at.x()), at, font, colour, Pen.LEFT);
      headlineRows.put(
          new Box(area.x(), at.y() - HEADLINE_ROW_HEIGHT / 2, area.width(), HEADLINE_ROW_HEIGHT),
          item);
      at = at.plus(0, HEADLINE_ROW_HEIGHT);
    }
  }

  private static void drawViolation(Pen pen, ViolationText text, Box area) {
    double y = area.y() + TEXT_LINE_HEIGHT / 2;
    for (ViolationText.Section section : text.sections()) {
      Font body = section.isCode() ? Font.code(15) : new Font(16, /* bold= */ false);
      y = drawParagraph(pen, section.heading(), Pen.LABEL, pen.theme.text(), area, y);
      y =
          drawParagraph(pen, section.text(), body, pen.theme.second(), area, y)
              + TEXT_LINE_HEIGHT / 3;
    }
  }

  /**
   * Draws as many lines as fit below {@code top}, and returns the y coordinate of the next line.
   */
  private static double drawParagraph(
      Pen pen, String text, Font font, int colour, Box area, double top) {
    int rows = (int) ((area.bottom() - top) / TEXT_LINE_HEIGHT + 0.5);
    if (text.isEmpty() || rows < 1) {
      return top;
    }
    double y = top;
    for (String line : pen.wrap(text, font, area.width(), rows)) {
      pen.text(line, new Point(area.x(), y), font, colour, Pen.LEFT);
      y += TEXT_LINE_HEIGHT;
    }
    return y;
  }

  /** Finds the nodes, messages and buttons under the mouse. Call it after drawing. */
  public ClusterTargets targets() {
    return Objects.requireNonNull(targets, "draw comes first");
  }
}
