package paxoslab.history;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Invoke;
import paxoslab.trace.TraceEvent.Return;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.Messages;

/** Collects the operations of a run's clients, with the requests that each of them caused. */
public final class ClientLog {
  private final RunIndex run;
  private final List<ClientOperation> operations = new ArrayList<>();

  /** By client: the operation that is in progress. */
  private final Map<Integer, ClientOperation> pendingByClient = new HashMap<>();

  ClientLog(RunIndex run) {
    this.run = run;
  }

  /** The operations of a recorded run, in the order of their calls. */
  public static List<ClientOperation> operationsIn(List<TraceEvent> events) {
    ClientLog log = new ClientLog(new RunIndex(events));
    events.forEach(log::on);
    return log.all();
  }

  /** Adds an event; returns the operation that it completes, or null. */
  @Nullable ClientOperation on(TraceEvent event) {
    if (event instanceof Invoke call) {
      ClientOperation operation = new ClientOperation(call, run);
      pendingByClient.put(call.peer(), operation);
      operations.add(operation);
    } else if (event instanceof Return result) {
      ClientOperation operation = pendingByClient.remove(result.peer());
      if (operation != null) {
        operation.result = result;
      }
      return operation;
    } else if (event instanceof Send send && Messages.isOfStore(send.msg())) {
      ClientOperation operation = pendingByClient.get(send.from());
      if (operation != null) {
        operation.sends.add(send);
      }
    }
    return null;
  }

  /** All operations in the order of their calls. */
  List<ClientOperation> all() {
    return Collections.unmodifiableList(operations);
  }
}
