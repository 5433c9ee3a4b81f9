package paxoslab.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.bundle.StubCheck;
import paxoslab.cli.common.ExitStatus;
import paxoslab.cli.common.Lab;
import paxoslab.config.ProjectRoot;
import paxoslab.faults.FaultTrial;
import paxoslab.solution.SolutionFinder;
import paxoslab.store.Part;
import paxoslab.util.files.Folders;

/** What a student sees between two edits: early failures, partial runs and begun labs. */
@Tag("slow")
class StudentLoopTest {
  /** Breaks A01 and A02, but not A04. */
  private static final String SILENT = "{ if (seq == 0) return;";

  @TempDir private Path root;
  private Lab lab;

  @BeforeEach
  void studentsTree() {
    lab = new Lab(root);
  }

  /** Writes the reference as the student's code; only its Paxos unless the store is wanted. */
  private void write(String start, boolean withStore) throws IOException {
    for (var file :
        SolutionFinder.sources("reference", ProjectRoot.ofProcess()).files().entrySet()) {
      if (withStore || !file.getKey().matches("Kv.*|Op.java|StateMachine.java")) {
        String text =
            file.getValue()
                .replace("paxoslab.reference", "paxoslab.student")
                .replace(
                    "void start(int seq, Object value) {",
                    "void start(int seq, Object value) " + start);
        lab.solution(SolutionFinder.SKELETON_SOURCES, Map.of(file.getKey(), text));
      }
    }
  }

  private int run(String command) {
    return lab.run(command.split(" "));
  }

  private void course(String labs) throws IOException {
    Files.writeString(root.resolve("course.json"), "{%s}".formatted(labs));
  }

  @Test
  void onlyTheFirstFailureIsShownEarlyAndTheReportStaysApart() throws IOException {
    write(SILENT, false);

    assertThat(run("test --only A01,A02,A03")).isEqualTo(ExitStatus.FAILED);

    assertThat(lab.err()).contains("A01: ").doesNotContain("A02");
    assertThat(lab.out()).contains("Total", "A02").doesNotContain("First failure");
  }

  @Test
  void failFastStopsWithoutAGradeAndWhyExplainsTheFailure() throws IOException {
    write(SILENT, false);

    assertThat(run("test --fail-fast")).isEqualTo(ExitStatus.FAILED);

    assertThat(lab.out())
        .contains("A01: ", "1 failed, 109 not run")
        .doesNotContain("Total", "points");
    assertThat(root.resolve("target/lab/results.json")).doesNotExist();
    assertThat(run("why 1")).isZero();
    assertThat(lab.out()).contains("What broke");
  }

  @Test
  void failedOptionRepeatsEachFailureUntilItPassesAndThenRunsAllTests() throws IOException {
    write(SILENT, false);
    run("test --only A01");
    run("test --only A02");
    write("{", false);

    assertThat(run("test --failed --only A02,A03")).isZero();
    assertThat(lab.out()).contains("1 passed, 0 failed, 1 not run").doesNotContain("Total");
    assertThat(run("test --failed")).isZero();
    assertThat(lab.out()).contains("1 passed, 0 failed, 109 not run");
    assertThat(run("test --failed --only A01,A02")).isZero();
    assertThat(lab.out()).contains("10 / 10");
  }

  @Test
  void failedOptionRemembersASeedUntilTheSameSolutionPassesIt() throws IOException {
    write(SILENT, false);
    run("test --only A01 --seed 77");
    write("{", false);
    String other = root.resolve(SolutionFinder.SKELETON_SOURCES).toString();
    assertThat(lab.run("test", "--only", "A01", "--seed", "77", "--solution", other)).isZero();
    assertThat(run("test --only A01")).isZero();

    assertThat(run("test --failed --only A01,A02 --trace-all")).isZero();

    assertThat(lab.out()).contains("1 not run");
    assertThat(root.resolve("target/lab/A01-77.jsonl")).exists();
    assertThat(root.resolve("target/lab/failed.txt")).isEmptyFile();
  }

  @Test
  void aStoreIsNotBlamedForATestThatPassesOnTheReferenceBase() throws IOException {
    Path project = ProjectRoot.ofProcess();
    for (Path file : Folders.files(project.resolve("reference-solution/src"))) {
      Path copy = root.resolve(project.relativize(file));
      Files.createDirectories(copy.getParent());
      Files.copy(file, copy);
    }
    write(SILENT, true);

    assertThat(run("test --only K01,K02 --seed 1")).isEqualTo(ExitStatus.FAILED);
    assertThat(lab.out()).containsSubsequence("K01: ", "--base reference");
    run("why 1");
    assertThat(lab.out()).containsSubsequence("--base reference", "What broke");
    run("test --only K01 --child");
    assertThat(lab.out()).containsSubsequence("--base reference", "What broke");

    Map<String, String> correct =
        FaultTrial.student(SolutionFinder.sources("reference", project).files());
    lab.solution(
        SolutionFinder.SKELETON_SOURCES,
        FaultsCommand.named("store-append-replaces", Part.B, project).apply(correct));
    assertThat(run("test --only K --seed 1")).isEqualTo(ExitStatus.FAILED);
    assertThat(lab.out()).doesNotContain("--base reference");
  }

  @Test
  void aTestOfAnotherPartIsRejectedWithThatPartsName() {
    assertThat(run("test --lab B --only A01")).isEqualTo(ExitStatus.CANNOT_RUN);
    assertThat(lab.err()).contains("--lab A");
  }

  @Test
  void whyNamesTheOnlyTestThatRan() throws IOException {
    write(SILENT, false);
    assertThat(run("test --only A04")).isZero();

    assertThat(run("why 1")).isEqualTo(ExitStatus.CANNOT_RUN);

    assertThat(lab.err()).contains("1 test", "A04").doesNotContain("all tests");
  }

  @Test
  void theHandoutsFirstStepCompilesInTheStubAndAnOlderStubIsStillUntouched() throws IOException {
    Path project = ProjectRoot.ofProcess();
    String stub =
        Files.readString(project.resolve(SolutionFinder.SKELETON_SOURCES + "/PaxosPeer.java"));
    assumeTrue(StubCheck.isStub(stub), "a student has edited the stub");
    String pending = "new Status(Fate.PENDING, null)";
    assertThat(project.resolve("handout.md")).content(StandardCharsets.UTF_8).contains(pending);
    String begun = stub.replaceFirst("throw .*: status.*", "return " + pending + ";");
    lab.solution(SolutionFinder.SKELETON_SOURCES, Map.of("PaxosPeer.java", begun));

    assertThat(run("test --only A01")).isEqualTo(ExitStatus.FAILED);
    assertThat(StubCheck.isStub(begun)).isFalse();
    assertThat(StubCheck.isStub(stub.replace("import paxoslab.api.Fate;", ""))).isTrue();
  }

  @Test
  void optionsOfPartialRunsAreRejectedWithJson() {
    assertThat(run("test --json --fail-fast")).isEqualTo(ExitStatus.CANNOT_RUN);
    assertThat(lab.out()).isEmpty();
  }

  @Test
  void compileErrorShowsItsCaretAndDeletesThePreviousReport() throws IOException {
    write(SILENT, false);
    run("test --only A01");
    write("{\n\tint n = value.size();", false);

    assertThat(run("test --only A01")).isEqualTo(ExitStatus.CANNOT_RUN);

    assertThat(lab.err().lines())
        .containsSequence("\tint n = value.size();", "\t             ^")
        .anyMatch(line -> line.matches("PaxosPeer.java:\\d+: error: cannot find symbol"));
    assertThat(run("why 1")).isEqualTo(ExitStatus.CANNOT_RUN);
  }

  @Test
  void aListedPartCountsAsBegunAndTheReportNamesTheOthers() throws IOException {
    write("{ if (seq >= 0) throw new IllegalStateException();", true);
    course("\"labs\": [\"A\", \"B\"]");

    run("test --seed 1");

    assertThat(lab.out()).contains("/ 310", "not run     A, ", "--lab A\n");
  }

  @Test
  void withoutAListPartAIsTheDefaultAndTheReportNamesTheStore() throws IOException {
    write("{ if (seq >= 0) throw new IllegalStateException();", true);

    run("test --seed 1");

    assertThat(lab.out()).contains("/ 760", "not run     B, ", "--lab B\n");
  }

  @Test
  void anEditChoosesItsPartAndEvenAStoppedRunNamesTheOther() throws IOException {
    write("{", true);
    course("\"labs\": [\"A\", \"B\"]");
    assertThat(run("test --only K01 --seed 1")).isZero();
    write(SILENT, true);

    assertThat(run("test --fail-fast --seed 1 --lab B")).isEqualTo(ExitStatus.FAILED);
    assertThat(lab.out()).contains("not run     A, ");
    assertThat(run("test --fail-fast --seed 1")).isEqualTo(ExitStatus.FAILED);
    assertThat(lab.out()).contains("A01: ").doesNotContain("not run     ");
  }

  @Test
  void aTopicOfSeveralPartsMeansThatOfTheCurrentOne() throws IOException {
    write("{", true);
    course("\"labs\": [\"A\", \"B\"]");

    assertThat(run("test --list --only partitions")).isZero();
    assertThat(lab.out()).contains("N01").doesNotContain("D01");
  }

  @Test
  void aWildcardSelectsAsItsPrefixDoes() throws IOException {
    write("{", false);

    assertThat(run("test --only A1* --seed 1")).isZero();
    assertThat(lab.out()).contains("A10", "A11").doesNotContain("A09");
  }

  @Test
  void whyFollowsTheLatestRunAndNoticesAnEdit() throws IOException {
    write(SILENT, false);
    run("test --only A01");
    run("why 1");
    assertThat(lab.out()).doesNotContain("has changed");

    write("{", false);
    for (String command : List.of("why", "why 1", "why A01 --code")) {
      assertThat(run(command)).isZero();
      assertThat(lab.out()).contains("A01", "has changed");
    }

    failOwnTest("cluster.awaitDecided(0, 3);");
    run("why 1");
    assertThat(lab.out()).contains("X01").doesNotContain("A01", "has changed");
  }

  @Test
  void anOwnTestsFailureNamesItsLineAndTheFaultsInForce() throws IOException {
    write("{", false);

    failOwnTest("cluster.awaitDecided(0, 3);");
    assertThat(lab.out())
        .containsIgnoringWhitespaces("MyLessons.java:8", "p0 | p1 p2")
        .doesNotContain("connected");

    failOwnTest("cluster.heal(); cluster.expectValue(0, \"b\");");
    assertThat(lab.out())
        .contains("MyLessons.java:8", "in force: none")
        .doesNotContainPattern("Detected at +PaxosPeer");
  }

  private void failOwnTest(String lineEight) throws IOException {
    String source =
        """
        import paxoslab.junit.*;
        class MyLessons {
          @Lesson(id = "X01", title = "Mine")
          void mine(@Peers(3) Cluster cluster) {
            cluster.partition("p0 | p1 2");
            cluster.peer(1).start(0, "a");
            cluster.awaitDecided(0, 2);
            %s
          }
        }
        """
            .formatted(lineEight);
    lab.solution("lessons/src", Map.of("MyLessons.java", source));
    assertThat(run("test --only X01")).as(lab.err()).isEqualTo(ExitStatus.FAILED);
  }

  @Test
  void theFailureThatIsAnnouncedHasNoNumberBecauseABetterExplainedOneMayFollow()
      throws IOException {
    write(SILENT + " if (seq > 0) throw new IllegalStateException();", false);

    run("test --only A01,A04");
    assertThat(lab.err()).contains("\n   A01");
    assertThat(lab.out()).contains("\n1  A04", "\n2  A01");
    run("why 1");
    assertThat(lab.out()).startsWith("A04 ");
  }

  @Test
  void aRecordsGeneratedMethodCountsAsItsCallersLine() throws IOException {
    write(
        "{\nrecord Box(Object it) {}\nvar all = new java.util.ArrayList<Box>(); all.add(new Box(all)); all.hashCode();\n",
        false);

    run("test --only A01,A02");

    assertThat(lab.out()).contains("PaxosPeer.java:").doesNotContain("record Box", "java:0");
  }

  @Test
  void theNoticeOfTheChosenLabFitsTheScreen() throws IOException {
    write("{ if (seq == 0) throw new IllegalStateException();", true);
    course("\"labs\": [\"A\", \"B\"]");

    run("test --fail-fast");

    assertThat(lab.err()).contains("--lab NAME");
    assertThat(lab.err().lines()).allMatch(line -> line.length() <= 80);
  }
}
