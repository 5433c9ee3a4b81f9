package paxoslab.sim;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import paxoslab.host.Effect;
import paxoslab.host.Stimulus;

/** Tracks each client's pending operation, and records its call and result in the trace. */
final class PendingClientCalls {
  private final Journal journal;
  private final Map<Integer, Stimulus.Invoke> pendingByClient = new HashMap<>();
  private Consumer<Completion> listener = _ -> {};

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
    return journal.writeCall(client, operation).id();
  }

  void recordResult(int client, Effect.Completed completion, int cause) {
    Stimulus.Invoke operation =
        Objects.requireNonNull(pendingByClient.remove(client), "one thing at a time");
    journal.writeResult(client, operation, completion, cause);
    listener.accept(new Completion(client, completion.value()));
  }
}
