package paxoslab.localize.paxos;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import paxoslab.api.KvResult;
import paxoslab.check.store.StoreOperations;
import paxoslab.diagnose.StoreText;
import paxoslab.diagnose.TraceIndex;
import paxoslab.history.ClientOperation;
import paxoslab.host.Effect;
import paxoslab.host.Stimulus;
import paxoslab.localize.replay.FailedRun;
import paxoslab.localize.replay.PeerReplay;
import paxoslab.rules.Cause;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.Location;
import paxoslab.wire.Messages;

/**
 * Finds the line that led to a wrong result of the Paxos-based key-value store, when a client
 * returned without a successful reply (DONE), or a server sent DONE without justification. The line
 * that returned the result may be correct, so the client or the server is replayed alone with
 * changes until it behaves correctly.
 *
 * <p>A <i>turn</i> is a node's handling of one input, and {@link Effect}s are its outputs. An
 * {@link Effect.Fault} means that its code failed, for example with an exception. A line is
 * reported either as the <i>proved</i> cause, or merely as <i>related</i> code.
 */
public final class WrongStoreResult {
  private static final String ALLOWS_DONE = "the DONE depends on this condition";

  private final FailedRun run;
  private final Finding finding;
  private final TraceIndex index;

  public WrongStoreResult(FailedRun run) {
    this.run = run;
    this.finding = run.finding;
    this.index = run.index;
  }

  // ---- a result that no server gave ----

  /**
   * Blames the last condition that could have kept a client retrying, or else the last line before
   * its method returned.
   */
  public Optional<Finding> explainClientReturn() {
    PeerReplay client = run.blamedNodeReplay();
    int turn = client.turnStartedBy(run.violatingEvent.cause());
    if (turn < 0) {
      return Optional.empty();
    }
    Predicate<List<Effect>> keepsRetrying =
        effects -> effects.stream().noneMatch(WrongStoreResult::completesOrFails);
    IntPredicate returnsWithin =
        lines ->
            client.lastTurnEffects(client.turnsUpTo(turn, lines)).stream()
                .anyMatch(Effect.Completed.class::isInstance);
    return client
        .inversions()
        .lastFixingCondition(turn, turn, keepsRetrying)
        .map(run::withProvedLine)
        .or(() ->
            Optional.ofNullable(client.lineThatChanges(turn, returnsWithin))
                .map(line -> run.withRelatedLine(line, "returned without a DONE")));
  }

  private static boolean completesOrFails(Effect effect) {
    return effect instanceof Effect.Completed || effect instanceof Effect.Fault;
  }

  // ---- a server's unjustified DONE ----

  /** Blames the condition that let a server reply DONE too early, or to the wrong client. */
  public Optional<Finding> explainUnjustifiedDone() {
    // The marks are the violation's key events, among which is that reply.
    return finding.marks().stream()
        .flatMap(id -> index.event(id).stream())
        .filter(Reply.class::isInstance)
        .findFirst()
        .flatMap(reply -> conditionThatAllowsDone((Reply) reply))
        .map(line -> run.withRelatedLine(line, ALLOWS_DONE));
  }

  /**
   * The first condition whose inversion keeps a server from replying DONE, while it still makes all
   * its calls to Paxos. The line may still be correct, such as a duplicate check whose table was
   * filled wrongly.
   */
  private Optional<Location> conditionThatAllowsDone(Reply reply) {
    PeerReplay server = run.replay(reply.from());
    int requestTurn = server.turnStartedBy(reply.cause());
    if (requestTurn < 0
        || !(server.inputOf(requestTurn).stimulus() instanceof Stimulus.Deliver request)) {
      return Optional.empty();
    }
    int turn = server.turnBefore(reply.id());
    List<Effect> originalEffects = server.lastTurnEffects(server.turnsUpTo(turn));
    return server
        .inversions()
        .firstFixingInversion(
            turn,
            turns -> {
              List<Effect> effects = server.lastTurnEffects(turns);
              return ServerReplay.keepsPeerCalls(effects, originalEffects)
                  && effects.stream()
                      .noneMatch(
                          effect -> effect instanceof Effect.Fault || isDoneReply(effect, request));
            });
  }

  private static boolean isDoneReply(Effect effect, Stimulus.Deliver request) {
    return effect instanceof Effect.SendReply reply
        && reply.delivery() == request.delivery()
        && Messages.result(reply.reply()) == KvResult.DONE;
  }

  /**
   * Detects an operation that a server acknowledged although no instance chose it: the get itself,
   * or the last write that the get doesn't reflect.
   */
  public Optional<Finding> explainUnchosenOperation() {
    return WrongGet.find(run.finding, run.trace).flatMap(this::findUnchosen);
  }

  private Optional<Finding> findUnchosen(WrongGet get) {
    Stream<ClientOperation> missingWrites =
        get.store().onSameKey(get.operation()).stream()
            .filter(operation -> !StoreOperations.isRead(operation))
            .filter(write -> write.isCompleteBy(get.operation().call().id()))
            .filter(write -> !get.returned().contains(StoreOperations.stringValue(write)))
            .sorted(Comparator.comparing(write -> -write.result().id()));
    return Stream.concat(Stream.of(get.operation()), missingWrites)
        .filter(operation -> get.store().progressOf(operation).isNeverChosen())
        .findFirst()
        .map(StoreOperations::completingReply)
        .flatMap(done -> conditionThatAllowsDone(done).map(line -> blameUnchosenDone(done, line)));
  }

  private Finding blameUnchosenDone(Reply done, Location line) {
    Send request = index.request(done).orElseThrow();
    String text =
        "%s replied DONE to %s's %s, which was never chosen"
            .formatted(
                index.name(done.from()),
                index.name(request.from()),
                StoreText.request(request.msg()));
    return finding
        .followedBy(text)
        .at(finding.at(), done.from())
        .shownBy(finding.evidenceWith(Stream.of(done.id(), request.id())), line.withoutMethod())
        .because(Cause.WRITE_LEFT_OUT)
        .marking(List.of(done.id(), finding.at()))
        .withNote(line, ALLOWS_DONE);
  }
}
