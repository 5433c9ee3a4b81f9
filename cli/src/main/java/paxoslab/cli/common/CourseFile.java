package paxoslab.cli.common;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.course.rubric.CourseLabs;
import paxoslab.course.rubric.CourseRubric;
import paxoslab.course.rubric.SeedKind;
import paxoslab.course.rubric.Visibility;
import paxoslab.course.versions.AttemptDetector;
import paxoslab.diagnose.Hints;
import paxoslab.graded.GradedSuite;
import paxoslab.lab.InstalledLab;
import paxoslab.lab.Labs;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.OwnLessons;
import paxoslab.solution.SolutionFinder;
import paxoslab.store.Assignment;
import paxoslab.store.Part;

/**
 * A course's settings, read from {@code course.json} next to the project's pom. Students have a
 * copy without its secrets.
 *
 * @param rubric empty if there is no such file
 * @param own the tests of {@code lessons/src} that the rubric names, and so grades
 * @param labs the course's labs, in order: all parts of Paxos unless the file names labs
 * @param rubrics the rubric of each lab that the file names
 * @param weights the points that each lab counts in the course's total, where the file says so
 */
public record CourseFile(
    Optional<CourseRubric> rubric,
    List<LessonMethod> own,
    List<Assignment> labs,
    Map<String, CourseRubric> rubrics,
    Map<String, Integer> weights) {
  public static final String NAME = "course.json";

  private static final List<Assignment> PAXOS =
      Stream.of(Part.values()).map(Assignment::of).toList();

  /** The default settings, without a course file. */
  public static final CourseFile SUITE =
      new CourseFile(Optional.empty(), List.of(), PAXOS, Map.of(), Map.of());

  public static CourseFile in(Path root) throws IOException {
    Path file = Labs.courseFile(root);
    return Files.isRegularFile(file) ? read(file, root, null) : SUITE;
  }

  /** Reads a course file with the rubric for {@code graded}, or for all labs if that is null. */
  public static CourseFile read(Path file, Path root, @Nullable Assignment graded)
      throws IOException {
    CourseLabs named = CourseLabs.in(file);
    List<Assignment> labs = new ArrayList<>();
    Map<String, Integer> weights = new HashMap<>();
    named
        .weights()
        .forEach(
            (name, weight) -> {
              Assignment lab = Assignment.of(name, root, file);
              labs.add(lab);
              weight.ifPresent(points -> weights.put(lab.name(), points));
            });
    List<Assignment> all = labs.isEmpty() ? PAXOS : List.copyOf(labs);
    List<LessonMethod> own = own(named.lessons(), all, root, file);
    CourseFile lessons = new CourseFile(Optional.empty(), own, all, Map.of(), weights);
    List<LessonMethod> known = lessons.all();
    Map<String, CourseRubric> rubrics = new HashMap<>();
    for (Assignment lab : labs) {
      rubrics.put(lab.name(), CourseRubric.read(file, lab.name(), lessons.of(lab), known, root));
    }
    CourseRubric rubric;
    if (graded == null) {
      rubric = CourseRubric.read(file, known, known, root);
    } else if (labs.contains(graded)) {
      rubric = Objects.requireNonNull(rubrics.get(graded.name()));
    } else {
      rubric = lessons.rubric(file, graded, root);
    }
    return new CourseFile(Optional.of(rubric), own, all, rubrics, weights);
  }

  /** The labs that the file names; empty if it uses the default. */
  public List<Assignment> named() {
    return rubrics.isEmpty() ? List.of() : labs;
  }

  /** True if students hand in a lab by itself, and not only Paxos with its parts. */
  public boolean hasOtherLabs() {
    return labs.size() > 1 && labs.stream().anyMatch(lab -> lab.part() == null);
  }

  /** This course, reduced to one of its labs. */
  public CourseFile only(Assignment lab) {
    require(lab.name());
    return new CourseFile(rubric, own, List.of(lab), rubrics, weights);
  }

  private void require(String lab) {
    List<String> names = labs.stream().map(Assignment::name).toList();
    if (names.stream().noneMatch(lab::equalsIgnoreCase)) {
      throw new UserError(
          "the course has no lab %s; it has %s".formatted(lab, String.join(", ", names)));
    }
  }

  private CourseRubric rubric(Path file, Assignment graded, Path root) throws IOException {
    List<LessonMethod> suite = of(graded);
    List<LessonMethod> known = Stream.concat(suite.stream(), all().stream()).toList();
    return CourseRubric.read(file, graded.name(), suite, known, root);
  }

  /**
   * Compiles {@code lessons/src} only if the file names one of its tests; most courses have none.
   */
  private static List<LessonMethod> own(
      Set<String> lessons, List<Assignment> labs, Path root, Path file) {
    if (lessons.isEmpty()) {
      return List.of();
    }
    Set<String> named = new HashSet<>(lessons);
    Part.all().forEach(lesson -> named.remove(lesson.id()));
    labs.forEach(lab -> lab.lessons().forEach(lesson -> named.remove(lesson.id())));
    return named.isEmpty() && lessons.stream().noneMatch(id -> OwnLessons.declares(id, root))
        ? List.of()
        : OwnLessons.of(root, file).stream().filter(own -> lessons.contains(own.id())).toList();
  }

  /**
   * The lab that a user named, or the course's first. Students have only the course's labs and
   * their prerequisites.
   */
  public Assignment asked(@Nullable String lab, Path root) {
    if (lab == null) {
      return labs.get(0);
    }
    boolean isStaff = SolutionFinder.hasDurable(root);
    if (!isStaff
        && !named().isEmpty()
        && LabPrerequisites.of(labs, root).handedOut().stream().noneMatch(lab::equalsIgnoreCase)) {
      require(lab);
    }
    return Assignment.of(lab, root);
  }

  /** The latest of the {@link #named} labs that a solution has begun, or the course's first. */
  public Assignment latest(String solution, Path root) {
    List<Assignment> begun = named().size() > 1 ? begun(solution, root) : List.of();
    return begun.isEmpty() ? labs.get(0) : begun.get(begun.size() - 1);
  }

  /**
   * The labs of which a solution has more than stubs, in the course's order.
   *
   * @param solution {@code skeleton}, or a directory or archive
   */
  public List<Assignment> begun(String solution, Path root) {
    Path sources =
        solution.equals("skeleton")
            ? root.resolve(SolutionFinder.SKELETON_SOURCES)
            : Path.of(solution);
    return labs.stream()
        .filter(one -> new AttemptDetector(one.name(), one.lab()).isBegunIn(sources))
        .toList();
  }

  /** A lab's tests, followed by the course's own tests of that lab. */
  public List<LessonMethod> of(Assignment lab) {
    return OwnLessons.after(
        lab.lessons(), own.stream().filter(one -> labOf(one).equals(lab.name())).toList());
  }

  /** The tests of Paxos, whether or not the course teaches it, and of the course's labs. */
  public List<LessonMethod> all() {
    return Stream.concat(PAXOS.stream(), labs.stream().filter(lab -> lab.part() == null))
        .flatMap(lab -> of(lab).stream())
        .toList();
  }

  /** True if a test is graded, unlike a user's own test that the rubric doesn't name. */
  public boolean grades(LessonMethod lesson) {
    return !lesson.isOwn() || own.stream().anyMatch(one -> one.id().equals(lesson.id()));
  }

  /**
   * The user's own, ungraded tests of a lab; null stands for Paxos, whose parts are one solution.
   */
  public List<LessonMethod> ungraded(@Nullable InstalledLab lab, Path root) {
    List<LessonMethod> tests = new ArrayList<>();
    for (LessonMethod test : OwnLessons.of(root)) {
      boolean belongs = lab == null ? test.lab() == null : labOf(test).equals(lab.name());
      if (belongs && !grades(test)) {
        tests.add(test);
      }
    }
    return tests;
  }

  /** The tests of a lab that the course includes, with the course's settings. */
  public List<LessonMethod> taught(Assignment lab) {
    return taught(of(lab));
  }

  /** Those of these tests that the course includes, with the course's settings. */
  public List<LessonMethod> taught(List<LessonMethod> lessons) {
    return played(
        lessons.stream()
            .filter(one -> rubric(one).map(r -> !r.taught(List.of(one)).isEmpty()).orElse(true))
            .toList());
  }

  /** The given tests with the course's points, seeds and bounds. */
  public List<LessonMethod> played(List<LessonMethod> lessons) {
    List<LessonMethod> graded = own.isEmpty() ? List.of() : all();
    return lessons.stream()
        .map(lesson -> withPointsIn(graded, lesson))
        .map(lesson -> rubric(lesson).map(course -> course.forStudents(lesson)).orElse(lesson))
        .toList();
  }

  /** A test that got points back from a replaced one has them even if it runs alone. */
  private static LessonMethod withPointsIn(List<LessonMethod> graded, LessonMethod test) {
    for (LessonMethod same : graded) {
      if (!test.isOwn() && same.id().equals(test.id()) && labOf(same).equals(labOf(test))) {
        return test.with(same.points(), test.seeds(), test.partial(), test.bounds());
      }
    }
    return test;
  }

  /** The rubric for a test: its lab's, or else the whole course's. */
  private Optional<CourseRubric> rubric(LessonMethod lesson) {
    return Optional.ofNullable(rubrics.get(labOf(lesson))).or(() -> rubric);
  }

  /** The name of the lab or part that a test belongs to. */
  public static String labOf(LessonMethod lesson) {
    return lesson.lab() == null ? Part.of(lesson).name() : lesson.lab().name();
  }

  /** True if students must never see a test. */
  public boolean hides(LessonMethod lesson) {
    return rubric(lesson)
        .filter(its -> its.visibility(lesson.id(), SeedKind.VISIBLE) == Visibility.HIDDEN)
        .isPresent();
  }

  /** The default hint level for a report on these tests. */
  public Hints hints(List<LessonMethod> lessons) {
    return lessons.stream()
        .findFirst()
        .flatMap(this::rubric)
        .or(() -> rubric)
        .map(CourseRubric::hints)
        .orElseGet(GradedSuite::hints);
  }
}
