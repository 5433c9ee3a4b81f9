package paxoslab.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.host.CarrierPool;
import paxoslab.junit.AnyOperations;
import paxoslab.junit.LessonMethod;
import paxoslab.junit.LessonRunner;
import paxoslab.junit.Nightly;
import paxoslab.junit.ProjectRoot;
import paxoslab.solution.SolutionCompiler;

/**
 * No lesson and no law of a lab accuses a correct solution, whatever its style: the staff's, and
 * those in the folders of {@code src/test/labs/LAB}. A usual build plays every fourth lesson.
 */
class OtherSolutionsTest {
  private static final Path ROOT = ProjectRoot.ofProcess();
  private static final Path ALL = ROOT.resolve("tests/src/test/labs");

  /** Such as {@code raft/tasks}. */
  static List<String> solutions() {
    return folders(ALL).stream()
        .flatMap(lab -> folders(lab).stream())
        .map(style -> ALL.relativize(style).toString().replace('\\', '/'))
        .toList();
  }

  private static List<Path> folders(Path parent) {
    try (Stream<Path> files = Files.list(parent)) {
      return files.filter(Files::isDirectory).sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @ParameterizedTest
  @MethodSource("solutions")
  void correctSolutionIsNeverAccused(String solution) {
    InstalledLab lab = Labs.find(solution.substring(0, solution.indexOf('/')), ROOT);
    int seeds = Math.max(1, Integer.getInteger("lab.random.runs", 100) / 100);
    try (CarrierPool pool = new CarrierPool()) {
      LessonRunner runner =
          new LessonRunner(
              SolutionCompiler.compile(lab.sources(ALL.resolve(solution).toString(), ROOT)), pool);
      List<LessonMethod> lessons = new ArrayList<>(LessonMethod.of(lab));
      lessons.add(AnyOperations.of(lab));
      Set<String> crashing = AnyOperations.crashing(lab, runner);
      if (!crashing.isEmpty()) {
        lessons.add(AnyOperations.withCrashes(lab.crashing(crashing)));
      }
      for (int i = 0; i < lessons.size(); i += Nightly.IS_ON ? 1 : 4) {
        LessonMethod lesson = lessons.get(i);
        assertThat(LongStream.rangeClosed(1, seeds).mapToObj(seed -> runner.run(lesson, seed)))
            .as(lesson.id())
            .allSatisfy(run -> assertThat(run.failure()).as("seed " + run.seed()).isEmpty());
      }
    }
  }
}
