package paxoslab.cli;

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
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.course.Comparison;
import paxoslab.course.CourseException;
import paxoslab.course.CoursePeople;
import paxoslab.course.CourseRubric;
import paxoslab.course.CourseTables;
import paxoslab.course.CourseTables.Use;
import paxoslab.course.Grade;
import paxoslab.course.HeldLab;
import paxoslab.course.HeldLab.Content;
import paxoslab.course.LabPlan;
import paxoslab.course.PointChange;
import paxoslab.course.ResultFolder;
import paxoslab.course.Roster;
import paxoslab.course.RosterFile;
import paxoslab.course.Student;
import paxoslab.course.Submission;
import paxoslab.course.Worksheet;
import paxoslab.gradebook.CourseBook;
import paxoslab.gradebook.CourseTotal;
import paxoslab.junit.LessonMethod;
import paxoslab.store.Assignment;

/**
 * Grades every lab of a course that some submissions hold: each in a folder of results of its own
 * below {@value #LABS}, and all together in a table with one row for each student.
 */
final class CourseGrading implements Closeable {
  /** The folder, below that of the course, with the results of each lab. */
  static final String LABS = "labs";

  static final String COURSE = "course";

  private final LabGrading.Settings settings;
  private final CourseOptions options;
  private final ResultFolder results;
  final CourseMemory memory;
  private final CourseFile course;

  /** The labs to grade; all have their place in the total. */
  private final List<Assignment> chosen;

  private final Closeable lock;
  private final Map<Assignment, LabGrading> labs = new LinkedHashMap<>();

  /**
   * Opens a course's folder.
   *
   * @param compare the folder of a course whose scores are compared; null for none
   * @param parts the folders of a course that are to be merged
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
    memory = new CourseMemory(results, COURSE);
    memory.chooseRubric(options, parts, settings.surroundings().out());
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
              other == null || !Files.isDirectory(other) ? null : Comparison.Before.in(other),
              parts.stream().map(part -> below(part, lab)).toList(),
              true));
    }
  }

  /** The rules of the whole course. */
  CourseRubric rubric() {
    return course.rubric().orElse(CourseRubric.SUITE);
  }

  /** True for a folder that a course was graded into. */
  static boolean isCourse(ResultFolder results) {
    return Files.isDirectory(results.root().resolve(LABS));
  }

  private static ResultFolder below(ResultFolder course, Assignment lab) {
    return new ResultFolder(course.root().resolve(LABS).resolve(lab.name()));
  }

  /**
   * Grades submissions, and writes the course's table.
   *
   * @param handedIn what is known of their students
   * @param given the roster that the user named; null for that of the last run
   * @param again names of submissions to grade even if they have a result
   * @return the exit status
   */
  int grade(
      List<Submission> submissions,
      List<Student> handedIn,
      @Nullable RosterFile given,
      Set<String> again)
      throws IOException, InterruptedException {
    Path changes = results.root().resolve(PointChange.FILE);
    if (Files.exists(changes)) {
      throw new CourseException(
          "%s doesn't count, because each lab has its own; move its rows into %s/LAB/%s"
              .formatted(changes, LABS, PointChange.FILE));
    }
    CoursePeople people = people(results);
    Map<Assignment, LabPlan> plans = plans(submissions, people, handedIn, given, again);
    for (Map.Entry<Assignment, LabPlan> plan : plans.entrySet()) {
      lab(plan.getKey()).check(plan.getValue().students(), people);
    }
    people.keep(results);
    memory.keepRubric(options.rubricFile());
    List<Use> uses = uses(people);
    Map<Assignment, GradeReport.Written> grades = new LinkedHashMap<>();
    for (Map.Entry<Assignment, LabPlan> each : plans.entrySet()) {
      Assignment lab = each.getKey();
      LabPlan plan = each.getValue();
      settings.print("\n" + title(lab));
      if (!plan.renewed().isEmpty()) {
        settings.print(
            "%s changed since the last grading. The new version counts, because this lab has no due"
                    .formatted(Numbers.counted(plan.renewed().size(), "submission"))
                + " date in course.json");
      }
      if (!lab(lab).grade(plan.submissions(), again)) {
        return Main.INTERRUPTED;
      }
      if (!plan.late().isEmpty()) {
        settings.print(
            ("%s came again after the due date, so earlier grades stay: %s%n"
                    + "  --regrade NAME takes a new version, and --lab %s all; one without a time counts as late")
                .formatted(
                    Numbers.counted(plan.late().size(), "submission"),
                    GradeProgress.some(plan.late()),
                    lab.name()));
      }
      grades.put(
          lab, write(lab, LabGrading.names(plan.submissions()), plan.students(), people, uses));
    }
    return writeTotal(people, grades, uses);
  }

  /** Combines folders that other machines graded the same course into. */
  int merge(List<ResultFolder> parts, @Nullable RosterFile given) throws IOException {
    CoursePeople people = people(results);
    for (ResultFolder part : parts) {
      people.add(people(part));
    }
    if (given != null) {
      people.list(given);
    }
    Map<Assignment, List<String>> merged = new LinkedHashMap<>();
    Map<Assignment, Roster> students = new HashMap<>();
    for (Assignment lab : labs.keySet()) {
      List<ResultFolder> its =
          parts.stream().map(part -> below(part, lab)).filter(ResultFolder::exists).toList();
      if (!its.isEmpty()) {
        List<String> names = lab(lab).merge(its);
        List<Student> handedIn = names.stream().map(Student::of).toList();
        merged.put(lab, names);
        students.put(lab, lab(lab).students(people, given, handedIn, List.of()).now());
      }
    }
    memory.adopt(parts);
    memory.keepRubric(options.rubricFile());
    people.keep(results);
    List<Use> uses = uses(people);
    Map<Assignment, GradeReport.Written> grades = new LinkedHashMap<>();
    for (Map.Entry<Assignment, List<String>> each : merged.entrySet()) {
      Assignment lab = each.getKey();
      settings.print("\n" + title(lab));
      grades.put(
          lab, write(lab, each.getValue(), students.getOrDefault(lab, Roster.EMPTY), people, uses));
    }
    return writeTotal(people, grades, uses);
  }

  /** The platforms' assignments, each with the points that it gets. */
  private List<Use> uses(CoursePeople people) throws IOException {
    Map<String, String> names = new LinkedHashMap<>();
    labs.forEach((lab, grading) -> names.put(lab.name(), grading.rubric.assignment()));
    BigDecimal most =
        labs.keySet().stream().map(this::weight).reduce(BigDecimal.ZERO, BigDecimal::add);
    return new CourseTables(people, rubric().assignment(), names, most)
        .uses(memory.worksheets.all());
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

  /** The people of a course's folder. */
  private CoursePeople people(ResultFolder course) throws IOException {
    Map<String, ResultFolder> folders = new LinkedHashMap<>();
    labs.keySet().forEach(lab -> folders.put(lab.name(), below(course, lab)));
    return new CourseMemory(course, COURSE).people(folders);
  }

  /** The plan for each lab that somebody hands in now, or has a result of. */
  private Map<Assignment, LabPlan> plans(
      List<Submission> submissions,
      CoursePeople people,
      List<Student> handedIn,
      @Nullable RosterFile given,
      Set<String> again)
      throws IOException {
    Map<Assignment, List<Submission>> held = held(submissions);
    chosen.forEach(lab -> people.hold(lab.name(), held.getOrDefault(lab, List.of())));
    if (given != null) {
      people.list(given);
    }
    Map<Assignment, LabPlan> plans = new LinkedHashMap<>();
    for (Assignment lab : labs.keySet()) {
      LabGrading grading = lab(lab);
      List<Submission> its = held.getOrDefault(lab, List.of());
      if (!its.isEmpty() || grading.results.exists()) {
        Set<String> names = new HashSet<>(LabGrading.names(its));
        List<Student> students =
            handedIn.stream().filter(one -> names.contains(one.submission())).toList();
        plans.put(
            lab,
            LabPlan.of(
                new HeldLab(lab.name(), lab.lab()),
                grading.rubric,
                grading.results,
                its,
                grading.students(people, given, students, again),
                options.isNamed() ? null : again));
      }
    }
    return plans;
  }

  /**
   * The submissions that hold each lab. One that can't be read may be meant for any lab that others
   * hold.
   */
  private Map<Assignment, List<Submission>> held(List<Submission> submissions) {
    Map<Assignment, List<Submission>> held = new LinkedHashMap<>();
    Map<Submission, Map<Assignment, Content>> contents = new LinkedHashMap<>();
    for (Submission submission : submissions) {
      Map<Assignment, Content> its = new LinkedHashMap<>();
      for (Assignment lab : chosen) {
        Content content = new HeldLab(lab.name(), lab.lab()).in(submission);
        its.put(lab, content);
        if (content == Content.SOLUTION) {
          held.computeIfAbsent(lab, l -> new ArrayList<>()).add(submission);
        }
      }
      contents.put(submission, its);
    }
    List<Assignment> others = held.isEmpty() ? chosen.subList(0, 1) : List.copyOf(held.keySet());
    contents.forEach(
        (submission, its) -> {
          boolean isRead = its.containsValue(Content.SOLUTION) || its.containsValue(Content.STUBS);
          for (Assignment lab : others) {
            Content content = its.get(lab);
            if (content == Content.UNCLEAR || (!isRead && content == Content.NOTHING)) {
              held.computeIfAbsent(lab, l -> new ArrayList<>()).add(submission);
            }
          }
        });
    return held;
  }

  /** Writes the course's own forms; returns the exit status. */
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
    new UploadReport(settings.surroundings(), results, total, uses).print(memory.worksheets.all());
    int status =
        grades.values().stream().mapToInt(GradeReport.Written::status).max().orElse(Main.PASSED);
    return PeopleReport.print(settings.surroundings(), results, people, status);
  }

  /** The day on which a lab is due; empty if that is over, or if there is none. */
  private String dueLater(Assignment lab) {
    Instant due = lab(lab).rubric.due();
    return due == null || due.isBefore(Instant.now()) ? "" : rubric().zone().day(due);
  }

  /** The points that the course gives for a lab: those of its lessons, unless it says otherwise. */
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
