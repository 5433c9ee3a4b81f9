package paxoslab.course.grading;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.child.ChildCompiler;
import paxoslab.child.ChildLimits;
import paxoslab.child.Jail;
import paxoslab.config.ProjectRoot;
import paxoslab.course.Submission;
import paxoslab.course.download.Submissions;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.GradeResult.PartResult;
import paxoslab.course.results.GradeResult.Status;
import paxoslab.course.results.GradedPart;
import paxoslab.course.results.Leaderboard;
import paxoslab.course.rubric.CourseRubric;
import paxoslab.graded.GradedSuite;
import paxoslab.runner.LessonMethod;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionCompiler;
import paxoslab.solution.SolutionFinder;
import paxoslab.store.Part;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceReader;
import paxoslab.wire.Location;

@Tag("slow")
class SubmissionGraderTest {
  /** Two submissions that several tests look at, each graded once: that takes seconds. */
  @TempDir private static Path shared;

  private static final List<String> PROGRESS = new ArrayList<>();
  private static GradeResult correct;
  private static GradeResult promiseBreaker;

  @TempDir private Path folder;

  @BeforeAll
  static void gradeOnce() throws IOException {
    correct =
        new SubmissionGrader(HandedIn.job("hush"), compiler(), ChildLimits.DEFAULT, () -> 0)
            .grade(
                Submissions.fromPaths(List.of(HandedIn.correct(shared, "ada"))).getFirst(),
                shared,
                (label, index, of) -> PROGRESS.add(label + " " + index + "/" + of));
    // The shortest test that shows this bug: a failing run is shrunk through the child process.
    promiseBreaker =
        grade(job("B23", "hush", null), HandedIn.promiseBreaker(shared, "bob"), shared, () -> 0);
  }

  private GradeResult grade(Path path, String secret, String out) throws IOException {
    return grade(path, secret, out, () -> 0);
  }

  private GradeResult grade(Path path, String secret, String out, LongSupplier nanos)
      throws IOException {
    return grade(HandedIn.job(secret), path, Files.createDirectories(folder.resolve(out)), nanos);
  }

  private static GradeResult grade(GradingSettings job, Path path, Path into, LongSupplier nanos)
      throws IOException {
    Submission submission = Submissions.fromPaths(List.of(path)).getFirst();
    return new SubmissionGrader(job, compiler(), ChildLimits.DEFAULT, nanos)
        .grade(submission, into, (_, _, _) -> {});
  }

  private static ChildCompiler compiler() {
    return new ChildCompiler(Jail.NONE, ChildLimits.DEFAULT);
  }

  private static PartResult part(GradeResult result, String label) {
    return result.parts().stream().filter(p -> p.label().equals(label)).findFirst().orElseThrow();
  }

  @Test
  void correctPeerEarnsFullPointsWithVisibleAndSecretSeeds() {
    GradeResult result = correct;

    assertThat(result.status()).isEqualTo(Status.GRADED);
    assertThat(result.points()).isEqualTo(15);
    assertThat(result.earned()).isEqualTo(15);
    assertThat(result.parts())
        .extracting(PartResult::label)
        .containsExactly("A01", "B05", "A01 secret", "B05 secret");
    assertThat(part(result, "B05").seeds()).containsExactly(1L, 2L, 3L, 4L, 5L);
    assertThat(part(result, "B05 secret").seeds())
        .isEqualTo(new SecretSeeds("hush").seedsFor("B05", 5));
    assertThat(result.leaderboard()).as("the measured lessons were not run").isEmpty();
    assertThat(result.soloReplays()).isEqualTo(CourseRubric.DEFAULT.soloPeers());
  }

  @Tag("ci")
  @Test
  void peerThatPassesTheMeasuredTestsIsOnTheLeaderboard() throws IOException {
    List<LessonMethod> measured =
        GradedSuite.lessons().stream().filter(l -> l.id().matches("G0[12]")).toList();
    GradingSettings job = HandedIn.job("lab 1", measured, null, 600, null);
    Submission submission =
        Submissions.fromPaths(List.of(HandedIn.correct(folder, "ada"))).getFirst();
    GradeResult result =
        new SubmissionGrader(job, compiler(), ChildLimits.DEFAULT, () -> 0)
            .grade(submission, folder, (_, _, _) -> {});
    assertThat(result.leaderboard())
        .extracting(GradeResult.Measure::name)
        .containsExactly(Leaderboard.CALLS, Leaderboard.LATENCY);
    assertThat(result.leaderboard()).allMatch(measure -> measure.value() > 0);
  }

  /** L01 lets servers contend, which shows a promise that isn't kept. */
  @Tag("ci")
  @Test
  void paxosBugCostsNoStorePointsOnTheReferencePeers() throws IOException {
    Path root = ProjectRoot.ofProcess();
    assumeTrue(
        Files.isDirectory(root.resolve(SolutionFinder.REFERENCE_SOURCES)), "needs the reference");
    Path path = HandedIn.storeOnAPromiseBreaker(folder, "bob");

    GradeResult other = gradeOnly("L01", path, SolutionFinder.find("reference", root));

    assertThat(other.earned()).isEqualTo(other.points()).isPositive();
    assertThat(gradeOnly("L01", path, null).earned()).as("on its own peers").isZero();
  }

  /** Students can neither replay a run on the reference peers nor see their code. */
  @Tag("ci")
  @Test
  void reportOnTheReferencePeersHasOnlyTheStudentsLines() throws IOException {
    Path root = ProjectRoot.ofProcess();
    assumeTrue(
        Files.isDirectory(root.resolve(SolutionFinder.REFERENCE_SOURCES)), "needs the reference");
    Path path = HandedIn.storeThatReadsNothing(folder, "bob");

    GradeResult other = gradeOnly("L01", path, SolutionFinder.find("reference", root));

    assertThat(other.graded()).isEqualTo(new GradedPart("B", "reference"));
    GradeResult.FailureReport told = part(other, "L01").failure().report();
    assertThat(told.blocks().get("full"))
        .contains("What broke")
        .doesNotContain("./lab replay", "./lab vars", root.toString());
    assertThat(TraceReader.read(folder.resolve(told.trace())).trace().events())
        .map(SubmissionGraderTest::line)
        .filteredOn(Objects::nonNull)
        .isNotEmpty()
        .allMatch(line -> line.toString().matches("Kv(Server|StoreClient)\\.java:\\d+"));
    // Last, because it replaces the trace.
    GradeResult own = gradeOnly("L01", path, null);
    assertThat(own.graded()).isEqualTo(new GradedPart("B", "own"));
    String block = part(own, "L01").failure().report().blocks().get("full");
    assertThat(block).contains("What broke").doesNotContain("./lab replay");
  }

  private static Location line(TraceEvent event) {
    if (event instanceof TraceEvent.Send send) {
      return send.at();
    } else if (event instanceof TraceEvent.Reply reply) {
      return reply.at();
    }
    return event instanceof TraceEvent.Log log ? log.at() : null;
  }

  private GradeResult gradeOnly(String id, Path path, Solution peers) throws IOException {
    return grade(job(id, null, peers), path, folder, () -> 0);
  }

  private static GradingSettings job(String id, String secret, Solution peers) {
    return HandedIn.job("lab 1", LessonMethod.named(id, Part.all()), secret, 600, peers);
  }

  @Test
  void brokenPromiseIsReportedOnceWithAReadableTrace() throws IOException {
    GradeResult result = promiseBreaker;

    PartResult failed = part(result, "B23");
    assertThat(failed.earned()).isZero();
    assertThat(failed.failure().rule()).isEqualTo("promise-kept");
    assertThat(failed.failure().report().blocks().get("none")).contains("What broke");
    assertThat(failed.failure().report().blocks().get("none")).doesNotContain("The rule");
    assertThat(failed.failure().report().blocks().get("full"))
        .contains("The rule")
        .doesNotContain("./lab view");
    Path trace = shared.resolve(failed.failure().report().trace());
    assertThat(TraceReader.read(trace).trace().failure()).isPresent();
    PartResult secretPart = part(result, "B23 secret");
    assertThat(secretPart.failure().sameAs()).isEqualTo("B23");
    assertThat(secretPart.failure().report()).isNull();
    assertThat(result.leaderboard()).as("only correct peers are compared").isEmpty();
  }

  @Test
  void violationThatOnlyThePeersProcessSeesIsMarkedAttested() throws IOException {
    GradeResult result = gradeOnly("A01", HandedIn.lockHolder(folder, "eve"), null);

    PartResult failed = part(result, "A01");
    assertThat(failed.failure().rule()).isEqualTo("lock-held-while-waiting");
    assertThat(failed.failure().attested()).isTrue();
    assertThat(failed.attested()).as("what A01 expects, messages show").isFalse();
    assertThat(part(promiseBreaker, "B23").failure().attested()).isFalse();
  }

  @Test
  void codeThatTheScanRejectsIsReportedOnceAndNeverRun() throws IOException {
    GradeResult result = grade(HandedIn.sleeper(folder, "dan"), "hush", "out");

    assertThat(result.status()).isEqualTo(Status.REFUSED);
    assertThat(result.reason().lines())
        .hasSize(3)
        .allMatch(line -> line.contains(" is forbidden; "))
        .allMatch(line -> line.contains("PaxosPeer.java:"));
    assertThat(result.reason().lines().findFirst().orElseThrow()).endsWith(" (and 1 more)");
    assertThat(result.reason()).contains("Thread", "System.exit");
    assertThat(result.solutionSha256()).as("its sources are known").isNotNull();
    assertThat(result.parts()).hasSize(4).allMatch(part -> !part.wasRun());
    assertThat(result.parts()).allMatch(part -> part.failure() == null);
    assertThat(result.earned()).isZero();
  }

  @Test
  void compileErrorIsReportedWithoutTheStaffsPath() throws IOException {
    GradeResult result = grade(HandedIn.uncompilable(folder, "carl"), "hush", "out");

    assertThat(result.status()).isEqualTo(Status.REFUSED);
    assertThat(result.earned()).isZero();
    assertThat(result.points()).isEqualTo(15);
    assertThat(result.reason()).contains("PaxosPeer.java:1").doesNotContain(folder.toString());
    assertThat(result.parts()).hasSize(4).noneMatch(PartResult::wasRun);
  }

  @Tag("ci") // ChildCompilerTest fills a small one in each build.
  @Test
  void sourceThatExhaustsTheCompilerIsRejectedWithAReason() throws IOException {
    GradeResult result = grade(HandedIn.tooMuchForACompiler(folder, "eve"), null, "out");

    assertThat(result.status()).isEqualTo(Status.REFUSED);
    assertThat(result.reason())
        .isEqualTo("the compiler ran out of memory" + SolutionCompiler.TOO_MUCH);
  }

  @Test
  void emptyAndBrokenSubmissionsAreRejected() throws IOException {
    Path empty = Files.createDirectory(folder.resolve("empty"));
    Path torn = Files.write(folder.resolve("torn.zip"), new byte[] {'P', 'K', 3, 4, 0});

    assertThat(grade(empty, null, "out").reason()).contains("no PaxosPeer.java");
    assertThat(grade(torn, null, "out").reason()).contains("not a zip");
  }

  @Test
  void finishedTestsCountWhenTimeRunsOut() throws IOException {
    AtomicLong hours = new AtomicLong();
    // The clock is read at the start and before each test.
    LongSupplier clock = () -> hours.getAndIncrement() < 2 ? 0 : 3_600_000_000_000L;

    GradeResult result = grade(HandedIn.correct(folder, "ada"), null, "out", clock);

    assertThat(result.status()).isEqualTo(Status.OUT_OF_TIME);
    assertThat(result.reason())
        .isEqualTo("the time limit of 600 s ended before B05 was done; 1 of 2 test runs finished");
    assertThat(result.earned()).isEqualTo(5);
    assertThat(part(result, "B05").wasRun()).isFalse();
  }

  @Test
  void finishedTestsSurviveAWorkerThatDiesInTheNextOne() throws IOException {
    GradingSettings job = HandedIn.job(null);
    Submission ada = Submissions.fromPaths(List.of(HandedIn.correct(folder, "ada"))).getFirst();
    GradingAttempts attempts = new GradingAttempts(job, folder.resolve("result.json"));
    SubmissionGrader.Progress dies = (label, _, _) -> assertThat(label).isEqualTo("A01");
    SubmissionGrader grader = new SubmissionGrader(job, compiler(), ChildLimits.DEFAULT, () -> 0);
    Path files = Files.createDirectories(attempts.first());
    assertThatThrownBy(() -> grader.grade(ada, files, dies)).hasMessageContaining("B05");

    GradeResult result = attempts.finishKilled(ada);

    assertThat(result.status()).isEqualTo(Status.OUT_OF_TIME);
    assertThat(result.earned()).isEqualTo(5);
  }

  @Test
  void progressCountsAllParts() {
    assertThat(PROGRESS).containsExactly("A01 0/4", "B05 1/4", "A01 secret 2/4", "B05 secret 3/4");
  }
}
