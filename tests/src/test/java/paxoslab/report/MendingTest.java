package paxoslab.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.faults.FaultFile;
import paxoslab.graded.GradedSuite;
import paxoslab.host.CarrierPool;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonResult;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.RunOptions;
import paxoslab.runner.SeedRun;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionCompiler;

/**
 * A student who fixes one bug after another earns more points with each fix, and finally all.
 *
 * <p>The buggy peers and their fixes are in {@code tests/src/test/students}. They run all but the
 * longest tests, with one seed each.
 */
@Tag("slow")
class MendingTest {
  private static final String PEER = "PaxosPeer.java";
  private static final Path STUDENTS =
      Path.of(System.getProperty("lab.root", ".")).resolve("tests/src/test/students");

  private static final RunOptions FIRST_SEED = new RunOptions(1, null, false);

  private static final Set<String> LONGEST = Set.of("D08", "E03", "G08");

  static List<String> students() throws IOException {
    try (Stream<Path> entries = Files.list(STUDENTS)) {
      return entries
          .filter(Files::isDirectory)
          .map(directory -> directory.getFileName().toString())
          .sorted()
          .toList();
    }
  }

  @Test
  void fixingTheBugEarnsItsPoints() throws IOException {
    Set<String> few = Set.of("B03", "B05", "C13");
    earnsPointsWithEachMistakeMended("resent-accepts", lesson -> few.contains(lesson.id()));
  }

  @Tag("nightly")
  @ParameterizedTest
  @MethodSource("students")
  void fixingEachBugEarnsPoints(String student) throws IOException {
    earnsPointsWithEachMistakeMended(student, lesson -> !LONGEST.contains(lesson.id()));
  }

  private static void earnsPointsWithEachMistakeMended(
      String student, Predicate<LessonMethod> played) throws IOException {
    List<LessonMethod> lessons = GradedSuite.lessons().stream().filter(played).toList();
    List<FaultFile> mistakes = FaultFile.all(STUDENTS.resolve(student));
    List<Map<String, String>> versions = new ArrayList<>();
    versions.add(peer(student));
    mistakes.forEach(mistake -> versions.add(mistake.apply(versions.getLast())));

    List<Grading> gradings =
        versions.stream().parallel().map(version -> grade(student, version, lessons)).toList();

    List<Integer> earned = gradings.stream().map(Grading::earned).toList();
    assertThat(earned)
        .as(() -> changes(gradings))
        .doesNotHaveDuplicates()
        .isSorted()
        .endsWith(gradings.getFirst().points());
    for (int i = 0; i < mistakes.size(); i++) {
      assertThat(gradings.get(i).mistakes())
          .as("the report on " + mistakes.get(i).title())
          .anyMatch(named(mistakes.get(i)));
    }
  }

  /** A peer that is nearly the same as highest-accepted is stored as edits to that one. */
  private static Map<String, String> peer(String student) throws IOException {
    Path edits = STUDENTS.resolve(student).resolve("peer.txt");
    return Files.exists(edits)
        ? FaultFile.read(edits).apply(peer("highest-accepted"))
        : Map.of(PEER, Files.readString(edits.resolveSibling(PEER)));
  }

  /** The tests whose points change with each fix, and those that still fail after the last. */
  private static String changes(List<Grading> gradings) {
    StringBuilder text = new StringBuilder();
    for (int mend = 1; mend < gradings.size(); mend++) {
      List<LessonResult> results = gradings.get(mend).results();
      for (int i = 0; i < results.size(); i++) {
        LessonResult before = gradings.get(mend - 1).results().get(i);
        LessonResult after = results.get(i);
        if (before.earned() != after.earned() || (mend == gradings.size() - 1 && !after.passed())) {
          text.append(
              "mend %d, %s: %s -> %s%n"
                  .formatted(mend, after.lesson().id(), verdict(before), verdict(after)));
        }
      }
    }
    return text.toString();
  }

  private static String verdict(LessonResult result) {
    return result.earned()
        + result
            .firstFailure()
            .flatMap(SeedRun::failure)
            .map(failure -> " (" + failure.ruleId() + ": " + failure.text() + ")")
            .orElse("");
  }

  private static Predicate<Mistake> named(FaultFile mended) {
    return mistake -> mistake.finding().ruleId().equals(mended.rule());
  }

  /** Grades as for a report, but saves time by not shrinking failed runs. */
  private static Grading grade(
      String student, Map<String, String> version, List<LessonMethod> lessons) {
    Solution solution = SolutionCompiler.compile(student, version);
    try (CarrierPool pool = new CarrierPool()) {
      LessonRunner runner = new LessonRunner(solution, pool);
      return new Grading(
          student,
          solution.sha256(),
          lessons.stream()
              .map(lesson -> Grader.withTrace(runner.run(lesson, FIRST_SEED), null))
              .toList());
    }
  }
}
