package paxoslab.diagnose.service;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import paxoslab.check.store.OperationMatcher;
import paxoslab.diagnose.Diagnosis;
import paxoslab.rules.Cause;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent.Call;
import paxoslab.trace.TraceEvent.Deliver;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.Messages;

/** A server that tells its client at once to ask again, and has never proposed the operation. */
record RetryWithoutProposal(StalledOperation operation, Deliver request) {
  /** The operations to look for among the proposed values: one is enough. */
  private static final int MOST_OPERATIONS = 100;

  /**
   * Names it.
   *
   * @param who the server, perhaps after what is to be said of its client
   */
  Optional<Diagnosis> diagnosis(String who) {
    return Retries.since(operation.call, request.to(), operation)
        .filter(retries -> retries.atOnce() && knowsWhatWasProposed())
        .map(
            retries ->
                Diagnosis.of(
                    Cause.SERVER_IDLE,
                    "%s %s, and has never proposed the operation".formatted(who, retries.words("")),
                    request.to(),
                    retries.last().at(),
                    Stream.of(operation.call, request, retries.last())));
  }

  /** True if the server proposed nothing, or in values that tell which operations they are. */
  private boolean knowsWhatWasProposed() {
    List<Call> starts =
        RunIndex.all(operation.events, Call.class)
            .filter(call -> call.op().equals("start"))
            .toList();
    return starts.stream().noneMatch(start -> start.peer() == request.to())
        || RunIndex.all(operation.events, Send.class)
            .filter(send -> send.from() >= operation.servers && Messages.isOfStore(send.msg()))
            .map(send -> OperationMatcher.parts(send.msg()))
            .distinct()
            .limit(MOST_OPERATIONS)
            .anyMatch(
                parts -> starts.stream().anyMatch(s -> OperationMatcher.in(s.value(), parts)));
  }
}
