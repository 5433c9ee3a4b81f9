package paxoslab.history;

import static java.util.stream.Collectors.toSet;

import java.util.ArrayList;
import java.util.Comparator;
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
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.Value;

/**
 * Checks that the results that clients saw in a run are linearizable with respect to the service's
 * {@link Model}. If one isn't, {@link Repeats} first tries to explain it as a repeated execution.
 */
public abstract class AnswerChecks {
  /** A lower search limit for guessing the cause than for reaching the verdict. */
  private static final int MAX_GUESSES = 20_000;

  /** How many of the latest operations that determine the correct result are shown. */
  private static final int MAX_BASIS = 3;

  private final ClientLog log;
  protected final Header header;
  final Model model;
  private final RuleEntry once;
  private final RuleEntry linearizable;
  final SearchLimits limits;
  private final SearchLimits guesses;

  /**
   * Checks for one run.
   *
   * @param run has each event before these checks see it, and no later one
   * @param once the rule that an operation takes effect once
   * @param linearizable the rule that all results fit the model
   */
  protected AnswerChecks(
      Header header,
      RunIndex run,
      Model model,
      RuleEntry once,
      RuleEntry linearizable,
      SearchLimits limits) {
    this.header = header;
    this.log = new ClientLog(run);
    this.model = model;
    this.once = once;
    this.linearizable = linearizable;
    this.limits = limits;
    this.guesses = limits.forExplaining();
  }

  /** Adds an event; returns the client's operation that it completes, or null. */
  protected final @Nullable ClientOperation add(TraceEvent event) {
    return log.on(event);
  }

  /** All operations in the order of their calls. */
  protected final List<ClientOperation> operations() {
    return log.all();
  }

  /** An operation's state at an event of the run. */
  protected abstract Operation operation(ClientOperation one, int event);

  /** An operation's current state. */
  protected final Operation operation(ClientOperation one) {
    return operation(one, Integer.MAX_VALUE);
  }

  /** The operations that may have taken effect again before the wrong result, and how often. */
  protected abstract Map<ClientOperation, Integer> mayRepeat(ClientOperation misfit);

  /**
   * Describes how servers handled an operation that may have taken effect again.
   *
   * @param evidence gets the events that show it
   * @return a clause that begins with {@code "; "}, or ""
   */
  protected abstract String handling(ClientOperation again, List<TraceEvent> evidence);

  /** The event, with its line, at which a server had applied the operation again; or null. */
  protected @Nullable TraceEvent appliedAgain(ClientOperation again, ClientOperation misfit) {
    return null;
  }

  /** True if a wrong result that a repeat would explain is a stale read as well. */
  boolean isStaleRead(ClientOperation misfit) {
    return false;
  }

  /** Adds the cause to the violation for a wrong result, if the cause is known. */
  protected Finding explained(Finding finding, ClientOperation misfit) {
    return finding;
  }

  /** The report entry for results whose linearizability couldn't be decided. */
  protected abstract Finding undecided(KeyVerdict.Unknown unknown);

  /** Checks all results so far. */
  protected final Optional<Finding> checkResults() {
    Map<Operation, ClientOperation> byOperation = new LinkedHashMap<>();
    log.all().forEach(one -> byOperation.put(operation(one), one));
    History history = new History(model, List.copyOf(byOperation.keySet()));
    HistoryVerdict verdict = Linearizability.check(history, limits, (done, keys) -> {});
    return verdict.failures().stream()
        .findFirst()
        .map(failure -> notLinearizable(failure, byOperation))
        .or(() -> verdict.unknowns().stream().findFirst().map(this::undecided));
  }

  private Finding notLinearizable(
      KeyVerdict.NotLinearizable failure, Map<Operation, ClientOperation> byOperation) {
    ClientOperation misfit = Objects.requireNonNull(byOperation.get(failure.misfit()));
    List<ClientOperation> proof =
        failure.subHistory().stream()
            .map(one -> Objects.requireNonNull(byOperation.get(one)))
            .toList();
    Repeats repeats = repeats(misfit);
    // An operation that no server received is a fact; a repeat is only a guess. Part B has its own
    // rule for that.
    boolean unsent =
        !header.lab().isEmpty()
            && proof.stream()
                .anyMatch(one -> one.isCompleteBy(misfit.result().id()) && one.sends().isEmpty());
    Optional<Finding> again = unsent ? Optional.empty() : repeats.find();
    if (again.isPresent()) {
      return repeats.withContradicted(again.get(), proof);
    }
    List<TraceEvent> evidence = new ArrayList<>();
    for (ClientOperation one : proof) {
      evidence.add(one.call());
      if (one.isComplete()) {
        evidence.add(one.result());
      }
    }
    Finding plain = finding(linearizable, misfit, null, failure.text(), evidence);
    Finding finding =
        plain.with(plain.facts().withValues(plain.facts().values(), failure.expected()));
    // Mark the write that completed earlier, and that the result doesn't reflect.
    Finding original =
        explained(
            evidence.stream()
                .filter(event -> event instanceof Result && event.id() < misfit.call().id())
                .map(TraceEvent::id)
                .max(Integer::compare)
                .map(ignored -> finding.marking(List.of(ignored, misfit.result().id())))
                .orElse(finding),
            misfit);
    List<ClientOperation> basis =
        failure.basis().stream().map(one -> Objects.requireNonNull(byOperation.get(one))).toList();
    return proof.size() > 1 || original.cause() != null
        ? original
        : withBasis(original, misfit, basis);
  }

  /** Adds the operations that determine the correct result, if the proof is the wrong one alone. */
  private static Finding withBasis(
      Finding finding, ClientOperation misfit, List<ClientOperation> basis) {
    Stream<Integer> more =
        basis.stream()
            .filter(one -> one.isCompleteBy(misfit.result().id()))
            .sorted(Comparator.comparingInt(one -> -one.result().id()))
            .limit(MAX_BASIS)
            .flatMap(one -> Stream.of(one.call().id(), one.result().id()));
    return finding.shownBy(
        Stream.concat(finding.evidence().stream(), more).sorted().toList(), finding.where());
  }

  final Repeats repeats(ClientOperation misfit) {
    return new Repeats(this, once, misfit);
  }

  /**
   * The violation for an operation that seems to have taken effect more than once.
   *
   * @param shows how another operation's result reveals it
   */
  protected final Finding tookEffectAgain(
      ClientOperation again, ClientOperation misfit, String shows) {
    return repeats(misfit).of(again, shows);
  }

  /**
   * True if the history up to {@code misfit} would be linearizable had {@code one} returned {@code
   * instead}.
   */
  protected final boolean fits(ClientOperation misfit, ClientOperation one, Value instead) {
    Operation original = operation(one, misfit.result().id());
    return fits(
        until(misfit).stream().map(o -> o.equals(original) ? o.answered(instead) : o).toList());
  }

  /** The operations on the same key that were called before this result, in their state then. */
  final List<Operation> until(ClientOperation misfit) {
    int answered = misfit.result().id();
    String key = operation(misfit).key();
    return log.all().stream()
        .filter(one -> one.call().id() < answered)
        .map(one -> operation(one, answered))
        .filter(operation -> operation.key().equals(key))
        .toList();
  }

  /** True once {@link #fits} has used its budget, and returns false for any history. */
  final boolean isOutOfGuesses() {
    return guesses.isSpent();
  }

  final boolean fits(List<Operation> history) {
    SearchLimits limit = guesses.atMost(MAX_GUESSES + 10 * history.size());
    return !isOutOfGuesses()
        && Linearizability.outcome(new History(model, history), limit) == Outcome.LINEARIZABLE;
  }

  /** The call, and the last reply to it before the wrong result, if the evidence has one. */
  protected List<TraceEvent> marked(
      ClientOperation again, List<TraceEvent> evidence, ClientOperation misfit) {
    List<TraceEvent> marked = new ArrayList<>(List.of(again.call()));
    evidence.stream()
        .filter(event -> event instanceof Reply && event.id() < misfit.result().id())
        .reduce((earlier, later) -> later)
        .ifPresent(marked::add);
    return marked;
  }

  /** The last reply to a request that named the operation; null if there was none. */
  protected static @Nullable Reply lastReply(ClientOperation operation) {
    Set<Integer> named =
        operation.sends().stream()
            .filter(send -> ClientOperation.numbers(send, "opId").findAny().isPresent())
            .map(Send::rpc)
            .collect(toSet());
    return operation.received().stream()
        .filter(reply -> named.isEmpty() || named.contains(reply.rpc()))
        .reduce((earlier, later) -> later)
        .orElse(null);
  }

  /**
   * Creates a violation for an operation.
   *
   * @param clients the client's request whose line is to blame; null to blame the server's last
   *     reply
   */
  protected final Finding finding(
      RuleEntry rule,
      ClientOperation operation,
      @Nullable Send clients,
      String text,
      List<TraceEvent> evidence) {
    Result shows = operation.result();
    Reply ground = lastReply(operation);
    List<Integer> rising =
        Stream.concat(evidence.stream(), Stream.of(ground, shows))
            .filter(event -> event != null && event.id() <= shows.id())
            .map(TraceEvent::id)
            .sorted()
            .distinct()
            .toList();
    TraceEvent line = clients == null ? ground : clients;
    int peer = clients == null ? shows.peer() : clients.from();
    String where = line == null ? null : line.at();
    return new Finding(rule.id(), rule.severity(), shows.id(), peer, text, rising, where)
        .with(Facts.NONE.withValues(strings(evidence, shows), List.of()));
  }

  /** The strings that the operations of a proof wrote or read. */
  private static List<String> strings(List<TraceEvent> evidence, Result shows) {
    Stream<Value> written =
        RunIndex.all(evidence, TraceEvent.Call.class).flatMap(call -> call.arguments().stream());
    return Stream.concat(written, Stream.ofNullable(shows.value()))
        .flatMap(value -> value instanceof Value.Text it ? Stream.of(it.text()) : Stream.empty())
        .filter(text -> !text.isEmpty())
        .distinct()
        .toList();
  }

  /** Such as {@code c0's put(k, "x")}. */
  protected final String describe(ClientOperation one) {
    return name(one.call().peer()) + "'s " + call(one);
  }

  /** Such as {@code put(k, "x")}. */
  protected final String call(ClientOperation one) {
    return OperationText.brief(operation(one));
  }

  protected final String name(int node) {
    return header.nodes().get(node).name();
  }
}
