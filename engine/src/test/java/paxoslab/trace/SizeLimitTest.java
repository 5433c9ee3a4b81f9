package paxoslab.trace;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.api.AcceptArgs;
import paxoslab.rules.Severity;
import paxoslab.rules.ViolatedRule;
import paxoslab.wire.Location;
import paxoslab.wire.Value;

@Tag("slow")
class SizeLimitTest {
  private static final int LIMIT = 40_000;
  private static final int EVENTS = 100;

  @TempDir private Path dir;

  /** 2,000 letters that don't compress well. */
  private static String noise(int seed) {
    StringBuilder text = new StringBuilder();
    new Random(seed).ints(2_000, 'a', 'z' + 1).forEach(text::appendCodePoint);
    return text.toString();
  }

  private static TraceEvent write(int id, Value value) {
    return new TraceEvent.Disk(id, id, 0, TraceEvent.DiskOp.WRITE, "state", value, -1, null);
  }

  private static TraceEvent event(String kind, int id) {
    Value text = new Value.Text(noise(id));
    return switch (kind) {
      case "disk" -> write(id, text);
      case "send" -> new TraceEvent.Send(id, id, id, 0, 1, new AcceptArgs(0, 1, text), -1, null);
      case "call" -> new TraceEvent.Start(id, id, 0, id, text);
      case "log" -> new TraceEvent.Log(id, id, 0, noise(id), null, null, -1, null);
      case "name" ->
          new TraceEvent.Disk(id, id, 0, TraceEvent.DiskOp.DELETE, noise(id), null, -1, null);
      case "escaped" -> new TraceEvent.Caption(id, id, "\0".repeat(300) + noise(id));
      default -> new TraceEvent.Caption(id, id, "€".repeat(1_000) + noise(id));
    };
  }

  private static Trace run(IntFunction<TraceEvent> event) {
    int last = EVENTS - 1;
    return new Trace(
        Samples.header(),
        Samples.everything().choices(),
        IntStream.range(0, EVENTS).mapToObj(event).toList(),
        List.of(
            new Finding(
                ViolatedRule.withId("early"), Severity.ADVICE, 0, 0, "text", List.of(0), null),
            new Finding(
                ViolatedRule.withId("late"),
                Severity.HARD,
                last,
                0,
                "text",
                List.of(0, last),
                Location.parse(Samples.AT))));
  }

  private TraceReader.Result stored(String name, Trace run, long limit) throws IOException {
    Path file = dir.resolve(name);
    assertThat(TraceWriter.writeWithin(file, run, limit)).isTrue();
    assertThat(Files.size(file)).isLessThanOrEqualTo(limit);
    return TraceReader.read(file);
  }

  @ParameterizedTest
  @ValueSource(strings = {"disk", "send", "call", "log", "name", "escaped", "multibyte"})
  void limitHoldsWhateverFillsTheTrace(String kind) throws IOException {
    Trace run = run(id -> event(kind, id));
    for (String name : List.of("t.jsonl", "t.jsonl.gz")) {
      TraceReader.Result read = stored(name, run, LIMIT);

      assertThat(read.warnings()).singleElement().asString().contains(name);
      assertThat(read.trace().choices()).isEqualTo(run.choices());
      assertThat(read.trace().events())
          .isNotEmpty()
          .hasSize(EVENTS - read.trace().header().omitted().events());
    }
  }

  @Test
  void traceOfExactlyTheLimitIsNotTruncated() throws IOException {
    Trace run = run(id -> event("multibyte", id));
    int size = Samples.bytes(run).length;

    assertThat(stored("t.jsonl", run, size)).isEqualTo(new TraceReader.Result(run, List.of()));
    assertThat(stored("t.jsonl", run, size - 1).trace().header().omitted().events()).isPositive();
  }

  @Test
  void longDiskValuesAreOmittedBeforeAnyEvent() throws IOException {
    Value list = new Value.Sequence(Collections.nCopies(500, new Value.Scalar(7)));
    Trace run = run(id -> write(id, id == 0 ? Samples.X : list));

    Trace stored = stored("t.jsonl", run, LIMIT).trace();

    assertThat(stored.header().omitted()).isEqualTo(new Header.Omitted(LIMIT, true, 0));
    assertThat(stored.events()).hasSize(EVENTS).startsWith(run.events().getFirst());
    assertThat(stored.findings()).isEqualTo(run.findings());
  }

  @Test
  void placeholderEqualsOnlyTheValueThatItReplaces() throws IOException {
    Trace run = run(id -> event("disk", id));
    Trace other = run(id -> write(id, new Value.Text(noise(id == 70 ? -1 : id))));

    Trace stored = stored("t.jsonl", run, LIMIT).trace();

    assertThat(TraceDiff.first(stored, run)).isEmpty();
    assertThat(TraceDiff.first(stored, other).orElseThrow().leftId()).isEqualTo(70);
  }

  @Test
  void violationAtADroppedEventRefersToNoStoredEvent() throws IOException {
    Trace run = run(id -> event("send", id));

    Trace stored = stored("t.jsonl", run, LIMIT).trace();

    assertThat(TruncatedTrace.isTruncated(stored)).isTrue();
    assertThat(TruncatedTrace.omitsViolation(stored)).isTrue();
    assertThat(stored.findings())
        .containsExactly(
            run.findings().getFirst(),
            new Finding(
                ViolatedRule.withId("late"),
                Severity.HARD,
                TraceEvent.NONE,
                0,
                "text",
                List.of(),
                Location.parse(Samples.AT)));
  }

  @Test
  void savingAgainCountsAllOmittedEvents() throws IOException {
    Trace once = stored("t.jsonl", run(id -> event("send", id)), 4 * LIMIT).trace();

    Trace twice = stored("t.jsonl", once, LIMIT / 2).trace();

    assertThat(twice.events().size()).isLessThan(once.events().size());
    assertThat(twice.events().size() + twice.header().omitted().events()).isEqualTo(EVENTS);
  }

  @Test
  void compressedFileDoesNotExpandWithoutBound() throws IOException {
    Trace run = run(id -> new TraceEvent.Caption(id, id, "x".repeat(LIMIT)));

    assertThat(stored("t.jsonl.gz", run, LIMIT).trace().header().omitted().events()).isPositive();
  }

  @Test
  void eventThatIsTooLongForAReaderIsOmitted() throws IOException {
    Value wide = new Value.Text("x".repeat(1 << 20));
    Value huge = new Value.Sequence(Collections.nCopies(JsonLines.MAX_LINE_BYTES >> 20, wide));
    Trace run = run(id -> new TraceEvent.Start(id, id, 0, id, id == 9 ? huge : Samples.X));

    assertThat(stored("t.jsonl", run, TraceWriter.MOST_BYTES).trace().events()).hasSize(9);
  }

  @Test
  void nothingIsWrittenIfTheChoicesDoNotFit() throws IOException {
    List<Choice> choices =
        IntStream.range(0, EVENTS).mapToObj(i -> new Choice(noise(i), 1)).toList();
    Trace run = new Trace(Samples.header(), choices, Samples.events(), List.of());

    assertThat(TraceWriter.writeWithin(dir.resolve("t.jsonl"), run, LIMIT)).isFalse();
    assertThat(dir).isEmptyDirectory();
  }
}
