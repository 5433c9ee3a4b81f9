package paxoslab.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.rules.Cause;
import paxoslab.trace.Finding;
import paxoslab.trace.Finding.Step;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.wire.Brief;
import paxoslab.wire.LabReply;
import paxoslab.wire.Value;

/**
 * One cause of a wrong result: a server replied to a duplicate request with a new result, when it
 * should have repeated its first result.
 *
 * @param operation the operation whose request arrived more than once
 * @param firstReply the server's first reply that wasn't a rejection
 * @param lastReply the same server's later reply, which the client used
 * @param resultField the name of the replies' field that holds the result
 */
record ChangedReply(
    ClientOperation operation,
    Reply firstReply,
    Reply lastReply,
    String resultField,
    Value firstResult,
    Value lastResult) {

  /**
   * Returns the suspect's changed reply, provided that its first result would have made the history
   * linearizable.
   *
   * @param wrongOperation the operation whose result made the check fail; it may be the suspect
   */
  static Optional<ChangedReply> find(
      WrongResultDiagnosis diagnosis, ClientOperation suspect, ClientOperation wrongOperation) {
    Reply first = firstAcknowledgement(suspect).orElse(null);
    Reply last = suspect.lastUsedReply();
    Value lastResult = suspect.result().value();
    if (first == null || last == null || lastResult == null || first.from() != last.from()) {
      return Optional.empty();
    }
    // Each lab defines its own replies, so the result's field is recognized by its value.
    String resultField =
        fields(last)
            .filter(field -> field.value().equals(lastResult))
            .map(Value.Field::name)
            .findFirst()
            .orElse(null);
    if (resultField == null) {
      return Optional.empty();
    }
    Value firstResult = fieldValue(first, resultField);
    if (firstResult == null
        || firstResult.equals(lastResult)
        || !diagnosis.isLinearizableWithResult(wrongOperation, suspect, firstResult)) {
      return Optional.empty();
    }
    return Optional.of(
        new ChangedReply(suspect, first, last, resultField, firstResult, lastResult));
  }

  /** Rewrites a violation to show both replies, and to point at the line that sent the last one. */
  Finding blameServer(Finding violation, WrongResultDiagnosis diagnosis) {
    Optional<ClientOperation> intervening =
        findInterveningOperation(diagnosis.history.operations());
    List<Integer> replyEvents = new ArrayList<>(List.of(firstReply.id(), lastReply.id()));
    intervening
        .flatMap(ChangedReply::firstAcknowledgement)
        .ifPresent(reply -> replyEvents.add(reply.id()));
    List<Integer> evidence = new ArrayList<>(replyEvents);
    evidence.add(operation.call().id());
    evidence.add(operation.result().id());
    intervening.ifPresent(other -> evidence.add(other.call().id()));

    String remark =
        intervening
            .map(other ->
                ", which it had also answered to %s".formatted(diagnosis.history.describe(other)))
            .orElse(
                "; %s would be consistent with the other results".formatted(Brief.of(firstResult)));
    return withText(violation, diagnosis, remark)
        .at(operation.result().id(), lastReply.from())
        .because(Cause.REPEATED_READ)
        .shownBy(evidence.stream().sorted().toList(), lastReply.at())
        .marking(replyEvents.stream().sorted().toList());
  }

  /** Sets the violation's sentence, and the captions that a diagram shows at the two replies. */
  private Finding withText(Finding violation, WrongResultDiagnosis diagnosis, String remark) {
    String server = diagnosis.history.nodeName(lastReply.from());
    String call = diagnosis.history.describe(operation);
    String first = Brief.beside(firstResult, lastResult);
    String last = Brief.beside(lastResult, firstResult);
    return violation.saying(
        "%s answered %s differently when its request arrived again: first %s, then %s%s."
            .formatted(server, call, first, last, remark),
        List.of(
            new Step(firstReply.id(), "%s answered %s to %s".formatted(server, first, call)),
            new Step(
                lastReply.id(),
                "%s got the request again, and returned %s%s".formatted(server, last, remark))));
  }

  /** The first operation to which the server gave the new result between the two replies. */
  private Optional<ClientOperation> findInterveningOperation(List<ClientOperation> operations) {
    return operations.stream()
        .filter(other -> firstAcknowledgement(other).filter(this::isInterveningReply).isPresent())
        .min(Comparator.comparingInt(other -> firstAcknowledgement(other).orElseThrow().id()));
  }

  private boolean isInterveningReply(Reply reply) {
    return reply.from() == lastReply.from()
        && reply.id() > firstReply.id()
        && reply.id() < lastReply.id()
        && lastResult.equals(fieldValue(reply, resultField));
  }

  /** The first reply to an operation that wasn't a rejection. */
  private static Optional<Reply> firstAcknowledgement(ClientOperation operation) {
    return operation.repliesToRetries().stream()
        .filter(reply -> reply.msg() instanceof LabReply && !ClientOperation.isRejection(reply))
        .findFirst();
  }

  private static @Nullable Value fieldValue(Reply reply, String name) {
    return reply.msg() instanceof LabReply lab ? lab.body().field(name).orElse(null) : null;
  }

  private static Stream<Value.Field> fields(Reply reply) {
    return reply.msg() instanceof LabReply message
        ? message.body().fields().stream()
        : Stream.empty();
  }
}
