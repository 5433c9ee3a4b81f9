package paxoslab.cli.grade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.cli.term.PreparedWorkers;

/** A date reaches the students that its row names, whenever their files come, or is reported. */
@Tag("slow")
class TeamDatesTest {
  @TempDir private Path root;
  private GradingFolder folder;

  @BeforeEach
  void open() throws IOException {
    folder = new GradingFolder(root, new PreparedWorkers());
    folder.table("class.csv", "login,name|a1,Ann|b2,Bob|c3,Cyd|d4,Dee");
    folder.grade(0, "--out r --roster class.csv");
  }

  private String give(String rows, String options) throws IOException {
    folder.table("dates.csv", rows);
    return folder.grade(0, "--out r --roster dates.csv " + options);
  }

  private String gradeLatePair() throws IOException {
    folder.upload("in/Pair 1_51_assignsubmission_file/", 1000);
    folder.table("groups.csv", "group,login,submitted|Pair 1,a1,@10-31|Pair 1,b2,");
    return folder.grade(0, "--out r --lab A --in in --roster groups.csv");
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

    give(column + ",due|" + name + ",@11-01", "--lab A");
    assertThat(folder.scores("r/labs/A")).isEqualTo("Ann 1000, Bob 1000");
    assertThat(folder.read("r/grades.csv")).hasLineCount(5);

    give("submission,due|Pair 1,", "--lab A");
    assertThat(folder.scores("r/labs/A")).isEqualTo("Ann 800, Bob 800");
  }

  @ParameterizedTest
  @CsvSource({"due, @11-01, --lab A", "due, @11-01, ''", "late_days, 2, --lab A"})
  void dateWaitsForTheTeamsFiles(String column, String value, String options) throws IOException {
    assertThat(give("submission," + column + "|pair1," + value, options)).contains("pair1");

    assertThat(gradeLatePair()).doesNotContain("pair1");
    assertThat(folder.scores("r/labs/A")).isEqualTo("Ann 1000, Bob 1000");
    assertThat(folder.read("r/grades.csv")).hasLineCount(5);
  }

  @Test
  void waitingExtensionCanBeWithdrawn() throws IOException {
    give("submission,due|Pair 1,@11-01", "--lab A");
    give("submission,due|pair1,", "--lab A");
    gradeLatePair();

    assertThat(folder.scores("r/labs/A")).isEqualTo("Ann 800, Bob 800");
  }

  @ParameterizedTest
  @ValueSource(strings = {"submission,due", "login,due", "submission,submitted"})
  void misspelledNameIsReportedWithTheDownloadUntilItsCellIsEmptied(String header)
      throws IOException {
    assertThat(give(header + "|piar1,@11-01", "--lab A")).contains("piar1");
    assertThat(gradeLatePair()).contains("piar1");

    give(header + "|piar1,", "--lab A");
    assertThat(gradeLatePair()).doesNotContain("piar1");
  }

  @Test
  void earlyExtensionIsNotForThePreviousLabsTeam() throws IOException {
    folder.upload("one/t1/", 1000);
    give("submission,login|t1,a1", "--lab A --in one");
    give("submission,due|t1,@12-05", "--lab B");
    folder.upload("two/t1/", 0, 1000);
    folder.upload("two/t2/", 200, 1000);

    give("submission,login,submitted|t2,a1,@12-02", "--lab B two/t2");
    assertThat(folder.scores("r/labs/B")).isEqualTo("Ann 800");
    give("submission,login,submitted|t1,b2,@12-02|t1,c3,", "--lab B two/t1");
    assertThat(folder.scores("r/labs/B")).isEqualTo("Ann 800, Bob 1000, Cyd 1000");
  }

  @Test
  void teamsExtensionFollowsCorrectedAuthorsButFreeDaysDoNot() throws IOException {
    folder.upload("in/t1/", 1000);
    folder.upload("in/t2/", 1000, 0);
    folder.table(
        "roster.csv",
        "submission,login,submitted,late_days|t1,a1,@11-04,3|t1,b2,,1|t2,c3,@11-04,0|t9,d4,,2");
    folder.grade(0, "--out r --lab A --in in --roster roster.csv");
    give("submission,due|t1,@11-01", "--lab A");
    give("login,late_days|d4,0", "--lab B");

    give("submission,login|t1,a1|t1,c3|t1,d4|t2,b2", "--lab A");

    assertThat(folder.scores("r/labs/A")).isEqualTo("Ann 1000, Bob 500, Cyd 700, Dee 900");
  }

  @ParameterizedTest
  @CsvSource({
    "Red, Blue, Red_12|Blue_13",
    "Red, Blue, Red-Ann_1|Red-Bob_2|Blue-Cyd_3|Blue-Dee_4",
    "1.1, 11, 1.1_12|11_13",
    "1.1, 11, 1.1-Ann_1|1.1-Bob_2|11-Cyd_3|11-Dee_4",
    "R&D, Q/A, RD_12|QA_13"
  })
  void freshWorksheetGivesNobodyTheTimeOfTheirNewGroup(
      String lateGroup, String earlyGroup, String submissions) throws IOException {
    for (String name : submissions.split("\\|", -1)) {
      folder.upload("in/" + name + "_assignsubmission_file/", 1000);
    }
    // The staff may copy a group's name from its folder, which lacks some characters.
    String copiedName = lateGroup.replace("&", "");
    give(
        "group,name|%1$s,Ann|%1$s,Bob|%2$s,Cyd|%2$s,Dee".formatted(copiedName, earlyGroup),
        "--lab A --in in");
    String row = "|Participant %d,%s,Submitted,%s,,1000,Yes,2020-%s 10:00,-,";

    give(
        "Identifier,Full name,Status,Group,Grade,Maximum grade,Grade can be changed,"
            + "Last modified (submission),Last modified (grade),Feedback comments"
            + row.formatted(1, "Ann", lateGroup, "10-31")
            + row.formatted(2, "Bob", earlyGroup, "10-28")
            + row.formatted(3, "Cyd", lateGroup, "10-31")
            + row.formatted(4, "Dee", earlyGroup, "10-28"),
        "--lab A");

    assertThat(folder.scores("r/labs/A")).contains("Ann 800", "Cyd 1000", "Dee 1000");
  }

  @Test
  void loginInTheStudentColumnRenamesNobody() throws IOException {
    gradeLatePair();

    for (String column : List.of("student", "login")) {
      give(column + ",due|b2,@11-01", "--lab A");
      assertThat(folder.scores("r/labs/A")).isEqualTo("Ann 800, Bob 1000");
    }
  }

  @Test
  void classListWithoutDatesNeedsNoLab() throws IOException {
    gradeLatePair();

    assertThat(folder.grade(0, "--out r --roster class.csv")).doesNotContain("--lab");
    assertThat(give("login,due|a1,@11-01", "")).contains("--lab");
  }

  @Test
  void partnerCanBeAddedUnderTheGroupsName() throws IOException {
    gradeLatePair();

    give("submission,login|Pair 1,a1|Pair 1,b2|Pair 1,c3", "--lab A");

    assertThat(folder.scores("r/labs/A")).isEqualTo("Ann 800, Bob 800, Cyd 800");
  }

  @ParameterizedTest
  @ValueSource(strings = {"login,late_days|a1,2", "submission,late_days|Pair 1,2"})
  void earlyFreeDaysOutlastARepetitionOfThePreviousLab(String table) throws IOException {
    gradeLatePair();
    give(table, "--lab B");
    gradeLatePair();
    folder.upload("two/Pair 1/", 1000, 1000);

    give("submission,login,submitted|Pair 1,a1,@12-02", "--lab B --in two");

    assertThat(folder.scores("r/labs/A")).isEqualTo("Ann 800, Bob 800");
    assertThat(folder.scores("r/labs/B")).isEqualTo("Ann 1000");
  }

  @Test
  void misspelledSubmissionInADownloadsRosterIsReported() throws IOException {
    folder.upload("in/pair1/", 1000);

    assertThat(give("submission,due|piar1,@11-01", "--in in")).contains("piar1");
  }
}
