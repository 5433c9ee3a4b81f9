package paxoslab.course.rubric;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import paxoslab.config.ProjectRoot;
import paxoslab.course.rubric.GeneratedCourse.Suite;
import paxoslab.runner.LessonMethod;
import paxoslab.store.Part;
import paxoslab.trace.files.WholeFile;

/** Parts A and B as an earlier release had them, or with a rubric.json that a user has edited. */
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

  /**
   * Today's tests in a clone that has kept the rubric of 213036229, with other points for a few
   * tests. The tests that were split off since have no entry, and so no points.
   */
  static Suite withEditedRubric(Part part, Random random, Path folder)
      throws IOException, ClassNotFoundException {
    JsonObject rubric = releasedRubric(part, "213036229");
    Map<String, Integer> points = new TreeMap<>();
    for (JsonObject entry : entries(rubric)) {
      if (random.nextInt(8) == 0) {
        entry.addProperty("points", 21 + random.nextInt(20));
      }
      points.put(entry.get("id").getAsString(), entry.get("points").getAsInt());
    }
    WholeFile.write(
        folder.resolve("paxoslab/" + packageOf(part) + "/rubric.json"), rubric.toString());
    return new Suite(part.name(), loadWithResources(part, folder), points);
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

  /** Loads a part's classes again, so that they find the resources in a folder first. */
  private static List<LessonMethod> loadWithResources(Part part, Path folder)
      throws IOException, ClassNotFoundException {
    URL[] path = {
      folder.toUri().toURL(), Part.class.getProtectionDomain().getCodeSource().getLocation()
    };
    ClassLoader loader =
        new URLClassLoader(path, Part.class.getClassLoader()) {
          @Override
          protected synchronized Class<?> loadClass(String name, boolean resolve)
              throws ClassNotFoundException {
            if (!name.startsWith("paxoslab." + packageOf(part) + ".")) {
              return super.loadClass(name, resolve);
            }
            Class<?> loaded = findLoadedClass(name);
            return loaded == null ? findClass(name) : loaded;
          }

          @Override
          public URL getResource(String name) {
            return findResource(name);
          }
        };
    List<Class<?>> classes = new ArrayList<>();
    for (LessonMethod test : part.lessons()) {
      classes.add(loader.loadClass(test.method().getDeclaringClass().getName()));
    }
    return LessonMethod.in(classes.stream().distinct().toList());
  }
}
