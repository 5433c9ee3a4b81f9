package paxoslab.report;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonParseException;
import com.google.gson.annotations.SerializedName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.os.HeldFiles;
import paxoslab.runner.LessonResult;
import paxoslab.util.files.WholeFile;

/**
 * Stores the detailed report of the last grading as {@code why.json}, for the command {@code ./lab
 * why}. The file is next to the grading's traces, and each grading rewrites it, so its format may
 * change.
 *
 * <p>The report groups the failed tests by bug, and shows each bug as a numbered problem. The file
 * has an explanation for each bug and for each failed test. An explanation is a series of hints.
 * Each call of {@link #revealNextHint} reveals one more, and saves how many the student has seen.
 */
public record WhyFile(Path file) {
  private static final Gson GSON = new GsonBuilder().disableHtmlEscaping().create();

  /**
   * The JSON content of the file.
   *
   * @param fullReport the text of the long report
   * @param bugs the explanation of each bug, in the order of the report
   * @param testsOfBugs for each bug, the id of the test whose run explains it
   * @param failedTests the explanation of each failed test's own run
   * @param testIdsByName the ids of the failed tests, by each lower-case name that a user may type
   *     for them
   * @param traceFiles the trace whose failing step follows an explanation's last hint, by {@link
   *     SavedExplanation#testIds}
   * @param tested the solution that was graded; null until there is a report
   */
  private record Content(
      @SerializedName("everything") String fullReport,
      @SerializedName("mistakes") List<SavedExplanation> bugs,
      List<String> testsOfBugs,
      @SerializedName("lessons") List<SavedExplanation> failedTests,
      Extent extent,
      @SerializedName("ids") Map<String, String> testIdsByName,
      @SerializedName("listed") Map<String, String> traceFiles,
      @Nullable TestedSolution tested) {
    static final Content EMPTY = withoutReport(/* process= */ null);

    static Content withoutReport(@Nullable Long process) {
      return new Content(
          /* fullReport= */ "",
          /* bugs= */ List.of(),
          /* testsOfBugs= */ List.of(),
          /* failedTests= */ List.of(),
          new Extent(List.of(), /* notRun= */ 0, process),
          /* testIdsByName= */ Map.of(),
          /* traceFiles= */ Map.of(),

          /* tested= */ null);
    }

    /** Gson sets a missing field to null, whatever its type says. */
    boolean isComplete() {
      return Stream.of(
              fullReport, bugs, testsOfBugs, failedTests, extent, testIdsByName, traceFiles)
          .allMatch(Objects::nonNull);
    }

    String resolveTestId(String name) {
      return testIdsByName.getOrDefault(name.toLowerCase(Locale.ROOT), name);
    }

    SavedExplanation explanationOfTest(String id) {
      return failedTests.stream()
          .filter(explanation -> explanation.testIds.equals(id))
          .findFirst()
          .orElseThrow();
    }
  }

  /**
   * The explanation of a bug, or of one test's failure.
   *
   * @param testIds the ids of the tests that it fails, separated by spaces
   * @param shown how many hints the student has seen
   */
  private record SavedExplanation(
      @SerializedName("lessons") String testIds,
      @SerializedName("steps") List<String> hints,
      int shown) {}

  /** Identifies the solution that was graded. The built-in Paxos lab has the empty name. */
  public record TestedSolution(String lab, String solution, String sha256) {}

  /**
   * What the report covers.
   *
   * @param ran the ids of the tests that have a result
   * @param notRun the number of selected tests without a result
   * @param process the id of the process that is running those tests; null once the grading has
   *     ended
   */
  public record Extent(List<String> ran, int notRun, @Nullable Long process) {
    /**
     * True if the grading's process still exists. A killed grading leaves its process id in the
     * file.
     */
    public boolean isRunning() {
      return process != null && ProcessHandle.of(process).isPresent();
    }
  }

  public static WhyFile in(Path folder) {
    return new WhyFile(folder.resolve("why.json"));
  }

  /** Clears the file when a grading begins, in case the grading ends without a report. */
  public void begin() throws IOException {
    write(Content.withoutReport(ProcessHandle.current().pid()));
  }

  /**
   * Writes the report. In a {@link Grading}, a test is called a lesson, and a bug a {@link
   * Mistake}.
   *
   * @param hintsByTest the hints for each failed test, by id
   * @param running true if this process is still running the other tests
   */
  public void write(
      Report report, Grading grading, Map<String, List<String>> hintsByTest, boolean running)
      throws IOException {
    List<String> ran = grading.results().stream().map(result -> result.lesson().id()).toList();
    Long process = running ? ProcessHandle.current().pid() : null;
    Map<String, String> testIdsByName = new LinkedHashMap<>();
    List<Mistake> bugsAndFailedTests = new ArrayList<>(grading.mistakes());
    for (LessonResult result : grading.results()) {
      if (!result.passed()) {
        result
            .lesson()
            .names()
            .forEach(name -> testIdsByName.putIfAbsent(name, result.lesson().id()));
        bugsAndFailedTests.add(Mistake.of(result));
      }
    }
    Map<String, String> traceFiles = traceFilesByTestIds(bugsAndFailedTests, report);
    String lab =
        ran.isEmpty() ? "" : grading.results().getFirst().runs().getFirst().trace().header().lab();
    String fullReport = ran.isEmpty() ? "" : report.everything(grading);
    Map<String, List<String>> hintsByBug = report.steps(grading);
    write(
        new Content(
            fullReport,
            explanations(hintsByBug),
            grading.mistakes().stream().map(bug -> bug.first().lesson().id()).toList(),
            explanations(hintsByTest),
            new Extent(ran, grading.notRun(), process),
            testIdsByName,
            traceFiles,
            new TestedSolution(lab, grading.solution(), grading.sha256())));
  }

  /** Returns the trace file of each bug whose failing step the student may see. */
  private static Map<String, String> traceFilesByTestIds(List<Mistake> bugs, Report report) {
    Map<String, String> traceFiles = new LinkedHashMap<>();
    for (Mistake bug : bugs) {
      String testIds = String.join(" ", bug.lessonIds());
      report.listed(bug).ifPresent(trace -> traceFiles.put(testIds, trace.toString()));
    }
    return traceFiles;
  }

  private static List<SavedExplanation> explanations(Map<String, List<String>> hintsByTestIds) {
    List<SavedExplanation> explanations = new ArrayList<>();
    hintsByTestIds.forEach(
        (testIds, hints) -> explanations.add(new SavedExplanation(testIds, hints, /* shown= */ 0)));
    return explanations;
  }

  public void delete() throws IOException {
    HeldFiles.delete(file);
  }

  private void write(Content content) throws IOException {
    WholeFile.write(file, GSON.toJson(content));
  }

  /**
   * Returns the long report; absent if no grading has begun. Its text is empty if the grading
   * hasn't reported any test.
   */
  public Optional<String> fullReport() throws IOException {
    return read().map(Content::fullReport);
  }

  public Optional<TestedSolution> tested() throws IOException {
    return read().map(Content::tested);
  }

  /**
   * Returns the hints already shown for a bug, and one more.
   *
   * @param query the bug's number; or a test's id or method name, to explain that test's own run
   * @param failingStep makes the text that follows the last hint, from the hints and the run's
   *     trace
   * @return empty if there is no such bug
   */
  public Optional<String> revealNextHint(String query, BiFunction<String, Path, String> failingStep)
      throws IOException {
    Content content = read().orElse(Content.EMPTY);
    String testId = content.resolveTestId(query);
    for (int i = 0; i < content.bugs.size(); i++) {
      SavedExplanation bug = content.bugs.get(i);
      List<String> testIds = List.of(bug.testIds.split(" "));
      boolean matchesNumber = query.equals(String.valueOf(i + 1));
      if (matchesNumber || testIds.contains(testId)) {
        // The explanation itself names one test.
        String heading =
            testIds.size() == 1
                ? ""
                : "Problem %d fails %s\n".formatted(i + 1, ScoredBug.formatTestIds(testIds));
        SavedExplanation explanation = matchesNumber ? bug : content.explanationOfTest(testId);
        return Optional.of(advanceHints(content, heading, explanation, failingStep));
      }
    }
    return Optional.empty();
  }

  /**
   * Returns the id of the test whose run {@link #revealNextHint} explains for a query; empty if the
   * report has no such failure.
   */
  public Optional<String> testOf(String query) throws IOException {
    Content content = read().orElse(Content.EMPTY);
    for (int i = 0; i < content.testsOfBugs.size(); i++) {
      if (query.equals(String.valueOf(i + 1))) {
        return Optional.of(content.testsOfBugs.get(i));
      }
    }
    return Optional.ofNullable(content.testIdsByName.get(query.toLowerCase(Locale.ROOT)));
  }

  /** Returns the hints up to the next unseen one. If more remain, saves the student's progress. */
  private String advanceHints(
      Content content,
      String heading,
      SavedExplanation explanation,
      BiFunction<String, Path, String> failingStep)
      throws IOException {
    int shown = explanation.shown + 1;
    List<String> hints = explanation.hints;
    String text = heading + String.join("", hints.subList(0, Math.min(shown, hints.size())));
    if (shown >= hints.size()) {
      String trace = content.traceFiles.get(explanation.testIds);
      return trace == null ? text : text + failingStep.apply(text, Path.of(trace));
    }
    SavedExplanation advanced = new SavedExplanation(explanation.testIds, hints, shown);
    // Compare by identity, because a bug and its only test may have equal explanations.
    content.bugs.replaceAll(saved -> saved == explanation ? advanced : saved);
    content.failedTests.replaceAll(saved -> saved == explanation ? advanced : saved);
    write(content);
    return text + "\nFor the next hint, run this command again.\n";
  }

  /** True if the last grading found a bug. */
  public boolean hasProblems() throws IOException {
    return !read().orElse(Content.EMPTY).bugs.isEmpty();
  }

  /** Returns a sentence saying that the last grading is incomplete; empty if all its tests ran. */
  public Optional<String> incompleteNotice() throws IOException {
    Extent extent = extent().orElse(null);
    if (extent == null || extent.notRun == 0) {
      return Optional.empty();
    }
    int ran = extent.ran.size();
    return Optional.of(
        extent.isRunning()
            ? "The tests are still running."
            : "Only %d of %d tests ran last time.".formatted(ran, ran + extent.notRun));
  }

  /** Returns which tests the report covers; empty if no grading has begun. */
  public Optional<Extent> extent() throws IOException {
    return read().map(Content::extent);
  }

  private Optional<Content> read() throws IOException {
    try {
      Content content = GSON.fromJson(Files.readString(file), Content.class);
      if (content == null || !content.isComplete()) {
        throw new JsonParseException("a field is missing");
      }
      return Optional.of(content);
    } catch (NoSuchFileException _) {
      return Optional.empty();
    } catch (JsonParseException e) {
      throw new IOException(
          file + " is damaged, or from another version; grade again to replace it", e);
    }
  }
}
