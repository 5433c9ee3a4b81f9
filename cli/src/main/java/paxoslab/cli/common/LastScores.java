package paxoslab.cli.common;

import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import com.google.gson.reflect.TypeToken;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import paxoslab.report.Grading;
import paxoslab.util.files.WholeFile;

/** Stores the score of each lab's or part's last whole grading, for {@code ./lab submit}. */
public record LastScores(Path file) {
  private static final Gson GSON = new Gson();

  /**
   * The outcome of one lab's tests.
   *
   * @param sha256 the digest of the sources that were graded
   * @param earned the points after the limit for an unsafe solution
   */
  public record Score(String sha256, int passed, int tests, int earned, int points) {}

  public static LastScores in(Path folder) {
    return new LastScores(folder.resolve("scores.json"));
  }

  /** Replaces a lab's score. The grading has all of that lab's tests, and no others. */
  public void put(String lab, Grading grading) throws IOException {
    // A grading of several labs has only the first one's digest.
    String sha256 =
        Objects.requireNonNull(
            grading.results().getFirst().runs().getFirst().trace().header().solutionSha256());
    Map<String, Score> scores = read();
    scores.put(
        lab,
        new Score(
            sha256,
            grading.passed(),
            grading.results().size(),
            grading.earned(),
            grading.points()));
    WholeFile.write(file, GSON.toJson(scores));
  }

  public Optional<Score> get(String lab) throws IOException {
    return Optional.ofNullable(read().get(lab)).filter(score -> score.sha256() != null);
  }

  private Map<String, Score> read() throws IOException {
    try {
      Map<String, Score> scores =
          GSON.fromJson(Files.readString(file), new TypeToken<TreeMap<String, Score>>() {});
      return scores == null ? new TreeMap<>() : scores;
    } catch (NoSuchFileException | JsonParseException _) {
      return new TreeMap<>(); // Every lab then counts as untested.
    }
  }
}
