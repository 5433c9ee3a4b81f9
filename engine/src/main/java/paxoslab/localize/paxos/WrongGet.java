package paxoslab.localize.paxos;

import java.util.List;
import java.util.Optional;
import paxoslab.api.GetReply;
import paxoslab.check.store.StoreChecks;
import paxoslab.history.ClientLog;
import paxoslab.history.ClientOperation;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent.Reply;

/**
 * A get with a wrong result, and the operations that explain it.
 *
 * @param allOperations the clients' operations
 * @param reply the server's reply that carried the value
 */
record WrongGet(
    ClientOperation operation,
    List<ClientOperation> allOperations,
    ChosenOperations chosen,
    Reply reply) {
  /** The get that a violation is about, if any. */
  static Optional<WrongGet> find(Finding finding, Trace trace) {
    List<ClientOperation> all = ClientLog.operationsIn(trace.events());
    return all.stream()
        .filter(operation -> operation.isComplete() && operation.result().id() == finding.at())
        .filter(StoreChecks::isRead)
        .findFirst()
        .flatMap(
            get ->
                Optional.ofNullable(StoreChecks.completingReply(get))
                    .map(
                        answer ->
                            new WrongGet(
                                get, all, new ChosenOperations(get, all, trace.events()), answer)));
  }

  String key() {
    return StoreChecks.key(operation);
  }

  String returned() {
    return ((GetReply) reply.msg()).value();
  }
}
