package paxoslab.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.history.HistoryVerdict.Outcome;
import paxoslab.history.Model.State;
import paxoslab.trace.VirtualTime;
import paxoslab.wire.Value;

/**
 * Explains why an answer fits nowhere, in a sentence whose every word can be checked in the
 * history.
 */
final class WrongAnswer {
  /** So many right answers are named. */
  private static final int MOST_NAMED = 3;

  /** Each operation that may be left out costs a search of the whole history. */
  private static final int MOST_DEPENDENCIES = 500;

  private final Call misfit;
  private final List<Call> calls;
  private final List<Call> others;
  private final SearchLimits limits;

  /** True if the model knows from an answer which writes it shows; else a search has to tell. */
  private final boolean shows;

  private final Set<Value> right;

  /** The times that the sentence names. */
  private final Set<Long> times = new HashSet<>();

  private boolean exact;

  /**
   * Prepares to explain an answer.
   *
   * @param calls all operations on its key, at least
   * @param proof a few operations that can't be put in order, including the misfit; on several keys
   *     if each key by itself has an order
   */
  WrongAnswer(Call misfit, List<Call> calls, List<Call> proof, SearchLimits limits) {
    this.misfit = misfit;
    this.calls = calls.stream().filter(this::isOnItsKey).toList();
    this.others = proof.stream().filter(call -> !call.equals(misfit)).toList();
    this.limits = limits;
    this.shows = misfit.model().unseen() != null;
    this.right = shows ? Set.of() : rightAnswers();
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
        : onOneMachine() + why.map(": "::concat).orElse("");
  }

  private boolean isOnItsKey(Call call) {
    return call.key().equals(misfit.key());
  }

  /** A write was over before the call, and the answer doesn't show it. */
  private Optional<String> missing() {
    return writes(others)
        .filter(write -> write.precedes(misfit) && !isShown(write))
        // If only its result is in the way, it may be a read that the model can't tell from a
        // write.
        .filter(write -> shows || !fitsWithoutResult(write))
        .max(Call.BY_COMPLETION)
        .map(write -> acknowledged(write) + fromIt(write) + witness(write));
  }

  private boolean fitsWithoutResult(Call other) {
    return fits(until(misfit, with(other, other.operation().unheard())));
  }

  private boolean isShown(Call write) {
    return shows ? write.isShownIn(misfit) : !fits(until(misfit, without(write)));
  }

  /** Names the missing text, which is hard to see in a long result. */
  private String fromIt(Call write) {
    boolean hidden = shows && !write.isReset() && !OperationText.isWhole(read());
    return hidden ? " and is missing from that result" : "";
  }

  private String acknowledged(Call write) {
    Operation operation = write.operation();
    return OperationText.call(operation)
        + " had been acknowledged at "
        + time(operation.completed());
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
   * The answer shows a write that began after it, in the same microsecond: a client does one thing
   * at a time.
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

  /** Another operation got an answer that contradicts this one. */
  private Optional<String> answeredBefore() {
    return others.stream()
        .filter(Call::isAnswered)
        .filter(other -> shows || fitsWithoutResult(other))
        .max(Call.BY_COMPLETION)
        .map(
            last ->
                had(last)
                    + (last.precedes(misfit)
                        ? ""
                        : ", and no order of the operations gives both results"));
  }

  /** The answer would be right if a write had taken effect once more. */
  private Optional<String> repeated() {
    return writes(others)
        .filter(write -> write.isShownIn(misfit) && fitsWith(write))
        .findFirst()
        .map(
            write -> {
              long count =
                  writes(known()).filter(o -> o.operation().isAlike(write.operation())).count();
              String once =
                  count == 1
                      ? "once, by c" + write.operation().client()
                      : count + " times, first by c" + write.operation().client();
              return OperationText.call(write.operation()) + " was called only " + once;
            });
  }

  private boolean fitsWith(Call write) {
    LinearizationProblem puzzle =
        SubHistory.puzzle(misfit, SubHistory.alike(known()), new HashSet<>(others));
    List<Call> again = new ArrayList<>(shows ? puzzle.free() : puzzle.optional());
    again.add(new Call(Integer.MAX_VALUE, write.operation(), write.model()));
    return fits(
        shows
            ? new LinearizationProblem(puzzle.model(), puzzle.required(), puzzle.optional(), again)
            : new LinearizationProblem(puzzle.model(), puzzle.required(), again, List.of()));
  }

  /** Two writes took effect in the wrong order. */
  private Optional<String> outOfOrder() {
    for (Call first : writes(others).toList()) {
      for (Call second : writes(others).toList()) {
        if (first.precedes(second)) {
          return Optional.of(
              acknowledged(first)
                  + ", before "
                  + OperationText.call(second.operation())
                  + " was called at "
                  + time(second.operation().invoked()));
        }
      }
    }
    return Optional.empty();
  }

  /** What a get returned. */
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
    return fits(SubHistory.puzzle(misfit, SubHistory.alike(writes), Set.of()));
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

  /** The answers that would have been right, for a model that can't say what a wrong one shows. */
  private Set<Value> rightAnswers() {
    Operation asked = misfit.operation().unheard();
    Set<Value> found = new LinkedHashSet<>();
    Value next = rightAnswer(asked, found);
    while (next != null && found.add(next) && found.size() <= MOST_NAMED) {
      next = rightAnswer(asked, found);
    }
    return found;
  }

  /**
   * The operations on which the right results depend. Without any of the others, those results are
   * still right and the wrong one is still wrong. Empty if no right result is known.
   */
  Optional<List<Call>> dependencies() {
    List<Call> kept = new ArrayList<>(known());
    if (right.isEmpty() || kept.size() > MOST_DEPENDENCIES) {
      return Optional.empty();
    }
    kept.add(misfit);
    // Latest first: a write can go only after the reads that saw it.
    for (boolean shrunk = true; shrunk; ) {
      shrunk = false;
      for (Call call : kept.stream().sorted(Call.BY_COMPLETION.reversed()).toList()) {
        List<Call> fewer = kept.stream().filter(other -> !other.equals(call)).toList();
        // The write of a stale value stays: without it, nobody would have written that value.
        boolean stays =
            call.equals(misfit)
                || call.operation().arguments().stream()
                    .anyMatch(value -> value.equals(misfit.operation().answer()));
        if (!stays && hasSameResults(fewer)) {
          shrunk = kept.remove(call);
        }
      }
    }
    return Optional.of(kept.stream().sorted(Comparator.comparing(Call::index)).toList());
  }

  private boolean hasSameResults(List<Call> some) {
    return new LinearizationSearch(until(misfit, some), limits).run() == Outcome.NOT_LINEARIZABLE
        && right.stream()
            .allMatch(
                result ->
                    fits(until(misfit, with(some, misfit, misfit.operation().answered(result)))));
  }

  List<String> expected() {
    return right.stream().limit(MOST_NAMED).map(OperationText::value).toList();
  }

  private String onOneMachine() {
    String named = String.join(" or ", expected());
    return right.isEmpty()
        ? "no order of the operations gives that result"
        : "a single server would return "
            + named
            + (right.size() > MOST_NAMED ? ", for example" : "");
  }

  /** A right answer besides those that are known, or null. */
  private @Nullable Value rightAnswer(Operation asked, Set<Value> known) {
    LinearizationProblem puzzle = until(misfit, with(misfit, asked));
    Model model = () -> new Asked(misfit.model().initial(), asked, known);
    LinearizationSearch search =
        new LinearizationSearch(
            new LinearizationProblem(model, puzzle.required(), puzzle.optional(), List.of()),
            limits);
    State state = misfit.model().initial();
    if (search.run() == Outcome.LINEARIZABLE) {
      for (Call call : search.order) {
        if (call.equals(misfit) || state == null) {
          return state == null ? null : state.answer(asked);
        }
        state = state.after(call.operation());
      }
    }
    return null;
  }

  /** A state in which one operation gets none of the answers that are known. */
  private record Asked(State state, Operation asked, Set<Value> known) implements State {
    @Override
    public @Nullable State after(Operation operation) {
      Value answer = operation.equals(asked) ? state.answer(asked) : null;
      State next = answer != null && known.contains(answer) ? null : state.after(operation);
      return next == null ? null : new Asked(next, asked, known);
    }
  }

  private static LinearizationProblem until(Call last, List<Call> calls) {
    return LinearizationProblem.until(last, true, calls);
  }

  private List<Call> without(Call one) {
    return calls.stream().filter(call -> !call.equals(one)).toList();
  }

  private List<Call> with(Call one, Operation instead) {
    return with(calls, one, instead);
  }

  private static List<Call> with(List<Call> calls, Call one, Operation instead) {
    Call other = new Call(one.index(), instead, one.model());
    return calls.stream().map(call -> call.equals(one) ? other : call).toList();
  }

  private boolean fits(LinearizationProblem puzzle) {
    return new LinearizationSearch(puzzle, limits).run() == Outcome.LINEARIZABLE;
  }

  /** The operations that had been invoked when the answer came. */
  private List<Call> known() {
    return calls.stream()
        .filter(call -> !call.equals(misfit))
        .filter(call -> call.operation().begin() <= misfit.operation().end())
        .toList();
  }

  private static Stream<Call> writes(List<Call> calls) {
    return calls.stream().filter(call -> !call.isRead()).sorted(Comparator.comparing(Call::index));
  }
}
