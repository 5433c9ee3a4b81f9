package paxoslab.cli.bundle;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import paxoslab.runner.LessonMethod;
import paxoslab.store.Assignment;

/**
 * A random course file, and the points that it should give each test. The points are chosen first,
 * and the file is written to match, so the expectation shares no code with the file's readers.
 */
final class GeneratedCourse {
  /** The graded tests' points, by lab and id. */
  final Map<String, Map<String, Integer>> points = new LinkedHashMap<>();

  private final Set<String> hiddenIds = new HashSet<>();
  private final JsonObject json = new JsonObject();
  private final Random random;

  /** Part A needs the instructor's tests Y01 and Y02, of which the latter's source is hidden. */
  GeneratedCourse(List<Assignment> labs, Random random) {
    this.random = random;
    json.add("attested", object("share", 100));
    json.add("secret", object("share", random.nextInt(101)));
    json.add("late", object("percentPerDay", 12.5));
    for (Assignment lab : labs) {
      JsonObject entry = object("lab", lab.name());
      append(json, "labs", entry);
      points.put(lab.name(), configure(lab, random.nextBoolean() ? entry : json));
    }
  }

  private Map<String, Integer> configure(Assignment lab, JsonObject settings) {
    Map<String, Integer> graded = new TreeMap<>();
    Map<String, List<LessonMethod>> topics = new TreeMap<>();
    for (LessonMethod test : lab.lessons()) {
      topics.computeIfAbsent(test.id().substring(0, 1), key -> new ArrayList<>()).add(test);
    }
    topics.forEach(
        (letter, tests) -> {
          // A multiple of the default points needs no rounding.
          int factor = 1 + random.nextInt(3);
          for (LessonMethod test : tests) {
            graded.put(test.id(), factor * test.points());
            boolean isSplit =
                !test.splitFrom().isEmpty()
                    || lab.lessons().stream()
                        .anyMatch(other -> other.splitFrom().equals(test.id()));
            if (!isSplit && !test.equals(tests.get(0))) {
              vary(test.id(), settings, graded);
            }
          }
          if (factor > 1) {
            JsonObject topic = object("topic", letter);
            topic.addProperty(
                "points", tests.stream().mapToInt(test -> graded.getOrDefault(test.id(), 0)).sum());
            append(settings, "topics", topic);
          }
        });
    if (lab.name().equals("A")) {
      setPoints("Y01", settings, graded);
      setPoints("Y02", settings, graded);
      hiddenIds.add("Y02");
      if (random.nextBoolean()) {
        leaveOut("Y02", settings, graded);
      }
    }
    return graded;
  }

  private void vary(String id, JsonObject settings, Map<String, Integer> graded) {
    switch (random.nextInt(6)) {
      case 0, 1 -> leaveOut(id, settings, graded);
      case 2 -> setPoints(id, settings, graded);
      case 3 -> {
        JsonObject entry = object("id", id);
        entry.addProperty("visibility", "hidden");
        append(settings, "lessons", entry);
        hiddenIds.add(id);
      }
      default -> {}
    }
  }

  private void setPoints(String id, JsonObject settings, Map<String, Integer> graded) {
    JsonObject entry = object("id", id);
    graded.put(id, random.nextInt(200));
    entry.addProperty("points", graded.get(id));
    append(settings, "lessons", entry);
  }

  private static void leaveOut(String id, JsonObject settings, Map<String, Integer> graded) {
    String others = settings.has("leaveOut") ? settings.get("leaveOut").getAsString() + " " : "";
    settings.addProperty("leaveOut", others + id);
    graded.remove(id);
  }

  private static JsonObject object(String field, Object value) {
    return new Gson().toJsonTree(Map.of(field, value)).getAsJsonObject();
  }

  private static void append(JsonObject settings, String list, JsonObject item) {
    if (!settings.has(list)) {
      settings.add(list, new JsonArray());
    }
    settings.getAsJsonArray(list).add(item);
  }

  Map<String, Integer> visiblePoints(String lab) {
    Map<String, Integer> visible = new TreeMap<>(points.getOrDefault(lab, Map.of()));
    visible.keySet().removeAll(hiddenIds);
    return visible;
  }

  /** The file, perhaps with trailing commas or in UTF-16. */
  byte[] file() {
    String text =
        random.nextBoolean() ? json.toString() : json.toString().replaceAll("[}\\]]", ",$0");
    return text.getBytes(random.nextBoolean() ? StandardCharsets.UTF_8 : StandardCharsets.UTF_16);
  }
}
