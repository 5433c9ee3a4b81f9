package paxoslab.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.config.ProjectRoot;
import paxoslab.history.History;
import paxoslab.history.HistoryReader;
import paxoslab.history.HistoryVerdict;
import paxoslab.history.KeyVerdict.NotLinearizable;
import paxoslab.history.Linearizability;
import paxoslab.history.Model;
import paxoslab.history.Operation;
import paxoslab.history.SearchLimits;
import paxoslab.trace.JsonLines;
import paxoslab.trace.TraceFormatException;
import paxoslab.wire.Value;

class LabHistoryTest {
  private static final InstalledLab COUNTER = Labs.find("counter", ProjectRoot.ofProcess());

  @TempDir private Path folder;

  private History read(String... lines) throws IOException {
    Path file = folder.resolve("history.jsonl");
    String header = "{\"format\":\"paxoslab-history\",\"version\":1,\"lab\":\"counter\"}\n";
    Files.writeString(file, header + String.join("\n", lines) + "\n");
    try (JsonLines in = JsonLines.open(file)) {
      assertThat(HistoryReader.readLabName(in)).isEqualTo("counter");
      return HistoryReader.readOperations(in, COUNTER.model(), COUNTER.client());
    }
  }

  private static String add(int client, int by, int answer, int invoked, int completed) {
    return "{\"client\":%d,\"op\":\"add\",\"arguments\":[%d],\"answer\":%d,\"invoked\":%d,\"completed\":%d}"
        .formatted(client, by, answer, invoked, completed);
  }

  private static List<String> findings(History history) {
    return Linearizability.check(history).failures().stream().map(NotLinearizable::text).toList();
  }

  @Test
  void proofOfALostAppendOmitsOperationsOnOtherKeys() {
    List<Operation> all = new ArrayList<>();
    all.add(ofKv("append", "x", "a", "x", 0));
    for (int i = 1; i <= 40; i++) {
      all.add(ofKv("append", "" + i, "key" + i, "" + i, i));
    }
    all.add(ofKv("get", "", "a", null, 41));
    Model model = Labs.find("kv", ProjectRoot.ofProcess()).model();

    NotLinearizable failure = Linearizability.check(new History(model, all)).failures().getFirst();

    assertThat(failure.subHistory()).containsExactly(all.getFirst(), all.get(41));
  }

  @Test
  void writeToAnotherKeyIsNamedWithTheSwapThatMovedIt() {
    List<Value> keys = List.of(new Value.Text("a"), new Value.Text("b"));
    List<Value> write = List.of(new Value.Text("b"), new Value.Text("2"));
    List<Operation> all =
        List.of(
            new Operation(0, "put", "", List.of(keys.getFirst(), new Value.Text("1")), null, 0, 5),
            new Operation(1, "put", "", write, null, 0, 5),
            new Operation(0, "swap", "", keys, null, 10, 15),
            ofKv("get", "", "a", null, 3));
    Model model = Labs.find("shards", ProjectRoot.ofProcess()).model();

    assertThat(findings(new History(model, all)))
        .singleElement()
        .asString()
        .contains("put(", "swap(");
  }

  @Test
  void repeatedExecutionIsNotBlamedIfItExplainsOnlyPartOfTheHistory() {
    List<Operation> all =
        List.of(
            ofShards(0, "put a 1", null, 18, 205),
            ofShards(1, "put b 2", null, 20, 337),
            ofShards(0, "swap a b", null, 1329, 2483),
            ofShards(1, "swap c b", null, 1331, 5609),
            ofShards(2, "get a", "1", 1333, 2715),
            ofShards(3, "get b", "", 1439, 5637),
            ofShards(0, "swap a b", null, 2484, 5217),
            ofShards(2, "append c +", null, 2716, 3959),
            ofShards(2, "get a", "1", 3960, 5107),
            ofShards(2, "append c +", null, 5108, 5670),
            ofShards(0, "swap a b", null, 5218, Operation.PENDING),
            ofShards(1, "swap c b", null, 5610, Operation.PENDING),
            ofShards(2, "get a", null, 5671, Operation.PENDING),
            ofShards(3, "get b", "1", 5863, 8176),
            ofShards(3, "get b", "1++", 8268, 8936));
    Model model = Labs.find("shards", ProjectRoot.ofProcess()).model();

    assertThat(findings(new History(model, all)))
        .singleElement()
        .asString()
        .doesNotContain("called only");
  }

  private static Operation ofShards(
      int client, String call, @Nullable String result, long from, long to) {
    List<String> words = List.of(call.split(" "));
    List<Value> arguments = words.stream().skip(1).<Value>map(Value.Text::new).toList();
    Value answer = result == null ? null : new Value.Text(result);
    return new Operation(client, words.getFirst(), "", arguments, answer, from, to);
  }

  private static Operation ofKv(
      String op, String result, String key, @Nullable String value, int turn) {
    List<Value> arguments =
        Stream.of(key, value).filter(Objects::nonNull).<Value>map(Value.Text::new).toList();
    return new Operation(0, op, "", arguments, new Value.Text(result), 10L * turn, 10L * turn + 5);
  }

  @Test
  void nonLinearizableResultIsReported() throws IOException {
    assertThat(findings(read(add(1, 5, 5, 10, 20), add(2, 1, 5, 30, 40))))
        .containsExactly("add(1) returned 5 at 0.00004 s, but a correct service would return 6.");
  }

  @Test
  void firstResultOfARunMayShowAConcurrentWrite() throws IOException {
    assertThat(findings(read(add(1, 1, 7, 10, 20), add(2, 5, 5, 10, 40))))
        .singleElement()
        .asString()
        .containsPattern("would return (1 or 6|6 or 1)");
  }

  @Test
  void lostOperationIsReportedWithTheExpectedResult() throws IOException {
    assertThat(findings(read(add(1, 5, 5, 1, 2), add(1, 2, 7, 3, 4), add(2, 1, 6, 5, 6))))
        .containsExactly(
            "add(1) returned 6 at 0.000006 s, but a correct service would return 8: add(2) had"
                + " completed at 0.000004 s.");
  }

  @Test
  void operationThatOnlyReadsIsNotNamedAsALostWrite() throws IOException {
    assertThat(findings(read(add(1, 5, 5, 1, 90), add(2, 0, 5, 10, 20), add(2, 0, 0, 30, 40))))
        .singleElement()
        .asString()
        .contains("got 5")
        .doesNotContain("completed");
  }

  @Test
  void contradictoryResultsAreReportedTogether() throws IOException {
    assertThat(findings(read(add(1, 10, 11, 10, 40), add(2, 1, 11, 20, 50))))
        .containsExactly(
            "add(1) returned 11 at 0.00005 s, but a correct service would return 1: c1 had got 11"
                + " from add(10) at 0.00004 s, and no order of the operations gives both results.");
  }

  @Test
  void operationsThatShareAMicrosecondOverlapExceptThoseOfOneClient() throws IOException {
    assertThat(findings(read(add(1, 5, 6, 10, 20), add(2, 1, 1, 20, 30)))).isEmpty();
    assertThat(findings(read(add(1, 5, 6, 10, 20), add(1, 1, 1, 20, 30)))).hasSize(1);
    assertThat(findings(read(add(1, 5, 5, 10, 10), add(1, 1, 6, 10, 10)))).isEmpty();
  }

  @Test
  void operationWithoutAResultMayHaveTakenEffect() throws IOException {
    String open = "{\"client\":1,\"op\":\"add\",\"arguments\":[5],\"invoked\":10}";
    assertThat(findings(read(open, add(1, 1, 6, 20, 30)))).isEmpty();
    assertThat(findings(read(open, add(1, 1, 1, 20, 30)))).isEmpty();
    assertThat(findings(read(open, add(1, 1, 2, 20, 30)))).hasSize(1);
  }

  @Test
  void exhaustedSearchReportsUnknownInsteadOfPassing() throws IOException {
    List<String> lines = new ArrayList<>();
    for (int client = 0; client < 20; client++) {
      lines.add(
          "{\"client\":%d,\"op\":\"add\",\"arguments\":[%d],\"invoked\":10}"
              .formatted(client, 1 << client));
    }
    lines.add(add(99, 1, -1, 20, 30));
    History history = read(lines.toArray(String[]::new));
    SearchLimits few = new SearchLimits(64, 1_000);
    assertThat(Linearizability.check(history, few, (_, _) -> {}).outcome())
        .isEqualTo(HistoryVerdict.Outcome.UNKNOWN);
  }

  @Test
  void explanationOfALongHistoryHasABudget() throws IOException {
    List<String> lines = new ArrayList<>();
    for (int i = 1; i <= 450; i++) {
      lines.add(add(0, 1, i, 10 * i, 10 * i + 5));
    }
    lines.add(add(0, 1, -1, 5_000, 5_005));
    AtomicLong work = new AtomicLong();
    SearchLimits limits = new SearchLimits(64, 100_000).withMeter(work::addAndGet);
    HistoryVerdict verdict =
        Linearizability.check(read(lines.toArray(String[]::new)), limits, (_, _) -> {});
    assertThat(verdict.outcome()).isEqualTo(HistoryVerdict.Outcome.NOT_LINEARIZABLE);
    assertThat(work.get()).isBetween(1L, 700_000L);
  }

  /** A service whose clients get numbers of 32 bits. */
  interface Adder {
    int add(int by);
  }

  record Sum(long value) {
    Lab.After add(int by) {
      return Lab.After.of(new Sum(value + by), value + by);
    }
  }

  @Test
  void modelMayCountInLongsWhereClientsGetInts() {
    Value five = new Value.Scalar(5);
    Operation add = new Operation(1, "add", "", List.of(five), five, 10, 20);
    Model model = new LabModel("labs/sum", new Sum(0), Adder.class);

    assertThat(findings(new History(model, List.of(add)))).isEmpty();
    assertThat(model.initial().answer(add)).isEqualTo(five);
  }

  @Test
  void invalidHistoryLineIsReportedWithItsPosition() {
    assertThatThrownBy(() -> read("{\"client\":1,\"op\":\"sub\",\"invoked\":10}"))
        .isInstanceOf(TraceFormatException.class)
        .hasMessageContaining("history.jsonl")
        .hasMessageContaining("expected \"add\", found \"sub\"");
    assertThatThrownBy(() -> read(add(1, 5, 5, 10, 20), add(1, 5, 5, 15, 25)))
        .hasMessageContaining("a client does one thing at a time");
  }
}
