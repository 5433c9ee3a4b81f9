package paxoslab.visualizer.gallery;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.common.Progress;
import paxoslab.cli.common.SandboxOption;
import paxoslab.cli.common.UserError;
import paxoslab.report.Shell;
import paxoslab.trace.Trace;
import paxoslab.visualizer.gallery.LectureScript.Stop;
import paxoslab.visualizer.gallery.ScriptedRuns.SavedRun;
import paxoslab.visualizer.playback.file.Note;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * The command {@code lab gallery}. The gallery is a collection of recorded runs that an instructor
 * presents as lectures. A lecture pauses at certain events, its stops, to show a caption or ask a
 * question.
 *
 * <ul>
 *   <li>Without options, the command records the gallery again from the current code.
 *   <li>With {@code --add FILE}, it copies an existing trace into the course's gallery.
 *   <li>With {@code --add TEST}, it searches for a seed whose run has the events named by {@code
 *       --show}. It saves that run, and a {@link LectureScript} from which the run can be recorded
 *       again.
 * </ul>
 */
@Command(
    name = "gallery",
    description = "Record the runs for class again, or add one of your own.",
    footer = {
      "",
      "Examples:",
      "  ./lab gallery",
      "  ./lab gallery --add T05 --title \"A split vote\" \\",
      "      --show \"s1's reply to vote in term 2?: rejected\" \\",
      "      --show \"s2's reply to vote in term 2?: rejected\" \\",
      "      --ask \"Who leads term 2?\" --answer \"Nobody.\" \\",
      "      --show \"s1's reply to vote in term 3?: yes\" --text \"Timeouts are random.\"",
      "  ./lab gallery --add target/lab/B05-1.jsonl --title \"A forgotten promise\" \\",
      "      --text \"p1 has promised 5. Now 4 asks.\" --ask \"What should p1 answer?\"",
      "",
      "The text after --show is part of the sentence that the visualizer shows at that",
      "event. The command looks for a seed with which the test has all of these events",
      "in this order.",
      "",
      "If a note names a message under \"whatIf\", the runs in which it is lost, late",
      "or duplicated are recorded too, so that students can try them without code.",
      "",
      "A run that you add is on the start page, with its notes and without the",
      "lines of the code that produced it. Students get it if git tracks it.",
      "To remove it, delete its files, and its section of the README beside them.",
      "The traces are the same every time, unless course.json gives a lab another base.",
      "Images differ if the fonts differ.",
      "Exit status: 0 written, 1 some runs stayed as they were, 2 the command could not",
      "run."
    })
public final class GalleryCommand implements Callable<Integer> {
  /** A question from the command line isn't multiple choice. */
  private static final int NO_CORRECT_CHOICE = 0;

  private final Path root;

  @Spec private CommandSpec spec;

  @Option(
      names = "--add",
      paramLabel = "RUN",
      description =
          "Add this run to the gallery: a trace, a page (.html) that was exported, or a run of the"
              + " test with this id.")
  private @Nullable String runToAdd;

  @Option(
      names = "--fault",
      paramLabel = "NAME",
      description =
          "Run the test on servers with this seeded bug; \"./lab faults --list\" names them.")
  private String seededBug = "";

  @Option(names = "--title", paramLabel = "TEXT", description = "The title of the run to add.")
  private String title = "";

  @ArgGroup(exclusive = false, multiplicity = "0..*")
  private List<StopOptions> stopOptions = new ArrayList<>();

  @Mixin private SandboxOption sandbox = new SandboxOption();

  /** The options for one stop of the lecture. */
  static final class StopOptions {
    @Option(
        names = "--show",
        paramLabel = "WORDS",
        description =
            "An event that the run must have. The lecture pauses there if --text or --ask follows."
                + " May be repeated. Default: the violation, or the end.")
    private String show = "";

    @Option(names = "--text", paramLabel = "TEXT", description = "The caption at that event.")
    private String text = "";

    @Option(names = "--ask", paramLabel = "TEXT", description = "A question for the class.")
    private String ask = "";

    @Option(names = "--answer", paramLabel = "TEXT", description = "The answer to that question.")
    private String answer = "";
  }

  public GalleryCommand(Path root) {
    this.root = root;
  }

  @Override
  public Integer call() throws IOException {
    PrintWriter out = spec.commandLine().getOut();
    boolean describesRun = !stopOptions.isEmpty() || !title.isEmpty() || !seededBug.isEmpty();
    if (runToAdd == null && describesRun) {
      throw new UserError("these options describe a run to add; name it with --add");
    } else if (runToAdd != null && title.isBlank()) {
      throw new UserError("give the run a title: --title \"A forgotten promise\"");
    } else if (runToAdd != null && Files.exists(Path.of(runToAdd))) {
      return addTraceFile(Path.of(runToAdd), out);
    }
    if (!ExhibitRecorder.canRecord(root)) {
      throw new UserError(
          "there is no reference solution here; only a clone of the repository has it");
    }
    if (!Files.isWritable(root.resolve(Exhibit.FOLDER))) {
      throw new UserError("%s can't be written to; use a checkout".formatted(Exhibit.FOLDER));
    }
    PrintWriter err = spec.commandLine().getErr();
    try (Progress progress = new Progress(err, System.console() != null)) {
      ScriptedRuns scripted = new ScriptedRuns(root, progress::now);
      if (runToAdd != null) {
        return addTestRun(scripted, runToAdd, out);
      }
      return recordAll(scripted, progress, out, err);
    } catch (IOException e) {
      throw new UserError("can't write the runs (" + e + ")");
    }
  }

  /**
   * Records the built-in Paxos runs, then the runs that have scripts, and then the what-ifs, which
   * are variants of a run in which one message is lost, late or duplicated. Returns the exit
   * status.
   */
  private int recordAll(ScriptedRuns scripted, Progress progress, PrintWriter out, PrintWriter err)
      throws IOException {
    for (Exhibit exhibit : Exhibit.ALL) {
      Path file = root.resolve(Exhibit.FOLDER).resolve(exhibit.name() + ".jsonl");
      Trace run = new ExhibitRecorder(root).record(exhibit, file);
      GalleryFolders.write(file, run);
      printRecorded(file, run, out);
    }
    List<String> errors = new ArrayList<>();
    scripted.recordAll(run -> printRecorded(run.file(), run.match().trace(), out), errors::add);
    progress.now("recording the what-ifs");
    int lectures = new WhatIfRecorder(sandbox.policy(root), errors::add).recordAll();
    progress.clear();
    out.printf("recorded the what-ifs of %d lectures%n", lectures);
    errors.forEach(error -> err.println("lab gallery: " + error));
    return errors.isEmpty() ? 0 : 1;
  }

  private void printRecorded(Path file, Trace run, PrintWriter out) {
    out.printf("%-50s %4d events%n", root.relativize(file), run.events().size());
  }

  private int addTestRun(ScriptedRuns scripted, String testId, PrintWriter out) throws IOException {
    SavedRun written = scripted.add(new LectureScript(testId, seededBug, title.strip(), stops()));
    ScriptMatch match = written.match();
    out.println("seed      " + match.trace().header().seed());
    for (int event : match.notes().keySet()) {
      out.printf("event %-3d %s%n", event, match.caption(event));
    }
    Path script = root.relativize(written.script());
    out.println("change it " + script + ", then ./lab gallery");
    printAdded(written.file(), script, out);
    return 0;
  }

  /**
   * Builds the lecture's stops from the options. The events of {@code --show} accumulate until a
   * caption or question follows, which makes a stop at the last of them.
   *
   * <p>A stop that names no event is at the violation, or else at the end of the run. There is
   * always at least one stop, and a run with a seeded bug always ends with a stop at its violation.
   */
  private List<Stop> stops() {
    List<Stop> stops = new ArrayList<>();
    List<String> pendingEvents = new ArrayList<>();
    for (StopOptions options : stopOptions) {
      if (options.ask.isBlank() && !options.answer.isBlank()) {
        throw new UserError("--answer \"%s\" has no question; add --ask".formatted(options.answer));
      }
      if (!options.show.isBlank()) {
        pendingEvents.add(options.show);
      }
      if (!(options.text + options.ask).isBlank()) {
        Note note =
            new Note(options.text, options.ask, List.of(), NO_CORRECT_CHOICE, options.answer);
        stops.add(new Stop(pendingEvents, note, List.of()));
        pendingEvents = new ArrayList<>();
      }
    }
    if (stops.isEmpty() || !pendingEvents.isEmpty()) {
      stops.add(stopWithoutCaption(pendingEvents));
    }
    if (!seededBug.isEmpty() && !stops.getLast().eventSelectors().isEmpty()) {
      stops.add(stopWithoutCaption(List.of()));
    }
    return stops;
  }

  private static Stop stopWithoutCaption(List<String> events) {
    return new Stop(events, new Note(""), List.of());
  }

  private int addTraceFile(Path trace, PrintWriter out) throws IOException {
    StopOptions options = stopOptions.isEmpty() ? new StopOptions() : stopOptions.getFirst();
    if (stopOptions.size() > 1 || !(seededBug + options.show + options.answer).isEmpty()) {
      throw new UserError(
          "--show, --answer and --fault are for tests; write notes on this run in the visualizer, with Ctrl+N");
    }
    PrintWriter err = spec.commandLine().getErr();
    Path added =
        new CourseGallery(root, line -> err.println("lab gallery: " + line))
            .add(
                trace,
                title.strip(),
                options.text.strip(),
                options.ask.strip(),
                sandbox.policy(root));
    printAdded(added, /* script= */ null, out);
    return 0;
  }

  /** Prints where the new run is, and the commands to present it and to share it. */
  private void printAdded(Path added, @Nullable Path script, PrintWriter out) {
    Path run = root.relativize(added);
    out.println("added     " + run);
    out.println("show it   ./lab view " + Shell.ofProcess().path(run) + " --present");
    if (Files.exists(root.resolve(".git"))) {
      String scriptArgument = script == null ? "" : Shell.ofProcess().path(script) + " ";
      out.printf(
          "share it  git add %s%s   (a bundle has what git tracks)%n",
          scriptArgument, Shell.ofProcess().path(run.resolveSibling("")));
    }
  }
}
