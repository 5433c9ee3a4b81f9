package paxoslab.cli.bundle;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import paxoslab.cli.common.CourseFile;
import paxoslab.cli.common.UserError;
import paxoslab.config.JsonFile;
import paxoslab.course.rubric.CourseRubric;
import paxoslab.course.rubric.TopicPoints;
import paxoslab.report.ResultsFile;
import paxoslab.runner.LessonMethod;
import paxoslab.store.Assignment;

/**
 * Turns the staff's {@code course.json} into the students' copy. It removes the settings for secret
 * seeds and other checks that only the grader makes. It also lists the hidden tests under {@code
 * leaveOut}, so that they look like tests that the course doesn't use. Students learn only which
 * labs have such tests.
 */
final class CourseFileRedactor {
  private static final List<String> SECRET_FIELDS =
      List.of("secret", "attested", "solo", "secretPoints", "secretSeeds", "secretVisibility");

  private final CourseFile course;

  /** The ids of the hidden tests whose entries were removed. */
  private final List<String> hiddenIds = new ArrayList<>();

  private CourseFileRedactor(CourseFile course) {
    this.course = course;
  }

  /**
   * Returns the text of the students' copy of {@code json}, the file that {@code course} was read
   * from.
   */
  static String redact(CourseFile course, JsonObject json) {
    JsonObject copy = json.deepCopy();
    CourseFileRedactor redactor = new CourseFileRedactor(course);
    redactor.removeSecrets(copy);
    redactor.removeWithheldIds(copy);
    objects(copy, "labs").forEach(redactor::removeWithheldIds);
    redactor.leaveOutHiddenTests(copy);
    redactor.subtractHiddenPoints(copy);
    redactor.nameLabsWithHiddenTests(copy);
    redactor.liftAttestedLimit(copy);
    // A null in a lab's entry cancels the course's setting.
    return ResultsFile.GSON.newBuilder().serializeNulls().create().toJson(copy) + "\n";
  }

  /**
   * Without the course's own limit or the hidden tests' points, the copy could exceed the default
   * limit.
   */
  private void liftAttestedLimit(JsonObject json) {
    boolean hasHigherLimit =
        Stream.concat(course.rubric().stream(), course.labRubrics().values().stream())
            .anyMatch(rubric -> rubric.attestedShare() > CourseRubric.DEFAULT.attestedShare());
    if (hasHigherLimit || course.allTests().stream().anyMatch(this::isRemoved)) {
      JsonObject attested = new JsonObject();
      attested.addProperty("share", 100);
      json.add("attested", attested);
    }
  }

  /**
   * Removes the ids and prefixes that match no test in a student's folder, where they would be
   * errors.
   */
  private void removeWithheldIds(JsonObject settings) {
    removeWithheldIds(settings, "leaveOut");
    for (JsonObject stage : objects(settings, "stages")) {
      removeWithheldIds(stage, "lessons");
      if (textOrEmpty(stage, "lessons").isEmpty()) {
        settings.getAsJsonArray("stages").remove(stage);
      }
    }
  }

  private void removeWithheldIds(JsonObject settings, String field) {
    List<LessonMethod> handedOut =
        course.allTests().stream().filter(test -> !test.isWithheld()).toList();
    List<String> prefixes = new ArrayList<>(JsonFile.splitNames(textOrEmpty(settings, field)));
    if (prefixes.removeIf(
        prefix -> handedOut.stream().noneMatch(test -> test.id().startsWith(prefix)))) {
      settings.addProperty(field, prefixes.isEmpty() ? null : String.join(" ", prefixes));
    }
  }

  private void nameLabsWithHiddenTests(JsonObject json) {
    List<String> names = new ArrayList<>();
    for (Assignment lab : course.labs()) {
      if (course.includedTests(lab).stream()
          .anyMatch(test -> test.points() > 0 && isRemoved(test))) {
        names.add(lab.name());
      }
    }
    if (!names.isEmpty()) {
      json.addProperty("hiddenTests", String.join(" ", names));
    }
  }

  /** True for a test that only the grader runs. */
  private boolean isRemoved(LessonMethod test) {
    return test.isWithheld()
        || hiddenIds.contains(test.id())
        || (hiddenIds.contains(test.splitFrom()) && course.hides(test));
  }

  /** Takes the hidden tests' points off their topics, or the other tests would get them. */
  private void subtractHiddenPoints(JsonObject json) {
    for (Assignment lab : course.labs()) {
      JsonObject settings =
          objects(json, "labs").stream()
              .filter(
                  entry ->
                      textOrEmpty(entry, "lab").equalsIgnoreCase(lab.name()) && entry.has("topics"))
              .findFirst()
              .orElse(json);
      for (JsonObject topic : objects(settings, "topics")) {
        String points = textOrEmpty(topic, "points");
        if (!points.isEmpty()) {
          int hiddenPoints =
              course.includedTests(lab).stream()
                  .filter(
                      test ->
                          isRemoved(test) && TopicPoints.covers(textOrEmpty(topic, "topic"), test))
                  .mapToInt(LessonMethod::points)
                  .sum();
          topic.addProperty("points", new BigDecimal(points).intValueExact() - hiddenPoints);
        }
      }
    }
  }

  /** Removes secret fields and the entries of hidden tests, at any depth. */
  private void removeSecrets(JsonElement element) {
    if (element instanceof JsonObject object) {
      SECRET_FIELDS.forEach(object::remove);
      object.entrySet().forEach(field -> removeSecrets(field.getValue()));
    } else if (element instanceof JsonArray array) {
      for (JsonElement item : List.copyOf(array.asList())) {
        if (item instanceof JsonObject test && isSourceWithheld(test)) {
          // This test doesn't exist in a student's folder, so it needn't be left out.
          array.remove(item);
        } else if (item instanceof JsonObject test && isHidden(test)) {
          String id = textOrEmpty(test, "id");
          // A lab's own list of tests may replace the one with this entry.
          if (course.allTests().stream()
              .anyMatch(known -> known.id().equals(id) && course.hides(known))) {
            hiddenIds.add(id);
          }
          array.remove(item);
        } else {
          removeSecrets(item);
        }
      }
    }
  }

  private void leaveOutHiddenTests(JsonObject json) {
    if (hiddenIds.isEmpty()) {
      return;
    }
    extendLeaveOut(json);
    // A lab's own list replaces the course's, so it needs the ids too.
    objects(json, "labs").stream().filter(lab -> lab.has("leaveOut")).forEach(this::extendLeaveOut);
  }

  private void extendLeaveOut(JsonObject settings) {
    String ids = textOrEmpty(settings, "leaveOut") + " " + String.join(" ", hiddenIds);
    settings.addProperty("leaveOut", ids.strip());
  }

  /**
   * Returns true for a test that the instructor wrote in {@code lessons/src/hidden}, which students
   * don't get.
   *
   * @throws UserError if the instructor's test is marked as hidden, but its source is elsewhere
   */
  private boolean isSourceWithheld(JsonObject entry) {
    for (LessonMethod test : course.gradedOwnTests()) {
      if (test.id().equals(textOrEmpty(entry, "id"))) {
        if (!test.isWithheld() && isHidden(entry)) {
          throw new UserError(
              "test %s is hidden, but students would get its source; move it to"
                      .formatted(test.id())
                  + " lessons/src/hidden");
        }
        return test.isWithheld();
      }
    }
    return false;
  }

  private static boolean isHidden(JsonObject entry) {
    return entry.has("id") && textOrEmpty(entry, "visibility").equalsIgnoreCase("hidden");
  }

  static String textOrEmpty(JsonObject object, String field) {
    return object.get(field) instanceof JsonPrimitive value
        ? JsonFile.strip(value.getAsString())
        : "";
  }

  /** The objects in a list, which may be absent, or end in the null of a trailing comma. */
  static List<JsonObject> objects(JsonObject parent, String field) {
    if (!(parent.get(field) instanceof JsonArray list)) {
      return List.of();
    }
    return list.asList().stream()
        .filter(JsonElement::isJsonObject)
        .map(JsonElement::getAsJsonObject)
        .toList();
  }
}
