package paxoslab.visualizer.view.start;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A rule that the last {@code ./lab test} found violated, with the trace of the first test that
 * shows it.
 *
 * @param id the test's id
 */
record FailedTest(String id, String title, String text, Path trace) {
  /** The test's id and title. */
  String testName() {
    return id + " " + title;
  }

  /** Reads the failures in a results file, in test order. An unreadable file has none. */
  static List<FailedTest> in(Path results) {
    List<FailedTest> failures = new ArrayList<>();
    try {
      Set<String> rules = new HashSet<>();
      JsonObject all = JsonParser.parseString(Files.readString(results)).getAsJsonObject();
      for (JsonElement one : all.getAsJsonArray("lessons")) {
        JsonObject lesson = one.getAsJsonObject();
        JsonObject failure = lesson.getAsJsonObject("failure");
        if (failure == null || !failure.has("trace")) {
          continue;
        }
        Path name = Path.of(failure.get("trace").getAsString()).getFileName();
        Path trace = results.resolveSibling(name.toString());
        if (Files.isRegularFile(trace) && rules.add(failure.get("rule").getAsString())) {
          String id = lesson.get("id").getAsString();
          String title = lesson.get("title").getAsString();
          failures.add(new FailedTest(id, title, failure.get("text").getAsString(), trace));
        }
      }
      return failures;
    } catch (IOException | RuntimeException e) {
      // The file is missing or from another program, so the page shows no failures.
      return List.of();
    }
  }
}
