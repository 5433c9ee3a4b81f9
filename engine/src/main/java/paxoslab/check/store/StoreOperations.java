package paxoslab.check.store;

import org.jspecify.annotations.Nullable;
import paxoslab.api.KvResult;
import paxoslab.history.ClientOperation;
import paxoslab.history.KeyValueStore;
import paxoslab.history.KeyValueStore.Op;
import paxoslab.history.Operation;
import paxoslab.trace.Header;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.wire.Messages;
import paxoslab.wire.Value;

/** Reads a client's operation as a get, put or append of part B's store. */
public final class StoreOperations {
  private StoreOperations() {}

  /** Converts an operation for the linearizability check, as it stood at the given event. */
  static Operation historyEntry(Header header, ClientOperation operation, int event) {
    boolean isPending = !operation.isCompleteBy(event);
    int clientIndex = operation.call().peer() - header.peers();
    return KeyValueStore.operation(
            clientIndex,
            kindOf(operation),
            key(operation),
            isRead(operation) && isPending ? null : stringValue(operation),
            operation.call().t(),
            isPending ? Operation.PENDING : operation.result().t())
        .withEventPositions(operation.call(), isPending ? null : operation.result());
  }

  private static Op kindOf(ClientOperation operation) {
    if (isRead(operation)) {
      return Op.GET;
    }
    return isAppend(operation) ? Op.APPEND : Op.PUT;
  }

  public static boolean isRead(ClientOperation operation) {
    return operation.call().op().equals("get");
  }

  public static boolean isAppend(ClientOperation operation) {
    return operation.call().op().equals("append");
  }

  public static String key(ClientOperation operation) {
    return operation.call().key();
  }

  /** The string that was written or read; "" if there was none. */
  public static String stringValue(ClientOperation operation) {
    boolean read = isRead(operation) && operation.isComplete();
    Value value = read ? operation.result().value() : operation.call().value();
    return value instanceof Value.Text text ? text.text() : "";
  }

  static boolean isDoneReply(Reply reply) {
    return Messages.result(reply.msg()) == KvResult.DONE;
  }

  /** The reply that completed an operation, or null. */
  public static @Nullable Reply completingReply(ClientOperation operation) {
    return operation.receivedReplies().stream()
        .filter(StoreOperations::isDoneReply)
        .findFirst()
        .orElse(null);
  }
}
