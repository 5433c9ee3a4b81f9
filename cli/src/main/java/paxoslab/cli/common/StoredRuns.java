package paxoslab.cli.common;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import paxoslab.report.ScoredBug;
import paxoslab.report.TraceFolder;
import paxoslab.report.WhyFile;
import paxoslab.runner.ExplorationTests;
import paxoslab.runner.LessonMethod;
import paxoslab.util.Phrases;

/**
 * Finds what the last tests have stored, by the names that a user may type: a problem's number in
 * the report, or a test's id or method. Every command that takes a run resolves its name here.
 *
 * @param report the report whose problems the numbers mean
 */
public record StoredRuns(Path root, WhyFile report) {
  /** The help of a parameter that {@link #trace} resolves. */
  public static final String HELP =
      "A problem's number in the last report, a test's id or method name, or a trace (.jsonl or"
          + " .jsonl.gz).";

  private static final Pattern NUMBER = Pattern.compile("\\d+");
  private static final Pattern FILE_SUFFIX = Pattern.compile("(?i)\\.(jsonl?|gz|html?|edn)$");

  /**
   * Returns the trace that a user has named. A file of that name comes first. If the name looks
   * like a file's, it is returned even if that is missing, so that its reader reports the error.
   *
   * @param typed the command's argument
   * @param asFile the same, resolved against the user's directory
   * @throws UserError if there is no such problem or test, or it has no trace
   */
  public Path trace(Path typed, Path asFile) throws IOException {
    boolean isBareName = typed.getParent() == null && typed.getRoot() == null;
    if (!isBareName || (Files.exists(asFile) && !Files.isDirectory(asFile))) {
      return asFile;
    }
    String name = typed.toString();
    TraceFolder traces = new TraceFolder(TraceFolder.of(root));
    // An id needs no report, so it also names the run of an editor or of an earlier round.
    Optional<Path> stored = traces.latestOf(name);
    if (stored.isPresent()) {
      return stored.get();
    }
    if (FILE_SUFFIX.matcher(name).find()) {
      return asFile;
    }
    Optional<String> reported = report.testOf(name);
    if (reported.isEmpty() && Files.isDirectory(asFile)) {
      return asFile;
    }
    String id = reported.isPresent() ? reported.get() : idOfUnreported(name);
    return traces
        .latestOf(id)
        .orElseThrow(() ->
            new UserError(
                reported.isPresent()
                    ? "the trace of %s is missing; ./lab test --only %1$s writes it, if the run has an event"
                        .formatted(id)
                    : "%s has no failed run; ./lab test --only %1$s --trace-all records any run"
                        .formatted(id)));
  }

  private String idOfUnreported(String name) throws IOException {
    if (NUMBER.matcher(name).matches()) {
      throw noSuchProblem(name);
    }
    try {
      return onlyTestNamed(name).id();
    } catch (UserError e) {
      throw new UserError("no file %s, and %s".formatted(name, e.getMessage()));
    }
  }

  /**
   * Returns what the report covers.
   *
   * @throws UserError if there is no report, or it has no result yet
   */
  public WhyFile.Extent requireReport() throws IOException {
    WhyFile.Extent extent =
        report
            .extent()
            .orElseThrow(() ->
                new UserError(
                    "there is no report; ./lab test writes one as soon as your code compiles"));
    if (report.fullReport().orElse("").isEmpty()) {
      throw new UserError(
          extent.isRunning()
              ? "the tests are still running, and have reported no problem yet"
              : "the last grading was interrupted before it reported anything");
    }
    return extent;
  }

  /** Returns an error that says why the report has no entry of this name. */
  public UserError noSuchProblem(String name) throws IOException {
    WhyFile.Extent extent = requireReport();
    if (ExplorationTests.isExplorationId(name.toLowerCase(Locale.ROOT))) {
      return new UserError(
          "./lab explore made that run, and prints its whole report; ./lab view shows the run");
    }
    if (extent.isRunning()) {
      return new UserError("the tests are still running, and have not reported " + name + " yet");
    }
    if (NUMBER.matcher(name).matches()) {
      String remedy = report.hasProblems() ? "./lab why lists all" : describePassedTests(extent);
      return new UserError("there is no problem %s; %s".formatted(name, remedy));
    }
    boolean hasRun = extent.ran().contains(onlyTestNamed(name).id());
    return new UserError(
        "%s %s in the last grading; ./lab test --only %1$s runs it"
            .formatted(name, hasRun ? "didn't fail" : "didn't run"));
  }

  private LessonMethod onlyTestNamed(String name) {
    List<LessonMethod> matches = LessonChoice.of(root, List.of(name)); // Rejects an unknown name.
    if (matches.size() > 1) {
      throw new UserError(
          name + " stands for several tests; name one, such as " + matches.getFirst().id());
    }
    return matches.getFirst();
  }

  private static String describePassedTests(WhyFile.Extent extent) {
    return "the last grading ran %s, which passed: %s"
        .formatted(
            Phrases.count(extent.ran().size(), "test"), ScoredBug.formatTestIds(extent.ran()));
  }
}
