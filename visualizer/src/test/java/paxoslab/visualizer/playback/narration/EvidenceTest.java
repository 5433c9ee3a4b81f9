package paxoslab.visualizer.playback.narration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import paxoslab.api.ChooseArgs;
import paxoslab.api.ChooseReply;
import paxoslab.api.PrepareArgs;
import paxoslab.api.PrepareReply;
import paxoslab.api.SeqArgs;
import paxoslab.config.ProjectRoot;
import paxoslab.lab.Labs;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Severity;
import paxoslab.rules.ViolatedRule;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.source.EventLines;
import paxoslab.visualizer.playback.state.FindingText;
import paxoslab.visualizer.playback.state.ForgettingTracker;
import paxoslab.visualizer.playback.state.StateTable;
import paxoslab.visualizer.sample.Samples;
import paxoslab.visualizer.sample.TraceBuilder;
import paxoslab.wire.Locations;
import paxoslab.wire.Place;
import paxoslab.wire.Value;

/** A violation's text, diagram and source line refer to the same events. */
class EvidenceTest {
  private static final int PROMISE = 3;
  private static final int LOST = 6;
  private static final int ANSWER = 9;

  /** p1 promises 3 ballots, one after the other. */
  private static Timeline run(String text, String where, Integer... evidence) {
    TraceBuilder b = new TraceBuilder("B23", "Three promises", 2);
    int start = b.start(0, 0, "x");
    for (int ballot : new int[] {3, 5, 7}) {
      int send = b.send(0, 1, new PrepareArgs(0, ballot), start);
      b.reply(b.after(1_000).deliver(send), new PrepareReply(true, ballot, -1, null));
    }
    b.finding("promise-honest", ANSWER, 1, text, List.of(evidence));
    Trace run = b.build();
    Finding finding = run.findings().getFirst().shownBy(List.of(evidence), Locations.of(where));
    return new Timeline(
        Samples.adapted(new Trace(run.header(), List.of(), run.events(), List.of(finding))));
  }

  private static Evidence evidence(Timeline run) {
    return Evidence.of(run.trace().findings().getFirst(), run);
  }

  @Test
  void aFailedExpectationBlamesNoNodeAndUsesTheTestTitleAsItsRule() {
    Trace run = run("", null).trace();
    String text = "no leader was elected within 5 s: no server has started an election";
    Finding missed =
        new Finding(ViolatedRule.withId("lesson"), Severity.HARD, ANSWER, 1, text, List.of(), null);
    Trace failed = new Trace(run.header(), List.of(), run.events(), List.of(missed));
    Evidence proof = evidence(new Timeline(failed));
    assertThat(proof.events()).isNotEmpty();
    assertThat(proof.numbers()).isEmpty();
    assertThat(FindingCaptions.rule(missed, failed))
        .isEqualTo("Rule: Three promises. (required by the test)");
  }

  @Test
  void aMissedDeadlineDoesNotBlameTheNodeThatActedLast() {
    Trace run = run("", null).trace();
    Finding late =
        new Finding(
            ViolatedRule.withId("decides-after-heal"),
            Severity.BOUND,
            ANSWER,
            -1,
            "late",
            List.of(),
            null);
    late = late.with(late.facts().withWaited(30_000_000));
    Trace failed = new Trace(run.header(), List.of(), run.events(), List.of(late));
    assertThat(evidence(new Timeline(failed)).numbers()).doesNotContainKey(ANSWER);
  }

  @Test
  void aReplyToADecisionCanBeANumberedStep() {
    TraceBuilder b = new TraceBuilder("B23", "A decision", 2);
    int send = b.send(0, 1, new ChooseArgs(0, new Value.Text("x")), b.start(0, 0, "x"));
    int reply = b.reply(b.after(1_000).deliver(send), new ChooseReply(true));
    b.finding("choose-reported", reply, 1, "p1 forgot a decision.", List.of(send, reply));
    assertThat(evidence(new Timeline(b.build())).numbers()).containsEntry(reply, 1);
  }

  @Test
  void galleryViolationsDescribeAllTheirKeyEvents() throws IOException {
    for (String name : List.of("03-why-promises", "16-stale-get", "18-early-reply")) {
      Path file = ProjectRoot.ofProcess().resolve("docs/gallery/" + name + ".jsonl");
      Timeline run = new Timeline(TraceFile.open(file).trace());
      Finding finding = run.trace().findings().getFirst();
      Map<Integer, Integer> numbers = Evidence.of(finding, run).numbers();
      assertThat(numbers.get(run.eventOf(finding))).as(name).isPositive();
      assertThat(numbers.values()).as(name).contains(1, 2);
    }
  }

  @Test
  void aDeadlockNumbersTheStalledCallButNoServerEvent() throws IOException {
    Labs.tryLoad("shards", ProjectRoot.ofProcess());
    Path file = ProjectRoot.ofProcess().resolve("labs/shards/gallery/half-a-swap.jsonl");
    Trace trace = TraceFile.open(file).trace();
    int asked = 179;
    int answered = 671;
    String text =
        "c0's operation 2, swap(\"a\", \"b\"), is still not complete after 30 s of virtual time:"
            + " c0's swap and c1's swap keep being refused; they may wait for each other";
    List<Integer> both = List.of(asked, answered);
    Finding finding =
        new Finding(ViolatedRule.withId("progress"), Severity.BOUND, answered, 9, text, both, null);
    Evidence proof = Evidence.of(finding, new Timeline(trace));
    assertThat(proof.captions().get(1)).isEqualTo("c0 calls swap(a, b)");
    assertThat(proof.reason().orElseThrow()).endsWith("they may wait for each other");
    assertThat(proof.events()).hasSize(2);
    assertThat(proof.numbers().values()).containsExactly(1);
  }

  @Test
  void captionsUseTheDiagramsLabelsForOperations() throws IOException {
    Labs.tryLoad("shards", ProjectRoot.ofProcess());
    Path file = ProjectRoot.ofProcess().resolve("labs/shards/gallery/half-a-swap.jsonl");
    Timeline run = new Timeline(TraceFile.open(file).trace());
    String text = "get(\"b\") returned \"1\".";
    Finding finding = run.trace().findings().getFirst().saying(text);
    assertThat(new FindingText(finding, run).forDiagram(finding.text()))
        .endsWith("get(b) returned \"1\"");
  }

  @Test
  void interleavedSwapsAreExplainedByTheirReadsAndWrites() throws IOException {
    Labs.tryLoad("shards", ProjectRoot.ofProcess());
    Path file = ProjectRoot.ofProcess().resolve("labs/shards/gallery/half-a-swap.jsonl");
    Timeline run = new Timeline(TraceFile.open(file).trace());
    Evidence proof = Evidence.of(run.trace().findings().getFirst(), run);
    assertThat(proof.verdict()).isEqualTo("c0's swap came between two requests of c1's swap(b, a)");
    assertThat(ProofPoint.listFor(run.trace().findings().getFirst(), run))
        .extracting(ProofPoint::caption)
        .containsExactly(
            "c1 read a = \"1\"",
            "c1 read b = \"2\"",
            "c0 wrote a = \"2\"",
            "c1 overwrote that with \"2\"");
  }

  @Test
  void aPeersStatusNamesTheMissingDoneNumber() throws IOException {
    Path file = ProjectRoot.ofProcess().resolve("docs/gallery/09-forgetting.jsonl");
    Timeline run = new Timeline(TraceFile.open(file).trace());
    int waits = run.where(TraceEvent.Note.class::isInstance).length() - 1;
    assertThat(ForgettingTracker.of(run).describeStatus(waits, 0)).isEqualTo("no done from p2");
    assertThat(run.arrows())
        .as("a done is missing until it arrives")
        .filteredOn(arrow -> arrow.isHeard() && run.carries(arrow.start()) instanceof SeqArgs)
        .filteredOn(arrow -> ForgettingTracker.of(run).done(arrow.end(), arrow.to()) >= 0)
        .isNotEmpty()
        .allMatch(arrow ->
            ForgettingTracker.of(run)
                .describeStatus(arrow.end() - 1, arrow.to())
                .contains(run.laneName(arrow.from())));

    StateTable columns = Protocol.of(run).stateTable(0, waits);
    assertThat(columns.headings()).containsExactly("done", "min");
    assertThat(run.peerLanes())
        .map(lane -> columns.at(waits, lane, 0) + columns.at(waits, lane, 1))
        .containsExactly("00", "00", "–0");
    assertThat(columns.at(run.size() - 1, 1, 1)).isEqualTo("1");
    assertThat(Protocol.of(run).stateTable(0, 0).headings())
        .as("before anybody is done")
        .containsExactly("promised");
  }

  @Test
  void aQuestionAboutALineNamesIt() {
    Timeline run = run("It lost that.", "Acceptor.prepare, Acceptor.java:36", ANSWER);
    RuleEntry law = RuleEntry.ofLab(Severity.HARD, "law", "A law.", "", "What runs before {line}?");
    Finding lost = run.trace().findings().getFirst().by(law);
    assertThat(FindingCaptions.question(lost, run))
        .isEqualTo("What runs before line 36 of Acceptor.java?");
  }

  @Test
  void theReportedSourceLineMatchesTheLineOfItsEvent() {
    Place lost = new Place("Acceptor.java", 36);
    Timeline run =
        run("It lost that (event 6).", "Acceptor.prepare, Acceptor.java:36", PROMISE, ANSWER);
    assertThat(new EventLines(run).ownLine(LOST)).contains(lost);
    Timeline changed = run("Its answer changed at this line.", "Acceptor.java:36", ANSWER);
    assertThat(new EventLines(changed).ownLine(ANSWER)).contains(lost);
    assertThat(new EventLines(changed).ownLine(LOST)).isNotEqualTo(Optional.of(lost));
  }

  @Test
  void galleryVerdictsHaveAtMostSixtyCharacters() throws IOException {
    Map<String, String> verdicts =
        Map.of(
            "docs/gallery/03-why-promises", "Two values were reported as chosen",
            "docs/gallery/16-stale-get", "c1 read \"\" instead of \"a\"",
            "docs/gallery/18-early-reply", "p1 didn't report what it had accepted",
            "labs/backup/gallery/split-brain", "Stale read: c0 got 5 instead of 6",
            "labs/counter/gallery/late-copy", "c1 got 14 instead of 9");
    for (Map.Entry<String, String> expected : verdicts.entrySet()) {
      Path file = ProjectRoot.ofProcess().resolve(expected.getKey() + ".jsonl");
      Trace trace = TraceFile.open(file).trace();
      Finding broken = trace.failure().orElseThrow();
      assertThat(Evidence.of(broken, new Timeline(trace)).verdict())
          .isEqualTo(expected.getValue())
          .hasSizeLessThanOrEqualTo(60);
    }
  }
}
