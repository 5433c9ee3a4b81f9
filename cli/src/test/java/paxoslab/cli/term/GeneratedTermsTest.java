package paxoslab.cli.term;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.cli.common.VerdictWorkers;
import paxoslab.config.ProjectRoot;
import paxoslab.course.UnicodeFileNames;
import paxoslab.junit.TestLevel;

/**
 * Runs random sequences of grading commands, on all platforms. After each, the grades, holds,
 * totals, uploads and exit status equal those of {@link GradeModel}. {@code -Dlab.terms=N} and
 * {@code -Dlab.terms.from=SEED} choose the terms.
 *
 * <p>After each command, earlier ones are given again, and must change nothing: all of them in the
 * first terms and in every tenth, and a sample in the others. {@code -Dlab.terms.repeated=100} sets
 * its size in percent.
 */
@Tag("slow")
@EnabledIf(value = UnicodeFileNames.CONDITION, disabledReason = "needs a UTF-8 locale")
class GeneratedTermsTest {
  private static final int TERMS = Integer.getInteger("lab.terms", TestLevel.NIGHTLY ? 1000 : 15);
  private static final int STEPS = 9;

  /** Every platform, and more often the three that have teams, times and extensions. */
  private static final List<TermPlatform> PLATFORMS =
      Stream.of(
              List.of(TermPlatform.values()),
              Collections.nCopies(2, TermPlatform.MOODLE),
              Collections.nCopies(2, TermPlatform.CANVAS),
              Collections.nCopies(2, TermPlatform.REPOSITORIES))
          .flatMap(List::stream)
          .toList();

  @TempDir(factory = InMemoryTempDir.class)
  private Path root;

  private Random random;
  private TermFiles term;
  private TermConsole console;

  static IntStream seeds() {
    int first = Integer.getInteger("lab.terms.from", 1);
    return IntStream.range(first, first + TERMS);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void commandChangesOnlyItsOwnGradesAndTheyEqualTheModel(int seed) throws IOException {
    begin(seed, PLATFORMS.get(seed % PLATFORMS.size()), seed % 11 == 0 ? 8 : 4);
    try {
      if (isComparedWithDirectGrading(seed)) {
        compareWithDirectGrading();
      } else if (seed % 23 == 1) {
        writeCourse(1, false).getFirst().changeRubricAfterAppeal();
      } else {
        takeRandomSteps();
      }
    } catch (AssertionError | RuntimeException e) {
      throw new AssertionError(
          "seed %d, %s: %s%n%s%n%s"
              .formatted(
                  seed,
                  term.platform,
                  e.getMessage(),
                  String.join("\n", console.commands),
                  console.output()),
          e);
    }
  }

  @Tag("nightly")
  @Test
  void termOfSevenLabsAndFortyStudentsEqualsTheModel() throws IOException {
    VerdictWorkers.copy(ProjectRoot.ofProcess().resolve("labs"), root.resolve("labs"));
    begin(1, TermPlatform.MOODLE, 40);
    TermStaff staff = writeCourse(TermFiles.LABS.size(), false).getFirst();
    for (TermDownload download : console.folders.getFirst().downloads) {
      staff.grade(download);
    }
    staff.followRemedies();
    staff.exportAgain();
  }

  private void begin(int seed, TermPlatform platform, int classSize) {
    random = new Random(new SplittableRandom(seed).nextLong());
    term = new TermFiles(root, random, platform, classSize);
    boolean repeatsAll = classSize < 40 && (seed <= 15 || seed % 10 == 0);
    int percent = repeatsAll ? 100 : Integer.getInteger("lab.terms.repeated", 10);
    // An older download changes what handed-in shows, which the direct grading must match.
    console = new TermConsole(term, random, isComparedWithDirectGrading(seed) ? 0 : percent);
  }

  private static boolean isComparedWithDirectGrading(int seed) {
    return seed % 7 == 0;
  }

  private void compareWithDirectGrading() throws IOException {
    TermStaff staff = writeCourse(1 + random.nextInt(3), false).getFirst();
    for (int step = 0; step < 4; step++) {
      staff.compareWithDirectGrading(root.resolve("direct"));
    }
  }

  private void takeRandomSteps() throws IOException {
    boolean hasStages = term.platform.hasExtensions() && random.nextInt(6) == 0;
    List<TermStaff> staffByFolder =
        writeCourse(hasStages ? 2 : List.of(1, 1, 2, 2, 3).get(random.nextInt(5)), hasStages);
    for (int step = 0; step < STEPS; step++) {
      staffByFolder.get(random.nextInt(staffByFolder.size())).takeStep();
    }
    for (TermStaff staff : staffByFolder) {
      staff.followRemedies();
      staff.exportAgain();
    }
  }

  /** Returns the staff of each results folder. */
  private List<TermStaff> writeCourse(int assignments, boolean hasStages) throws IOException {
    TermCourse course = new TermCourse(term, random, assignments, hasStages);
    for (int stage = 0; stage < (hasStages ? assignments : 1); stage++) {
      console.folders.add(new ModelledResults(term, course, stage));
    }
    return console.folders.stream()
        .map(results -> new TermStaff(results, console, random))
        .toList();
  }
}
