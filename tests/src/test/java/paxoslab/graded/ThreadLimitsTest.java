package paxoslab.graded;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.config.ProjectRoot;
import paxoslab.graded.ThreadLimitProbes.Probe;

/** The handout's limits hold in this process as in the grader's child, and give the same traces. */
@Tag("slow")
class ThreadLimitsTest {
  @TempDir Path folder;

  @Test
  void verdictsAndTracesDoNotDependOnTheProcess() throws Exception {
    assertSameEverywhere(EnumSet.complementOf(EnumSet.of(Probe.LOOP_IN_JDK)));
  }

  @Test
  @Tag("ci")
  void endlessLoopInsideTheJdkGetsTheChildsVerdict() throws Exception {
    assertSameEverywhere(EnumSet.of(Probe.LOOP_IN_JDK, Probe.NOTHING));
  }

  private void assertSameEverywhere(Set<Probe> probes) throws Exception {
    List<String> names = probes.stream().map(Probe::name).toList();

    List<String> results = run(names, ThreadLimitProbes.HERE);

    assertThat(results)
        .map(line -> line.substring(0, line.indexOf(' ')))
        .isEqualTo(probes.stream().map(probe -> probe.verdict).toList());
    assertThat(run(names, ThreadLimitProbes.CHILD)).isEqualTo(results);
  }

  private List<String> run(List<String> probes, String place)
      throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                // As the launcher.
                "-Xmx1280m",
                "-Xss4m",
                "-XX:+EnableDynamicAgentLoading",
                "-cp",
                System.getProperty("java.class.path"),
                ThreadLimitProbes.class.getName(),
                ProjectRoot.ofProcess().toString(),
                place));
    command.addAll(probes);
    Path output = folder.resolve("output");
    Path errors = folder.resolve("errors");
    Process process =
        new ProcessBuilder(command)
            .redirectOutput(output.toFile())
            .redirectError(errors.toFile())
            .start();
    try {
      assertThat(process.waitFor(10, TimeUnit.MINUTES)).as("the probes end").isTrue();
      assertThat(process.exitValue()).as(Files.readString(errors)).isZero();
    } finally {
      process.destroyForcibly();
    }
    return Files.readAllLines(output);
  }
}
