package paxoslab.bench;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import paxoslab.child.SandboxPolicy;
import paxoslab.os.JvmArguments;
import paxoslab.util.files.Folders;

/**
 * Measures how long {@code ./lab test --watch} takes from a save to its first verdict, and how its
 * memory grows over many such rounds.
 *
 * @param program the command that starts the command line in another process
 * @param solution a folder with a buggy solution of the lab; one of its files is edited
 */
public record WatchBench(List<String> program, String lab, Path solution, int rounds) {
  /**
   * A round counts as over once the command has been silent for this long, using at most a tenth of
   * a processor.
   */
  private static final long QUIET_MILLIS = 300;

  public List<Figure> measure() throws IOException, InterruptedException {
    Path file = Folders.entries(solution, "*.java").getFirst();
    String source = Files.readString(file);
    List<String> command = new ArrayList<>(program);
    command.addAll(List.of("test", "--watch", "--fail-fast", "--lab", lab));
    command.addAll(
        List.of(SandboxPolicy.OPTION, "--solution", JvmArguments.encode(solution.toString())));
    Process watcher = new ProcessBuilder(command).redirectErrorStream(true).start();
    try {
      awaitLines(watcher, 1);
      double cpuBefore = cpuSeconds(watcher);
      List<Double> seconds = new ArrayList<>();
      long halfwayKilobytes = 0;
      for (int round = 1; round <= rounds; round++) {
        Files.writeString(file, source + "// edit " + round + "\n");
        seconds.add(awaitLines(watcher, 2)); // The separator line, and the verdict.
        if (round == rounds / 2) {
          halfwayKilobytes = residentKilobytes(watcher);
        }
      }
      Collections.sort(seconds);
      double median = seconds.get(rounds / 2);
      double cpu = (cpuSeconds(watcher) - cpuBefore) / rounds;
      String label = "--watch in lab %s, %d rounds: ".formatted(lab, rounds);
      return List.of(
          new Figure(
              label + "from a save to the verdict", median, "s, the median", cpu, median, ""),
          new Figure(
              label + "memory after half of them",
              halfwayKilobytes / 1024.0,
              "MB",
              cpu,
              median,
              ""),
          new Figure(
              label + "and after all", residentKilobytes(watcher) / 1024.0, "MB", cpu, median, ""));
    } finally {
      watcher.destroy();
      watcher.waitFor();
    }
  }

  /**
   * Returns the seconds until the command has printed this many lines. Before returning, it waits
   * for the round to end.
   */
  private static double awaitLines(Process watcher, int lines)
      throws IOException, InterruptedException {
    Stopwatch watch = new Stopwatch();
    InputStream output = watcher.getInputStream();
    for (int left = lines; left > 0; ) {
      int next = output.read();
      if (next == '\n') {
        left--;
      } else if (next < 0) {
        throw new IOException("./lab test --watch ended with status " + watcher.waitFor());
      }
    }
    double seconds = watch.wallSeconds();
    double cpu;
    do {
      cpu = cpuSeconds(watcher);
      output.skipNBytes(output.available());
      Thread.sleep(QUIET_MILLIS);
    } while (output.available() > 0 || cpuSeconds(watcher) - cpu > QUIET_MILLIS / 10_000.0);
    return seconds;
  }

  private static double cpuSeconds(Process process) {
    return process.info().totalCpuDuration().orElse(Duration.ZERO).toMillis() / 1000.0;
  }

  /** The resident memory, from {@code ps}; Java has no API for another process's. */
  private static long residentKilobytes(Process process) throws IOException {
    Process ps = new ProcessBuilder("ps", "-o", "rss=", "-p", "" + process.pid()).start();
    try (InputStream output = ps.getInputStream()) {
      return Long.parseLong(new String(output.readAllBytes(), StandardCharsets.UTF_8).strip());
    }
  }
}
