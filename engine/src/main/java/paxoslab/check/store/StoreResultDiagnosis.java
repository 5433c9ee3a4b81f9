package paxoslab.check.store;

import static paxoslab.check.store.StoreOperations.completingReply;
import static paxoslab.check.store.StoreOperations.isAppend;
import static paxoslab.check.store.StoreOperations.isRead;
import static paxoslab.check.store.StoreOperations.stringValue;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.check.store.PaxosCallLog.PrematureDone;
import paxoslab.history.ClientHistory;
import paxoslab.history.ClientHistory.WrongResult;
import paxoslab.history.ClientOperation;
import paxoslab.history.KeyValueStore;
import paxoslab.history.KeyVerdict;
import paxoslab.history.Model;
import paxoslab.history.Operation;
import paxoslab.history.OperationText;
import paxoslab.history.WrongResultDiagnosis;
import paxoslab.rules.Cause;
import paxoslab.rules.StoreRules;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.Summary;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.StatusIs;
import paxoslab.util.Phrases;
import paxoslab.wire.Value;

/**
 * Finds the cause of a wrong get in part B's store: either a write took effect twice, or a server
 * has one of the bugs that {@link WrongReadExplainer} and {@link EarlyReplies} recognize.
 */
final class StoreResultDiagnosis extends WrongResultDiagnosis {
  private final Header header;
  private final List<ClientOperation> completed;
  private final PaxosCallLog log;
  private final StoreOperationIndex index;
  private final EarlyReplies earlyReplies;
  private final WrongReadExplainer explainer;

  /**
   * Creates the diagnosis of a run that has ended.
   *
   * @param completed the operations in the order of their results
   */
  StoreResultDiagnosis(
      Header header, ClientHistory history, List<ClientOperation> completed, PaxosCallLog log) {
    super(history, StoreRules.KV_ONCE, StoreRules.KV_LINEARIZABLE);
    this.header = header;
    this.completed = completed;
    this.log = log;
    this.index = new StoreOperationIndex(log);
    completed.forEach(index::add);
    history.operations().stream().filter(operation -> !operation.isComplete()).forEach(index::add);
    this.earlyReplies = new EarlyReplies(header, log);
    this.explainer = new WrongReadExplainer(this, index, log);
  }

  /**
   * A repeated append counts only here, after a wrong result, because a string may also appear
   * twice in a correct one: "a", "b" and "ab" make "abab".
   */
  @Override
  public Finding explain(WrongResult wrong) {
    // This comes first, because it also finds the expected result that a repetition's text quotes.
    Finding general = super.explain(wrong);
    return findRepeatedAppend().orElse(general);
  }

  private static boolean occursTwice(String part, String whole) {
    int first = whole.indexOf(part);
    return !part.isEmpty() && first >= 0 && whole.indexOf(part, first + part.length()) >= 0;
  }

  /** Finds an append whose string a get shows more than once, and that no other write contains. */
  private Optional<Finding> findRepeatedAppend() {
    for (ClientOperation read : completed) {
      if (!isRead(read)) {
        continue;
      }
      for (ClientOperation write : index.onSameKey(read)) {
        if (isAppend(write)
            && occursTwice(stringValue(write), stringValue(read))
            && index.hasUniqueValue(write)) {
          return Optional.of(
              repetitionViolation(
                  write, read, "It contains %s more than once".formatted(history.describe(write))));
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Adds the decisions for an operation to {@code evidence}. Returns a clause such as "; it was
   * chosen in instances 2 and 5", or "" if fewer than two instances chose it.
   */
  @Override
  protected String describeHandlingAndAddEvidence(
      ClientOperation repeated, List<TraceEvent> evidence) {
    List<StatusIs> decisions = index.decisionsOf(repeated);
    evidence.addAll(decisions);
    if (decisions.size() < 2) {
      return "";
    }
    List<String> numbers =
        decisions.stream().map(decision -> String.valueOf(decision.seq())).toList();
    return "; it was chosen in instances " + Phrases.joinWithAnd(numbers);
  }

  /**
   * Returns the call of {@code done} which shows that the wrong get's server had applied the second
   * instance of the repeated operation, or null.
   */
  @Override
  protected @Nullable TraceEvent findSecondExecution(
      ClientOperation repeated, ClientOperation wrongRead) {
    Reply reply = completingReply(wrongRead);
    List<StatusIs> decisions = index.decisionsOf(repeated);
    return reply == null || decisions.size() < 2
        ? null
        : log.doneBeforeRequest(reply, decisions.get(1).seq());
  }

  /**
   * Returns the writes that the wrong get shows and that several instances chose, each mapped to
   * one extra execution. Returns none if the get may simply be stale.
   */
  @Override
  protected Map<ClientOperation, Integer> repeatCandidates(ClientOperation wrongRead) {
    Map<ClientOperation, Integer> extraExecutions = new LinkedHashMap<>();
    if (!index.matchesLogPrefix(wrongRead)) {
      writesVisibleTo(wrongRead)
          .filter(write -> stringValue(wrongRead).contains(stringValue(write)))
          .filter(write -> index.decisionsOf(write).size() > 1)
          .forEach(write -> extraExecutions.put(write, 1));
    }
    return extraExecutions;
  }

  /** Returns the non-empty writes to a get's key that were called before the get completed. */
  private Stream<ClientOperation> writesVisibleTo(ClientOperation get) {
    return index.onSameKey(get).stream()
        .filter(other -> !isRead(other) && !stringValue(other).isEmpty())
        .filter(write -> write.call().id() < get.result().id());
  }

  /**
   * The value that the log's order gives, or else the one after a valid order of the earlier
   * operations. Either counts only if the history would be linearizable with it.
   */
  @Override
  protected ExpectedResults expectedResults(
      KeyVerdict.NotLinearizable failure, ClientOperation get) {
    StringBuilder inOrder = new StringBuilder();
    for (Operation earlier : failure.prefix()) {
      Model.Effect effect = KeyValueStore.MODEL.effect(earlier);
      if (effect == Model.Effect.RESETS) {
        inOrder.setLength(0);
      }
      inOrder.append(effect == Model.Effect.READS ? "" : KeyValueStore.text(earlier));
    }
    Optional<String> inLog = ChosenWrites.before(get, index).map(ChosenWrites::expectedValue);
    boolean isSequential = hasSequentialWrites(get);
    long getsInProof =
        failure.subHistory().stream()
            .filter(entry -> KeyValueStore.MODEL.effect(entry) == Model.Effect.READS)
            .count();
    if (!isSequential && getsInProof > 1 && inLog.equals(Optional.of(stringValue(get)))) {
      return ExpectedResults.UNKNOWN; // An earlier get may have been the wrong one.
    }
    return Stream.concat(inLog.stream(), Stream.of(inOrder.toString()))
        .distinct()
        .filter(value -> isCorrectValue(get, value))
        .findFirst()
        .map(value ->
            new ExpectedResults(
                List.of(OperationText.contrastedWith(new Value.Text(value), get.result().value())),
                inLog.equals(Optional.of(value)) || isSequential))
        .orElse(ExpectedResults.UNKNOWN);
  }

  private boolean isCorrectValue(ClientOperation get, String value) {
    return isLinearizableWithResult(get, get, new Value.Text(value));
  }

  /** True if no two of the get and the earlier writes to its key overlap in time. */
  private boolean hasSequentialWrites(ClientOperation get) {
    List<ClientOperation> inOrder =
        index.onSameKey(get).stream()
            .filter(
                other -> other == get || (!isRead(other) && other.call().id() < get.result().id()))
            .sorted(Comparator.comparingInt(other -> other.call().id()))
            .toList();
    return IntStream.range(1, inOrder.size())
        .allMatch(i -> inOrder.get(i - 1).isCompleteBy(inOrder.get(i).call().id()));
  }

  /**
   * States the returned and the expected value, and then the first cause that applies. Without a
   * cause, the log's own facts follow.
   */
  @Override
  protected Finding addCause(Finding finding, ClientOperation wrongRead) {
    String result = describeResult(wrongRead);
    // Without an expected value, only the history shows why this one is wrong.
    Finding stated =
        knowsExpectedResult(wrongRead)
            ? finding.saying(result + ".").with(Summary.NONE).headed(result)
            : finding;
    Finding violation = withLastWrite(stated, wrongRead);
    StoreFacts facts = new StoreFacts(header, index);
    List<ClientOperation> suspects = new ArrayList<>(List.of(wrongRead));
    index.onSameKey(wrongRead).stream()
        .filter(other -> finding.evidence().contains(other.call().id()))
        .forEach(suspects::add);
    return facts
        .blameReusedId(violation, suspects)
        .orElseGet(() -> addServersCause(violation, wrongRead, facts));
  }

  private Finding addServersCause(Finding violation, ClientOperation wrongRead, StoreFacts facts) {
    List<PrematureDone> dones =
        log.prematureDones().stream().filter(done -> done.call().id() < violation.at()).toList();
    Optional<Finding> doneTooHigh =
        dones.stream()
            .filter(done -> done.unknownSeq() == done.call().seq())
            .findFirst()
            .flatMap(done ->
                WrongReadExplainer.withReason(
                    violation, done.call(), facts.describe(done), Cause.SERVER_DONE_EARLY));
    Finding withSkip =
        dones.isEmpty()
            ? violation
            : violation
                .followedBy(facts.describe(dones.getFirst()))
                .alsoShownBy(Stream.of(dones.getFirst().call().id()));
    return explainer
        .explainAlteredReply(violation, wrongRead)
        .or(() -> doneTooHigh)
        .or(() -> findWrongReply(withSkip, wrongRead))
        .orElseGet(() ->
            ChosenWrites.before(wrongRead, index)
                .filter(writes -> isCorrectValue(wrongRead, writes.expectedValue()))
                .map(writes -> facts.addDecisiveWrite(withSkip, wrongRead, writes))
                .orElse(withSkip));
  }

  /** The bug may also be in the reply to an earlier operation, which only this get exposes. */
  private Optional<Finding> findWrongReply(Finding violation, ClientOperation wrongRead) {
    int resultId = wrongRead.result().id();
    List<ClientOperation> others =
        index.onSameKey(wrongRead).stream()
            .filter(other -> other != wrongRead && other.call().id() < resultId)
            .toList();
    List<ClientOperation> completedWrites =
        others.stream()
            .filter(other -> !isRead(other) && other.isCompleteBy(resultId))
            .sorted(Comparator.comparingInt(write -> write.result().id()))
            .toList();
    List<ClientOperation> readsInEvidence =
        others.stream()
            .filter(other -> isRead(other) && other.isCompleteBy(resultId))
            .filter(read -> violation.evidence().contains(read.result().id()))
            .toList();
    return explainer
        .explainMixUp(violation, wrongRead)
        .or(() -> firstCause(completedWrites, write -> explainer.explainMixUp(violation, write)))
        .or(() -> firstCause(completedWrites, write -> explainEarlyReply(violation, write)))
        .or(() -> explainer.explainMissingWrite(violation, wrongRead, others))
        .or(() ->
            firstCause(
                readsInEvidence, read -> explainer.explainMissingWrite(violation, read, others)));
  }

  private static Optional<Finding> firstCause(
      List<ClientOperation> suspects, Function<ClientOperation, Optional<Finding>> explain) {
    return suspects.stream().flatMap(suspect -> explain.apply(suspect).stream()).findFirst();
  }

  /**
   * Adds to the evidence the last write that a get shows, so that the report says where the value
   * came from.
   */
  private Finding withLastWrite(Finding finding, ClientOperation get) {
    Optional<ClientOperation> lastWrite =
        writesVisibleTo(get)
            .filter(write -> stringValue(get).endsWith(stringValue(write)))
            .reduce((_, later) -> later);
    if (lastWrite.isEmpty()) {
      return finding;
    }
    return finding.alsoShownBy(Stream.of(lastWrite.get().call().id()));
  }

  private Optional<Finding> explainEarlyReply(Finding finding, ClientOperation write) {
    Reply reply = completingReply(write);
    if (reply == null || index.hasDuplicateId(write)) {
      return Optional.empty();
    }
    StatusIs decision = index.decisionsOf(write).stream().findFirst().orElse(null);
    return earlyReplies.explain(
        finding, history.describeCall(write), reply, StoreOperationIndex.idFields(write), decision);
  }

  /** The name of the server at which an event happened. */
  String serverName(TraceEvent event) {
    return history.nodeName(event.peer());
  }

  /**
   * Describes an operation as in {@code c0's get(k) op 2}. Omits the opId unless all its requests
   * have the same one.
   */
  String describeWithOpId(ClientOperation operation) {
    long distinctOpIds =
        operation.sends().stream()
            .map(send -> OperationMatcher.idFields(send.msg()).getFirst())
            .distinct()
            .count();
    return history.describe(operation)
        + (distinctOpIds == 1 ? " op " + StoreOperationIndex.opId(operation) : "");
  }

  /** Returns an operation that a decision contains, if possible one with this opId. */
  Optional<ClientOperation> operationIn(StatusIs decision, Object opId) {
    return history.operations().stream()
        .filter(operation -> !operation.sends().isEmpty())
        .filter(operation ->
            log.containsOperation(decision.value(), StoreOperationIndex.idFields(operation)))
        .filter(operation -> !index.hasDuplicateId(operation))
        .max(Comparator.comparing(operation -> StoreOperationIndex.opId(operation).equals(opId)));
  }
}
