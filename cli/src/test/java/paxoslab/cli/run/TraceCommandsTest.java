package paxoslab.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.cli.common.Lab;
import paxoslab.cli.common.Surroundings;
import paxoslab.config.ProjectRoot;
import paxoslab.explore.LiveRun;
import paxoslab.explore.LiveStep;
import paxoslab.host.CarrierPool;
import paxoslab.host.GoodPeer;
import paxoslab.host.local.LocalHosts;
import paxoslab.report.Palette;
import paxoslab.report.QuietPeer;
import paxoslab.rules.Severity;
import paxoslab.rules.ViolatedRule;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionFinder;
import paxoslab.trace.Choice;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceWriter;
import paxoslab.wire.Location;

@Tag("slow")
class TraceCommandsTest {
  private static final String TRACE = "target/lab/A01-1.jsonl";

  @TempDir private Path root;
  private Lab lab;
  private Path quiet;

  @BeforeEach
  void record() throws IOException {
    lab = new Lab(root);
    quiet = lab.solution("quiet", QuietPeer.sources());
    lab.run("test", "--solution", quiet.toString(), "--only", "A01");
  }

  private Path tooHigh() throws IOException {
    return lab.solution("high", QuietPeer.with("Math.max(max, seq)", "seq + 1"));
  }

  @Test
  void aRecordedRunIsTheSameWhenPlayedAgain() {
    assertThat(lab.run("replay", TRACE)).isZero();
    assertThat(lab.out()).matches("same trace \\(\\d+ events\\), same violation\\R");
    assertThat(lab.err()).isEmpty();
  }

  @Test
  void aRunIsTheSameThoughItsLessonHasAnotherTitleNow() throws IOException {
    String recorded = Files.readString(root.resolve(TRACE));
    String older = recorded.replaceFirst("\"title\":\"[^\"]*\"", "\"title\":\"As it was called\"");
    Files.writeString(root.resolve("older.jsonl"), older);

    assertThat(older).isNotEqualTo(recorded);
    assertThat(lab.run("replay", "older.jsonl")).isZero();
    assertThat(lab.out()).startsWith("same trace (");
  }

  @Test
  void afterACorrectChangeTheRuleIsNoLongerBroken() throws IOException {
    lab.solution("quiet", Map.of("PaxosPeer.java", GoodPeer.source()));

    assertThat(lab.run("replay", TRACE)).as("the repaired peer passes").isZero();
    assertThat(lab.out()).startsWith("The rule is no longer violated in this run.");
  }

  @Test
  void afterAChangeThatDoesNotHelpTheSentenceTellsWhereItBreaksNow() throws IOException {
    lab.solution("quiet", QuietPeer.with("max = -1;", "max = 0 - 1;"));

    assertThat(lab.run("replay", TRACE)).as("the traces are the same").isZero();
    assertThat(lab.out())
        .startsWith("The rule is still violated, at event ")
        .contains("No peer has reported");
  }

  @Test
  void aRunByHandIsTheSameWhenPlayedAgain() throws IOException {
    Path file = root.resolve("live.jsonl");
    Solution solution = SolutionFinder.find(quiet.toString(), root);
    try (CarrierPool pool = new CarrierPool()) {
      Trace run = LiveRun.begin(solution, pool, 2);
      List<Choice> choices = new ArrayList<>(run.choices());
      choices.add(LiveRun.stepChoice(run, LiveStep.start(1, 3, "x")));
      Trace started = new Trace(run.header(), choices, List.of(), List.of());
      TraceWriter.write(
          file,
          LiveRun.replay(solution, pool, new LocalHosts(solution), started, (input, next) -> {}));
    }

    assertThat(lab.run("replay", "live.jsonl")).as(lab.err()).isZero();
    assertThat(lab.out()).startsWith("same trace (");

    Files.writeString(file, Files.readString(file).replace("start/1/3/x", "stop/1"));
    assertThat(lab.run("replay", "live.jsonl")).isEqualTo(2);
    assertThat(lab.err()).contains("live.jsonl: the choice \"stop/1\" is no step of a live run");
  }

  @Test
  void aChildPlaysTheSameTrace() {
    assertThat(lab.run("replay", TRACE, "--child")).isZero();
    assertThat(lab.out()).contains("same trace (").contains("same violation");
  }

  @Test
  void anotherFindingOnTheSameTraceIsSaid() throws IOException {
    Path file = root.resolve(TRACE);
    Files.writeString(
        root.resolve("said.jsonl"),
        Files.readString(file).replace("\"rule\":\"", "\"rule\":\"not-"));

    assertThat(lab.run("replay", "said.jsonl")).isEqualTo(1);
    assertThat(lab.out())
        .startsWith("same trace (")
        .contains(" events), but a different violation\n  recorded  not-");
  }

  @Test
  void aCorrectedRunOfASearchLeadsBackToTheSearch() {
    Finding broken =
        new Finding(ViolatedRule.withId("once"), Severity.HARD, 0, 0, "twice", List.of(), null);
    Trace recorded = new Trace(searched("before"), List.of(), List.of(), List.of(broken));
    Trace again = new Trace(searched("after"), List.of(), List.of(), List.of());

    assertThat(ReplayText.of(recorded, again))
        .endsWith("search again: ./lab explore --lab raft --crashes");
  }

  @Test
  void aCorrectedRunThatWasPlayedByHandLeadsToTheLessons() {
    Finding broken =
        new Finding(ViolatedRule.withId("once"), Severity.HARD, 0, 0, "twice", List.of(), null);
    Trace recorded = new Trace(header("LIVE", "", "before"), List.of(), List.of(), List.of(broken));
    Trace again = new Trace(header("LIVE", "", "after"), List.of(), List.of(), List.of());

    assertThat(ReplayText.of(recorded, again)).endsWith("run all tests: ./lab test");
  }

  private static Header searched(String sha) {
    return header("swarm-crashes", "raft", sha);
  }

  private static Header header(String scenario, String lab, String sha) {
    return new Header(scenario, "t", 1, Map.of(Header.LAB, lab), List.of(), "mine", sha, 500_000);
  }

  @Test
  void theDebuggerStopsAtTheClassOfTheLab() {
    Path place = ProjectRoot.ofProcess();
    PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
    Surroundings surroundings =
        new Surroundings(place, place, nowhere, nowhere, false, false, Map.of(), List.of());
    Finding broken =
        new Finding(
            ViolatedRule.withId("once"),
            Severity.HARD,
            0,
            0,
            "twice",
            List.of(),
            Location.parse("RaftServer.java:41"));
    Trace run = new Trace(searched("1"), List.of(), List.of(), List.of(broken));

    assertThat(new DebuggedReplay(surroundings, run, "s1", null).instructions(5005))
        .contains("s1 waits for a debugger at port 5005", "RaftServer.java")
        .contains("stop at paxoslab.student.raft.RaftServer:41");
  }

  @Test
  void anEmptyNumberOfAMistakeIsAsGoodAsNone() {
    assertThat(lab.run("why", "")).as(lab.err()).isZero();
    String all = lab.out();
    lab.run("why");
    assertThat(lab.out()).isEqualTo(all);
  }

  @Test
  void whatASentenceLeavesOutIsShownWhereOnlyThatDiffers() {
    String told =
        ReplayText.of(
            run(new TraceEvent.Timer(0, 1_000, 0, 4)), run(new TraceEvent.Timer(0, 1_000, 0, 5)));
    assertThat(told).contains("\"cause\":4", "\"cause\":5");
  }

  @Test
  void otherWordsAndAnotherCauseAreTheSameFinding() throws IOException {
    Files.writeString(
        root.resolve("older.jsonl"),
        Files.readString(root.resolve(TRACE))
            .replaceFirst("(\"kind\":\"finding\".*\"text\":\")", "$1In other words, ")
            .replaceFirst("(\"evidence\":)", "\"cause\":\"of-its-own\",$1"));

    assertThat(lab.run("replay", "older.jsonl")).isZero();
    assertThat(lab.out()).contains("same violation");
  }

  @Test
  void whatFollowsTheRecordedEndIsNoDifference() {
    TraceEvent first = new TraceEvent.Timer(0, 1_000, 0, 4);
    TraceEvent second = new TraceEvent.Timer(1, 2_000, 0, 4);
    assertThat(ReplayText.of(run(first), run(first, second)))
        .isEqualTo("same trace (1 events), both passed");
    assertThat(ReplayText.of(run(first, second), run(first))).startsWith("the traces differ");
  }

  @Test
  void anotherRunOfTheSameCodeIsBlamedOnTheVersion() {
    TraceEvent before = new TraceEvent.Timer(0, 1_000, 0, 4);
    TraceEvent now = new TraceEvent.Timer(0, 2_000, 0, 4);
    assertThat(ReplayText.of(runOf("digest", before), runOf("digest", now)))
        .contains("the test has changed")
        .endsWith("./lab test --only T");
    assertThat(ReplayText.of(run(before), run(now))).as("unknown code").doesNotContain("version");
  }

  private static Trace run(TraceEvent... events) {
    return runOf(null, events);
  }

  private static Trace runOf(@Nullable String digest, TraceEvent... events) {
    List<Header.Node> nodes = List.of(new Header.Node("p0", Header.Node.PEER));
    Header header = new Header("T", "t", 1, Map.of(), nodes, null, digest, 1);
    return new Trace(header, List.of(), List.of(events), List.of());
  }

  @Test
  void aTraceOfAnUnknownLessonIsRefused() throws IOException {
    Path other = root.resolve("other.jsonl");
    Files.writeString(other, Files.readString(root.resolve(TRACE)).replace("\"A01\"", "\"A99\""));

    assertThat(lab.run("replay", "other.jsonl")).isEqualTo(2);
    assertThat(lab.err()).contains("no test A99", "another version").hasLineCount(1);
  }

  @Test
  void whatBrokeARuleIsToldWithItsEvidence() throws IOException {
    lab.run("test", "--solution", tooHigh().toString(), "--only", "A04");

    assertThat(lab.run("check", "target/lab/A04-1.jsonl")).isEqualTo(1);

    assertThat(lab.out())
        .startsWith("hard    max-law, at event ")
        .contains("  p0 returns max() = 4")
        .contains("\na rule is violated: ");
  }

  @Test
  void aTraceThatBreaksNothingIsSaidSo() throws IOException {
    Path clean = root.resolve("clean.jsonl");
    Files.write(
        clean,
        Files.readAllLines(root.resolve(TRACE)).stream()
            .filter(line -> !line.contains("\"finding\""))
            .toList());

    assertThat(lab.run("check", "clean.jsonl")).isZero();
    assertThat(lab.out()).matches("no rule is violated: \\d+ events, 1 instance\\R");
  }

  @Test
  void aTruncatedTraceIsCheckedAsFarAsItGoes() throws IOException {
    String text = Files.readString(root.resolve(TRACE));
    Files.writeString(
        root.resolve("cut.jsonl"), text.substring(0, text.indexOf("\"finding\"") - 20));

    assertThat(lab.run("check", "cut.jsonl")).isEqualTo(3);
    assertThat(lab.out()).startsWith("no verdict");
    assertThat(lab.err()).startsWith("lab check: warning: ").contains("is cut short");

    assertThat(lab.run("replay", "cut.jsonl")).isEqualTo(3);
    assertThat(lab.out()).contains("as far as the file goes", "decides-after-heal");
  }

  @Test
  void aReplayThatRunsOutOfMemoryIsNotReportedAsAnotherRun() throws IOException {
    Path full =
        lab.solution(
            "full", QuietPeer.with("max = Math.max(max, seq);", "throw new OutOfMemoryError();"));
    lab.run("test", "--solution", full.toString(), "--only", "A01");
    assertThat(lab.run("replay", TRACE)).isZero();
    // As if the run had been recorded with a larger heap.
    Files.write(
        root.resolve("passed.jsonl"),
        Files.readAllLines(root.resolve(TRACE)).stream()
            .filter(line -> !line.contains("\"finding\""))
            .toList());

    assertThat(lab.run("replay", "passed.jsonl")).isEqualTo(2);
    assertThat(lab.err()).contains("passed.jsonl", "-Xmx").hasLineCount(1);
  }

  @Test
  void aFileThatIsNoTraceIsRefused() throws IOException {
    Files.writeString(root.resolve("no.jsonl"), "hello\n");

    assertThat(lab.run("check", "no.jsonl")).isEqualTo(2);
    assertThat(lab.err()).contains("no.jsonl, line 1: ").hasLineCount(1);
  }

  @Test
  void findingsArePrintedAsJsonWhereAsked() {
    lab.run("check", TRACE, "--json");

    JsonObject all = JsonParser.parseString(lab.out()).getAsJsonObject();
    assertThat(all.get("format").getAsString()).isEqualTo("paxoslab-check");
    assertThat(all.getAsJsonArray("findings").get(0).getAsJsonObject().get("rule").getAsString())
        .isEqualTo("decides-after-heal");
  }

  @Test
  void refusedCodeIsALineEachAndNothingElse() throws IOException {
    Path clocks =
        lab.solution("clocks", QuietPeer.with("max = -1;", "max = (int) System.nanoTime();"));

    assertThat(lab.run("test", "--solution", clocks.toString())).isEqualTo(1);
    assertThat(lab.out())
        .matches(
            "PaxosPeer.java:\\d+: System.nanoTime is forbidden; use env.now\\(\\)\nNo test ran.*\n");
  }

  @Test
  void checkerThatGaveUpIsNeitherAPassNorAViolation() {
    Finding gaveUp =
        new Finding(ViolatedRule.withId("undecided"), Severity.HARD, 0, 0, "", List.of(), null);
    Finding violation =
        new Finding(ViolatedRule.withId("agreement"), Severity.HARD, 0, 0, "", List.of(), null);

    for (Finding finding : List.of(gaveUp, gaveUp.asAdvice())) {
      FindingsText alone = new FindingsText(run(), List.of(finding), false);
      assertThat(alone.text(Palette.PLAIN)).doesNotContain("is violated");
      assertThat(alone.status()).isEqualTo(3);
      assertThat(new FindingsText(run(), List.of(finding, violation), false).status()).isEqualTo(1);
    }
  }
}
