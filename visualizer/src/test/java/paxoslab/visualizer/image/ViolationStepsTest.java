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
import paxoslab.api.AcceptArgs;
import paxoslab.api.AcceptReply;
import paxoslab.api.ChooseArgs;
import paxoslab.api.PrepareArgs;
import paxoslab.api.PrepareReply;
import paxoslab.config.ProjectRoot;
import paxoslab.lab.Labs;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Findings;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.Notes;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.visualizer.playback.source.Snippet;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.sample.CommitRuns;
import paxoslab.visualizer.sample.Samples;
import paxoslab.visualizer.sample.ShardRuns;
import paxoslab.visualizer.sample.StoreSample;
import paxoslab.visualizer.sample.TraceBuilder;
import paxoslab.wire.Place;
import paxoslab.wire.Value;

@Tag("slow")
class ViolationStepsTest {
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

  private static List<String> sentences(Trace trace) {
    Finding finding = Findings.main(trace).orElseThrow();
    return new ViolationSteps(finding, new Timeline(trace))
        .frames().stream().map(ViolationSteps.Frame::text).toList();
  }

  private static Trace run(String file) throws IOException {
    if (file.startsWith("labs/")) {
      Labs.use(file.split("/")[1], ProjectRoot.ofProcess());
    }
    return TraceFile.open(ProjectRoot.ofProcess().resolve(file)).trace();
  }

  @Test
  void aCrashIsAStep() throws IOException {
    assertThat(sentences(run("labs/raft/gallery/forgotten-vote.jsonl")))
        .filteredOn(words -> words.contains("crash"))
        .containsExactly("s1 crashed");
  }

  @Test
  void aClientThatWaitsInVainIsToldFromItsFirstRequestToItsLast() throws IOException {
    Trace run = run("docs/gallery/16-stale-get.jsonl");
    Timeline timeline = new Timeline(run);
    int end = Operations.of(timeline).all().get(1).result();
    Finding waits =
        new Finding(
            "kv-progress",
            run.findings().get(0).severity(),
            timeline.event(end - 1).id(),
            4,
            "c1's operation 1, get(k), is still not complete",
            List.of(),
            null);
    Trace cut =
        new Trace(run.header(), run.choices(), run.events().subList(0, end), List.of(waits));
    assertThat(sentences(cut)).last().asString().contains("after 1 other request");
  }

  @Test
  void eachInstanceOfAnOperationThatTookEffectTwiceIsAStep() {
    assertThat(sentences(StoreSample.twice()))
        .containsExactly(
            "s0 knows that instance #0 chose c0's append(k, \"a\")",
            "s0 knows that instance #1 chose c0's append(k, \"a\")",
            "c0 asks s0 for append(k, \"a\"). c0's append is complete",
            "c0 asks s0 for get(k). c0's get returns \"aa\"");
  }

  @Test
  void eachServerThatCarriedOutAnOperationIsAStepAndTheMoveOfItsShard() throws IOException {
    assertThat(sentences(run("labs/shards/gallery/append-twice.jsonl")))
        .satisfiesExactly(
            first -> assertThat(first).startsWith("g1a answers c0's append"),
            move ->
                assertThat(move)
                    .isEqualTo(
                        "g1 hands shard 0 to g2, with a = \"1\"."
                            + " g2 isn't told that c0's append(a, \"1\") is done"),
            again -> assertThat(again).startsWith("c0 asks g2a for append"),
            seen -> assertThat(seen).endsWith("c1's get returns \"11\""));
  }

  @Test
  void bothCopiesOfARequestAreSteps() throws IOException {
    assertThat(sentences(run("labs/counter/gallery/late-copy.jsonl")))
        .contains(
            "c0 asks s0 for add(5), after 1 other request. c0's add returns 5",
            "The network delivers a duplicate of the request. s0 answers c0's add(5): 13");
  }

  @Test
  void aLeadersCountIsAStep() throws IOException {
    assertThat(sentences(run("labs/raft/gallery/figure-8b-early-commit.jsonl")))
        .endsWith(
            "s1 leads term 3 now. In term 3, s1 has acknowledgements of \"old\" from s2, s3: with s1, that is 3 of 5 servers",
            "s1 announces the commit, although it has no majority for an entry of term 3");
  }

  @Test
  void whatPromisesReportIsToldSinceTheProposerHasToHeedIt() throws IOException {
    assertThat(sentences(run("docs/gallery/04-why-the-highest.jsonl")))
        .element(2)
        .asString()
        .endsWith("p2 reports \"v2\" of ballot 5");
  }

  @Test
  void anAnswerThatLeftBeforeTheWriteIsToldInItsOwnStep() throws IOException {
    Trace early = run("docs/gallery/18-early-reply.jsonl");
    assertThat(sentences(early))
        .element(1)
        .asString()
        .endsWith("p1 replies before this is synced to its disk");
  }

  @Test
  void theLineThatOnlySendsWhatFollowsFromAMistakeIsNotShown() throws IOException {
    String place = "RaftServer.java:8";
    Trace run = run("labs/raft/gallery/figure-8b-early-commit.jsonl");
    Trace known =
        new Trace(
            run.header(),
            run.choices(),
            run.events().stream()
                .map(
                    event ->
                        event instanceof TraceEvent.Send s
                            ? new TraceEvent.Send(
                                s.id(), s.t(), s.rpc(), s.from(), s.to(), s.msg(), s.cause(), place)
                            : event)
                .toList(),
            run.findings().stream().map(f -> f.shownBy(f.evidence(), place)).toList());
    RunSources code = new RunSources(Map.of("RaftServer.java", PEER), false, false);
    assertThat(ViolationPage.text(new Timeline(known), code, null))
        .doesNotContain("<ol class=\"code\"");
  }

  @Test
  void anAnswerThatIsProofWhereItArrivesIsOneStep() {
    assertThat(sentences(CommitRuns.commitsAfterOneVote())).containsOnlyOnce("s1 answers s0: done");
  }

  @Test
  void aDashedMessageIsExplained() throws IOException {
    assertThat(
            ViolationPage.text(
                new Timeline(run("labs/raft/gallery/forgotten-vote.jsonl")), RunSources.NONE, null))
        .contains("Dashed: still on its way when the run ends.");
  }

  @Test
  void bothObjectsOfAnOperationAreShown() throws IOException {
    assertThat(
            ViolationPage.text(
                new Timeline(run("labs/shards/gallery/half-a-swap.jsonl")), RunSources.NONE, null))
        .contains(">a = <span>&quot;2&quot;?<", ">b = <span>&quot;1&quot;<");
  }

  @Test
  void anOperationInSeveralRequestsIsToldAsThat() throws IOException {
    Trace run = run("labs/shards/gallery/half-a-swap.jsonl");
    assertThat(sentences(run))
        .as("the cause of the wrong answer comes first")
        .startsWith("c1 read b = \"2\"", "c0 wrote a = \"2\"", "c1 overwrote that with \"2\"")
        .element(3)
        .asString()
        .startsWith("c1 asks g1a for swap(b, a)");
  }

  @Test
  void anOlderCopyOfAShardIsTheLastStep() throws IOException {
    assertThat(sentences(ShardRuns.olderCopy(directory)))
        .last()
        .asString()
        .startsWith("g1b hands over \"\", which lacks \"1\"");
  }

  @Test
  void aShardThatMovesIsAStepWithItsValue() throws IOException {
    assertThat(sentences(ShardRuns.withoutKeys(directory)))
        .contains("g1 hands shard 0 to g2, with a = \"1\"");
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
  void aBrokenPromiseIsToldFromBothProposersToTheVote() {
    assertThat(sentences(Samples.brokenPromise()))
        .containsExactly(
            "p0 sends accept for \"a\" at ballot 3, as p1 promises ballot 3: 1 of 3 (a majority is"
                + " 2)",
            "p2 starts with \"b\" and sends prepare for ballot 5. p1 promises ballot 5 to p2 and"
                + " reports nothing accepted",
            "p1 accepts ballot 3 with \"a\" from p0");
  }

  @Test
  void aYesIsToldWithTheBallotThatWasAskedFor() {
    Trace run = Samples.brokenPromise();
    List<TraceEvent> odd =
        run.events().stream().map(ViolationStepsTest::withAnotherBallot).toList();
    assertThat(odd).isNotEqualTo(run.events());
    assertThat(sentences(new Trace(run.header(), run.choices(), odd, run.findings())))
        .isEqualTo(sentences(run));
  }

  private static TraceEvent withAnotherBallot(TraceEvent event) {
    return event instanceof TraceEvent.Reply r && r.msg() instanceof AcceptReply vote
        ? new TraceEvent.Reply(
            r.id(),
            r.t(),
            r.rpc(),
            r.from(),
            r.to(),
            new AcceptReply(vote.ok(), -1),
            r.cause(),
            r.at())
        : event;
  }

  @Test
  void aRequestThatIsEvidenceIsInThePictureOfItsStep() {
    Trace run = Samples.brokenPromise();
    Timeline timeline = new Timeline(run);
    int sent = timeline.arrows().get(0).start();
    Finding broken = run.findings().get(0);
    int id = timeline.event(sent).id();
    Finding request = new Finding("x", broken.severity(), id, 0, "It asks.", List.of(id), null);
    assertThat(new ViolationSteps(request, timeline).frames())
        .last()
        .satisfies(frame -> assertThat(frame.arrows()).contains(timeline.arrows().get(0)));
  }

  @Test
  void twoDecisionsAreToldWithBothMajorities() throws Exception {
    assertThat(sentences(run("docs/gallery/03-why-promises.jsonl")))
        .hasSize(4)
        .contains("p0 and p2 accept \"v0\" at ballot 3: 2 of 3. p0 reports \"v0\" as chosen")
        .last()
        .asString()
        .endsWith("p1 reports \"v1\" as chosen");
  }

  @Test
  void whoAnnouncesADecisionTooEarlyIsToldWithTheVotesItHas() {
    TraceBuilder run = new TraceBuilder("A01", "One proposer", 3);
    int start = run.start(0, 0, "v0");
    int asked = run.deliver(run.send(0, 2, new PrepareArgs(0, 3), start));
    int promised = run.deliverReply(run.reply(asked, new PrepareReply(true, 3, -1, null)));
    Value value = new Value.Text("v0");
    int voted = run.deliver(run.send(0, 0, new AcceptArgs(0, 3, value), promised));
    int accepted = run.deliverReply(run.reply(voted, new AcceptReply(true, 3)));
    int tells = run.send(0, 0, new ChooseArgs(0, value), accepted);
    run.send(0, 1, new ChooseArgs(0, value), accepted);
    run.finding("choose-earned", tells, 0, "p0 announces it.", List.of(accepted, tells));
    assertThat(sentences(run.build()))
        .containsExactly(
            "p0 sends accept for \"v0\" at ballot 3, as p2 promises ballot 3: 1 of 3 (a majority"
                + " is 2)",
            "p0 accepts \"v0\" at ballot 3: 1 of 3 (a majority is 2). p0 announces that \"v0\" is"
                + " chosen");
  }

  @Test
  void whatALecturersNoteSaysOfItsMarksLeadsThePage() throws IOException {
    assertThat(lead("docs/gallery/10-why-a-majority.jsonl"))
        .contains("1 p1 and p2 promise ballot 5\n", "p0 and p3 still accept");
    assertThat(lead("docs/gallery/03-why-promises.jsonl"))
        .contains("1 p0 promises ballot 4\n", "but then accepts ballot 3");
  }

  /** The text of a page without its elements. */
  private static String lead(String file) throws IOException {
    Notes notes = Notes.of(ProjectRoot.ofProcess().resolve(file));
    return ViolationPage.text(new Timeline(run(file), notes), RunSources.NONE, null)
        .replaceAll("<[^>]*>", "")
        .replaceAll(" +", " ");
  }

  @Test
  void aPictureHoldsTheMessagesOfItsFrameAndWhatThePeersHoldThen() throws IOException {
    Timeline timeline = new Timeline(Samples.brokenPromise());
    Finding broken = timeline.trace().findings().get(0);
    List<ViolationSteps.Frame> frames = new ViolationSteps(broken, timeline).frames();
    StepStates states = new StepStates(timeline, frames, broken);
    String page = ViolationPage.text(timeline, RunSources.NONE, null);
    String last = page.substring(page.lastIndexOf("<figure>"), page.lastIndexOf("</figure>"));
    assertThat(last)
        .contains(">p1</text>", ">promised <span>5<", ">accepted <span>&quot;a&quot; at 3<");
    assertThat(last).doesNotContain("prepare 5");
    assertThat(states.after(0).get(1))
        .as("a later promise isn't shown before its step")
        .containsExactly(new StepStates.State("promised", "3", "p1", true, false));
    assertThat(states.after(frames.size() - 1).get(1))
        .as("what can't be true together")
        .allMatch(StepStates.State::wrong);
  }

  /** The sample's lines are elsewhere; here the vote is given at line 8. */
  private static Trace atLineEight() {
    Trace trace = Samples.brokenPromise();
    return new Trace(
        trace.header(),
        trace.choices(),
        trace.events().stream().map(ViolationStepsTest::atLineEight).toList(),
        trace.findings().stream()
            .map(finding -> finding.shownBy(finding.evidence(), "PaxosPeer.java:8"))
            .toList());
  }

  private static TraceEvent atLineEight(TraceEvent event) {
    return event instanceof TraceEvent.Reply r
        ? new TraceEvent.Reply(
            r.id(), r.t(), r.rpc(), r.from(), r.to(), r.msg(), r.cause(), "PaxosPeer.java:8")
        : event;
  }

  @Test
  void theLineThatRanIsShownWithWhatLedToIt() throws Exception {
    RunSources code = new RunSources(Map.of("PaxosPeer.java", PEER), false, false);
    String page = ViolationPage.text(new Timeline(atLineEight()), code, "bug.jsonl");
    assertThat(page)
        .contains(
            "What is the highest ballot that p1 had already promised or accepted?",
            "./lab view bug.jsonl <span class=\"one\">--at ",
            "class=\"ran\"",
            "accepted = &quot;&lt;b&gt;&quot; + n;")
        .doesNotContain("Below the promise", "@FRAMES@", "<script", "class=\"bad\"");
  }

  @Test
  void aLineIsRedOnlyIfItIsProvedAndUnchanged() throws Exception {
    Trace run = atLineEight();
    List<Finding> proved = run.findings().stream().map(Finding::proved).toList();
    Timeline timeline = new Timeline(new Trace(run.header(), run.choices(), run.events(), proved));
    Map<String, List<String>> files = Map.of("PaxosPeer.java", PEER);

    assertThat(ViolationPage.text(timeline, new RunSources(files, false, false), null))
        .contains("class=\"bad\"");
    assertThat(ViolationPage.text(timeline, new RunSources(files, true, false), null))
        .doesNotContain("class=\"bad\"");
  }

  @Test
  void theStaffsCodeIsInNoPage() throws Exception {
    RunSources code = new RunSources(Map.of("PaxosPeer.java", PEER), false, true);
    assertThat(ViolationPage.text(new Timeline(atLineEight()), code, null))
        .doesNotContain("AcceptReply");
    Path replay = directory.resolve("replay.html");
    new RunExporter(new Timeline(atLineEight()), SnapshotOptions.DEFAULT)
        .write(code, ExportKind.HTML, replay, p -> {});
    assertThat(replay).content().doesNotContain("return new AcceptReply");
    RunSources own = new RunSources(Map.of("PaxosPeer.java", PEER), false, false);
    new RunExporter(new Timeline(atLineEight()), SnapshotOptions.DEFAULT)
        .write(own, ExportKind.HTML, replay, p -> {});
    assertThat(replay).content().contains("return new AcceptReply");
  }

  @Test
  void aSavedPageOpensAsTheRunThatItShows() throws Exception {
    RunSources own = new RunSources(Map.of("PaxosPeer.java", PEER), false, false);
    Path replay = directory.resolve("replay.html");
    new RunExporter(new Timeline(atLineEight()), SnapshotOptions.DEFAULT)
        .write(own, ExportKind.HTML, replay, p -> {});
    assertThat(TraceFile.open(replay).trace()).isEqualTo(atLineEight());
    Path story = directory.resolve("story.html");
    Files.writeString(story, ViolationPage.text(new Timeline(atLineEight()), own, null));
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
    assertThat(ViolationPage.text(new Timeline(staffs), reference, null))
        .doesNotContain("id=\"trace\"");
  }

  @Test
  void textOfTheRunStaysText() throws Exception {
    Trace trace = Samples.brokenPromise();
    Header h = trace.header();
    Header named =
        new Header(
            h.scenario(), "<img src=x> @FRAMES@", 1, h.params(), h.nodes(), null, null, 500_000);
    Trace odd = new Trace(named, trace.choices(), trace.events(), trace.findings());
    assertThat(ViolationPage.text(new Timeline(odd), RunSources.NONE, "\"><script>"))
        .contains("&lt;img src=x&gt; @FRAMES@")
        .doesNotContain("<img", "<script");
  }

  @Test
  void aRunWithoutAMistakeHasNoStory() {
    assertThatThrownBy(
            () -> ViolationPage.text(new Timeline(Samples.healthy()), RunSources.NONE, null))
        .hasMessageContaining("no rule is violated");
  }
}
