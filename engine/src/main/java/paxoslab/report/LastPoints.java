package paxoslab.report;

import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import paxoslab.runner.LessonResult;
import paxoslab.util.LineWrap;
import paxoslab.util.Phrases;
import paxoslab.util.files.WholeFile;

/**
 * Stores the points that each test earned in its latest run, and explains a drop. A student who
 * fixes a bug may lose points, because code that gets further can reach other bugs.
 *
 * <p>{@code results.json} isn't enough, because it holds only the tests of one grading, perhaps a
 * single test.
 */
public record LastPoints(Path file) {
  private static final Gson GSON = new Gson();

  /** The points by test, of one solution. */
  private record Content(String solution, Map<String, Integer> earned) {}

  /**
   * Records a grading's points.
   *
   * @return why its tests earned less than before, as a line that ends with a line feed; empty if
   *     they didn't, or if a test is new
   */
  public String update(Grading grading) throws IOException {
    Map<String, Integer> earned = new TreeMap<>(read(grading.solution()));
    String explanation = describeDrop(earned, grading);
    grading.results().forEach(result -> earned.put(key(result), result.earned()));
    WholeFile.write(file, GSON.toJson(new Content(grading.solution(), earned)));
    return explanation;
  }

  private Map<String, Integer> read(String solution) throws IOException {
    try {
      Content content = GSON.fromJson(Files.readString(file), Content.class);
      boolean isSameSolution = content != null && solution.equals(content.solution);
      return isSameSolution && content.earned != null ? content.earned : Map.of();
    } catch (NoSuchFileException | JsonParseException _) {
      return Map.of(); // The report then omits the comparison.
    }
  }

  /** Test ids are unique only within a lab. */
  private static String key(LessonResult result) {
    return result.runs().getFirst().trace().header().lab() + "/" + result.lesson().id();
  }

  private static String describeDrop(Map<String, Integer> before, Grading grading) {
    Set<String> worsenedTests = new HashSet<>();
    int pointsLost = 0;
    int pointsGained = 0;
    for (LessonResult result : grading.results()) {
      Integer previous = before.get(key(result));
      if (previous == null) {
        return "";
      }
      boolean fell = previous > result.earned();
      if (fell && result.passed()) {
        continue; // The test still passes, so the course has lowered its points.
      } else if (fell) {
        worsenedTests.add(result.lesson().id());
        pointsLost += previous - result.earned();
      } else {
        pointsGained += result.earned() - previous;
      }
    }
    return pointsLost <= pointsGained ? "" : formatDrop(pointsLost, worsenedTests, grading);
  }

  private static String formatDrop(int pointsLost, Set<String> worsenedTests, Grading grading) {
    List<Mistake> mistakes = grading.mistakes();
    List<String> reasons = new ArrayList<>();
    for (int i = 0; i < mistakes.size(); i++) {
      List<String> ids =
          mistakes.get(i).lessonIds().stream().filter(worsenedTests::contains).toList();
      if (!ids.isEmpty()) {
        String verb = ids.size() == 1 ? "now fails " : "now fail ";
        String fail = reasons.isEmpty() ? verb : "";
        reasons.add("%s %sby problem %d".formatted(ScoredBug.formatTestIds(ids), fail, i + 1));
      }
    }
    String text =
        ("Some tests earn %s fewer than last time: %s. Look at your last change first: it broke something, or your"
                + " code now gets as far as an older bug (handout §8.1).")
            .formatted(Phrases.count(pointsLost, "point"), String.join(", ", reasons));
    return String.join("\n", LineWrap.wrap(text, Report.WIDTH)) + "\n";
  }
}
