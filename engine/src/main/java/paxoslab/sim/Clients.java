package paxoslab.sim;

import static paxoslab.trace.TraceEvent.NONE;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import paxoslab.host.Effect;
import paxoslab.host.Stimulus;
import paxoslab.trace.TraceEvent;

/** Tracks each client's pending operation, and records its call and result in the trace. */
final class Clients {
  private final Journal journal;
  private final Map<Integer, Stimulus.Invoke> open = new HashMap<>();
  private Consumer<Completion> listener = completion -> {};

  Clients(Journal journal) {
    this.journal = journal;
  }

  /** Sets the listener that receives each completed operation while the world runs. */
  void listen(Consumer<Completion> next) {
    listener = next;
  }

  /** Records that a client begins an operation; returns the event's id. */
  int asked(int client, Stimulus.Invoke what) {
    Stimulus.Invoke before = open.put(client, what);
    if (before != null) {
      throw new IllegalStateException("a client does one thing at a time");
    }
    TraceEvent call =
        journal.write(
            (id, t) ->
                new TraceEvent.Call(
                    id, t, client, what.op(), what.call(), what.value(), what.key(), NONE));
    return call.id();
  }

  void completed(int client, Effect.Completed done, int cause) {
    Stimulus.Invoke what = Objects.requireNonNull(open.remove(client), "one thing at a time");
    journal.write(
        (id, t) ->
            TraceEvent.Result.ofStore(id, t, client, what.op(), what.call(), done.value(), cause));
    listener.accept(new Completion(client, done.call(), done.value()));
  }
}
