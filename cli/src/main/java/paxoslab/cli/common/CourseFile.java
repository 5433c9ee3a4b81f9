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
 * A course's settings, read from {@code course.json} next to the project's pom. Commands use it to
 * find out which labs and tests the course includes. Students have a copy of the file without its
 * secrets.
 *
 * <p>A <i>lab</i> ({@link Assignment}) is either a part of the Paxos assignment (A, B or D) or a
 * folder in {@code labs}. A <i>rubric</i> holds the course's grading settings: the tests that it
 * leaves out, and the points, seeds and visibility of the others.
 *
 * <p>A {@link LessonMethod} is a test, and a lab's {@code lessons()} are its built-in tests. An
 * <i>own test</i> is one that an instructor or student wrote in {@code lessons/src}; it is graded
 * only if the file names it.
 *
 * @param rubric the rubric of the whole course, or of the lab that the file was read for; empty if
 *     there is no course file
 * @param gradedOwnTests the own tests that the file names
 * @param labs the course's labs, in order; all parts of Paxos unless the file lists labs
 * @param labRubrics the rubric of each lab that the file lists, by the lab's name
 * @param weights the points that a lab counts in the course's total, by the lab's name, if the file
 *     sets them
 * @param labsWithHiddenTests in a student's folder, the labs in which the grader runs further tests
 */
public record CourseFile(
    Optional<CourseRubric> rubric,
    List<LessonMethod> gradedOwnTests,
    List<Assignment> labs,
    Map<String, CourseRubric> labRubrics,
    Map<String, Integer> weights,
    Set<String> labsWithHiddenTests) {
  public static final String NAME = "course.json";

  private static final List<Assignment> PAXOS_PARTS =
      Stream.of(Part.values()).map(Assignment::of).toList();

  /** The default settings, without a course file. */
  public static final CourseFile DEFAULT =
      new CourseFile(Optional.empty(), List.of(), PAXOS_PARTS, Map.of(), Map.of(), Set.of());

  /**
   * Reads the course file of the project in {@code root}, or returns the defaults if it has none.
   */
  public static CourseFile ofProject(Path root) throws IOException {
    Path file = Labs.courseFile(root);
    return Files.isRegularFile(file) ? read(file, root) : DEFAULT;
  }

  /** Reads a course file, with the rubric of the whole course. */
  public static CourseFile read(Path file, Path root) throws IOException {
    return read(file, root, /* gradedLab= */ null);
  }

  /**
   * Reads a course file, with the rubric of {@code gradedLab}, or of the whole course if that is
   * null.
   */
  public static CourseFile read(Path file, Path root, @Nullable Assignment gradedLab)
      throws IOException {
    CourseLabs declared = CourseLabs.read(file);
    List<Assignment> listedLabs = new ArrayList<>();
    Map<String, Integer> weights = new HashMap<>();
    // This map has an entry for every listed lab, even if the file gives it no weight.
    declared
        .weights()
        .forEach(
            (name, weight) -> {
              Assignment lab = Assignment.of(name, root, file);
              listedLabs.add(lab);
              weight.ifPresent(points -> weights.put(lab.name(), points));
            });
    List<Assignment> labs = listedLabs.isEmpty() ? PAXOS_PARTS : List.copyOf(listedLabs);
    List<LessonMethod> ownTests = loadOwnTests(declared.testIds(), labs, root, file);

    // Reading a rubric requires the course's tests, so list them with a preliminary instance.
    CourseFile withoutRubrics =
        new CourseFile(Optional.empty(), ownTests, labs, Map.of(), weights, Set.of());
    List<LessonMethod> knownTests = withoutRubrics.allTests();
    Map<String, CourseRubric> rubrics = new HashMap<>();
    for (Assignment lab : listedLabs) {
      rubrics.put(
          lab.name(),
          CourseRubric.read(file, lab.name(), withoutRubrics.testsOf(lab), knownTests, root));
    }
    CourseRubric rubric;
    if (gradedLab == null) {
      // The whole course's rubric applies to all known tests, and a lab's only to that lab's.
      rubric = CourseRubric.read(file, knownTests, knownTests, root);
    } else if (listedLabs.contains(gradedLab)) {
      rubric = Objects.requireNonNull(rubrics.get(gradedLab.name()));
    } else {
      rubric = withoutRubrics.readRubricOfUnlistedLab(file, gradedLab, root);
    }
    return new CourseFile(
        Optional.of(rubric), ownTests, labs, rubrics, weights, declared.withHiddenTests());
  }

  /** Returns the labs that the file lists explicitly; empty if the course defaults to Paxos. */
  public List<Assignment> listedLabs() {
    return labRubrics.isEmpty() ? List.of() : labs;
  }

  /**
   * Returns true if the course has several labs and not all are parts of Paxos, so that students
   * submit them separately.
   */
  public boolean hasSeparateSubmissions() {
    return labs.size() > 1 && labs.stream().anyMatch(lab -> lab.part() == null);
  }

  /** This course, reduced to one of its labs. */
  public CourseFile restrictedTo(Assignment lab) {
    requireLab(lab.name());
    return new CourseFile(
        rubric, gradedOwnTests, List.of(lab), labRubrics, weights, labsWithHiddenTests);
  }

  private void requireLab(String lab) {
    List<String> names = labs.stream().map(Assignment::name).toList();
    if (names.stream().noneMatch(lab::equalsIgnoreCase)) {
      throw new UserError(
          "the course has no lab %s; it has %s".formatted(lab, String.join(", ", names)));
    }
  }

  private CourseRubric readRubricOfUnlistedLab(Path file, Assignment lab, Path root)
      throws IOException {
    List<LessonMethod> labTests = testsOf(lab);
    List<LessonMethod> knownTests = Stream.concat(labTests.stream(), allTests().stream()).toList();
    return CourseRubric.read(file, lab.name(), labTests, knownTests, root);
  }

  /**
   * Returns the own tests among {@code namedIds}, the test ids in the course file. Most courses
   * have none, so this compiles {@code lessons/src} only if an id is declared there or isn't built
   * in.
   */
  private static List<LessonMethod> loadOwnTests(
      Set<String> namedIds, List<Assignment> labs, Path root, Path file) {
    if (namedIds.isEmpty()) {
      return List.of();
    }
    Set<String> unknownIds = new HashSet<>(namedIds);
    Part.all().forEach(test -> unknownIds.remove(test.id()));
    labs.forEach(lab -> lab.lessons().forEach(test -> unknownIds.remove(test.id())));
    if (unknownIds.isEmpty() && namedIds.stream().noneMatch(id -> OwnLessons.declares(id, root))) {
      return List.of();
    }
    return OwnLessons.load(root, file).stream()
        .filter(test -> namedIds.contains(test.id()))
        .toList();
  }

  /**
   * Returns the lab that a user named, or the course's first lab if {@code lab} is null.
   *
   * @throws UserError if the course lists its labs, and a student names one that is neither listed
   *     nor a prerequisite
   */
  public Assignment resolveLab(@Nullable String lab, Path root) {
    if (lab == null) {
      return labs.get(0);
    }
    // Only the staff's copy of the project has the reference solution's sources.
    boolean isStaff = SolutionFinder.hasDurable(root);
    if (!isStaff
        && !listedLabs().isEmpty()
        && LabPrerequisites.of(labs, root).ungradedLabs().stream()
            .noneMatch(lab::equalsIgnoreCase)) {
      requireLab(lab);
    }
    return Assignment.of(lab, root);
  }

  /** Returns the last listed lab that a solution has begun, or else the course's first lab. */
  public Assignment latestBegunLab(String solution, Path root) {
    List<Assignment> begun = listedLabs().size() > 1 ? begunLabs(solution, root) : List.of();
    return begun.isEmpty() ? labs.get(0) : begun.get(begun.size() - 1);
  }

  /**
   * Returns the labs for which a solution has more than the unimplemented stubs, in the course's
   * order.
   *
   * @param solution {@code skeleton} for the student's code in this project, or a directory or
   *     archive
   */
  public List<Assignment> begunLabs(String solution, Path root) {
    Path sources =
        solution.equals("skeleton")
            ? root.resolve(SolutionFinder.SKELETON_SOURCES)
            : Path.of(solution);
    return labs.stream()
        .filter(lab -> new AttemptDetector(lab.name(), lab.lab()).isBegunIn(sources))
        .toList();
  }

  /** A lab's tests, followed by the course's own tests of that lab. */
  public List<LessonMethod> testsOf(Assignment lab) {
    return OwnLessons.merge(
        lab.lessons(),
        gradedOwnTests.stream().filter(ownTest -> labOf(ownTest).equals(lab.name())).toList());
  }

  /** The tests of Paxos, whether or not the course teaches it, and of the course's labs. */
  public List<LessonMethod> allTests() {
    return Stream.concat(PAXOS_PARTS.stream(), labs.stream().filter(lab -> lab.part() == null))
        .flatMap(lab -> testsOf(lab).stream())
        .toList();
  }

  /** Returns true for a built-in test, and for an own test that the course file names. */
  public boolean grades(LessonMethod test) {
    return !test.isOwn()
        || gradedOwnTests.stream().anyMatch(ownTest -> ownTest.id().equals(test.id()));
  }

  /**
   * Returns a lab's own tests that the course doesn't grade.
   *
   * @param lab null for Paxos, including all its parts
   */
  public List<LessonMethod> ungradedOwnTests(@Nullable InstalledLab lab, Path root) {
    List<LessonMethod> tests = new ArrayList<>();
    for (LessonMethod test : OwnLessons.load(root)) {
      // A test of Paxos has no lab folder, so its lab() is null.
      boolean belongs = lab == null ? test.lab() == null : labOf(test).equals(lab.name());
      if (belongs && !grades(test)) {
        tests.add(test);
      }
    }
    return tests;
  }

  /** The tests of a lab that the course includes, with the course's settings. */
  public List<LessonMethod> includedTests(Assignment lab) {
    return includedTests(testsOf(lab));
  }

  /**
   * Drops the tests that the course leaves out, and applies the course's settings to the others.
   */
  public List<LessonMethod> includedTests(List<LessonMethod> tests) {
    return withCourseSettings(tests.stream().filter(this::includes).toList());
  }

  /** False if the course leaves a test out. */
  public boolean includes(LessonMethod test) {
    Optional<CourseRubric> testRubric = rubricFor(test);
    return testRubric.isEmpty() || !testRubric.get().selectTests(List.of(test)).isEmpty();
  }

  /** Returns the given tests with the course's points, seeds and bounds. */
  public List<LessonMethod> withCourseSettings(List<LessonMethod> tests) {
    // Only own tests can shift points between tests, so without them there is nothing to look up.
    List<LessonMethod> courseTests = gradedOwnTests.isEmpty() ? List.of() : allTests();
    return tests.stream()
        .map(test -> withPointsFrom(courseTests, test))
        .map(test -> rubricFor(test).map(settings -> settings.forStudents(test)).orElse(test))
        .toList();
  }

  /**
   * Returns a built-in test with the points that it has in {@code courseTests}. These may differ
   * from its default: if an own test replaces a built-in test by using its id, the replaced test's
   * points go to the test that it was once split from.
   */
  private static LessonMethod withPointsFrom(List<LessonMethod> courseTests, LessonMethod test) {
    for (LessonMethod candidate : courseTests) {
      if (!test.isOwn()
          && candidate.id().equals(test.id())
          && labOf(candidate).equals(labOf(test))) {
        return test.with(candidate.points(), test.seeds(), test.partial(), test.bounds());
      }
    }
    return test;
  }

  /** Returns the rubric of the test's lab, or else that of the whole course. */
  private Optional<CourseRubric> rubricFor(LessonMethod test) {
    return Optional.ofNullable(labRubrics.get(labOf(test))).or(() -> rubric);
  }

  /** The name of the lab or part that a test belongs to. */
  public static String labOf(LessonMethod test) {
    return test.lab() == null ? Part.of(test).name() : test.lab().name();
  }

  /** True if students must never see a test. */
  public boolean hides(LessonMethod test) {
    return rubricFor(test)
        .filter(
            testRubric -> testRubric.visibility(test.id(), SeedKind.VISIBLE) == Visibility.HIDDEN)
        .isPresent();
  }

  /** True if the grader adds tests to a lab's total that this folder lacks. */
  public boolean hasHiddenTests(String lab) {
    return labsWithHiddenTests.contains(lab);
  }

  /** The default hint level for a report on these tests. */
  public Hints hints(List<LessonMethod> tests) {
    return tests.stream()
        .findFirst()
        .flatMap(this::rubricFor)
        .or(() -> rubric)
        .map(CourseRubric::hints)
        .orElseGet(GradedSuite::hints);
  }
}
