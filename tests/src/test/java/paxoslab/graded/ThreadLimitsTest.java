package paxoslab.graded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.config.ProjectRoot;
import paxoslab.graded.ThreadLimitProbes.Probe;

/** The handout's limits hold on platform and on virtual threads, and give the same traces. */
@Tag("slow")
class ThreadLimitsTest {
  @TempDir Path folder;

  /** The first stuck task ends the use of virtual threads, so each kind needs its own JVM. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "DEEP_BUT_LEGAL TOO_DEEP MANY_TASKS TOO_MANY_TASKS MEMORY WAIT_IN_SYNCHRONIZED"
            + " WAIT_IN_STATIC_INITIALIZER NOTHING",
        "WAIT_IN_LOCK_OF_JDK WAIT_IN_LOCK_OF_JDK WAIT_IN_LOCK_OF_JDK NOTHING",
        "LOOP_IN_JDK NOTHING"
      })
  void verdictsAndTracesDoNotDependOnTheKindOfThread(String names) throws Exception {
    List<String> probes = List.of(names.split(" "));
    assumeFalse(
        OS.MAC.isCurrentOs() && probes.contains(Probe.TOO_MANY_TASKS.name()),
        "a small Mac allows only 2,048 threads");
    List<String> lines = run(probes, ThreadLimitProbes.PLATFORM);

    assertThat(lines.getFirst()).isEqualTo(ThreadLimitProbes.PLATFORM);
    List<String> results = lines.subList(1, lines.size());
    assertThat(results)
        .map(line -> line.substring(0, line.indexOf(' ')))
        .isEqualTo(probes.stream().map(name -> Probe.valueOf(name).verdict).toList());
    List<String> onVirtual = run(probes, ThreadLimitProbes.VIRTUAL);
    assertThat(onVirtual.getFirst()).isEqualTo(ThreadLimitProbes.VIRTUAL);
    assertThat(onVirtual.subList(1, onVirtual.size())).isEqualTo(results);
  }

  private List<String> run(List<String> probes, String threads)
      throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xmx1g",
                "-Xss4m", // As the launcher, so that failures on virtual threads count.
                "-cp",
                System.getProperty("java.class.path"),
                ThreadLimitProbes.class.getName(),
                ProjectRoot.ofProcess().toString(),
                threads));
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
