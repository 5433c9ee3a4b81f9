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
  private static final String NUMBER = "opId";

  /** No operation of a run has this number. */
  private static final Value NEW = new Value.Scalar(1_000_000);

  private final FailedRun run;
  private final Reply answer;
  private final Send request;

  private MistakenOperation(FailedRun run, Reply answer, Send request) {
    this.run = run;
    this.answer = answer;
    this.request = request;
  }

  /** Returns a wrong result's violation, with the operation that the reply belonged to. */
  static Optional<Finding> explain(FailedRun run) {
    List<ClientOperation> all = ClientLog.of(run.trace.events());
    return all.stream()
        .filter(one -> one.isCompleteBy(run.finding.at()))
        .filter(one -> one.result().id() == run.finding.at())
        .flatMap(one -> one.received().stream().reduce((earlier, later) -> later).stream())
        .flatMap(
            answer ->
                run.index.request(answer).stream()
                    .map(request -> new MistakenOperation(run, answer, request)))
        .findFirst()
        .flatMap(mistaken -> mistaken.among(all));
  }

  private Optional<Finding> among(List<ClientOperation> all) {
    return all.stream()
        .filter(other -> !other.sends().contains(request))
        .flatMap(other -> other.received().stream())
        .filter(reply -> reply.from() == answer.from() && reply.id() < answer.id())
        .filter(reply -> isReused(sent(reply)) || reply.msg().equals(answer.msg()))
        .reduce((earlier, later) -> later)
        .filter(reply -> isTakenByItsNumber())
        .map(this::explained);
  }

  private Send sent(Reply reply) {
    return run.index.request(reply).orElseThrow();
  }

  /** True if the client gave two operations the same number. */
  private boolean isReused(Send other) {
    return other.from() == request.from() && number(other).equals(number(request));
  }

  private static Optional<Value> number(Send send) {
    return Messages.body(send.msg()).fields().stream()
        .filter(part -> part.name().equals(NUMBER))
        .map(Value.Field::value)
        .findFirst();
  }

  private boolean isTakenByItsNumber() {
    PeerReplay server = run.replay(answer.from());
    int asked = server.turn(answer.cause());
    if (asked < 0
        || !(server.heard(asked).stimulus() instanceof Stimulus.Deliver its)
        || !(its.request() instanceof LabRequest original)) {
      return false;
    }
    List<Value.Field> fields =
        original.body().fields().stream()
            .map(part -> part.name().equals(NUMBER) ? new Value.Field(NUMBER, NEW) : part)
            .toList();
    LabRequest renumbered = original.with(new Value.Struct(original.body().type(), fields));
    return server
        .hearing(
            new Stimulus.Deliver(its.delivery(), renumbered), asked, server.turnBefore(answer.id()))
        .stream()
        .anyMatch(
            effect ->
                effect instanceof Effect.SendReply reply
                    && reply.delivery() == its.delivery()
                    && !reply.reply().equals(answer.msg()));
  }

  private String asked(Send send) {
    return run.index.name(send.from()) + "'s " + StoreText.request(send.msg());
  }

  private Finding explained(Reply before) {
    Send other = sent(before);
    boolean reused = isReused(other);
    String server = run.index.name(answer.from());
    String headline =
        reused
            ? "%s gave %s and %s the same opId"
                .formatted(
                    run.index.name(request.from()),
                    StoreText.request(other.msg()),
                    StoreText.request(request.msg()))
            : "%s gave %s the same reply as %s".formatted(server, asked(request), asked(other));
    String text =
        "%s; in a replay with a new opId, %s replies differently. In the run, %s"
            .formatted(headline, server, run.finding.text());
    return run.finding
        .extended(
            text,
            new Step(before.id(), "%s answered %s".formatted(server, asked(other))),
            new Step(
                answer.id(),
                "%s answered %s, and would answer differently with a new opId"
                    .formatted(server, asked(request))))
        .headed(headline)
        .at(run.finding.at(), reused ? request.from() : answer.from())
        .because((reused ? Cause.NUMBER_REUSED : Cause.TAKEN_FOR_ANOTHER).id())
        .shownBy(
            FailedRun.with(
                run.finding.evidence(), other.id(), before.id(), request.id(), answer.id()),
            reused ? request.at() : answer.at())
        .marking(List.of(before.id(), answer.id()));
  }
}
