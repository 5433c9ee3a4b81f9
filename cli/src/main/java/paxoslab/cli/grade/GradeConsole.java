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
import paxoslab.course.grading.RoundListener;
import paxoslab.course.people.CoursePeople;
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
import paxoslab.pipeline.PipelineListener;

/**
 * Prints the progress and outcome of {@code ./lab grade} as the pipeline reports them, and
 * determines the exit status. The status is a failure once anything needs the staff's attention,
 * such as an unreadable submission or a missing shard.
 */
final class GradeConsole implements PipelineListener {

  private final Surroundings surroundings;
  private final Course course;

  /** The number of submissions that are graded in parallel. */
  private final int jobs;

  /** True if the command grades only a share of the submissions, with {@code --shard}. */
  private final boolean isShard;

  private final ScoreChangeReport changes;

  /** The scores in the folder that {@code --compare} names, by lab key. */
  private final Map<String, ScoreComparison.Baseline> oldScoresByLab = new HashMap<>();

  /** Descriptions of the sandboxes that were used, to be printed once below the course's table. */
  private final Set<String> sandboxes = new LinkedHashSet<>();

  /** The last lab title printed, so that it isn't repeated. */
  private @Nullable String lastHeading;

  private int status = ExitStatus.PASSED;

  GradeConsole(
      Surroundings surroundings,
      Course course,
      int jobs,
      boolean isShard,
      ScoreChangeReport changes) {
    this.surroundings = surroundings;
    this.course = course;
    this.jobs = jobs;
    this.isShard = isShard;
    this.changes = changes;
  }

  /** Reads the scores to compare with. Call it before grading, which may replace them. */
  void compareWith(ResultFolder old) throws IOException {
    // The folder may be one lab's backup of replaced results, or else a whole results folder.
    for (CourseLab lab : course.labs()) {
      if (lab.results().earlier().contains(old)) {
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
  public void fail(String line) {
    note(line);
    status = ExitStatus.FAILED;
  }

  @Override
  public String named(Path file) {
    return surroundings.named(file);
  }

  @Override
  public String firstFew(List<String> names) {
    return PrintableNames.firstFew(names);
  }

  @Override
  public void weightsReplaced(Map<String, Optional<Integer>> oldWeights) {
    changes.addLoweredWeights(oldWeights);
  }

  @Override
  public void recorded(List<RecordingNotice> notices) {
    RecordingReport.print(surroundings.out(), notices);
  }

  private void printHeading(CourseLab lab) {
    if (course.hasTotal() && !lab.title().equals(lastHeading)) {
      lastHeading = lab.title();
      surroundings.out().println("\n" + lastHeading);
    }
  }

  @Override
  public RoundListener newRoundListener(CourseLab lab) {
    printHeading(lab);
    return new GradeProgress(surroundings, jobs, lab.rubric());
  }

  @Override
  public void labWritten(LabGrades grades, Set<SubmissionId> delivered) throws IOException {
    if (!grades.lab().isChosen()
        && grades.scoreChanges().isEmpty()
        && grades.backups().isEmpty()
        && !oldScoresByLab.containsKey(grades.lab().key())) {
      return;
    }
    printHeading(grades.lab());
    sandboxes.addAll(GradeReport.sandboxes(grades.grades()));
    VersionReport versions = new VersionReport(surroundings, grades, delivered);
    changes.add(grades, !versions.deliveredResults().isEmpty());
    versions.print();

    GradeReport report = new GradeReport(surroundings, grades, course.hasTotal(), isShard);
    report.print(versions.deliveredResults(), oldScoresByLab.get(grades.lab().key()));
  }

  @Override
  public void notGraded(List<InspectedSubmission> submissions) {
    List<String> stubsOnly = new ArrayList<>();
    for (InspectedSubmission submission : submissions) {
      if (!submission.whyUnclear().isEmpty()) {
        fail("look at %s: %s".formatted(submission.name(), submission.whyUnclear()));
      } else if (!submission.hasSolution()) {
        stubsOnly.add(submission.name());
      }
    }
    if (!stubsOnly.isEmpty()) {
      surroundings.out().println();
      note("not graded, because they contain only stubs: " + firstFew(stubsOnly));
    }
  }

  @Override
  public void totalWritten(
      CourseBook book, Set<CourseTotal.Row> changed, List<Path> files, List<LabGrades> labs)
      throws IOException {
    new CourseReport(surroundings, book.total()).print(changed, sandboxes, files);
    for (Path file : files) {
      if (file.toString().endsWith(Gradebook.EDITED_COPY_SUFFIX)) {
        note("your edits are kept in " + surroundings.named(file));
      }
    }
    new UploadReport(surroundings, labs)
        .print(lab -> lab.lab().isChosen() || !lab.scoreChanges().isEmpty());
  }

  @Override
  public void finished(CoursePeople people, List<LabGrades> labs) {
    if (!isShard) {
      new UploadReport(surroundings, labs).missingUploads().forEach(this::fail);
    }
    if (new HoldReport(surroundings, course, people).print(labs)) {
      status = ExitStatus.FAILED;
    }
    if (isShard) {
      note("These grades are provisional; --merge decides which versions count.");
    }
  }
}
