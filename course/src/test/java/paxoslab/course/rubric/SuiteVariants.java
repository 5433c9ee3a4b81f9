package paxoslab.course.rubric;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import paxoslab.config.ProjectRoot;
import paxoslab.course.rubric.GeneratedCourse.Suite;
import paxoslab.runner.LessonMethod;
import paxoslab.store.Part;

/** Parts A and B as an earlier release had them. */
final class SuiteVariants {
  private SuiteVariants() {}

  /** The tests and points of a release. */
  static Suite released(Part part, String commit) throws IOException {
    Map<String, Integer> points = new TreeMap<>();
    entries(releasedRubric(part, commit))
        .forEach(
            entry -> points.put(entry.get("id").getAsString(), entry.get("points").getAsInt()));
    List<LessonMethod> tests =
        part.lessons().stream().filter(test -> points.containsKey(test.id())).toList();
    return new Suite(part.name(), tests, points);
  }

  private static String packageOf(Part part) {
    return part == Part.A ? "graded" : "store";
  }

  private static JsonObject releasedRubric(Part part, String commit) throws IOException {
    String file = "engine/src/test/released/%s/rubrics/%s.json".formatted(commit, packageOf(part));
    return JsonParser.parseString(Files.readString(ProjectRoot.ofProcess().resolve(file)))
        .getAsJsonObject();
  }

  private static List<JsonObject> entries(JsonObject rubric) {
    List<JsonObject> entries = new ArrayList<>();
    for (JsonElement topic : rubric.getAsJsonArray("topics")) {
      topic
          .getAsJsonObject()
          .getAsJsonArray("lessons")
          .forEach(entry -> entries.add(entry.getAsJsonObject()));
    }
    return entries;
  }
}
