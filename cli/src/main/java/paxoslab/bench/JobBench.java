package paxoslab.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Measures the CPU time and memory of all processes that grade one submission, using Linux's {@code
 * /proc}.
 */
public final class JobBench {
  private static final int SAMPLE_MILLIS = 50;
  private static final double MEGABYTE = 1 << 20;
  private static final Pattern RESIDENT = Pattern.compile("(?m)^VmRSS:\\s+(\\d+) kB$");
  private static final int SUBMISSIONS = 200;
  private static final int PROCESSORS = 2;

  private final List<String> command;
  private final Map<Long, Duration> cpuTimeByPid = new HashMap<>();
  private long peakBytes;

  /** A command that grades one submission, and starts other processes for it. */
  public JobBench(List<String> command) {
    this.command = List.copyOf(command);
  }

  /**
   * Runs the command, which must end with this status, and returns the CPU-seconds of its
   * processes.
   */
  double run(int expectedStatus) throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(command)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    try {
      while (!process.waitFor(SAMPLE_MILLIS, TimeUnit.MILLISECONDS)) {
        sample(process);
      }
    } finally {
      process.descendants().forEach(ProcessHandle::destroy);
      process.destroy();
    }
    if (process.exitValue() != expectedStatus) {
      throw new IllegalStateException(
          "%s ended with status %d".formatted(String.join(" ", command), process.exitValue()));
    }
    return cpuTimeByPid.values().stream().mapToLong(Duration::toNanos).sum() / 1e9;
  }

  public List<Figure> measure() throws IOException, InterruptedException {
    Stopwatch watch = new Stopwatch();
    double cpuSeconds = run(/* expectedStatus= */ 0);
    double wall = watch.wallSeconds();
    String job = "a submission graded with ./lab grade, all its processes";
    String memory = "memory of its processes together, at most";
    String wholeClass =
        SUBMISSIONS + " such submissions on " + PROCESSORS + " processors, by CPU time";
    double minutes = cpuSeconds * SUBMISSIONS / PROCESSORS / 60;
    return List.of(
        new Figure(job, cpuSeconds, "CPU-s", cpuSeconds, wall, "at most 15"),
        new Figure(memory, peakBytes / MEGABYTE, "MB resident", cpuSeconds, wall, "at most 500"),
        new Figure(wholeClass, minutes, "minutes", cpuSeconds, wall, "at most 50"));
  }

  private void sample(Process process) {
    long bytes = 0;
    for (ProcessHandle handle :
        Stream.concat(Stream.of(process.toHandle()), process.descendants()).toList()) {
      // A process that has ended keeps its last reading.
      handle.info().totalCpuDuration().ifPresent(time -> cpuTimeByPid.put(handle.pid(), time));
      bytes += residentBytes(Path.of("/proc", String.valueOf(handle.pid()))).orElse(0);
    }
    peakBytes = Math.max(peakBytes, bytes);
  }

  /** The memory of a process in bytes, by its directory in {@code /proc}; empty once it is gone. */
  static OptionalLong residentBytes(Path process) {
    try {
      Matcher resident = RESIDENT.matcher(Files.readString(process.resolve("status")));
      return resident.find()
          ? OptionalLong.of(Long.parseLong(resident.group(1)) * 1024)
          : OptionalLong.empty();
    } catch (IOException _) {
      return OptionalLong.empty();
    }
  }
}
