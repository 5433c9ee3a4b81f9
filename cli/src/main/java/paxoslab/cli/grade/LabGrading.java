package paxoslab.cli.grade;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.common.GradedBase;
import paxoslab.cli.common.Interruption;
import paxoslab.cli.common.Progress;
import paxoslab.cli.common.Surroundings;
import paxoslab.cli.common.WorkerCommands;
import paxoslab.course.CourseException;
import paxoslab.course.Student;
import paxoslab.course.Submission;
import paxoslab.course.grading.GradingRound;
import paxoslab.course.grading.GradingSettings;
import paxoslab.course.grading.Repricing;
import paxoslab.course.grading.WorkerLauncher;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.people.LabStudents;
import paxoslab.course.people.Roster;
import paxoslab.course.people.RosterFile;
import paxoslab.course.people.Worksheet;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.Replacement;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.rubric.CourseRubric;
import paxoslab.course.scores.PointChange;
import paxoslab.course.scores.ScoreComparison;
import paxoslab.gradebook.ExportFormat;
import paxoslab.gradebook.Gradebook;
import paxoslab.runner.LessonMethod;

/** Grades one lab's submissions into a results folder and exports the folder's grades. */
final class LabGrading implements Closeable {
  private static final int PATIENCE_SECONDS = 5;

  /**
   * The settings that all labs in one command share.
   *
   * @param formats the export formats that the user asked for
   * @param secret the secret seed, or null to use only the visible seeds
   * @param lowered collects the grades that the command lowers
   */
  record Settings(
      Surroundings surroundings,
      WorkerCommands.Maker workers,
      int jobs,
      @Nullable String secret,
      Set<ExportFormat> formats,
      boolean publish,
      LoweredGrades lowered) {
    void print(String line) {
      surroundings.out().println(line);
    }
  }

  private final Settings settings;
  private final CourseOptions options;
  final ResultFolder results;
  final SavedGradingInputs saved;
  final CourseRubric rubric;
  private final ScoreComparison.@Nullable Before compared;
  private final boolean inCourse;
  private @Nullable GradingSettings job;
  private @Nullable Closeable lock;

  /** The folder with the results that this run replaced. */
  private Optional<ResultFolder> replaced = Optional.empty();

  /**
   * Prepares to grade with the last run's rubric, unless the options name another.
   *
   * @param compared the scores to compare with, or null
   * @param parts the folders to merge, whose saved settings also apply
   * @param inCourse true for one lab of a course
   */
  LabGrading(
      Settings settings,
      CourseOptions options,
      ResultFolder results,
      ScoreComparison.@Nullable Before compared,
      List<ResultFolder> parts,
      boolean inCourse)
      throws IOException {
    this.settings = settings;
    this.inCourse = inCourse;
    this.options = options;
    this.results = results;
    this.compared = compared;
    saved = new SavedGradingInputs(results, options.assignment().name());
    saved.chooseRubric(options, parts, settings.surroundings().out());
    List<SavedGradingInputs> allSaved = new ArrayList<>(List.of(saved));
    parts.forEach(part -> allSaved.add(new SavedGradingInputs(part, options.assignment().name())));
    for (SavedGradingInputs one : allSaved) {
      one.stage().ifPresent(options::defaultStageTo);
    }
    rubric = options.rubric();
    if (GradedBase.isNeeded(options.assignment())) {
      for (SavedGradingInputs one : allSaved) {
        one.base(options.coursesBase(rubric), rubric.base() != null)
            .ifPresent(options::defaultBaseTo);
      }
    }
  }

  GradingSettings job() throws IOException {
    if (job == null) {
      job = options.job(rubric, settings.secret());
    }
    return job;
  }

  private static List<String> ids(List<LessonMethod> lessons) {
    return lessons.stream().map(LessonMethod::id).toList();
  }

  static List<String> names(List<Submission> submissions) {
    return submissions.stream().map(Submission::name).toList();
  }

  /**
   * Opens the folder and validates its manual point changes, so that errors show before grading.
   */
  void check(Roster students, CoursePeople people) throws IOException {
    open();
    var unused = PointChange.in(results, students, people, name());
  }

  /** Locks the folder and checks that this run can replace its results without losing any tests. */
  void open() throws IOException {
    if (lock != null) {
      return;
    }
    lock = results.lock();
    results.requireOnly(job().graded());
    results.requireNoFewer(ids(job().lessons()), ids(options.known()));
    if (job().secret() == null) {
      results.requireNoSecret();
    }
  }

  /** The lab's name in the list of people; empty in a single-lab results folder. */
  String name() {
    return inCourse ? options.assignment().name() : "";
  }

  /**
   * Records this run's submissions and looks up the lab's students.
   *
   * @param given the roster named in this run, or null
   * @param handedIn the students who made this run's submissions
   * @param chosen the submissions to prefer if their students submitted several
   */
  LabStudents students(
      CoursePeople people,
      @Nullable RosterFile given,
      List<Student> handedIn,
      Collection<String> chosen)
      throws IOException {
    people.handedIn(name(), results, handedIn, given, chosen);
    return known(people, given, handedIn);
  }

  /** Looks up the lab's students when this run's submissions are already recorded. */
  LabStudents known(CoursePeople people, @Nullable RosterFile given, List<Student> handedIn)
      throws IOException {
    return new LabStudents(people, name(), given, handedIn, saved.roster());
  }

  /**
   * Grades the submissions that have no valid result.
   *
   * @param again names of submissions to regrade even if they have one
   * @return false if grading was interrupted
   */
  boolean grade(List<Submission> submissions, Set<String> again)
      throws IOException, InterruptedException {
    replaced = new Repricing(job(), rubric(saved.rubric()), false).in(results);
    replaced.ifPresent(
        folder -> settings.print("the rubric changes only points, so no test is run again"));
    saveChoices();
    return round(results, submissions, again);
  }

  private void saveChoices() throws IOException {
    saved.saveRubric(options.rubricFile());
    saved.saveStage(options.stage());
    if (GradedBase.isNeeded(options.assignment())) {
      saved.saveBase(options.base(), options.coursesBase(rubric));
    }
  }

  /**
   * Grades trials, the versions that count only if they raise a grade; returns false if
   * interrupted.
   */
  boolean gradeTrials(List<Submission> submissions, Set<String> again)
      throws IOException, InterruptedException {
    return round(results.trials(), submissions, again);
  }

  /** Makes trial results count, each under the result name that is its key. */
  void adopt(Map<String, GradeResult> tried) throws IOException {
    try (Replacement place = new Replacement(results, tried.keySet())) {
      for (Map.Entry<String, GradeResult> one : tried.entrySet()) {
        place.begin(one.getKey(), results.trials().of(one.getValue().submission()));
        place.put(one.getKey());
      }
      replaced = replaced.or(place::kept);
    }
  }

  private boolean round(ResultFolder into, List<Submission> submissions, Set<String> again)
      throws IOException, InterruptedException {
    WorkerLauncher workers =
        settings.workers().make(settings.surroundings(), options.memory(), options.arguments());
    try (Progress line = new Progress(settings.surroundings())) {
      GradeProgress progress = new GradeProgress(settings.surroundings(), line, settings.jobs());
      GradingRound round = new GradingRound(job(), into, workers, progress);
      List<Submission> open = round.open(submissions, again);
      progress.expect(open.size());
      int done = submissions.size() - open.size();
      if (done > 0) {
        settings.print(done + " of " + submissions.size() + " are already graded");
      }
      report(settings.formats(), List.of()).printRegradeReasons(into, open, job());
      try (Interruption ctrlC = new Interruption(round::stop, PATIENCE_SECONDS)) {
        boolean all = round.grade(open, Math.min(settings.jobs(), Math.max(1, open.size())));
        if (into.equals(results)) {
          replaced = round.replaced().or(() -> replaced);
        }
        if (!all) {
          line.clear();
          settings
              .surroundings()
              .err()
              .println("lab grade: stopped; the same command continues from here");
        }
        return all;
      }
    }
  }

  /** Warns that merged results keep their old points, because they couldn't be repriced. */
  private void warnAboutOldPoints(long others) {
    if (others > 0) {
      settings
          .surroundings()
          .err()
          .printf(
              "lab grade: %s the points of another rubric; to change them, grade again with this"
                  + " one%n",
              others == 1 ? "1 result has" : others + " results have");
    }
  }

  /**
   * Reads the rubric that earlier results were graded with; the default one if there is no file.
   */
  private CourseRubric rubric(Optional<Path> file) throws IOException {
    try {
      return file.isPresent() ? options.rubric(file.get()) : CourseRubric.SUITE;
    } catch (CourseException e) {
      // The old rubric names something that no longer exists, so everything is regraded anyway.
      return rubric;
    }
  }

  private GradeReport report(Set<ExportFormat> formats, List<Worksheet> worksheets) {
    return new GradeReport(
        settings.surroundings(),
        results,
        rubric,
        formats,
        Instant.now(),
        settings.publish(),
        worksheets,
        inCourse);
  }

  /**
   * Exports the grades in every format and prints a summary.
   *
   * @param submissions the names of this run's submissions
   * @param worksheets this lab's worksheets, at most one per learning platform
   */
  GradeReport.Written write(
      List<String> submissions, Roster students, CoursePeople people, List<Worksheet> worksheets)
      throws IOException {
    saved.keep(students);
    Set<ExportFormat> formats = EnumSet.copyOf(settings.formats());
    formats.addAll(Gradebook.written(results));
    Roster numbered = students;
    for (Worksheet sheet : worksheets) {
      formats.add(ExportFormat.of(sheet.platform()));
      numbered =
          sheet.isMoodles() || worksheets.size() == 1 ? students.numbered(sheet, people) : numbered;
    }
    var changes = PointChange.in(results, numbered, people, name());
    GradeReport.Written written =
        report(formats, worksheets).write(submissions, numbered, changes, compared, replaced);
    settings.lowered().add(name(), results, replaced.orElse(null), written.changed());
    return written;
  }

  /** Merges the results of several folders into this one; returns the submissions' names. */
  List<String> merge(List<ResultFolder> parts) throws IOException {
    lock = results.lock();
    ResultMerge all = ResultMerge.into(results, parts, ids(options.known()));
    CourseRubric before = rubric(saved.rubric(parts));
    Repricing points = new Repricing(job(), before, true);
    replaced =
        ResultMerge.isUndo(results, parts) ? all.replaced() : points.in(results).or(all::replaced);
    warnAboutOldPoints(points.countOutdated(results));
    saveChoices();
    saved.adopt(parts);
    return all.names();
  }

  @Override
  public void close() throws IOException {
    if (lock != null) {
      lock.close();
    }
  }
}
