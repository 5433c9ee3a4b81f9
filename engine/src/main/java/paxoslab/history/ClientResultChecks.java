package paxoslab.history;

import static java.util.stream.Collectors.toSet;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.history.HistoryVerdict.Outcome;
import paxoslab.rules.RuleEntry;
import paxoslab.trace.Facts;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Result;
import paxoslab.trace.TraceEvent.Return;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.Value;

/**
 * The base class for checking that the results that clients got in a run are linearizable with
 * respect to the service's {@link Model}.
 *
 * <p>A subclass passes each event to {@link #add}, and decides when to call {@link #checkResults}.
 * If the history isn't linearizable, the first operation whose result no order explains is the
 * <em>wrong operation</em>. If executing some operation more than once would explain that result,
 * the check reports a violation of the exactly-once rule. Otherwise it reports a violation of
 * linearizability, to which the subclass may add a cause.
 *
 * <p>A violation is a {@link Finding}. Its <em>evidence</em> lists the events that a report shows,
 * and its <em>marks</em> are the few of these that the report highlights. A {@link ClientOperation}
 * holds an operation's events in the trace, and an {@link Operation} is its entry in the history.
 */
public abstract class ClientResultChecks {
  /** The search limit for testing one possible cause, which is lower than that for the verdict. */
  private static final int MAX_DIAGNOSIS_CONFIGURATIONS = 20_000;

  /** That limit grows by this much for each operation in the history. */
  private static final int EXTRA_CONFIGURATIONS_PER_OPERATION = 10;

  /** The most operations that a report shows to justify the correct result. */
  private static final int MAX_BASIS_OPERATIONS = 3;

  private final ClientLog log;
  protected final Header header;
  final Model model;
  private final RuleEntry onceRule;
  private final RuleEntry linearizableRule;

  /** The limits of the searches that decide whether the run is linearizable. */
  final SearchLimits limits;

  /** The limits of the searches that test possible causes, which share one budget. */
  private final SearchLimits diagnosisLimits;

  /** The expected results of each operation that was found to be wrong. */
  private final Map<ClientOperation, ExpectedResults> expectedByOperation = new HashMap<>();

  /**
   * Results that would have been right, as reports print them.
   *
   * @param isComplete false if they are only examples
   */
  protected record ExpectedResults(List<String> values, boolean isComplete) {
    public static final ExpectedResults UNKNOWN = new ExpectedResults(List.of(), false);

    public ExpectedResults {
      values = List.copyOf(values);
    }
  }

  /**
   * Creates the checks for one run.
   *
   * @param run an index to which the caller adds each event just before these checks see it
   * @param onceRule the rule that an operation takes effect once
   * @param linearizableRule the rule that all results fit the model
   */
  protected ClientResultChecks(
      Header header,
      RunIndex run,
      Model model,
      RuleEntry onceRule,
      RuleEntry linearizableRule,
      SearchLimits limits) {
    this.header = header;
    this.log = new ClientLog(run);
    this.model = model;
    this.onceRule = onceRule;
    this.linearizableRule = linearizableRule;
    this.limits = limits;
    this.diagnosisLimits = limits.forExplaining();
  }

  /** Adds an event; returns the client's operation that it completes, or null. */
  protected final @Nullable ClientOperation add(TraceEvent event) {
    return log.on(event);
  }

  /** All operations in the order of their calls. */
  protected final List<ClientOperation> operations() {
    return log.all();
  }

  /** The history entry of an operation as of this event id; it is pending if it completed later. */
  protected abstract Operation historyEntry(ClientOperation operation, int event);

  /** The history entry of an operation as of now. */
  protected final Operation historyEntry(ClientOperation operation) {
    return historyEntry(operation, Integer.MAX_VALUE);
  }

  /**
   * The operations that may have been repeated before the wrong result, with their repeat counts.
   */
  protected abstract Map<ClientOperation, Integer> repeatCandidates(ClientOperation wrongOperation);

  /**
   * Describes how servers handled an operation that may have taken effect again.
   *
   * @param evidence the list to which this method adds the events that it describes
   * @return a clause to append to a sentence, beginning with {@code "; "}; it may be empty
   */
  protected abstract String describeHandlingAndAddEvidence(
      ClientOperation repeated, List<TraceEvent> evidence);

  /** The event that shows a server applying the operation a second time; null if none is known. */
  protected @Nullable TraceEvent findSecondExecution(
      ClientOperation repeated, ClientOperation wrongOperation) {
    return null;
  }

  /** The results that the wrong operation should have returned. */
  protected ExpectedResults expectedResults(
      KeyVerdict.NotLinearizable failure, ClientOperation wrongOperation) {
    return new ExpectedResults(failure.expected(), !failure.expected().isEmpty());
  }

  protected final boolean knowsExpectedResult(ClientOperation wrongOperation) {
    return !expectedByOperation
        .getOrDefault(wrongOperation, ExpectedResults.UNKNOWN)
        .values
        .isEmpty();
  }

  /** Such as {@code c0's get(k) returned "a", expected "ab"}. */
  protected final String describeResult(ClientOperation wrongOperation) {
    ExpectedResults expected =
        expectedByOperation.getOrDefault(wrongOperation, ExpectedResults.UNKNOWN);
    String returned =
        describe(wrongOperation)
            + " returned "
            + OperationText.value(wrongOperation.result().value());
    return expected.values.isEmpty()
        ? returned
        : "%s, expected %s%s"
            .formatted(
                returned,
                expected.isComplete ? "" : "for example ",
                String.join(" or ", expected.values));
  }

  /** True if a stale read would explain the wrong result. */
  boolean isStaleRead(ClientOperation wrongOperation) {
    return false;
  }

  /** Adds the cause to the violation for a wrong result, if the cause is known. */
  protected Finding addCause(Finding finding, ClientOperation wrongOperation) {
    return finding;
  }

  /** The report entry for results whose linearizability couldn't be decided. */
  protected abstract Finding undecidedFinding(KeyVerdict.Unknown unknown);

  /** Checks all results so far; returns empty if they are linearizable. */
  protected final Optional<Finding> checkResults() {
    Map<Operation, ClientOperation> byOperation = new LinkedHashMap<>();
    log.all().forEach(operation -> byOperation.put(historyEntry(operation), operation));
    History history = new History(model, List.copyOf(byOperation.keySet()));
    HistoryVerdict verdict = Linearizability.check(history, limits, (done, keys) -> {});
    return verdict.failures().stream()
        .findFirst()
        .map(failure -> notLinearizable(failure, byOperation))
        .or(() -> verdict.unknowns().stream().findFirst().map(this::undecidedFinding));
  }

  private Finding notLinearizable(
      KeyVerdict.NotLinearizable failure, Map<Operation, ClientOperation> byOperation) {
    ClientOperation wrongOperation =
        Objects.requireNonNull(byOperation.get(failure.wrongOperation()));
    expectedByOperation.put(wrongOperation, expectedResults(failure, wrongOperation));
    // The proof is a small set of operations, including the wrong one, that has no valid order.
    List<ClientOperation> proof = lookUp(failure.subHistory(), byOperation);

    // An operation that was never sent is a certain cause, whereas a repetition is only a guess.
    // But the built-in Paxos store has a separate rule for unsent operations.
    boolean isPaxosStore = header.lab().isEmpty();
    boolean hasCertainCause = !isPaxosStore && hasUnsentOperation(proof, wrongOperation);
    if (!hasCertainCause) {
      Optional<Finding> repetition = explainAsRepetition(wrongOperation);
      if (repetition.isPresent()) {
        return repetitionReport(wrongOperation).withContradictedOperation(repetition.get(), proof);
      }
    }

    Finding violation =
        addCause(linearizabilityViolation(failure, wrongOperation, proof), wrongOperation);
    // A proof with only the wrong operation doesn't show why another result was expected.
    boolean needsContext = proof.size() <= 1 && violation.cause() == null;
    return needsContext
        ? withBasis(violation, wrongOperation, lookUp(failure.basis(), byOperation))
        : violation;
  }

  private static List<ClientOperation> lookUp(
      List<Operation> entries, Map<Operation, ClientOperation> byOperation) {
    return entries.stream().map(entry -> Objects.requireNonNull(byOperation.get(entry))).toList();
  }

  /** True if an operation of the proof completed although its client had sent no request. */
  private static boolean hasUnsentOperation(
      List<ClientOperation> proof, ClientOperation wrongOperation) {
    int resultEvent = wrongOperation.result().id();
    return proof.stream()
        .anyMatch(operation -> operation.isCompleteBy(resultEvent) && operation.sends().isEmpty());
  }

  /** Creates a violation without a cause, whose evidence is the proof's calls and results. */
  private Finding linearizabilityViolation(
      KeyVerdict.NotLinearizable failure,
      ClientOperation wrongOperation,
      List<ClientOperation> proof) {
    List<TraceEvent> evidence = new ArrayList<>();
    for (ClientOperation operation : proof) {
      evidence.add(operation.call());
      if (operation.isComplete()) {
        evidence.add(operation.result());
      }
    }
    Finding violation =
        createViolation(
            linearizableRule, wrongOperation, /* blamedRequest= */ null, failure.text(), evidence);

    // Mark the last operation that completed before the wrong one began, which the result ignores.
    return evidence.stream()
        .filter(event -> event instanceof Result && event.id() < wrongOperation.call().id())
        .map(TraceEvent::id)
        .max(Integer::compare)
        .map(earlierResult ->
            violation.marking(List.of(earlierResult, wrongOperation.result().id())))
        .orElse(violation);
  }

  /**
   * Adds to the evidence the latest operations of the basis, which are those that determine the
   * correct result.
   */
  private static Finding withBasis(
      Finding finding, ClientOperation wrongOperation, List<ClientOperation> basis) {
    Stream<Integer> basisEvents =
        basis.stream()
            .filter(operation -> operation.isCompleteBy(wrongOperation.result().id()))
            .sorted(Comparator.comparingInt(operation -> -operation.result().id()))
            .limit(MAX_BASIS_OPERATIONS)
            .flatMap(operation -> Stream.of(operation.call().id(), operation.result().id()));
    List<Integer> evidence =
        Stream.concat(finding.evidence().stream(), basisEvents).sorted().toList();
    String sourceLine = finding.where();
    return finding.shownBy(evidence, sourceLine);
  }

  /** Returns a violation of the exactly-once rule if a repetition explains the wrong result. */
  final Optional<Finding> explainAsRepetition(ClientOperation wrongOperation) {

    return new RepeatedExecutionSearch(this, wrongOperation)
        .findRepeatedOperation()
        .map(repeated -> repetitionReport(wrongOperation).suspect(repeated));
  }

  /**
   * The violation for an operation that seems to have taken effect more than once.
   *
   * @param repetition a sentence on how the wrong result reveals the repetition
   */
  protected final Finding repetitionViolation(
      ClientOperation repeated, ClientOperation wrongOperation, String repetition) {
    return repetitionReport(wrongOperation).violation(repeated, repetition);
  }

  private RepeatedExecutionReport repetitionReport(ClientOperation wrongOperation) {
    return new RepeatedExecutionReport(this, onceRule, wrongOperation);
  }

  /**
   * True if the history up to the wrong result would be linearizable had {@code changed} returned
   * {@code result}.
   */
  protected final boolean isLinearizableWithResult(
      ClientOperation wrongOperation, ClientOperation changed, Value result) {
    Operation original = historyEntry(changed, wrongOperation.result().id());
    return isLinearizable(
        historyUpTo(wrongOperation).stream()
            .map(entry -> entry.equals(original) ? entry.withResult(result) : entry)
            .toList());
  }

  /** The history of the wrong operation's key, as of the moment when that operation completed. */
  final List<Operation> historyUpTo(ClientOperation wrongOperation) {
    int resultEvent = wrongOperation.result().id();
    String key = historyEntry(wrongOperation).key();
    return log.all().stream()
        .filter(operation -> operation.call().id() < resultEvent)
        .map(operation -> historyEntry(operation, resultEvent))
        .filter(operation -> operation.key().equals(key))
        .toList();
  }

  /** True once the diagnosis has used its budget, so that every further hypothesis is rejected. */
  final boolean isDiagnosisBudgetSpent() {
    return diagnosisLimits.isSpent();
  }

  /** True if a hypothetical history is shown to be linearizable within the diagnosis's budget. */
  final boolean isLinearizable(List<Operation> history) {
    SearchLimits limit =
        diagnosisLimits.withMaxConfigurations(
            MAX_DIAGNOSIS_CONFIGURATIONS + EXTRA_CONFIGURATIONS_PER_OPERATION * history.size());
    return !isDiagnosisBudgetSpent()
        && Linearizability.outcome(new History(model, history), limit) == Outcome.LINEARIZABLE;
  }

  /**
   * The events to highlight for a repetition: its call, and the last reply before the wrong result.
   */
  protected List<TraceEvent> eventsToMark(
      ClientOperation repeated, List<TraceEvent> evidence, ClientOperation wrongOperation) {
    List<TraceEvent> marked = new ArrayList<>(List.of(repeated.call()));
    evidence.stream()
        .filter(event -> event instanceof Reply && event.id() < wrongOperation.result().id())
        .reduce((earlier, later) -> later)
        .ifPresent(marked::add);
    return marked;
  }

  /** The last of an operation's {@link #replies}, or null. */
  protected static @Nullable Reply lastReply(ClientOperation operation) {
    return replies(operation).reduce((earlier, later) -> later).orElse(null);
  }

  /**
   * The replies that the client received. If some requests have an {@code opId}, only replies to
   * those count.
   */
  protected static Stream<Reply> replies(ClientOperation operation) {
    Set<Integer> rpcsWithId =
        operation.sends().stream()
            .filter(send -> ClientOperation.idFields(send, "opId").findAny().isPresent())
            .map(Send::rpc)
            .collect(toSet());
    return operation.receivedReplies().stream()
        .filter(reply -> rpcsWithId.isEmpty() || rpcsWithId.contains(reply.rpc()));
  }

  /**
   * Creates a violation at an operation's result. Evidence after that result is dropped.
   *
   * @param blamedRequest the client's request whose source line the report should show; if there is
   *     none, the report shows the line that sent the server's last reply
   */
  protected final Finding createViolation(
      RuleEntry rule,
      ClientOperation operation,
      @Nullable Send blamedRequest,
      String text,
      List<TraceEvent> evidence) {
    Return result = operation.result();
    Reply reply = lastReply(operation);
    List<Integer> evidenceIds =
        Stream.concat(evidence.stream(), Stream.of(reply, result))
            .filter(event -> event != null && event.id() <= result.id())
            .map(TraceEvent::id)
            .sorted()
            .distinct()
            .toList();
    TraceEvent blamedEvent = blamedRequest == null ? reply : blamedRequest;
    int peer = blamedRequest == null ? result.peer() : blamedRequest.from();
    String sourceLine = blamedEvent == null ? null : blamedEvent.at();
    ExpectedResults expected = expectedByOperation.getOrDefault(operation, ExpectedResults.UNKNOWN);
    return new Finding(rule.id(), rule.severity(), result.id(), peer, text, evidenceIds, sourceLine)
        .with(
            Facts.NONE.withValues(
                stringValues(evidence, result), expected.isComplete ? expected.values : List.of()));
  }

  /** The non-empty strings in the arguments of the evidence's calls, and in the result. */
  private static List<String> stringValues(List<TraceEvent> evidence, Return result) {
    Stream<Value> written =
        RunIndex.eventsOfType(evidence, TraceEvent.Invoke.class)
            .flatMap(call -> call.arguments().stream());
    return Stream.concat(written, Stream.ofNullable(result.value()))
        .flatMap(
            value -> value instanceof Value.Text string ? Stream.of(string.text()) : Stream.empty())
        .filter(text -> !text.isEmpty())
        .distinct()
        .toList();
  }

  /** Names an operation with its client, such as {@code c0's put(k, "x")}. */
  protected final String describe(ClientOperation operation) {
    return nodeName(operation.call().peer()) + "'s " + describeCall(operation);
  }

  /** Names an operation without its client, such as {@code put(k, "x")}. */
  protected final String describeCall(ClientOperation operation) {
    return OperationText.brief(historyEntry(operation));
  }

  protected final String nodeName(int node) {
    return header.nodes().get(node).name();
  }
}
