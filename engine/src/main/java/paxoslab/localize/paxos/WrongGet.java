package paxoslab.localize.paxos;

import java.util.Optional;
import paxoslab.api.GetReply;
import paxoslab.check.store.StoreOperationIndex;
import paxoslab.check.store.StoreOperations;
import paxoslab.history.ClientOperation;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent.Reply;

/**
 * A get with a wrong result.
 *
 * @param store the run's operations and their instances
 * @param reply the server's reply that carried the value
 */
record WrongGet(ClientOperation operation, StoreOperationIndex store, Reply reply) {
  /** The get that a violation is about, if any. */
  static Optional<WrongGet> find(Finding finding, Trace trace) {
    StoreOperationIndex store = StoreOperationIndex.of(trace.header(), trace.events());
    return store.operations().stream()
        .filter(operation -> operation.isComplete() && operation.result().id() == finding.at())
        .filter(StoreOperations::isRead)
        .findFirst()
        .flatMap(get ->
            Optional.ofNullable(StoreOperations.completingReply(get))
                .map(answer -> new WrongGet(get, store, answer)));
  }

  String key() {
    return StoreOperations.key(operation);
  }

  String returned() {
    return ((GetReply) reply.msg()).value();
  }
}
