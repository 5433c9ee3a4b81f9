package paxoslab.visualizer.wording;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import paxoslab.config.ProjectRoot;
import paxoslab.faults.FaultFile;
import paxoslab.faults.FaultTrial;
import paxoslab.lab.Labs;
import paxoslab.report.Grader;
import paxoslab.report.Grading;
import paxoslab.report.GradingListener;
import paxoslab.report.Palette;
import paxoslab.report.Report;
import paxoslab.report.RunAgain;
import paxoslab.runner.LessonResult;
import paxoslab.runner.RunOptions;
import paxoslab.solution.Solution;
import paxoslab.store.Assignment;
import paxoslab.trace.Finding;
import paxoslab.trace.Summary;
import paxoslab.trace.Trace;
import paxoslab.visualizer.drawing.Diagram;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.playback.Findings;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.narration.Captions;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.narration.Milestone;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.selection.EventSelection;
import paxoslab.visualizer.playback.source.EventLines;

/**
 * What the product decides about a run, without its words. The test calls this class in both class
 * loaders, so it takes and returns only types of the JDK.
 */
public final class Decisions {
  private static final Path ROOT = ProjectRoot.ofProcess();
  private static final DrawingOptions FRAME = new DrawingOptions(1280, 560, Theme.DARK, 1);

  /** An indented line of a report that has columns, or names a line of code. */
  private static final Pattern ROW = Pattern.compile(" +(\\S.*  .*|\\S+\\.java:\\d+)");

  /** The key of the one entry that has words, to show that they differ. */
  static final String HEADLINE = "headline";

  private final Map<String, String> all = new TreeMap<>();

  private Decisions() {}

  /**
   * The points, the grouping and the diagrams of a seeded bug.
   *
   * @param tests their ids, separated by spaces
   */
  public static Map<String, String> ofBug(String lab, String fault, String tests) {
    Assignment assignment = Assignment.of(lab, ROOT);
    Labs.tryLoad(assignment.recordedName(), ROOT);
    FaultTrial trial = new FaultTrial(assignment.referenceInStudentPackage(ROOT), List.of());
    Path faults = assignment.seededBugFolder(ROOT);
    Solution broken = trial.broken(FaultFile.read(faults.resolve(fault + ".fault")));
    List<String> ids = List.of(tests.split(" "));
    Grading grading =
        new Grader(broken, RunOptions.defaults())
            .grade(
                assignment.lessons().stream().filter(test -> ids.contains(test.id())).toList(),
                GradingListener.SILENT);

    Decisions decisions = new Decisions();
    decisions.all.put("points", grading.earned() + " of " + grading.points());
    Report report =
        new Report(Palette.PLAIN, new RunAgain(ROOT, ROOT, fault), _ -> Optional.empty());
    // Without their letters, a report's rows still show its bugs, their tests, points and lines.
    Stream<String> rows = report.text(grading).lines().filter(ROW.asMatchPredicate());
    decisions.all.put("report", rows.collect(Collectors.joining("\n")).replaceAll("[A-Za-z]", "x"));
    // The grader keeps the events only of the runs that its report shows.
    for (LessonResult result : grading.results()) {
      result
          .told()
          .filter(run -> run.failure().isPresent() && !run.events().isEmpty())
          .ifPresent(run -> decisions.addDiagrams(result.lesson().id(), new Timeline(run)));
    }
    return decisions.all;
  }

  /** The diagrams of a saved run; the sentences in its violations may be scrambled too. */
  public static Map<String, String> ofFile(Path file, Boolean scrambled) throws IOException {
    Labs.tryLoad(TraceFile.header(file).lab(), ROOT);
    Trace run = TraceFile.open(file).trace();
    List<Finding> findings =
        run.findings().stream().map(one -> scrambled ? scramble(one) : one).toList();
    Decisions decisions = new Decisions();
    decisions.addDiagrams(
        "run", new Timeline(new Trace(run.header(), run.choices(), run.events(), findings)));
    return decisions.all;
  }

  private static Finding scramble(Finding finding) {
    UnaryOperator<String> words = text -> ScramblingClassLoader.scramble(text, 0);
    UnaryOperator<List<Finding.Step>> steps =
        some ->
            some.stream()
                .map(s ->
                    new Finding.Step(
                        s.event(),
                        words.apply(s.text()),
                        words.apply(s.label()),
                        s.blamed(),
                        s.clue(),
                        s.line()))
                .toList();
    Summary parts = finding.summary();
    return finding
        .saying(words.apply(finding.text()), steps.apply(finding.steps()))
        .with(finding.facts())
        .with(
            new Summary(
                words.apply(parts.headline()),
                words.apply(parts.brief()),
                words.apply(parts.symptom()),
                parts.asides(),
                steps.apply(parts.captions())));
  }

  private void addDiagrams(String name, Timeline run) {
    EventSelection selection = EventSelection.of(run);
    all.put(name + " all events", selection.forWholeRun().toString());
    all.put(
        name + " milestones",
        Protocol.of(run).milestones(0).stream().map(Milestone::index).toList().toString());
    int end = run.size() - 1;
    all.put(HEADLINE, new Captions(run).at(end / 2) + new Captions(run).at(end));
    for (Finding finding : Findings.mainViolation(run.trace()).stream().toList()) {
      end = run.eventOf(finding);
      all.merge(HEADLINE, Evidence.of(finding, run).verdict(), String::concat);
      all.put(name + " proof", end + " " + selection.forViolation(finding));
      Evidence proof = Evidence.of(finding, run);
      all.put(name + " cards", proof.events() + " " + new TreeMap<>(proof.numbers()));
      all.put(name + " line", finding.line() + " at " + new EventLines(run).blamedEvent(finding));
    }
    // With a constant width, words of another length can't move anything.
    Diagram diagram = new Diagram(run, (_, font) -> 2 * font.size());
    for (boolean proof : new boolean[] {true, false}) {
      List<Mark> marks =
          diagram
              .layOut(FRAME, end, proof ? Content.Run.PROOF : Content.Run.WHOLE)
              .drawing()
              .marks();
      Stream<String> shapes =
          marks.stream()
              .map(mark ->
                  mark instanceof Mark.Words words ? words.left().toString() : mark.toString());
      all.put(
          name + (proof ? " proof's" : " run's") + " shapes",
          shapes.collect(Collectors.joining("\n")));
    }
  }
}
