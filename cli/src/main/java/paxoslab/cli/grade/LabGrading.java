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

/** Grades submissions of one lab into a folder of results, and writes all forms of that folder. */
final class LabGrading implements Closeable {
  private static final int PATIENCE_SECONDS = 5;

  /**
   * The choices that all gradings of one command share.
   *
   * @param forms the forms that the user asked for
   * @param secret null if there are only visible parts
   * @param lowered collects the grades that the command lowers
   */
  record Settings(
      Surroundings surroundings,
      WorkerCommands.Maker workers,
      int jobs,
      @Nullable String secret,
      Set<ExportFormat> forms,
      boolean publish,
      LoweredGrades lowered) {
    void print(String line) {
      surroundings.out().println(line);
    }
  }

  private final Settings settings;
  private final CourseOptions options;
  final ResultFolder results;
  final SavedGradingInputs memory;
  final CourseRubric rubric;
  private final ScoreComparison.@Nullable Before compared;
  private final boolean inCourse;
  private @Nullable GradingSettings job;
  private @Nullable Closeable lock;

  /** The folder with results that new ones replaced. */
  private Optional<ResultFolder> replaced = Optional.empty();

  /**
   * Prepares a grading by the rubric of the last run, unless the options name another one.
   *
   * @param compared the scores to compare with; null for none
   * @param parts folders that are to be merged, whose rubric counts too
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
    Gradebook.requireNoOthers(results, settings.forms());
    memory = new SavedGradingInputs(results, options.assignment().name());
    memory.chooseRubric(options, parts, settings.surroundings().out());
    List<SavedGradingInputs> memories = new ArrayList<>(List.of(memory));
    parts.forEach(part -> memories.add(new SavedGradingInputs(part, options.assignment().name())));
    for (SavedGradingInputs one : memories) {
      one.stage().ifPresent(options::takeStage);
    }
    rubric = options.rubric();
    if (GradedBase.isNeeded(options.assignment())) {
      for (SavedGradingInputs one : memories) {
        one.base(options.coursesBase(rubric), rubric.base() != null).ifPresent(options::takeBase);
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
   * Takes the folder, and makes sure that nothing in it keeps these students' submissions from
   * being graded and written.
   */
  void check(Roster students, CoursePeople people) throws IOException {
    open();
    var unused = PointChange.in(results, students, people, name());
  }

  /** Takes the folder, and makes sure that its results are of the same kind of grading. */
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

  /** The lab's name in the list of people; none in a folder that has no other. */
  String name() {
    return inCourse ? options.assignment().name() : "";
  }

  /**
   * Looks up the students of this lab.
   *
   * @param given the table that the user named now; null for none
   * @param handedIn the students of this run's submissions
   * @param chosen submissions that count, should their students have handed in several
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

  /** The same once the list of people has this run's submissions. */
  LabStudents known(CoursePeople people, @Nullable RosterFile given, List<Student> handedIn)
      throws IOException {
    return new LabStudents(people, name(), given, handedIn, memory.roster());
  }

  /**
   * Grades the submissions without a result.
   *
   * @param again names of submissions to grade even if they have one
   * @return false if the grading was stopped
   */
  boolean grade(List<Submission> submissions, Set<String> again)
      throws IOException, InterruptedException {
    replaced = new Repricing(job(), rubric(memory.rubric()), false).in(results);
    replaced.ifPresent(
        folder -> settings.print("the rubric changes only points, so no test is run again"));
    keepChoices();
    return round(results, submissions, again);
  }

  private void keepChoices() throws IOException {
    memory.keepRubric(options.rubricFile());
    memory.keepStage(options.stage());
    if (GradedBase.isNeeded(options.assignment())) {
      memory.keepBase(options.base(), options.coursesBase(rubric));
    }
  }

  /**
   * Grades versions that count only if they raise a grade; returns false if the grading was
   * stopped.
   */
  boolean gradeTrials(List<Submission> submissions, Set<String> again)
      throws IOException, InterruptedException {
    return round(results.trials(), submissions, again);
  }

  /** Lets the results of some trials count, under the names that are the keys. */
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
      report(settings.forms(), List.of()).tellWhyAgain(into, open, job());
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

  /**
   * Merged results keep their verdicts, and so their points if the rubric changes more than these.
   */
  private void tellOtherPoints(long others) {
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

  /** A rubric with which results were graded; the lab's own if there is no file. */
  private CourseRubric rubric(Optional<Path> file) throws IOException {
    try {
      return file.isPresent() ? options.rubric(file.get()) : CourseRubric.SUITE;
    } catch (CourseException e) {
      // It names what this lab no longer has, so all has to be graded again anyway.
      return rubric;
    }
  }

  private GradeReport report(Set<ExportFormat> forms, List<Worksheet> worksheets) {
    return new GradeReport(
        settings.surroundings(),
        results,
        rubric,
        forms,
        Instant.now(),
        settings.publish(),
        worksheets,
        inCourse);
  }

  /**
   * Writes all forms, and prints a summary.
   *
   * @param submissions the names of those that this run was about
   * @param worksheets the platforms' tables for this lab, one of each at most
   */
  GradeReport.Written write(
      List<String> submissions, Roster students, CoursePeople people, List<Worksheet> worksheets)
      throws IOException {
    memory.keep(students);
    Set<ExportFormat> forms = EnumSet.copyOf(settings.forms());
    forms.addAll(Gradebook.written(results));
    Roster numbered = students;
    for (Worksheet sheet : worksheets) {
      forms.add(ExportFormat.of(sheet.platform()));
      numbered =
          sheet.isMoodles() || worksheets.size() == 1 ? students.numbered(sheet, people) : numbered;
    }
    var changes = PointChange.in(results, numbered, people, name());
    GradeReport.Written written =
        report(forms, worksheets).write(submissions, numbered, changes, compared, replaced);
    settings.lowered().add(name(), results, replaced.orElse(null), written.changed());
    return written;
  }

  /** Combines results of several folders in this one; returns their names. */
  List<String> merge(List<ResultFolder> parts) throws IOException {
    lock = results.lock();
    ResultMerge all = ResultMerge.into(results, parts, ids(options.known()));
    CourseRubric before = rubric(memory.rubric(parts));
    Repricing points = new Repricing(job(), before, true);
    replaced =
        ResultMerge.isUndo(results, parts) ? all.replaced() : points.in(results).or(all::replaced);
    tellOtherPoints(points.behind(results));
    keepChoices();
    memory.adopt(parts);
    return all.names();
  }

  @Override
  public void close() throws IOException {
    if (lock != null) {
      lock.close();
    }
  }
}
