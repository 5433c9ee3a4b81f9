package paxoslab.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import paxoslab.history.HistoryVerdict.Outcome;
import paxoslab.trace.Anomaly;
import paxoslab.wire.Value;

class MissedOperationTest {
  private static final Model LOG = () -> new Log("");

  private final List<Operation> operations = new ArrayList<>();

  /** Like a lab's model, it doesn't declare that appending nothing is a read. */
  private record Log(String text) implements Model.State {
    @Override
    public Model.State after(Operation operation) {
      String next = text + ((Value.Text) operation.arguments().getFirst()).text();
      boolean right = operation.answer() == null || operation.answer().equals(new Value.Text(next));
      return right ? new Log(next) : null;
    }
  }

  private Operation append(String text, String result) {
    long begin = 10L * operations.size();
    Value answer = result == null ? null : new Value.Text(result);
    operations.add(
        new Operation(0, "append", "", List.of(new Value.Text(text)), answer, begin, begin + 5));
    return operations.getLast();
  }

  private Optional<MissedOperation> missedBy(Operation wrong) {
    SearchLimits limits = new SearchLimits(SearchLimits.MAX_CONCURRENT, 10_000);
    return MissedOperation.find(
        wrong,
        new History(LOG, operations),
        some -> Linearizability.outcome(new History(LOG, some), limits) == Outcome.LINEARIZABLE);
  }

  @Test
  void staleReadNamesTheFirstWriteThatItMissed() {
    append("a", "a");
    Operation first = append("b", "ab");
    append("c", "abc");

    assertThat(missedBy(append("", "a"))).contains(new MissedOperation(Anomaly.STALE_READ, first));
  }

  @Test
  void writeIsLostIfAReadShowsOnlyALaterOne() {
    append("a", null);
    Operation lost = append("b", null);
    append("c", null);

    assertThat(missedBy(append("", "ac"))).contains(new MissedOperation(Anomaly.LOST_WRITE, lost));
  }

  @Test
  void writeIsLostIfALaterWriteBuildsOnTheStateBeforeIt() {
    append("a", "a");
    Operation lost = append("b", "ab");

    assertThat(missedBy(append("c", "ac"))).contains(new MissedOperation(Anomaly.LOST_WRITE, lost));
  }

  @Test
  void repeatedOrReorderedWritesAreNeitherStaleNorLost() {
    append("a", null);
    append("b", null);
    assertThat(missedBy(append("", "abb"))).isEmpty();

    operations.remove(2);
    assertThat(missedBy(append("", "ba"))).isEmpty();
  }
}
