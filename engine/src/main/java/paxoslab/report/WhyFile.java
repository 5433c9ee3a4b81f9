package paxoslab.report;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonParseException;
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
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import paxoslab.os.HeldFiles;
import paxoslab.runner.LessonResult;
import paxoslab.trace.files.WholeFile;

/**
 * Stores the detailed report of the last grading, for {@code ./lab why}. The file is next to the
 * grading's traces, and each grading rewrites it, so its format may change.
 */
public record WhyFile(Path file) {
  private static final Gson GSON = new GsonBuilder().disableHtmlEscaping().create();

  /**
   * The JSON content of the file. An earlier version's file may lack the nullable parts.
   *
   * @param mistakes in the order of the report
   * @param lessons the failed tests, each with its own run
   * @param ids the ids of the failed tests, by each of their names
   * @param listed the traces whose failing step is shown, by {@link SavedExplanation#lessons}
   * @param first problem 1 in brief
   */
  private record Content(
      String everything,
      List<SavedExplanation> mistakes,
      List<SavedExplanation> lessons,
      @Nullable Extent extent,
      @Nullable Map<String, String> ids,
      @Nullable Map<String, String> listed,
      @Nullable String first,
      @Nullable Tested tested) {
    static Content empty(@Nullable Extent extent) {
      return new Content("", List.of(), List.of(), extent, null, null, null, null);
    }

    String id(String name) {
      return ids == null ? name : ids.getOrDefault(name.toLowerCase(Locale.ROOT), name);
    }

    SavedExplanation lesson(String id) {
      return lessons.stream()
          .filter(explanation -> explanation.lessons.equals(id))
          .findFirst()
          .orElseThrow();
    }
  }

  /**
   * The explanation of a bug, or of one test's failure.
   *
   * @param lessons the ids of the tests that it fails, separated by spaces
   * @param shown how many steps the student has seen
   */
  private record SavedExplanation(
      String lessons, List<String> steps, @Nullable String brief, int shown) {}

  /** An explanation as a series of increasingly detailed hints, and the failure in brief. */
  public record Steps(List<String> texts, String brief) {}

  /** The code that ran. The lab is "" for Paxos. */
  public record Tested(String lab, String solution, String sha256) {}

  /**
   * What the report covers.
   *
   * @param ran the ids of the tests that have a result
   * @param process the id of the process that runs the others; null once the grading has ended
   */
  public record Extent(List<String> ran, int notRun, @Nullable Long process) {
    /** False also if the process was killed before it could say so. */
    public boolean isRunning() {
      return process != null && ProcessHandle.of(process).isPresent();
    }
  }

  public static WhyFile in(Path folder) {
    return new WhyFile(folder.resolve("why.json"));
  }

  /** Clears the file when a grading begins, in case the grading ends without a report. */
  public void begin() throws IOException {
    write(Content.empty(new Extent(List.of(), 0, ProcessHandle.current().pid())));
  }

  /**
   * Writes the report.
   *
   * @param lessons the hints for each failed test, by id
   * @param running true if this process is still running the other tests
   */
  public void write(Report report, Grading grading, Map<String, Steps> lessons, boolean running)
      throws IOException {
    List<String> ran = grading.results().stream().map(result -> result.lesson().id()).toList();
    Long process = running ? ProcessHandle.current().pid() : null;
    Map<String, String> ids = new LinkedHashMap<>();
    List<Mistake> all = new ArrayList<>(grading.mistakes());
    for (LessonResult result : grading.results()) {
      if (!result.passed()) {
        result.lesson().names().forEach(name -> ids.putIfAbsent(name, result.lesson().id()));
        all.add(Mistake.of(result));
      }
    }
    Map<String, String> traces = new LinkedHashMap<>();
    for (Mistake bug : all) {
      report
          .listed(bug)
          .ifPresent(file -> traces.put(String.join(" ", bug.lessonIds()), file.toString()));
    }
    String lab = ran.isEmpty() ? "" : grading.results().get(0).runs().get(0).trace().header().lab();
    write(
        new Content(
            ran.isEmpty() ? "" : report.everything(grading),
            explanations(report.steps(grading)),
            explanations(lessons),
            new Extent(ran, grading.notRun(), process),
            ids,
            traces,
            report.firstProblem(grading),
            new Tested(lab, grading.solution(), grading.sha256())));
  }

  private static List<SavedExplanation> explanations(Map<String, Steps> steps) {
    List<SavedExplanation> explanation = new ArrayList<>();
    steps.forEach(
        (ids, one) -> explanation.add(new SavedExplanation(ids, one.texts, one.brief, 0)));
    return explanation;
  }

  public void delete() throws IOException {
    HeldFiles.delete(file);
  }

  private void write(Content content) throws IOException {
    WholeFile.write(file, GSON.toJson(content));
  }

  /** The long report: an empty string if the grading never wrote one; absent if none has begun. */
  public Optional<String> everything() throws IOException {
    return read().map(all -> Screen.ending(all.everything, Objects.toString(all.first, ""), ""));
  }

  public Optional<Tested> tested() throws IOException {
    return read().map(Content::tested);
  }

  /**
   * Returns the hints already shown for a bug, and one more.
   *
   * @param which the bug's number; or a test's id or method name, to explain that test's own run
   * @param failingStep makes the text that follows the last hint, from the run's trace
   * @return empty if there is no such bug
   */
  public Optional<String> next(String which, Function<Path, String> failingStep)
      throws IOException {
    Content content = read().orElse(Content.empty(null));
    String id = content.id(which);
    for (int i = 0; i < content.mistakes.size(); i++) {
      SavedExplanation mistake = content.mistakes.get(i);
      List<String> lessons = List.of(mistake.lessons.split(" "));
      boolean numbered = which.equals(String.valueOf(i + 1));
      if (numbered || lessons.contains(id)) {
        String head = "Problem %d fails %s\n\n".formatted(i + 1, ScoredBug.named(lessons));
        SavedExplanation explanation = numbered ? mistake : content.lesson(id);
        String text = head + next(content, explanation, failingStep);
        return Optional.of(Screen.ending(text, Objects.toString(explanation.brief, ""), ""));
      }
    }
    return Optional.empty();
  }

  private String next(
      Content content, SavedExplanation explanation, Function<Path, String> failingStep)
      throws IOException {
    int shown = explanation.shown + 1;
    List<String> all = explanation.steps;
    String steps = String.join("", all.subList(0, Math.min(shown, all.size())));
    if (shown >= all.size()) {
      String trace = content.listed == null ? null : content.listed.get(explanation.lessons);
      return trace == null ? steps : steps + failingStep.apply(Path.of(trace));
    }
    SavedExplanation more =
        new SavedExplanation(explanation.lessons, explanation.steps, explanation.brief, shown);
    content.mistakes.replaceAll(one -> one == explanation ? more : one);
    content.lessons.replaceAll(one -> one == explanation ? more : one);
    write(content);
    return steps + "\nFor the next hint, run this command again.\n";
  }

  /** True if the last grading found a bug. */
  public boolean hasMistakes() throws IOException {
    return !read().orElse(Content.empty(null)).mistakes.isEmpty();
  }

  /** Why the last grading ran only some of its tests; empty if it ran all. */
  public Optional<String> notice() throws IOException {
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

  /** Empty if there is no report, or an earlier version wrote it. */
  public Optional<Extent> extent() throws IOException {
    return read().map(Content::extent);
  }

  private Optional<Content> read() throws IOException {
    try {
      return Optional.ofNullable(GSON.fromJson(Files.readString(file), Content.class));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    } catch (JsonParseException e) {
      throw new IOException(file + " is damaged; grade again to replace it", e);
    }
  }
}
