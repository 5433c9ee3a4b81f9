package paxoslab.course.results;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Adds the fields that a {@code result.json} of an earlier release lacks. It runs in memory
 * whenever a result is read, because the staff may copy one into a folder of any version.
 */
final class ResultMigration {
  /** The fields of a report that had a path of the grader's machine, or commands for one reader. */
  private static final Pattern LOCAL_FIELDS =
      Pattern.compile("(?m)^  (?:The test|Watch it|Variables|Debug it) {2,}.*\n(?: {18}.*\n)*");

  private ResultMigration() {}

  static void migrate(JsonObject result) {
    addToParts(result.get("parts"));
    if (result.get("leftOutTests") instanceof JsonObject leftOut) {
      addToParts(leftOut.get("allParts"));
    }
    if (result.get("graded") instanceof JsonObject graded
        && graded.has("paxos")
        && !new JsonPrimitive("B").equals(graded.get("part"))) {
      graded.asMap().putIfAbsent("on", new JsonPrimitive("consensus protocol"));
    }
  }

  private static void addToParts(@Nullable JsonElement parts) {
    for (JsonElement element : parts instanceof JsonArray list ? list : new JsonArray()) {
      JsonObject part = element.getAsJsonObject();
      if (!part.has("topicTitle")) {
        part.add("topicTitle", part.get("topic"));
      }
      if (part.get("failure") instanceof JsonObject failure
          && failure.get("told") instanceof JsonObject report
          && report.get("blocks") instanceof JsonObject blocks) {
        blocks
            .asMap()
            .replaceAll((_, text) ->
                new JsonPrimitive(LOCAL_FIELDS.matcher(text.getAsString()).replaceAll("")));
      }
      // Only the failure that was reported is known.
      if (!part.has("hardViolations")
          && part.get("failure") instanceof JsonObject failure
          && new JsonPrimitive("hard").equals(failure.get("severity"))) {
        JsonArray rules = new JsonArray();
        rules.add(failure.get("rule"));
        part.add("hardViolations", rules);
      } else if (part.has("failure")
          && part.get("earned") instanceof JsonPrimitive earned
          && earned.getAsInt() > 0) {
        // A hard violation would have forfeited the partial credit.
        part.asMap().putIfAbsent("hardViolations", new JsonArray());
      }
    }
  }
}
