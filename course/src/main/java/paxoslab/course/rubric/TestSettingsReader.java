package paxoslab.course.rubric;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import paxoslab.config.JsonFile.Fields;
import paxoslab.course.rubric.CourseRubric.TestSettings;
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

  private TestSettingsReader() {}

  static List<Fields> entries(Fields top) {
    return top.items("lessons", "a test");
  }

  /**
   * The settings of each test that the file lists, by id. It may list the tests of other labs too.
   */
  static Map<String, TestSettings> read(Fields top, Set<String> knownIds) {
    Map<String, TestSettings> settings = new LinkedHashMap<>();
    for (Fields entry : entries(top)) {
      String id = entry.allowOnly(TEST_FIELDS).require("id").text("id");
      if (id != null && !knownIds.contains(id)) {
        entry.reportError(
            "id", "there is no test " + id + " in section 7 of handout.md or in lessons/src");
      } else if (id != null && settings.put(id, readEntry(entry)) != null) {
        entry.reportError("id", "test " + id + " appears twice; remove one");
      }
    }
    return settings;
  }

  private static TestSettings readEntry(Fields entry) {
    return new TestSettings(
        entry.integer("points", 0),
        entry.integer("secretPoints", 0),
        entry.integer("seeds", 1),
        entry.integer("secretSeeds", 1),
        entry.flag("partial"),
        Bounds.Changes.in(entry),
        Visibility.read(entry, "visibility"),
        Visibility.read(entry, "secretVisibility"));
  }
}
