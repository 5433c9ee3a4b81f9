package paxoslab.check.store;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.api.KvResult;
import paxoslab.check.store.PaxosCallLog.PrematureDone;
import paxoslab.history.ClientOperation;
import paxoslab.history.ClientResultChecks;
import paxoslab.history.KeyValueStore;
import paxoslab.history.KeyValueStore.Op;
import paxoslab.history.KeyVerdict;
import paxoslab.history.Model;
import paxoslab.history.Operation;
import paxoslab.history.OperationText;
import paxoslab.history.SearchLimits;
import paxoslab.rules.Cause;
import paxoslab.rules.StoreRules;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.RunIndex;
import paxoslab.trace.Summary;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.TraceEvent.StatusIs;
import paxoslab.util.Phrases;
import paxoslab.wire.Messages;
import paxoslab.wire.Value;

/**
 * Checks the results that clients receive from the key-value store on Paxos (part B), whose
 * operations are get, put and append.
 *
 * <p>During the run, it checks that a client completes an operation only after some server has
 * replied DONE. Linearizability is checked at the end, because a later event may justify an earlier
 * read. The superclass searches for a linearization. If a get's result fits none, it calls the
 * overrides below to find the cause: either a write took effect twice, or a server made one of the
 * mistakes that {@link WrongReadExplainer} and {@link EarlyReplies} recognize.
 */
public final class StoreChecks extends ClientResultChecks {

  private final Consumer<Finding> sink;
  private final List<ClientOperation> completed = new ArrayList<>();

  /** Filled at the end of the run. */
  private final StoreOperationIndex index;

  private final PaxosCallLog log;
  private final EarlyReplies earlyReplies;
  private final WrongReadExplainer explainer;

  /** Only the first operation that completes without a DONE is reported. */
  private boolean reportedUnanswered;

  /**
   * Creates the checks for one run.
   *
   * @param run must contain each event before it is passed to {@link #on}
   * @param meter receives the number of states that each linearizability search has examined
   */
  public StoreChecks(Header header, RunIndex run, Consumer<Finding> sink, LongConsumer meter) {
    super(
        header,
        run,
        KeyValueStore.MODEL,
        StoreRules.KV_ONCE,
        StoreRules.KV_LINEARIZABLE,
        SearchLimits.DEFAULT.withMeter(meter));
    this.log = new PaxosCallLog(header.peers(), run);
    this.earlyReplies = new EarlyReplies(header, log);
    this.index = new StoreOperationIndex(log);
    this.explainer = new WrongReadExplainer(this, index, log);
    this.sink = sink;
  }

  /** Whether the run has clients, and so something to check. */
  public static boolean hasClients(Header header) {
    return header.nodes().stream().anyMatch(n -> n.role().equals(Header.Node.CLIENT));
  }

  public void on(TraceEvent event) {
    log.on(event);

    ClientOperation finished = add(event); // Non-null if the event completes an operation.
    if (finished != null) {
      completed.add(finished);
      if (!reportedUnanswered
          && finished.receivedReplies().stream().noneMatch(StoreChecks::isDoneReply)) {
        reportedUnanswered = true;
        sink.accept(unansweredViolation(finished));
      }
    }
  }

  /** Checks that the results are linearizable. Call it after the last event. */
  public void end() {
    completed.forEach(index::add);
    operations().stream().filter(operation -> !operation.isComplete()).forEach(index::add);
    // Look for a repeated append only if a result is wrong, because a string may also appear twice
    // in a correct one: "a", "b" and "ab" make "abab".
    checkResults().map(wrong -> findRepeatedAppend().orElse(wrong)).ifPresent(sink);
  }

  /** Converts an operation for the linearizability check, as it stood at the given event. */
  @Override
  protected Operation historyEntry(ClientOperation operation, int event) {
    return historyEntry(header, operation, event);
  }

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

  /** The violation for a client that returned without a DONE from any server. */
  private Finding unansweredViolation(ClientOperation operation) {
    List<Send> sends = operation.sends();
    List<Reply> replies = operation.receivedReplies();
    String actual;
    if (sends.isEmpty()) {
      actual = "it had sent no request";
    } else if (replies.isEmpty()) {
      actual = "no reply had arrived";
    } else {
      actual = nodeName(replies.get(replies.size() - 1).from()) + " had replied RETRY";
    }
    String text =
        "%s completed although its client had received no DONE: %s."
            .formatted(describe(operation), actual);
    List<TraceEvent> evidence = new ArrayList<>(sends);
    evidence.addAll(replies);
    evidence.add(operation.call());
    Send last = sends.isEmpty() ? null : sends.get(sends.size() - 1);
    return createViolation(StoreRules.KV_ANSWERED, operation, last, text, evidence)
        .because(sends.isEmpty() ? Cause.NOBODY_ASKED.id() : null);
  }

  static boolean isDoneReply(Reply reply) {
    return Messages.result(reply.msg()) == KvResult.DONE;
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
                  write, read, "It contains %s more than once".formatted(describe(write))));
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
                .followedBy(facts.describe(dones.get(0)))
                .alsoShownBy(Stream.of(dones.get(0).call().id()));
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
            .reduce((earlier, later) -> later);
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
        finding, describeCall(write), reply, StoreOperationIndex.idFields(write), decision);
  }

  /** The reply that completed an operation, or null. */
  public static @Nullable Reply completingReply(ClientOperation operation) {
    return operation.receivedReplies().stream()
        .filter(StoreChecks::isDoneReply)
        .findFirst()
        .orElse(null);
  }

  /** The name of the server at which an event happened. */
  String serverName(TraceEvent event) {
    return nodeName(event.peer());
  }

  /**
   * Describes an operation as in {@code c0's get(k) op 2}. Omits the opId unless all its requests
   * have the same one.
   */
  String describeWithOpId(ClientOperation operation) {
    long distinctOpIds =
        operation.sends().stream()
            .map(send -> OperationMatcher.idFields(send.msg()).get(0))
            .distinct()
            .count();
    return describe(operation)
        + (distinctOpIds == 1 ? " op " + StoreOperationIndex.opId(operation) : "");
  }

  /** Returns an operation that a decision contains, if possible one with this opId. */
  Optional<ClientOperation> operationIn(StatusIs decision, Object opId) {
    return operations().stream()
        .filter(operation -> !operation.sends().isEmpty())
        .filter(operation ->
            log.containsOperation(decision.value(), StoreOperationIndex.idFields(operation)))
        .filter(operation -> !index.hasDuplicateId(operation))
        .max(Comparator.comparing(operation -> StoreOperationIndex.opId(operation).equals(opId)));
  }

  /** Reports a history that was too hard to check as a warning, because it may be correct. */
  @Override
  protected Finding undecidedFinding(KeyVerdict.Unknown unknown) {
    String text =
        "it is unknown whether the results for key %s are linearizable: %s"
            .formatted(unknown.key(), unknown.reason());
    ClientOperation last = completed.get(completed.size() - 1);
    return createViolation(
            StoreRules.KV_LINEARIZABLE, last, /* blamedRequest= */ null, text, List.of())
        .asAdvice();
  }
}
