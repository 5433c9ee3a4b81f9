package paxoslab.cli.grade;

import java.io.Closeable;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.common.CourseFile;
import paxoslab.cli.common.ExitStatus;
import paxoslab.course.CourseException;
import paxoslab.course.Student;
import paxoslab.course.Submission;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.people.LabStudents;
import paxoslab.course.people.Roster;
import paxoslab.course.people.RosterFile;
import paxoslab.course.people.Worksheet;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.rubric.CourseLabs;
import paxoslab.course.rubric.CourseRubric;
import paxoslab.course.scores.Grade;
import paxoslab.course.scores.ScoreComparison;
import paxoslab.course.versions.AttemptDetector;
import paxoslab.course.versions.CourseTables;
import paxoslab.course.versions.CourseTables.Use;
import paxoslab.course.versions.IntendedLabs;
import paxoslab.course.versions.LabPlan;
import paxoslab.gradebook.CourseBook;
import paxoslab.gradebook.CourseTotal;
import paxoslab.runner.LessonMethod;
import paxoslab.store.Assignment;

/**
 * Grades every lab of a course that the submissions contain. Each lab gets its own results folder
 * under {@value #LABS}, and the course gets a table of all labs with one row per student.
 */
final class CourseGrading implements Closeable {
  /** The subfolder of the course's results folder that holds each lab's results. */
  static final String LABS = "labs";

  static final String COURSE = "course";

  private final LabGrading.Settings settings;
  private final CourseOptions options;
  private final ResultFolder results;
  final SavedGradingInputs saved;
  private final CourseFile course;

  /** The labs to grade in this run. The total includes the course's other labs too. */
  private final List<Assignment> chosen;

  private final Closeable lock;
  private final Map<Assignment, LabGrading> labs = new LinkedHashMap<>();

  /**
   * Opens and locks a course's results folder.
   *
   * @param compare another course results folder to compare scores with, or null
   * @param parts the course results folders to merge
   */
  CourseGrading(
      LabGrading.Settings settings,
      CourseOptions options,
      ResultFolder results,
      @Nullable Path compare,
      List<ResultFolder> parts)
      throws IOException {
    this.settings = settings;
    this.options = options;
    this.results = results;
    saved = new SavedGradingInputs(results, COURSE);
    saved.chooseRubric(options, parts, settings.surroundings().out());
    if (compare != null && !isCourse(new ResultFolder(compare))) {
      throw new CourseException(compare + ": there are no results of a course to compare with");
    }
    course = options.course();
    chosen = options.isNamed() ? course.only(options.assignment()).labs() : course.labs();
    lock = results.lock();
    for (Assignment lab : course.labs()) {
      ResultFolder folder = below(results, lab);
      Path other = compare == null ? null : below(new ResultFolder(compare), lab).root();
      labs.put(
          lab,
          new LabGrading(
              settings,
              options.of(lab),
              folder,
              other == null || !Files.isDirectory(other) ? null : ScoreComparison.Before.in(other),
              parts.stream().map(part -> below(part, lab)).toList(),
              true));
    }
  }

  /** The course-wide rubric. */
  CourseRubric rubric() {
    return course.rubric().orElse(CourseRubric.SUITE);
  }

  /** True if the folder holds the results of a whole course. */
  static boolean isCourse(ResultFolder results) {
    return Files.isDirectory(results.root().resolve(LABS));
  }

  private static ResultFolder below(ResultFolder course, Assignment lab) {
    return course.lab(lab.name());
  }

  /**
   * Grades the submissions and writes the course's table.
   *
   * @param handedIn the submitters, as the download describes them
   * @param given the roster that the user named, or null to use the last run's
   * @param again names of submissions to regrade even if they have a result
   * @return the exit status
   */
  int grade(
      List<Submission> submissions,
      List<Student> handedIn,
      @Nullable RosterFile given,
      Set<String> again)
      throws IOException, InterruptedException {
    Path changes = results.root().resolve(ResultFolder.CHANGES);
    if (Files.exists(changes)) {
      throw new CourseException(
          "%s is ignored, because each lab has its own file; move its rows into %s/LAB/%s"
              .formatted(changes, LABS, ResultFolder.CHANGES));
    }
    CoursePeople people = people(results);
    CourseSubmissions held = new CourseSubmissions(chosen, submissions);
    Map<Assignment, LabPlan> plans = plans(held, people, handedIn, given, again);
    for (Assignment lab : plans.keySet()) {
      lab(lab).open();
    }
    for (Map.Entry<Assignment, LabPlan> each : plans.entrySet()) {
      LabGrading grading = lab(each.getKey());
      LabPlan plan = each.getValue();
      if (!plan.trials().isEmpty()) {
        settings.print(
            "\n" + title(each.getKey()) + ": resubmissions, which count only if they earn more");
        if (!grading.gradeTrials(plan.trials(), again)) {
          return ExitStatus.INTERRUPTED;
        }
      }
      plan.settle();
      grading.check(plan.students(), people);
    }
    people.keep(results);
    saveRubric();
    List<Use> uses = uses(people);
    Map<Assignment, GradeReport.Written> grades = new LinkedHashMap<>();
    for (Map.Entry<Assignment, LabPlan> each : plans.entrySet()) {
      Assignment lab = each.getKey();
      LabPlan plan = each.getValue();
      settings.print("\n" + title(lab));
      Set<String> places = new HashSet<>();
      again.forEach(name -> places.add(people.place(lab.name(), name)));
      if (!lab(lab).grade(plan.submissions, places)) {
        return ExitStatus.INTERRUPTED;
      }
      lab(lab).adopt(plan.raising);
      VersionReport.print(settings.surroundings(), plan, lab(lab).results.trials());
      grades.put(lab, write(lab, plan.names(), plan.students(), people, uses));
    }
    Map<LabStudents, Roster> dated = new HashMap<>();
    plans.values().forEach(plan -> dated.put(plan.students, plan.students()));
    people.savePendingDates(results, dated);
    Set<Path> counted = new HashSet<>();
    plans.values().forEach(plan -> counted.addAll(plan.counted()));
    boolean needsLook = held.report(settings.surroundings(), counted);
    return Math.max(
        writeTotal(people, grades, uses), needsLook ? ExitStatus.FAILED : ExitStatus.PASSED);
  }

  /** All labs of the course, including those that this run doesn't grade. */
  List<Assignment> allLabs() {
    return course.labs();
  }

  /** Saves this run's rubric and records the labs whose weight it lowers or removes. */
  private void saveRubric() throws IOException {
    Optional<Path> last = saved.rubric();
    if (last.isPresent()) {
      Map<String, Optional<Integer>> before = new LinkedHashMap<>();
      for (Map.Entry<String, Optional<Integer>> lab :
          CourseLabs.in(last.get()).weights().entrySet()) {
        String name =
            lab.getKey().length() == 1 ? lab.getKey().toUpperCase(Locale.ROOT) : lab.getKey();
        if (!new ResultFolder(results.root().resolve(LABS).resolve(name)).names().isEmpty()) {
          before.put(name, lab.getValue());
        }
      }
      Map<String, Optional<Integer>> now = new HashMap<>();
      labs.keySet().forEach(lab -> now.put(lab.name(), Optional.of(weight(lab).intValue())));
      settings.lowered().add(before, now);
    }
    saved.saveRubric(options.rubricFile());
  }

  /** Merges course results from other machines, or restores earlier results. */
  int merge(List<ResultFolder> parts, @Nullable RosterFile given) throws IOException {
    CoursePeople people = people(results);
    Map<Assignment, List<ResultFolder>> sources = new HashMap<>();
    for (ResultFolder part : parts) {
      Map<Assignment, ResultFolder> its = labsIn(part);
      its.forEach((lab, one) -> sources.computeIfAbsent(lab, l -> new ArrayList<>()).add(one));
      if (!its.containsValue(part)) {
        people.add(people(part));
      }
    }
    if (given != null) {
      people.list(given);
    }
    Map<Assignment, List<String>> merged = new LinkedHashMap<>();
    Map<Assignment, Roster> students = new HashMap<>();
    Map<LabStudents, Roster> dated = new HashMap<>();
    for (Assignment lab : labs.keySet()) {
      List<ResultFolder> its = sources.getOrDefault(lab, List.of());
      // A lab that none of the merged folders has still counts in the total.
      if (!its.isEmpty() || lab(lab).results.exists()) {
        List<String> names = its.isEmpty() ? List.of() : lab(lab).merge(its);
        boolean isNew = !ResultMerge.isUndo(lab(lab).results, its);
        List<Student> handedIn = isNew ? names.stream().map(Student::of).toList() : List.of();
        LabStudents lookedUp = lab(lab).students(people, isNew ? given : null, handedIn, List.of());
        Roster roster = lookedUp.now();
        merged.put(lab, names);
        students.put(lab, roster);
        dated.put(lookedUp, roster);
      }
    }
    saved.adopt(parts);
    saveRubric();
    people.keep(results);
    List<Use> uses = uses(people);
    Map<Assignment, GradeReport.Written> grades = new LinkedHashMap<>();
    for (Map.Entry<Assignment, List<String>> each : merged.entrySet()) {
      Assignment lab = each.getKey();
      settings.print("\n" + title(lab));
      grades.put(
          lab, write(lab, each.getValue(), students.getOrDefault(lab, Roster.EMPTY), people, uses));
    }
    people.savePendingDates(results, dated);
    return writeTotal(people, grades, uses);
  }

  /** Finds each lab's results in a folder that is being merged. */
  private Map<Assignment, ResultFolder> labsIn(ResultFolder part) throws IOException {
    Map<Assignment, ResultFolder> found = new HashMap<>();
    for (Assignment lab : labs.keySet()) {
      if (lab(lab).results.hasReplaced(part)) {
        return Map.of(lab, part);
      } else if (below(part, lab).exists()) {
        found.put(lab, below(part, lab));
      }
    }
    // A shard may have contained only stubs, so it has no results for any lab.
    if (found.isEmpty() && !(part.exists() && part.names().isEmpty())) {
      throw new CourseException(
          "%s has no results of this course; name a shard's folder, or one like %s"
              .formatted(part.root(), results.root().resolve(LABS + "/LAB/earlier/1")));
    }
    return found;
  }

  /** Matches each assignment on a learning platform to the labs whose points it gets. */
  private List<Use> uses(CoursePeople people) throws IOException {
    Map<String, CourseRubric> rules = new LinkedHashMap<>();
    labs.forEach((lab, grading) -> rules.put(lab.name(), grading.rubric));
    BigDecimal most =
        labs.keySet().stream().map(this::weight).reduce(BigDecimal.ZERO, BigDecimal::add);
    return new CourseTables(people, rubric().assignment(), rules, most)
        .uses(saved.worksheets.all());
  }

  private GradeReport.Written write(
      Assignment lab,
      List<String> submissions,
      Roster students,
      CoursePeople people,
      List<Use> uses)
      throws IOException {
    CourseBook.removeStale(results, lab(lab).results, uses);
    List<Worksheet> own =
        uses.stream()
            .filter(use -> use.labs().equals(List.of(lab.name())))
            .map(Use::sheet)
            .toList();
    return lab(lab).write(submissions, students, people, own);
  }

  private LabGrading lab(Assignment lab) {
    return Objects.requireNonNull(labs.get(lab));
  }

  private static String title(Assignment lab) {
    return lab.lab() == null ? "Part " + lab.name() : "Lab " + lab.name();
  }

  /** Loads the list of people from a course's results folder. */
  private CoursePeople people(ResultFolder course) throws IOException {
    Map<String, ResultFolder> folders = new LinkedHashMap<>();
    labs.keySet().forEach(lab -> folders.put(lab.name(), below(course, lab)));
    return new SavedGradingInputs(course, COURSE).people(folders);
  }

  /** Plans the grading of each lab that has a new submission or an existing result. */
  private Map<Assignment, LabPlan> plans(
      CourseSubmissions held,
      CoursePeople people,
      List<Student> handedIn,
      @Nullable RosterFile given,
      Set<String> again)
      throws IOException {
    chosen.forEach(lab -> people.hold(lab.name(), held.of(lab)));
    if (given != null) {
      people.list(given);
    }
    Map<Assignment, IntendedLabs.Lab> all = new LinkedHashMap<>();
    Map<Assignment, List<Student>> students = new LinkedHashMap<>();
    for (Assignment lab : labs.keySet()) {
      LabGrading grading = lab(lab);
      AttemptDetector sources = new AttemptDetector(lab.name(), lab.lab());
      all.put(lab, new IntendedLabs.Lab(sources, grading.rubric, grading.results, held.of(lab)));
      if (!held.of(lab).isEmpty() || grading.results.exists()) {
        Set<String> names = new HashSet<>(LabGrading.names(held.of(lab)));
        List<Student> its =
            handedIn.stream().filter(one -> names.contains(one.submission())).toList();
        people.handedIn(lab.name(), grading.results, its, given, again);
        students.put(lab, its);
      }
    }
    IntendedLabs intendedLabs = new IntendedLabs(List.copyOf(all.values()), people);
    Map<Assignment, LabPlan> plans = new LinkedHashMap<>();
    for (Map.Entry<Assignment, List<Student>> each : students.entrySet()) {
      Assignment lab = each.getKey();
      plans.put(
          lab,
          new LabPlan(
              Objects.requireNonNull(all.get(lab)),
              intendedLabs,
              lab(lab).known(people, given, each.getValue()),
              options.isNamed() ? null : again));
    }
    return plans;
  }

  /** Writes and prints the course-wide grades; returns the exit status. */
  private int writeTotal(
      CoursePeople people, Map<Assignment, GradeReport.Written> grades, List<Use> uses)
      throws IOException {
    Map<Integer, Map<Assignment, Grade>> all = new LinkedHashMap<>();
    grades.forEach(
        (lab, its) ->
            its.grades()
                .forEach(
                    grade ->
                        all.computeIfAbsent(grade.student().person(), p -> new HashMap<>())
                            .put(lab, grade)));
    List<CourseTotal.Row> rows = new ArrayList<>();
    for (Student student : people.students(all.keySet())) {
      Map<Assignment, Grade> its = all.getOrDefault(student.person(), Map.of());
      List<@Nullable Grade> row = new ArrayList<>();
      labs.keySet().forEach(lab -> row.add(its.get(lab)));
      rows.add(new CourseTotal.Row(student, row));
    }
    List<CourseTotal.Lab> columns =
        labs.keySet().stream()
            .map(lab -> new CourseTotal.Lab(lab.name(), title(lab), weight(lab), dueLater(lab)))
            .toList();
    CourseTotal total = new CourseTotal(columns, rows);
    Set<Grade> later = new HashSet<>();
    grades.values().forEach(one -> later.addAll(one.later()));
    CourseBook book =
        new CourseBook(results, rubric().assignment(), total, later, uses, people::person);
    List<Grade> every = grades.values().stream().flatMap(one -> one.grades().stream()).toList();
    CourseBook.removeStale(results, results, uses);
    new CourseReport(settings.surroundings(), total)
        .print(GradeReport.sandboxes(every), book.write());
    new UploadReport(settings.surroundings(), results, total, uses).print(saved.worksheets.all());
    int status =
        grades.values().stream()
            .mapToInt(GradeReport.Written::status)
            .max()
            .orElse(ExitStatus.PASSED);
    return PeopleReport.print(settings.surroundings(), results, people, status);
  }

  /** The day a lab is due, or empty if it is past or the lab has no due date. */
  private String dueLater(Assignment lab) {
    Instant due = lab(lab).rubric.due();
    return due == null || due.isBefore(Instant.now()) ? "" : rubric().zone().day(due);
  }

  /** A lab's points in the course total: its weight, or by default the sum of its tests' points. */
  private BigDecimal weight(Assignment lab) {
    Integer weight = course.weights().get(lab.name());
    return BigDecimal.valueOf(
        weight != null ? weight : course.taught(lab).stream().mapToInt(LessonMethod::points).sum());
  }

  @Override
  public void close() throws IOException {
    for (LabGrading lab : labs.values()) {
      lab.close();
    }
    lock.close();
  }
}
