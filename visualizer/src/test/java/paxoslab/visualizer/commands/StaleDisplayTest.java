package paxoslab.visualizer.commands;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.cli.common.ClassArchive;
import paxoslab.cli.common.RootCommand;
import paxoslab.config.ProjectRoot;
import paxoslab.trace.TraceWriter;
import paxoslab.util.files.WholeFile;
import paxoslab.visualizer.sample.Samples;

/** In tmux or a Slurm job, DISPLAY may name a screen that is gone. Only the window needs it. */
@Tag("slow")
@EnabledOnOs(value = OS.LINUX, disabledReason = "only Linux uses DISPLAY")
class StaleDisplayTest {
  @TempDir private Path folder;

  @Test
  void exportDrawsAnImage() throws Exception {
    TraceWriter.write(folder.resolve("run.jsonl"), Samples.brokenPromise());

    lab("export", "run.jsonl", "--to", "run.png");

    assertThat(ImageIO.read(folder.resolve("run.png").toFile()).getWidth()).isPositive();
  }

  @Test
  @Tag("ci")
  void workerOfTheGraderDrawsAFailure() throws Exception {
    String peer =
        Files.readString(
            ProjectRoot.ofProcess().resolve("tests/src/test/peers/callbacks/PaxosPeer.java"));
    WholeFile.write(
        folder.resolve("ada/PaxosPeer.java"), peer.replace("Fate.CHOSEN", "Fate.PENDING"));

    lab("grade", "--no-sandbox", "ada", "--only", "A01", "--jobs", "1", "--out", "results");

    assertThat(folder.resolve("results")).isDirectoryRecursivelyContaining("glob:**.svg");
  }

  /** Starts another JVM, because that of the tests is headless already. */
  private void lab(String... arguments) throws Exception {
    List<String> command =
        new ArrayList<>(
            List.of(
                ClassArchive.javaExecutable(),
                "-XX:TieredStopAtLevel=1",
                "-Dlab.root=" + ProjectRoot.ofProcess(),
                "-Dlab.output=" + folder,
                "-cp",
                System.getProperty("java.class.path"),
                RootCommand.MAIN_CLASS));
    command.addAll(List.of(arguments));
    ProcessBuilder builder =
        new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
    // Unlike a number such as :77, this name can't belong to somebody's screen.
    builder.environment().put("DISPLAY", "gone");
    Process lab = builder.start();
    String output = new String(lab.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(lab.waitFor()).as(output).isZero();
  }
}
