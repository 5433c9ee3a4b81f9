package paxoslab.cli.grade;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.common.ExitStatus;
import paxoslab.cli.common.Surroundings;
import paxoslab.cli.common.UserError;
import paxoslab.course.DownloadEntry;
import paxoslab.course.grading.RoundListener;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.people.RosterFile;
import paxoslab.course.people.SavedWorksheets;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.scores.ScoreComparison;
import paxoslab.course.versions.InspectedSubmission;
import paxoslab.course.versions.RecordingNotice;
import paxoslab.course.versions.SubmissionId;
import paxoslab.gradebook.CourseBook;
import paxoslab.gradebook.CourseTotal;
import paxoslab.gradebook.Gradebook;
import paxoslab.pipeline.Course;
import paxoslab.pipeline.CourseLab;
import paxoslab.pipeline.LabGrades;
import paxoslab.pipeline.MissingResults;
import paxoslab.pipeline.PipelineListener;
import paxoslab.report.Shell;

/**
 * Prints the progress and outcome of {@code ./lab grade} as the pipeline reports them, and
 * determines the exit status. The status is a failure once anything needs the staff's attention,
 * such as an unreadable submission or a missing shard.
 *
 * <p>Short messages are composed here, and longer sections by classes such as {@link GradeReport}.
 * A <i>part</i> is a results folder that is being merged, usually that of one shard of the class. A
 * course {@linkplain Course#hasTotal has a total} if each lab has its own results subfolder.
 */
final class GradeConsole implements PipelineListener {
  /** A table with at least this many unrecognized columns may be an edited Moodle worksheet. */
  private static final int MIN_UNUSED_WORKSHEET_COLUMNS = 4;

  private final Surroundings surroundings;
  private final Course course;

  /** The number of submissions that are graded in parallel. */
  private final int jobs;

  /** True if the command grades only a share of the submissions, with {@code --shard}. */
  private final boolean isShard;

  /** Collects the grades that fell; the command prints them last. */
  private final LoweredGrades lowered;

  /** The scores in the folder that {@code --compare} names, by lab key. */
  private final Map<String, ScoreComparison.Baseline> oldScoresByLab = new HashMap<>();

  /** Descriptions of the sandboxes that were used, to be printed once below the course's table. */
  private final Set<String> sandboxes = new LinkedHashSet<>();

  /** The last lab title printed, so that it isn't repeated. */
  private @Nullable String lastHeading;

  /** The course's totals, once they are written. */
  private List<CourseTotal.Row> totalRows = List.of();

  private int status = ExitStatus.PASSED;

  GradeConsole(
      Surroundings surroundings, Course course, int jobs, boolean isShard, LoweredGrades lowered) {
    this.surroundings = surroundings;
    this.course = course;
    this.jobs = jobs;
    this.isShard = isShard;
    this.lowered = lowered;
  }

  /** Reads the scores to compare with. Call it before grading, which may replace them. */
  void compareWith(ResultFolder old) throws IOException {
    // The folder may be one lab's backup of replaced results, or else a whole results folder.
    for (CourseLab lab : course.labs()) {
      boolean isBackupOfLab = lab.results().earlier().contains(old);
      if (isBackupOfLab) {
        oldScoresByLab.put(lab.key(), ScoreComparison.Baseline.read(old));
        return;
      }
    }
    if (course.hasTotal() && !old.hasLabs()) {
      throw new UserError(old.root() + ": there are no results of a course to compare with");
    }
    // In a whole course, skip the labs that have no old results.
    for (CourseLab lab : course.labs()) {
      if (!course.hasTotal() || !lab.folderIn(old).names().isEmpty()) {
        oldScoresByLab.put(lab.key(), ScoreComparison.Baseline.read(lab.folderIn(old)));
      }
    }
  }

  int status() {
    return status;
  }

  @Override
  public void note(String line) {
    surroundings.out().println(PrintableNames.sanitize(line));
  }

  @Override
  public void warn(String line) {
    surroundings.tell("lab grade: " + PrintableNames.sanitize(line));
  }

  @Override
  public void rosterRead(Path file, RosterFile roster, List<DownloadEntry> submitters)
      throws IOException {
    String name = surroundings.named(file);
    if (!roster.unusedColumns().isEmpty()) {
      note(name + ": not used: " + String.join(", ", roster.unusedColumns()));
    }
    if (roster.unusedColumns().size() >= MIN_UNUSED_WORKSHEET_COLUMNS
        && submitters.stream().anyMatch(DownloadEntry::isFromMoodle)) {
      warn(name + " isn't filled in; if it is Moodle's worksheet, give it as it was exported");
    }
  }

  @Override
  public void newStudents(List<String> names) {
    note("new in the class list: " + PrintableNames.firstFew(names));
  }

  @Override
  public void weightsReplaced(Map<String, Optional<Integer>> oldWeights) {
    lowered.addLoweredWeights(oldWeights, course.labs());
  }

  @Override
  public void recorded(List<RecordingNotice> notices) {
    RecordingReport.print(surroundings.out(), notices);
  }

  @Override
  public void testsBegin(CourseLab lab) {
    printHeading(lab);
  }

  private void printHeading(CourseLab lab) {
    if (course.hasTotal() && !lab.title().equals(lastHeading)) {
      lastHeading = lab.title();
      surroundings.out().println("\n" + lastHeading);
    }
  }

  @Override
  public RoundListener newRoundListener(CourseLab lab) {
    return new GradeProgress(surroundings, jobs, lab.rubric());
  }

  /**
   * Reports on a lab's exported grades; {@code delivered} has the submissions given to this
   * command.
   */
  @Override
  public void labWritten(LabGrades grades, Set<SubmissionId> delivered) throws IOException {
    printHeading(grades.lab());
    lowered.addLosses(grades, delivered);
    sandboxes.addAll(GradeReport.sandboxes(grades.grades()));
    VersionReport versions = new VersionReport(surroundings, grades, delivered);
    versions.print();

    GradeReport report = new GradeReport(surroundings, grades, course.hasTotal(), isShard);
    report.print(versions.deliveredResults(), oldScoresByLab.get(grades.lab().key()));
    if (!grades.backups().isEmpty()) {
      note("  " + lowered.undoAdvice(grades));
    }
  }

  @Override
  public void notGraded(List<InspectedSubmission> submissions) {
    List<String> stubsOnly = new ArrayList<>();
    for (InspectedSubmission submission : submissions) {
      boolean needsReview = !submission.whyUnclear().isEmpty();
      if (needsReview) {
        note("look at %s: %s".formatted(submission.name(), submission.whyUnclear()));

        status = ExitStatus.FAILED;
      } else if (!submission.hasSolution()) {
        stubsOnly.add(submission.name());
      }
    }
    if (!stubsOnly.isEmpty()) {
      surroundings
          .out()
          .printf(
              "%nnot graded, because they contain only stubs: %s%n",
              PrintableNames.firstFew(stubsOnly));
    }
  }

  @Override
  public void totalWritten(CourseBook book, List<Path> files) throws IOException {
    new CourseReport(surroundings, book.total()).print(List.copyOf(sandboxes), files);
    for (Path file : files) {
      if (file.toString().endsWith(Gradebook.EDITED_COPY_SUFFIX)) {
        note("your edits are kept in " + surroundings.named(file));
      }
    }
    new UploadReport(surroundings, course.results(), book.total(), book.uploads())
        .print(new SavedWorksheets(course.results()).all());
    totalRows = book.total().rows();
  }

  @Override
  public void stageIsOpen(Path folder) {
    note(
        "Some sums are open; ./lab grade --out %s lists the grades that they wait for."
            .formatted(Shell.ofProcess().path(surroundings.named(folder))));
    status = ExitStatus.FAILED;
  }

  @Override
  public void stageSumWritten(Path file) {
    note("  " + surroundings.named(file));
  }

  @Override
  public void finished(CoursePeople people, List<LabGrades> labs) throws IOException {
    if (new HoldReport(surroundings, course, people).print(labs, totalRows)) {
      status = ExitStatus.FAILED;
    }
    if (isShard) {
      note("These grades are provisional; --merge decides which versions count.");
    }
  }

  @Override
  public void submissionsSuperseded(ResultFolder part, List<String> submissions) {
    surroundings
        .out()
        .printf(
            "%nNot merged from %s, because a later shard didn't find the same files:%n  %s%n  If they should count, merge that part alone. Otherwise run its shard again.%n",
            surroundings.named(part.root()), PrintableNames.firstFew(submissions));
    status = ExitStatus.FAILED;
  }

  @Override
  public void resultsMissing(MissingResults missing) {
    String problem = "is not among the parts";
    if (missing.part() != null) {
      String state = missing.isFinished() ? "graded other files" : "didn't finish";
      problem = "(%s) %s".formatted(surroundings.named(missing.part().root()), state);
    }
    surroundings
        .out()
        .printf(
            "%nIncomplete: shard %d/%d %s, so the grades lack:%n  %s%n  Run that shard, and merge again.%n",
            missing.shard().index(),
            missing.shard().of(),
            problem,
            PrintableNames.firstFew(missing.submissions()));
    status = ExitStatus.FAILED;
  }

  @Override
  public void folderWithoutResults(ResultFolder folder) {
    warn(surroundings.named(folder.root()) + " has no results; check its name, or run its shard");
    status = ExitStatus.FAILED;
  }
}
