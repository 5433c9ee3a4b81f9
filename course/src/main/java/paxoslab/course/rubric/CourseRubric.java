package paxoslab.course.rubric;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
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
import paxoslab.lab.ConsensusProtocol;
import paxoslab.runner.LessonMethod;
import paxoslab.scenario.Bounds;

/**
 * A course's grading rules, read from a file that overrides the test suite's default rubric.
 *
 * @param assignment the assignment's name in gradebooks
 * @param zone the time zone for reading learning platforms' times and showing times on pages
 * @param hints how much students learn about a failure
 * @param visibility when students see the results for a test's visible seeds
 * @param attestedShare the percentage of all points that may depend on something that only the
 *     peers' process can observe
 * @param soloPeers the number of a submission's peers that are replayed in isolation
 * @param bounds the bounds for tests that don't set their own
 * @param laws the tests that each invariant can fail; null for the suite's default
 * @param leftOut the ids or id prefixes of the tests that the course omits
 * @param stages milestones with their own due dates, which together cover all tests; may be empty
 * @param lessons the settings of individual tests, by id
 * @param origins by id, the older test that each test was split from, unless the file lists it
 * @param base for a lab that builds on a consensus protocol; null if the file doesn't set it
 */
public record CourseRubric(
    String assignment,
    CourseZone zone,
    @Nullable Instant due,
    LatePolicy late,
    Hints hints,
    Visibility visibility,
    SecretTerms secret,
    int attestedShare,
    int soloPeers,
    Bounds bounds,
    @Nullable Map<String, Set<String>> laws,
    Set<String> leftOut,
    List<Stage> stages,
    Map<String, LessonTerms> lessons,
    Map<String, String> origins,
    @Nullable Base base) {
  /** The suite's default rubric. With a secret, the secret seeds are worth half of the points. */
  public static final CourseRubric SUITE =
      new RubricReader("the suite", List.of(), List.of(), List.of()).read("{}", "");

  public static CourseRubric suiteOf(String assignment) {
    return SUITE.as(assignment, null, List.of());
  }

  private CourseRubric as(String another, @Nullable Instant itsDue, List<Stage> itsStages) {
    return new CourseRubric(
        another,
        zone,
        itsDue,
        late,
        hints,
        visibility,
        secret,
        attestedShare,
        soloPeers,
        bounds,
        laws,
        leftOut,
        itsStages,
        lessons,
        origins,
        base);
  }

  /**
   * A milestone of the assignment, which is submitted separately.
   *
   * @param lessons test ids or id prefixes
   * @param due null for the assignment's due date
   */
  public record Stage(String name, Set<String> lessons, @Nullable Instant due) {}

  public record PartPlan(SeedKind part, LessonMethod lesson) {}

  /** The rubric for one of the course's stages. */
  public CourseRubric at(String name) {
    for (Stage stage : stages) {
      if (stage.name().equalsIgnoreCase(name.strip())) {
        Instant itsDue = stage.due() == null ? due : stage.due();
        return as(assignment + ", " + stage.name(), itsDue, List.of(stage));
      }
    }
    String all = String.join(", ", stages.stream().map(Stage::name).toList());
    throw new CourseException(
        "the course has no stage '%s'; it has %s".formatted(name, all.isEmpty() ? "none" : all));
  }

  /**
   * The settings for the secret parts of tests.
   *
   * @param share their percentage of each test's points; they also get rounding remainders
   */
  public record SecretTerms(int share, Visibility visibility) {}

  /**
   * The settings of one test; null means the default.
   *
   * @param points the points of both parts together
   * @param secretPoints the points of the secret part
   * @param seeds the number of seeds in the visible part
   * @param secretSeeds the number of seeds in the secret part
   * @param partial true if passing with only some seeds earns partial credit
   */
  record LessonTerms(
      @Nullable Integer points,
      @Nullable Integer secretPoints,
      @Nullable Integer seeds,
      @Nullable Integer secretSeeds,
      @Nullable Boolean partial,
      Bounds.Changes bounds,
      @Nullable Visibility visibility,
      @Nullable Visibility secretVisibility) {
    static final LessonTerms USUAL =
        new LessonTerms(
            null, null, null, null, null, new Bounds.Changes(null, null, null), null, null);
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
    return read(file, "", suite, known, root);
  }

  /** Reads the rubric for one of the course's labs, which may override the course's settings. */
  public static CourseRubric read(
      Path file, String lab, List<LessonMethod> suite, List<LessonMethod> known, Path root)
      throws IOException {
    return new RubricReader(file.toString(), suite, known, ConsensusProtocol.all(root))
        .read(text(file), lab);
  }

  static String text(Path file) throws IOException {
    if (!Files.isRegularFile(file)) {
      throw new CourseException(file + ": no such rubric");
    }
    try {
      return Files.readString(file);
    } catch (CharacterCodingException e) {
      throw new CourseException(file + ": not UTF-8 text; save it as UTF-8");
    }
  }

  public List<LessonMethod> taught(List<LessonMethod> all) {
    return all.stream()
        .filter(lesson -> !isAmong(lesson, leftOut))
        .filter(
            lesson ->
                stages.isEmpty() || stages.stream().anyMatch(s -> isAmong(lesson, s.lessons())))
        .toList();
  }

  private boolean isAmong(LessonMethod lesson, Set<String> prefixes) {
    return prefixes.stream().anyMatch(lesson.id()::startsWith)
        || prefixes.stream().anyMatch(origin(lesson.id())::startsWith);
  }

  /**
   * The id that the file uses for a test. A file that doesn't list a split-off test may predate the
   * split, so the original's id covers both.
   */
  private String origin(String id) {
    return origins.getOrDefault(id, id);
  }

  /** A test as students run it, without a secret part. */
  public LessonMethod forStudents(LessonMethod lesson) {
    return part(lesson, false, false);
  }

  /**
   * All test parts to run: the visible ones, then the secret ones.
   *
   * @param withSecret whether there is a secret; if not, the visible part is worth all points
   */
  public List<PartPlan> parts(List<LessonMethod> chosen, boolean withSecret) {
    List<PartPlan> plans = new ArrayList<>();
    for (LessonMethod lesson : chosen) {
      plans.add(new PartPlan(SeedKind.VISIBLE, part(lesson, false, withSecret)));
    }
    if (withSecret) {
      chosen.forEach(one -> plans.add(new PartPlan(SeedKind.SECRET, part(one, true, true))));
    }
    return plans;
  }

  private LessonMethod part(LessonMethod lesson, boolean isSecret, boolean withSecret) {
    LessonTerms terms = terms(lesson.id());
    boolean pointsStayWithOrigin = terms(origin(lesson.id())).points() != null;
    int all = or(terms.points(), pointsStayWithOrigin ? 0 : lesson.points());
    int hidden = or(terms.secretPoints(), all - all * (100 - secret.share()) / 100);
    int visible = withSecret ? all - hidden : all;
    int points = isSecret ? hidden : visible;
    int seeds = or(terms.seeds(), lesson.seeds());
    LessonMethod played =
        lesson.with(
            points,
            isSecret ? or(terms.secretSeeds(), seeds) : seeds,
            or(terms.partial(), lesson.partial()),
            lesson.bounds().usual(bounds).with(terms.bounds()));
    return laws == null ? played : played.withLaws(laws);
  }

  public Visibility visibility(String lesson, SeedKind part) {
    LessonTerms terms = terms(origin(lesson));
    return part == SeedKind.SECRET
        ? or(terms.secretVisibility(), secret.visibility())
        : or(terms.visibility(), visibility);
  }

  /**
   * The last moment at which any of these students can still submit. Until then, feedback to one
   * student could help another.
   *
   * @return null if a student has no due date
   */
  public @Nullable Instant closes(Collection<Student> students) {
    Instant last = due == null ? null : late.closes(due, late.freeDays());
    for (Student student : students) {
      Instant own = student.dueOr(due);
      if (own == null) {
        return null;
      }
      Instant end = late.closes(own, late.freeDaysOf(student));
      last = last == null || end.isAfter(last) ? end : last;
    }
    return last;
  }

  private LessonTerms terms(String lesson) {
    return lessons.getOrDefault(lesson, LessonTerms.USUAL);
  }

  static <T> T or(@Nullable T given, T usual) {
    return given == null ? usual : given;
  }

  /**
   * A digest of the tests and their points. It omits dates and visibility, which change no result.
   */
  public String digest(List<LessonMethod> chosen) {
    return digest(chosen, LessonMethod::points);
  }

  /** The digest without the points, which change no verdict. */
  public String verdictDigest(List<LessonMethod> chosen) {
    return digest(chosen, lesson -> 0);
  }

  private String digest(List<LessonMethod> chosen, ToIntFunction<LessonMethod> points) {
    StringBuilder all = new StringBuilder("solo " + soloPeers + '\n');
    for (PartPlan plan : parts(chosen, true)) {
      all.append(plan.part()).append(' ').append(line(plan.lesson(), points)).append('\n');
    }
    parts(chosen, false).forEach(plan -> all.append(line(plan.lesson(), points)).append('\n'));
    return Digests.ofText(all.toString());
  }

  private static String line(LessonMethod lesson, ToIntFunction<LessonMethod> points) {
    return lesson.id()
        + " "
        + points.applyAsInt(lesson)
        + " "
        + lesson.seeds()
        + " "
        + lesson.partial()
        + " "
        + lesson.bounds()
        + " "
        + new TreeSet<>(lesson.noted());
  }
}
