package paxoslab.visualizer.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.api.GetArgs;
import paxoslab.config.ProjectRoot;
import paxoslab.lab.Labs;
import paxoslab.rules.Severity;
import paxoslab.rules.ViolatedRule;
import paxoslab.trace.Finding;
import paxoslab.trace.RunIndex;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.layout.DiagramSizes;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Findings;
import paxoslab.visualizer.playback.Replies;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.state.LogHistory;
import paxoslab.visualizer.playback.state.ObjectHistory;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.visualizer.sample.ShardRuns;
import paxoslab.visualizer.sample.TraceBuilder;
import paxoslab.wire.LabReply;
import paxoslab.wire.RecordLabels;
import paxoslab.wire.Value;

/** Pictures of a lab's runs show what its instructor declares, and what went wrong. */
class LabPictureTest {
  private static final Theme THEME = Theme.DARK;

  static Timeline run(String lab, String name) throws IOException {
    Path root = ProjectRoot.ofProcess();
    Labs.tryLoad(lab, root);
    Path file = root.resolve("labs").resolve(lab).resolve("gallery").resolve(name + ".jsonl");
    return new Timeline(TraceFile.open(file).trace());
  }

  private static Drawing draw(Timeline run) {
    return draw(run, Findings.mainViolation(run.trace()).map(run::eventOf).orElseThrow());
  }

  private static Drawing draw(Timeline run, int present) {
    Diagram diagram = new Diagram(run, (text, font) -> text.length() * font.size() * 0.5);
    return diagram.draw(DrawingOptions.of(1920, 1080, THEME), present);
  }

  private static Drawing story(Timeline run) {
    int verdict = Findings.mainViolation(run.trace()).map(run::eventOf).orElseThrow();
    return new Diagram(run, (text, font) -> text.length() * font.size() * 0.5)
        .drawLanes(DrawingOptions.of(1920, 900, THEME), verdict, FailureDiagrams.story(run));
  }

  static List<String> texts(Drawing drawing) {
    return drawing.marks(Mark.Words.class).stream().map(Mark.Words::text).toList();
  }

  @Test
  void aWideDiagramShowsEachLogInItsServersRow() throws IOException {
    List<Mark.Words> words = draw(run("raft", "figure-8b-early-commit")).marks(Mark.Words.class);
    Mark.Words entry = words.stream().filter(word -> word.text().equals("new")).findFirst().get();
    assertThat(words)
        .filteredOn(word -> word.text().equals("s0") && word.left().x() < entry.left().x())
        .isNotEmpty()
        .allMatch(word -> Math.abs(word.left().y() - entry.left().y()) < entry.font().size() / 2);
  }

  @Test
  void theColumnOfLogsHasRoomForASnapshot() throws IOException {
    assertThat(texts(draw(run("snapshots", "late-snapshot"))))
        .contains("index 10", "index 20")
        .containsSubsequence("s1", "snapshot 20", "s2", "snapshot 10");
  }

  @Test
  void raftsServersHaveTermsVotesAndLeaders() throws IOException {
    assertThat(texts(draw(run("raft", "forgotten-vote"))))
        .contains("s1 voted twice in term 1")
        .contains(
            "votes for s2",
            "also votes for s0",
            "vote in term 1?",
            "s2 leads term 1, with votes from s1, s2");
  }

  @Test
  void waitsAndPartitionsOutsideTheProofAreDrawnOnlyInTheWholeRun() throws IOException {
    Timeline run = run("raft", "forgotten-vote");
    String[] others = {"timer fires", "disk sync", "s2 can't reach s0"};
    assertThat(texts(draw(run))).doesNotContain(others);
    assertThat(texts(whole(run))).contains(others);
  }

  private static Drawing whole(Timeline run) {
    Diagram diagram = new Diagram(run, (text, font) -> text.length() * font.size() * 0.5);
    return diagram.drawLanes(
        DrawingOptions.of(1280, 480, THEME), run.size() - 1, Content.Run.WHOLE);
  }

  @Test
  void eachServerHasItsLog() throws IOException {
    Timeline run = run("raft", "figure-8b-early-commit");
    LogHistory log = ServerTable.of(run).log();
    int broken = Findings.mainViolation(run.trace()).map(run::eventOf).orElseThrow();
    assertThat(run.peerLanes())
        .extracting(lane -> log.at(broken, lane).stream().map(e -> e.epoch() + e.text()).toList())
        .containsExactly(
            List.of("2new"), List.of("1old"), List.of("1old"), List.of("1old"), List.of("1old"));
    assertThat(log.at(broken - 100, 3)).isEmpty();
    assertThat(texts(draw(run)))
        .contains("index 1", "entry \"old\"")
        .containsSequence("2", "term", "new")
        .containsSequence("1", "term", "old")
        .as("the logs say what the clients have written")
        .doesNotContain("request lost", "write \"new\"", "write \"old\"")
        .as("messages that changed no log")
        .noneMatch(text -> text.matches("(vote|yes|heartbeat).* .*in term.*"));
  }

  @Test
  void theDiagramOfAProofDoesNotMoveBetweenEvents() throws IOException {
    Timeline run = run("raft", "forgotten-vote");
    int broken = Findings.mainViolation(run.trace()).map(run::eventOf).orElseThrow();
    List<Point> atTheMistake = numbers(run, broken, Content.Run.PROOF);
    assertThat(atTheMistake).hasSize(4);
    for (int present = 0; present < broken; present++) {
      assertThat(numbers(run, present, Content.Run.PROOF)).isEqualTo(atTheMistake);
    }
    assertThat(numbers(run, broken, Content.Run.WHOLE)).isNotEqualTo(atTheMistake);
  }

  /** The places of the discs with the numbers of a proof's steps. */
  private static List<Point> numbers(Timeline run, int present, Content content) {
    Diagram diagram = new Diagram(run, (text, font) -> text.length() * font.size() * 0.5);
    Drawing lanes = diagram.drawLanes(DrawingOptions.of(1280, 480, THEME), present, content);
    return lanes.marks(Mark.Disc.class).stream()
        .filter(disc -> disc.radius() == DiagramSizes.DISC_RADIUS)
        .map(Mark.Disc::centre)
        .toList();
  }

  @Test
  void theObjectShowsTheSecondEffectOfARepeatedOperation() throws IOException {
    Timeline run = run("counter", "late-copy");
    assertThat(ObjectHistory.of(run).values())
        .extracting(ObjectHistory.Version::value)
        .containsExactly("", "5", "8", "13", "14");
    ObjectHistory.Version repetition = ObjectHistory.of(run).repeatedWrite().orElseThrow();
    assertThat(run.lastOfStep(repetition.from()))
        .as("where the duplicate arrives")
        .isEqualTo(run.lastOfStep(13));
    assertThat(texts(draw(run)))
        .contains("computed value", "13", "14")
        .anyMatch(text -> text.startsWith("as if add(5) "))
        .doesNotContain("should be");
    assertThat(texts(story(run))).contains("opId 1");
    assertThat(texts(draw(run, 12))).doesNotContain("13", "14");
  }

  /** The client adds 5 under a new number each time that the answer is lost. */
  @Test
  void eachRequestForAnOperationIsShownWithItsEffect(@TempDir Path folder) throws IOException {
    Path gallery = ProjectRoot.ofProcess().resolve("labs/counter/gallery/late-copy.jsonl");
    List<String> run = new ArrayList<>(List.of(Files.readAllLines(gallery).getFirst()));
    run.add(event(0, 0, "call\",\"peer\":1,\"op\":\"add\",\"seq\":0,\"key\":\"\"," + value(5)));
    for (int i = 0; i < 2; i++) {
      int sent = 5 * i + 1;
      int time = 500 * i;
      String rpc = "\",\"rpc\":" + i;
      String there = rpc + ",\"from\":1,\"to\":0,";
      String back = rpc + ",\"from\":0,\"to\":1,";
      String asks = message("AddArgs", field("clientId", 0), field("opId", i + 1), field("by", 5));
      String tells = message("AddReply", field("sum", 5 * (i + 1)));
      run.add(event(sent, time, "send" + there + asks + ",\"cause\":" + (sent - 1)));
      run.add(event(sent + 1, time + 1, "deliver" + there + "\"send\":" + sent));
      run.add(event(sent + 2, time + 1, "reply" + back + tells + ",\"cause\":" + (sent + 1)));
      String lost = "drop\",\"why\":\"loss\",\"send\":" + (sent + 2);
      String heard = "deliver-reply" + back + "\"send\":" + (sent + 2);
      run.add(event(sent + 3, time + 2, i == 0 ? lost : heard));
      String waited = "timeout" + rpc + ",\"peer\":1,\"send\":" + sent;
      String ends = "result\",\"peer\":1,\"op\":\"add\",\"seq\":0," + value(10) + ",\"cause\":9";
      run.add(event(sent + 4, time + (i == 0 ? 500 : 2), i == 0 ? waited : ends));
    }
    run.add(
        "{\"kind\":\"finding\",\"rule\":\"once\",\"severity\":\"hard\",\"at\":10,\"peer\":1,"
            + "\"text\":\"c0's add(5) took effect more than once: it returned 10.\","
            + "\"evidence\":[0,1,3,6,8,10],\"marks\":[0,6,8,10]}");
    Labs.tryLoad("counter", ProjectRoot.ofProcess());
    Path file = Files.write(folder.resolve("renumbered.jsonl"), run);
    Timeline renumbered = new Timeline(TraceFile.open(file).trace());
    assertThat(texts(draw(renumbered))).contains("sum 5", "sum 10");
    assertThat(texts(story(renumbered)))
        .contains("opId 1", "sum 5", "reply lost", "opId 2", "sum 10");
  }

  private static String event(int id, int millis, String kindAndRest) {
    return "{\"id\":%d,\"t\":%d,\"kind\":\"%s}".formatted(id, 1000 * millis, kindAndRest);
  }

  private static String message(String type, String... fields) {
    return "\"msg\":{\"type\":\"%s\",\"fields\":{%s}}".formatted(type, String.join(",", fields));
  }

  private static String field(String name, int value) {
    return "\"%s\":{\"type\":\"int\",\"value\":%d}".formatted(name, value);
  }

  private static String value(int value) {
    return field("value", value);
  }

  @Test
  void pausesAreLabelledUnlessServersCommunicateConstantly() throws IOException {
    assertThat(texts(story(run("counter", "late-copy")))).contains("1.5 s later");
    assertThat(pauses(story(run("backup", "split-brain")))).isEmpty();
  }

  private static List<String> pauses(Drawing drawing) {
    return texts(drawing).stream()
        .filter(text -> text.matches(".* (m?s later|waits [\\d.]+ m?s)"))
        .toList();
  }

  /** As if c1 had asked before b1 became the primary, and had no answer. */
  @Test
  void aClientWithoutAReplyIsShownWaitingDuringAFailover(@TempDir Path folder) throws IOException {
    Path gallery = ProjectRoot.ofProcess().resolve("labs/backup/gallery/split-brain.jsonl");
    String run = Files.readString(gallery);
    String call =
        run.lines().filter(line -> line.startsWith("{\"id\":138,")).findAny().orElseThrow();
    String early = call.replace("138,\"t\":3056000", "68,\"t\":1056000");
    List<String> events =
        new ArrayList<>(
            run.lines()
                .filter(line -> !line.contains("finding") && !line.matches(".\"id\":1[34]8,.*"))
                .map(line -> line.startsWith("{\"id\":68,") ? early : line)
                .map(line -> line.replace("\"cause\":138", "\"cause\":68"))
                .toList());
    events.add(
        "{\"kind\":\"finding\",\"rule\":\"progress\",\"severity\":\"bound\",\"at\":154,\"peer\":4,"
            + "\"text\":\"c1's operation 1, deposit(ada, 1), is still not complete after 3 s of"
            + " virtual time.\",\"evidence\":[68,144]}");
    Labs.tryLoad("backup", ProjectRoot.ofProcess());
    Path file = Files.write(folder.resolve("waits.jsonl"), events);
    Drawing drawing = draw(new Timeline(TraceFile.open(file).trace()));
    assertThat(texts(drawing)).contains("primary of view 3", "ping");
    assertThat(pauses(drawing)).hasSize(1);
  }

  @Test
  void anOperationThatTookEffectTwiceHasTwoRedLines() throws IOException {
    Drawing drawing = draw(run("shards", "append-twice"));
    List<Mark.Line> red =
        drawing.marks(Mark.Line.class).stream()
            .filter(line -> line.ink() == THEME.violation())
            .filter(line -> line.from().x() == line.to().x())
            .toList();
    assertThat(red).hasSize(2);
    assertThat(red.get(0).from().y()).as("from one bar").isEqualTo(red.get(1).from().y());
    assertThat(red.get(0).to().y()).as("to two groups").isNotEqualTo(red.get(1).to().y());
    assertThat(texts(drawing))
        .contains("g1", "g2", "\"1\"", "\"11\"")
        .contains("g2 isn't told that c0's append(a, \"1\") is done")
        .doesNotContain("g1a", "g2b", "m0");
  }

  @Test
  void unfoldedGroupsShowEachServersLaneAndMessages() throws IOException {
    Timeline run = run("shards", "append-twice").unfolded();
    Diagram diagram = new Diagram(run, (text, font) -> text.length() * font.size() * 0.5);
    Drawing open = diagram.draw(DrawingOptions.of(1920, 1080, THEME), run.size() / 2);
    assertThat(texts(open)).contains("g2a", "g2b", "g2c", "phase 2, accept");
  }

  @Test
  void bothKeysOfASwapHaveARow() throws IOException {
    assertThat(texts(draw(run("shards", "half-a-swap"))))
        .contains("a", "b", "shard 0", "shard 1", "swap(a, b)");
  }

  /** The wrong answer is a later finding, and a note has its words. */
  @Test
  void theCauseOfAWrongResultAppearsBelowEachKey() throws IOException {
    Timeline run = run("shards", "half-a-swap");
    Drawing drawing = draw(run, run.size() - 1);
    assertThat(drawing.marks(Mark.Words.class))
        .filteredOn(words -> words.ink() == THEME.text())
        .extracting(Mark.Words::text)
        .contains("c1 read a = \"1\"", "c1 read b = \"2\"")
        .contains("c0 wrote a = \"2\"", "c1 overwrote that with \"2\"");
    assertThat(drawing.marks(Mark.Line.class))
        .as("c1 reads both keys")
        .filteredOn(line -> line.ink() == THEME.text() && line.from().x() == line.to().x())
        .filteredOn(line -> line.from().y() > line.to().y())
        .hasSize(2);
  }

  /** As if that were why c0 has no answer. */
  @Test
  void rejectionsThatBlockAClientForeverAreDrawn() throws IOException {
    Trace twice = run("shards", "append-twice").trace();
    TraceEvent refusal =
        twice.events().stream()
            .filter(event -> event instanceof TraceEvent.Reply r && r.to() == 9 && r.from() > 2)
            .filter(event -> !Replies.isOk(((TraceEvent.Reply) event).msg()))
            .reduce((_, later) -> later)
            .orElseThrow();
    String text = "c0's operation 1, append(a, \"1\"), is still not complete after 30 s.";
    List<Integer> proof = List.of(refusal.id());
    Finding waits =
        new Finding(
            ViolatedRule.withId("progress"), Severity.BOUND, refusal.id(), 9, text, proof, null);
    Timeline run =
        new Timeline(new Trace(twice.header(), List.of(), twice.events(), List.of(waits)));
    assertThat(draw(run).marks(Mark.Line.class))
        .filteredOn(line -> line.ink() == THEME.violation())
        .anyMatch(line -> line.from().x() == line.to().x() && line.from().y() < line.to().y());
  }

  /** Half covered, "12 requests" would read as another number. */
  @Test
  void theCountOfRequestsEndsBeforeADiscOnItsBar() {
    TraceBuilder b = TraceBuilder.store("T", "test", 1, 1);
    int ask = b.asks(1, "get", 0, "k", null);
    int last = ask;
    for (int i = 0; i < 12; i++) {
      // The requests differ, so that all are drawn and the disc is near the end of the bar.
      last = b.after(1_000).send(1, 0, new GetArgs("k" + i, "c0", 1), ask);
      b.after(1_000).deliver(last);
    }
    b.finding("kv-progress", last, 1, "Late.", List.of(last), new Finding.Step(last, "c0 asks"));
    Drawing drawing = draw(new Timeline(b.build()));
    Mark.Words count =
        drawing.marks(Mark.Words.class).stream()
            .filter(words -> words.text().startsWith("12 requests"))
            .findFirst()
            .orElseThrow();
    double end = count.left().x() + count.text().length() * count.font().size() * 0.5;

    assertThat(drawing.marks(Mark.Disc.class))
        .filteredOn(disc -> Math.abs(disc.centre().y() - count.left().y()) < 2 * disc.radius())
        .isNotEmpty()
        .allMatch(disc -> disc.centre().x() - disc.radius() >= end);
  }

  @Test
  void aViolationsEventCaptionsAppearAtTheirSymbols(@TempDir Path folder) throws IOException {
    assertThat(texts(draw(new Timeline(ShardRuns.halfASwap(folder)))))
        .contains("(\"1\")", "g1 changed b", "g1 gave a away")
        .doesNotContain("g2 isn't told that c0's swap(a, b) is done");
  }

  @Test
  void aViolationShowsWhatItsServerHadReceived(@TempDir Path folder) throws IOException {
    Trace run = ShardRuns.olderCopy(folder);
    Finding found = run.findings().getFirst();
    TraceEvent heard =
        run.events().stream()
            .filter(
                event -> event instanceof TraceEvent.DeliverReply delivery && delivery.from() == 0)
            .filter(event -> event.peer() == 3)
            .findFirst()
            .orElseThrow();
    List<Integer> proof = new ArrayList<>(found.evidence());
    proof.add(heard.id());
    Finding knew = found.shownBy(proof, found.where());
    Trace told = new Trace(run.header(), List.of(), run.events(), List.of(knew));
    assertThat(texts(draw(new Timeline(told)))).contains("g1a receives configuration 1");
    assertThat(texts(draw(new Timeline(run)))).doesNotContain("g1a receives configuration 1");
  }

  /** As if g1c had lost the key before it handed over the shard, in a run that ends there. */
  @Test
  void aHandOverWithoutTheLatestValueIsSeenAtItsGroup(@TempDir Path folder) throws IOException {
    assertThat(texts(draw(new Timeline(ShardRuns.emptyCopy(folder)))))
        .contains("g1c hands over \"\", which lacks \"1\"")
        .doesNotContain("g2 isn't told that c0's append(a, \"1\") is done");
  }

  /** Here g1b is behind, and hands over the shard once more. */
  @Test
  void aStaleHandOverLeavesFromTheShardsFormerSlot(@TempDir Path folder) throws IOException {
    Drawing drawing = draw(new Timeline(ShardRuns.olderCopy(folder)));
    assertThat(texts(drawing)).contains("g1b hands over \"\", which lacks \"1\"");
    List<Mark.Line> sent =
        drawing.marks(Mark.Line.class).stream()
            .filter(line -> line.ink() == THEME.violation() && line.dash() > 0)
            // The legend's sample is level.
            .filter(line -> line.from().y() != line.to().y())
            .toList();
    assertThat(sent).hasSize(1);
    assertThat(drawing.marks(Mark.Disc.class))
        .as("the mark stands where the message leaves")
        .filteredOn(disc -> disc.centre().x() == sent.getFirst().from().x())
        .anyMatch(
            disc -> Math.abs(disc.centre().y() - sent.getFirst().from().y()) < 2 * disc.radius());
  }

  /** Requests are lost in this run, and none of those is drawn. */
  @Test
  void legendExplainsOnlyWhatIsDrawn() throws IOException {
    Timeline run = run("raft", "forgotten-vote");
    assertThat(run.arrows().stream()).anyMatch(arrow -> arrow.outcome() == Arrow.Outcome.LOST);
    assertThat(texts(draw(run))).contains("not yet arrived").doesNotContain("lost");
  }

  @Test
  void aTermIsLabelledInsideItsRibbon() throws IOException {
    Drawing drawing = draw(run("raft", "figure-8b-early-commit"));
    List<Mark.Words> words = drawing.marks(Mark.Words.class);
    List<Double> lanes =
        words.stream()
            .filter(w -> w.text().matches("s\\d") && w.font().bold())
            .map(w -> w.left().y())
            .toList();
    assertThat(words)
        .filteredOn(word -> word.text().matches("term \\d"))
        .hasSizeGreaterThan(3)
        .allMatch(word ->
            lanes.stream().anyMatch(y -> Math.abs(y - word.left().y()) < word.font().size() / 3));
  }

  @Test
  void anElectionBugIsDrawnWithoutClients() throws IOException {
    Labs.tryLoad("raft", ProjectRoot.ofProcess());
    Drawing drawing =
        draw(
            new Timeline(
                TraceFile.open(
                        ProjectRoot.ofProcess()
                            .resolve("visualizer/src/test/resources/any-log-wins.jsonl"))
                    .trace()));
    assertThat(texts(drawing)).contains("voted for s0").doesNotContain("c0", "c1");
  }

  @Test
  void aLeadersCommitIsLabelled() throws IOException {
    assertThat(texts(draw(run("raft", "figure-8b-early-commit")))).contains("announces the commit");
  }

  /** Three terms: the old entry has the colour of the first one, and the new one of the second. */
  @Test
  void entriesAndMessagesHaveTheColourOfTheirTerm() throws IOException {
    List<Mark.Words> words = draw(run("raft", "figure-8b-early-commit")).marks(Mark.Words.class);
    for (int term = 1; term <= 3; term++) {
      int ink = Theme.DARK.words(Theme.DARK.term(term));
      String number = "term " + term;
      assertThat(words).anyMatch(word -> word.text().contains(number) && word.ink() == ink);
    }
    assertThat(List.of(1, 2, 3, 4).stream().map(Theme.DARK::term)).doesNotHaveDuplicates();
  }

  @Test
  void theSidesOfAPartitionAreMarkedAtTheNamesOfLanesInTheirUsualOrder() throws IOException {
    Timeline run = run("backup", "split-brain");

    assertThat(texts(story(run)))
        .contains(
            "b0 and c0 are cut off", "primary of view 2", "deposit(ada, 1)", "deposit(ada, 0)")
        .filteredOn(text -> text.matches("[vbc]\\d|[A-Z]"))
        .startsWith("v0", "A", "b0", "B", "b1", "A", "c0", "B", "c1", "A");
  }

  @Test
  void aValueThatAGroupMayNeverHaveStoredIsLabelledAsExpected(@TempDir Path folder)
      throws IOException {
    assertThat(texts(draw(new Timeline(ShardRuns.withoutKeys(folder)))))
        .containsAnyOf("should be \"1\"", "(\"1\")");
  }

  @Test
  void theLegendLeavesCaveatsToTheManual() throws IOException {
    assertThat(texts(draw(run("backup", "split-brain"))))
        .noneMatch(text -> text.startsWith("frame:") || text.startsWith("bands"));
  }

  @Test
  void theLegendExplainsAGuessedValueOfAShard() throws IOException {
    assertThat(texts(draw(run("shards", "half-a-swap"))))
        .anyMatch(text -> text.contains("computed"));
  }

  @Test
  void aPromiseNamesItsSnapshot() throws IOException {
    Timeline run = run("multipaxos", "02-hole");
    List<Value.Struct> promises =
        RunIndex.eventsOfType(run.trace().events(), TraceEvent.Reply.class)
            .map(reply -> ((LabReply) reply.msg()).body())
            .filter(body -> body.type().endsWith("PrepareReply"))
            .toList();

    assertThat(RecordLabels.label(promises.getFirst()).orElseThrow()).contains("no snapshot");
    assertThat(RecordLabels.reportLabel(promises.getFirst()).orElseThrow()).contains("no snapshot");
  }
}
