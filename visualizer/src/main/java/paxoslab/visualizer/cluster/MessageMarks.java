package paxoslab.visualizer.cluster;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import paxoslab.visualizer.cluster.MessageLabelPlacer.Label;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.RunPalette;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.MessageLabel;

/**
 * Draws the messages of one frame of the cluster view, as labelled arrows between the nodes on the
 * {@link Ring}.
 *
 * <p>An arrow grows from its sender as the message travels, and ends in a cross if nobody receives
 * it. Its label, which {@link MessageLabelPlacer} places, is filled for a request and outlined for
 * a reply. A <em>routine</em> message, such as a heartbeat, is drawn faintly. A <em>past</em>
 * message, which has already ended, is a thin trail with a square label.
 *
 * <p>Call {@link #drawArrows}, then draw the nodes, and then call {@link #drawLabels}. Sizes are in
 * pixels.
 */
final class MessageMarks {
  /** The value of {@code selectedSend} if no message is selected. */
  static final int NO_SELECTION = -1;

  /** An arrow's offset to the right of its link, so that the two directions stay apart. */
  static final double LINK_OFFSET = 7;

  /** The side of the square around a cross that labels keep out of. */
  private static final double CROSS_CLEARANCE = 32;

  /** A click within this many pixels of an arrowhead selects the message. */
  private static final double CLICK_RADIUS = 24;

  private final Timeline run;
  private final PlaybackMoment now;
  private final Ring ring;
  private final Pen pen;
  private final RunPalette palette;
  private final CampaignMarks campaigns;
  private final List<PlacedArrow> placedArrows = new ArrayList<>();

  private final Map<PlacedArrow, Label> labels = new LinkedHashMap<>();

  /** The numbers by which a slide's captions refer to a message. */
  private final Map<Arrow, List<Integer>> numbers = new HashMap<>();

  /** Identifies the messages of one broadcast. */
  private record Broadcast(int sender, String labelText) {}

  /** Colours every message by its phase or term, as on a slide. */
  MessageMarks(Timeline run, PlaybackMoment now, Ring ring, Pen pen) {
    this(run, now, ring, pen, CampaignMarks.none(run, pen));
  }

  MessageMarks(Timeline run, PlaybackMoment now, Ring ring, Pen pen, CampaignMarks campaigns) {
    this.campaigns = campaigns;
    this.run = run;
    this.now = now;
    this.ring = ring;
    this.pen = pen;
    this.palette = new RunPalette(run, pen.theme);
  }

  /**
   * Draws the arrows of the given messages. Earlier ones get the better places for their labels.
   *
   * @param selectedSend the index of the event that sent the selected message, or -1
   */
  void drawArrows(List<Flight> messages, int selectedSend) {
    List<Flight> flights = new ArrayList<>(messages);
    flights.removeIf(
        flight -> !ring.hasNode(flight.arrow().from()) || !ring.hasNode(flight.arrow().to()));
    // One label of each broadcast gets a place before its repetitions compete for one.
    Set<Broadcast> broadcasts = new HashSet<>();
    Set<Flight> repeatedLabels = new HashSet<>();
    for (Flight flight : flights) {
      String text = MessageLabel.of(flight.arrow(), run).text();
      boolean isFirstOfBroadcast = broadcasts.add(new Broadcast(flight.arrow().from(), text));
      if (!isFirstOfBroadcast && !flight.isPast()) {
        repeatedLabels.add(flight);
      }
    }
    flights.sort(Comparator.comparing(Flight::routine).thenComparing(repeatedLabels::contains));
    for (Flight flight : flights) {
      boolean isMinor = flight.routine() || repeatedLabels.contains(flight);
      placedArrows.add(placeArrow(flight, isMinor && flight.arrow().start() != selectedSend));
    }
    // Backwards, so that a heartbeat's arrow doesn't cover an important one on the same link.
    placedArrows.reversed().forEach(this::drawArrow);
  }

  /** Puts a numbered disc before a message's label. */
  void addNumber(Arrow arrow, int number) {
    numbers.computeIfAbsent(arrow, _ -> new ArrayList<>()).add(number);
  }

  private List<Integer> numbers(Flight flight) {
    return numbers.getOrDefault(flight.arrow(), List.of());
  }

  /** Draws the labels and crosses. Call it after drawing the nodes, whose captions they avoid. */
  void drawLabels(int selectedSend) {
    MessageLabelTexts texts = new MessageLabelTexts(run, now);
    MessageLabelPlacer placer = new MessageLabelPlacer(ring, pen, placedArrows);
    for (PlacedArrow message : placedArrows) {
      boolean isSelected = message.flight().arrow().start() == selectedSend;
      Flight flight = message.flight();
      Label label =
          placer.place(
              message, texts.candidates(flight, isSelected), font(flight), numbers(flight).size());
      if (label != null) {
        labels.put(message, label);
        ring.reserve(label.box().grown(1));
        drawLabel(message.flight(), label, isSelected);
      }
      if (isCrossedOut(message.flight())) {
        drawCross(message);
      }
    }
  }

  private void drawCross(PlacedArrow message) {
    if (message.flight().routine()) {
      pen.cross(message.tip(), /* size= */ 7, /* width= */ 2.5, pen.theme.muted());
    } else {
      pen.cross(message.tip(), /* size= */ 10, /* width= */ 4, pen.theme.text());
    }
  }

  /** The in-flight message whose label or head is at a point. */
  Optional<Flight> messageAt(Point point) {
    return placedArrows.stream()
        .filter(
            message -> message.flight().isInFlight(now) && distance(message, point) < CLICK_RADIUS)
        .min(Comparator.comparingDouble(message -> distance(message, point)))
        .map(PlacedArrow::flight);
  }

  /** The drawn messages with their clickable areas. */
  List<ClickableMessage> targets() {
    List<ClickableMessage> targets = new ArrayList<>();
    for (PlacedArrow message : placedArrows) {
      Label label = labels.get(message);
      Box box = label == null ? Box.around(message.tip(), CLICK_RADIUS, CLICK_RADIUS) : label.box();
      targets.add(
          ClickableMessage.of(
              message.flight().arrow(), pen.scaled(box), isCrossedOut(message.flight()), run));
    }
    return targets;
  }

  private double distance(PlacedArrow message, Point point) {
    Label label = labels.get(message);
    boolean onLabel = label != null && label.box().overlaps(Box.around(point, 4, 4));
    return onLabel ? 0 : message.tip().distance(point);
  }

  private boolean isCrossedOut(Flight flight) {
    return flight.endsUnreceived() && now.micros() >= flight.end() && !flight.isInFlight(now);
  }

  private Font font(Flight flight) {
    if (flight.routine()) {
      return Pen.SMALL;
    }
    return ring.isNarrow() ? Pen.SMALL_LABEL : Pen.LABEL;
  }

  /** Computes an arrow's geometry, and reserves the space of its head so that labels avoid it. */
  private PlacedArrow placeArrow(Flight flight, boolean hasOptionalLabel) {
    Arrow arrow = flight.arrow();
    Point sender = ring.centreOf(arrow.from());
    if (arrow.loopback()) {
      // A message to oneself has only a label, on the side of the server that faces the centre.
      double inward = sender.x() > ring.area.centre().x() + 1 ? -1 : 1;
      Point rim = sender.plus(inward * ring.radius(arrow.from()), -18);
      return new PlacedArrow(flight, rim, rim, rim.plus(inward, 0), /* hasOptionalLabel= */ false);
    }
    Point receiver = ring.centreOf(arrow.to());
    Point turn = ring.detour(arrow.from(), arrow.to()).orElse(receiver);
    double angle = sender.angleTo(turn);
    double margin = ring.radius(arrow.from()) + 2;
    Point start = Pen.beside(Pen.ahead(sender, angle, margin), angle, LINK_OFFSET);
    double firstLeg = sender.distance(turn) - margin;
    double length = firstLeg + turn.distance(receiver) - ring.radius(arrow.to()) - 2;
    // The head starts at 30% of the way, so that a message is visible as soon as it is sent. A lost
    // message, whose progress stops at one half, ends in the middle.
    double covered = (0.3 + (arrow.isLost() ? 0.4 : 0.7) * flight.progress(now.micros())) * length;
    Point lastLegStart = start;
    Point tip = Pen.ahead(start, angle, covered);
    if (covered > firstLeg && !turn.equals(receiver)) {
      lastLegStart = Pen.ahead(start, angle, firstLeg);
      angle = turn.angleTo(receiver);
      tip = Pen.ahead(lastLegStart, angle, covered - firstLeg);
    }
    double clearance = isCrossedOut(flight) ? CROSS_CLEARANCE : PlacedArrow.headSize(flight);
    ring.reserve(Box.around(tip, clearance, clearance));
    return new PlacedArrow(flight, start, lastLegStart, tip, hasOptionalLabel);
  }

  private int colourOf(Flight flight) {
    int ink = campaigns.arrowInk(flight.arrow()).orElse(palette.arrowInk(flight.arrow()));
    return pen.theme.faint(ink, flight.routine() ? 0.7 : 1);
  }

  private void drawArrow(PlacedArrow message) {
    Flight flight = message.flight();
    if (flight.arrow().loopback()) {
      return;
    }
    double size = PlacedArrow.headSize(flight);
    double angle = message.lastLegStart().angleTo(message.tip());
    Point neck = Pen.ahead(message.tip(), angle, -size);

    double dash = flight.isWaiting(now.micros()) ? 5 : 0;
    double width = flight.routine() || flight.isPast() ? 1.5 : 3;
    if (!message.start().equals(message.lastLegStart())) {
      pen.line(message.start(), message.lastLegStart(), width, dash, colourOf(flight));
    }
    pen.line(message.lastLegStart(), neck, width, dash, colourOf(flight));
    if (!isCrossedOut(flight)) {
      pen.arrowhead(message.tip(), angle, size, colourOf(flight));
    }
  }

  private void drawLabel(Flight flight, Label label, boolean selected) {
    Theme theme = pen.theme;
    Box box = label.box();
    for (int number : numbers(flight)) {
      pen.number(
          number,
          new Point(box.x() + Pen.NUMBER_RADIUS, box.centre().y()),
          /* violation= */ run.findingIndexes().contains(now.index()));
      box =
          new Box(
              box.x() + 2 * Pen.NUMBER_RADIUS,
              box.y(),
              box.width() - 2 * Pen.NUMBER_RADIUS,
              box.height());
    }
    double corner = box.height() / 2;
    if (selected) {
      pen.outline(box.grown(6), corner + 6, /* border= */ 3, theme.text());
    }
    int colour = colourOf(flight);
    boolean isMinor = flight.routine() || isCrossedOut(flight);
    int textColour;
    if (flight.isPast()) {
      pen.fill(box, /* cornerRadius= */ 2, colour);
      pen.fill(box.grown(-1), /* cornerRadius= */ 1, theme.now());
      textColour = theme.text();
    } else if (flight.arrow().kind() == Arrow.Kind.REPLY) {
      pen.outline(box, corner, /* border= */ isMinor ? 1 : 2, colour);
      textColour = isMinor ? theme.second() : theme.words(colour);
    } else if (isMinor) {
      pen.fill(box, corner, theme.faint(colour, 0.3));
      textColour = theme.text();
    } else {
      int fill = palette.fillBehindText(colour);
      pen.fill(box, corner, fill);
      textColour = RunPalette.contrastingInk(fill);
    }
    pen.text(label.text(), box.centre(), font(flight), textColour, Pen.CENTRE);
  }
}
