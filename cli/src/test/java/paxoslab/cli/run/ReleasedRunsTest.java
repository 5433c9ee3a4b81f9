package paxoslab.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.cli.common.Lab;
import paxoslab.config.ProjectRoot;

/** A released version's run of each lab replays, and one of a changed test names the version. */
@Tag("ci")
class ReleasedRunsTest {
  private static final Path ROOT = ProjectRoot.ofProcess();
  private static final Path RELEASED = ROOT.resolve("engine/src/test/released");

  private final Lab lab = new Lab(ROOT);

  static List<Path> runs() throws IOException {
    try (Stream<Path> all = Files.walk(RELEASED)) {
      return all.filter(file -> file.getParent().endsWith("runs")).sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("runs")
  void runOfTheReferenceReplays(Path trace) {
    assertThat(lab.run("replay", trace.toString(), "--solution", "reference"))
        .as(trace + ": " + lab.out() + lab.err())
        .isZero();
  }

  @Test
  void runFromBeforeBatchingShowsItsVariables() {
    String trace = RELEASED.resolve("30db568f2/runs/W18-1.jsonl.gz").toString();

    assertThat(lab.run("vars", trace, "--at", "6670")).as(lab.err()).isZero();
    assertThat(lab.out()).contains("ShardServer.java");
  }

  @Test
  void runOfAChangedTestNamesTheVersion() {
    String trace = RELEASED.resolve("cc2603f9b/traces/F03-1.jsonl.gz").toString();

    assertThat(lab.run("replay", trace)).isEqualTo(1);
    assertThat(lab.out()).contains("another version");

    assertThat(lab.run("vars", trace, "--at", "2032")).isEqualTo(2);
    assertThat(lab.err()).contains("another version").doesNotContain("behaves differently");
  }

  @Test
  void runWithLengthenedSleepsOpensAndSaysWhyItDoesNotReplay() {
    String trace = RELEASED.resolve("3db0874c1/long-sleeps/O06-1.jsonl.gz").toString();

    assertThat(lab.run("check", trace)).as(lab.out() + lab.err()).isZero();
    assertThat(lab.run("replay", trace)).isEqualTo(1);
    assertThat(lab.out()).contains("lengthened");
  }

  @Test
  void runThatWasOnlyAllowedToLengthenSleepsReplays() {
    runOfTheReferenceReplays(RELEASED.resolve("3db0874c1/long-sleeps/M06-1.jsonl.gz"));
  }
}
