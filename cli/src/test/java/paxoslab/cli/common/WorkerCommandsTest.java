package paxoslab.cli.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.course.Submission;
import paxoslab.course.grading.WorkerHeaps;
import paxoslab.os.JvmArguments;

@EnabledOnOs(value = OS.LINUX, disabledReason = "only Linux pins workers to processors")
class WorkerCommandsTest {
  @TempDir private Path folder;
  private final List<Process> workers = new ArrayList<>();

  @AfterEach
  void end() {
    workers.forEach(Process::destroyForcibly);
  }

  /** Starts a worker that runs until it is killed; returns the processor that it got. */
  private String start(String processors) throws IOException {
    List<String> command =
        new ArrayList<>(List.of("/bin/sh", "-c", WorkerCommands.PIN_SCRIPT, "pin"));
    command.addAll(List.of(folder + "/cpu", processors));
    command.addAll(List.of("sh", "-c", "echo ${PINNED:-any}; read -r line"));
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().merge("PATH", folder.toString(), (old, first) -> first + ":" + old);
    Process worker = builder.start();
    workers.add(worker);
    return worker.inputReader().readLine();
  }

  @Test
  void processorsAreCountedFromTheSystemsList() {
    assertThat(Processors.numbers("0-2,5")).containsExactly(0, 1, 2, 5);
    assertThat(Processors.numbers("7")).containsExactly(7);
  }

  @Test
  void workersOfDifferentGradersNeverShareAProcessor() throws Exception {
    Files.createDirectory(folder.resolve("cpu0"));
    Files.createDirectory(folder.resolve("cpu1"));
    Path taskset = folder.resolve("taskset");
    Files.writeString(taskset, "#!/bin/sh\nexport PINNED=$2\nshift 2\nexec \"$@\"\n");
    assertThat(taskset.toFile().setExecutable(true)).isTrue();

    assertThat(start("0 1")).isEqualTo("0");
    assertThat(start("0 1")).isEqualTo("1");
    assertThat(start("0 1 2")).as("2 has no folder").isEqualTo("any");

    workers.get(1).destroyForcibly().waitFor();
    assertThat(start("0 1")).isEqualTo("1");
  }

  @Test
  void argumentsOfAWorkerFitEveryCodePageAndArriveUnchanged() throws IOException {
    List<String> options = List.of("--stage", "\u0141ukasz \u674e + 5%", "\"a\"", "*", "utf8:%41");
    PrintWriter out = new PrintWriter(Writer.nullWriter());
    Surroundings here =
        new Surroundings(folder, folder, out, out, false, false, Map.of(), List.of());

    List<String> command =
        new WorkerCommands(here, WorkerHeaps.within(3_500), options)
            .command(new Submission("ada", folder.resolve("ada?")), folder, 0);

    List<String> arguments = command.subList(command.indexOf("grade-one"), command.size());
    assertThat(arguments).allMatch(argument -> argument.matches("[ -~&&[^\"*?]]+"));
    assertThat(arguments.stream().map(JvmArguments::decode))
        .containsSequence(options)
        .endsWith(folder.resolve("ada?").toString());
  }
}
