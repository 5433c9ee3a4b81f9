package paxoslab.course.rubric;

import static paxoslab.course.rubric.CourseRubric.orDefault;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import paxoslab.config.JsonFile;
import paxoslab.config.JsonFile.Fields;

/**
 * Finds the settings of a valid course file that have no effect, because they reach no test that
 * counts. A setting that repeats a default isn't reported.
 */
public final class IdleSettings {
  /** The fields that matter only through a lab, whose own field replaces the course's. */
  private static final List<String> FIELDS_FOR_LABS =
      List.of(
          "lessons topics leaveOut stages laws bounds secret unsafe visibility hints solo"
              .split(" "));

  /** By convention, this stands for no test in {@code laws}. */
  private static final String NO_TEST = "none";

  private final String file;
  private final Map<String, LabPoints> pointsByLab;

  /** The settings that share a reason are reported in one line, at the first of them. */
  private final Map<String, List<String>> settingsByReason = new LinkedHashMap<>();

  private final Map<String, Integer> lineByReason = new LinkedHashMap<>();

  private IdleSettings(String file, Map<String, LabPoints> pointsByLab) {
    this.file = file;
    this.pointsByLab = pointsByLab;
  }

  /**
   * Returns the warnings, each with its line and a remedy.
   *
   * @param name the file's name in messages
   * @param pointsByLab the labs that are graded with this file
   */
  public static List<String> in(Path file, String name, Map<String, LabPoints> pointsByLab)
      throws IOException {
    return RubricReader.parse(
        name, CourseRubric.readText(file), new IdleSettings(name, pointsByLab)::warnings);
  }

  private List<String> warnings(Fields top) {
    for (String field : FIELDS_FOR_LABS) {
      checkCoursesField(top, field);
    }
    pointsByLab.forEach((lab, points) -> {
      Fields entry = RubricReader.settingsOf(lab, top);
      for (String field : FIELDS_FOR_LABS) {
        if (entry.fallback().isPresent() && entry.hasOwn(field)) {
          check(entry, field, points, "isn't in lab " + lab);
        }
      }
    });
    List<String> warnings = new ArrayList<>();
    settingsByReason.forEach((reason, settings) ->
        warnings.add(
            "%s:%d: %s %s no effect, because %s"
                .formatted(
                    file,
                    lineByReason.get(reason),
                    String.join(", ", settings),
                    settings.size() == 1 ? "has" : "have",
                    reason)));
    return warnings;
  }

  private void checkCoursesField(Fields top, String field) {
    if (!top.has(field)) {
      return;
    }
    List<TestPoints> reached = new ArrayList<>();
    List<String> labsWithOwnField = new ArrayList<>();
    pointsByLab.forEach((lab, points) -> {
      Fields entry = RubricReader.settingsOf(lab, top);
      if (entry.fallback().isPresent() && entry.hasOwn(field)) {
        labsWithOwnField.add(lab);
      } else {
        reached.addAll(points.tests());
      }
    });
    if (reached.isEmpty()) {
      report(top, field, "the course's " + field, "each lab has its own; move it there");
    } else if (field.equals("unsafe") && !top.object(field).has("share")) {
      report(
          top, field, field, "it has no share; write one, such as {\"share\": 100} for no limit");
    } else {
      String absence =
          labsWithOwnField.isEmpty()
              ? "isn't in a graded lab"
              : "isn't in a graded lab that uses this field (%s has its own)"
                  .formatted(String.join(", ", labsWithOwnField));
      check(top, field, new LabPoints(reached), absence);
    }
  }

  /**
   * Checks one field of the course or of a lab.
   *
   * @param reached the tests of the labs that use this field
   * @param absence says where any other test is missing
   */
  private void check(Fields settings, String field, LabPoints reached, String absence) {
    switch (field) {
      case "lessons" ->
          settings.items(field, "a test").forEach(entry -> checkTest(entry, reached, absence));
      case "topics" ->
          settings.items(field, "a topic").forEach(entry -> checkTopic(entry, reached, absence));
      case "leaveOut" -> {
        for (String prefix : names(settings, field)) {
          if (withPrefix(prefix, reached).tests().isEmpty()) {
            report(settings, field, "leaving out " + prefix, "the test " + absence);
          }
        }
      }
      case "stages" ->
          settings.items(field, "a stage").forEach(stage -> checkStage(stage, reached, absence));
      case "laws" -> checkLaws(settings);
      default -> {}
    }
  }

  private void checkTest(Fields entry, LabPoints reached, String absence) {
    String id = orDefault(entry.text("id"), "");
    LabPoints test = reached.only(candidate -> candidate.id().equals(id));
    // An entry with only an id makes a test known, such as an own test.
    if (test.tests().isEmpty() || entry.names().size() > 1) {
      requireCounted(entry, "id", "the entry of " + id, test, absence);
    }
    String title = entry.text("title");
    if (title != null
        && test.lessons().stream().anyMatch(lesson -> !lesson.title().equals(title))) {
      report(entry, "title", "the title of " + id, "titles come from the tests' sources");
    }
  }

  private void checkTopic(Fields entry, LabPoints reached, String absence) {
    TopicTotal total = PointsCheck.readTotal(entry);
    String topic = ("topic " + orDefault(entry.text("topic"), "")).strip();
    if (total != null) {
      requireCounted(
          entry, "topic", topic, reached.only(test -> total.covers(test.test())), absence);
    } else {
      report(entry, "topic", topic, "the entry has no points; add them");
    }
  }

  private void checkStage(Fields stage, LabPoints reached, String absence) {
    for (String prefix : names(stage, "lessons")) {
      String setting = prefix + " in stage " + stage.text("stage");
      requireCounted(stage, "lessons", setting, withPrefix(prefix, reached), absence);
    }
  }

  /** A rule's list may name the tests of several labs, but takes no prefixes. */
  private void checkLaws(Fields settings) {
    Fields laws = settings.object("laws");
    List<String> ids =
        Stream.concat(
                Stream.of(NO_TEST),
                pointsByLab.values().stream()
                    .flatMap(lab -> lab.tests().stream())
                    .map(TestPoints::id))
            .toList();
    for (String rule : laws.names()) {
      for (String id : names(laws, rule)) {
        if (!ids.contains(id)) {
          report(laws, rule, id + " in " + rule, "no graded lab has that test; write whole ids");
        }
      }
    }
  }

  private void requireCounted(
      Fields entry, String field, String setting, LabPoints tests, String absence) {
    if (tests.tests().isEmpty()) {
      report(entry, field, setting, "the test " + absence);
    } else if (tests.counted().tests().isEmpty()) {
      boolean isLeftOut = tests.tests().getFirst().standing() == TestPoints.Standing.LEFT_OUT;
      report(
          entry, field, setting, isLeftOut ? "leaveOut drops the test" : "no stage has the test");
    }
  }

  private static LabPoints withPrefix(String prefix, LabPoints points) {
    return points.only(test -> test.id().startsWith(prefix));
  }

  private static List<String> names(Fields fields, String name) {
    return JsonFile.splitNames(orDefault(fields.text(name), ""));
  }

  private void report(Fields fields, String field, String setting, String reason) {
    lineByReason.putIfAbsent(reason, fields.line(field));
    settingsByReason.computeIfAbsent(reason, _ -> new ArrayList<>()).add(setting);
  }
}
