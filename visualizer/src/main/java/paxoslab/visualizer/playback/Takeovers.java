package paxoslab.visualizer.playback;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.trace.TraceEvent;

/** The messages from which a server that took charge has the state that it answers from. */
final class Takeovers {
  private Takeovers() {}

  /**
   * For each answer to a client among some events, where its server got the copies of an earlier
   * one in charge: the copy that was sent last, and the one that arrived last, which may be older.
   */
  static IntStream copies(Timeline timeline, Collection<Integer> events) {
    if (!timeline.table().heads().isEmpty()) {
      return IntStream.empty(); // What a server knows stands beside it.
    }
    return events.stream()
        .filter(i -> timeline.event(i) instanceof TraceEvent.Reply r && timeline.isClient(r.to()))
        .mapToInt(answer -> begin(timeline, answer))
        .flatMap(begin -> copies(timeline, begin));
  }

  /** The index at which the server of an event took charge; -1 if it never did. */
  private static int begin(Timeline timeline, int event) {
    int server = timeline.lane(event);
    return timeline
        .roles()
        .begins(timeline)
        .filter(i -> i <= event && timeline.lane(i) == server)
        .max()
        .orElse(-1);
  }

  private static IntStream copies(Timeline timeline, int begin) {
    List<Arrow> copies =
        timeline.arrows().stream()
            .filter(arrow -> arrow.kind() == Arrow.Kind.REQUEST && arrow.isHeard())
            .filter(arrow -> arrow.end() < begin && arrow.to() == timeline.lane(begin))
            .filter(arrow -> !arrow.loopback())
            .filter(arrow -> timeline.roles().at(arrow.start(), arrow.from()).leads())
            .toList();
    return Stream.of(Comparator.comparing(Arrow::start), Comparator.comparing(Arrow::end))
        .flatMap(order -> copies.stream().max(order).stream())
        .mapToInt(Arrow::end);
  }
}
