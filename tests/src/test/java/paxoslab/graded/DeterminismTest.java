package paxoslab.graded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.junit.TestLevel;

/**
 * The same solution, scenario and seed give the same trace, in any JVM: some lessons of every
 * topic, in a nightly build the whole suite.
 */
@Tag("slow")
class DeterminismTest {
  private static final int SEEDS = TestLevel.NIGHTLY ? 2 : 1;

  /** Lessons from one that is played to the next. */
  private static final int STEP = TestLevel.NIGHTLY ? 1 : 5;

  private static final Path ROOT = Path.of(System.getProperty("lab.root", ".")).toAbsolutePath();

  private static List<String> hashes;

  @BeforeAll
  static void playTheSuite() {
    assumeTrue(
        Files.isDirectory(ROOT.resolve("reference-solution/src/main/java/paxoslab/reference")),
        "this tree holds no reference solution to play the graded suite with");
    hashes = GradedHashes.lines(ROOT, SEEDS, STEP);
  }

  @Test
  void secondRunInThisJvmGivesTheSameTraces() {
    assertThat(hashes)
        .hasSizeGreaterThanOrEqualTo(GradedSuite.lessons().size() / STEP)
        .doesNotHaveDuplicates();
    assertThat(GradedHashes.lines(ROOT, SEEDS, STEP)).isEqualTo(hashes);
  }

  @Tag("ci")
  @Test
  void runInAnotherJvmGivesTheSameTraces(@TempDir Path dir) throws Exception {
    Path file = dir.resolve("hashes");
    Path output = dir.resolve("output");
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    Process other =
        new ProcessBuilder(
                java,
                // Another heap, collector and compiler, so that nothing hangs on those.
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                GradedHashes.class.getName(),
                ROOT.toString(),
                String.valueOf(SEEDS),
                file.toString(),
                String.valueOf(STEP))
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    assertThat(other.waitFor()).as(() -> read(output)).isZero();
    assertThat(Files.readAllLines(file)).isEqualTo(hashes);
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      return e.toString();
    }
  }
}
