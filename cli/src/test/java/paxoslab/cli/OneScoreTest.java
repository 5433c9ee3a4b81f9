package paxoslab.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Timeout.ThreadMode.SEPARATE_THREAD;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.cli.common.CourseFile;
import paxoslab.cli.common.ExitStatus;
import paxoslab.cli.common.Lab;
import paxoslab.cli.common.WatchingStudent;
import paxoslab.cli.run.FaultsCommand;
import paxoslab.config.ProjectRoot;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.ResultFolder;
import paxoslab.faults.FaultFile;
import paxoslab.faults.FaultTrial;
import paxoslab.junit.TestLevel;
import paxoslab.lab.InstalledLab;
import paxoslab.report.Grader;
import paxoslab.report.Grading;
import paxoslab.report.GradingListener;
import paxoslab.report.ResultsFile;
import paxoslab.rules.HostRules;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.RunOptions;
import paxoslab.store.Assignment;
import paxoslab.store.LabAssignment;
import paxoslab.util.files.Folders;

/** A buggy solution gets the same points and safety verdict, however and whenever tests are run. */
@Tag("ci")
@Isolated("replaces System.in, and fills the heap")
@Timeout(value = 900, threadMode = SEPARATE_THREAD)
class OneScoreTest {
  private static final Path PROJECT = ProjectRoot.ofProcess();
  private static final long SEED = Long.getLong("lab.random.seed", 1);

  @TempDir private Path root;

  private record Score(Map<String, Integer> points, boolean isUnsafe) {}

  /** The first seeds of C12 fail on the busy wait, and only a later one shows the other bug. */
  @Test
  void secondBugHidesNoSafetyViolation() throws IOException {
    Map<String, String> sources =
        new TreeMap<>(
            FaultTrial.student(Assignment.of("A", PROJECT).sources("reference", PROJECT).files()));
    sources.compute(
        "Proposer.java",
        (_, text) ->
            text.replace("reply.na() > highestAccepted", "reply.na() != Acceptor.NONE")
                .replace("private int round;", "private int round, failures;")
                .replace(
                    "backoff.pause();",
                    "if (++failures > 2) while (!learner.settled()) {} backoff.pause();"));

    assertThat(assertOneScore("A", sources, List.of("A01", "C01", "C12")).isUnsafe).isTrue();
  }

  @Tag("nightly")
  @Test
  void partialCreditAfterManyTimeoutsIsTheSameInEveryMode() throws IOException {
    // The peer must adopt values, because a run that violates a hard rule forfeits partial credit.
    String adopting =
        """
        int oks = 0, highest = -1;
        for (String p : peers) {
          var r = env.call(p, new PrepareArgs(seq, n)).await();
          if (r.isPresent() && r.get().ok() && r.get().na() > highest) {
            highest = r.get().na();
            value = r.get().va();
          }\
        """;
    String source =
        oneRound("")
            .get("PaxosPeer.java")
            .replaceFirst("(?s)int oks = 0;.*?await\\(\\);", adopting);

    Score score =
        assertOneScore(
            "A",
            Map.of("PaxosPeer.java", source),
            List.of("A01", "A03", "B07", "B12", "B17", "B18", "B19", "C01", "C03"));

    assertThat(score.points.get("C03")).isBetween(1, 14);
  }

  @Tag("nightly")
  @Test
  void solutionThatFillsTheHeapScoresTheSameInEveryMode() throws IOException {
    String fills =
        "for (List<byte[]> kept = new ArrayList<>(); me >= 0; ) kept.add(new byte[100_000]);";
    List<String> ids =
        TestLevel.NIGHTLY
            ? List.of("A01", "A03", "B01", "B02", "B03", "B04", "B05")
            : List.of("A01", "A03");

    assertThat(assertOneScore("A", oneRound(fills), ids).points).containsEntry("A01", 5);
    assertThat(root.resolve("target/lab/results.json"))
        .content()
        .contains(HostRules.RUN_LIMITS.id());
  }

  @Tag("nightly")
  @Test
  void livelockScoresTheSameInEveryMode() throws IOException {
    assertOneScore(
        "A",
        seededBugs("A").stream()
            .filter(bug -> bug.name().equals("proposer-no-backoff"))
            .findFirst()
            .orElseThrow(),
        new Random(SEED));
  }

  static Stream<Arguments> sample() {
    List<String> labs =
        TestLevel.NIGHTLY
            ? List.of("A", "B", "D", "counter", "backup", "multipaxos", "raft")
            : List.of("counter", "backup");
    Random random = new Random(SEED);
    List<Arguments> cases = new ArrayList<>();
    for (String lab : labs) {
      random.longs(TestLevel.NIGHTLY ? 2 : 1).forEach(seed -> cases.add(Arguments.of(lab, seed)));
    }
    return cases.stream();
  }

  @ParameterizedTest
  @MethodSource("sample")
  void seededBugScoresTheSameInEveryMode(String lab, long seed) throws IOException {
    Random random = new Random(seed);
    List<FaultFile> bugs = seededBugs(lab);

    assertOneScore(lab, bugs.get(random.nextInt(bugs.size())), random);
  }

  private static List<FaultFile> seededBugs(String name) {
    Assignment lab = Assignment.of(name, PROJECT);
    return FaultsCommand.known(lab, PROJECT).stream()
        .filter(bug -> bug.lesson() != null)
        .filter(bug -> lab instanceof LabAssignment || bug.part().equals(name))
        .toList();
  }

  /** A beginner's peer, which runs this statement instead of retrying a failed round. */
  private static Map<String, String> oneRound(String onFailure) throws IOException {
    String source = Files.readString(PROJECT.resolve("cli/src/test/one-round/PaxosPeer.java"));
    return Map.of("PaxosPeer.java", source.replace("// gives up", onFailure));
  }

  /** Uses the test that detects the bug, and some random others. */
  private void assertOneScore(String name, FaultFile bug, Random random) throws IOException {
    Assignment lab = Assignment.of(name, PROJECT);
    List<String> ids = new ArrayList<>(lab.lessons().stream().map(LessonMethod::id).toList());
    Collections.shuffle(ids, random);
    Collections.swap(ids, 0, ids.indexOf(bug.lesson()));
    Map<String, String> correct = lab.referenceInStudentPackage(PROJECT).files();

    assertOneScore(name, bug.apply(correct), ids.subList(0, TestLevel.NIGHTLY ? 6 : 3));
  }

  private Score assertOneScore(String name, Map<String, String> sources, List<String> ids)
      throws IOException {
    writeCourse(name, ids);
    Lab lab = new Lab(root);
    String folder = lab.solution("submissions/ada", sources).toString();
    Assignment assignment = Assignment.of(name, root);
    List<LessonMethod> tests =
        new ArrayList<>(CourseFile.ofProject(root).includedTests(assignment));
    Grader grader = new Grader(assignment.solution(folder, root), RunOptions.defaults());
    Score alone = score(grader, tests.stream().map(List::of).toList());

    Collections.shuffle(tests, new Random(SEED));
    assertThat(score(grader, List.of(tests))).as("shuffled").isEqualTo(alone);
    for (String option : List.of("--jobs=3", "--child", "--trace-all")) {
      assertThat(lab.run("test", "--solution", folder, option)).isEqualTo(ExitStatus.FAILED);
      assertThat(savedScore()).as(option).isEqualTo(alone);
    }
    JUnitBridge maven =
        JUnitBridge.start(root, List.of("test", "--maven", "--no-sandbox", "--solution", folder));
    assertThat(maven.outcome().status()).isEqualTo(ExitStatus.FAILED);
    assertThat(savedScore()).as("as Maven runs them").isEqualTo(alone);
    WatchingStudent student = new WatchingStudent();
    student.types("q");
    student.watch(root, "--solution", folder, "--jobs=1");
    assertThat(savedScore()).as("--watch, with the failures first").isEqualTo(alone);
    assertThat(gradedScore(lab, name)).as("./lab grade").isEqualTo(alone);
    return alone;
  }

  /** A course of one lab with only these tests, and without secret seeds. */
  private void writeCourse(String name, List<String> ids) throws IOException {
    Assignment lab = Assignment.of(name, PROJECT);
    if (lab instanceof LabAssignment(InstalledLab installed)) {
      for (Path file : Folders.files(installed.folder())) {
        Path copy = root.resolve(PROJECT.relativize(file));
        Files.createDirectories(copy.getParent());
        Files.copy(file, copy);
      }
    }
    List<String> others =
        lab.lessons().stream().map(LessonMethod::id).filter(id -> !ids.contains(id)).toList();
    Files.writeString(
        root.resolve("course.json"),
        ResultsFile.GSON.toJson(Map.of("labs", name, "leaveOut", String.join(" ", others))));
  }

  /** Runs each group of tests without knowledge of the others. */
  private static Score score(Grader grader, List<List<LessonMethod>> groups) {
    Map<String, Integer> points = new TreeMap<>();
    boolean isUnsafe = false;
    for (List<LessonMethod> tests : groups) {
      Grading grading = grader.score(tests, GradingListener.SILENT);
      grading.results().forEach(result -> points.put(result.lesson().id(), result.earned()));
      isUnsafe |= grading.safety().isUnsafe();
    }
    return new Score(points, isUnsafe);
  }

  private Score savedScore() throws IOException {
    String json = Files.readString(root.resolve("target/lab/results.json"));
    JsonObject results = JsonParser.parseString(json).getAsJsonObject();
    Map<String, Integer> points = new TreeMap<>();
    for (JsonElement element : results.getAsJsonArray("lessons")) {
      JsonObject test = element.getAsJsonObject();
      points.put(test.get("id").getAsString(), test.get("earned").getAsInt());
    }
    return new Score(points, results.has("unsafe"));
  }

  private Score gradedScore(Lab lab, String name) throws IOException {
    assertThat(lab.run("grade", "--in", "submissions", "--out", "results")).as(lab.err()).isZero();
    Path file =
        Folders.files(root.resolve("results")).stream()
            .filter(path -> path.endsWith("result.json"))
            .findFirst()
            .orElseThrow();
    Map<String, Integer> points = new TreeMap<>();
    GradeResult result = ResultFolder.read(file, "ada").orElseThrow();
    result.parts().forEach(part -> points.put(part.lesson(), part.earned()));
    return new Score(
        points,
        result
            .safety(CourseFile.ofProject(root).rubricOf(name).forLab(Assignment.of(name, root)))
            .isUnsafe());
  }
}
