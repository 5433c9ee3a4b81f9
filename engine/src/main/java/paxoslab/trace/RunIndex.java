package paxoslab.trace;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.rules.Cause;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Restart;
import paxoslab.trace.TraceEvent.Send;

/**
 * Links a run's message events: which request an event belongs to, where it arrived, what the reply
 * was, and who received it. Invariants, explanations and diagrams all use this index, so they
 * agree.
 *
 * <p>It reads the run's own list, in which ids ascend, so it also works while the run continues.
 *
 * <pre>{@code
 * RunIndex run = new RunIndex(trace.events());
 * Optional<Send> asked = run.request(reply);
 * boolean heard = run.about(asked.get(), DeliverReply.class).findAny().isPresent();
 * }</pre>
 */
public class RunIndex {
  private final List<TraceEvent> events;

  /** By the id of a Send: the later events about its request, indexed lazily. */
  private final Map<Integer, List<TraceEvent>> followers = new HashMap<>();

  /** The number of events that {@link #followers} knows. */
  private int followed;

  /** Indexes these events; more may be appended later. */
  public RunIndex(List<TraceEvent> events) {
    this.events = events;
  }

  /** The position of the last event whose id is not above this one; -1 if there is none. */
  public final int atOrBefore(int id) {
    if (id < 0) {
      return -1;
    }
    int low = 0;
    int high = events.size() - 1;
    while (low <= high) {
      // In a trace from the simulator, ids equal positions, so the first probe succeeds.
      int middle = low <= id && id <= high ? id : (low + high) >>> 1;
      int there = events.get(middle).id();
      if (there == id) {
        return middle;
      } else if (there < id) {
        low = middle + 1;
      } else {
        high = middle - 1;
      }
    }
    return high;
  }

  /**
   * The id of the event at which a finding's line ran. That may be long before the violation shows,
   * as with a reply that wasn't saved before a crash.
   */
  public final int eventOfLine(Finding finding) {
    if (finding.blamed().isPresent()) {
      return finding.blamed().get().event();
    }
    // Older traces guess that event from the text, which is reliable only for lost state.
    boolean replayed = finding.origin().proved() || Cause.STATE_LOST.id().equals(finding.cause());
    if (replayed && finding.origin().event() != TraceEvent.NONE) {
      return finding.origin().event();
    }
    int node = event(finding.at()).map(TraceEvent::peer).orElse(TraceEvent.NONE);
    // The line of an unsaved reply may run again in the reply that contradicts it.
    int last = Cause.UNWRITTEN.id().equals(finding.cause()) ? finding.at() - 1 : finding.at();
    return Stream.concat(finding.evidence().stream(), Stream.of(finding.at()))
        .flatMap(id -> event(id).stream())
        .filter(ran -> ran.id() <= last && ran.peer() == node)
        .filter(ran -> ran.at() != null && ran.at().equals(finding.line()))
        .mapToInt(TraceEvent::id)
        .max()
        .orElse(finding.at());
  }

  /** The event with this id. */
  public final Optional<TraceEvent> event(int id) {
    int place = atOrBefore(id);
    return place >= 0 && events.get(place).id() == id
        ? Optional.of(events.get(place))
        : Optional.empty();
  }

  /**
   * The request that a message event is about; empty if it is about none, or its Send is missing.
   */
  public final Optional<Send> request(TraceEvent event) {
    if (event instanceof Send send) {
      return Optional.of(send);
    }
    Optional<TraceEvent> earlier = event(event instanceof Reply ? event.cause() : event.send());
    return earlier.isEmpty() ? Optional.empty() : request(earlier.get());
  }

  /** The reply that an event sends, delivers or drops; empty if it is about a request. */
  public final Optional<Reply> reply(TraceEvent event) {
    TraceEvent sent = event instanceof Reply ? event : event(event.send()).orElse(null);
    return sent instanceof Reply reply ? Optional.of(reply) : Optional.empty();
  }

  /** A request's later events of one type so far, in order. */
  public final <T extends TraceEvent> Stream<T> about(Send request, Class<T> type) {
    for (; followed < events.size(); followed++) {
      TraceEvent event = events.get(followed);
      Send its = event instanceof Send ? null : request(event).orElse(null);
      if (its != null) {
        followers.computeIfAbsent(its.id(), any -> new ArrayList<>(3)).add(event);
      }
    }
    return all(followers.getOrDefault(request.id(), List.of()), type);
  }

  /** The events of one type that come before this one, in order. */
  public final <T extends TraceEvent> Stream<T> before(int id, Class<T> type) {
    return all(events.subList(0, atOrBefore(id - 1) + 1), type);
  }

  /** The reply to a request that arrived at this event; empty if it has none yet. */
  public final Optional<Reply> answer(int arrival) {
    return event(arrival).flatMap(this::request).stream()
        .flatMap(send -> about(send, Reply.class))
        .filter(reply -> reply.cause() == arrival)
        .findFirst();
  }

  /** True if a peer that stops here starts again later: it has crashed, and wasn't killed. */
  public final boolean comesBack(TraceEvent stop) {
    return all(events.subList(atOrBefore(stop.id()) + 1, events.size()), Restart.class)
        .anyMatch(back -> back.peer() == stop.peer());
  }

  /** The events of one type, in order. */
  public static <T extends TraceEvent> Stream<T> all(List<TraceEvent> events, Class<T> type) {
    return events.stream().filter(type::isInstance).map(type::cast);
  }

  /** The line at which the largest number of these events happened; null if none has a line. */
  public static @Nullable String mostCommonLine(List<? extends TraceEvent> events) {
    return events.stream()
        .map(TraceEvent::at)
        .filter(Objects::nonNull)
        .collect(Collectors.groupingBy(at -> at, TreeMap::new, Collectors.counting()))
        .entrySet()
        .stream()
        .max(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey)
        .orElse(null);
  }
}
