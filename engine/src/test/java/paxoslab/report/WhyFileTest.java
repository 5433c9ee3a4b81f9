package paxoslab.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static paxoslab.report.Runs.failed;
import static paxoslab.report.Runs.finding;
import static paxoslab.report.Runs.grading;
import static paxoslab.report.Runs.lesson;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.diagnose.Hints;
import paxoslab.runner.LessonResult;
import paxoslab.trace.Finding;

class WhyFileTest {
  private static final Path ROOT = Path.of("/lab");
  private static final FileTime LONG_AGO = FileTime.fromMillis(1_000_000);

  @TempDir private Path folder;
  private WhyFile file;

  @BeforeEach
  void createWhyFile() {
    file = WhyFile.in(folder);
  }

  private void write(Hints hints) throws IOException {
    write(
        hints,
        failed(lesson("A01", "T", 1), finding("agreement", "p0 says 1.", "P.java:1")),
        failed(lesson("A02", "T", 1), finding("stable", "p1 changes.", "P.java:9")));
  }

  private void write(Hints hints, LessonResult... results) throws IOException {
    RunAgain commands = new RunAgain(ROOT, ROOT, "skeleton");
    Report report =
        new Report(Palette.PLAIN, commands, _ -> Optional.empty(), hints, CodeLines.NONE);
    Map<String, List<String>> why = new LinkedHashMap<>();
    for (LessonResult result : results) {
      why.put(result.lesson().id(), report.steps(result));
    }
    file.write(report, grading(results), why, false);
  }

  @Test
  void allHintsAreShownTogetherByDefault() throws IOException {
    write(Hints.FULL);

    assertThat(next("2").orElseThrow())
        .startsWith("A02 ")
        .contains("p1 changes.", "The rule", "Ask yourself", "Shortest run")
        .doesNotContain("next hint");
    assertThat(next("A02")).isEqualTo(next("2"));
  }

  @Test
  void listNamesTheFailedTestsAndNoPassingOne() {
    RunAgain commands = new RunAgain(ROOT, ROOT, "skeleton");
    Grading grading =
        grading(
            failed(lesson("A01", "T", 1), finding("stable", "p1 changes.", "P.java:9")),
            Runs.passed(lesson("A02", "T", 1)),
            failed(lesson("A03", "T", 1), finding("stable", "p2 changes.", "P.java:9")));

    assertThat(new Report(Palette.PLAIN, commands, _ -> Optional.empty()).everything(grading))
        .contains("A01 A03", "1 of 3 tests")
        .doesNotContain("A02");
  }

  @Test
  void failedTestIsExplainedWithItsOwnRun() throws IOException {
    write(
        Hints.FULL,
        failed(lesson("A01", "T", 1), finding("stable", "p1 changes.", "P.java:9")),
        failed(lesson("A02", "T", 1), finding("stable", "p2 changes.", "P.java:9")));

    assertThat(next("A02").orElseThrow())
        .startsWith("Problem 1 fails A01 A02\n")
        .contains("p2 changes.")
        .doesNotContain("p1 changes.");
    assertThat(next("A01")).isEqualTo(next("1"));
  }

  @Test
  void stepwiseHintsRevealOneMoreOnEachCall() throws IOException {
    write(Hints.STEPS);

    assertThat(next("1").orElseThrow())
        .contains("The rule", "P.java:1", "next hint")
        .doesNotContain("Ask yourself", "Shortest run");
    assertThat(next("1").orElseThrow())
        .contains("The rule", "Ask yourself")
        .doesNotContain("Shortest run");
    assertThat(next("1").orElseThrow()).contains("Shortest run").doesNotContain("next hint");
    assertThat(next("2").orElseThrow()).doesNotContain("Ask yourself");
  }

  @Test
  void readingNeedsNoRoomOnTheDisk() throws IOException {
    write(Hints.FULL);
    Path report = folder.resolve("why.json");
    FileTime written = Files.getLastModifiedTime(Files.setLastModifiedTime(report, LONG_AGO));

    assertThat(next("1")).isPresent();
    assertThat(Files.getLastModifiedTime(report)).isEqualTo(written);
  }

  @Test
  void longExplanationStatesItsViolationOnce() throws IOException {
    String text = "p0 broke it." + " And so on.".repeat(200);
    write(Hints.FULL, failed(lesson("A01", "T", 1), finding("stable", text, "P.java:9")));

    assertThat(next("1").orElseThrow()).containsOnlyOnce("P.java:9");
  }

  @Test
  void symptomHasNoLineUnlessAReplayProvedIt() throws IOException {
    Finding symptom = finding("kv-progress", "c0 waits.", "P.java:9");

    write(Hints.FULL, failed(lesson("A01", "T", 1), symptom));
    assertThat(file.fullReport().orElseThrow() + next("1").orElseThrow()).doesNotContain("P.java");

    write(Hints.FULL, failed(lesson("A01", "T", 1), symptom.proved()));
    assertThat(file.fullReport().orElseThrow()).contains("P.java:9");
    assertThat(next("1").orElseThrow()).contains("P.java:9");
  }

  @Test
  void unknownProblemHasNoExplanation() throws IOException {
    assertThat(file.fullReport()).isEmpty();
    assertThat(next("1")).isEmpty();
    write(Hints.FULL);
    assertThat(next("3")).isEmpty();
    assertThat(next("A03")).isEmpty();
  }

  @Test
  void gradingThatNeverReportedLeavesAnEmptyReport() throws IOException {
    write(Hints.FULL);
    file.begin();

    assertThat(file.fullReport()).hasValue("");
    assertThat(file.incompleteNotice()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"{", "", "{\"everything\": \"all\"}"})
  void aDamagedFileIsNamed(String text) throws IOException {
    Files.writeString(folder.resolve("why.json"), text);

    assertThatThrownBy(file::fullReport)
        .isInstanceOf(IOException.class)
        .hasMessageContaining("why.json is damaged");
  }

  private Optional<String> next(String which) throws IOException {
    return file.revealNextHint(which, (_, _) -> "");
  }
}
