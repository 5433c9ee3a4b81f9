package paxoslab.trace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import paxoslab.trace.Header.ScenarioSpan;

/** An event's id is its position, also in a trace that is read from a file with gaps. */
class RenumberingTest {
  private static final String SEND =
      "'t':0,'kind':'send','rpc':7,'from':0,'to':1,'msg':'PrepareArgs','seq':1,'n':5";
  private static final String DELIVER = "'t':0,'kind':'deliver','rpc':7,'from':0,'to':1";
  private static final String TIMER = "'t':0,'kind':'timer','peer':0";

  /** Events 3, 4 and 9, which become 0, 1 and 2. */
  private static final String EVENTS =
      """
      {'id':3,%s,'cause':1}
      {'id':4,%s,'cause':3}
      {'id':9,%s,'send':4}
      """
          .formatted(TIMER, SEND, DELIVER);

  private final TraceCollector collector = new TraceCollector();

  private Trace read(Header header, String lines) throws IOException {
    String text = LineEncoder.full().header(header) + "\n" + lines.replace('\'', '"');
    TraceReader.read(
        "t", new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)), collector);
    return collector.trace();
  }

  @Test
  void traceRejectsAnIdThatIsNotItsPosition() {
    List<TraceEvent> events = List.of(new TraceEvent.Heal(0, 0), new TraceEvent.Heal(2, 0));

    assertThatIllegalArgumentException().isThrownBy(() -> Samples.trace(events));
  }

  @Test
  void eventsAndTheirReferencesAreRenumbered() throws IOException {
    List<TraceEvent> events = read(Samples.header(), EVENTS).events();

    assertThat(events).extracting(TraceEvent::id).containsExactly(0, 1, 2);
    assertThat(events.get(0).cause()).isEqualTo(TraceEvent.NONE);
    assertThat(events.get(1).cause()).isZero();
    assertThat(events.get(2).send()).isEqualTo(1);
  }

  @Test
  void eventAboutAMissingMessageIsLeftOut() throws IOException {
    String lines =
        """
        {'id':0,%s}
        {'id':2,%s,'send':1}
        {'id':3,%s,'cause':2}
        """
            .formatted(TIMER, DELIVER, TIMER);

    assertThat(read(Samples.header(), lines).events())
        .containsExactly(
            new TraceEvent.Timer(0, 0, 0, TraceEvent.NONE),
            new TraceEvent.Timer(1, 0, 0, TraceEvent.NONE));
  }

  @Test
  void everyReferenceOfAViolationIsRenumbered() throws IOException {
    String line =
        "{'kind':'finding','rule':'r','at':9,'text':'It broke (event 9).','evidence':[3,5,9],"
            + "'marks':[4,9],'steps':[{'event':4,'text':'a'},{'event':5,'text':'b'}],"
            + "'facts':{'restart':3},'origin':{'event':4},"
            + "'summary':{'asides':[' (event 9)'],'captions':[{'event':9,'text':'c'}]}}\n";

    Finding finding = read(Samples.header(), EVENTS + line).findings().getFirst();

    assertThat(finding.at()).isEqualTo(2);
    assertThat(finding.evidence()).containsExactly(0, 2);
    assertThat(finding.marks()).containsExactly(1, 2);
    assertThat(finding.steps()).extracting(Finding.Step::event).containsExactly(1);
    assertThat(finding.facts().recovery()).isEqualTo(new Facts.Recovery(0, List.of()));
    assertThat(finding.origin().event()).isEqualTo(1);
    assertThat(finding.summary().captions()).extracting(Finding.Step::event).containsExactly(2);
    assertThat(finding.text()).isEqualTo("It broke (event 2).");
    assertThat(finding.summary().withoutAsides(finding.text())).isEqualTo("It broke.");
  }

  @Test
  void scenariosKeepTheirEvents() throws IOException {
    Header header =
        Samples.header()
            .withScenarios(
                List.of(
                    new ScenarioSpan("a", 0, 6),
                    new ScenarioSpan("b", 6, ScenarioSpan.UNFINISHED)));

    assertThat(read(header, EVENTS).header().scenarioSpans())
        .containsExactly(
            new ScenarioSpan("a", 0, 2), new ScenarioSpan("b", 2, ScenarioSpan.UNFINISHED));
  }

  @Test
  void storedIdsTranslateInBothDirections() throws IOException {
    read(Samples.header(), EVENTS);
    StoredIds ids = collector.storedIds();

    assertThat(IntStream.range(0, 3).map(ids::storedId)).containsExactly(3, 4, 9);
    assertThat(IntStream.rangeClosed(0, 10).map(stored -> ids.id(stored).orElse(-1)))
        .containsExactly(-1, -1, -1, 0, 1, -1, -1, -1, -1, 2, 3);
  }

  @Test
  void partialIndexFindsOnlyItsOwnEvents() {
    TraceEvent heal = new TraceEvent.Heal(2, 0);
    RunIndex index = new PartialRunIndex(List.of(heal));

    assertThat(index.event(2)).contains(heal);
    assertThat(index.event(0)).isEmpty();
    assertThat(index.event(3)).isEmpty();
  }
}
