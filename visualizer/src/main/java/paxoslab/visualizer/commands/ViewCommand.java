package paxoslab.visualizer.commands;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import javafx.application.Application;
import javafx.beans.InvalidationListener;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.common.HeldErrorOutput;
import paxoslab.cli.common.LabNames;
import paxoslab.cli.common.ReportOption;
import paxoslab.cli.common.SandboxOption;
import paxoslab.cli.common.StoredRuns;
import paxoslab.cli.common.UserError;
import paxoslab.config.ProjectRoot;
import paxoslab.explore.LiveRun;
import paxoslab.lab.Labs;
import paxoslab.os.NativeLibraries;
import paxoslab.report.Shell;
import paxoslab.solution.SolutionName;
import paxoslab.store.LiveCluster;
import paxoslab.trace.Header;
import paxoslab.visualizer.branch.DisabledRule;
import paxoslab.visualizer.branch.NoWhatIfException;
import paxoslab.visualizer.cluster.live.LiveSession;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.view.LabWindow;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code lab view}: opens the window. */
@Command(
    name = "view",
    description = "Watch a recorded run, or control a live cluster.",
    footer = {
      "",
      "Without a trace, the visualizer offers the gallery and your latest traces.",
      "Press ? for the keys, / to search (peer:p2 kind:promise n>=20 dropped), and W to",
      "ask \"what if\": you choose whether a message arrives now, later or never, and the",
      "run continues from there. With --live you start instances yourself, and choose",
      "what happens to every message.",
      "",
      "With --cluster, the servers are drawn on a ring, and time passes. You send",
      "requests, crash and isolate servers, and drop or delay messages. K switches any",
      "run between the ring and the space-time diagram.",
      "",
      "Examples:",
      "  ./lab view 1",
      "  ./lab view A07 --at 11",
      "  ./lab view --cluster",
      "  ./lab view --cluster --lab raft --peers 3",
      "  ./lab view appeal.jsonl.gz --solution submissions/ada.zip",
      "[[  ./lab view --live --peers 5 --solution reference]]",
      "  ./lab view --live --without promise-kept"
    })
final class ViewCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Parameters(
      arity = "0..1",
      paramLabel = "RUN",
      description = StoredRuns.HELP + " An exported page (.html) opens too.")
  private @Nullable Path trace;

  @Option(names = "--at", paramLabel = "EVENT", description = "Start at the event with this id.")
  private @Nullable Integer at;

  @Option(names = "--present", description = "Present on the full screen, as F5 does.")
  private boolean present;

  @Option(
      names = "--solution",
      paramLabel = "WHICH",
      description =
          "The solution for code slides, the debugger, \"what if\", --live and --cluster:"
              + " skeleton[[, reference]], a directory or an archive; default: the recorded one,"
              + " or else skeleton[[ (for --cluster the reference, while that is the stub)]].")
  private @Nullable String solution;

  @Option(
      names = "--live",
      description = "Start a run by hand with new peers, or continue the live run of RUN.")
  private boolean live;

  @Option(
      names = "--cluster",
      description =
          "Show the servers on a ring: those of RUN, or new ones of --lab that you control."
              + " Without either, choose a lab in the window.")
  private boolean cluster;

  @Option(
      names = "--lab",
      paramLabel = "LAB",
      description = "The lab whose servers --cluster starts: a part's letter, or a lab's name.")
  private @Nullable String lab;

  @Option(
      names = "--base",
      paramLabel = "WHICH",
      description = "With --lab: run the servers on the consensus of another solution.")
  private @Nullable String base;

  @Option(
      names = "--peers",
      paramLabel = "N",
      description =
          "How many servers to start, 1 to 9; default: 3 for --live, usually 5 for --cluster.")
  private @Nullable Integer peers;

  @Option(
      names = "--without",
      paramLabel = "RULE",
      description =
          "With --live, for staff: run two clusters, of which one lacks this rule, such as"
              + " promise-kept; Page down leads to two chosen values.")
  private @Nullable String without;

  @Mixin private SandboxOption sandbox = new SandboxOption();

  @Mixin private ReportOption reportOption = new ReportOption();

  private final Map<String, String> environment;

  ViewCommand(Map<String, String> environment) {
    this.environment = environment;
  }

  @Override
  public Integer call() throws IOException {
    lab = lab == null ? null : LabNames.canonical(lab, ProjectRoot.ofProcess());
    StoredRuns runs = reportOption.storedRuns(ProjectRoot.ofProcess());
    Path run = trace == null ? null : readableAgain(runs.trace(trace, trace));
    refuseWhatCannotBe(run);
    if (!screen()) {
      throw new UserError("there is no screen (DISPLAY is not set)" + remedy());
    }
    checkProcessor();
    spec.commandLine().getErr().println("opening the visualizer...");
    NativeLibraries.makeLoadable();
    // The toolkit warns that it runs from the class path; it does so on purpose.
    Logger toolkit = Logger.getLogger("javafx");
    toolkit.setLevel(Level.SEVERE);
    // On a signal, JavaFX stops its renderer, and prints a stack trace if a frame was being drawn.
    Thread silenceErrors =
        new Thread(() ->
            System.setErr(
                new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8)));
    Runtime.getRuntime().addShutdownHook(silenceErrors);
    launch(arguments(run));
    return 0;
  }

  /** JavaFX prints pages of stack traces if it can't start. Only {@code --debug} shows them. */
  private void launch(String[] arguments) {
    HeldErrorOutput startOutput = HeldErrorOutput.begin();
    try {
      Window.getWindows().addListener((InvalidationListener) shown -> startOutput.release());
      Application.launch(LabWindow.class, arguments);
      startOutput.release();
    } catch (RuntimeException | LinkageError e) {
      String printed = startOutput.take();
      String reason =
          printed.contains(UnsatisfiedLinkError.class.getName())
              ? "JavaFX can't load a native library; --debug shows which"
              : reason(e);
      String remedy = remedy("write a page for your browser", "replay.html");
      UserError error = new UserError("the visualizer can't be opened (" + reason + ")" + remedy);
      error.initCause(new IllegalStateException("JavaFX printed:\n" + printed, e));
      throw error;
    }
  }

  private void refuseWhatCannotBe(@Nullable Path run) throws IOException {
    // The window tells what is wrong further down, beside the events before that.
    Header recorded = run == null ? null : TraceFile.header(run);
    if (cluster && recorded == null) {
      checkNewCluster();
      return;
    } else if (lab != null || base != null) {
      throw new UserError("--lab and --base start new servers; add --cluster, and name no trace");
    }
    if (live && recorded != null && !isLive(recorded.scenario())) {
      throw new UserError(
          "%s is a run of %s, not one by hand; leave out --live, and press W to branch it"
              .formatted(trace, recorded.scenario()));
    }
    if (peers != null && (peers < 1 || peers > LiveRun.MAX_PEERS)) {
      throw new UserError("peers is " + peers + "; use 1 to " + LiveRun.MAX_PEERS);
    }
    if (without != null) {
      if (trace != null || solution != null) {
        throw new UserError(
            "--without runs the reference from new peers; name no trace or solution");
      }
      try {
        DisabledRule.find(without, ProjectRoot.ofProcess());
      } catch (NoWhatIfException e) {
        throw new UserError(String.valueOf(e.getMessage()));
      }
    }
    if (solution != null) {
      Labs.sources(recorded == null ? "" : recorded.lab(), solution, ProjectRoot.ofProcess());
    }
    if (live) {
      requireTrusted(solution != null || recorded == null ? solution : recorded.solution());
    }
  }

  /** A null name stands for one of the project's own solutions. */
  private void requireTrusted(@Nullable String name) {
    if (name != null) {
      SolutionName parts = SolutionName.parse(name);
      sandbox
          .policy(ProjectRoot.ofProcess())
          .requireTrusted(parts.servers(), parts.base(), "a live run");
    }
  }

  private static boolean isLive(String scenario) {
    return scenario.equals(LiveRun.SCENARIO) || LiveCluster.isId(scenario);
  }

  private void checkNewCluster() {
    if (live || without != null) {
      throw new UserError("--cluster and --live start different runs; use one of them");
    } else if (lab != null) {
      requireTrusted(solution);
      requireTrusted(base);
      // Compiler errors are easier to read in the terminal. The window finds the classes cached.
      LiveSession.start(new LiveSession.Setup(lab, peers, solution, base), ProjectRoot.ofProcess());
    } else if (peers != null || solution != null || base != null) {
      throw new UserError("name the lab whose servers to start, as in --cluster --lab raft");
    }
  }

  /** The file itself, or a copy of what comes through a pipe: the window reads a run again. */
  static Path readableAgain(Path named) throws IOException {
    if (!Files.exists(named) || Files.isRegularFile(named) || Files.isDirectory(named)) {
      return named;
    }
    Path copy = Files.createTempFile("run", ".jsonl");
    copy.toFile().deleteOnExit();
    try (InputStream in = new FileInputStream(named.toFile())) {
      Files.copy(in, copy, StandardCopyOption.REPLACE_EXISTING);
    }
    return copy;
  }

  /** With libraries for another processor, JavaFX prints pages of errors before it fails. */
  private void checkProcessor() {
    String processor = System.getProperty("os.arch", "");
    if (processor.equals("amd64") || processor.equals("x86_64")) {
      return;
    }
    String problem = "the visualizer has no build for this JDK's processor (" + processor + ")";
    if (System.getProperty("os.name", "").startsWith("Windows")) {
      throw new UserError(
          problem + "; install an x64 JDK and set JAVA_HOME to it (see docs/student/jdk.md)");
    } else if (!processor.equals("aarch64")) {
      throw new UserError(problem + remedy());
    }
  }

  private boolean screen() {
    boolean linux = System.getProperty("os.name", "").toLowerCase(Locale.ROOT).contains("linux");
    boolean needsDisplay = linux && System.getProperty("glass.platform") == null;
    return !needsDisplay || !environment.getOrDefault("DISPLAY", "").isEmpty();
  }

  /** The window gets each option that has a value, under the same name. */
  private String[] arguments(@Nullable Path run) {
    Stream<String> options =
        spec.options().stream()
            .filter(option -> option.getValue() != null)
            .map(option -> option.longestName() + "=" + option.getValue());
    return Stream.concat(Stream.ofNullable(run).map(file -> "--trace=" + file), options)
        .toArray(String[]::new);
  }

  private String remedy() {
    return remedy("write an image", "picture.png");
  }

  private String remedy(String alternative, String exportedFile) {
    if ((live || cluster) && trace == null) {
      return "; without one, ./lab explore runs schedules, and ./lab test runs tests";
    }
    String file = trace == null ? "RUN" : Shell.ofProcess().path(trace);
    return "; %s instead: ./lab export %s --to %s".formatted(alternative, file, exportedFile);
  }

  private static String reason(Throwable e) {
    String said = String.valueOf(e.getMessage()).lines().findFirst().orElse("no reason given");
    return e.getCause() == null ? said : reason(e.getCause());
  }
}
