package paxoslab.cli.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.commons.lang3.StringUtils;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.common.ExitStatus;
import paxoslab.cli.common.LabCommand;
import paxoslab.cli.common.Progress;
import paxoslab.cli.common.UserError;
import paxoslab.diagnose.Hints;
import paxoslab.faults.DemoBug;
import paxoslab.faults.FaultFile;
import paxoslab.faults.FaultTrial;
import paxoslab.graded.GradedSuite;
import paxoslab.host.CarrierPool;
import paxoslab.report.CodeLines;
import paxoslab.report.Grader;
import paxoslab.report.Grading;
import paxoslab.report.Report;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonResult;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.RunOptions;
import paxoslab.runner.SeedRun;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionFinder;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceWriter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "demo",
    description = "Grade a correct Paxos peer, then a buggy one.",
    footer = {
      "",
      "Examples:",
      "  ./lab demo",
      "  ./lab demo --no-window       write diagrams instead of opening the visualizer",
      "",
      "Writes two traces and the buggy peer to target/lab/demo."
    })
public final class DemoCommand extends LabCommand {
  private Path directory = Path.of("");

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = "The directory for the traces and diagrams; default: target/lab/demo.")
  private @Nullable Path out;

  @Option(names = "--no-window", description = "Write diagrams instead of opening the visualizer.")
  private boolean noWindow;

  @Override
  public Integer call() throws IOException {
    directory = out == null ? output().resolve("demo") : file(out);
    FaultsCommand.sources(root());
    Solution reference = SolutionFinder.find("reference", root());
    showCorrect(reference);
    LessonResult failed = showMistake();
    return compare(reference, failed);
  }

  private void showCorrect(Solution reference) {
    heading("1", "A correct peer: the reference solution runs every test.");
    Grading grading = grade(reference, GradedSuite.lessons());
    Report report = new Report(palette(), rerunCommands("reference"), lesson -> Optional.empty());
    print(report.table(grading));
  }

  private LessonResult showMistake() throws IOException {
    Path root = root();
    FaultTrial trial = FaultTrial.of(FaultsCommand.sources(root), GradedSuite.lessons());
    DemoBug demo = DemoBug.read(FaultsCommand.catalogue(root));
    FaultFile fault = demo.fault();
    heading("2", "A peer with a bug: " + StringUtils.uncapitalize(fault.title()) + ".");
    print(change(fault));
    CodeLines code = new CodeLines(fault.apply(trial.sources()));
    // Outside the output folder, the peer would count as somebody else's code.
    Path folder =
        FaultsCommand.write(output().resolve("demo").resolve(DemoBug.FOLDER), code.files());
    String broken = rerunCommands("").name(folder);
    LessonResult failed =
        firstFailure(SolutionFinder.find(broken, root), demo.order(GradedSuite.lessons()));
    Files.createDirectories(directory);
    TraceWriter.write(wrong(), failed.told().orElseThrow());
    Report why =
        new Report(
            palette(), rerunCommands(broken), lesson -> Optional.of(wrong()), Hints.FULL, code);
    print("\nThe tests find it, and the report explains it:\n\n" + why.failure(failed));
    return failed;
  }

  private int compare(Solution reference, LessonResult failed) throws IOException {
    heading("3", "The same test with the correct peer, and with this one.");
    SeedRun wrong = failed.firstFailure().orElseThrow();
    TraceWriter.write(right(), play(reference, failed.lesson(), wrong.seed()));
    int at = failed.told().flatMap(Trace::failure).map(Finding::at).orElseThrow();
    print("\n  " + rerunCommands("").watch(surroundings().named(right()), TraceEvent.NONE) + "\n");
    print("  " + rerunCommands("").watch(surroundings().named(wrong()), at) + "\n");
    return show(at);
  }

  private Path right() {
    return directory.resolve("right.jsonl");
  }

  private Path wrong() {
    return directory.resolve("wrong.jsonl");
  }

  private Grading grade(Solution solution, List<LessonMethod> lessons) {
    try (Progress progress = progress()) {
      return new Grader(solution, RunOptions.defaults()).grade(lessons, progress);
    }
  }

  private LessonResult firstFailure(Solution broken, List<LessonMethod> tests) {
    for (LessonMethod lesson : tests) {
      LessonResult result = grade(broken, List.of(lesson)).results().get(0);
      if (!result.passed()) {
        return result;
      }
    }
    throw new UserError("no test detects this bug; \"./lab faults\" shows more");
  }

  private static Trace play(Solution reference, LessonMethod lesson, long seed) {
    try (CarrierPool pool = new CarrierPool()) {
      return new LessonRunner(reference, pool).run(lesson, seed).trace();
    }
  }

  /** The fault's change, as a diff. */
  private String change(FaultFile fault) {
    StringBuilder text = new StringBuilder();
    for (FaultFile.Edit edit : fault.edits()) {
      text.append("\n  ").append(palette().faint(edit.file())).append('\n');
      edit.find().lines().forEach(l -> text.append(palette().bad("  - " + l)).append('\n'));
      edit.replace().lines().forEach(l -> text.append(palette().good("  + " + l)).append('\n'));
    }
    return text.toString();
  }

  private int show(int at) {
    if (!noWindow && surroundings().hasScreen() && rootCommand().hasCommand("view")) {
      print("\nThe visualizer shows the second run, at the violation.\n");
      return rootCommand().run("view", wrong().toString(), "--at", String.valueOf(at));
    } else if (!rootCommand().hasCommand("export")) {
      print("\nThere is no visualizer in this build, so there are no diagrams.\n");
      return ExitStatus.PASSED;
    }
    print("\n");
    int status = export(right());
    return Math.max(status, export(wrong(), "--at", String.valueOf(at)));
  }

  private int export(Path trace, String... options) {
    String file = rerunCommands("").name(trace);
    List<String> words = new ArrayList<>(List.of("export", file, "--to"));
    words.add(file.replaceFirst("\\.jsonl$", ".png"));
    words.addAll(List.of(options));
    return rootCommand().run(words.toArray(String[]::new));
  }

  private void heading(String number, String text) {
    print("\n" + palette().strong(number + "  " + text) + "\n");
  }
}
