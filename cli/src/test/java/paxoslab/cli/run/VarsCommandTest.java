package paxoslab.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.bundle.ZipFile;
import paxoslab.cli.common.Lab;
import paxoslab.cli.common.VerdictWorkers;
import paxoslab.config.ProjectRoot;
import paxoslab.diagnose.Explanation;
import paxoslab.report.QuietPeer;
import paxoslab.solution.ReferencePeers;
import paxoslab.solution.SolutionFinder;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceReader;

/** {@code ./lab vars} and the step in {@code ./lab why}, in a student's tree. */
@Tag("slow")
class VarsCommandTest {
  private static final String TRACE = "target/lab/A01-1.jsonl";
  private static final String BUG = "max = seq + 1;";

  @TempDir private Path root;
  private Lab lab;

  @BeforeEach
  void studentsTree() {
    lab = new Lab(root);
  }

  private void write(String folder, String start) throws IOException {
    lab.solution(folder, QuietPeer.with("max = Math.max(max, seq);", start));
  }

  private void writeWithEnv(String start) throws IOException {
    Map<String, String> sources = QuietPeer.with("max = Math.max(max, seq);", start);
    sources.replaceAll(
        (_, text) -> text.replace("Env env) {}", "Env env) { this.env = env; } Env env;"));
    lab.solution(SolutionFinder.SKELETON_SOURCES, sources);
  }

  private void fail(String... options) throws IOException {
    write(SolutionFinder.SKELETON_SOURCES, BUG);
    assertThat(lab.run(("test --only A01 " + String.join(" ", options)).split(" "))).isEqualTo(1);
  }

  @Test
  void theReportOffersTheCommandWhichShowsStepsHistoriesAndLines() throws IOException {
    fail();
    assertThat(lab.out()).contains("./lab vars A01\n");

    assertThat(lab.run("vars", "1")).isZero();
    assertThat(lab.out()).contains(BUG, "seq = 0", "max -1 → 1").doesNotContain("Note:");
    assertThat(lab.out().lines()).allMatch(line -> line.length() <= 80);

    assertThat(lab.run("vars", TRACE, "max", "--peer", "p0")).isZero();
    assertThat(lab.out()).containsPattern("(?s)start +max = -1.*max -1 → 1 +PaxosPeer.java:11");

    assertThat(lab.run("vars", TRACE, "PaxosPeer.java:11")).isZero();
    assertThat(lab.out()).contains(BUG, "seq = 0");
  }

  @Test
  void offeredFieldsBelongToTheInstanceWhoseStatusIsWrong() {
    String solution =
        ProjectRoot.ofProcess()
            .resolve("tests/src/test/buggy/a-winner-decides-own-vote")
            .toString();
    lab.run("test", "--only", "B19", "--solution", solution);

    assertThat(lab.run("vars", "target/lab/B19-1.jsonl", "--solution", solution)).isZero();
    assertThat(lab.out().lines().filter(line -> line.startsWith("  ./lab vars ")))
        .isNotEmpty()
        .allMatch(line -> line.contains("instances[11]"));
  }

  @Test
  void theFieldsThatTheFailingLineReadAreOfferedIfTheyChange() throws IOException {
    write(
        SolutionFinder.SKELETON_SOURCES,
        """
        unread++;
        boxes[0].count--;
        max = limit / boxes[0].count(); }
        int limit = 3;
        int unread;
        Box[] boxes = {new Box()};
        static class Box { int count = 1; int count() { return count; } } {
        """);
    lab.run("test", "--only", "A01");

    assertThat(lab.run("vars", TRACE)).isZero();
    assertThat(lab.out().lines().filter(line -> line.startsWith("  ./lab vars ")))
        .containsExactly(
            "  ./lab vars " + TRACE + " --no-sandbox boxes",
            "  ./lab vars " + TRACE + " --no-sandbox \"boxes[0].count\"");
    assertThat(lab.run("vars", TRACE, "boxes[0].count")).isZero();
    assertThat(lab.out()).contains("boxes[0].count 1 → 0");
    assertThat(lab.run("why", "1", "--code")).isZero();
    assertThat(lab.out()).contains("vars A01 --no-sandbox \"boxes[0].count\"\n");
    assertThat(lab.run("vars", TRACE, "--hints", "none")).isZero();
    assertThat(lab.out()).doesNotContain("./lab vars " + TRACE);
  }

  @Test
  void whyListsTheLastChangesOfTheFieldsThatTheFailingStepRead() throws IOException {
    write(
        SolutionFinder.SKELETON_SOURCES,
        """
        unread = 5;
        left = 7;
        left = 0;
        int copy = left;
        left = 3;
        max = 1 / copy;
        } int left = 9; int unread; {
        """);
    lab.run("test", "--only", "A01");

    assertThat(lab.run("why", "1")).isZero();
    assertThat(lab.out().substring(lab.out().indexOf("Last changes")))
        .containsSubsequence("left 9 → 7", "left 7 → 0")
        .doesNotContain("unread", "left 0 → 3");
    assertThat(lab.out().lines()).hasSizeLessThanOrEqualTo(Explanation.MAX_LINES);
  }

  @Test
  void gradersTraceUsesTheStudentsEditedCodeButNeverTheStub() throws IOException {
    fail();
    Path trace = root.resolve(TRACE);
    Files.writeString(trace, Files.readString(trace).replace("\"skeleton\"", "\"ada\""));
    write(SolutionFinder.SKELETON_SOURCES, BUG + " /* edited */");

    assertThat(lab.run("vars", TRACE)).as(lab::err).isZero();
    assertThat(lab.out()).contains("has changed", "max -1 → 1");

    Path stub =
        ProjectRoot.ofProcess().resolve(SolutionFinder.SKELETON_SOURCES).resolve("PaxosPeer.java");
    lab.solution(SolutionFinder.SKELETON_SOURCES, Map.of("PaxosPeer.java", Files.readString(stub)));
    for (String command : List.of("vars", "replay")) {
      assertThat(lab.run(command, TRACE)).isEqualTo(2);
      assertThat(lab.err()).contains("ada", "--solution");
    }
  }

  @Test
  @Tag("ci")
  void varsOpensTheQuotedStepAndWhyShowsThatTwoHandlersAdvanced() throws IOException {
    Path buggy = ProjectRoot.ofProcess().resolve("tests/src/test/buggy");
    for (String file :
        List.of(
            "b-append-overwrites-on-disk/PaxosPeer.java",
            "b-append-overwrites-on-disk/KvStoreClient.java",
            "b-double-advance/KvServer.java")) {
      Path source = buggy.resolve(file);
      lab.solution(
          SolutionFinder.SKELETON_SOURCES,
          Map.of(source.getFileName().toString(), Files.readString(source)));
    }
    assertThat(lab.run("test", "--only", "L03", "--seed", "1")).isOne();

    assertThat(lab.run("why", "1")).isZero();
    assertThat(lab.out()).containsPattern("(?s)(next \\d+ → \\d+ +KvServer.java:33.*){2}");
    assertThat(lab.out().lines()).hasSizeLessThanOrEqualTo(Explanation.MAX_LINES);
    assertThat(lab.run("vars", "target/lab/L03-1.jsonl")).isZero();
    assertThat(lab.out()).containsPattern("(?m)^> +27 ");
  }

  @Test
  void whyListsWhoSetTheFlagThatAWaitingLoopReads() throws IOException {
    writeWithEnv(
        """
        max = Math.max(max, seq);
        busy = true;
        env.spawn(() -> {
          while (busy) env.sleep(java.time.Duration.ofMillis(500));
        });
        } boolean busy; {
        """);
    lab.run("test", "--only", "A01");

    assertThat(lab.run("why", "1")).isZero();
    assertThat(lab.out()).containsPattern("busy false → true +PaxosPeer.java:12");
  }

  @Test
  void theSimulatorsPollingIsListedOnlyForTheResultThatItGave() throws IOException {
    fail();
    Trace trace = TraceReader.read(root.resolve(TRACE)).trace();
    TraceEvent max =
        trace.events().stream()
            .filter(event -> event instanceof TraceEvent.MaxIs answer && answer.number() == 1)
            .reduce((_, later) -> later)
            .orElseThrow();

    assertThat(lab.run("vars", TRACE, "--at", "0")).isZero();
    assertThat(lab.out()).contains(BUG).doesNotContain("Fate.PENDING");
    assertThat(lab.run("vars", TRACE, "--at", "" + max.id())).isZero();
    assertThat(lab.out()).contains(BUG, "return max;").doesNotContain("Fate.PENDING");
  }

  @Test
  @Tag("ci")
  void aCallOfStatusThatFailsWithoutAnEventIsListed() throws IOException {
    lab.solution(
        SolutionFinder.SKELETON_SOURCES,
        QuietPeer.with("Fate.PENDING", "max < 0 ? Fate.PENDING : Fate.CHOSEN"));
    lab.run("test", "--only", "A01");

    assertThat(lab.run("vars", TRACE)).isZero();
    assertThat(lab.out()).contains("returns Status(fate=CHOSEN").doesNotContain("earlier");
  }

  @Test
  void requestFromALoopIsShownWithTheIterationThatSentIt() throws IOException {
    writeWithEnv(
        """
        for (int round = 1; round <= 40; round++) {
          env.call("p0", new PrepareArgs(seq, round));
        }
        """);
    lab.run("test", "--only", "A01");
    TraceEvent tenthRequest =
        TraceReader.read(root.resolve(TRACE)).trace().events().stream()
            .filter(TraceEvent.Send.class::isInstance)
            .toList()
            .get(9);

    assertThat(lab.run("vars", TRACE, "--at", "" + tenthRequest.id())).isZero();
    assertThat(lab.out())
        .containsPattern("round\\b.* 10\\b")
        .doesNotContainPattern("round\\b.* 39\\b|round = 40");
  }

  @Test
  void aNameThatSeveralObjectsUseShowsTheChangesOfAll() throws IOException {
    write(
        SolutionFinder.SKELETON_SOURCES,
        BUG + " box.max = 7; } static class Box { int max; } Box box = new Box(); {");
    lab.run("test", "--only", "A01");

    assertThat(lab.run("vars", TRACE, "max")).isZero();
    assertThat(lab.out()).contains("max -1 → 1", "box.max 0 → 7");
  }

  @Test
  void aLongLoopShowsItsLastIterationAndTheException() throws IOException {
    write(
        SolutionFinder.SKELETON_SOURCES,
        """
        for (int i = 99; i >= 0; i--) {
          int share = 90 / i;
          // Nothing runs here.
        }
        """);
    lab.run("test", "--only", "A01");

    assertThat(lab.run("vars", TRACE)).isZero();
    assertThat(lab.out())
        .containsSubsequence("i = 99", "…", "i = 0", "90 / i", "THROWS ArithmeticException")
        .doesNotContain("i = 4");
    assertThat(lab.run("vars", TRACE, "PaxosPeer.java:13")).isZero();
    assertThat(lab.out()).contains("Nothing runs here", "no code");
  }

  @Test
  void aLongCollectionKeepsBothEndsAndItsChangedElements() throws IOException {
    write(
        SolutionFinder.SKELETON_SOURCES,
        "many[40] = 7; " + BUG + " } int[] many = new int[100]; {");
    lab.run("test", "--only", "A01");

    assertThat(lab.run("vars", TRACE)).isZero();
    assertThat(lab.out().substring(lab.out().indexOf("Fields of")))
        .containsSubsequence("[0]", "more", "[40]", "more", "[99]")
        .doesNotContain("[41]");
  }

  @Test
  void anUnknownFieldEventOrNodeIsAnErrorThatNamesTheKnownOnes() throws IOException {
    fail();

    assertThat(lab.run("vars", TRACE, "maximum")).isEqualTo(2);
    assertThat(lab.err()).contains("maximum", "are max");
    assertThat(lab.run("vars", TRACE, "--at", "9999")).isEqualTo(2);
    assertThat(lab.err()).contains("9999");
    assertThat(lab.run("vars", TRACE, "--peer", "s7")).isEqualTo(2);
    assertThat(lab.err()).contains("s7", "p0");
  }

  @Test
  void whyShowsTheFailingStepWithoutChangingTheResults() throws IOException {
    fail();
    Path results = root.resolve("target/lab/results.json");
    String before = Files.readString(results) + Files.readString(root.resolve(TRACE));

    assertThat(lab.run("why", "1")).isZero();
    assertThat(lab.out()).containsOnlyOnce("What broke").doesNotContain("Lines that");
    assertThat(lab.run("why", "1", "--code")).isZero();
    assertThat(lab.out()).contains(BUG, "max -1 → 1");
    assertThat(lab.run("vars", TRACE)).isZero();
    assertThat(Files.readString(results) + Files.readString(root.resolve(TRACE))).isEqualTo(before);

    Files.delete(root.resolve(TRACE));
    assertThat(lab.run("why", "1", "--code")).isZero();
    assertThat(lab.out()).contains("What broke", "is not shown");
  }

  @Test
  @Tag("ci")
  void whyListsTheLastStepBeforeALimitOnlyIfItRanTheNamedLine() throws IOException {
    fail();

    assertThat(whyOfLeakAt("PaxosPeer.java:11")).contains("max -1 → 1");
    assertThat(whyOfLeakAt("PaxosPeer.java:13")).doesNotContain("max -1 → 1", "is not shown");
  }

  @Test
  @Tag("ci")
  void whyListsTheClientsStepIfItReturnedWithoutAnAcknowledgement() throws IOException {
    Path copy = root.resolve("labs/raft");
    VerdictWorkers.copy(ProjectRoot.ofProcess().resolve("labs/raft"), copy);
    Path client = copy.resolve("reference/RaftClient.java");
    Files.writeString(client, Files.readString(client).replace(" && reply.get().ok()", ""));
    assertThat(lab.run("test --lab raft --solution reference --only T09 --seed 1".split(" ")))
        .as(lab.err())
        .isEqualTo(1);

    assertThat(lab.run("why", "1", "--code")).isZero();
    assertThat(lab.out()).contains("return reply.get().text();").doesNotContain("hasDone");
  }

  @Test
  @Tag("ci")
  void whyListsTheRestoreThatFailedTheTwinCheck() throws IOException {
    for (String name : List.of("labs/kv", "labs/raft")) {
      VerdictWorkers.copy(ProjectRoot.ofProcess().resolve(name), root.resolve(name));
    }
    Path machine = root.resolve("labs/kv/reference/Values.java");
    Files.writeString(
        machine, Files.readString(machine).replace("saved.latest().", "List.<Done>of()."));
    assertThat(lab.run("test --lab kv --solution reference --only J02 --seed 1".split(" ")))
        .as(lab.err())
        .isEqualTo(1);

    assertThat(lab.run("why", "1", "--code")).isZero();
    assertThat(lab.out()).containsSubsequence("saved = State(", "latest=[Done(", "latest=[])");
  }

  @Test
  @Tag("ci")
  void staleResultShowsTheStepThatMadeItStale() throws IOException {
    writeWithEnv("env.call(\"p0\", new PrepareArgs(seq, 0));");
    assertThat(lab.run("test", "--only", "A04")).isEqualTo(1);

    assertThat(lab.run("why", "1", "--code")).isZero();
    assertThat(lab.out()).contains("seq = 3, value");
    assertThat(lab.run("vars", "target/lab/A04-1.jsonl")).isZero();
    assertThat(lab.out()).contains("seq = 3, value");
  }

  @Test
  @Tag("ci")
  void whyListsNoStepIfTheFindingNamesNoPeerEventOrLine() throws IOException {
    write(SolutionFinder.SKELETON_SOURCES, "");
    assertThat(lab.run("test", "--only", "A06")).isEqualTo(1);

    assertThat(lab.run("why", "1", "--code")).isZero();
    assertThat(lab.out()).contains("at p1").doesNotContain("Lines that", "is not shown");
  }

  @Test
  @Tag("ci")
  void aMissedDeadlineListsOnlyTasksThatStillWaitAtTheEnd() throws IOException {
    writeWithEnv(
        """
        max = Math.max(max, seq);
        env.spawn(() -> {
          env.call("p1", new PrepareArgs(seq, 0)).await();
          env.await(new java.util.concurrent.CompletableFuture<String>());
        });
        """);
    assertThat(lab.run("test", "--only", "A01")).isEqualTo(1);

    String why =
        whyOf(
            """
            {"kind":"finding","rule":"min-progress","severity":"bound","at":0,"peer":0,\
            "text":"late","evidence":[0],"facts":{"waited":10000000}}\
            """);
    assertThat(why).contains("waits for a future").doesNotContain("waits for a reply");
  }

  private String whyOfLeakAt(String line) throws IOException {
    return whyOf(
        """
        {"kind":"finding","rule":"task-leak","severity":"hard","at":0,"peer":0,"text":"leak",\
        "evidence":[],"where":"%s"}\
        """
            .formatted(line));
  }

  private String whyOf(String finding) throws IOException {
    Path file = root.resolve(TRACE);
    List<String> records = new ArrayList<>(Files.readAllLines(file));
    records.removeIf(record -> record.contains("\"kind\":\"finding\""));
    records.add(finding);
    Files.write(file, records);
    assertThat(lab.run("why", "1", "--code")).isZero();
    return lab.out();
  }

  @Test
  void hintLevelDecidesWhetherWhyShowsTheStepLastOrNotAtAll() throws IOException {
    fail("--hints", "rule");
    lab.run("why", "1", "--code");
    assertThat(lab.out()).contains("What broke").doesNotContain("max -1 → 1");

    fail("--hints", "steps");
    lab.run("why", "1", "--code");
    assertThat(lab.out()).doesNotContain("max -1 → 1");
    String shown;
    do {
      shown = lab.out();
      lab.run("why", "1", "--code");
    } while (!lab.out().equals(shown));
    assertThat(lab.out()).contains("max -1 → 1");
  }

  @Test
  void aCourseWithoutHintsLeavesTheChoiceOfTheStepToTheStudent() throws IOException {
    Files.writeString(root.resolve("course.json"), "{\"hints\": \"none\"}");
    fail();

    assertThat(lab.run("vars", TRACE)).isZero();
    assertThat(lab.out()).contains("hints").doesNotContain(BUG);
    assertThat(lab.run("vars", TRACE, "--at", "0")).isZero();
    assertThat(lab.out()).contains(BUG);
  }

  @Test
  void codeThatOnlyTheTraceNamesIsFoundOrIsMissing() throws IOException {
    write("ada", BUG);
    lab.run("test", "--only", "A01", "--solution", root.resolve("ada").toString());

    assertThat(lab.run("vars", TRACE)).isZero();
    assertThat(lab.out()).contains(BUG);

    Files.delete(root.resolve("ada/PaxosPeer.java"));
    assertThat(lab.run("vars", TRACE)).isEqualTo(2);
    assertThat(lab.err()).contains("--solution");

    write(SolutionFinder.SKELETON_SOURCES, BUG);
    assertThat(lab.run("vars", TRACE)).as("the student has the same code").isZero();
    assertThat(lab.out()).contains(BUG).doesNotContain("Note:");
  }

  @Test
  void codeOfTheReferenceJarIsNotShown() throws IOException {
    Path staff = ProjectRoot.ofProcess();
    Files.createDirectories(root.resolve("lib"));
    Files.write(
        root.resolve(ReferencePeers.PAXOS_JAR),
        ZipFile.ofClasses(ReferencePeers.compilePaxos(staff, false)));
    Files.writeString(root.resolve("course.json"), "{\"labs\": [\"B\"], \"paxos\": \"reference\"}");
    Map<String, String> store = new TreeMap<>(QuietPeer.sources());
    SolutionFinder.sources("reference", staff)
        .files()
        .forEach((file, text) -> {
          if (file.matches("Kv.*|Op.java|StateMachine.java")) {
            store.put(file, text.replace("paxoslab.reference", "paxoslab.student"));
          }
        });
    lab.solution(SolutionFinder.SKELETON_SOURCES, store);
    assertThat(lab.run("test", "--only", "K01", "--seed", "1", "--trace-all"))
        .as(lab.err())
        .isZero();
    String trace = "target/lab/K01-1.jsonl";

    assertThat(lab.run("vars", trace, "--peer", "s0", "--all")).as(lab.err()).isZero();
    assertThat(lab.out())
        .contains("KvServer.java", "<Paxos>", "private")
        .doesNotContain("has changed", "PaxosPeer", "Proposer", "Acceptor", "instances");
    assertThat(lab.run("vars", trace, "instances", "--peer", "s0")).isEqualTo(2);
    assertThat(lab.run("vars", trace, "--solution", "reference")).isEqualTo(2);
    assertThat(lab.err()).contains("private");
  }

  @Test
  void switchOnAnEnumShowsNoGeneratedArray() throws IOException {
    write(
        SolutionFinder.SKELETON_SOURCES,
        "Fate fate = Fate.PENDING;\nswitch (fate) { case PENDING: " + BUG + " }");
    lab.run("test", "--only", "A01");

    assertThat(lab.run("vars", TRACE)).isZero();
    assertThat(lab.out()).contains("fate = PENDING").doesNotContain("SwitchMap");
  }
}
