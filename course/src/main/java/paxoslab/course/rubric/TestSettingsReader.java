package paxoslab.course.rubric;

import static paxoslab.course.rubric.CourseRubric.orDefault;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import paxoslab.config.JsonFile.Fields;
import paxoslab.course.rubric.CourseRubric.TestSettings;
import paxoslab.runner.LessonMethod;
import paxoslab.scenario.Bounds;

/**
 * Reads and checks a rubric's settings for individual tests, such as {@code {"id": "B18", "points":
 * 20}}. Errors are recorded in the {@link Fields}, and not thrown.
 */
final class TestSettingsReader {
  private static final Set<String> TEST_FIELDS =
      Set.of(
          "id",
          "title",
          "points",
          "secretPoints",
          "seeds",
          "secretSeeds",
          "partial",
          "decideSeconds",
          "minSeconds",
          "calls",
          "visibility",
          "secretVisibility");

  /** The tests to grade, by id. */
  private final Map<String, LessonMethod> suite;

  /** All tests that the file may name, including those of the course's other labs. */
  private final Set<String> knownIds;

  TestSettingsReader(Map<String, LessonMethod> suite, Set<String> knownIds) {
    this.suite = suite;
    this.knownIds = knownIds;
  }

  /** The test entries, both at the top level and under topics as in the suite's rubric. */
  static List<Fields> entries(Fields top) {
    List<Fields> entries = top.items("lessons", "a test");
    for (Fields topic : top.items("topics", "a topic")) {
      entries.addAll(
          topic
              .allowOnly(Set.of("topic", "stage", "points", "lessons"))
              .items("lessons", "a test"));
    }
    return entries;
  }

  /** The settings of each test that the file lists, by id. */
  Map<String, TestSettings> read(Fields top) {
    Map<String, TestSettings> settings = new LinkedHashMap<>();
    for (Fields entry : entries(top)) {
      String id = entry.allowOnly(TEST_FIELDS).require("id").text("id");
      if (id != null && !knownIds.contains(id)) {
        entry.reportError(
            "id", "there is no test " + id + " in section 7 of handout.md or in lessons/src");
      } else if (id != null && settings.put(id, readEntry(entry, id)) != null) {
        entry.reportError("id", "test " + id + " appears twice; remove one");
      }
    }
    return settings;
  }

  private TestSettings readEntry(Fields entry, String id) {
    Integer points = entry.integer("points", 0);
    Integer secretPoints = entry.integer("secretPoints", 0);
    LessonMethod test = suite.get(id);
    if (points == null && secretPoints != null && test != null && secretPoints > test.points()) {
      // The file may predate a release that moved some of this test's points to new tests.
      points = test.points() + pointsSplitOffFrom(id);
    }
    int total = orDefault(points, test == null ? 0 : test.points());
    // The default points of another lab's test are only known when that lab is graded.
    boolean isTotalKnown = points != null || test != null;
    if (secretPoints != null && isTotalKnown && secretPoints > total) {
      entry.reportError(
          "secretPoints",
          "test %s has %d secretPoints of %d points; make it no more than points"
              .formatted(id, secretPoints, total));
    }
    return new TestSettings(
        points,
        secretPoints,
        entry.integer("seeds", 1),
        entry.integer("secretSeeds", 1),
        entry.flag("partial"),
        Bounds.Changes.in(entry),
        Visibility.read(entry, "visibility"),
        Visibility.read(entry, "secretVisibility"),
        /* topicShare= */ null);
  }

  private int pointsSplitOffFrom(String id) {
    return suite.values().stream()
        .filter(test -> test.splitFrom().equals(id))
        .mapToInt(LessonMethod::points)
        .sum();
  }

  /**
   * Checks that attested tests have at most the rubric's percentage of all points. They rely on the
   * student's process to report its own violations, so a student could cheat in them.
   */
  void checkAttestedShare(CourseRubric rubric, Fields top) {
    int maxPercent = rubric.attestedShare();
    Fields source = top.object("attested").has("share") ? top.object("attested") : top;
    long totalPoints = 0;
    long attestedPoints = 0;
    List<String> attestedIds = new ArrayList<>();
    for (LessonMethod test : suite.values()) {
      int points = rubric.totalPoints(test);
      totalPoints += points;
      if (test.attested() && points > 0) {
        attestedPoints += points;
        attestedIds.add(test.id());
      }
    }
    if (attestedPoints * 100 > maxPercent * totalPoints) {
      long percentRoundedUp = (attestedPoints * 100 + totalPoints - 1) / totalPoints;
      String remedy =
          "make it no more than %d %%, or say \"attested\": {\"share\": %d}"
              .formatted(maxPercent, percentRoundedUp);
      source.reportError(
          source.has("share") ? "share" : "lessons",
          "%s have %d of %d points, and only the submission's own process can check them; %s"
              .formatted(String.join(", ", attestedIds), attestedPoints, totalPoints, remedy));
    }
  }
}
