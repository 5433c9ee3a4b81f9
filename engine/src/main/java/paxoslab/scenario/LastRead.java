package paxoslab.scenario;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import paxoslab.sim.World;
import paxoslab.topology.ActiveFaults;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Deliver;
import paxoslab.trace.TraceEvent.Reply;

/**
 * Remembers the event that a test read last, as the evidence if its next expectation fails. A test
 * passes only a boolean to {@code expect}, so the methods that read the run record the event here.
 */
public final class LastRead {
  /** A request that a scripted node sent longer ago than this is no longer used as evidence. */
  private static final long MAX_EXCHANGE_MICROS = 2 * Header.RPC_TIMEOUT_MICROS;

  private final List<TraceEvent> events;
  private final RunIndex index;

  /** Identifies the event. It is looked up only after a failure, because tests read very often. */
  private Predicate<TraceEvent> matchesReadEvent = _ -> false;

  /** The run's length at the read. The read is outdated once the run has more events. */
  private int eventCountAtRead;

  /** The id of the request that a scripted node has sent since the last read, or NONE. */
  private int scriptedRequest = TraceEvent.NONE;

  LastRead(List<TraceEvent> events) {
    this.events = events;
    this.index = new RunIndex(events);
  }

  /** Records that the test has read the latest matching event. */
  public void recordRead(Predicate<TraceEvent> matches) {
    matchesReadEvent = matches;
    eventCountAtRead = events.size();
    scriptedRequest = TraceEvent.NONE;
  }

  /** Records that the test has read something other than an event, or has found nothing. */
  public void clear() {
    recordRead(_ -> false);
  }

  /** Records that a scripted node is about to send a request, whose outcome the test will check. */
  public void recordScriptedRequest() {
    clear();
    scriptedRequest = events.size();
  }

  /** Adds the event last read and its line to a failed expectation, if student code caused it. */
  public Finding addEvidenceTo(Finding failed, World world) {
    if (failed.kind() != Finding.Kind.EXPECTATION || !failed.evidence().isEmpty()) {
      return failed;
    }
    return (scriptedRequest == TraceEvent.NONE ? findReadEvent() : findExchangeOutcome(world.now()))
        .map(event -> index.reply(event).map(TraceEvent.class::cast).orElse(event))
        .filter(event -> !world.isPlayed(event.peer()))
        .map(event ->
            failed
                .at(placeOf(failed, event), event.peer())
                .shownBy(List.of(event.id()), event.at()))
        .orElse(failed);
  }

  /**
   * The event at which a failed expectation is reported. A wrong message or write is reported where
   * it happened, unless the network has changed since. A peer's state is wrong when the test asks.
   */
  private int placeOf(Finding failed, TraceEvent read) {
    List<TraceEvent> since = events.subList(read.id(), events.size());
    boolean isState = read instanceof TraceEvent.PeerAnswer;
    boolean isOutdated =
        since.stream().anyMatch(ActiveFaults::isNetworkEvent)
            || (isState && since.getLast().t() > read.t());
    return isOutdated ? failed.at() : read.id();
  }

  private Optional<TraceEvent> findReadEvent() {
    if (eventCountAtRead != events.size()) {
      return Optional.empty();
    }
    for (int i = eventCountAtRead - 1; i >= 0; i--) {
      if (matchesReadEvent.test(events.get(i))) {
        return Optional.of(events.get(i));
      }
    }
    return Optional.empty();
  }

  /** The reply to the scripted request; without one, the request's arrival. */
  private Optional<TraceEvent> findExchangeOutcome(long now) {
    if (scriptedRequest >= events.size()
        || !(events.get(scriptedRequest) instanceof TraceEvent.Send request)
        || now - request.t() > MAX_EXCHANGE_MICROS) {
      return Optional.empty();
    }
    Optional<TraceEvent> reply =
        index.eventsOfRequest(request, Reply.class).findFirst().map(TraceEvent.class::cast);
    return reply.or(() -> index.eventsOfRequest(request, Deliver.class).findFirst());
  }
}
