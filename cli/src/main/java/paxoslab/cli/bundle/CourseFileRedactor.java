package paxoslab.cli.bundle;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.List;
import paxoslab.cli.common.CourseFile;
import paxoslab.cli.common.Json;
import paxoslab.cli.common.UserError;
import paxoslab.config.JsonFile;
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
    redactor.leaveOutHiddenTests(copy);
    redactor.nameLabsWithHiddenTests(copy);
    return Json.text(copy);
  }

  private void nameLabsWithHiddenTests(JsonObject json) {
    List<String> names = new ArrayList<>();
    for (Assignment lab : course.labs()) {
      if (course.includedTests(lab).stream()
          .anyMatch(
              test -> test.points() > 0 && (test.isWithheld() || hiddenIds.contains(test.id())))) {
        names.add(lab.name());
      }
    }
    if (!names.isEmpty()) {
      json.addProperty("hiddenTests", String.join(" ", names));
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
          hiddenIds.add(test.get("id").getAsString());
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
    if (json.get("labs") instanceof JsonArray labs) {
      // A lab's own list replaces the course's, so it needs the ids too.
      for (JsonElement item : labs) {
        if (item instanceof JsonObject lab && lab.has("leaveOut")) {
          extendLeaveOut(lab);
        }
      }
    }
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
    return object.has(field) ? JsonFile.strip(object.get(field).getAsString()) : "";
  }
}
