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
final class PendingClientCalls {
  private final Journal journal;
  private final Map<Integer, Stimulus.Invoke> pendingByClient = new HashMap<>();
  private Consumer<Completion> listener = completion -> {};

  PendingClientCalls(Journal journal) {
    this.journal = journal;
  }

  /** Sets the listener that receives each completed operation while the world runs. */
  void listen(Consumer<Completion> newListener) {
    listener = newListener;
  }

  /** Records that a client begins an operation; returns the event's id. */
  int recordCall(int client, Stimulus.Invoke operation) {
    Stimulus.Invoke previous = pendingByClient.put(client, operation);
    if (previous != null) {
      throw new IllegalStateException("a client does one thing at a time");
    }
    TraceEvent call =
        journal.write(
            (id, t) ->
                new TraceEvent.Call(
                    id,
                    t,
                    client,
                    operation.op(),
                    operation.call(),
                    operation.value(),
                    operation.key(),
                    NONE));
    return call.id();
  }

  void recordResult(int client, Effect.Completed completion, int cause) {
    Stimulus.Invoke operation =
        Objects.requireNonNull(pendingByClient.remove(client), "one thing at a time");
    journal.write(
        (id, t) ->
            TraceEvent.Result.ofStore(
                id, t, client, operation.op(), operation.call(), completion.value(), cause));
    listener.accept(new Completion(client, completion.value()));
  }
}
