package paxoslab.visualizer.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.config.ProjectRoot;
import paxoslab.lab.Labs;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.Notes;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.visualizer.playback.source.Snippet;
import paxoslab.visualizer.sample.Samples;
import paxoslab.visualizer.sample.TraceBuilder;
import paxoslab.wire.Location;
import paxoslab.wire.Place;

@Tag("slow")
class ViolationPageTest {
  private static final List<String> PEER =
      List.of(
          "class PaxosPeer {",
          "  AcceptReply accept(int n, Object v) {",
          "    // Below the promise.",
          "    if (n < 0) {",
          "      return new AcceptReply(false, promised);",
          "    }",
          "    accepted = \"<b>\" + n;",
          "    return new AcceptReply(true, n);",
          "  }",
          "}");

  @TempDir Path directory;

  private static Trace run(String file) throws IOException {
    if (file.startsWith("labs/")) {
      Labs.tryLoad(file.split("/")[1], ProjectRoot.ofProcess());
    }
    return TraceFile.open(ProjectRoot.ofProcess().resolve(file)).trace();
  }

  @Test
  void theMarkCoversTheLineThatComputesWhatIsReturned() {
    List<String> lines =
        List.of(
            "int next() {", "  int seen = 0;", "  round = seen / 3;", "  return round * 3;", "}");
    RunSources code = new RunSources(Map.of("P.java", lines), false, false);
    assertThat(Snippet.of(code, new Place("P.java", 4)).rows())
        .filteredOn(Snippet.Row::marked)
        .extracting(Snippet.Row::number)
        .containsExactly(3, 4);
  }

  @Test
  void thePageOpensWithTheLecturersCaptionsForMarkedEvents() throws IOException {
    assertThat(lead("docs/gallery/10-why-a-majority.jsonl"))
        .contains("1 p1 and p2 promise ballot 5\n", "p0 and p3 still accept");
    assertThat(lead("docs/gallery/03-why-promises.jsonl"))
        .contains("1 p0 promises ballot 4\n", "but then accepts ballot 3");
  }

  /** The text of a page without its elements. */
  private static String lead(String file) throws IOException {
    Notes notes = Notes.of(ProjectRoot.ofProcess().resolve(file));
    return ViolationPage.render(new Timeline(run(file), notes), RunSources.NONE)
        .replaceAll("<[^>]*>", "")
        .replaceAll(" +", " ");
  }

  /** The sample's lines are elsewhere; here the vote is given at line 8. */
  private static Trace atLineEight() {
    Trace trace = Samples.brokenPromise();
    return new Trace(
        trace.header(),
        trace.choices(),
        trace.events().stream().map(ViolationPageTest::atLineEight).toList(),
        trace.findings().stream()
            .map(finding -> finding.shownBy(finding.evidence(), Location.parse("PaxosPeer.java:8")))
            .toList());
  }

  private static TraceEvent atLineEight(TraceEvent event) {
    return event instanceof TraceEvent.Reply r
        ? new TraceEvent.Reply(
            r.id(),
            r.t(),
            r.rpc(),
            r.from(),
            r.to(),
            r.msg(),
            r.cause(),
            Location.parse("PaxosPeer.java:8"))
        : event;
  }

  @Test
  void theExecutedLineIsShownWithContextAndAQuestion() throws Exception {
    RunSources code = new RunSources(Map.of("PaxosPeer.java", PEER), false, false);
    String page = ViolationPage.render(new Timeline(atLineEight()), code);
    assertThat(page)
        .contains(
            "What is the highest ballot that p1 had already promised or accepted?",
            "class=\"ran\"",
            "accepted = &quot;&lt;b&gt;&quot; + n;")
        .doesNotContain("./lab", "Below the promise", "@FRAMES@", "<script", "class=\"bad\"");
  }

  @Test
  void aLineIsRedOnlyIfItIsProvedAndUnchanged() throws Exception {
    Trace run = atLineEight();
    List<Finding> proved = run.findings().stream().map(Finding::proved).toList();
    Timeline timeline = new Timeline(new Trace(run.header(), run.choices(), run.events(), proved));
    Map<String, List<String>> files = Map.of("PaxosPeer.java", PEER);

    assertThat(ViolationPage.render(timeline, new RunSources(files, false, false)))
        .contains("class=\"bad\"");
    assertThat(ViolationPage.render(timeline, new RunSources(files, true, false)))
        .doesNotContain("class=\"bad\"");
  }

  @Test
  void noPageContainsTheReferenceCode() throws Exception {
    RunSources code = new RunSources(Map.of("PaxosPeer.java", PEER), false, true);
    assertThat(ViolationPage.render(new Timeline(atLineEight()), code))
        .doesNotContain("AcceptReply");
    Path replay = directory.resolve("replay.html");
    new RunExporter(new Timeline(atLineEight()), SnapshotOptions.DEFAULT)
        .write(code, ExportKind.HTML, replay, _ -> {});
    assertThat(replay).content().doesNotContain("return new AcceptReply");
    RunSources own = new RunSources(Map.of("PaxosPeer.java", PEER), false, false);
    new RunExporter(new Timeline(atLineEight()), SnapshotOptions.DEFAULT)
        .write(own, ExportKind.HTML, replay, _ -> {});
    assertThat(replay).content().contains("return new AcceptReply");
  }

  @Test
  void aSavedPageOpensAsTheRunThatItShows() throws Exception {
    RunSources own = new RunSources(Map.of("PaxosPeer.java", PEER), false, false);
    Path replay = directory.resolve("replay.html");
    new RunExporter(new Timeline(atLineEight()), SnapshotOptions.DEFAULT)
        .write(own, ExportKind.HTML, replay, _ -> {});
    assertThat(TraceFile.open(replay).trace()).isEqualTo(atLineEight());
    Path story = directory.resolve("story.html");
    Files.writeString(story, ViolationPage.render(new Timeline(atLineEight()), own));
    assertThat(TraceFile.header(story)).isEqualTo(atLineEight().header());
    Path saved = directory.resolve("SAVED.HTM");
    String wrapped = Files.readString(story).replace("id=\"trace\">", "id=\"trace\">\n") + "\u00e9";
    Files.writeString(
        saved, wrapped.replaceAll("[^\\x00-\\xff]", "?"), StandardCharsets.ISO_8859_1);
    assertThat(TraceFile.open(saved).trace()).isEqualTo(atLineEight());
    Path other = directory.resolve("other.html");
    Files.writeString(other, "<p>");
    assertThatThrownBy(() -> TraceFile.open(other)).hasMessageContaining("holds no trace");
  }

  @Test
  void aPageOfTheStaffsCodeHoldsNoTrace() throws Exception {
    Trace run = atLineEight();
    Header h = run.header();
    Header named =
        new Header(h.scenario(), h.title(), 1, h.params(), h.nodes(), "reference", null, 500_000);
    Trace staffs = new Trace(named, run.choices(), run.events(), run.findings());
    RunSources reference = new RunSources(Map.of("PaxosPeer.java", PEER), false, true);
    assertThat(ViolationPage.render(new Timeline(staffs), reference))
        .doesNotContain("id=\"trace\"");
  }

  @Test
  void markupInTheRunsTextIsEscaped() throws Exception {
    Trace trace = Samples.brokenPromise();
    Header h = trace.header();
    Header named =
        new Header(
            h.scenario(), "<img src=x> @FRAMES@", 1, h.params(), h.nodes(), null, null, 500_000);
    Trace odd = new Trace(named, trace.choices(), trace.events(), trace.findings());
    assertThat(ViolationPage.render(new Timeline(odd), RunSources.NONE))
        .contains("&lt;img src=x&gt; @FRAMES@")
        .doesNotContain("<img", "<script");
  }

  @Test
  void aRunWithoutAViolationHasNoStory() {
    assertThatThrownBy(() -> ViolationPage.render(new Timeline(Samples.healthy()), RunSources.NONE))
        .hasMessageContaining("no rule is violated");
  }

  @Test
  void textWithoutSpacesAfterAQuotedValueMayBreak() throws IOException {
    TraceBuilder b = new TraceBuilder("A", "test", 2);
    String text = "p0 has \"a\"," + "b".repeat(99);
    b.finding("x", b.start(0, 0, "a"), 0, text, List.of());
    assertThat(ViolationPage.render(new Timeline(b.build()), RunSources.NONE))
        .contains("<span class=\"one\">&quot;a&quot;,</span>b");
  }
}
