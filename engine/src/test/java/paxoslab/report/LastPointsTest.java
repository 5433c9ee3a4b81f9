package paxoslab.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.runner.LessonMethod;
import paxoslab.trace.Finding;

class LastPointsTest {
  private static final LessonMethod A01 = Runs.lesson("A01", "Alone", 1);
  private static final LessonMethod B01 = Runs.lesson("B01", "Ballots", 2);
  private static final LessonMethod B02 = Runs.lesson("B02", "Ballots", 2);
  private static final Finding BROKEN = Runs.finding("promise-kept", "p0 broke it", "P.java:7");

  @TempDir Path folder;
  private LastPoints last;

  @BeforeEach
  void begin() {
    last = new LastPoints(folder.resolve("lab/points.json"));
  }

  @Test
  void newlyFailingTestsAreNamedWithTheirProblem() throws IOException {
    assertThat(last.update(Runs.grading(Runs.passed(A01), Runs.passed(B01)))).isEmpty();

    assertThat(last.update(Runs.grading(Runs.passed(A01), Runs.failed(B01, BROKEN))))
        .isEqualTo(
            """
            Some tests earn 5 points fewer than last time: B01 now fails by problem 1. Look
            at your last change first: it broke something, or your code now gets as far as
            an older bug (handout §8.1).
            """);
    assertThat(last.update(Runs.grading(Runs.passed(A01), Runs.failed(B01, BROKEN)))).isEmpty();
  }

  @Test
  void dropIsReportedEvenIfASingleTestRanInBetween() throws IOException {
    last.update(Runs.grading(Runs.passed(A01), Runs.passed(B01), Runs.failed(B02, BROKEN)));
    last.update(Runs.grading(Runs.passed(B02)));

    assertThat(
            last.update(
                Runs.grading(Runs.passed(A01), Runs.failed(B01, BROKEN), Runs.failed(B02, BROKEN))))
        .contains("10 points", "B01 B02");
  }

  @Test
  void pointsThatOtherTestsRegainAreNotSubtractedFromTheDrop() throws IOException {
    last.update(Runs.grading(Runs.failed(A01, BROKEN), Runs.passed(B01), Runs.passed(B02)));

    assertThat(
            last.update(
                Runs.grading(Runs.passed(A01), Runs.failed(B01, BROKEN), Runs.failed(B02, BROKEN))))
        .contains("10 points", "B01 B02");
  }

  @Test
  void nothingIsSaidWithoutAnEarlierResult() throws IOException {
    last.update(Runs.grading(Runs.passed(A01)));
    assertThat(last.update(Runs.grading(Runs.failed(A01, BROKEN), Runs.passed(B01)))).isEmpty();

    Files.writeString(last.file(), "{damaged");
    assertThat(last.update(Runs.grading(Runs.failed(A01, BROKEN)))).isEmpty();
  }

  @Test
  void loweringAPassingTestsPointsIsNotReportedAsADrop() throws IOException {
    last.update(Runs.grading(Runs.passed(A01), Runs.failed(B01, BROKEN)));
    LessonMethod cheaper = Runs.lesson("A01", "Lesson A01", "Alone", 1, 3);

    assertThat(last.update(Runs.grading(Runs.passed(cheaper), Runs.failed(B01, BROKEN)))).isEmpty();
  }
}
