package paxoslab.visualizer.playback;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.RandomAccess;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Arrow.Kind;
import paxoslab.visualizer.playback.Arrow.Outcome;

/**
 * The arrows of all messages in a run, in order of departure. Events are identified by their index
 * in the {@link Timeline}.
 */
public final class Arrows extends AbstractList<Arrow> implements RandomAccess {
  private final Timeline timeline;
  private final List<Arrow> all = new ArrayList<>();

  /** For each event and for the run's end, the number of arrows that have left before it. */
  private final int[] earlierCounts;

  /**
   * Lets {@link #crossing} skip the arrows that have already ended. For each arrow that ends later
   * than all arrows before it, this maps its last event to its position in the list.
   */
  private final NavigableMap<Integer, Integer> positionByEnd = new TreeMap<>();

  /** Pairs each message's departure with its arrival or loss. Duplicates end in FIFO order. */
  Arrows(Timeline timeline) {
    this.timeline = timeline;
    // By the index of their departure, the number of a message's copies, and of those that have
    // ended.
    int[] copies = new int[timeline.size()];
    int[] ended = new int[timeline.size()];
    for (int i = 0; i < timeline.size(); i++) {
      TraceEvent event = timeline.event(i);
      int start = timeline.sent(i);
      if (timeline.carries(i) != null) {
        copies[i] = 1;
      } else if (event instanceof TraceEvent.Duplicate && timeline.carries(start) != null) {
        copies[start]++;
      } else if (start >= 0
          && ended[start] < copies[start]
          && !(event instanceof TraceEvent.Timeout)) {
        all.add(arrow(start, i, outcome(i), /* copy= */ ended[start] > 0));
        ended[start]++;
      }
    }
    for (int start = 0; start < timeline.size(); start++) {
      for (int copy = ended[start]; copy < copies[start]; copy++) {
        all.add(arrow(start, /* end= */ -1, Outcome.IN_FLIGHT, /* copy= */ copy > 0));
      }
    }
    all.sort(Comparator.comparingInt(Arrow::start).thenComparing(Arrow::copy));
    earlierCounts = new int[timeline.size() + 1];
    all.forEach(arrow -> earlierCounts[arrow.start() + 1]++);
    for (int index = 0; index < timeline.size(); index++) {
      earlierCounts[index + 1] += earlierCounts[index];
    }
    int latest = -1;
    for (int i = 0; i < size(); i++) {
      if (lastEvent(get(i)) > latest) {
        latest = lastEvent(get(i));
        positionByEnd.put(latest, i);
      }
    }
  }

  private Arrow arrow(int start, int end, Outcome outcome, boolean copy) {
    TraceEvent event = timeline.event(start);
    Record message = Objects.requireNonNull(timeline.carries(start));
    Kind kind = event instanceof TraceEvent.Reply ? Kind.REPLY : Kind.REQUEST;
    boolean rejected = kind == Kind.REPLY && !Replies.isOk(message);
    int from = timeline.lane(start);
    int to = event instanceof TraceEvent.Send send ? send.to() : ((TraceEvent.Reply) event).to();
    return new Arrow(kind, Phase.of(message), rejected, from, to, start, end, outcome, copy);
  }

  private Outcome outcome(int end) {
    if (timeline.event(end) instanceof TraceEvent.Drop drop) {
      return switch (drop.why()) {
        case LOSS, PARTITION -> Outcome.LOST;
        case DEAD -> Outcome.UNHEARD;
        // The trace names the timeout first, but the reply would seem to have crossed a cut.
        case LATE -> isCutAt(end) ? Outcome.LOST : Outcome.UNHEARD;
      };
    }
    return Outcome.DELIVERED;
  }

  private boolean isCutAt(int end) {
    return timeline.event(timeline.sent(end)) instanceof TraceEvent.Reply reply
        && timeline.faultsAfter(end).drops(reply.from(), reply.to(), /* isRequest= */ false);
  }

  /** A message that never ends counts as ending where it leaves. */
  private static int lastEvent(Arrow arrow) {
    return Math.max(arrow.start(), arrow.end());
  }

  @Override
  public int size() {
    return all.size();
  }

  @Override
  public Arrow get(int i) {
    return all.get(i);
  }

  /**
   * The arrows that leave at or before event {@code last} and end at or after {@code first}, in
   * order. An arrow that never ends counts as ending where it leaves.
   */
  public List<Arrow> crossing(int first, int last) {
    var firstCandidate = positionByEnd.ceilingEntry(first);
    return all.subList(firstCandidate == null ? size() : firstCandidate.getValue(), size()).stream()
        .takeWhile(arrow -> arrow.start() <= last)
        .filter(arrow -> lastEvent(arrow) >= first)
        .toList();
  }

  /** The arrows that leave at an event: a message and its duplicates. */
  public Stream<Arrow> leaving(int index) {
    return index < 0 || index >= timeline.size()
        ? Stream.empty()
        : all.subList(earlierCounts[index], earlierCounts[index + 1]).stream();
  }

  /** The arrows that arrive or are lost at an event. */
  public Stream<Arrow> ending(int index) {
    return crossing(index, index).stream().filter(arrow -> arrow.end() == index);
  }

  /** The indexes of the start and end events of the matching arrows. */
  public BitSet events(Predicate<Arrow> filter) {
    BitSet events = new BitSet();
    all.stream().filter(filter).forEach(arrow -> arrow.addTo(events));
    return events;
  }

  /** Like {@link #events}, for the matching requests and the replies to those that arrive. */
  public BitSet withReplies(Predicate<Arrow> requests) {
    BitSet events = events(requests);
    events.or(events(arrow -> arrow.kind() == Kind.REPLY && arrow.follows(events, timeline)));
    return events;
  }

  /** The message that leaves, arrives or is lost at an event. */
  public Optional<Arrow> at(int index) {
    return leaving(index).findFirst().or(() -> ending(index).findFirst());
  }
}
