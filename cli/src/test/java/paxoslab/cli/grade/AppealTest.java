package paxoslab.cli.grade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.course.grading.HandedIn;

/** An appeal changes one grade, and the printed undo command restores replaced results. */
@Tag("slow")
class AppealTest {
  @TempDir private Path root;
  private GradingFolder folder;

  @BeforeEach
  void open() throws IOException {
    folder = new GradingFolder(root);
  }

  private void runPrintedCommand(int status, String output) {
    Matcher command = Pattern.compile("(?m)\\./lab grade (.*)$").matcher(output);
    assertThat(command.find()).as(output).isTrue();
    folder.grade(status, command.group(1));
  }

  @Test
  void appealAfterAnUpgradeChangesOneGradeAndNoResult() throws IOException {
    folder.unpackReleased("b73435f96");
    String result = folder.read("results/labs/A/submissions/bob/result.json");
    folder.write("results/labs/A/changes.csv", "student,points,reason\nada,+1,Appeal\n");

    folder.grade(0, "--out results");

    assertThat(folder.read("results/grades.csv"))
        .contains("ada@example.edu,72,", "bob@example.edu,60,");
    assertThat(folder.read("results/labs/A/submissions/bob/result.json")).isEqualTo(result);
    assertThat(root.resolve("results/set-aside")).doesNotExist();
  }

  @Test
  void appealNeedsNeitherTheLabNorItsTestsNorTheSecret() throws IOException {
    folder.removePenalty();
    HandedIn.store(root.resolve("in"), "ada");
    folder.gradeWithSecret("hush", 0, "--in in --lab B --only K01 --out r");
    String before = folder.read("r/grades.csv");
    folder.write("r/changes.csv", "student,points,reason\nada,-1,Copied\n");

    folder.grade(2, "--out r --lab A");
    assertThat(folder.grade(0, "--out r")).contains("Copied");
    assertThat(folder.read("r/grades.csv")).isNotEqualTo(before);
    folder.write("r/changes.csv", "student,points,reason\n");
    folder.grade(0, "--out r");

    assertThat(folder.read("r/grades.csv")).isEqualTo(before);
  }

  @Test
  void extensionIsGrantedForTheNamedLab() throws IOException {
    HandedIn.store(root.resolve("in"), "ada");
    folder.write("roster.csv", "submission,submitted\nada,2020-12-01T10:00Z\n");
    folder.grade(0, "--in in --roster roster.csv --out r");
    folder.write("roster.csv", "submission,due\nada,2020-12-02T10:00Z\n");

    folder.grade(0, "--roster roster.csv --lab B --out r");

    assertThat(folder.read("r/grades.csv")).contains("ada,,0,40,40");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " --lab A"})
  void undoRestoresAVersionWithItsTimeAndNothingOfEarlierCommands(String lab) throws IOException {
    folder.handIn("one", "ada");
    HandedIn.promiseBreaker(root.resolve("one"), "bob");
    folder.handIn("two", "bob");
    HandedIn.promiseBreaker(root.resolve("three"), "ada");
    folder.write(
        "roster.csv", "submission,submitted\nada,2020-10-28T10:00Z\nbob,2020-10-28T10:00Z\n");
    folder.grade(0, "--in one --roster roster.csv --out r" + lab);
    folder.give(0, "submission,submitted|bob,2020-10-28T11:00Z", "--in two --lab A");
    String before = folder.read("r/grades.csv");
    folder.write(
        "roster.csv", folder.read("roster.csv").replace("ada,2020-10-28", "ada,2020-10-31"));

    runPrintedCommand(
        0, folder.grade(0, "--in three --roster roster.csv --regrade ada --lab A --out r"));

    assertThat(folder.read("r/grades.csv")).isEqualTo(before);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " --lab A"})
  void undoRestoresResultsThatWereRepricedAndReplaced(String lab) throws IOException {
    folder.removePenalty();
    folder.handIn("in", "ada");
    HandedIn.promiseBreaker(root.resolve("in"), "bob");
    folder.grade(0, "--in in --out r" + lab);
    String before = folder.read("r/grades.csv");
    HandedIn.promiseBreaker(root.resolve("new"), "ada");
    String cheaper = "\"A\", \"lessons\": [{\"id\": \"A01\", \"points\": 1}],";
    String course = folder.read("course.json");
    folder.write("course.json", course.replace("\"A\",", cheaper));

    // The restored results have the old points, so they are held until the course has too.
    runPrintedCommand(1, folder.grade(0, "--in new --regrade ada --lab A --out r"));
    folder.write("course.json", course);
    folder.grade(0, "--out r");

    assertThat(folder.read("r/grades.csv")).isEqualTo(before);
  }

  @Test
  void compareInACourseAcceptsThePrintedBackupFolder() throws IOException {
    folder.removePenalty();
    folder.handIn("in", "ada");
    folder.grade(0, "--in in --out r");
    HandedIn.promiseBreaker(root.resolve("new"), "ada");
    Matcher option =
        Pattern.compile("--compare \\S+")
            .matcher(folder.grade(0, "--in new --regrade ada --lab A --out r"));
    assertThat(option.find()).isTrue();

    assertThat(folder.grade(0, "--out r " + option.group()))
        .contains("ada")
        .isNotEqualTo(folder.grade(0, "--out r"));
  }
}
