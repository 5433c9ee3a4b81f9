package paxoslab.trace;

import java.util.ArrayList;
import java.util.Comparator;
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
import paxoslab.wire.Location;

/**
 * Links a run's message events: which request an event belongs to, where it arrived, what the reply
 * was, and who received it. Invariants, explanations and diagrams all use this index, so they
 * agree.
 *
 * <p>The index doesn't copy the list of events, so it also works while the run appends to it. The
 * list must have all events from the run's beginning, so that an event's id is its position. {@link
 * PartialRunIndex} takes a selection.
 *
 * <pre>{@code
 * RunIndex run = new RunIndex(trace.events());
 * Send request = run.request(reply).orElseThrow();
 * boolean replyArrived = run.eventsOfRequest(request, DeliverReply.class).findAny().isPresent();
 * }</pre>
 */
public class RunIndex {
  private final List<TraceEvent> events;

  /**
   * The deliveries, replies and other later events of each request, by the id of its Send. It is
   * filled lazily.
   */
  private final Map<Integer, List<TraceEvent>> eventsByRequest = new HashMap<>();

  /** The number of events that have been entered into {@link #eventsByRequest}. */
  private int indexedEvents;

  /** The events other than timers among the first {@link #sortedOutEvents}. It is filled lazily. */
  private final List<TraceEvent> withoutTimers = new ArrayList<>();

  private int sortedOutEvents;

  /** Indexes these events; more may be appended later. */
  public RunIndex(List<TraceEvent> events) {
    this.events = events;
  }

  /**
   * Returns the id of the event at which the source line that is blamed for a violation ran. That
   * may be long before the violation is detected, as when a node replies without saving its state
   * and crashes later.
   */
  public final int eventOfBlamedLine(Finding finding) {
    if (finding.blamed().isPresent()) {
      return finding.blamed().get().event();
    }
    // Without a proof, the event may be guessed from the text, which works only for lost state.
    boolean isOriginReliable = finding.origin().proved() || finding.hasCause(Cause.STATE_LOST);
    if (isOriginReliable && finding.origin().event() != TraceEvent.NONE) {
      return finding.origin().event();
    }
    return lastEvidenceAtBlamedLine(finding);
  }

  /**
   * Returns the id of the last event in a violation's evidence at which the violating node ran the
   * blamed line, or else the id of the violating event.
   */
  private int lastEvidenceAtBlamedLine(Finding finding) {
    int node = event(finding.at()).map(TraceEvent::peer).orElse(TraceEvent.NONE);
    // If a node replied without saving its state, that earlier reply is to blame. The violating
    // reply may come from the same line, so it is excluded.
    int maxId = finding.hasCause(Cause.UNWRITTEN) ? finding.at() - 1 : finding.at();
    return Stream.concat(finding.evidence().stream(), Stream.of(finding.at()))
        .flatMap(id -> event(id).stream())
        .filter(event -> event.id() <= maxId && event.peer() == node)
        .filter(event -> event.at() != null && event.at().equals(finding.line()))
        .mapToInt(TraceEvent::id)
        .max()
        .orElse(finding.at());
  }

  /** The event with this id; empty for {@link TraceEvent#NONE} and after the last event. */
  public Optional<TraceEvent> event(int id) {
    if (id < 0 || id >= events.size()) {
      return Optional.empty();
    }
    TraceEvent event = events.get(id);
    if (event.id() != id) {
      throw new IllegalStateException("event " + event.id() + " is at position " + id);
    }
    return Optional.of(event);
  }

  /**
   * Returns the request to which an event belongs, such as the request that a reply answers. The
   * result is empty if the event concerns no message, or the request's Send is missing.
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

  /**
   * Returns the events of one type that belong to a request, such as its deliveries or replies, in
   * order.
   */
  public final <T extends TraceEvent> Stream<T> eventsOfRequest(Send request, Class<T> type) {
    for (; indexedEvents < events.size(); indexedEvents++) {
      TraceEvent event = events.get(indexedEvents);
      Send send = event instanceof Send ? null : request(event).orElse(null);
      if (send != null) {
        eventsByRequest.computeIfAbsent(send.id(), _ -> new ArrayList<>(3)).add(event);
      }
    }
    return eventsOfType(eventsByRequest.getOrDefault(request.id(), List.of()), type);
  }

  /** The events of one type that come before this one, in order. */
  public final <T extends TraceEvent> Stream<T> eventsBefore(int id, Class<T> type) {
    return events.stream()
        .takeWhile(event -> event.id() < id)
        .filter(type::isInstance)
        .map(type::cast);
  }

  /** A node's events, without the timers, of which a stalled run may have millions. */
  public final Stream<TraceEvent> eventsWithoutTimers(int node) {
    for (; sortedOutEvents < events.size(); sortedOutEvents++) {
      TraceEvent event = events.get(sortedOutEvents);
      if (!(event instanceof TraceEvent.Timer)) {
        withoutTimers.add(event);
      }
    }
    return withoutTimers.stream().filter(event -> event.peer() == node);
  }

  /**
   * Returns the reply to the request that was delivered at this event; empty if there is none yet.
   */
  public final Optional<Reply> replyToDelivery(int deliveryId) {
    return event(deliveryId).flatMap(this::request).stream()
        .flatMap(send -> eventsOfRequest(send, Reply.class))
        .filter(reply -> reply.cause() == deliveryId)
        .findFirst();
  }

  /** True if the peer that stops at this event restarts later in the run. */
  public final boolean restartsLater(TraceEvent crash) {
    return events.reversed().stream()
        .takeWhile(event -> event.id() > crash.id())
        .anyMatch(event -> event instanceof Restart && event.peer() == crash.peer());
  }

  /** The events of one type, in order. */
  public static <T extends TraceEvent> Stream<T> eventsOfType(
      List<TraceEvent> events, Class<T> type) {
    return events.stream().filter(type::isInstance).map(type::cast);
  }

  /** Returns the source line at which most of these events happened, or null if none has a line. */
  public static @Nullable Location mostCommonLine(List<? extends TraceEvent> events) {
    Comparator<Location> byText = Comparator.comparing(Location::toString);
    return events.stream()
        .map(TraceEvent::at)
        .filter(Objects::nonNull)
        .collect(
            Collectors.groupingBy(at -> at, () -> new TreeMap<>(byText), Collectors.counting()))
        .entrySet()
        .stream()
        .max(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey)
        .orElse(null);
  }
}
