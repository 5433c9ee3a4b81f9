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
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Palette;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.MessageLabel;
import paxoslab.visualizer.playback.protocol.Protocol;

/**
 * Draws the messages of a frame. A label travels behind its arrowhead: filled for a request,
 * outlined for a reply. If that place is taken, the label moves aside, then gets shorter. A message
 * that has already ended is a thin trail, with a square, grey label that says so.
 */
final class MessageMarks {
  /** An arrow's offset to the right of its link, so that the two directions stay apart. */
  private static final double LANE = 7;

  /**
   * The offsets from its usual place that a label tries, nearest first: along its arrow, and aside.
   */
  private static final List<Point> SHIFTS =
      IntStream.rangeClosed(-14, 6)
          .boxed()
          .flatMap(
              along ->
                  IntStream.rangeClosed(-7, 7)
                      .mapToObj(aside -> new Point(12.0 * along, -10.0 * aside)))
          .sorted(Comparator.comparingDouble(it -> Math.abs(it.x()) + 4 * Math.abs(it.y())))
          .toList();

  /** A label that could be omitted tries only this many of them. */
  private static final int FEW_SHIFTS = 24;

  /** A click within this many pixels of an arrowhead selects the message. */
  private static final double REACH = 24;

  private final Timeline run;
  private final Moment now;
  private final Ring ring;
  private final Pen pen;
  private final Palette palette;
  private final List<Placed> placed = new ArrayList<>();

  private final Map<Placed, Label> labels = new LinkedHashMap<>();
  private final Map<Arrow, List<Integer>> numbers = new HashMap<>();

  /** The box includes the message's numbered discs. */
  private record Label(String text, Box box) {}

  /**
   * An arrow that turns at {@code from} on a detour, and otherwise begins there.
   *
   * @param minor true for a routine message, or a further copy of a broadcast
   */
  private record Placed(Flight flight, Point start, Point from, Point tip, boolean minor) {}

  MessageMarks(Timeline run, Moment now, Ring ring, Pen pen) {
    this.run = run;
    this.now = now;
    this.ring = ring;
    this.pen = pen;
    this.palette = new Palette(run, pen.theme);
  }

  /**
   * Places the messages, and draws their arrows.
   *
   * @param selected the index of the event that sent the selected message, or -1
   */
  void drawArrows(int selected) {
    drawArrows(Motion.of(run).flights(now), selected);
  }

  /** The same for given messages, of which the first get the best places for their labels. */
  void drawArrows(List<Flight> messages, int selected) {
    List<Flight> flights = new ArrayList<>(messages);
    flights.removeIf(it -> !ring.has(it.arrow().from()) || !ring.has(it.arrow().to()));
    // One label of each broadcast gets a place before its other copies compete for one.
    Set<List<Object>> broadcasts = new HashSet<>();
    Set<Flight> copies = new HashSet<>();
    for (Flight flight : flights) {
      String text = Protocol.of(run).label(flight.arrow()).text();
      if (!broadcasts.add(List.of(flight.arrow().from(), text)) && !flight.isPast()) {
        copies.add(flight);
      }
    }
    flights.sort(Comparator.comparing(Flight::routine).thenComparing(copies::contains));
    for (Flight flight : flights) {
      boolean minor = flight.routine() || copies.contains(flight);
      placed.add(place(flight, minor && flight.arrow().start() != selected));
    }
    // Backwards, so that a heartbeat's arrow doesn't cover an important one on the same link.
    for (int i = placed.size() - 1; i >= 0; i--) {
      arrow(placed.get(i));
    }
  }

  /** Puts a numbered disc before a message's label. */
  void number(Arrow arrow, int number) {
    numbers.computeIfAbsent(arrow, any -> new ArrayList<>()).add(number);
  }

  private List<Integer> numbers(Flight flight) {
    return numbers.getOrDefault(flight.arrow(), List.of());
  }

  /** Draws the labels and crosses. Call it after drawing the nodes, whose captions they avoid. */
  void drawLabels(int selected) {
    for (Placed message : placed) {
      boolean isSelected = message.flight().arrow().start() == selected;
      Label label = findRoom(message, texts(message.flight(), isSelected));
      if (label != null) {
        labels.put(message, label);
        ring.reserve(label.box().grown(1));
        label(message.flight(), label, isSelected);
      }
      if (isCrossedOut(message.flight())) {
        boolean quiet = message.flight().routine();
        int ink = quiet ? pen.theme.muted() : pen.theme.text();
        pen.cross(message.tip(), quiet ? 7 : 10, quiet ? 2.5 : 4, ink);
      }
    }
  }

  /** The in-flight message whose label or head is at a point. */
  Optional<Flight> at(Point point) {
    return placed.stream()
        .filter(message -> message.flight().isInFlight(now) && distance(message, point) < REACH)
        .min(Comparator.comparingDouble(message -> distance(message, point)))
        .map(Placed::flight);
  }

  /** The messages that were drawn. */
  List<MessageTarget> targets() {
    List<MessageTarget> targets = new ArrayList<>();
    for (Placed message : placed) {
      Label label = labels.get(message);
      Box box = label == null ? Box.around(message.tip(), REACH, REACH) : label.box();
      targets.add(
          MessageTarget.of(
              message.flight().arrow(), pen.scaled(box), isCrossedOut(message.flight()), run));
    }
    return targets;
  }

  private double distance(Placed message, Point point) {
    Label label = labels.get(message);
    boolean onLabel = label != null && label.box().overlaps(Box.around(point, 4, 4));
    return onLabel ? 0 : message.tip().distance(point);
  }

  private boolean isCrossedOut(Flight flight) {
    return flight.dies() && now.micros() >= flight.end() && !flight.isInFlight(now);
  }

  private static double headSize(Flight flight) {
    return flight.routine() || flight.isPast() ? 10 : 14;
  }

  private Font font(Flight flight) {
    if (flight.routine()) {
      return Pen.SMALL;
    }
    return ring.isNarrow() ? Pen.SMALL_LABEL : Pen.LABEL;
  }

  private Placed place(Flight flight, boolean minor) {
    Arrow arrow = flight.arrow();
    Point sender = ring.place(arrow.from());
    if (arrow.loopback()) {
      // It has no arrow, only a label beside its server.
      double inward = sender.x() > Pen.centre(ring.area).x() + 1 ? -1 : 1;
      Point rim = sender.plus(inward * ring.radius(arrow.from()), -18);
      return new Placed(flight, rim, rim, rim.plus(inward, 0), false);
    }
    Point receiver = ring.place(arrow.to());
    Point turn = ring.detour(arrow.from(), arrow.to()).orElse(receiver);
    double angle = sender.angleTo(turn);
    double margin = ring.radius(arrow.from()) + 2;
    Point start = Pen.beside(Pen.ahead(sender, angle, margin), angle, LANE);
    double firstLeg = sender.distance(turn) - margin;
    double length = firstLeg + turn.distance(receiver) - ring.radius(arrow.to()) - 2;
    // The head starts a little ahead, so that a message is visible from the moment it is sent.
    // A lost one ends in the middle.
    double covered = (0.3 + (arrow.isLost() ? 0.4 : 0.7) * flight.share(now.micros())) * length;
    Point from = start;
    Point tip = Pen.ahead(start, angle, covered);
    if (covered > firstLeg && !turn.equals(receiver)) {
      from = Pen.ahead(start, angle, firstLeg);
      angle = turn.angleTo(receiver);
      tip = Pen.ahead(from, angle, covered - firstLeg);
    }
    ring.reserve(Box.around(tip, headSize(flight), headSize(flight)));
    return new Placed(flight, start, from, tip, minor);
  }

  /** The texts for a message's label, longest first. */
  private List<String> texts(Flight flight, boolean selected) {
    Arrow arrow = flight.arrow();
    MessageLabel words = Protocol.of(run).label(arrow);
    List<String> texts = List.of(words.text(), words.brief(), words.name());
    if (isFollowersRejection(arrow, words)) {
      texts = List.of("not the leader");
    }
    if (flight.routine() && !selected) {
      texts = arrow.kind() == Arrow.Kind.REPLY ? List.of() : List.of(words.brief());
    }
    String suffix = flight.isWaiting(now.micros()) ? " (delayed)" : "";
    List<String> forms = new ArrayList<>();
    for (String text : texts) {
      forms.add(prefix(flight) + text + suffix);
      if (!arrow.loopback()) {
        forms.add(text + suffix); // The values matter more than the sender's name.
      }
    }
    return forms.stream().distinct().toList();
  }

  private String prefix(Flight flight) {
    if (flight.arrow().loopback()) {
      return "to itself: ";
    }
    return flight.isPast() ? run.laneName(flight.arrow().from()) + " sent: " : "";
  }

  /** A bare "rejected" near the leader would seem to reject the leader instead of the client. */
  private boolean isFollowersRejection(Arrow arrow, MessageLabel words) {
    Protocol protocol = Protocol.of(run);
    return words.kind() == MessageLabel.Kind.REJECTION
        && run.isClient(arrow.to())
        && run.lab().filter(lab -> !lab.leaders().isEmpty()).isPresent()
        && protocol.log().isPresent()
        && !protocol.node(arrow.start(), arrow.from()).leads();
  }

  /** The longest text at the nearest free place; null if a minor message has no room. */
  private @Nullable Label findRoom(Placed message, List<String> texts) {
    Flight flight = message.flight();
    boolean needed = !message.minor() || !numbers(flight).isEmpty();
    double angle = message.from().angleTo(message.tip());
    double height = font(flight).size() + 9;
    Label best = null;
    double least = Double.POSITIVE_INFINITY;
    for (String text : texts) {
      double width = pen.width(text, font(flight)) + 16 + 2 * Pen.DISC * numbers(flight).size();
      Point usual = usualPlace(message, width, height);
      for (Point shift : needed ? SHIFTS : SHIFTS.subList(0, FEW_SHIFTS)) {
        Point centre = Pen.beside(Pen.ahead(usual, angle, shift.x()), angle, shift.y());
        Box box = ring.inside(Box.around(centre, width, height));
        double overlap = ring.overlap(box);
        if (overlap == 0) {
          return new Label(text, box);
        } else if (overlap < least) {
          best = new Label(text, box);
          least = overlap;
        }
      }
    }
    // An overlap is better than an important message without a name.
    return needed ? best : null;
  }

  /** Behind the arrowhead, or beside the sender while the arrow is too short. */
  private Point usualPlace(Placed message, double width, double height) {
    if (message.flight().isPast() && !message.flight().arrow().loopback()) {
      // The past messages of one link form a list, in their order.
      List<Placed> list =
          placed.stream()
              .filter(it -> it.flight().isPast() && link(it).equals(link(message)))
              .toList();
      double row = list.indexOf(message) - (list.size() - 1) / 2.0;
      Point middle = message.from().toward(message.tip(), 0.5);
      return Pen.beside(middle, message.from().angleTo(message.tip()), -LANE)
          .plus(0, row * (height + 4));
    }
    double angle = message.from().angleTo(message.tip());
    double extent =
        Math.min(width / Math.abs(Math.cos(angle)), (height + 10) / Math.abs(Math.sin(angle))) / 2;
    double covered =
        message.start().distance(message.from()) + message.from().distance(message.tip());
    double behind = Math.min(covered - extent - 2, headSize(message.flight()) + 4 + extent);
    return Pen.ahead(message.tip(), angle, -behind);
  }

  private static Set<Integer> link(Placed message) {
    return Set.copyOf(List.of(message.flight().arrow().from(), message.flight().arrow().to()));
  }

  private int ink(Flight flight) {
    return pen.theme.faint(palette.arrow(flight.arrow()), flight.routine() ? 0.7 : 1);
  }

  private void arrow(Placed message) {
    Flight flight = message.flight();
    if (flight.arrow().loopback()) {
      return;
    }
    double size = headSize(flight);
    double angle = message.from().angleTo(message.tip());
    Point neck = Pen.ahead(message.tip(), angle, -size);

    double dash = flight.isWaiting(now.micros()) ? 5 : 0;
    double width = flight.routine() || flight.isPast() ? 1.5 : 3;
    if (!message.start().equals(message.from())) {
      pen.line(message.start(), message.from(), width, dash, ink(flight));
    }
    pen.line(message.from(), neck, width, dash, ink(flight));
    if (!isCrossedOut(flight)) {
      pen.arrowhead(message.tip(), angle, size, ink(flight));
    }
  }

  private void label(Flight flight, Label label, boolean selected) {
    Theme theme = pen.theme;
    Box box = label.box();
    for (int number : numbers(flight)) {
      pen.number(
          number,
          new Point(box.x() + Pen.DISC, Pen.centre(box).y()),
          run.findingIndexes().contains(now.index()));
      box = new Box(box.x() + 2 * Pen.DISC, box.y(), box.width() - 2 * Pen.DISC, box.height());
    }
    double corner = box.height() / 2;
    if (selected) {
      pen.outline(box.grown(6), corner + 6, 3, theme.text());
    }
    int colour = ink(flight);
    int ink;
    if (flight.isPast()) {
      pen.fill(box, 2, colour);
      pen.fill(box.grown(-1), 1, theme.now());
      ink = theme.text();
    } else if (flight.routine() || isCrossedOut(flight)) {
      pen.outline(box, corner, 1, colour);
      ink = theme.second();
    } else if (flight.arrow().kind() == Arrow.Kind.REPLY) {
      pen.outline(box, corner, 2, colour);
      ink = theme.words(colour);
    } else {
      pen.fill(box, corner, colour);
      ink = Pen.inkOn(colour);
    }
    pen.text(label.text(), Pen.centre(box), font(flight), ink, Pen.CENTRE);
  }
}
