package paxoslab.check.store;

import static org.assertj.core.api.Assertions.assertThat;
import static paxoslab.trace.TraceEvent.NONE;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import paxoslab.api.AppendArgs;
import paxoslab.api.Fate;
import paxoslab.api.GetArgs;
import paxoslab.api.Request;
import paxoslab.check.TraceBuilder;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Value;

class ChosenWritesTest {
  private final List<TraceEvent> events = new ArrayList<>();

  @Test
  void everyOperationOfABatchIsChosenInTheOrderOfTheBatch() {
    call(1, "append", "(a)", new AppendArgs("k", "(a)", "c0", 1));
    call(2, "append", "(b)", new AppendArgs("k", "(b)", "c1", 1));
    call(3, "get", "", new GetArgs("k", "c2", 1));
    choose(0, "c1", "c0", "c2");
    assertThat(writesBeforeLastOperation().map(ChosenWrites::expectedValue)).contains("(b)(a)");
  }

  @Test
  void valueIsUnknownIfADecisionMatchesTwoOperations() {
    call(1, "append", "(a)", new AppendArgs("k", "(a)", "same", 1));
    call(2, "append", "(b)", new AppendArgs("k", "(b)", "same", 1));
    call(3, "get", "", new GetArgs("k", "c2", 1));
    choose(0, "same");
    choose(1, "same");
    choose(2, "c2");
    assertThat(writesBeforeLastOperation()).isEmpty();
  }

  @Test
  void operationWhoseIdsAreInANestedRecordIsRecognized() {
    Value id = ((Value.Struct) batch("c0")).fields().getFirst().value();
    Value put =
        new Value.Struct(
            "Put",
            List.of(new Value.Field("id", id), new Value.Field("key", new Value.Text("other"))));

    assertThat(new OperationMatcher(put).matches(List.of(1L, "c0", "other"))).isTrue();
    assertThat(new OperationMatcher(batch("c0", "c1")).matches(List.of("c0", "c1"))).isFalse();
  }

  private Optional<ChosenWrites> writesBeforeLastOperation() {
    StoreOperationIndex index =
        StoreOperationIndex.of(TraceBuilder.peers(1).trace().header(), events);
    return ChosenWrites.before(index.operations().getLast(), index);
  }

  private void choose(int seq, String... clients) {
    events.add(
        new TraceEvent.StatusIs(events.size(), 0, 0, seq, Fate.CHOSEN, batch(clients), NONE, null));
  }

  private void call(int client, String op, String text, Request<?> request) {
    int id = events.size();
    events.add(new TraceEvent.Invoke(id, 0, client, op, id, "k", new Value.Text(text)));
    events.add(new TraceEvent.Send(id + 1, 0, id, client, 0, request, NONE, null));
  }

  private static Value batch(String... clients) {
    List<Value.Field> operations = new ArrayList<>();
    for (String client : clients) {
      List<Value.Field> parts =
          List.of(
              new Value.Field("key", new Value.Text("k")),
              new Value.Field("client", new Value.Text(client)),
              new Value.Field("number", new Value.Scalar(1L)));
      operations.add(new Value.Field(client, new Value.Struct("Op", parts)));
    }
    return new Value.Struct("Batch", operations);
  }
}
