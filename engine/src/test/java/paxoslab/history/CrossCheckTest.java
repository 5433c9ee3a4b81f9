package paxoslab.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import paxoslab.history.HistoryVerdict.Outcome;
import paxoslab.history.KeyVerdict.Linearizable;
import paxoslab.history.KeyVerdict.NotLinearizable;
import paxoslab.junit.TestLevel;

/** The optimized search agrees with a brute-force search on ten thousand small histories. */
@Tag("slow")
class CrossCheckTest {
  private static final int HISTORIES = TestLevel.NIGHTLY ? 100_000 : 10_000;

  private static void forAll(BiConsumer<List<Operation>, HistoryVerdict> check) {
    for (int seed = 0; seed < HISTORIES; seed++) {
      RandomHistories histories = new RandomHistories(seed);
      List<Operation> operations = seed % 2 == 0 ? histories.next() : histories.crowded();
      check.accept(operations, Linearizability.check(new History(KeyValueStore.MODEL, operations)));
    }
  }

  /** Checks each failure whose wrong operation equals no other operation. */
  private static void forAllFailures(BiConsumer<List<Operation>, NotLinearizable> check) {
    forAll((operations, verdict) ->
        verdict.failures().stream()
            .filter(failure -> Collections.frequency(operations, failure.wrongOperation()) == 1)
            .forEach(failure -> check.accept(operations, failure)));
  }

  /** The operations that a failure is about: those on its key, if they suffice to prove it. */
  private static List<Operation> judged(NotLinearizable failure, List<Operation> operations) {
    boolean ofOneKey = failure.subHistory().stream().allMatch(o -> o.key().equals(failure.key()));
    return ofOneKey ? ofKey(failure.key(), operations) : operations;
  }

  private static List<Operation> ofKey(String key, List<Operation> operations) {
    return operations.stream().filter(o -> o.key().equals(key)).toList();
  }

  @Test
  void verdictsMatchBruteForce() {
    int[] counts = new int[2];
    forAll((operations, verdict) -> {
      boolean expected = BruteForce.isLinearizable(operations);
      assertThat(verdict.outcome())
          .as("%s", operations)
          .isEqualTo(expected ? Outcome.LINEARIZABLE : Outcome.NOT_LINEARIZABLE);
      counts[expected ? 1 : 0]++;
    });
    assertThat(Math.min(counts[0], counts[1])).as("both are many").isGreaterThan(HISTORIES / 8);
  }

  /** A model of the store that gives the search no hints for pruning. */
  private record Plain(String text) implements Model.State {
    @Override
    public Plain after(Operation operation) {
      String given = KeyValueStore.text(operation);
      return switch (operation.op()) {
        case "get" -> operation.answer() == null || given.equals(text) ? this : null;
        case "put" -> new Plain(given);
        default -> new Plain(text + given);
      };
    }
  }

  @Test
  void modelWithoutPruningGivesTheSameVerdicts() {
    forAll((operations, verdict) ->
        assertThat(Linearizability.check(new History(() -> new Plain(""), operations)))
            .as("%s", operations)
            .extracting(HistoryVerdict::outcome)
            .isEqualTo(verdict.outcome()));
  }

  @Test
  void theOrderOfALinearizableKeyExplainsItsAnswers() {
    forAll((operations, verdict) ->
        verdict.keys().stream()
            .filter(Linearizable.class::isInstance)
            .map(Linearizable.class::cast)
            .forEach(key ->
                assertThat(BruteForce.explains(key.order(), ofKey(key.key(), operations)))
                    .as("%s explains %s", key.order(), operations)
                    .isTrue()));
  }

  @Test
  void historyIsLinearizableOnlyUntilTheWrongOperation() {
    forAllFailures((operations, failure) -> {
      List<Operation> until = until(failure.wrongOperation(), judged(failure, operations));
      assertThat(BruteForce.isLinearizable(until)).as("%s", until).isFalse();
      until.remove(failure.wrongOperation());
      assertThat(BruteForce.isLinearizable(until)).as("%s", until).isTrue();
      List<Operation> before = ofKey(failure.key(), until);
      List<Operation> order =
          failure.prefix().stream().map(o -> before.contains(o) ? o : pending(o)).toList();
      assertThat(BruteForce.explains(order, before)).as("%s explains %s", order, before).isTrue();
    });
  }

  @Test
  void subHistoryIsNotLinearizableWhateverTheOtherWritesDid() {
    int[] ofSeveralKeys = new int[1];
    forAllFailures((operations, failure) -> {
      List<Operation> until = until(failure.wrongOperation(), judged(failure, operations));
      List<Operation> others = new ArrayList<>(until);
      failure.subHistory().forEach(o -> others.removeIf(other -> isSame(other, o)));
      others.removeIf(o -> BruteForce.isRead(o));
      List<Operation> all = new ArrayList<>(until);
      all.removeIf(o -> BruteForce.isRead(o) && !failure.subHistory().contains(o));
      assertThat(failure.subHistory()).contains(failure.wrongOperation());
      assertThat(failure.minimal()).isTrue();
      assertThat(BruteForce.isLinearizable(all, others))
          .as("%s of %s", failure.subHistory(), operations)
          .isFalse();
      ofSeveralKeys[0] +=
          failure.subHistory().stream().map(Operation::key).distinct().count() > 1 ? 1 : 0;
    });
    assertThat(ofSeveralKeys[0]).isGreaterThan(10);
  }

  /** True for an operation whose result may not have arrived yet. */
  private static boolean isSame(Operation first, Operation second) {
    return first.client() == second.client()
        && first.op().equals(second.op())
        && first.arguments().equals(second.arguments())
        && first.invoked() == second.invoked();
  }

  private static Operation pending(Operation o) {
    return new Operation(
        o.client(), o.op(), o.key(), o.arguments(), null, o.invoked(), Operation.PENDING);
  }

  /**
   * The history as of a get's completion, without later results. Gets completed in the same
   * microsecond, but listed later, count as never called.
   */
  private static List<Operation> until(Operation last, List<Operation> operations) {
    int end = operations.indexOf(last);
    long now = last.completed();
    List<Operation> result = new ArrayList<>();
    for (int i = 0; i < operations.size(); i++) {
      Operation o = operations.get(i);
      if (o.completed() < now || (o.completed() == now && (!BruteForce.isRead(o) || i <= end))) {
        result.add(o);
      } else if (o.completed() > now && o.invoked() <= now && !BruteForce.isRead(o)) {
        result.add(pending(o));
      }
    }
    return result;
  }
}
