package paxoslab.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.history.ClientHistory.WrongResult;
import paxoslab.history.HistoryVerdict.Outcome;
import paxoslab.rules.RuleEntry;
import paxoslab.trace.Facts;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Result;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.Location;
import paxoslab.wire.Value;

/**
 * Explains a client's result that no order of the operations allows.
 *
 * <p>If executing some operation more than once would explain the wrong result, that is a violation
 * of the exactly-once rule. Otherwise it is a violation of linearizability, to which a subclass may
 * add a cause from what it knows about the service.
 *
 * <p>A violation is a {@link Finding}. Its <em>evidence</em> lists the events that a report shows,
 * and its <em>marks</em> are the few of these that the report highlights.
 */
public abstract class WrongResultDiagnosis {
  /** The search limit for testing one possible cause, which is lower than that for the verdict. */
  private static final int MAX_DIAGNOSIS_CONFIGURATIONS = 20_000;

  /** That limit grows by this much for each operation in the history. */
  private static final int EXTRA_CONFIGURATIONS_PER_OPERATION = 10;

  /** The most operations that a report shows to justify the correct result. */
  private static final int MAX_BASIS_OPERATIONS = 3;

  protected final ClientHistory history;
  private final RuleEntry onceRule;
  private final RuleEntry linearizableRule;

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
   * Creates the diagnosis for one run.
   *
   * @param onceRule the rule that an operation takes effect once
   * @param linearizableRule the rule that all results fit the model
   */
  protected WrongResultDiagnosis(
      ClientHistory history, RuleEntry onceRule, RuleEntry linearizableRule) {
    this.history = history;
    this.onceRule = onceRule;
    this.linearizableRule = linearizableRule;
    this.diagnosisLimits = history.limits.forExplaining();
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
        history.describe(wrongOperation)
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

  /** The violation for a wrong result. */
  public Finding explain(WrongResult wrong) {
    ClientOperation wrongOperation = wrong.operation();
    KeyVerdict.NotLinearizable failure = wrong.details();
    expectedByOperation.put(wrongOperation, expectedResults(failure, wrongOperation));

    List<ClientOperation> proof = wrong.proof();

    // An operation that was never sent is a certain cause, whereas a repetition is only a guess.
    // But the built-in Paxos store has a separate rule for unsent operations.
    boolean isPaxosStore = history.header.lab().isEmpty();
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
    return needsContext ? withBasis(violation, wrongOperation, wrong.basis()) : violation;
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
    Location sourceLine = finding.where();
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
    Operation original = history.entry(changed, wrongOperation.result().id());
    return isLinearizable(
        history.upTo(wrongOperation).stream()
            .map(entry -> entry.equals(original) ? entry.withResult(result) : entry)
            .toList());
  }

  /** True once the diagnosis has used its budget, so that every further hypothesis is rejected. */
  final boolean isDiagnosisBudgetSpent() {
    return diagnosisLimits.isSpent();
  }

  /** True if a hypothetical history is shown to be linearizable within the diagnosis's budget. */
  final boolean isLinearizable(List<Operation> entries) {
    SearchLimits limit =
        diagnosisLimits.withMaxConfigurations(
            MAX_DIAGNOSIS_CONFIGURATIONS + EXTRA_CONFIGURATIONS_PER_OPERATION * entries.size());
    return !isDiagnosisBudgetSpent()
        && Linearizability.outcome(new History(history.model, entries), limit)
            == Outcome.LINEARIZABLE;
  }

  /**
   * The events to highlight for a repetition: its call, and the last reply before the wrong result.
   */
  protected List<TraceEvent> eventsToMark(
      ClientOperation repeated, List<TraceEvent> evidence, ClientOperation wrongOperation) {
    List<TraceEvent> marked = new ArrayList<>(List.of(repeated.call()));
    evidence.stream()
        .filter(event -> event instanceof Reply && event.id() < wrongOperation.result().id())
        .reduce((_, later) -> later)
        .ifPresent(marked::add);
    return marked;
  }

  /** As {@link ClientHistory#createViolation}, with the results that would have been right. */
  final Finding createViolation(
      RuleEntry rule,
      ClientOperation operation,
      @Nullable Send blamedRequest,
      String text,
      List<TraceEvent> evidence) {
    Finding violation = history.createViolation(rule, operation, blamedRequest, text, evidence);
    ExpectedResults expected = expectedByOperation.getOrDefault(operation, ExpectedResults.UNKNOWN);
    Facts facts = violation.facts();
    return expected.isComplete
        ? violation.with(facts.withValues(facts.values(), expected.values))
        : violation;
  }
}
