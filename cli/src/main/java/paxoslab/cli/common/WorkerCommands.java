package paxoslab.cli.common;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import paxoslab.course.Submission;
import paxoslab.course.grading.WorkerHeaps;
import paxoslab.course.grading.WorkerLauncher;
import paxoslab.host.Processors;
import paxoslab.trace.OutputFolder;

/** Starts grading workers with the same Java, class path and options as the launcher uses. */
public final class WorkerCommands implements WorkerLauncher {
  public interface Maker {
    WorkerLauncher make(Surroundings surroundings, WorkerHeaps memory, List<String> options)
        throws IOException;
  }

  public static final List<String> JVM =
      List.of(
          "-XX:+UseSerialGC",
          "-XX:TieredStopAtLevel=1",
          "-Xshare:auto",
          // Without a size for new objects, Java would derive it from the machine's memory.
          "-Xms48m",
          "-Xmn32m",
          "--add-opens",
          "java.base/java.util=ALL-UNNAMED",
          "--add-opens",
          "java.base/java.util.concurrent=ALL-UNNAMED");

  private final Surroundings surroundings;
  private final WorkerHeaps memory;
  private final List<String> options;
  private final List<Integer> processors;

  public WorkerCommands(Surroundings surroundings, WorkerHeaps memory, List<String> options)
      throws IOException {
    this.surroundings = surroundings;
    this.memory = memory;
    this.options = List.copyOf(options);
    this.processors = processors(surroundings);
  }

  @Override
  public Process start(Submission submission, Path out, int slot) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(command(submission, out, slot));
    builder.environment().remove("LAB_SECRET_SEED");
    builder.environment().put("MALLOC_ARENA_MAX", "1");
    return builder.start();
  }

  public List<String> command(Submission submission, Path out, int slot) {
    List<String> command = new ArrayList<>();
    if (!processors.isEmpty()) {
      command.addAll(
          List.of("taskset", "-c", String.valueOf(processors.get(slot % processors.size()))));
    }
    command.addAll(lab(surroundings, "-Xmx" + memory.workerMegabytes() + "m"));
    command.addAll(List.of("grade-one", "--worker", "--out", out.toAbsolutePath().toString()));
    command.addAll(options);
    command.addAll(List.of("--", submission.path().toString()));
    return command;
  }

  /** The beginning of a command line that runs the program in the same way as this process. */
  public static List<String> lab(Surroundings surroundings, String heap) {
    List<String> command = new ArrayList<>();
    command.add(ClassArchive.java());
    command.addAll(JVM);
    command.addAll(ClassArchive.options(surroundings.output()));
    command.add(heap);
    command.add("-Dlab.root=" + surroundings.root());
    command.add("-D" + OutputFolder.PROPERTY + "=" + surroundings.output());
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), RootCommand.MAIN_CLASS));
    return command;
  }

  /**
   * The processors to which workers are pinned; empty if that isn't possible. A run's threads take
   * turns, and waking another one on the same processor takes a tenth of the time.
   */
  private static List<Integer> processors(Surroundings surroundings) throws IOException {
    String wanted = surroundings.environment().getOrDefault("LAB_CPU", "");
    boolean tool =
        Stream.of(surroundings.environment().getOrDefault("PATH", "").split(":"))
            .anyMatch(folder -> Files.isExecutable(Path.of(folder, "taskset")));
    return wanted.equals("any") || !tool ? List.of() : Processors.allowed();
  }
}
