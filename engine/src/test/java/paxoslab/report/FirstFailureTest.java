package paxoslab.report;

import static org.assertj.core.api.Assertions.assertThat;
import static paxoslab.report.Runs.failed;
import static paxoslab.report.Runs.finding;
import static paxoslab.report.Runs.grading;
import static paxoslab.report.Runs.lesson;

import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import paxoslab.runner.LessonResult;

class FirstFailureTest {
  private static final Path ROOT = Path.of("/lab");

  private final LessonResult first =
      failed(lesson("T02", "Elections", 1), finding("stable", "p1 changes.", "P.java:9"));

  private String relate(LessonResult... results) {
    Report report =
        new Report(Palette.PLAIN, new RunAgain(ROOT, ROOT, "skeleton"), _ -> Optional.empty());
    FirstFailure announcer = new FirstFailure();
    for (LessonResult result : results) {
      announcer.announce(result, report);
    }
    return announcer.relateTo(grading(results));
  }

  @Test
  void reportThatBeginsWithAnotherTestSaysWhereTheFirstFailureIs() {
    LessonResult clearer =
        failed(
            lesson("T07", "Elections", 1), finding("exception-escaped", "p0 threw.", "P.java:2"));

    assertThat(relate(first, clearer)).containsSubsequence("T02", "problem 2", "problem 1", "T07");
  }

  @Test
  void reportThatBeginsWithTheFirstFailureNeedsNoRemark() {
    LessonResult later =
        failed(lesson("T09", "The log", 2), finding("agreement", "p0 says 1.", "P.java:1"));

    assertThat(relate(first, later)).isEmpty();
  }
}
