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
import paxoslab.cli.common.UserError;
import paxoslab.report.Shell;
import paxoslab.trace.Trace;
import paxoslab.visualizer.gallery.Script.Stop;
import paxoslab.visualizer.gallery.ScriptedRuns.Written;
import paxoslab.visualizer.playback.file.Note;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code lab gallery}: records the gallery's runs again, or adds one. */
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
  private final Path root;

  @Spec private CommandSpec spec;

  @Option(
      names = "--add",
      paramLabel = "RUN",
      description =
          "Add this run to the gallery: a trace, a page (.html) that was exported, or a run of the"
              + " test with this id.")
  private @Nullable String added;

  @Option(
      names = "--fault",
      paramLabel = "NAME",
      description =
          "Run the test on servers with this seeded bug; \"./lab faults --list\" names them.")
  private String fault = "";

  @Option(names = "--title", paramLabel = "TEXT", description = "The title of the run to add.")
  private String title = "";

  @ArgGroup(exclusive = false, multiplicity = "0..*")
  private List<StopOptions> stopOptions = new ArrayList<>();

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
    if (added == null && !(stopOptions.isEmpty() && (title + fault).isEmpty())) {
      throw new UserError("these options describe a run to add; name it with --add");
    } else if (added != null && title.isBlank()) {
      throw new UserError("give the run a title: --title \"A forgotten promise\"");
    } else if (added != null && Files.exists(Path.of(added))) {
      return add(Path.of(added), out);
    }
    if (!Recorder.isPossible(root)) {
      throw new UserError("there is no reference solution here; only the staff's tree has it");
    }
    if (!Files.isWritable(root.resolve(Exhibit.FOLDER))) {
      throw new UserError("%s can't be written to; use a checkout".formatted(Exhibit.FOLDER));
    }
    PrintWriter err = spec.commandLine().getErr();
    try (Progress progress = new Progress(err, System.console() != null)) {
      ScriptedRuns scripted = new ScriptedRuns(root, progress::now);
      if (added != null) {
        return add(scripted, added, out);
      }
      for (Exhibit exhibit : Exhibit.ALL) {
        Path file = root.resolve(Exhibit.FOLDER).resolve(exhibit.name() + ".jsonl");
        Trace run = new Recorder(root).record(exhibit, file);
        GalleryFolders.write(file, run);
        report(file, run, out);
      }
      List<String> failed = new ArrayList<>();
      scripted.recordAll(
          written -> report(written.file(), written.moments().trace(), out), failed::add);
      progress.now("recording the what-ifs");
      int lectures = new WhatIfRecorder(root, failed::add).recordAll();
      progress.clear();
      out.printf("recorded the what-ifs of %d lectures%n", lectures);
      failed.forEach(why -> err.println("lab gallery: " + why));
      return failed.isEmpty() ? 0 : 1;
    } catch (IOException e) {
      throw new UserError("can't write the runs (" + e + ")");
    }
  }

  private void report(Path file, Trace run, PrintWriter out) {
    out.printf("%-50s %4d events%n", root.relativize(file), run.events().size());
  }

  /** Adds a run of a test. */
  private int add(ScriptedRuns scripted, String lesson, PrintWriter out) throws IOException {
    Written written = scripted.add(new Script(lesson, fault, title.strip(), stops()));
    ScriptMatch moments = written.moments();
    out.println("seed      " + moments.trace().header().seed());
    for (int event : moments.notes().keySet()) {
      out.printf("event %-3d %s%n", event, moments.sentence(event));
    }
    Path script = root.relativize(written.script());
    out.println("change it " + script + ", then ./lab gallery");
    return report(written.file(), Shell.ofProcess().path(script) + " ", out);
  }

  /**
   * The lecture's stops. There is always a last one, which is at the violation if a bug is seeded.
   */
  private List<Stop> stops() {
    List<Stop> stops = new ArrayList<>();
    List<String> event = new ArrayList<>();
    for (StopOptions one : stopOptions) {
      if (one.ask.isBlank() && !one.answer.isBlank()) {
        throw new UserError("--answer \"%s\" has no question; add --ask".formatted(one.answer));
      }
      if (!one.show.isBlank()) {
        event.add(one.show);
      }
      if (!(one.text + one.ask).isBlank()) {
        Note note = new Note(one.text, one.ask, List.of(), 0, one.answer);
        stops.add(new Stop(event, note, List.of()));
        event = new ArrayList<>();
      }
    }
    if (stops.isEmpty() || !event.isEmpty()) {
      stops.add(new Stop(event, new Note(""), List.of()));
    }
    if (!fault.isEmpty() && !stops.get(stops.size() - 1).event().isEmpty()) {
      stops.add(new Stop(List.of(), new Note(""), List.of()));
    }
    return stops;
  }

  /** Adds a recorded run. */
  private int add(Path trace, PrintWriter out) throws IOException {
    StopOptions all = stopOptions.isEmpty() ? new StopOptions() : stopOptions.get(0);
    if (stopOptions.size() > 1 || !(fault + all.show + all.answer).isEmpty()) {
      throw new UserError(
          "--show, --answer and --fault are for tests; write notes on this run in the visualizer, with M");
    }
    PrintWriter err = spec.commandLine().getErr();
    Path added =
        new CourseGallery(root, line -> err.println("lab gallery: " + line))
            .add(trace, title.strip(), all.text.strip(), all.ask.strip());
    return report(added, "", out);
  }

  private int report(Path added, String script, PrintWriter out) {
    Path run = root.relativize(added);
    out.println("added     " + run);
    out.println("show it   ./lab view " + Shell.ofProcess().path(run) + " --present");
    if (Files.exists(root.resolve(".git"))) {
      out.printf(
          "share it  git add %s%s   (a bundle has what git tracks)%n",
          script, Shell.ofProcess().path(run.resolveSibling("")));
    }
    return 0;
  }
}
