package paxoslab.diagnose;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.rules.Rules;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Encoder;

class LookalikeValuesTest {
  private static final String LONG = "x".repeat(80);

  record Op(String kind, String key, String client, int id) {}

  static Stream<List<Object>> lookalikes() {
    return Stream.of(
        List.of(LONG + "a" + LONG, LONG + "b" + LONG, LONG + "b" + LONG + "c", LONG),
        List.of(
            new Op("append", LONG, "c0", 7),
            new Op("append", LONG, "c0", 71),
            new Op("append", LONG, "c1", 7)),
        List.of(List.of(LONG, 1), List.of(LONG, 1L), List.of(LONG, 1, 2), List.of(LONG, "1")));
  }

  @ParameterizedTest
  @MethodSource("lookalikes")
  void rowsAreEqualOnlyIfTheirValuesAre(List<Object> proposals) {
    List<TraceEvent> events = new ArrayList<>();
    for (Object proposal : Stream.of(proposals, proposals).flatMap(List::stream).toList()) {
      events.add(new TraceEvent.Start(events.size(), 0, 0, 0, Encoder.encode(proposal)));
    }
    Header header =
        new Header(
            "T01",
            "",
            1,
            Map.of(),
            List.of(new Header.Node("p0", Header.Node.PEER)),
            null,
            null,
            Header.RPC_TIMEOUT_MICROS);
    Finding finding =
        Finding.of(Rules.LESSON, "wrong")
            .shownBy(events.stream().map(TraceEvent::id).toList(), null);

    List<Step> rows =
        Explanation.of(
                finding,
                new Trace(header, List.of(), events, List.of()),
                new Heading("T01", "", "", 1))
            .story();

    assertThat(rows.stream().map(Step::what).distinct()).hasSameSizeAs(proposals);
  }
}
