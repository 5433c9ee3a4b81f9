package paxoslab.visualizer.commands;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.common.Progress;
import paxoslab.cli.common.ReportOption;
import paxoslab.cli.common.StoredRuns;
import paxoslab.cli.common.UserError;
import paxoslab.config.ProjectRoot;
import paxoslab.course.CourseException;
import paxoslab.diagnose.Hints;
import paxoslab.lab.Labs;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceFormatException;
import paxoslab.util.files.WholeFile;
import paxoslab.visualizer.branch.RecordedWhatIfs;
import paxoslab.visualizer.cluster.ViolationText;
import paxoslab.visualizer.cluster.live.PreparedRun;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.image.ClusterExporter;
import paxoslab.visualizer.image.EventRange;
import paxoslab.visualizer.image.ExportKind;
import paxoslab.visualizer.image.RunExporter;
import paxoslab.visualizer.image.SnapshotOptions;
import paxoslab.visualizer.image.ViolationPage;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.Notes;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.source.CourseHints;
import paxoslab.visualizer.playback.source.RunSources;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code lab export}: writes a run for what is not the lab; needs no screen. */
@Command(
    name = "export",
    description = "Export a run as slides, an image, an animation, a web page or a diagram.",
    footer = {
      "",
      "The name of FILE chooses the format:",
      "  .png .svg   an image of one event, or the overview of a passing run",
      "  .gif        an animation of the run's steps",
      "  .pdf        the run's slides as they are presented, one on each page",
      "  .html       a self-contained page that replays the run in any browser, and",
      "              asks the questions of a lecture on it",
      "  .mmd        a sequence diagram for Mermaid",
      "  .shiviz     a log for ShiViz",
      "",
      "Examples:",
      "  ./lab export A07 --to a07.png --at 11",
      "  ./lab export A07 --to talk.pdf --theme light",
      "  ./lab export 1 --to problem.html",
      "  ./lab export A07 --to bug.html --story",
      "  ./lab export A07 --to a07.gif --from 20 --until 51",
      "  ./lab export A07 --to ring.gif --cluster",
      "",
      "A .gif has at most 300 steps, a .pdf 1,000, and an .html page 1,000 steps and",
      "1,000 events. Of a longer run they show those around --at, else around the",
      "violation, else the first; the file says what it leaves out."
    })
final class ExportCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Parameters(paramLabel = "RUN", description = StoredRuns.HELP)
  private Path namedRun;

  @Mixin private ReportOption reportOption = new ReportOption();

  @Option(
      names = "--to",
      required = true,
      paramLabel = "FILE",
      description = "The file to write; its extension chooses the format (see below).")
  @SuppressWarnings("NullAway.Init") // required, so picocli sets it
  private Path to;

  @Option(
      names = "--story",
      description =
          "For an .html page: explain the first violation in a few steps, with the student's"
              + " lines, instead of replaying the run.")
  private boolean story;

  @Option(
      names = "--cluster",
      description = "For a .png, .svg or .gif: draw the cluster view instead of the diagram.")
  private boolean cluster;

  @Option(
      names = "--at",
      paramLabel = "EVENT",
      description =
          "Show the event with this number. If a lecture asks a question there, the answer is"
              + " hidden. Default: the end of the run's lecture, else the first violation, else the"
              + " overview of the run.")
  private int at = TraceEvent.NONE;

  @Option(
      names = "--from",
      paramLabel = "EVENT",
      description = "The first event in a .gif, .pdf or .html; default: the run's first.")
  private int from = TraceEvent.NONE;

  @Option(
      names = "--until",
      paramLabel = "EVENT",
      description = "The last event in a .gif, .pdf or .html; default: the run's last.")
  private int until = TraceEvent.NONE;

  @Option(
      names = "--millis",
      paramLabel = "N",
      description = "How long a .gif shows each step; default: ${DEFAULT-VALUE}.")
  private int millis = SnapshotOptions.FRAME_MILLIS;

  @Option(
      names = "--width",
      paramLabel = "PIXELS",
      description = "Width of the image; default: 1920 (a GIF: 1280).")
  private @Nullable Integer width;

  @Option(
      names = "--height",
      paramLabel = "PIXELS",
      description = "Height of the image; default: 1080 (a GIF: 720).")
  private @Nullable Integer height;

  @Option(
      names = "--theme",
      paramLabel = "dark|light",
      description = "The colours; default: dark. A web page follows the browser's setting.")
  private String theme = "dark";

  @Option(
      names = "--hints",
      paramLabel = "LEVEL",
      description =
          "With none, the file shows no code, and doesn't name the faulty line. Default: the"
              + " course's setting.")
  private @Nullable Hints hints;

  @Option(
      names = "--solution",
      paramLabel = "WHICH",
      description = "The directory or archive with the run's code, if it has moved.")
  private @Nullable String solution;

  @Override
  public Integer call() throws IOException {
    ExportKind kind = ExportKind.forFileName(to.toString()).orElse(null);
    if (kind == null) {
      throw new UserError(
          "can't write " + to + ": use a name that ends in " + ExportKind.suffixes());
    }
    if (story && kind != ExportKind.HTML) {
      throw new UserError(
          "--story writes a page, and " + to + " is none; use a name that ends in .html");
    }
    if (cluster && !ClusterExporter.KINDS.contains(kind)) {
      throw new UserError("--cluster can't write " + to + "; use .png, .svg or .gif");
    }
    try {
      EventRange range = new EventRange(from, until);
      // Each frame of a GIF is a whole picture, so they are smaller unless told.
      boolean gif = kind == ExportKind.GIF;
      int wide = width != null ? width : gif ? 1280 : SnapshotOptions.DEFAULT.width();
      int high = height != null ? height : gif ? 720 : SnapshotOptions.DEFAULT.height();
      SnapshotOptions options = new SnapshotOptions(at, wide, high, theme(), range, millis);
      Path trace = reportOption.storedRuns(ProjectRoot.ofProcess()).trace(namedRun, namedRun);
      TraceFile file = TraceFile.open(trace);
      file.problems().forEach(this::warn);
      Notes notes = Notes.of(trace, file);
      notes.warnings(file.trace()).forEach(this::warn);
      refuseWhatIsNotThere(file.trace());
      if (solution != null) {
        // Fails with the usual message if there is no such solution.
        Labs.sources(file.trace().header().lab(), solution, ProjectRoot.ofProcess());
      }
      // First, as this loads the run's lab.
      RunSources code = RunSources.find(file.trace().header(), solution);
      Timeline run = new Timeline(file.trace(), notes);
      if (kind == ExportKind.HTML) {
        RecordedWhatIfs.of(run).problems().forEach(this::warn);
      }
      if (cluster) {
        return writeCluster(run, code, options, kind);
      }
      return hints(file.trace()) == Hints.NONE
          ? write(new RunExporter(CourseHints.withoutLines(run), options), RunSources.NONE, kind)
          : write(new RunExporter(run, options), code, kind);
    } catch (TraceFormatException e) {
      throw new UserError(e.getMessage() + "; is this a trace of Paxos Lab (.jsonl, .jsonl.gz)?");
    } catch (IllegalArgumentException e) {
      throw new UserError(String.valueOf(e.getMessage()));
    }
  }

  /** A slip of the pen must neither show another event nor make directories. */
  private void refuseWhatIsNotThere(Trace run) {
    int last = run.events().isEmpty() ? at : run.events().size() - 1;
    if (at != TraceEvent.NONE && (at < 0 || at > last)) {
      throw new UserError(
          "there is no event %d in %s; the last is %d".formatted(at, namedRun, last));
    }
    Path directory = to.toAbsolutePath().getParent();
    if (directory != null && !Files.isDirectory(directory)) {
      throw new UserError(
          "there is no directory %s; make it, or name another with --to".formatted(directory));
    }
  }

  private Hints hints(Trace run) {
    try {
      return hints != null ? hints : CourseHints.settingFor(run, ProjectRoot.ofProcess());
    } catch (IOException | CourseException | UserError e) {
      warn("using the default hints: " + e.getMessage());
      return Hints.FULL;
    }
  }

  private int writeCluster(
      Timeline run, RunSources code, SnapshotOptions options, ExportKind kind) {
    Hints level =
        hints != null ? hints : PreparedRun.hints(run.trace().header(), ProjectRoot.ofProcess());
    ViolationText violation = ViolationText.of(run, code, level).orElse(null);
    return write(percent -> {
      new ClusterExporter(run, violation, options).write(kind, to, percent);
      return Optional.empty();
    });
  }

  private int write(RunExporter run, RunSources code, ExportKind kind) {
    return write(percent -> {
      if (!story) {
        return run.write(code, kind, to, percent);
      }
      WholeFile.write(to, ViolationPage.render(run.timeline(), code));
      return Optional.empty();
    });
  }

  /** Writes the file, reports its progress in percent, and returns a line on what it left out. */
  private interface Export {
    Optional<String> write(IntConsumer percent) throws IOException;
  }

  private int write(Export export) {
    boolean terminal = Boolean.getBoolean("lab.terminal.err");
    try (Progress progress = new Progress(spec.commandLine().getErr(), terminal)) {
      progress.now("writing " + to);
      Optional<String> leftOut =
          export.write(percent -> progress.now(() -> "writing " + to + ": " + percent + " %"));
      progress.clear();
      leftOut.ifPresent(this::warn);
    } catch (IOException e) {
      throw new UserError("can't write " + to + " (" + e + "); name a place that can be written");
    }
    spec.commandLine().getOut().println("wrote " + to);
    return 0;
  }

  private Theme theme() {
    return switch (theme.toLowerCase(Locale.ROOT)) {
      case "dark" -> Theme.DARK;
      case "light" -> Theme.LIGHT;
      default -> throw new UserError("no theme is called \"" + theme + "\"; use dark or light");
    };
  }

  private void warn(String line) {
    spec.commandLine().getErr().println("lab export: " + line);
  }
}
