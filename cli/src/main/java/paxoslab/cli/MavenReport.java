package paxoslab.cli;

import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.commons.io.function.IORunnable;
import org.apache.commons.io.function.Uncheck;
import org.jspecify.annotations.Nullable;
import paxoslab.child.SandboxPolicy.Trust;
import paxoslab.cli.MavenOutput.Section;
import paxoslab.cli.common.CourseFile;
import paxoslab.cli.common.FileErrors;
import paxoslab.cli.common.GradedBase;
import paxoslab.cli.common.Terminal;
import paxoslab.cli.run.NextTopic;
import paxoslab.cli.run.ReplayText;
import paxoslab.config.ProjectRoot;
import paxoslab.course.rubric.Base;
import paxoslab.diagnose.Hints;
import paxoslab.lab.Labs;
import paxoslab.report.CodeLines;
import paxoslab.report.FailedTests;
import paxoslab.report.Grader;
import paxoslab.report.Grading;
import paxoslab.report.LastPoints;
import paxoslab.report.Palette;
import paxoslab.report.Report;
import paxoslab.report.ResultsFile;
import paxoslab.report.RunAgain;
import paxoslab.report.TestFailures;
import paxoslab.report.TraceFolder;
import paxoslab.report.WhyFile;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonResult;
import paxoslab.runner.jupiter.LabProperties;
import paxoslab.runner.jupiter.LessonListener;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionFinder;
import paxoslab.solution.SolutionName;
import paxoslab.store.Assignment;
import paxoslab.store.Part;
import paxoslab.trace.Header;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceReader;

/**
 * The report and files of {@code ./lab test} for tests that JUnit runs itself: in an IDE, in a
 * course's own project, or if {@code -Dtest} names their class.
 */
public final class MavenReport implements LessonListener {
  private static final Comparator<LessonResult> BY_STAGE =
      Comparator.<LessonResult>comparingInt(r -> r.lesson().stage())
          .thenComparing(r -> r.lesson().id());

  private final Path root = ProjectRoot.ofProcess();
  private final String replayed = System.getProperty("lab.trace", "");
  private final PrintStream out;
  private final TraceFolder traces = new TraceFolder(TraceFolder.of(root));
  private final List<LessonResult> results = new ArrayList<>();
  private final Set<List<String>> mistakes = new HashSet<>();

  /** The student's own tests have a separate report, so each report keeps a run of each bug. */
  private final Set<List<String>> ownMistakes = new HashSet<>();

  private final TestFailures failures =
      new TestFailures(MavenOutput.isUsed(), Terminal.ofProject()::adapt);

  /** By lesson that failed: its explanation, which needs the events of its runs. */
  private final Map<String, List<String>> why = new LinkedHashMap<>();

  /** The ids of the tests that didn't run because they need a file with forbidden code. */
  private final Set<String> rejectedTests = new HashSet<>();

  private final Set<String> quotedLabs = new HashSet<>();
  private final Map<String, String> textByFileName = new HashMap<>();

  private final CourseFile course;
  private final GradedTests gradedTests;
  private @Nullable Header header;

  /** The first file that could not be written. */
  private @Nullable IOException unwritten;

  /** Why there are fewer points than last time, if there are. */
  private String fell = "";

  private String topic = "";

  public MavenReport() {
    this(System.out);
  }

  MavenReport(PrintStream out) {
    this.out = out;
    gradedTests = Uncheck.apply(GradedTests::in, root);
    course = gradedTests.course();
  }

  @Override
  public Optional<LessonMethod> taught(LessonMethod lesson) {
    return course.grades(lesson)
        ? course.pointsOf(List.of(lesson)).counted().lessons().stream()
            .findFirst()
            .map(one ->
                gradedTests.contains(one)
                    ? one
                    : one.with(0, one.seeds(), one.partial(), one.bounds()))
        : Optional.of(lesson);
  }

  @Override
  public void finished(LessonResult result) {
    header = result.runs().get(0).trace().header();
    if (!replayed.isEmpty()) {
      results.add(result);
      return;
    }
    if (results.isEmpty() && gradedTests.contains(result.lesson())) {
      // An interrupted build must not leave the explanations of an earlier one behind.
      write(WhyFile.in(TraceFolder.of(root))::begin);
    }
    if (!result.lesson().topic().equals(topic)) {
      // Minutes may pass until the report, on a busy machine.
      topic = result.lesson().topic();
      out.println("running: " + result.lesson().topicTitle());
    }
    write(() -> traces.put(result, false));
    if (!result.passed()) {
      why.put(result.lesson().id(), report(header).steps(result));
    }
    results.add(
        Grader.withNewMistake(
            result, gradedTests.contains(result.lesson()) ? mistakes : ownMistakes));
  }

  @Override
  public void show(String text) {
    out.println(text);
  }

  @Override
  public String inUsersShell(String text) {
    return Terminal.ofProject().adapt(text);
  }

  @Override
  public String defaultSolution() {
    String solution = DefaultSolution.choose(Part.A, root);
    boolean needsDisk = System.getProperty("lab.part", "").equals(Part.D.name());
    return needsDisk && !solution.equals(DefaultSolution.STUB) ? SolutionFinder.DURABLE : solution;
  }

  @Override
  public boolean gradesOnReference(LessonMethod test) {
    Assignment lab = test.lab() == null ? Part.B : Assignment.of(test);
    return GradedBase.of(lab, course, root)
        .filter(graded -> graded.isHandedOut() && graded.base() == Base.REFERENCE)
        .isPresent();
  }

  @Override
  public Throwable failure(LessonResult result, Solution solution) {
    if (!solution.refusals().isEmpty()) {
      rejectedTests.add(result.lesson().id());
    }
    return failures.toException(result, solution, report(result.runs().get(0).trace().header()));
  }

  @Override
  public void allFinished() {
    Header played = header;
    if (played != null && replayed.isEmpty()) {
      printResults(played);
    } else if (played != null) {
      Uncheck.run(() -> print(Section.GRADE, replay(played)));
    }
    IOException trouble = unwritten;
    if (trouble != null) {
      throw new UncheckedIOException(FileErrors.describe(trouble), trouble);
    }
  }

  /** Writes a file of the report. If that fails the student still gets the report. */
  private void write(IORunnable file) {
    try {
      file.run();
    } catch (IOException e) {
      unwritten = unwritten == null ? e : unwritten;
    }
  }

  private void printResults(Header played) {
    if (rejectedTests.size() < results.size()) {
      // Report the part that ran. JUnit's failure lists the other part's forbidden code.
      results.removeIf(result -> rejectedTests.contains(result.lesson().id()));
    }
    results.sort(BY_STAGE);
    Report report = report(played);
    Grading own = grading(played, counted(false));
    Grading graded = grading(played, counted(true));
    if (MavenOutput.isUsed() && !own.results().isEmpty() && !own.refused()) {
      // OwnTestsReport adds one total for these and the unit tests.
      print(Section.OWN_TESTS, report.inFull(own));
    } else if (graded.results().isEmpty()) {
      print(Section.OWN_TESTS, report.text(own));
    } else if (!own.results().isEmpty() && !graded.refused()) {
      print(Section.OWN_TESTS, report.ownTests(own));
    }
    String edits =
        gradedTests.edited().editsRan(results.stream().map(LessonResult::lesson).toList());
    if (!edits.isEmpty()) {
      print(Section.OWN_TESTS, edits);
    }
    Path output = TraceFolder.of(root);
    if (graded.results().isEmpty()) {
      // Under Maven, the screen may end on the grading of CourseLessons.
      if (!MavenOutput.hasGrade(root)) {
        write(() -> WhyFile.in(output).write(report, own, why, false));
      }
      return;
    }
    ResultsFile file = new ResultsFile(root, traces::traceOf);
    write(() -> file.write(output.resolve("results.json"), graded));
    write(() -> WhyFile.in(output).write(report, graded, why, false));
    write(() -> FailedTests.in(output).update(graded));
    boolean usualSeeds =
        System.getProperty("lab.seeds", System.getProperty("lab.seed", "")).isBlank();
    if (usualSeeds) {
      write(() -> fell = new LastPoints(output.resolve("points.json")).update(graded));
    }
    Optional<NextTopic> next =
        MavenOutput.isUsed() && !graded.refused()
            ? NextTopic.of(graded.results(), course)
            : Optional.empty();
    String command = next.map(failing -> failing.mavenLine(root)).orElse("");
    print(Section.ofGrade(graded.allPassed()), "\n" + report.text(graded, fell) + command);
  }

  /** Those results that count in the course, or the others. */
  private List<LessonResult> counted(boolean graded) {
    return results.stream().filter(r -> gradedTests.contains(r.lesson()) == graded).toList();
  }

  private Grading grading(Header played, List<LessonResult> some) {
    return new Grading(
        solution(played),
        Objects.requireNonNull(played.solutionSha256(), "the replayed run has a digest"),
        some,
        /* notRun= */ 0,
        /* lacksSeeds= */ false,
        /* numbered= */ List.of(),
        LabProperties.fromSystem().options().inThisJvm().debugged(),
        course::unsafeLimit);
  }

  private void print(Section section, String text) {
    MavenOutput.add(root, section, text, out);
  }

  /** One recorded run earns no points, so there is no table. */
  private String replay(Header played) throws IOException {
    LessonResult result = results.get(0);
    Trace recorded = TraceReader.read(root.resolve(replayed)).trace();
    String same = ReplayText.of(recorded, result.runs().get(0).trace());
    return "\none recorded run was replayed: %s\n%s\n%s"
        .formatted(
            replayed, same, result.passed() ? "" : "\n" + report(played).failure(result) + "\n");
  }

  private Hints hints() {
    return Objects.requireNonNullElseGet(
        LabProperties.fromSystem().hints(),
        () -> course.hints(results.stream().map(LessonResult::lesson).toList()));
  }

  private Report report(Header played) {
    SolutionName name = SolutionName.parse(solution(played));
    // Maven runs tests in a module's directory, but people call it from the project's.
    RunAgain again =
        new RunAgain(root, root, name.servers(), name.base(), /* hasPeers= */ true, Trust.OWN);
    if (quotedLabs.add(played.lab())) {
      // If two labs have different files with the same name, the report quotes neither.
      Labs.sources(played.lab(), name.servers(), root)
          .quoted()
          .forEach((file, text) ->
              textByFileName.merge(
                  file, text, (first, second) -> first.equals(second) ? first : ""));
    }
    CodeLines code = new CodeLines(textByFileName);
    return new Report(Palette.PLAIN, again, traces::traceOf, hints(), code);
  }

  /** A trace from elsewhere may lack the name; a run of this JUnit run has it. */
  private static String solution(Header played) {
    return Objects.requireNonNull(played.solution(), "the replayed run has a name");
  }
}
