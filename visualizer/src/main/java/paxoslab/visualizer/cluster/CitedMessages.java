package paxoslab.visualizer.cluster;

import java.util.ArrayList;
import java.util.List;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;

/**
 * The messages that a slide is about. They are drawn with their labels even if they arrived long
 * ago, or go from a server to itself.
 *
 * @param events the indexes of the events that the slide points to
 * @param numbered how many of the events get a number
 */
record CitedMessages(Timeline run, Moment now, List<Integer> events, int numbered) {

  /** The cited messages, followed by the others that are in flight or end in the current step. */
  List<Flight> flights() {
    List<Flight> others = new ArrayList<>(Motion.of(run).flights(now));
    others.removeIf(
        it -> !it.isInFlight(now) && !it.dies() && it.arrow().end() < run.firstOfStep(now.index()));
    // The servers' state includes a message that has just arrived, so it must not seem in flight.
    others.replaceAll(
        it ->
            it.isInFlight(now) || it.dies()
                ? it
                : Flight.past(it.arrow()).withRoutine(it.routine()));
    List<Flight> flights = new ArrayList<>();
    for (Arrow arrow :
        events.stream().flatMap(index -> run.arrows().at(index).stream()).distinct().toList()) {
      Flight flight =
          others.stream()
              .filter(it -> it.arrow().equals(arrow))
              .findAny()
              .orElse(Flight.past(arrow));
      others.remove(flight);
      flights.add(flight.withRoutine(false));
    }
    // A routine reply has no label, and a still picture can't explain it.
    others.removeIf(
        it ->
            it.routine()
                && it.arrow().kind() == Arrow.Kind.REPLY
                && it.arrow().start() != now.index());
    // Other messages would distract from the numbered ones.
    if (numbered == 0) {
      flights.addAll(quietIfDelayed(others, now));
    }
    return flights;
  }

  /**
   * Delayed messages pile up in the middle of their links, so they are drawn small, or not at all
   * if they never arrive.
   */
  static List<Flight> quietIfDelayed(List<Flight> flights, Moment now) {
    return flights.stream()
        .filter(it -> it.arrow().end() >= 0 || !it.isWaiting(now.micros()))
        .map(it -> it.withRoutine(it.routine() || it.isWaiting(now.micros())))
        .toList();
  }

  /** Gives the numbers to the messages, and draws those of other events at their nodes. */
  void number(Ring ring, MessageMarks messages, Pen pen) {
    int[] discs = new int[run.laneNames().size()];
    for (int i = 0; i < numbered; i++) {
      int lane = run.lane(events.get(i));
      Arrow arrow = run.arrows().at(events.get(i)).orElse(null);
      if (arrow != null) {
        messages.number(arrow, i + 1);
      } else if (ring.has(lane)) {
        double angle = -0.82 * Math.PI - 2.2 * Pen.DISC * discs[lane]++ / ring.radius(lane);
        Point rim = Pen.ahead(ring.place(lane), angle, ring.radius(lane) + 6);
        Box box = ring.inside(Box.around(rim, 2 * Pen.DISC, 2 * Pen.DISC));
        ring.reserve(box);
        pen.number(i + 1, Pen.centre(box), run.findingIndexes().contains(now.index()));
      }
    }
  }
}
