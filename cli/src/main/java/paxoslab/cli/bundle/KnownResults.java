package paxoslab.cli.bundle;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import paxoslab.cli.common.LastScores;
import paxoslab.report.FailedTests;
import paxoslab.report.ScoredBug;
import paxoslab.runner.LessonMethod;
import paxoslab.solution.SolutionFinder;
import paxoslab.solution.Sources;
import paxoslab.store.Assignment;
import paxoslab.util.LineWrap;
import paxoslab.util.files.OutputFolder;

/**
 * Says what earlier tests have shown about exactly the sources that a student is handing in.
 *
 * @param tests the lab's tests that count
 */
record KnownResults(Assignment lab, List<LessonMethod> tests, Sources sources, Path root) {
  /** The last score and the failures, in lines that each end with a line feed. */
  String describe() throws IOException {
    String failures = describeFailures();
    Optional<String> score = lastScore();
    if (score.isPresent()) {
      return line(score.get()) + failures;
    }
    return failures.isEmpty()
        ? line("untested since the last edit; ./lab test --lab " + lab.name() + " grades it")
        : failures;
  }

  /** The tests that failed, even in a partial run or with other seeds; empty if none did. */
  String describeFailures() throws IOException {
    // Comparing a digest may load the reference, and most failures have the same one.
    Map<String, Boolean> isCurrent = new HashMap<>();
    List<String> ids =
        FailedTests.in(OutputFolder.locate(root)).failedSources(tests).entrySet().stream()
            .filter(failed ->
                failed.getValue().stream()
                    .anyMatch(sha256 -> isCurrent.computeIfAbsent(sha256, this::hasDigest)))
            .map(failed -> failed.getKey().id())
            .toList();
    return ids.isEmpty()
        ? ""
        : line("these sources fail " + ScoredBug.formatTestIds(ids))
            + "  To see why: ./lab test --lab %s --failed\n".formatted(lab.name());
  }

  private Optional<String> lastScore() throws IOException {
    int points = tests.stream().mapToInt(LessonMethod::points).sum();
    return LastScores.in(OutputFolder.locate(root))
        .get(lab.name())
        .filter(last -> last.points() == points && hasDigest(last.sha256()))
        .map(last ->
            "%d / %d when last tested, %d of %d tests passed"
                .formatted(last.earned(), points, last.passed(), last.tests()));
  }

  private boolean hasDigest(String sha256) {
    return SolutionFinder.wereIn(sources, sha256, root);
  }

  private String line(String text) {
    return LineWrap.hangingIndent(2, lab.capitalizedLabel() + ": " + text) + "\n";
  }
}
