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
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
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
  private static final String EDITED =
      "\nThat line has changed since this run. ./lab test runs the new code.\n";

  /**
   * The JSON content of the file.
   *
   * @param mistakes in the order of the report
   * @param lessons the failed tests, each with its own run
   * @param notice why only some tests ran, in a file of an earlier version; otherwise null
   * @param extent null in a file of an earlier version
   * @param ids the ids of the failed tests, by each of their names; null in a file of an earlier
   *     version
   * @param listed the traces whose failing step is shown, by {@link SavedExplanation#lessons}; null
   *     in a file of an earlier version
   * @param proved the same for the traces in which a line is proved faulty
   */
  private record Content(
      String everything,
      List<SavedExplanation> mistakes,
      List<SavedExplanation> lessons,
      @Nullable String notice,
      @Nullable Extent extent,
      @Nullable Map<String, String> ids,
      @Nullable Map<String, String> listed,
      @Nullable Map<String, String> proved) {
    static Content empty(@Nullable Extent extent) {
      return new Content("", List.of(), List.of(), null, extent, null, null, null);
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
   * @param afterEdit as in {@link Steps}; also null in a file of an earlier version
   * @param shown how many steps the student has seen
   */
  private record SavedExplanation(
      String lessons, List<String> steps, @Nullable List<String> afterEdit, int shown) {
    /** Earlier versions saved only the text for an unchanged line, in these words. */
    List<String> edited() {
      String replay = "\\.\\s+In\\s+a\\s+replay,\\s+skipping[^.]*\\.";
      return afterEdit != null
          ? afterEdit
          : steps.stream()
              .map(
                  step ->
                      step.replace("\n  Cause       ", "\n  Related code").replaceFirst(replay, ""))
              .toList();
    }
  }

  /**
   * An explanation as a series of increasingly detailed hints.
   *
   * @param afterEdit the hints to show once the confirmed line has changed; null if no line is
   *     confirmed
   */
  public record Steps(List<String> texts, @Nullable List<String> afterEdit) {}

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
    write(
        new Content(
            ran.isEmpty() ? "" : report.everything(grading),
            explanations(report.steps(grading)),
            explanations(lessons),
            null,
            new Extent(ran, grading.notRun(), process),
            ids,
            traces(all, report::listed),
            traces(all, report::proved)));
  }

  private static Map<String, String> traces(
      List<Mistake> all, Function<Mistake, Optional<Path>> trace) {
    Map<String, String> traces = new LinkedHashMap<>();
    for (Mistake mistake : all) {
      trace
          .apply(mistake)
          .ifPresent(file -> traces.put(String.join(" ", mistake.lessonIds()), file.toString()));
    }
    return traces;
  }

  private static List<SavedExplanation> explanations(Map<String, Steps> steps) {
    List<SavedExplanation> explanation = new ArrayList<>();
    steps.forEach(
        (ids, one) -> explanation.add(new SavedExplanation(ids, one.texts, one.afterEdit, 0)));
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
    return read().map(Content::everything);
  }

  /**
   * Returns the hints already shown for a bug, and one more.
   *
   * @param which the bug's number; or a test's id or method name, to explain that test's own run
   * @return empty if there is no such bug
   */
  public Optional<String> next(String which) throws IOException {
    return next(which, trace -> "", trace -> false);
  }

  /**
   * The same with the code of the failing step at its end.
   *
   * @param failingStep makes that text from the run's trace
   * @param isEdited tells from the trace whether its proved line has changed since
   */
  public Optional<String> next(
      String which, Function<Path, String> failingStep, Predicate<Path> isEdited)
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
        String proved = content.proved == null ? null : content.proved.get(explanation.lessons);
        boolean edited = proved != null && isEdited.test(Path.of(proved));
        return Optional.of(
            head + next(content, explanation, edited, failingStep) + (edited ? EDITED : ""));
      }
    }
    return Optional.empty();
  }

  private String next(
      Content content,
      SavedExplanation explanation,
      boolean edited,
      Function<Path, String> failingStep)
      throws IOException {
    int shown = explanation.shown + 1;
    List<String> all = edited ? explanation.edited() : explanation.steps;
    String steps = String.join("", all.subList(0, Math.min(shown, all.size())));
    if (shown >= all.size()) {
      String trace = content.listed == null ? null : content.listed.get(explanation.lessons);
      return trace == null ? steps : steps + failingStep.apply(Path.of(trace));
    }
    SavedExplanation more =
        new SavedExplanation(explanation.lessons, explanation.steps, explanation.afterEdit, shown);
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
      return read().map(Content::notice);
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
