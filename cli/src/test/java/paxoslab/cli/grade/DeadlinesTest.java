package paxoslab.cli.grade;

import static org.assertj.core.api.Assertions.assertThat;
import static paxoslab.cli.grade.GradingFolder.MOODLE;
import static paxoslab.cli.grade.GradingFolder.moodleRow;

import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.cli.common.VerdictWorkers;
import paxoslab.cli.term.PreparedWorkers;
import paxoslab.config.ProjectRoot;

/** A deadline or a free day belongs to a person in one lab. One that reaches nobody is rejected. */
@Tag("slow")
class DeadlinesTest {
  @TempDir private Path root;
  private GradingFolder folder;

  @BeforeEach
  void open() throws IOException {
    folder = new GradingFolder(root, new PreparedWorkers());
    folder.addToCourse("\"zone\": \"UTC\"");
    folder.give(0, "login,name|a1,Ann|b2,Bob|c3,Cyd|d4,Dee", "");
  }

  private void gradeLatePair() throws IOException {
    folder.upload("in/Pair 1_51_assignsubmission_file/", 1000);
    folder.give(0, "group,login,submitted|Pair 1,a1,@10-31|Pair 1,b2,", "--lab A --in in");
  }

  /** Grades Ann's upload of 3 November with a worksheet that has this status for her. */
  private String gradeOnMoodle(int status, String annsStatus) throws IOException {
    folder.upload("in/Ann_11_assignsubmission_file/", 1000);
    String row = moodleRow(11, "Ann", "", "11-03").replace("Submitted", annsStatus);
    return folder.give(status, MOODLE + row, "--lab A --in in");
  }

  @Test
  void timeForAMailedVersionUnderItsResultsNameDoesNotDateTheEarlierOne() throws IOException {
    folder.upload("in/a1/", 600);
    folder.give(0, "login,submitted|a1,@10-20", "--lab A --in in");
    folder.upload("mail/paxos-a1/", 1000);
    folder.grade(1, "--out r --lab A --in mail");

    assertThat(folder.give(2, "submission,submitted|a1,@10-31", "--lab A")).contains("paxos-a1");

    folder.give(0, "submission,submitted|paxos-a1,@10-31", "--lab A");
    assertThat(folder.scores("r/labs/A")).isEqualTo("Ann 800");
  }

  @Test
  void holdOfAMailedVersionHasTheNameThatDatesIt() throws IOException {
    folder.upload("in/a1/", 600);
    folder.give(0, "login,submitted|a1,@10-20", "--lab A --in in");
    folder.upload("mail/paxos-a1/", 1000);
    folder.grade(1, "--out r --lab A --in mail");

    Matcher held =
        Pattern.compile("(?m)^ {4}(\\S+) \\(Ann\\)$").matcher(folder.grade(1, "--out r"));
    assertThat(held.find()).isTrue();
    folder.give(0, "submission,submitted|" + held.group(1) + ",@10-31", "--lab A");

    assertThat(folder.scores("r/labs/A")).isEqualTo("Ann 800");
  }

  @Test
  void penaltyWithoutADeadlineIsHeld() throws IOException {
    String course = folder.read("course.json");
    folder.write("course.json", course.replaceAll("\"due\": \"[^\"]*\",", ""));

    assertThat(gradeOnMoodle(1, "Submitted")).contains("\"due\"");
    assertThat(folder.moodleUpload("r/labs/A")).isEqualTo("");

    folder.write("course.json", course);
    folder.grade(0, "--out r");
    assertThat(folder.moodleUpload("r/labs/A")).isEqualTo("Ann 500");
  }

  @Test
  void unclearPenaltyIsHeld() throws IOException {
    String course = folder.read("course.json");
    folder.write("course.json", course.replace("Day\": 10", "Day\": null"));

    assertThat(gradeOnMoodle(1, "Submitted")).contains("percentPerDay");
    assertThat(folder.moodleUpload("r/labs/A")).isEqualTo("");

    folder.write("course.json", course);
    folder.grade(0, "--out r");
    assertThat(folder.moodleUpload("r/labs/A")).isEqualTo("Ann 500");
  }

  @Test
  void unreadableExtensionIsHeldUntilItIsStated() throws IOException {
    assertThat(gradeOnMoodle(1, "Submitted - Extension granted until: soon")).contains("name,due");
    assertThat(folder.moodleUpload("r/labs/A")).isEqualTo("");

    folder.give(0, "name,due|Ann,@11-02", "--lab A");
    assertThat(folder.moodleUpload("r/labs/A")).isEqualTo("Ann 900");
  }

  @ParameterizedTest
  @CsvSource({"@11-01, 800", "'', 900"})
  void platformsExtensionBeyondACorrectionIsHeldUntilANewTableComes(String due, int score)
      throws IOException {
    String extended = "Submitted - Extension granted until: 2 November 2020 10:00";
    folder.give(0, "name,due|Ann,@11-01", "--lab A");

    assertThat(gradeOnMoodle(1, extended)).contains("name,due");
    assertThat(folder.moodleUpload("r/labs/A")).isEqualTo("");

    assertThat(folder.give(1, "name,due|Ann,@11-01", "--lab A")).contains("given before");
    folder.table("decided.csv", "name,due|Ann," + due);
    folder.grade(0, "--out r --lab A --roster decided.csv");
    gradeOnMoodle(0, extended);
    assertThat(folder.moodleUpload("r/labs/A")).isEqualTo("Ann " + score);
  }

  @ParameterizedTest
  @CsvSource({
    "submission, Pair 1_51",
    "submission, Pair 1",
    "submission, pair1",
    "group, Pair 1",
    "student, PAIR 1"
  })
  void anyNameOfAGroupGrantsAndWithdrawsItsExtension(String column, String name)
      throws IOException {
    gradeLatePair();

    folder.give(0, column + ",due|" + name + ",@11-01", "--lab A");
    assertThat(folder.scores("r/labs/A")).isEqualTo("Ann 1000, Bob 1000");
    assertThat(folder.read("r/grades.csv")).hasLineCount(5);

    folder.give(0, "submission,due|Pair 1,", "--lab A");
    assertThat(folder.scores("r/labs/A")).isEqualTo("Ann 800, Bob 800");
  }

  @ParameterizedTest
  @ValueSource(strings = {"student,due|b2", "login,due|b2", "submission,name,due|Pair 1,Bob"})
  void extensionForOneMemberKeepsThePartnerAndTheTeamsAppeal(String row) throws IOException {
    gradeLatePair();
    folder.table("r/labs/A/changes.csv", "student,points,reason|Pair 1,-10,Appeal");

    folder.give(0, row + ",@11-01", "--lab A");

    assertThat(folder.scores("r/labs/A")).isEqualTo("Ann 790, Bob 990");
  }

  @Test
  void correctionsOfOneCommandApplyInTheirOrder() throws IOException {
    gradeLatePair();
    folder.table("bob.csv", "login,due|b2,@10-30");

    folder.give(0, "submission,due|Pair 1,@11-01", "--lab A --roster bob.csv");

    assertThat(folder.scores("r/labs/A")).isEqualTo("Ann 1000, Bob 900");
  }

  @ParameterizedTest
  @ValueSource(strings = {"due|a1,@11-01", "late_days|a1,2"})
  void studentsDateMayComeBeforeTheFilesAndIsForItsLabOnly(String table) throws IOException {
    folder.give(0, "login," + table, "--lab A");
    gradeLatePair();
    folder.upload("two/a1/", 1000, 1000);

    folder.give(0, "login,submitted|a1,@12-02", "--lab B --in two");

    assertThat(folder.scores("r/labs/A")).isEqualTo("Ann 1000, Bob 800");
    assertThat(folder.scores("r/labs/B")).isEqualTo("Ann 800");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "login,due|a1,@11-01; ''; --lab",
        "login,due|a1,@11-01|piar1,@11-01; --lab A; piar1",
        "login,due|a1,@11-01|piar1,@11-01; --lab A --in in; piar1",
        "login,late_days|a1,2|piar1,2; --lab A; piar1",
        "login,late_days|a1,2|piar1,2; --lab A --in in; piar1",
        "submission,due|pair1,@11-01|piar1,@11-01; --lab A; piar1",
        "submission,due|pair1,@11-01|piar1,@11-01; --lab A --in in; piar1",
        "submission,due|pair1,@12-05; --lab B; pair1"
      })
  void dateWithoutItsLabOrItsStudentChangesNothing(String table, String options, String named)
      throws IOException {
    gradeLatePair();
    String totals = folder.read("r/grades.csv");

    assertThat(folder.give(2, table, options)).contains("given.csv", named);

    folder.grade(0, "--out r");
    assertThat(folder.read("r/grades.csv")).isEqualTo(totals);
  }

  @Test
  void datesStayWithTheirStudentsWhenAuthorsAreCorrected() throws IOException {
    folder.upload("in/t1/", 1000);
    folder.give(
        0,
        "submission,login,submitted,late_days|t1,a1,@11-04,1|t1,b2,,0|t9,d4,,2",
        "--lab A --in in");
    folder.give(0, "submission,due|t1,@11-01", "--lab A");

    folder.give(0, "submission,login|t1,a1|t1,c3|t1,d4", "--lab A");

    assertThat(folder.scores("r/labs/A")).isEqualTo("Ann 800, Cyd 400, Dee 600");
  }

  @Test
  void repeatedCorrectionChangesNothingButAnEditedOneMayReturnToAnEarlierDate() throws IOException {
    gradeLatePair();
    folder.table("first.csv", "login,due|a1,@11-01");
    folder.grade(0, "--out r --lab A --roster first.csv");
    folder.give(0, "login,due|a1,@10-30", "--lab A");

    folder.table("first.csv", "login,due|a1,@11-01|b2,@11-01");
    assertThat(folder.grade(0, "--out r --lab A --roster first.csv")).contains("30 October");
    assertThat(folder.scores("r/labs/A")).isEqualTo("Ann 900, Bob 1000");

    folder.give(0, "login,due|a1,@11-01", "--lab A");
    assertThat(folder.scores("r/labs/A")).isEqualTo("Ann 1000, Bob 1000");
  }

  @Test
  void changedDeadlineThatComesWithFilesReplacesACorrection() throws IOException {
    gradeLatePair();
    folder.give(0, "login,due|a1,@11-30", "--lab A");

    folder.give(0, "login,due|a1,@10-30", "--lab A --in in");

    assertThat(folder.scores("r/labs/A")).isEqualTo("Ann 900, Bob 800");
  }

  @Test
  void firstRosterThatContradictsAnEarlierExtensionIsRejected() throws IOException {
    folder.give(0, "login,due|a1,@11-05", "--lab A");
    folder.upload("in/a1/", 1000);

    assertThat(folder.give(2, "login,submitted,due|a1,@11-01,@10-29", "--lab A --in in"))
        .contains("given.csv", "Ann");
  }

  @Test
  void repeatedDownloadWithdrawsNoDeadline() throws IOException {
    folder.upload("trial/a1/", 200);
    folder.upload("final/a1/", 1000);
    String header = "login,submitted,due|";

    folder.give(0, header + "a1,@10-20,@10-30", "--lab A --in trial");
    folder.give(0, header + "a1,@10-31,@11-01", "--lab A --in final");
    folder.give(0, header + "a1,@10-20,@10-30", "--lab A --in trial");
    folder.give(0, header + "a1,@10-31,", "--lab A --in final");

    assertThat(folder.scores("r/labs/A")).isEqualTo("Ann 1000");
  }

  @Test
  void extensionSurvivesAMergeIntoANewFolder() throws IOException {
    folder.give(0, "login,due|c3,@11-01", "--lab A");
    gradeLatePair();
    folder.grade(0, "--merge r --out merged");
    folder.upload("late/c3/", 1000);
    folder.table("time.csv", "login,submitted|c3,@11-02");

    folder.grade(0, "--out merged --lab A --in late --roster time.csv");

    assertThat(folder.scores("merged/labs/A")).isEqualTo("Ann 800, Bob 800, Cyd 900");
  }

  @ParameterizedTest
  @CsvSource({"2026-10-03T23:59:00Z, 800", "'', 600"})
  void correctionShortensAnExtensionInAReleasedFolder(String due, int score) throws IOException {
    folder.unpack("cli/src/test/released/b7e288bf1/extension.zip");
    VerdictWorkers.copy(
        ProjectRoot.ofProcess().resolve("labs/counter"), root.resolve("labs/counter"));
    folder.write(
        "in/ada/CounterServer.java",
        "package paxoslab.student.counter; class CounterServer { int points_counter_1000 = 1; }");
    folder.upload("in/ada/", 0);
    folder.table("time.csv", "submission,submitted|ada,2026-10-05T10:00:00Z");
    folder.table("due.csv", "submission,due|ada," + due);
    String options = " --rubric old-results/.rubric-counter.json --out old-results";

    folder.grade(0, "--in in --roster time.csv" + options);
    folder.grade(0, "--roster due.csv" + options);

    assertThat(folder.scores("old-results")).isEqualTo("Ada Ash " + score);
  }
}
