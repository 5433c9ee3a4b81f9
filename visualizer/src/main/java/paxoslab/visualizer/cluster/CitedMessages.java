package paxoslab.visualizer.cluster;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import paxoslab.visualizer.drawing.Palette;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.Protocol;

/**
 * The messages that a slide is about. They are drawn with their labels even if they arrived long
 * ago, or go from a server to itself.
 *
 * @param events the indexes of the events that the slide points to
 */
record CitedMessages(Timeline run, Moment now, List<Integer> events) {
  /** How far the last cited message on a link has got, the one before it, and any earlier one. */
  private static final double[] SHARES = {0.9, 0.45, 0.05};

  /** Any duration will do for a message that stands still. */
  private static final double CROSSING = 1_000;

  private static final double PILL = 26;
  private static final double DISC = 14;

  /** The message that leaves, arrives or is lost at an event. */
  private Optional<Arrow> messageAt(int index) {
    return run.arrows().leaving(index).findFirst().or(() -> run.arrows().ending(index).findFirst());
  }

  private List<Arrow> messages() {
    return events.stream().flatMap(index -> messageAt(index).stream()).distinct().toList();
  }

  /** The cited messages, followed by the others among those in flight. */
  List<Flight> before(List<Flight> inFlight) {
    List<Flight> flights = new ArrayList<>();
    List<Flight> others = new ArrayList<>(inFlight);
    List<Arrow> later = new ArrayList<>(messages());
    while (!later.isEmpty()) {
      Arrow arrow = later.remove(0);
      Flight moving = others.stream().filter(it -> it.arrow().equals(arrow)).findAny().orElse(null);
      if (moving != null) {
        others.remove(moving);
        flights.add(moving.withRoutine(false));
      } else if (!arrow.loopback()) {
        long ahead =
            later.stream().filter(it -> it.from() == arrow.from() && it.to() == arrow.to()).count();
        double share =
            SHARES[(int) Math.min(ahead, SHARES.length - 1)] * (arrow.isLost() ? 0.55 : 1);
        double start = now.micros() - share * CROSSING;
        flights.add(new Flight(arrow, start, now.micros(), CROSSING, false));
      }
    }
    for (Flight other : others) {
      // Delayed messages pile up in the middle of their links, so they are drawn small.
      flights.add(other.withRoutine(other.routine() || other.isWaiting(now.micros())));
    }
    return flights;
  }

  /**
   * Draws the messages that servers send to themselves, and the numbers of the first events.
   *
   * @param numbered how many of the events get a number
   */
  void draw(Ring ring, MessageMarks messages, Pen pen, int numbered) {
    int[] rows = new int[run.laneNames().size()];
    Map<Arrow, Point> loopbacks = new HashMap<>();
    for (Arrow arrow : messages()) {
      if (arrow.loopback() && ring.has(arrow.from())) {
        loopbacks.put(arrow, loopback(arrow, rows[arrow.from()]++, ring, pen));
      }
    }
    Map<Point, Integer> taken = new HashMap<>();
    for (int i = 0; i < numbered; i++) {
      int lane = run.lane(events.get(i));
      Arrow arrow = messageAt(events.get(i)).orElse(null);
      Point at = arrow == null ? null : messages.beside(arrow).orElse(loopbacks.get(arrow));
      if (at == null && ring.has(lane)) {
        at = Pen.ahead(ring.place(lane), -0.8 * Math.PI, ring.radius(lane) + 8);
      }
      if (at != null) {
        Point centre = at.plus(-2 * DISC * (taken.merge(at, 1, Integer::sum) - 1), 0);
        pen.disc(centre, DISC, pen.theme.text());
        pen.text("" + (i + 1), centre, new Font(18, true), pen.theme.ground(), Pen.CENTRE);
      }
    }
  }

  /** Draws a label beside its server, and returns the place for its number. */
  private Point loopback(Arrow arrow, int row, Ring ring, Pen pen) {
    String text = "to itself: " + Protocol.of(run).label(arrow).text();
    double width = pen.width(text, Pen.LABEL) + 18;
    Point server = ring.place(arrow.from());
    double gap = ring.radius(arrow.from()) + 2 * DISC + 4;
    boolean fits = server.x() + gap + width <= ring.area.right();
    double x = fits ? server.x() + gap : server.x() - gap - width;
    Box box = new Box(x, server.y() - 1.5 * PILL + row * (PILL + 4), width, PILL);
    int colour = new Palette(run, pen.theme).arrow(arrow);
    int ink = Pen.inkOn(colour);
    if (arrow.kind() == Arrow.Kind.REPLY) {
      pen.outline(box, PILL / 2, 2, colour);
      ink = pen.theme.words(colour);
    } else {
      pen.fill(box, PILL / 2, colour);
    }
    pen.text(text, new Point(x + width / 2, box.y() + PILL / 2), Pen.LABEL, ink, Pen.CENTRE);
    return new Point(x - 10, box.y() + PILL / 2);
  }
}
