package paxoslab.history;

import static org.assertj.core.api.Assertions.assertThat;
import static paxoslab.history.KeyValueStore.operation;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import paxoslab.history.KeyValueStore.Op;

class LostWriteTest {
  private static Optional<Operation> lost(Operation retried, Operation other, Operation wrong) {
    History history = new History(KeyValueStore.MODEL, List.of(retried, other, wrong));
    return LostWrite.find(
        wrong,
        history,
        some -> Linearizability.check(new History(KeyValueStore.MODEL, some)).failures().isEmpty());
  }

  @Test
  void oldValueMayMeanThatTheNextPutWasLost() {
    Operation next = operation(1, Op.PUT, "k", "new", 2, 3);

    assertThat(
            lost(
                operation(0, Op.PUT, "k", "old", 0, 1),
                next,
                operation(1, Op.GET, "k", "old", 4, 5)))
        .contains(next);
  }

  @Test
  void noLossExplainsAnAppendThatShowsTwice() {
    assertThat(
            lost(
                operation(0, Op.APPEND, "k", "a", 0, 1),
                operation(1, Op.APPEND, "k", "b", 2, 3),
                operation(1, Op.GET, "k", "aba", 4, 5)))
        .isEmpty();
  }

  @Test
  void theLostWriteMayBeOlderThanTheRetriedOne() {
    Operation lost = operation(1, Op.APPEND, "k", "a", 0, 1);
    Operation retried = operation(0, Op.APPEND, "k", "b", 2, 3);

    assertThat(lost(retried, lost, operation(1, Op.GET, "k", "b", 4, 5))).contains(lost);
  }
}
