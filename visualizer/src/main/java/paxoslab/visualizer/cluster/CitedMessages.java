package paxoslab.visualizer.cluster;

import java.util.ArrayList;
import java.util.List;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;

/**
 * The messages that a lecture's slide refers to. They are drawn with their labels even if they
 * arrived long ago, or go from a server to itself.
 *
 * @param events the indexes of the events that the slide points to
 * @param numberedCount how many of these events, from the first, get a number
 */
record CitedMessages(Timeline run, PlaybackMoment now, List<Integer> events, int numberedCount) {

  /** The cited messages, followed by the others that are in flight or end in the current step. */
  List<Flight> flights() {
    List<Flight> others = new ArrayList<>(RunAnimation.of(run).flights(now));
    others.removeIf(flight ->
        !flight.isInFlight(now)
            && !flight.endsUnreceived()
            && flight.arrow().end() < run.firstOfStep(now.index()));
    // The servers' state includes a message that has just arrived, so it must not seem in flight.
    others.replaceAll(flight ->
        flight.isInFlight(now) || flight.endsUnreceived()
            ? flight
            : Flight.past(flight.arrow()).withRoutine(flight.routine()));
    List<Flight> flights = new ArrayList<>();
    for (Arrow arrow :
        events.stream().flatMap(index -> run.arrows().at(index).stream()).distinct().toList()) {
      Flight flight = Flight.find(arrow, others);
      others.remove(flight);
      flights.add(flight.withRoutine(false));
    }
    // Omit earlier routine replies, which have no label and would be a puzzle on a still slide.
    others.removeIf(flight ->
        flight.routine()
            && flight.arrow().kind() == Arrow.Kind.REPLY
            && flight.arrow().start() != now.index());
    // Other messages would distract from the numbered ones.
    if (numberedCount == 0) {
      flights.addAll(deemphasizeDelayed(others, now));
    }
    return flights;
  }

  /**
   * Delayed messages pile up in the middle of their links, so they are drawn small, or not at all
   * if they never arrive.
   */
  static List<Flight> deemphasizeDelayed(List<Flight> flights, PlaybackMoment now) {
    return flights.stream()
        .filter(flight -> flight.arrow().end() >= 0 || !flight.isWaiting(now.micros()))
        .map(flight -> flight.withRoutine(flight.routine() || flight.isWaiting(now.micros())))
        .toList();
  }

  /**
   * Numbers the cited events. A message's number goes on its label; any other is drawn on its
   * node's rim, counterclockwise from the upper left.
   */
  void addNumbers(Ring ring, MessageMarks messages, Pen pen) {
    int[] discsByLane = new int[run.laneNames().size()];
    for (int i = 0; i < numberedCount; i++) {
      int lane = run.lane(events.get(i));
      Arrow arrow = run.arrows().at(events.get(i)).orElse(null);
      if (arrow != null) {
        messages.addNumber(arrow, i + 1);
      } else if (ring.hasNode(lane)) {
        double angle =
            -0.82 * Math.PI - 2.2 * Pen.NUMBER_RADIUS * discsByLane[lane]++ / ring.radius(lane);
        Point rim = Pen.ahead(ring.centreOf(lane), angle, ring.radius(lane) + 6);
        Box box = ring.moveInside(Box.around(rim, 2 * Pen.NUMBER_RADIUS, 2 * Pen.NUMBER_RADIUS));
        ring.reserve(box);
        pen.number(i + 1, box.centre(), run.findingIndexes().contains(now.index()));
      }
    }
  }
}
