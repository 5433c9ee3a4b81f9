package paxoslab.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import paxoslab.history.HistoryVerdict.Outcome;
import paxoslab.trace.VirtualTime;
import paxoslab.util.BinarySearch;

/**
 * Explains why a result isn't linearizable, in a sentence that a reader can verify against the
 * history. For example: {@code get(x) returned "a" at 9 ms, but put(x, "b") had completed at 5 ms.}
 *
 * <p>The input is a <em>proof</em>: a few operations, including the one with the wrong result, that
 * have no valid order. {@link #reason} tries several common explanations on the proof, and uses the
 * first that applies.
 *
 * <p>A result of the key-value store is made of the written strings, so it reveals which writes it
 * reflects. A lab's model is opaque, so there an explanation is tested by changing the history
 * accordingly, and checking whether it becomes linearizable.
 */
final class WrongResultExplainer {
  /** Moving an operation to this client frees it from the order of its real client's operations. */
  private static final int FICTITIOUS_CLIENT = Integer.MAX_VALUE;

  /** The history index of a duplicate, which differs from that of every real operation. */
  private static final int FICTITIOUS_INDEX = Integer.MAX_VALUE;

  /** The operation with the wrong result. */
  private final Call wrongCall;

  /** All operations on its key. */
  private final List<Call> calls;

  /** The proof without the wrong operation. */
  private final List<Call> otherProofCalls;

  private final SearchLimits limits;

  /** True for the key-value store's model, and false for an opaque one. */
  private final boolean resultsRevealWrites;

  private final CorrectResults correctResults;

  /** The times that the sentence names, collected while it is composed. */
  private final Set<Long> mentionedTimes = new HashSet<>();

  private boolean useExactTimes;

  /**
   * Prepares to explain a result.
   *
   * @param calls a list that includes all operations on the wrong operation's key
   * @param proof has operations on several keys only if each key by itself is linearizable
   */
  WrongResultExplainer(
      Call wrongCall,
      List<Call> calls,
      List<Call> proof,
      CorrectResults correctResults,
      SearchLimits limits) {
    this.wrongCall = wrongCall;
    this.calls = calls.stream().filter(this::isOnSameKey).toList();
    this.otherProofCalls = proof.stream().filter(call -> !call.equals(wrongCall)).toList();
    this.limits = limits;
    this.resultsRevealWrites = wrongCall.model().unobservedState() != null;
    this.correctResults = correctResults;
  }

  /** Returns the explanation. Times are rounded to milliseconds, unless that makes two equal. */
  String sentence() {
    String sentence = composeSentence();
    useExactTimes =
        mentionedTimes.stream().map(OperationText::roundToMillis).distinct().count()
            < mentionedTimes.size();
    return useExactTimes ? composeSentence() : sentence;
  }

  private String composeSentence() {
    Operation wrong = wrongCall.operation();
    return "%s returned %s at %s, but %s."
        .formatted(
            OperationText.call(wrong),
            OperationText.value(wrong.answer()),
            mentionTime(wrong.completed()),
            reason());
  }

  /** Formats a time, and adds it to {@link #mentionedTimes}. */
  private String mentionTime(long micros) {
    mentionedTimes.add(micros);
    return VirtualTime.formatExact(useExactTimes ? micros : OperationText.roundToMillis(micros));
  }

  /** The part of the sentence after "but". */
  private String reason() {
    if (!otherProofCalls.stream().allMatch(this::isOnSameKey)) {
      return "no order of the operations on all keys gives that value, although each key by itself"
          + " is linearizable";
    } else if (resultsRevealWrites && otherProofCalls.isEmpty()) {
      return explainUnwrittenValue();
    }
    Optional<String> detail =
        explainMissingWrite()
            .or(this::explainFutureWrite)
            .or(this::explainConflictingResult)
            .or(this::explainRepeatedWrite)
            .or(this::explainReorderedWrites);
    return resultsRevealWrites
        ? detail.orElse("no order of the other operations gives that value")
        : correctResults.describe() + detail.map(": "::concat).orElse("");
  }

  private boolean isOnSameKey(Call call) {
    return call.key().equals(wrongCall.key());
  }

  /** Describes a write that completed before the call, but is missing from the result. */
  private Optional<String> explainMissingWrite() {
    return writes(otherProofCalls)
        .takeWhile(_ -> resultsRevealWrites || !limits.isOutOfSteps())
        .filter(write -> write.precedes(wrongCall) && !isReflectedInResult(write))
        // An opaque model may list a read as a write. So skip one whose result alone conflicts.
        .filter(write -> resultsRevealWrites || !isLinearizableIgnoringResult(write))
        .max(Call.BY_COMPLETION)
        .map(this::describeMissingWrite);
  }

  private String describeMissingWrite(Call write) {
    StringBuilder text = new StringBuilder(describeCompletion(write));
    // A long result is shortened, so the reader can't see that an append is missing from it.
    boolean isAppend = resultsRevealWrites && !write.isReset();
    if (isAppend && !OperationText.isShownInFull(wrongValue())) {
      text.append(" and is missing from that result");
    }
    lastReadThatSaw(write).ifPresent(read -> text.append(", and ").append(describeResult(read)));
    if (!resultsRevealWrites) {
      // The write may matter only through later ones, such as a swap that moved its value.
      writes(otherProofCalls)
          .filter(later -> write.precedes(later) && later.precedes(wrongCall))
          .forEachOrdered(later -> text.append(", and ").append(describeCompletion(later)));
    }
    return text.toString();
  }

  private boolean isLinearizableIgnoringResult(Call other) {
    return isLinearizableIfReplaced(other, other.operation().withoutResult());
  }

  private boolean isReflectedInResult(Call write) {
    return resultsRevealWrites
        ? write.mayBeObservedBy(wrongCall)
        : !isLinearizable(upToWrongResult(without(write)));
  }

  private String describeCompletion(Call write) {
    Operation operation = write.operation();
    return OperationText.call(operation)
        + " had completed at "
        + mentionTime(operation.completed());
  }

  /** The last read that observed this write, and completed before the wrong operation began. */
  private Optional<Call> lastReadThatSaw(Call write) {
    return calls.stream()
        .filter(call -> call.isRead() && call.precedes(wrongCall))
        .filter(call -> call.operation().end() >= write.operation().begin())
        .filter(_ -> !KeyValueStore.text(write.operation()).isEmpty())
        .filter(write::mayBeObservedBy)
        .max(Call.BY_COMPLETION);
  }

  private String describeResult(Call other) {
    Operation operation = other.operation();
    return "c%d had %s %s%s at %s"
        .formatted(
            operation.client(),
            other.isRead() ? "read" : "got",
            OperationText.value(operation.answer()),
            other.isRead() ? "" : " from " + OperationText.call(operation),
            mentionTime(operation.completed()));
  }

  /**
   * Describes a write that the result reflects, although the same client began it afterwards, in
   * the same microsecond.
   */
  private Optional<String> explainFutureWrite() {
    return writes(otherProofCalls)
        .filter(write -> wrongCall.precedes(write) && write.mayBeObservedBy(wrongCall))
        .findFirst()
        .map(write ->
            "c%d called %s only after that result"
                .formatted(write.operation().client(), OperationText.call(write.operation())));
  }

  /** Describes another operation whose result contradicts this one. */
  private Optional<String> explainConflictingResult() {
    List<Call> answered = otherProofCalls.stream().filter(Call::hasResult).toList();
    String results = answered.size() == 1 ? "both results" : "all their results";
    String noOrder = ", and no order of the operations gives " + results;
    return answered.stream()
        .filter(other -> resultsRevealWrites || isLinearizableIgnoringResult(other))
        .max(Call.BY_COMPLETION)
        .map(last -> describeResult(last) + (last.precedes(wrongCall) ? "" : noOrder));
  }

  /** Describes a write whose second execution would make the result correct. */
  private Optional<String> explainRepeatedWrite() {
    return writes(otherProofCalls)
        .takeWhile(_ -> !limits.isSpent())
        .filter(write -> write.mayBeObservedBy(wrongCall) && isLinearizableIfRepeated(write))
        .findFirst()
        .map(this::describeCallCount);
  }

  private String describeCallCount(Call write) {
    Operation request = write.operation().withoutResult();
    long count =
        writes(callsInvokedBeforeResult())
            .filter(other -> other.operation().withoutResult().hasSameCallAndResult(request))
            .count();
    String howOften = count == 1 ? "once, by c" + write.operation().client() : count + " times";
    String calls = OperationText.call(write.operation()) + " had been called only " + howOften;
    // The result is also that of a later put that was lost.
    return writes(otherProofCalls)
        .filter(put ->
            resultsRevealWrites && put.isReset() && write.precedes(put) && put.precedes(wrongCall))
        .max(Call.BY_COMPLETION)
        .map(put -> describeCompletion(put) + ", and " + calls + ", before that")
        .orElse(calls);
  }

  private boolean isLinearizableIfRepeated(Call write) {
    Call duplicate = new Call(FICTITIOUS_INDEX, write.operation(), write.model());
    if (!resultsRevealWrites) {
      // The proof alone would allow other writes to be omitted, so too many results would fit.
      LinearizationProblem all = upToWrongResult(calls);
      List<Call> optional = new ArrayList<>(all.optional());
      optional.add(duplicate.withoutResult());
      return isLinearizable(
          new LinearizationProblem(all.model(), all.required(), optional, List.of()));
    }
    // A free write may take effect at any time, and any number of times.
    LinearizationProblem problem =
        SubHistory.problem(
            wrongCall,
            SubHistory.groupIdenticalWrites(callsInvokedBeforeResult()),
            new HashSet<>(otherProofCalls));
    List<Call> free = new ArrayList<>(problem.free());
    free.add(duplicate);
    return isLinearizable(
        new LinearizationProblem(problem.model(), problem.required(), problem.optional(), free));
  }

  /** True if the result would be correct with one operation replaced by another. */
  private boolean isLinearizableIfReplaced(Call replaced, Operation replacement) {
    return !limits.isSpent()
        && isLinearizable(upToWrongResult(Call.replace(calls, replaced, replacement)));
  }

  /** Describes two non-overlapping writes that took effect in the wrong order. */
  private Optional<String> explainReorderedWrites() {
    List<Call> proofWrites = writes(otherProofCalls).toList();
    for (Call first : proofWrites) {
      if (!resultsRevealWrites
          && !isLinearizableIfReplaced(first, first.operation().asRepeatBy(FICTITIOUS_CLIENT))) {
        continue; // Delaying this write indefinitely doesn't help, so no swap with a later one can.
      }
      for (Call second : proofWrites) {
        Operation overlapping =
            second.operation().asInvokedAt(first.operation().begin(), FICTITIOUS_CLIENT);
        if (first.precedes(second)
            && (resultsRevealWrites || isLinearizableIfReplaced(second, overlapping))) {
          return Optional.of(describeOrder(first, second));
        }
      }
    }
    return Optional.empty();
  }

  private String describeOrder(Call first, Call second) {
    return "%s, before %s was called at %s"
        .formatted(
            describeCompletion(first),
            OperationText.call(second.operation()),
            mentionTime(second.operation().invoked()));
  }

  /** The string that the wrong get returned. */
  private String wrongValue() {
    return KeyValueStore.text(wrongCall.operation());
  }

  /**
   * Explains a value that no combination of the writes invoked so far produces. Either it needs a
   * write that was called later, or some part of it was never written.
   */
  private String explainUnwrittenValue() {
    List<Call> later =
        writes(calls)
            .filter(call -> call.operation().begin() > wrongCall.operation().end())
            .filter(call -> call.mayBeObservedBy(wrongCall))
            .sorted(Call.BY_INVOCATION)
            .toList();
    if (!later.isEmpty() && isProducibleWith(later)) {
      int last =
          BinarySearch.firstIndex(later.size() - 1, i -> isProducibleWith(later.subList(0, i + 1)));
      Operation write = later.get(last).operation();
      return OperationText.call(write) + " was called only at " + mentionTime(write.invoked());
    }
    int length = producibleLength();
    return length == 0
        ? "no client had written that value to " + wrongCall.key()
        : "the writes account only for " + OperationText.value(wrongValue().substring(0, length));
  }

  /** True if the earlier writes and these later ones can produce the value, in any order. */
  private boolean isProducibleWith(List<Call> later) {
    List<Call> writes = new ArrayList<>(callsInvokedBeforeResult());
    writes.addAll(later);
    return isLinearizable(
        SubHistory.problem(wrongCall, SubHistory.groupIdenticalWrites(writes), Set.of()));
  }

  /** The length of the value's longest prefix that the writes invoked so far can produce. */
  private int producibleLength() {
    String value = wrongValue();
    // By length: whether appends, possibly after a put, can produce that prefix.
    boolean[] producible = new boolean[value.length() + 1];
    producible[0] = true;
    int longest = 0;
    List<Call> earlierWrites = writes(callsInvokedBeforeResult()).toList();
    for (int length = 0; length <= value.length(); length++) {
      if (producible[length]) {
        longest = length;
        int from = length;
        earlierWrites.stream()
            .filter(call -> from == 0 || !call.isReset()) // A put can only begin the value.
            .map(call -> KeyValueStore.text(call.operation()))
            .filter(text -> value.startsWith(text, from))
            .forEach(text -> producible[from + text.length()] = true);
      }
    }
    return longest;
  }

  private LinearizationProblem upToWrongResult(List<Call> history) {
    return LinearizationProblem.upToAndIncluding(wrongCall, history);
  }

  private List<Call> without(Call removed) {
    return calls.stream().filter(call -> !call.equals(removed)).toList();
  }

  private boolean isLinearizable(LinearizationProblem problem) {
    return new LinearizationSearch(problem, limits).run() == Outcome.LINEARIZABLE;
  }

  private List<Call> callsInvokedBeforeResult() {
    return wrongCall.invokedBeforeCompletion(calls);
  }

  private static Stream<Call> writes(List<Call> calls) {
    return calls.stream().filter(call -> !call.isRead()).sorted(Comparator.comparing(Call::index));
  }
}
