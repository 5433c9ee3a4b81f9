package paxoslab.scenario;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import paxoslab.sim.World;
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
  /** A test waits for a scripted request until its timeout, and then perhaps a little longer. */
  private static final long EXCHANGE_MICROS = 2 * Header.RPC_TIMEOUT_MICROS;

  private final List<TraceEvent> events;
  private final RunIndex index;

  /** Searched only on failure, because tests poll. */
  private Predicate<TraceEvent> read = any -> false;

  /** The number of events at the read, which says nothing about later ones. */
  private int readAt;

  /** The first event of a scripted exchange, if that came after the last read; else NONE. */
  private int exchange = TraceEvent.NONE;

  LastRead(List<TraceEvent> events) {
    this.events = events;
    this.index = new RunIndex(events);
  }

  /** Records that the test has read the latest matching event. */
  public void is(Predicate<TraceEvent> matches) {
    read = matches;
    readAt = events.size();
    exchange = TraceEvent.NONE;
  }

  /** Records that the test has read something other than an event, or has found nothing. */
  public void isNothing() {
    is(any -> false);
  }

  /** A scripted node is about to send a request, and the test will look at its outcome. */
  public void isNextExchange() {
    isNothing();
    exchange = events.size();
  }

  /** Adds the event last read and its line to a failed expectation, if student code caused it. */
  public Finding addedTo(Finding failed, World world) {
    if (failed.kind() != Finding.Kind.EXPECTATION || !failed.evidence().isEmpty()) {
      return failed;
    }
    return (exchange == TraceEvent.NONE ? latest() : outcome(world.now()))
        .map(event -> index.reply(event).map(TraceEvent.class::cast).orElse(event))
        .filter(event -> !world.isPlayed(event.peer()))
        .map(event -> failed.at(event.id(), event.peer()).shownBy(List.of(event.id()), event.at()))
        .orElse(failed);
  }

  private Optional<TraceEvent> latest() {
    for (int i = readAt == events.size() ? readAt - 1 : -1; i >= 0; i--) {
      if (read.test(events.get(i))) {
        return Optional.of(events.get(i));
      }
    }
    return Optional.empty();
  }

  /** The reply to the scripted request; without one, the request's arrival. */
  private Optional<TraceEvent> outcome(long now) {
    if (exchange >= events.size()
        || !(events.get(exchange) instanceof TraceEvent.Send request)
        || now - request.t() > EXCHANGE_MICROS) {
      return Optional.empty();
    }
    Optional<TraceEvent> reply = index.about(request, Reply.class).findFirst().map(it -> it);
    return reply.or(() -> index.about(request, Deliver.class).findFirst());
  }
}
