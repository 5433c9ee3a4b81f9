package paxoslab.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import paxoslab.history.HistoryVerdict.Outcome;
import paxoslab.trace.VirtualTime;

/**
 * Explains why a result isn't linearizable, in a sentence that a reader can verify against the
 * history.
 */
final class WrongResultExplainer {
  /** A fictitious client, whose operation is in no program order. */
  private static final int NOBODY = Integer.MAX_VALUE;

  private final Call misfit;
  private final List<Call> calls;
  private final List<Call> others;
  private final SearchLimits limits;

  /** True if the model infers from a result which writes it reflects; else a search is needed. */
  private final boolean shows;

  private final CorrectResults right;

  /** The times that the sentence names. */
  private final Set<Long> times = new HashSet<>();

  private boolean exact;

  /**
   * Prepares to explain a result.
   *
   * @param calls all operations on its key, at least
   * @param proof a few operations that can't be put in order, including the misfit; on several keys
   *     if each key by itself has an order
   */
  WrongResultExplainer(
      Call misfit, List<Call> calls, List<Call> proof, CorrectResults right, SearchLimits limits) {
    this.misfit = misfit;
    this.calls = calls.stream().filter(this::isOnItsKey).toList();
    this.others = proof.stream().filter(call -> !call.equals(misfit)).toList();
    this.limits = limits;
    this.shows = misfit.model().unseen() != null;
    this.right = right;
  }

  /** Its times are in milliseconds, unless two of them would then be the same. */
  String sentence() {
    String sentence = written();
    exact = times.stream().map(OperationText::rounded).distinct().count() < times.size();
    return exact ? written() : sentence;
  }

  private String written() {
    Operation wrong = misfit.operation();
    return "%s returned %s at %s, but %s."
        .formatted(
            OperationText.call(wrong),
            OperationText.value(wrong.answer()),
            time(wrong.completed()),
            reason());
  }

  private String time(long micros) {
    times.add(micros);
    return VirtualTime.exact(exact ? micros : OperationText.rounded(micros));
  }

  private String reason() {
    if (!others.stream().allMatch(this::isOnItsKey)) {
      return "no order of the operations on all keys gives that value, although each key by itself"
          + " is linearizable";
    } else if (shows && others.isEmpty()) {
      return unwritten();
    }
    Optional<String> why =
        missing()
            .or(this::foreseen)
            .or(this::answeredBefore)
            .or(this::repeated)
            .or(this::outOfOrder);
    return shows
        ? why.orElse("no order of the other operations gives that value")
        : right.onOneMachine() + why.map(": "::concat).orElse("");
  }

  private boolean isOnItsKey(Call call) {
    return call.key().equals(misfit.key());
  }

  /** Describes a write that completed before the call, but is missing from the result. */
  private Optional<String> missing() {
    return writes(others)
        .filter(write -> write.precedes(misfit) && !isShown(write))
        // If only its result conflicts, it may be a read that the model can't tell from a write.
        .filter(write -> shows || !fitsWithoutResult(write))
        .max(Call.BY_COMPLETION)
        .map(write -> completed(write) + fromIt(write) + witness(write) + since(write));
  }

  /** The proof's later writes: without a swap, say, a write to another key explains nothing. */
  private String since(Call write) {
    return writes(others)
        .filter(later -> !shows && write.precedes(later) && later.precedes(misfit))
        .map(later -> ", and " + completed(later))
        .collect(Collectors.joining());
  }

  private boolean fitsWithoutResult(Call other) {
    return fitsIf(other, other.operation().withoutResult());
  }

  private boolean isShown(Call write) {
    return shows ? write.isShownIn(misfit) : !fits(until(misfit, without(write)));
  }

  /** Names the missing text, which is hard to see in a long result. */
  private String fromIt(Call write) {
    boolean hidden = shows && !write.isReset() && !OperationText.isWhole(read());
    return hidden ? " and is missing from that result" : "";
  }

  private String completed(Call write) {
    Operation operation = write.operation();
    return OperationText.call(operation) + " had completed at " + time(operation.completed());
  }

  private String witness(Call write) {
    return calls.stream()
        .filter(call -> call.isRead() && call.precedes(misfit))
        .filter(call -> call.operation().end() >= write.operation().begin())
        .filter(call -> !KeyValueStore.text(write.operation()).isEmpty())
        .filter(write::isShownIn)
        .max(Call.BY_COMPLETION)
        .map(call -> ", and " + had(call))
        .orElse("");
  }

  private String had(Call other) {
    Operation operation = other.operation();
    return "c%d had %s %s%s at %s"
        .formatted(
            operation.client(),
            other.isRead() ? "read" : "got",
            OperationText.value(operation.answer()),
            other.isRead() ? "" : " from " + OperationText.call(operation),
            time(operation.completed()));
  }

  /**
   * Describes a write that the result reflects, although the same client began it afterwards, in
   * the same microsecond.
   */
  private Optional<String> foreseen() {
    return writes(others)
        .filter(write -> misfit.precedes(write) && write.isShownIn(misfit))
        .findFirst()
        .map(
            write ->
                "c%d called %s only after that result"
                    .formatted(write.operation().client(), OperationText.call(write.operation())));
  }

  /** Describes another operation whose result contradicts this one. */
  private Optional<String> answeredBefore() {
    List<Call> answered = others.stream().filter(Call::isAnswered).toList();
    String results = answered.size() == 1 ? "both results" : "all their results";
    String noOrder = ", and no order of the operations gives " + results;
    return answered.stream()
        .filter(other -> shows || fitsWithoutResult(other))
        .max(Call.BY_COMPLETION)
        .map(last -> had(last) + (last.precedes(misfit) ? "" : noOrder));
  }

  /** Describes a write whose second execution would make the result correct. */
  private Optional<String> repeated() {
    return writes(others)
        .filter(write -> write.isShownIn(misfit) && fitsWith(write))
        .findFirst()
        .map(
            write -> {
              Operation asked = write.operation().withoutResult();
              long count =
                  writes(known()).filter(o -> o.operation().withoutResult().isAlike(asked)).count();
              String once =
                  count == 1 ? "once, by c" + write.operation().client() : count + " times";
              return OperationText.call(write.operation()) + " had been called only " + once;
            });
  }

  private boolean fitsWith(Call write) {
    Call again = new Call(Integer.MAX_VALUE, write.operation(), write.model());
    if (!shows) {
      // The proof alone would allow other writes to be omitted, so too many results would fit.
      LinearizationProblem all = until(misfit, calls);
      List<Call> optional = new ArrayList<>(all.optional());
      optional.add(again.withoutResult());
      return fits(new LinearizationProblem(all.model(), all.required(), optional, List.of()));
    }
    LinearizationProblem problem =
        SubHistory.problem(misfit, SubHistory.alike(known()), new HashSet<>(others));
    List<Call> free = new ArrayList<>(problem.free());
    free.add(again);
    return fits(
        new LinearizationProblem(problem.model(), problem.required(), problem.optional(), free));
  }

  /** True if the result would be correct had an operation been another one. */
  private boolean fitsIf(Call one, Operation instead) {
    return !limits.isSpent() && fits(until(misfit, Call.with(calls, one, instead)));
  }

  /** Two writes took effect in the wrong order: the result would be correct had they overlapped. */
  private Optional<String> outOfOrder() {
    for (Call first : writes(others).toList()) {
      if (!shows && !fitsIf(first, first.operation().again(NOBODY))) {
        continue; // This saves a search for each later write.
      }
      for (Call second : writes(others).toList()) {
        Operation overlapping = second.operation().begunAt(first.operation().begin(), NOBODY);
        if (first.precedes(second) && (shows || fitsIf(second, overlapping))) {
          return Optional.of(
              completed(first)
                  + ", before "
                  + OperationText.call(second.operation())
                  + " was called at "
                  + time(second.operation().invoked()));
        }
      }
    }
    return Optional.empty();
  }

  /** The string that the wrong get returned. */
  private String read() {
    return KeyValueStore.text(misfit.operation());
  }

  /**
   * The writes invoked by then can't produce the result, even if each took effect several times.
   */
  private String unwritten() {
    List<Call> later =
        writes(calls)
            .filter(call -> call.operation().begin() > misfit.operation().end())
            .filter(call -> call.isShownIn(misfit))
            .sorted(Call.BY_INVOCATION)
            .toList();
    if (!later.isEmpty() && fitsWith(later)) {
      int last = Linearizability.first(later.size(), i -> fitsWith(later.subList(0, i + 1)));
      Operation write = later.get(last).operation();
      return OperationText.call(write) + " was called only at " + time(write.invoked());
    }
    int explained = explained();
    return explained == 0
        ? "no client had written that value to " + misfit.key()
        : "the writes account only for " + OperationText.value(read().substring(0, explained));
  }

  private boolean fitsWith(List<Call> later) {
    List<Call> writes = new ArrayList<>(known());
    writes.addAll(later);
    return fits(SubHistory.problem(misfit, SubHistory.alike(writes), Set.of()));
  }

  /** The number of characters of the result that the writes invoked by then can explain. */
  private int explained() {
    String read = read();
    boolean[] reached = new boolean[read.length() + 1];
    reached[0] = true;
    int most = 0;
    for (int at = 0; at <= read.length(); at++) {
      if (reached[at]) {
        most = at;
        int from = at;
        writes(known())
            .filter(call -> from == 0 || !call.isReset())
            .map(call -> KeyValueStore.text(call.operation()))
            .filter(text -> read.startsWith(text, from))
            .forEach(text -> reached[from + text.length()] = true);
      }
    }
    return most;
  }

  private static LinearizationProblem until(Call last, List<Call> calls) {
    return LinearizationProblem.until(last, true, calls);
  }

  private List<Call> without(Call one) {
    return calls.stream().filter(call -> !call.equals(one)).toList();
  }

  private boolean fits(LinearizationProblem problem) {
    return new LinearizationSearch(problem, limits).run() == Outcome.LINEARIZABLE;
  }

  private List<Call> known() {
    return misfit.knownAmong(calls);
  }

  private static Stream<Call> writes(List<Call> calls) {
    return calls.stream().filter(call -> !call.isRead()).sorted(Comparator.comparing(Call::index));
  }
}
