package paxoslab.cli.bundle;

import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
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
import paxoslab.cli.common.LabNames;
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
import paxoslab.solution.SourceScope;
import paxoslab.solution.Sources;
import paxoslab.store.Assignment;
import paxoslab.store.LabAssignment;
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
      "its last score and the tests that these sources have failed, or as untested.",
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
          "The lab or part to pack, and to grade with --test. Paxos: all its parts, which one zip holds; A: the peer; B: the store on top of it; AB: both; D: crash recovery;"
              + " or the name of a lab in the folder labs. Default: the parts or the lab that you have begun.")
  private @Nullable String lab;

  @Mixin private SandboxOption sandbox = new SandboxOption();

  private boolean hasOwnBase = true;

  /** The names of the labs and parts whose points {@code --test} has printed. */
  private final Set<String> gradedNow = new HashSet<>();

  @Override
  public Integer call() throws IOException {
    CourseFile course = CourseFile.ofProject(root());
    Set<Part> namedParts = namedParts();
    Assignment asked = namedParts.isEmpty() ? askedLab(course) : Part.A;
    Path file = out == null ? output().resolve(fileName(asked, course)) : zip(out);
    SubmissionArchive submission =
        switch (asked) {
          case Part _ -> submitPaxos(namedParts, file, course);
          case LabAssignment other -> submitLab(other, file, course);
        };
    out().println("sha256 " + DigestUtils.sha256Hex(submission.zip()));
    out().println("Hand in this file: " + rerunCommands(solution).name(file));
    return ExitStatus.PASSED;
  }

  private Assignment askedLab(CourseFile course) {
    return lab == null && course.hasSeparateSubmissions()
        ? begun(course)
        : course.resolveLab(lab, root());
  }

  private SubmissionArchive submitLab(LabAssignment packed, Path file, CourseFile course)
      throws IOException {
    SubmissionArchive submission = archive(packed, course);
    printWarnings(submission);
    if (submission.untouched()) {
      warnOfStub("the solution");
    }
    if (test) {
      printPoints(submission.solution(), packed, course);
    }
    write(submission, file);
    printGradedBase(packed, course);
    printKnownResults(packed, course);
    return submission;
  }

  private SubmissionArchive submitPaxos(Set<Part> namedParts, Path file, CourseFile course)
      throws IOException {
    SubmissionArchive submission = paxosArchive(namedParts, course);
    printWarnings(submission);
    Solution store = usableStore(submission, course);
    if (submission.untouched() && writesOwnPeer()) {
      warnOfStub("PaxosPeer.java");
    }
    submission
        .storeLacks()
        .ifPresent(lacking ->
            printNotice(
                "warning: %s is missing or still the stub, so part B earns nothing"
                    .formatted(lacking)));
    if (test) {
      for (Part part : namedParts.isEmpty() ? begunParts(submission, course) : namedParts) {
        Solution tested = part == Part.B ? store : submission.solution();
        if (tested != null && isVisible(part)) {
          printPoints(tested, part, course);
        }
      }
    }
    write(submission, file);
    if (!submission.storeUntouched() && isVisible(Part.B)) {
      printGradedBase(Part.B, course);
    }
    for (Assignment begun : course.begunLabs(solution, root())) {
      if (begun instanceof Part) {
        printKnownResults(begun, course);
      }
    }
    return submission;
  }

  /** The parts that {@code --test} grades unless the user names some. */
  private Set<Part> begunParts(SubmissionArchive submission, CourseFile course) {
    Set<Part> parts = EnumSet.of(Part.A);
    if (!writesOwnPeer() || !submission.storeUntouched()) {
      parts.add(Part.B);
    }
    if (course.listedLabs().contains(Part.D)
        && course.begunLabs(solution, root()).contains(Part.D)) {
      parts.add(Part.D);
    }
    return parts;
  }

  private boolean writesOwnPeer() {
    return isVisible(Part.A) || isVisible(Part.D);
  }

  private boolean isVisible(Part part) {
    return TaughtLabs.isVisible(part, root());
  }

  private void printWarnings(SubmissionArchive submission) {
    if (hasOwnBase) {
      submission.warnings().forEach(note -> printNotice("warning: " + note));
    }
  }

  private void warnOfStub(String stub) {
    printNotice("warning: " + stub + " is still the stub, so it earns nothing");
  }

  /** Writes the zip, and lists what it holds and omits. */
  private void write(SubmissionArchive submission, Path file) throws IOException {
    // The lab may replace a file that it wrote there itself.
    boolean replace = force || out == null;
    ZipFile.write(file, submission.zip(), replace);
    out().println(rerunCommands(solution).name(file) + ": " + size(submission.zip().length));
    submission.files().forEach((name, size) -> out().println("  in   " + name + ", " + size(size)));
    submission
        .leftOut()
        .forEach(left -> out().println((left.counts() ? "  note " : "  out  ") + left));
  }

  private void printGradedBase(Assignment packed, CourseFile course) {
    GradedBase.of(packed, course, root()).ifPresent(base -> out().println(base.describe(packed)));
  }

  /** Prints the last score, unless this command has just printed the points, and any failure. */
  private void printKnownResults(Assignment packed, CourseFile course) throws IOException {
    Sources sources = packed.sources(solution, hasOwnBase, root());
    KnownResults known = new KnownResults(packed, course.includedTests(packed), sources, root());
    print(gradedNow.contains(packed.name()) ? known.describeFailures() : known.describe());
  }

  /** Checks the parts that the user named, or else the peer, so that part A can be handed in. */
  private SubmissionArchive paxosArchive(Set<Part> namedParts, CourseFile course) {
    if (namedParts.equals(EnumSet.of(Part.B))) {
      return archive(Part.B, course);
    }
    SourceScope scope = SourceScope.of(namedParts.contains(Part.B), /* usesOwnBase= */ true);
    return SubmissionArchive.of(Part.A, solution, scope, root());
  }

  /** The solution for part B; null, after a warning, if the grader would reject it. */
  private @Nullable Solution usableStore(SubmissionArchive checked, CourseFile course) {
    if (checked.warnings().isEmpty() || !hasOwnBase) {
      return checked.solution();
    }
    try {
      return archive(Part.B, course).solution();
    } catch (SolutionException e) {
      if (isVisible(Part.B)) {
        printNotice("warning: the grader would reject this zip for part B; see ./lab test --lab B");
      }
      return null;
    }
  }

  /** The grader needs no usable base of the student's where the reference counts. */
  private SubmissionArchive archive(Assignment lab, CourseFile course) {
    try {
      return SubmissionArchive.of(lab, solution, SourceScope.SERVICE_AND_CONSENSUS, root());
    } catch (SolutionException e) {
      GradedBase base = GradedBase.of(lab, course, root()).orElse(null);
      if (base == null || base.base() == Base.OWN) {
        throw e;
      }
      SubmissionArchive alone = SubmissionArchive.withoutBase(lab, solution, root());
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
        begun.stream().map(lab -> lab instanceof Part ? Part.A : lab).distinct().toList();
    if (zips.size() > 1) {
      List<String> names = zips.stream().map(SubmitCommand::nameOfZip).toList();
      throw new UserError(
          "you have begun several labs: %s; name the one to hand in, such as --lab %s"
              .formatted(String.join(", ", names), names.getLast()));
    }
    return zips.isEmpty() ? course.labs().get(0) : zips.get(0);
  }

  /** The first lab of a course has the usual name; those after it have names of their own. */
  private static String fileName(Assignment packed, CourseFile course) {
    Assignment first = course.labs().get(0);
    boolean isOnly = course.listedLabs().size() < 2;
    return isOnly || packed.sharesSolutionWith(first)
        ? USUAL
        : USUAL.replace(".zip", "-" + nameOfZip(packed).toLowerCase(Locale.ROOT) + ".zip");
  }

  private static String nameOfZip(Assignment packed) {
    return packed instanceof Part ? LabNames.PAXOS : packed.name();
  }

  /** The parts of Paxos that the user named; none in a course without Paxos. */
  private Set<Part> namedParts() {
    if (lab == null || LabNames.isPaxos(lab, root()) || !(isVisible(Part.A) || isVisible(Part.B))) {
      return Set.of();
    }
    return switch (LabNames.canonical(lab, root()).toUpperCase(Locale.ROOT)) {
      case "A" -> EnumSet.of(Part.A);
      case "B" -> EnumSet.of(Part.B);
      case "AB" -> EnumSet.of(Part.A, Part.B);
      case "D" -> EnumSet.of(Part.D);
      default -> Set.of();
    };
  }

  /** Grades as the course does: its tests and points, on each base that may count. */
  private void printPoints(Solution submission, Assignment graded, CourseFile course)
      throws IOException {
    String name = graded.capitalizedLabel();
    GradedBase base =
        GradedBase.of(graded, course, root())
            .filter(one -> one.base() != Base.OWN && one.isTaught())
            .orElse(null);
    if (base == null) {
      printPoints(submission, graded, course, name);
      return;
    }
    if (base.isHandedOut()) {
      Solution reference = graded.compileBase(InstalledLab.REFERENCE, root());
      Solution alone =
          switch (graded) {
            case Part _ -> submission;
            case LabAssignment _ ->
                SubmissionArchive.withoutBase(graded, solution, root()).solution();
          };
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
