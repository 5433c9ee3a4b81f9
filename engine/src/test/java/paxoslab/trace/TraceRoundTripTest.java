package paxoslab.trace;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.wire.Value;

class TraceRoundTripTest {
  @TempDir private Path dir;

  @ParameterizedTest
  @ValueSource(strings = {"trace.jsonl", "trace.jsonl.gz"})
  void everyKindOfLineSurvivesWritingAndReading(String name) throws IOException {
    Trace trace = Samples.everything();
    TraceWriter.write(dir.resolve(name), trace);

    TraceReader.Result result = TraceReader.read(dir.resolve(name));

    assertThat(result.trace()).isEqualTo(trace);
    assertThat(result.warnings()).isEmpty();
    assertThat(result.trace().header().params().keySet()).containsExactly("zeal", "peers");
    TraceWriter.write(dir.resolve("again-" + name), result.trace());
    assertThat(dir.resolve("again-" + name)).hasSameBinaryContentAs(dir.resolve(name));
  }

  @Test
  void everyKindOfValueSurvivesWritingAndReading() throws IOException {
    List<TraceEvent> events = new ArrayList<>();
    for (Value value : Samples.values()) {
      events.add(new TraceEvent.Start(events.size(), 0, 0, 0, value));
    }
    Trace trace = Samples.trace(events);
    TraceWriter.write(dir.resolve("a.jsonl"), trace);

    Trace again = TraceReader.read(dir.resolve("a.jsonl")).trace();

    assertThat(again.events()).isEqualTo(trace.events());
    TraceWriter.write(dir.resolve("b.jsonl"), again);
    assertThat(dir.resolve("b.jsonl")).hasSameBinaryContentAs(dir.resolve("a.jsonl"));
  }

  @Test
  void everyKindOfNoteSurvivesWritingAndReading() throws IOException {
    TraceWriter.write(dir.resolve("a.jsonl"), Samples.trace(Samples.notes()));

    assertThat(TraceReader.read(dir.resolve("a.jsonl")).trace().events())
        .isEqualTo(Samples.notes());
    // Released traces have these texts.
    assertThat(dir.resolve("a.jsonl"))
        .content()
        .contains(
            "The lesson plays p1, p2",
            "the link from p0 to p2 is clogged",
            "the link from p0 to p2 is open again",
            "is paused for 1.5 s",
            "resumes",
            "has a slow disk: its sync takes 41 ms");
  }

  @Test
  void samplesHoldEveryKindOfEvent() {
    Set<Class<?>> seen =
        Stream.concat(Samples.events().stream(), Samples.notes().stream())
            .map(Object::getClass)
            .collect(Collectors.toSet());

    assertThat(seen)
        .containsExactlyInAnyOrder(recordsOf(TraceEvent.class).toArray(Class<?>[]::new));
  }

  @Test
  void everyMessageOfTheLabHasARowWithItsComponents() {
    assertThat(Samples.messages()).hasSize(2 * RecordType.REQUESTS.size());
    for (Record message : Samples.messages()) {
      assertThat(Samples.components(message))
          .containsExactlyElementsOf(
              Arrays.stream(message.getClass().getRecordComponents())
                  .map(c -> c.getName())
                  .toList());
    }
  }

  @Test
  void aValueThatIsAbsentIsLeftOutNotNull() {
    assertThat(Samples.text(Samples.everything()))
        .contains("\"na\":-1,\"cause\":0")
        .doesNotContain("null");
  }

  @Test
  void typesAreWrittenWithoutTheirPackage() {
    Value op = new Value.Struct("paxoslab.student.PaxosPeer$Op", List.of());
    List<TraceEvent> events = List.of(new TraceEvent.Start(0, 0, 0, 0, op));

    assertThat(Samples.text(Samples.trace(events)))
        .contains("\"value\":{\"type\":\"PaxosPeer$Op\",\"fields\":{}}");
  }

  @Test
  @SuppressWarnings("FloatingPointLiteralPrecision") // 2e23: no double is just that
  void decimalsHaveAsFewDigitsAsReadBackTheSame() {
    assertThat(number(2e-3)).isEqualTo("0.002");
    assertThat(number(2e23)).isEqualTo("2E+23");
    assertThat(number(100.0)).isEqualTo("100");
    assertThat(number(0.1f)).isEqualTo("0.1");
    assertThat(number(0x1p-44)).isEqualTo("5.6843418860808015E-14");
    assertThat(Double.parseDouble(number(Double.MIN_VALUE))).isEqualTo(Double.MIN_VALUE);
  }

  @Test
  void keysInAnotherOrderAndUnknownOnesAndNullsAreTaken() throws IOException {
    String header =
        "{\"new\":[{}],\"rpcTimeoutMicros\":5,"
            + "\"nodes\":[{\"role\":\"peer\",\"x\":1,\"name\":\"p0\"}],"
            + "\"params\":{},\"seed\":1,\"title\":\"t\",\"scenario\":\"s\",\"version\":1,"
            + "\"format\":\"paxoslab-trace\"}";
    String call =
        "{\"value\":{\"constant\":\"RED\",\"y\":[1.5e3,null,false],\"type\":\"Color\"},"
            + "\"seq\":1,"
            + "\"op\":\"start\",\"cause\":null,\"kind\":\"call\",\"t\":0,"
            + "\"z\":{\"a\":{}},\"peer\":0,"
            + "\"id\":0}";
    Files.writeString(dir.resolve("t.jsonl"), header + "\r\n\r\n" + call + "\r\n\n");

    Trace trace = TraceReader.read(dir.resolve("t.jsonl")).trace();

    assertThat(trace.header().solution()).isNull();
    assertThat(trace.events())
        .containsExactly(new TraceEvent.Start(0, 0, 0, 1, new Value.Constant("Color", "RED")));
  }

  private static String number(Object boxed) {
    StringBuilder out = new StringBuilder();
    ValueEncoder.append(out, new Value.Scalar(boxed));
    return out.substring(out.lastIndexOf(":") + 1, out.length() - 1);
  }

  private static Stream<Class<?>> recordsOf(Class<?> type) {
    return type.isSealed()
        ? Stream.of(type.getPermittedSubclasses()).flatMap(TraceRoundTripTest::recordsOf)
        : Stream.of(type);
  }
}
