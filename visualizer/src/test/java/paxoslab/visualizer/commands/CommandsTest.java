package paxoslab.visualizer.commands;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.ServiceLoader;
import javax.imageio.ImageIO;
import javax.imageio.ImageReader;
import javax.imageio.stream.ImageInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.cli.common.ClassArchive;
import paxoslab.cli.common.CommandProvider;
import paxoslab.config.ProjectRoot;
import paxoslab.lab.Labs;
import paxoslab.report.Shell;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Rules;
import paxoslab.rules.Severity;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceWriter;
import paxoslab.visualizer.image.ExportKind;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.sample.Samples;
import paxoslab.wire.Location;
import picocli.CommandLine;

@Tag("slow")
class CommandsTest {
  @TempDir Path directory;
  private Path trace;
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @BeforeEach
  void writeTrace() throws IOException {
    trace = directory.resolve("run.jsonl");
    TraceWriter.write(trace, Samples.brokenPromise());
  }

  private int run(Object command, Object... arguments) {
    String[] words = new String[arguments.length];
    for (int i = 0; i < words.length; i++) {
      words[i] = arguments[i].toString();
    }
    return new CommandLine(command)
        .setOut(new PrintWriter(out))
        .setErr(new PrintWriter(err))
        .setExecutionExceptionHandler(this::complain)
        .execute(words);
  }

  /** As the {@code lab} command does for all of them. */
  private int complain(Exception e, CommandLine line, CommandLine.ParseResult parsed) {
    err.write("lab " + line.getCommandName() + ": " + e.getMessage() + "\n");
    return 2;
  }

  private int export(Object... arguments) {
    return run(new ExportCommand(), arguments);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "traces/02-adoption.jsonl",
        "cc2603f9b/runs/S03-1.jsonl.gz",
        "b73435f96/notes/Z05-1.jsonl",
        "746e7e3a8/notes/02-adoption.jsonl"
      })
  void storedTraceIsExportedWhetherOrNotItReplays(String name) {
    Path stored = ProjectRoot.ofProcess().resolve("engine/src/test/released").resolve(name);
    Path page = directory.resolve("run.html");

    assertThat(export(stored, "--to", page)).as(err.toString()).isZero();
    assertThat(page).isNotEmptyFile();
  }

  @Test
  void theClusterViewIsExportedAsAnImageOrAnAnimation() throws IOException {
    Path svg = directory.resolve("ring.svg");
    assertThat(run(new ExportCommand(), trace, "--cluster", "--to", svg)).isZero();
    assertThat(svg).content().contains("promise-kept");

    Path gif = directory.resolve("ring.gif");
    Object[] small = {
      trace, "--cluster", "--to", gif, "--width=640", "--height=360", "--millis=50"
    };
    assertThat(run(new ExportCommand(), small)).isZero();
    try (ImageInputStream in = ImageIO.createImageInputStream(gif.toFile())) {
      ImageReader reader = ImageIO.getImageReaders(in).next();
      reader.setInput(in);
      assertThat(reader.getNumImages(true)).isGreaterThan(1);
      // Later frames leave the unchanged background transparent.
      assertThat(reader.read(0).getRGB(0, 0) >>> 24).isEqualTo(0xff);
      assertThat(reader.read(1).getRGB(0, 0) >>> 24).isZero();
    }

    Path page = directory.resolve("ring.html");
    assertThat(run(new ExportCommand(), trace, "--cluster", "--to", page)).isNotZero();
    assertThat(page).doesNotExist();
  }

  @Test
  void theLauncherFindsBothCommands() {
    assertThat(ServiceLoader.load(CommandProvider.class))
        .flatExtracting(CommandProvider::commands)
        .extracting(c -> new CommandLine(c).getCommandName())
        .contains("view", "export");
  }

  /** A longer line is broken in two, wherever it is that wide. */
  @Test
  void footersOfHelpFitATerminal() {
    assertThat(ServiceLoader.load(CommandProvider.class))
        .flatExtracting(CommandProvider::commands)
        .flatExtracting(
            command -> List.of(new CommandLine(command).getCommandSpec().usageMessage().footer()))
        .hasSizeGreaterThan(15)
        .allSatisfy(line -> assertThat(line.toString()).hasSizeLessThanOrEqualTo(80));
  }

  @Test
  void exportWritesAPicture() {
    Path picture = directory.resolve("x.PNG");
    assertThat(export(trace, "--to", picture, "--theme", "light", "--at", 11)).isZero();
    assertThat(picture).isNotEmptyFile();
    assertThat(out.toString()).startsWith("wrote ");
  }

  @Test
  void withoutHintsAPageDoesNotNameTheLine() throws IOException {
    Trace run = Samples.brokenPromise();
    Finding broken =
        Finding.of(Rules.PROMISE_KEPT, "p1 failed.")
            .by(RuleEntry.ofLab(Severity.HARD, "law", "A law.", "", "What does {line} do?"))
            .at(run.failure().orElseThrow().at(), 1)
            .shownBy(List.of(), Location.parse("Secret.java:77"));
    TraceWriter.write(trace, new Trace(run.header(), run.choices(), run.events(), List.of(broken)));
    Path page = directory.resolve("run.html");

    assertThat(export(trace, "--to", page)).isZero();
    assertThat(page).content().contains("Secret.java");
    assertThat(export(trace, "--to", page, "--hints", "NONE")).isZero();
    assertThat(page).content().doesNotContain("Secret.java");
  }

  @Test
  void exportWritesAnSvg() {
    Path picture = directory.resolve("x.svg");
    assertThat(export(trace, "--to", picture, "--width", 1280, "--height", 720)).isZero();
    assertThat(picture).content().contains("width=\"1280\" height=\"720\"").endsWith("</svg>\n");
  }

  @Test
  void exportWritesAShivizLog() {
    Path log = directory.resolve("x.shiviz");
    assertThat(export(trace, "--to", log)).isZero();
    assertThat(log).content().contains("p1 {");
  }

  @Test
  void exportWritesSomeEventsAsAGifAndAPage() {
    for (String name : List.of("x.gif", "x.html")) {
      Path file = directory.resolve(name);
      assertThat(export(trace, "--to", file, "--from", 2, "--until", 5)).isZero();
      assertThat(file).isNotEmptyFile();
    }
    assertThat(export(trace, "--to", directory.resolve("y.gif"), "--from", 900)).isEqualTo(2);
    assertThat(err.toString()).contains("no event is from 900 until the last");
  }

  @Test
  void exportWritesAMermaidDiagram() {
    Path diagram = directory.resolve("x.mmd");
    assertThat(export(trace, "--to", diagram)).isZero();
    assertThat(diagram).content().startsWith("sequenceDiagram\n");
  }

  @Test
  void exportNamesWhatItCanWrite() {
    Path film = directory.resolve("x.mp4");
    assertThat(export(trace, "--to", film)).isEqualTo(2);
    assertThat(err.toString())
        .contains("x.mp4: use a name that ends in .png, .svg, .gif, .pdf, .html, .shiviz or .mmd");
    assertThat(film).doesNotExist();
  }

  @Test
  void exportRefusesWhatIsNotThere() throws IOException {
    Path picture = directory.resolve("x.png");
    Path mistyped = directory.resolve("fiugres/x.png");
    Path notes = Files.writeString(directory.resolve("notes.md"), "# notes\n");
    assertThat(export(trace, "--to", picture, "--at", 4000)).isEqualTo(2);
    assertThat(export(trace, "--to", mistyped)).isEqualTo(2);
    assertThat(export(notes, "--to", picture)).isEqualTo(2);
    assertThat(err.toString().lines())
        .satisfiesExactly(
            line -> assertThat(line).contains("there is no event 4000 in").contains("the last is"),
            line -> assertThat(line).contains("there is no directory").contains("fiugres"),
            line -> assertThat(line).contains("is this a trace of Paxos Lab"));
    assertThat(picture).doesNotExist();
    assertThat(mistyped.getParent()).doesNotExist();
  }

  @ParameterizedTest
  @EnumSource(ExportKind.class)
  void noFormOfARunWithoutEventsIsWritten(ExportKind kind) throws IOException {
    Labs.tryLoad("raft", ProjectRoot.ofProcess());
    Header raft =
        TraceFile.header(
            ProjectRoot.ofProcess().resolve("labs/raft/gallery/figure-8b-early-commit.jsonl"));
    TraceWriter.write(trace, new Trace(raft, List.of(), List.of(), List.of()));
    Path file = directory.resolve("x." + kind.name().toLowerCase(Locale.ROOT));
    assertThat(export(trace, "--to", file, "--at", 3)).isEqualTo(2);
    assertThat(err.toString())
        .isEqualTo("lab export: the trace holds no events; there is nothing to show\n");
    assertThat(file).doesNotExist();
  }

  @Test
  void exportRefusesBadOptionsInOneLine() {
    Path picture = directory.resolve("x.png");
    assertThat(export(trace, "--to", picture, "--theme", "pink")).isEqualTo(2);
    assertThat(export(trace, "--to", picture, "--width", 1)).isEqualTo(2);
    assertThat(export(directory.resolve("none.jsonl"), "--to", picture)).isEqualTo(2);
    assertThat(export(trace, "--to", trace.resolve("x.png"))).isEqualTo(2);
    assertThat(err.toString().lines())
        .hasSize(4)
        .satisfiesExactly(
            line -> assertThat(line).contains("no theme is called \"pink\"; use dark or light"),
            line -> assertThat(line).contains("width is 1; use 640 to 8192 pixels"),
            line -> assertThat(line).contains("none.jsonl"),
            line -> assertThat(line).contains("there is no directory"));
  }

  @Test
  void exportOfABrokenTraceDrawsWhatCanBeRead() throws IOException {
    Files.writeString(trace, Files.readString(trace).substring(0, 900));
    assertThat(export(trace, "--to", directory.resolve("x.png"))).isZero();
    assertThat(err.toString()).contains("run.jsonl is cut short");
  }

  @Test
  void viewOnWindowsForArmNamesTheJdkToInstall() {
    String os = System.setProperty("os.name", "Windows 11");
    String processor = System.setProperty("os.arch", "aarch64");
    try {
      assertThat(run(new ViewCommand(Map.of()), trace)).isEqualTo(2);
    } finally {
      System.setProperty("os.name", os);
      System.setProperty("os.arch", processor);
    }
    assertThat(err.toString()).hasLineCount(1).contains("x64");
  }

  /** Java looks for the system's fonts only once, so this needs a separate process. */
  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "needs fontconfig")
  void exportWithoutFontsNamesThePackagesToInstall() throws Exception {
    Path noFonts = Files.writeString(directory.resolve("fonts.conf"), "<fontconfig/>");
    ProcessBuilder builder =
        new ProcessBuilder(
            ClassArchive.javaExecutable(),
            "-XX:TieredStopAtLevel=1",
            "-Duser.home=" + directory,
            "-Dlab.root=" + directory,
            "-cp",
            System.getProperty("java.class.path"),
            "paxoslab.cli.Main",
            "export",
            trace.toString(),
            "--to",
            directory.resolve("run.png").toString());
    builder.environment().put("FONTCONFIG_FILE", noFonts.toString());
    Process export = builder.redirectErrorStream(true).start();

    assertThat(export.getInputStream())
        .asString(StandardCharsets.UTF_8)
        .contains("install fontconfig")
        .doesNotContain("Exception");
    assertThat(export.waitFor()).isEqualTo(2);
  }

  @Test
  void viewWithoutAScreenNamesTheRemedy() {
    String platform = System.clearProperty("glass.platform");
    String os = System.setProperty("os.name", "Linux");
    try {
      assertThat(run(new ViewCommand(Map.of()), trace)).isEqualTo(2);
    } finally {
      System.setProperty("os.name", os);
      if (platform != null) {
        System.setProperty("glass.platform", platform);
      }
    }
    assertThat(err.toString())
        .contains("there is no screen")
        .contains("./lab export " + Shell.POSIX.path(trace) + " --to picture.png");
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows has no named pipes")
  void viewKeepsWhatComesThroughAPipe() throws Exception {
    Path pipe = directory.resolve("pipe");
    assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
    String[] writes = {"sh", "-c", "cat \"$0\" > \"$1\"", trace.toString(), pipe.toString()};
    Process writer = new ProcessBuilder(writes).start();

    Path copy = ViewCommand.readableAgain(pipe);

    assertThat(writer.waitFor()).isZero();
    assertThat(copy).hasSameBinaryContentAs(trace);
    assertThat(ViewCommand.readableAgain(trace)).isEqualTo(trace);
  }

  @Test
  void viewOfAMissingTraceIsRefused() {
    assertThat(run(new ViewCommand(Map.of()), directory.resolve("none.jsonl"))).isEqualTo(2);
    assertThat(err.toString().lines()).singleElement().asString().contains("no such file");
  }

  @Test
  void viewRefusesASolutionThatIsNotThere() {
    assertThat(run(new ViewCommand(Map.of()), trace, "--solution", "nobody/here")).isEqualTo(2);
    assertThat(err.toString().lines())
        .singleElement()
        .asString()
        .startsWith("lab view: ")
        .contains(Path.of("nobody/here").toString());
  }

  @Test
  void viewRefusesALiveRunThatCannotBeginInOneLine() {
    assertThat(run(new ViewCommand(Map.of()), trace, "--live")).isEqualTo(2);
    assertThat(run(new ViewCommand(Map.of()), "--live", "--peers", 10)).isEqualTo(2);
    assertThat(run(new ViewCommand(Map.of()), "--live", "--without", "promises")).isEqualTo(2);
    assertThat(err.toString().lines())
        .satisfiesExactly(
            line -> assertThat(line).contains("is a run of A07, not one by hand"),
            line -> assertThat(line).contains("peers is 10; use 1 to 9"),
            line -> assertThat(line).contains("no rule \"promises\" can be switched off; use "));
  }

  @Test
  void helpGivesAnExample() {
    String view = new CommandLine(new ViewCommand(Map.of())).getUsageMessage();
    String export = new CommandLine(new ExportCommand()).getUsageMessage();
    assertThat(view + export)
        .contains(
            "./lab view A07 --at 11",
            "--solution",
            "./lab view --live --peers 5 --solution reference",
            "./lab view --live --without promise-kept",
            "./lab export A07");
  }
}
