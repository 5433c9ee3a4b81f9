package paxoslab.localize;

import java.util.List;
import java.util.Optional;
import paxoslab.diagnose.StoreText;
import paxoslab.history.ClientLog;
import paxoslab.history.ClientOperation;
import paxoslab.host.Effect;
import paxoslab.host.Stimulus;
import paxoslab.localize.replay.FailedRun;
import paxoslab.localize.replay.PeerReplay;
import paxoslab.rules.Cause;
import paxoslab.trace.Finding;
import paxoslab.trace.Finding.Step;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.LabRequest;
import paxoslab.wire.Messages;
import paxoslab.wire.Value;

/**
 * Detects a lab's server that mistook an operation for one that it had already answered. The proof
 * is a replay of the server, which replies differently if the operation has a new opId.
 */
final class MistakenOperation {
  /** The request field that numbers a client's operations. */
  private static final String OP_ID_FIELD = "opId";

  /** No operation of a run has this number. */
  private static final Value UNUSED_OP_ID = new Value.Scalar(1_000_000);

  private final FailedRun run;
  private final Reply wrongReply;
  private final Send request;

  private MistakenOperation(FailedRun run, Reply wrongReply, Send request) {
    this.run = run;
    this.wrongReply = wrongReply;
    this.request = request;
  }

  /** Returns a wrong result's violation, with the operation that the reply belonged to. */
  static Optional<Finding> explain(FailedRun run) {
    List<ClientOperation> operations = ClientLog.operationsIn(run.trace.events());
    return operations.stream()
        .filter(operation -> operation.isCompleteBy(run.finding.at()))
        .filter(operation -> operation.result().id() == run.finding.at())
        .flatMap(
            operation -> operation.receivedReplies().stream().reduce((_, later) -> later).stream())
        .flatMap(wrongReply ->
            run.index.request(wrongReply).stream()
                .map(request -> new MistakenOperation(run, wrongReply, request)))
        .findFirst()
        .flatMap(mistaken -> mistaken.explainByEarlierReply(operations));
  }

  /**
   * Looks for the same server's latest reply to another operation that had the same opId or the
   * same result.
   */
  private Optional<Finding> explainByEarlierReply(List<ClientOperation> operations) {
    return operations.stream()
        .filter(other -> !other.sends().contains(request))
        .flatMap(other -> other.receivedReplies().stream())
        .filter(reply -> reply.from() == wrongReply.from() && reply.id() < wrongReply.id())
        .filter(
            reply -> hasSameClientAndOpId(requestOf(reply)) || reply.msg().equals(wrongReply.msg()))
        .reduce((_, later) -> later)
        .filter(_ -> repliesDifferentlyToNewOpId())
        .map(this::describeMixUp);
  }

  private Send requestOf(Reply reply) {
    return run.index.request(reply).orElseThrow();
  }

  /** True if the client gave two operations the same number. */
  private boolean hasSameClientAndOpId(Send other) {
    return other.from() == request.from() && opId(other).equals(opId(request));
  }

  private static Optional<Value> opId(Send send) {
    return Messages.body(send.msg()).fields().stream()
        .filter(field -> field.name().equals(OP_ID_FIELD))
        .map(Value.Field::value)
        .findFirst();
  }

  private boolean repliesDifferentlyToNewOpId() {
    PeerReplay server = run.replay(wrongReply.from());
    int turn = server.turnStartedBy(wrongReply.cause());
    if (turn < 0
        || !(server.inputOf(turn).stimulus() instanceof Stimulus.Deliver delivery)
        || !(delivery.request() instanceof LabRequest original)) {
      return false;
    }
    List<Value.Field> fields =
        original.body().fields().stream()
            .map(field ->
                field.name().equals(OP_ID_FIELD)
                    ? new Value.Field(OP_ID_FIELD, UNUSED_OP_ID)
                    : field)
            .toList();
    LabRequest renumbered = original.withBody(new Value.Struct(original.body().type(), fields));
    return server
        .replayWithStimulus(
            new Stimulus.Deliver(delivery.delivery(), renumbered),
            turn,
            server.turnBefore(wrongReply.id()))
        .stream()
        .anyMatch(effect ->
            effect instanceof Effect.SendReply reply
                && reply.delivery() == delivery.delivery()
                && !reply.reply().equals(wrongReply.msg()));
  }

  private String describe(Send send) {
    return run.index.name(send.from()) + "'s " + StoreText.request(send.msg());
  }

  private Finding describeMixUp(Reply earlierReply) {
    Send other = requestOf(earlierReply);
    boolean reused = hasSameClientAndOpId(other);
    String server = run.index.name(wrongReply.from());
    String headline =
        reused
            ? "%s gave %s and %s the same opId"
                .formatted(
                    run.index.name(request.from()),
                    StoreText.request(other.msg()),
                    StoreText.request(request.msg()))
            : "%s gave %s the same reply as %s"
                .formatted(server, describe(request), describe(other));
    String text =
        "%s; in a replay with a new opId, %s replies differently. In the run, %s"
            .formatted(headline, server, run.finding.text());
    return run.finding
        .extended(
            text,
            new Step(earlierReply.id(), "%s answered %s".formatted(server, describe(other))),
            new Step(
                wrongReply.id(),
                "%s answered %s, and would answer differently with a new opId"
                    .formatted(server, describe(request))))
        .headed(headline)
        .at(run.finding.at(), reused ? request.from() : wrongReply.from())
        .because((reused ? Cause.NUMBER_REUSED : Cause.TAKEN_FOR_ANOTHER))
        .shownBy(
            FailedRun.mergeEventIds(
                run.finding.evidence(),
                other.id(),
                earlierReply.id(),
                request.id(),
                wrongReply.id()),
            reused ? request.at() : wrongReply.at())
        .marking(List.of(earlierReply.id(), wrongReply.id()));
  }
}
