package paxoslab.visualizer.drawing.layout;

import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.Vote;

/**
 * The arrows and event symbols that one or more steps of a replay add to a diagram.
 *
 * @param points the indexes of the events that have a symbol
 * @param votes the votes that a caption is about, which may be those of an earlier page
 */
public record Layer(List<Arrow> arrows, List<Integer> points, List<Vote> votes) {
  public static final Layer EMPTY = new Layer(List.of(), List.of());

  public Layer(List<Arrow> arrows, List<Integer> points) {
    this(arrows, points, List.of());
  }

  public Layer and(Layer other) {
    return new Layer(
        Stream.concat(arrows.stream(), other.arrows.stream()).distinct().toList(),
        Stream.concat(points.stream(), other.points.stream()).distinct().toList(),
        Stream.concat(votes.stream(), other.votes.stream()).distinct().toList());
  }

  /** The indexes of the points and of both ends of the arrows. */
  public BitSet events() {
    return eventsFrom(0);
  }

  /** The same without the departures before an event, which lie beyond a page's edge. */
  public BitSet eventsFrom(int first) {
    BitSet events = new BitSet();
    for (Arrow arrow : arrows) {
      arrow.addTo(events);
      events.set(arrow.start(), arrow.start() >= first);
    }
    points.forEach(events::set);
    return events;
  }

  public Set<Integer> lanes(Timeline run) {
    Set<Integer> lanes = new TreeSet<>();
    points.forEach(index -> lanes.add(run.lane(index)));
    arrows.forEach(arrow -> lanes.addAll(List.of(arrow.from(), arrow.to())));
    lanes.remove(TraceEvent.NONE);
    return lanes;
  }
}
