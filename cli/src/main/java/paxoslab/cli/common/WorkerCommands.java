package paxoslab.cli.common;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import paxoslab.course.Submission;
import paxoslab.course.grading.WorkerHeaps;
import paxoslab.course.grading.WorkerLauncher;
import paxoslab.os.JvmArguments;
import paxoslab.os.PathArguments;
import paxoslab.util.files.OutputFolder;

/**
 * Starts grading workers: processes that each grade one submission with {@code ./lab grade-one}.
 * They use the same Java and class path as this process.
 */
public final class WorkerCommands implements WorkerLauncher {
  /** Creates the launcher of workers; tests substitute their own. */
  public interface Factory {
    WorkerLauncher make(Surroundings surroundings, WorkerHeaps memory, List<String> options)
        throws IOException;
  }

  public static final List<String> JVM_OPTIONS =
      List.of(
          "-XX:+UseSerialGC",
          "-XX:TieredStopAtLevel=1",
          // A grading must fit into 100 threads, however many processors there are.
          "-XX:CICompilerCount=1",
          "-Xss4m",
          "-XX:MaxJavaStackTraceDepth=0",
          "-XX:+EnableDynamicAgentLoading",
          "-Xshare:auto",
          // Without a size for new objects, Java would derive it from the machine's memory.
          "-Xms48m",
          "-Xmn32m",
          "--add-opens",
          "java.base/java.util=ALL-UNNAMED",
          "--add-opens",
          "java.base/java.util.concurrent=ALL-UNNAMED");

  /**
   * A shell script that pins a command to the first listed processor that no other worker has
   * claimed, or else runs it unpinned. It claims a processor by locking its folder in sysfs, which
   * any user can do. The command inherits the lock, so the kernel releases it when the command
   * ends.
   */
  static final String PIN_SCRIPT =
      """
      folders=$1 processors=$2
      shift 2
      if command -v flock >/dev/null && command -v taskset >/dev/null; then
        for cpu in $processors; do
          if [ -r "$folders$cpu" ] && exec 9<"$folders$cpu" && flock -n 9; then
            exec taskset -c "$cpu" "$@"
          fi
        done
      fi
      exec "$@" 9<&-
      """;

  private static final String PROCESSOR_FOLDERS = "/sys/devices/system/cpu/cpu";

  private final Surroundings surroundings;
  private final WorkerHeaps memory;
  private final List<String> options;
  private final List<Integer> processors;

  public WorkerCommands(Surroundings surroundings, WorkerHeaps memory, List<String> options)
      throws IOException {
    this.surroundings = surroundings;
    this.memory = memory;
    this.options = List.copyOf(options);
    this.processors = pinnableProcessors(surroundings);
  }

  @Override
  public Process start(Submission submission, Path out, int slot) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(command(submission, out, slot));
    builder.environment().remove("LAB_SECRET_SEED");
    builder.environment().put("MALLOC_ARENA_MAX", "1");
    return builder.start();
  }

  /** Returns a worker's command line. Workers in different slots try different processors first. */
  public List<String> command(Submission submission, Path out, int slot) {
    List<String> command = new ArrayList<>();
    if (!processors.isEmpty()) {
      List<String> preferredOrder =
          new ArrayList<>(processors.stream().map(String::valueOf).toList());
      Collections.rotate(preferredOrder, -slot);
      command.addAll(List.of("/bin/sh", "-c", PIN_SCRIPT, "pin"));
      command.addAll(List.of(PROCESSOR_FOLDERS, String.join(" ", preferredOrder)));
    }
    command.addAll(javaCommand(surroundings, "-Xmx" + memory.workerMegabytes() + "m"));
    List<String> arguments = new ArrayList<>(List.of("grade-one", "--worker"));
    arguments.addAll(List.of("--out", out.toAbsolutePath().toString()));
    arguments.addAll(options);
    arguments.addAll(List.of("--", submission.path().toString()));
    arguments.forEach(argument -> command.add(JvmArguments.encode(argument)));
    return command;
  }

  /** The beginning of a command line that runs the program in the same way as this process. */
  public static List<String> javaCommand(Surroundings surroundings, String jvmOption) {
    List<String> command = new ArrayList<>();
    command.add(ClassArchive.javaExecutable());
    command.addAll(JVM_OPTIONS);
    command.addAll(ClassArchive.jvmOptions(surroundings.output()));
    command.add(jvmOption);
    command.add("-Dlab.root=" + PathArguments.format(surroundings.root()));
    command.add("-D" + OutputFolder.PROPERTY + "=" + PathArguments.format(surroundings.output()));
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), RootCommand.MAIN_CLASS));
    return command;
  }

  /**
   * The processors to which workers are pinned; empty if that isn't possible. A worker and its
   * child take turns, and wake each other far faster on the same processor.
   */
  private static List<Integer> pinnableProcessors(Surroundings surroundings) throws IOException {
    if ("any".equals(surroundings.environment().get("LAB_CPU"))) {
      return List.of();
    }
    List<Integer> allowed = new ArrayList<>(Processors.allowed());
    // Containers don't see each other's locks. A random start keeps them from all choosing
    // processor 0.
    Collections.rotate(allowed, ThreadLocalRandom.current().nextInt());
    return allowed;
  }
}
