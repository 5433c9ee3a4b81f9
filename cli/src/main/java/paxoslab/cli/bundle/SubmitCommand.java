package paxoslab.cli.bundle;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.commons.codec.digest.DigestUtils;
import org.jspecify.annotations.Nullable;
import paxoslab.bundle.SubmissionArchive;
import paxoslab.bundle.ZipFile;
import paxoslab.child.Placement;
import paxoslab.cli.common.CourseFile;
import paxoslab.cli.common.ExitStatus;
import paxoslab.cli.common.GradedBase;
import paxoslab.cli.common.LastScores;
import paxoslab.cli.common.Progress;
import paxoslab.cli.common.SandboxOption;
import paxoslab.cli.common.TaughtLabs;
import paxoslab.cli.common.UserError;
import paxoslab.course.rubric.Base;
import paxoslab.host.HostFactory;
import paxoslab.lab.InstalledLab;
import paxoslab.report.Grader;
import paxoslab.report.Grading;
import paxoslab.report.Report;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.RunOptions;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionException;
import paxoslab.solution.SolutionFinder;
import paxoslab.solution.SourceScope;
import paxoslab.solution.Sources;
import paxoslab.store.Assignment;
import paxoslab.store.Part;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "submit",
    description = "Check your solution as the grader will, and pack it.",
    footer = {
      "",
      "Examples:",
      "  ./lab submit                     write target/lab/submission.zip",
      "  ./lab submit --test              grade it first and print the score",
      "  ./lab submit --test --part B     the same, but grade only part B",
      "  ./lab submit --lab counter       pack your solution to this lab",
      "  ./lab submit --out ada.zip       choose the file's name",
      "",
      "The archive holds the sources of the lab's package: the classes that you were",
      "given, and any that you added; at most 200 files and 2 MB.",
      "The same sources always give the same bytes. Each packed part is listed with",
      "its last score, or as untested since the last edit.",
      "Exit status: 0 packed (whatever the score), 2 the grader would reject it, or",
      "the command could not run."
    })
public final class SubmitCommand extends ZipCommand {
  /** The file of a course's first lab, in the lab's folder for results. */
  private static final String USUAL = "submission.zip";

  @Option(
      names = "--solution",
      paramLabel = "DIR",
      description = "A directory or archive with your sources; default: lab-skeleton's.")
  private String solution = "skeleton";

  @Option(
      names = "--out",
      paramLabel = "FILE.zip",
      description =
          "Default: target/lab/submission.zip; the later labs of a course add their name.")
  private @Nullable Path out;

  @Option(names = "--test", description = "Grade it first and print the score.")
  private boolean test;

  @Option(
      names = {"--lab", "--part"},
      paramLabel = "LAB",
      description =
          "The lab or part to pack, and to grade with --test. One zip holds all parts of Paxos. A: the peer; B: the store on top of it; AB: both; D: crash recovery;"
              + " or the name of a lab in the folder labs. Default: the parts or the lab that you have begun.")
  private @Nullable String lab;

  @Mixin private SandboxOption sandbox = new SandboxOption();

  private boolean hasOwnBase = true;

  /** The names of the labs and parts whose points {@code --test} has printed. */
  private final Set<String> gradedNow = new HashSet<>();

  private enum Parts {
    A,
    B,
    AB,
    D
  }

  @Override
  public Integer call() throws IOException {
    CourseFile course = CourseFile.ofProject(root());
    boolean paxos = TaughtLabs.isVisible(Part.A, root()) || TaughtLabs.isVisible(Part.B, root());
    Parts part = paxos ? parts() : null;
    // In a course with other labs, the part also says that Paxos is to be packed.
    if (part != null && !test && !course.hasSeparateSubmissions()) {
      throw new UserError("--part selects the tests that --test runs; add --test");
    }
    Assignment asked =
        part != null
            ? Assignment.of(Part.A)
            : lab == null && course.hasSeparateSubmissions()
                ? begun(course)
                : course.resolveLab(lab, root());
    Assignment other = asked.part() == null ? asked : null;
    // The lab may replace a file that it wrote there itself.
    boolean replace = force || out == null;
    Path file = out == null ? output().resolve(fileName(asked, course)) : zip(out);
    SubmissionArchive submission =
        other == null ? paxosArchive(part, course) : archive(other, course);
    if (hasOwnBase) {
      submission.warnings().forEach(note -> printNotice("warning: " + note));
    }
    Solution store = other == null ? usableStore(submission, course) : null;
    boolean ownPeer =
        other != null
            || TaughtLabs.isVisible(Part.A, root())
            || TaughtLabs.isVisible(Part.D, root());
    if (submission.untouched() && ownPeer) {
      String stub = other == null ? "PaxosPeer.java" : "the solution";
      printNotice("warning: " + stub + " is still the stub, so it earns nothing");
    }
    submission
        .storeLacks()
        .ifPresent(lacking ->
            printNotice(
                "warning: %s is missing or still the stub, so part B earns nothing"
                    .formatted(lacking)));
    if (test && other != null) {
      printPoints(submission.solution(), other, course);
    } else if (test) {
      Parts graded =
          part != null ? part : ownPeer && submission.storeUntouched() ? Parts.A : Parts.AB;
      boolean withD =
          part == null
              && course.listedLabs().contains(Assignment.of(Part.D))
              && course.begunLabs(solution, root()).contains(Assignment.of(Part.D));
      for (Part each : Part.values()) {
        boolean wanted = graded.name().contains(each.name()) || (withD && each == Part.D);
        Solution tested = each == Part.B ? store : submission.solution();
        if (wanted && tested != null && TaughtLabs.isVisible(each, root())) {
          printPoints(tested, Assignment.of(each), course);
        }
      }
    }
    ZipFile.write(file, submission.zip(), replace);
    out().println(rerunCommands(solution).name(file) + ": " + size(submission.zip().length));
    submission.files().forEach((name, size) -> out().println("  in   " + name + ", " + size(size)));
    submission
        .leftOut()
        .forEach(left -> out().println((left.counts() ? "  note " : "  out  ") + left));
    Assignment onBase = other != null ? other : Assignment.of(Part.B);
    if (other != null || (!submission.storeUntouched() && TaughtLabs.isVisible(Part.B, root()))) {
      GradedBase.of(onBase, course, root()).ifPresent(base -> out().println(base.describe(onBase)));
    }
    printLastScores(other, course);
    out().println("sha256 " + DigestUtils.sha256Hex(submission.zip()));
    out().println("Hand in this file: " + rerunCommands(solution).name(file));
    return ExitStatus.PASSED;
  }

  /** Prints the last score of each packed part that this command hasn't just graded. */
  private void printLastScores(@Nullable Assignment other, CourseFile course) throws IOException {
    List<Assignment> packed =
        other != null
            ? List.of(other)
            : course.begunLabs(solution, root()).stream()
                .filter(begun -> begun.part() != null)
                .toList();
    for (Assignment each : packed) {
      if (!gradedNow.contains(each.name())) {
        out().println(title(each) + ": " + describeLastScore(each, course));
      }
    }
  }

  private String describeLastScore(Assignment packed, CourseFile course) throws IOException {
    Sources sources = packed.sources(solution, hasOwnBase, root());
    int points = course.includedTests(packed).stream().mapToInt(LessonMethod::points).sum();
    return LastScores.in(output())
        .get(packed.name())
        .filter(last ->
            last.points() == points && SolutionFinder.wereIn(sources, last.sha256(), root()))
        .map(last ->
            "%d / %d when last tested, %d of %d tests passed"
                .formatted(last.earned(), points, last.passed(), last.tests()))
        .orElse("untested since the last edit; ./lab test --lab " + packed.name() + " grades it");
  }

  private static String title(Assignment lab) {
    return (lab.part() == null ? "Lab " : "Part ") + lab.name();
  }

  /** Checks the parts that the user named, or else the peer, so that part A can be handed in. */
  private SubmissionArchive paxosArchive(@Nullable Parts part, CourseFile course) {
    if (part == Parts.B) {
      return archive(Assignment.of(Part.B), course);
    }
    SourceScope scope = SourceScope.of(part == Parts.AB, /* usesOwnBase= */ true);
    return SubmissionArchive.of("", solution, scope, root());
  }

  /** The solution for part B; null, after a warning, if the grader would reject it. */
  private @Nullable Solution usableStore(SubmissionArchive checked, CourseFile course) {
    if (checked.warnings().isEmpty() || !hasOwnBase) {
      return checked.solution();
    }
    try {
      return archive(Assignment.of(Part.B), course).solution();
    } catch (SolutionException e) {
      if (TaughtLabs.isVisible(Part.B, root())) {
        printNotice("warning: the grader would reject this zip for part B; see ./lab test --lab B");
      }
      return null;
    }
  }

  /** The grader needs no usable base of the student's where the reference counts. */
  private SubmissionArchive archive(Assignment lab, CourseFile course) {
    try {
      String name = lab.lab() == null ? "" : lab.name();
      return SubmissionArchive.of(name, solution, SourceScope.SERVICE_AND_CONSENSUS, root());
    } catch (SolutionException e) {
      GradedBase base = GradedBase.of(lab, course, root()).orElse(null);
      if (base == null || base.base() == Base.OWN) {
        throw e;
      }
      SubmissionArchive alone =
          lab.lab() == null
              ? SubmissionArchive.of("", solution, SourceScope.SERVICE, root())
              : SubmissionArchive.withoutBase(lab.lab(), solution, root());
      printNotice(
          "warning: your %s is left out, because it can't be used: %s"
              .formatted(base.protocol(), e.getMessage()));
      hasOwnBase = false;
      return alone;
    }
  }

  /**
   * The only lab of a course that is more than stubs, or its first if all are stubs. Of several,
   * only the student knows which one is due.
   */
  private Assignment begun(CourseFile course) {
    List<Assignment> begun = course.begunLabs(solution, root());
    // All parts of Paxos go into one zip.
    List<Assignment> zips =
        begun.stream()
            .map(one -> one.part() == null ? one : Assignment.of(Part.A))
            .distinct()
            .toList();
    if (zips.size() > 1) {
      List<String> names =
          zips.stream().map(lab -> lab.part() == null ? lab.name() : "Paxos").toList();
      throw new UserError(
          "you have begun several labs: %s; name the one to hand in, such as --lab %s"
              .formatted(String.join(", ", names), begun.get(begun.size() - 1).name()));
    }
    return zips.isEmpty() ? course.labs().get(0) : zips.get(0);
  }

  /** The first lab of a course has the usual name; those after it have names of their own. */
  private static String fileName(Assignment packed, CourseFile course) {
    Assignment first = course.labs().get(0);
    boolean ofPaxos = packed.part() != null && first.part() != null;
    boolean isOnly = course.listedLabs().size() < 2;
    return isOnly || ofPaxos || packed.name().equals(first.name())
        ? USUAL
        : USUAL.replace(".zip", "-" + packed.name() + ".zip");
  }

  /** The parts of Paxos that the user named; null if none. */
  private @Nullable Parts parts() {
    for (Parts each : Parts.values()) {
      if (each.name().equalsIgnoreCase(lab)) {
        return each;
      }
    }
    return null;
  }

  /** Grades as the course does: its tests and points, on each base that may count. */
  private void printPoints(Solution submission, Assignment graded, CourseFile course)
      throws IOException {
    String name = title(graded);
    GradedBase base =
        GradedBase.of(graded, course, root())
            .filter(one -> one.base() != Base.OWN && one.isTaught())
            .orElse(null);
    if (base == null) {
      printPoints(submission, graded, course, name);
      return;
    }
    if (base.isHandedOut()) {
      Solution reference = Assignment.compilePeers(InstalledLab.REFERENCE, graded.lab(), root());
      Solution alone =
          graded.lab() == null
              ? submission
              : SubmissionArchive.withoutBase(graded.lab(), solution, root()).solution();
      printPoints(
          alone.onPeersOf(reference),
          graded,
          course,
          name + " on the reference " + base.protocol());
    }
    if (hasOwnBase && (base.base() == Base.BETTER || !base.isHandedOut())) {
      printPoints(submission, graded, course, name + " on your " + base.protocol());
    }
  }

  private void printPoints(Solution submission, Assignment graded, CourseFile course, String name)
      throws IOException {
    List<LessonMethod> lessons = course.includedTests(graded);
    String total;
    Placement placement = sandbox.policy(root()).place(solution, /* base= */ null);
    try (HostFactory hosts = placement.hosts(submission);
        Progress progress = progress()) {
      Grading grading =
          new Grader(submission, RunOptions.defaults(), hosts)
              .score(lessons, progress)
              .withUnsafeLimits(course::unsafeLimit);
      if (!lessons.isEmpty()) {
        LastScores.in(output()).put(graded.name(), grading);
      }
      gradedNow.add(graded.name());
      total =
          new Report(palette(), rerunCommands(solution), lesson -> Optional.empty())
              .total(name, grading);
    }
    out().println(total.strip());
  }
}
