package paxoslab.visualizer.commands;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.cli.common.ClassArchive;
import paxoslab.cli.common.RootCommand;
import paxoslab.report.Shell;
import paxoslab.trace.TraceWriter;
import paxoslab.visualizer.sample.Samples;

/** A policy on Windows may block JavaFX's native libraries, because they are unsigned. */
@Tag("slow")
@Timeout(120)
class BlockedLibrariesTest {
  @TempDir private Path folder;

  /** JavaFX loads the first before it starts the application, and the second afterwards. */
  @ParameterizedTest
  @ValueSource(strings = {"prism_sw", "javafx_font"})
  void viewSuggestsTheHtmlReplayWithoutAStackTrace(String library) throws Exception {
    assertThat(viewWithout(library).lines())
        .noneMatch(line -> line.contains("Exception") || line.startsWith("\tat "))
        .hasSizeLessThan(5)
        .endsWith(
            "lab view: the visualizer can't be opened (JavaFX can't load a native library; --debug"
                + " shows which); write a page for your browser instead: "
                + Shell.ofProcess().launcher()
                + " export run.jsonl --to replay.html");
  }

  @Test
  @Tag("ci")
  void debugOptionShowsWhatJavaFxPrinted() throws Exception {
    assertThat(viewWithout("prism_sw", "--debug")).contains("Loading library prism_sw");
  }

  /** Puts a file that can't be loaded before the real library on the class path. */
  private String viewWithout(String library, String... options) throws Exception {
    TraceWriter.write(folder.resolve("run.jsonl"), Samples.brokenPromise());
    Files.writeString(folder.resolve(System.mapLibraryName(library)), "blocked");
    List<String> command =
        new ArrayList<>(
            List.of(
                ClassArchive.javaExecutable(),
                "-XX:TieredStopAtLevel=1",
                "--enable-native-access=ALL-UNNAMED", // As the launcher.
                "-Dglass.platform=Headless",
                "-Dprism.order=sw",
                "-Djavafx.cachedir=" + folder.resolve("cache"),
                "-Dlab.root=" + folder,
                "-cp",
                folder + File.pathSeparator + System.getProperty("java.class.path"),
                RootCommand.MAIN_CLASS,
                "view",
                "run.jsonl"));
    command.addAll(List.of(options));
    Path output = folder.resolve("output.txt");
    Process view =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      assertThat(view.waitFor()).isEqualTo(2);
      return new String(Files.readAllBytes(output), StandardCharsets.UTF_8);
    } finally {
      view.destroyForcibly();
    }
  }
}
