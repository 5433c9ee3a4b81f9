package paxoslab.course.rubric;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;
import paxoslab.course.CourseException;
import paxoslab.course.CourseZone;
import paxoslab.course.Digests;
import paxoslab.course.Student;
import paxoslab.diagnose.Hints;
import paxoslab.intake.DecodedText;
import paxoslab.lab.ConsensusProtocol;
import paxoslab.runner.LessonMethod;
import paxoslab.scenario.Bounds;

/**
 * A course's grading rules. They are read from a file, usually {@code course.json}, that overrides
 * the test suite's defaults.
 *
 * <p>Each graded test (a {@link LessonMethod}) runs once for each of several random seeds. If the
 * staff grade with a secret, each test has two <i>parts</i>, which share its points. The
 * <i>visible</i> part uses the seeds that students can run, and the <i>secret</i> part uses seeds
 * derived from the secret. {@link #parts} computes each part's points, number of seeds and limits.
 *
 * @param assignment the assignment's name in gradebooks
 * @param zone the time zone for reading learning platforms' times and showing times on pages
 * @param hints how much students learn about a failure
 * @param visibility when students see the results for a test's visible seeds
 * @param attestedShare the maximum percentage of all points for tests that rely on the student's
 *     process to report its own violations, such as leaked memory
 * @param soloPeers the number of a submission's peers that are replayed in isolation to detect
 *     cheating
 * @param bounds the limits, such as the time to reach a decision, for tests that don't set their
 *     own
 * @param laws the invariants that cost points only in some tests, each with those tests; null for
 *     the suite's default
 * @param leftOut the ids or id prefixes of the tests that the course omits
 * @param stages milestones with their own due dates. If there are any, only their tests are graded
 * @param testSettings the settings of individual tests, by id
 * @param origins for each test that a release split off from an older one and that the file doesn't
 *     list, the older test's id
 * @param base whose consensus protocol a lab runs on, if it builds on one; null if the file doesn't
 *     say
 */
public record CourseRubric(
    String assignment,
    CourseZone zone,
    @Nullable Instant due,
    LatePolicy late,
    Hints hints,
    Visibility visibility,
    SecretSettings secret,
    int attestedShare,
    int soloPeers,
    Bounds bounds,
    @Nullable Map<String, Set<String>> laws,
    Set<String> leftOut,
    List<Stage> stages,
    Map<String, TestSettings> testSettings,
    Map<String, String> origins,
    @Nullable Base base) {
  /** The suite's default rubric. With a secret, the secret seeds are worth half of the points. */
  public static final CourseRubric DEFAULT =
      new RubricReader("the suite", List.of(), List.of(), List.of()).read("{}", /* lab= */ "");

  /** The default rubric with an assignment name. */
  public static CourseRubric defaultFor(String assignment) {
    return DEFAULT.with(assignment, /* newDue= */ null, /* newStages= */ List.of(), Map.of());
  }

  CourseRubric withTestSettings(Map<String, TestSettings> newSettings) {
    return with(assignment, due, stages, newSettings);
  }

  private CourseRubric with(
      String newAssignment,
      @Nullable Instant newDue,
      List<Stage> newStages,
      Map<String, TestSettings> newSettings) {
    return new CourseRubric(
        newAssignment,
        zone,
        newDue,
        late,
        hints,
        visibility,
        secret,
        attestedShare,
        soloPeers,
        bounds,
        laws,
        leftOut,
        newStages,
        newSettings,
        origins,
        base);
  }

  /**
   * A milestone of the assignment, which is submitted separately.
   *
   * @param tests test ids or id prefixes
   * @param due null for the assignment's due date
   */
  public record Stage(String name, Set<String> tests, @Nullable Instant due) {}

  /** One part of a test. Its {@code test} has that part's points and number of seeds. */
  public record PartPlan(SeedKind seedKind, LessonMethod test) {}

  /** The rubric for one of the course's stages. */
  public CourseRubric forStage(String name) {
    for (Stage stage : stages) {
      if (stage.name().equalsIgnoreCase(name.strip())) {
        Instant stageDue = stage.due() == null ? due : stage.due();
        return with(assignment + ", " + stage.name(), stageDue, List.of(stage), testSettings);
      }
    }
    String stageNames = String.join(", ", stages.stream().map(Stage::name).toList());
    throw new CourseException(
        "the course has no stage '%s'; it has %s"
            .formatted(name, stageNames.isEmpty() ? "none" : stageNames));
  }

  /**
   * The settings for the secret parts of tests.
   *
   * @param share their percentage of each test's points, which is rounded up to whole points
   */
  public record SecretSettings(int share, Visibility visibility) {}

  /**
   * The settings of one test; null means the default.
   *
   * @param points the points of both parts together
   * @param secretPoints the points of the secret part
   * @param seeds the number of seeds in the visible part
   * @param secretSeeds the number of seeds in the secret part
   * @param partial true if passing with only some seeds earns partial credit
   * @param topicShare its share of the points that the file gives to its topic
   */
  record TestSettings(
      @Nullable Integer points,
      @Nullable Integer secretPoints,
      @Nullable Integer seeds,
      @Nullable Integer secretSeeds,
      @Nullable Boolean partial,
      Bounds.Changes bounds,
      @Nullable Visibility visibility,
      @Nullable Visibility secretVisibility,
      @Nullable Integer topicShare) {
    static final TestSettings DEFAULT =
        new TestSettings(
            null, null, null, null, null, new Bounds.Changes(null, null, null), null, null, null);

    TestSettings withTopicShare(int share) {
      return new TestSettings(
          points,
          secretPoints,
          seeds,
          secretSeeds,
          partial,
          bounds,
          visibility,
          secretVisibility,
          share);
    }
  }

  /**
   * Reads a rubric.
   *
   * @param suite the tests to grade
   * @param known all tests that the file may name, because one file can cover several labs
   * @param root the project, whose reference protocols the file may hand out
   * @throws CourseException if the file is invalid, with one line and location per error
   */
  public static CourseRubric read(
      Path file, List<LessonMethod> suite, List<LessonMethod> known, Path root) throws IOException {
    return read(file, /* lab= */ "", suite, known, root);
  }

  /** Reads the rubric for one of the course's labs, which may override the course's settings. */
  public static CourseRubric read(
      Path file, String lab, List<LessonMethod> suite, List<LessonMethod> known, Path root)
      throws IOException {
    return new RubricReader(file.toString(), suite, known, ConsensusProtocol.all(root))
        .read(readText(file), lab);
  }

  static String readText(Path file) throws IOException {
    if (!Files.isRegularFile(file)) {
      throw new CourseException(file + ": no such rubric");
    }
    DecodedText decoded = DecodedText.decode(Files.readAllBytes(file));
    if (decoded.guessed()) {
      throw new CourseException(file + ": not UTF-8 text; save it as UTF-8");
    }
    return decoded.text();
  }

  /**
   * The tests that the course uses: those that are not left out and, if there are stages, belong to
   * one.
   */
  public List<LessonMethod> selectTests(List<LessonMethod> tests) {
    return tests.stream()
        .filter(test -> !leavesOut(test))
        .filter(
            test ->
                stages.isEmpty()
                    || stages.stream().anyMatch(stage -> matchesAny(test, stage.tests())))
        .toList();
  }

  /** True if the field {@code leaveOut} drops a test. */
  public boolean leavesOut(LessonMethod test) {
    return matchesAny(test, leftOut);
  }

  private boolean matchesAny(LessonMethod test, Set<String> prefixes) {
    return prefixes.stream().anyMatch(test.id()::startsWith)
        || prefixes.stream().anyMatch(origin(test.id())::startsWith);
  }

  /**
   * The id that the file uses for a test. A file that doesn't list a split-off test may predate the
   * split, so the original's id covers both.
   */
  private String origin(String id) {
    return origins.getOrDefault(id, id);
  }

  /** A test as students run it, without a secret part. */
  public LessonMethod forStudents(LessonMethod test) {
    return configure(test, totalPoints(test), visibleSeeds(test));
  }

  /**
   * All test parts to run: the visible ones, then the secret ones.
   *
   * @param withSecret whether there is a secret; if not, the visible part is worth all points
   */
  public List<PartPlan> parts(List<LessonMethod> tests, boolean withSecret) {
    List<PartPlan> plans = new ArrayList<>();
    for (LessonMethod test : tests) {
      int points = totalPoints(test) - (withSecret ? secretPoints(test) : 0);
      plans.add(new PartPlan(SeedKind.VISIBLE, configure(test, points, visibleSeeds(test))));
    }
    if (withSecret) {
      for (LessonMethod test : tests) {
        int seeds = orDefault(settingsOf(test.id()).secretSeeds(), visibleSeeds(test));
        plans.add(new PartPlan(SeedKind.SECRET, configure(test, secretPoints(test), seeds)));
      }
    }
    return plans;
  }

  int totalPoints(LessonMethod test) {
    Integer pointsInFile = settingsOf(test.id()).points();
    if (pointsInFile != null) {
      return pointsInFile;
    }
    // Points that the file gives to the original of a split-off test cover both tests.
    boolean pointsStayWithOrigin = settingsOf(origin(test.id())).points() != null;
    return pointsStayWithOrigin ? 0 : orDefault(settingsOf(test.id()).topicShare(), test.points());
  }

  private int secretPoints(LessonMethod test) {
    int total = totalPoints(test);
    int visible = total * (100 - secret.share()) / 100;
    return orDefault(settingsOf(test.id()).secretPoints(), total - visible);
  }

  private int visibleSeeds(LessonMethod test) {
    return orDefault(settingsOf(test.id()).seeds(), test.seeds());
  }

  /** The test with these points and seeds, and with the rubric's other settings for it. */
  private LessonMethod configure(LessonMethod test, int points, int seeds) {
    TestSettings settings = settingsOf(test.id());
    // The course's limits replace only those that the test left at their defaults.
    Bounds courseBounds = test.bounds().usual(bounds);
    LessonMethod configured =
        test.with(
            points,
            seeds,
            orDefault(settings.partial(), test.partial()),
            courseBounds.with(settings.bounds()));
    return laws == null ? configured : configured.withLaws(laws);
  }

  public Visibility visibility(String testId, SeedKind seedKind) {
    TestSettings settings = settingsOf(origin(testId));
    return seedKind == SeedKind.SECRET
        ? orDefault(settings.secretVisibility(), secret.visibility())
        : orDefault(settings.visibility(), visibility);
  }

  /**
   * The last moment at which any of these students can still submit. Until then, feedback to one
   * student could help another.
   *
   * @return null if a student has no due date
   */
  public @Nullable Instant closingTime(Collection<Student> students) {
    Instant last = due == null ? null : late.closingTime(due, late.freeDays());
    for (Student student : students) {
      Instant studentDue = student.effectiveDue(due);
      if (studentDue == null) {
        return null;
      }
      Instant end = late.closingTime(studentDue, late.freeDaysOf(student));
      last = last == null || end.isAfter(last) ? end : last;
    }
    return last;
  }

  TestSettings settingsOf(String testId) {
    return testSettings.getOrDefault(testId, TestSettings.DEFAULT);
  }

  static <T> T orDefault(@Nullable T given, T defaultValue) {
    return given == null ? defaultValue : given;
  }

  /**
   * A digest of the tests with their points, seeds and limits, which shows whether a saved result
   * is still valid. It omits dates and visibility, which change no result.
   */
  public String digest(List<LessonMethod> tests) {
    return digest(tests, LessonMethod::points);
  }

  /** The digest without the points. While it stays the same, the same tests pass and fail. */
  public String verdictDigest(List<LessonMethod> tests) {
    return digest(tests, test -> 0);
  }

  private String digest(List<LessonMethod> tests, ToIntFunction<LessonMethod> points) {
    StringBuilder text = new StringBuilder("solo " + soloPeers + '\n');
    for (PartPlan plan : parts(tests, /* withSecret= */ true)) {
      text.append(plan.seedKind()).append(' ').append(digestLine(plan.test(), points)).append('\n');
    }
    parts(tests, /* withSecret= */ false)
        .forEach(plan -> text.append(digestLine(plan.test(), points)).append('\n'));
    return Digests.ofText(text.toString());
  }

  private static String digestLine(LessonMethod test, ToIntFunction<LessonMethod> points) {
    // The rules whose violations this test only notes, without failing.
    Set<String> toleratedRules = new TreeSet<>(test.noted());
    return test.id()
        + " "
        + points.applyAsInt(test)
        + " "
        + test.seeds()
        + " "
        + test.partial()
        + " "
        + test.bounds()
        + " "
        + toleratedRules;
  }
}
