package paxoslab.visualizer.playback.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import paxoslab.api.AppendArgs;
import paxoslab.api.ChooseArgs;
import paxoslab.api.PutArgs;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.Captions;
import paxoslab.visualizer.playback.protocol.NodeState.Cell;
import paxoslab.visualizer.playback.selection.EventQuery;
import paxoslab.visualizer.sample.Samples;
import paxoslab.visualizer.sample.StoreSample;
import paxoslab.visualizer.sample.TraceBuilder;
import paxoslab.wire.Encoder;
import paxoslab.wire.Value;

class OperationsTest {
  private final Timeline run = new Timeline(StoreSample.healthy());
  private final Operations operations = Operations.of(run);

  private int at(String query) {
    return EventQuery.parse(query, run).matches().getFirst();
  }

  private TimelineOperation operationLabelled(String text) {
    return operations.all().stream().filter(o -> o.text(9).equals(text)).findFirst().orElseThrow();
  }

  @Test
  void anOperationBeginsWithItsCallAndEndsWithItsResult() {
    TimelineOperation get = operationLabelled("get(k)");
    assertThat(run.event(get.call())).isInstanceOf(TraceEvent.Call.class);
    assertThat(run.event(get.result())).isInstanceOf(TraceEvent.Result.class);
    assertThat(get.read()).isEqualTo("a");
    assertThat(operationLabelled("append(k, \"c\")").isPending()).isTrue();
    assertThat(operations.all()).extracting(TimelineOperation::key).containsOnly("k");
  }

  @Test
  void aProposedValueIsMatchedByClientAndNumberRegardlessOfFieldNames() {
    assertThat(operations.encodedIn(StoreSample.op("c1", 1, "append")))
        .extracting(asked -> asked.operation().text(9))
        .containsExactly("append(k, \"b\")");
    assertThat(operations.encodedIn(StoreSample.op("c7", 1, "append"))).isEmpty();
  }

  @Test
  void aReusedOperationNumberIsMatchedToTheProposedOperation() {
    TraceBuilder b = TraceBuilder.store("T", "test", 1, 1);
    List<Value> values = new ArrayList<>();
    for (String text : List.of("a", "b")) {
      int seq = values.size();
      int ask = b.asks(1, "put", seq, "k", text);
      int got = b.deliver(b.send(1, 0, new PutArgs("k", text, "c0", 1), ask));
      values.add(Encoder.encode(new Put("c0", 1, "k", text)));
      b.proposes(0, seq, values.get(seq), got);
      b.completes(1, "put", seq, null, got);
    }

    assertThat(Operations.of(new Timeline(b.build())).encodedIn(values.get(1)))
        .extracting(asked -> asked.operation().written())
        .containsExactly("b");
  }

  private record Put(String clientId, int opId, String key, String value) {}

  private enum Kind {
    PUT
  }

  private record Op(Kind kind, String key, String value, String clientId, int opId) {}

  @Test
  void aProposalThatDiffersFromItsOperationIsShownAsProposed() {
    TraceBuilder b = TraceBuilder.store("T", "test", 1, 1);
    int ask = b.asks(1, "append", 0, "k", "b");
    int got = b.deliver(b.send(1, 0, new AppendArgs("k", "b", "c0", 1), ask));
    Value value = Encoder.encode(new Op(Kind.PUT, "k", "ab", "c0", 1));
    b.knows(0, 0, value, b.proposes(0, 0, value, got));
    Timeline timeline = new Timeline(b.build());

    assertThat(ValueLabel.format(value, 40, timeline)).contains("put(k, \"ab\")");
    assertThat(ValueLabel.format(value, 12, timeline)).isEqualTo("c0 k = ab");
    assertThat(Cell.textOf(value, timeline)).isEqualTo("k = ab");
  }

  @Test
  void aValueWithoutAnIdIsMatchedToTheRequestBeingHandled() {
    TraceBuilder b = TraceBuilder.store("T", "test", 1, 1);
    int ask = b.asks(1, "put", 0, "k", "v");
    int send = b.send(1, 0, new PutArgs("k", "v", "c0", 1), ask);
    int later = b.timer(0, b.timer(0, b.deliver(send)));
    Value token = new Value.Scalar(77);
    b.proposes(0, 0, token, later);
    b.proposes(0, 1, new Value.Scalar(78), TraceEvent.NONE);
    Operations found = Operations.of(new Timeline(b.build()));
    assertThat(found.encodedIn(token)).extracting(a -> a.operation().key()).containsExactly("k");
    assertThat(found.encodedIn(new Value.Scalar(78))).as("nothing led to it").isEmpty();
  }

  /** A server may propose one client's operation while it handles another's. */
  @Test
  void aValueWithAnIdIsMatchedToThatClientRegardlessOfTheLastRequest() {
    TraceBuilder b = TraceBuilder.store("T", "test", 1, 2);
    b.deliver(b.send(1, 0, new AppendArgs("k", "a", "c0", 1), b.asks(1, "append", 0, "k", "a")));
    int last =
        b.deliver(
            b.send(2, 0, new AppendArgs("k", "b", "c1", 1), b.asks(2, "append", 0, "k", "b")));
    Value first =
        new Value.Struct(
            "paxoslab.student.Op",
            List.of(
                new Value.Field("clientId", new Value.Text("c0")),
                new Value.Field("opId", new Value.Scalar(1L))));
    b.proposes(0, 0, first, last);
    assertThat(Operations.of(new Timeline(b.build())).encodedIn(first))
        .extracting(asked -> asked.operation().written())
        .containsExactly("a");
  }

  @Test
  void severalOperationsMayShareAnInstance() {
    TraceBuilder b = TraceBuilder.store("T", "test", 1, 2);
    for (int client = 1; client < 3; client++) {
      String name = "c" + (client - 1);
      int ask = b.asks(client, "put", 0, "k", name);
      b.deliver(b.send(client, 0, new PutArgs("k", name, name, 1), ask));
    }
    Value both =
        new Value.Sequence(List.of(StoreSample.op("c0", 1, "put"), StoreSample.op("c1", 1, "put")));
    b.knows(0, 0, both, b.proposes(0, 0, both, TraceEvent.NONE));
    Timeline timeline = new Timeline(b.build());
    assertThat(Operations.of(timeline).encodedIn(both)).hasSize(2);
    assertThat(Cell.textOf(both, timeline)).isEqualTo("k = c0 +1");
  }

  @Test
  void aBatchInARecordTakesEffectInItsOwnOrder() {
    TraceBuilder b = TraceBuilder.store("T", "test", 1, 2);
    for (int client = 1; client < 3; client++) {
      String name = "c" + (client - 1);
      int ask = b.asks(client, "append", 0, "k", name);
      b.deliver(b.send(client, 0, new AppendArgs("k", name, name, 1), ask));
    }
    Value both =
        new Value.Sequence(List.of(StoreSample.op("c1", 1, null), StoreSample.op("c0", 1, null)));
    Value batch = new Value.Struct("Batch", List.of(new Value.Field("ops", both)));
    b.knows(0, 0, batch, b.proposes(0, 0, batch, TraceEvent.NONE));
    Timeline timeline = new Timeline(b.build());

    assertThat(ObjectHistory.of(timeline).values())
        .extracting(ObjectHistory.Version::value)
        .endsWith("\"c1c0\"");
  }

  @Test
  void valuesOfAKeyFollowTheInstancesAndWhatWasProposedInThem() {
    TraceBuilder b = TraceBuilder.store("T", "test", 1, 2);
    for (int client = 1; client < 3; client++) {
      String name = "c" + (client - 1);
      int ask = b.asks(client, "append", 0, "k", "a" + client);
      b.deliver(b.send(client, 0, new AppendArgs("k", "a" + client, name, 1), ask));
    }
    Value first = StoreSample.op("c0", 1, null);
    Value changed =
        new Value.Struct(
            "Op",
            List.of(
                new Value.Field("key", new Value.Text("k")),
                new Value.Field("text", new Value.Text("other")),
                new Value.Field("clientId", new Value.Text("c1")),
                new Value.Field("opId", new Value.Scalar(1L))));
    b.knows(0, 1, changed, b.proposes(0, 1, changed, TraceEvent.NONE));
    int both = b.knows(0, 0, first, b.proposes(0, 0, first, TraceEvent.NONE));
    Timeline timeline = new Timeline(b.build());

    List<ObjectHistory.Version> values = ObjectHistory.of(timeline).values();
    assertThat(values)
        .extracting(ObjectHistory.Version::value)
        .containsExactly("\"\"", "\"a1\"", "\"a1other\"");
    assertThat(values.get(2).from()).isEqualTo(both);
  }

  @Test
  void counterpartLinksAnOperationAndItsInstanceBothWays() {
    TimelineOperation append = operationLabelled("append(k, \"b\")");
    int instance = operations.counterpart(append.call());
    assertThat(run.event(instance))
        .isInstanceOfSatisfying(
            TraceEvent.StatusIs.class, known -> assertThat(known.seq()).isEqualTo(2));
    assertThat(operations.counterpart(instance)).isEqualTo(append.call());
    assertThat(operations.counterpart(operationLabelled("append(k, \"c\")").call())).isEqualTo(-1);
    assertThat(operations.counterpart(run.size() - 1)).isEqualTo(-1);
  }

  @Test
  void aRunOfPeersHasNoOperations() {
    Timeline peers = new Timeline(Samples.brokenPromise());
    assertThat(Operations.of(peers).all()).isEmpty();
    assertThat(peers.hasClients()).isFalse();
    assertThat(IntStream.range(0, peers.size()).map(i -> Operations.of(peers).counterpart(i)))
        .containsOnly(-1);
  }

  // ---- the servers ----

  @Test
  void aServerLearnsADecisionBySendingOrReceivingIt() {
    TraceBuilder b = TraceBuilder.store("T", "test", 2, 1);
    Value value = StoreSample.op("c0", 1, "put");
    int ask = b.asks(2, "put", 0, "k", "v");
    int got = b.deliver(b.send(2, 0, new PutArgs("k", "v", "c0", 1), ask));
    int tells = b.send(0, 1, new ChooseArgs(0, value), b.proposes(0, 0, value, got));
    int told = b.after(1_000).deliver(tells);
    Timeline timeline = new Timeline(b.build());
    assertThat(ServerStores.of(timeline).changes().stream()).contains(tells, told);
    assertThat(Operations.of(timeline).counterpart(ask)).isEqualTo(tells);
  }

  @Test
  void aLongValueIsAbbreviatedToTheTextThatWasWrittenTwice() {
    TraceBuilder b = TraceBuilder.store("T", "test", 1, 1);
    int ask = b.asks(1, "append", 0, "k", "(1.0)");
    b.deliver(b.send(1, 0, new AppendArgs("k", "(1.0)", "c0", 1), ask));
    String value = "\"(1.0)(2.0)(3.0)(1.0)(4.0)\"";
    assertThat(ServerStores.of(new Timeline(b.build())).abbreviate(value)).isEqualTo(value);
    b.finding("kv-once", ask, 1, "c0's append took effect more than once.", List.of(ask));
    assertThat(ServerStores.of(new Timeline(b.build())).abbreviate(value))
        .isEqualTo("\"(1.0)…(1.0)…\"");
  }

  // ---- words ----

  @Test
  void captionsNameTheClientOperations() {
    Captions captions = new Captions(run);
    assertThat(IntStream.range(0, run.size()).mapToObj(captions::at))
        .contains(
            "The application calls append(k, \"a\") at c0.",
            "c0 sends append(k, \"a\") op 1 to s0.",
            "s0 calls start(0, c0's append(k, \"a\")) of its peer.",
            "s0 returns status(0) = CHOSEN c0's append(k, \"a\").",
            "s0 answers append(k, \"a\") op 1 from c0: done.",
            "c0's append returns.",
            "c0's get returns \"a\".")
        .allMatch(sentence -> !sentence.isBlank());
  }

  @Test
  void aSearchFindsOperationsByKindKeyAndClient() {
    int c1 = StoreSample.C1;
    assertThat(EventQuery.parse("kind:append client:c1", run).matches())
        .isNotEmpty()
        .allMatch(i -> operations.at(i).orElseThrow().client() == c1)
        .noneMatch(operations::concernsInstance);
    assertThat(EventQuery.parse("key:k", run).matches()).contains(at("kind:call seq=0"));
    assertThat(EventQuery.parse("key:other", run).matches()).isEmpty();
    assertThat(EventQuery.parse("kind:done", run).matches()).isEmpty();
    assertThatThrownBy(() -> EventQuery.parse("client:s0", run)).hasMessageContaining("c0, c1");
  }
}
