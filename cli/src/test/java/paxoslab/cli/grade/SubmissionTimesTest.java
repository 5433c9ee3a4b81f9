package paxoslab.cli.grade;

import static org.assertj.core.api.Assertions.assertThat;
import static paxoslab.cli.grade.GradingFolder.MOODLE;
import static paxoslab.cli.grade.GradingFolder.moodleRow;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.cli.term.PreparedWorkers;

/** With a late penalty, each upload needs its own time, which the staff can correct. */
@Tag("slow")
class SubmissionTimesTest {
  private static final String TIMES = "submission,submitted|";

  @TempDir private Path root;
  private GradingFolder folder;

  @BeforeEach
  void open() throws IOException {
    folder = new GradingFolder(root, new PreparedWorkers());
    folder.upload("in/ada/", 1000);
    folder.upload("in/bob/", 500);
  }

  @Test
  void moodleDownloadIsHeldUntilItsWorksheetComes() throws IOException {
    folder.addToCourse("\"zone\": \"UTC\"");
    folder.upload("moodle/Ada Ash_11_assignsubmission_file/", 1000);

    assertThat(folder.grade(1, "--out r --in moodle")).contains("submission,submitted");
    folder.grade(1, "--out r");
    assertThat(folder.scores("r/labs/A")).isEqualTo("Ada Ash ");

    folder.give(0, MOODLE + moodleRow(11, "Ada Ash", "", "10-31"), "--lab A");
    assertThat(folder.moodleUpload("r/labs/A")).isEqualTo("Ada Ash 800");
  }

  @ParameterizedTest
  @CsvSource({"Europe/Berlin, 1000", "UTC, 900"})
  void moodleTimeIsHeldUntilTheCourseHasAZone(String zone, int score) throws IOException {
    folder.upload("moodle/Ada Ash_11_assignsubmission_file/", 1000);
    String worksheet = MOODLE + moodleRow(11, "Ada Ash", "", "10-30").replace("10:00", "00:30");

    assertThat(folder.give(1, worksheet, "--in moodle")).contains("\"zone\"");
    assertThat(folder.moodleUpload("r/labs/A")).isEqualTo("");

    folder.addToCourse("\"zone\": \"" + zone + "\"");
    String due =
        Instant.parse("2020-10-29T23:59:00Z").atZone(ZoneId.of(zone)).toLocalDateTime().toString();
    folder.write(
        "course.json",
        folder.read("course.json").replace("2020-10-29T23:59:00Z", due).replace(":00Z", ""));
    folder.grade(0, "--out r");
    assertThat(folder.moodleUpload("r/labs/A")).isEqualTo("Ada Ash " + score);
  }

  @ParameterizedTest
  @CsvSource({
    "'', submitted, 2020-10-28 10:00, zone",
    "'', due, 2020-10-28 10:00, zone",
    "Europe/London, due, 2020-11-02T23:59+01:00, contradicts",
    "Europe/London, submitted, 10/2/2020 10:00, ambiguous",
    "Europe/London, 'reason,by,asked,New deadline', 'ill,Ray,,11/5/2020', New deadline",
    "Europe/London, 'due,Due date', ',2020-11-05 10:00', Due date"
  })
  void dateThatWouldBeGuessedOrIgnoredIsRejected(
      String zone, String columns, String cells, String cause) throws IOException {
    if (!zone.isEmpty()) {
      folder.addToCourse("\"zone\": \"" + zone + "\"");
    }
    String table = "submission," + columns + "|ada," + cells;

    assertThat(folder.give(2, table, "--in in")).contains("given.csv:2", cause);
  }

  @Test
  void dateInAColumnThatWasAddedToAPlatformsTableIsRejected() throws IOException {
    for (String table :
        List.of(
            MOODLE + ",New deadline" + moodleRow(11, "Ada Ash", "", "10-28") + ",@11-05",
            "Student,ID,Section,Part A (1),New deadline|Points Possible,,,10,|Ada Ash,1,,,@11-05")) {
      assertThat(folder.give(2, table, "--lab A --in in")).contains("New deadline");
    }
  }

  @Test
  void unreadableTimeIsHeldUntilItIsCorrected() throws IOException {
    folder.addToCourse("\"zone\": \"UTC\"");
    folder.upload("moodle/Ada Ash_11_assignsubmission_file/", 1000);

    assertThat(folder.give(1, MOODLE + moodleRow(11, "Ada Ash", "", "soon"), "--in moodle"))
        .contains("soon");
    assertThat(folder.moodleUpload("r/labs/A")).isEqualTo("");

    folder.give(0, "name,submitted|Ada Ash,@10-30", "--lab A");
    assertThat(folder.moodleUpload("r/labs/A")).isEqualTo("Ada Ash 900");
  }

  @Test
  void filesThatTheGraderSawBeforeTheDeadlineNeedNoTime() throws IOException {
    folder.write("course.json", folder.read("course.json").replace("2020", "2220"));

    folder.grade(0, "--out r --in in");

    assertThat(folder.scores("r/labs/A")).isEqualTo("ada 1000, bob 500");
  }

  @Test
  void starRowDatesThoseThatNowHaveNoTime() throws IOException {
    folder.grade(1, "--out r --in in");

    folder.give(0, TIMES + "*,@10-28|bob,@10-31", "--lab A");
    assertThat(folder.scores("r/labs/A")).isEqualTo("ada 1000, bob 400");

    folder.upload("in/cyd/", 200);
    folder.grade(1, "--out r --in in");
    folder.give(0, TIMES + "*,@10-30", "--lab A");
    assertThat(folder.scores("r/labs/A")).isEqualTo("ada 1000, bob 400, cyd 180");

    folder.give(1, TIMES + "*,", "--lab A");
    assertThat(folder.scores("r/labs/A")).isEqualTo("ada , bob 400, cyd ");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "--roster times.csv"})
  void changedFilesDoNotInheritATime(String nextRoster) throws IOException {
    folder.table("times.csv", TIMES + "bob,@10-28");
    folder.give(0, TIMES + "ada,@10-28|bob,@10-28", "--in in");
    folder.upload("in/ada/", 600);

    folder.grade(1, "--out r --lab A --in in " + nextRoster);
    assertThat(folder.scores("r/labs/A")).isEqualTo("ada , bob 500");

    folder.give(0, TIMES + "ada,@10-31", "--lab A");
    assertThat(folder.scores("r/labs/A")).isEqualTo("ada 480, bob 500");
  }

  @ParameterizedTest
  @ValueSource(strings = {"zoe,@10-28", "ada,@10-30|zoe,@10-28"})
  void timeBeforeItsFilesIsRejected(String rows) throws IOException {
    folder.give(0, "login|ada|bob|zoe", "");
    folder.give(0, TIMES + "*,@10-28", "--in in");

    for (String column : List.of("submission", "login")) {
      assertThat(folder.give(2, column + ",submitted|" + rows, "--lab A")).contains("zoe");
    }

    folder.grade(0, "--out r");
    assertThat(folder.scores("r/labs/A")).isEqualTo("ada 1000, bob 500");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "pairs/t1"})
  void timeInOnePartnersRowAppliesToBoth(String files) throws IOException {
    folder.upload("pairs/t1/", 1000);
    folder.give(0, "submission,name,submitted|t1,Ann,@10-28|t1,Bob,@10-28", "--in pairs");

    folder.give(0, "submission,name,submitted|t1,Ann,@10-31", "--lab A " + files);

    assertThat(folder.scores("r/labs/A")).isEqualTo("Ann 800, Bob 800");
  }

  @Test
  void lastCorrectionCountsAndAnEmptyCellWithdrawsIt() throws IOException {
    folder.give(0, TIMES + "ada,@10-31", "in/ada");
    List<String> scores = new ArrayList<>();

    for (String time : List.of("@10-28", "@10-30", "")) {
      folder.give(0, TIMES + "ada," + time, "--lab A");
      scores.add(folder.scores("r/labs/A"));
    }

    assertThat(scores).containsExactly("ada 1000", "ada 900", "ada 800");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "--in second"})
  void resubmissionCanBeDatedBackToTheFirstUpload(String files) throws IOException {
    folder.upload("second/bob/", 1000);
    folder.give(0, TIMES + "bob,@10-28", "in/bob");
    folder.give(0, TIMES + "bob,@10-31", "--lab A --in second");

    folder.give(0, TIMES + "bob,@10-28", "--lab A " + files);
    assertThat(folder.scores("r/labs/A")).isEqualTo("bob 1000");

    folder.give(0, TIMES + "bob,@10-28", "--lab A in/bob");
    assertThat(folder.scores("r/labs/A")).isEqualTo("bob 1000");
  }

  @ParameterizedTest
  @CsvSource({"submitted, @10-28, 1000", "due, @10-30, 700", "late_days, 1, 900"})
  void stragglerWithTheOldRosterUndoesNoCorrection(String column, String value, int score)
      throws IOException {
    String roster = "submission,submitted,due,late_days|ada,@11-02,@10-31,0|bob,@10-28,,";
    folder.give(0, roster, "in/ada");
    folder.give(0, "submission," + column + "|ada," + value, "--lab A");

    for (String files : List.of("in/bob", "--in in")) {
      folder.give(0, roster, "--lab A " + files);
      assertThat(folder.scores("r/labs/A")).isEqualTo("ada " + score + ", bob 500");
    }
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
      String late, String early, String submissions) throws IOException {
    folder.addToCourse("\"zone\": \"UTC\"");
    for (String name : submissions.split("\\|", -1)) {
      folder.upload("moodle/" + name + "_assignsubmission_file/", 1000);
    }
    // The staff may copy a group's name from its folder, which lacks some characters.
    folder.give(
        1,
        "group,name|%1$s,Ann|%1$s,Bob|%2$s,Cyd|%2$s,Dee".formatted(late.replace("&", ""), early),
        "--in moodle");

    folder.give(
        submissions.contains("-") ? 1 : 0,
        MOODLE
            + moodleRow(1, "Ann", late, "10-31")
            + moodleRow(2, "Bob", early, "10-28")
            + moodleRow(3, "Cyd", late, "10-31")
            + moodleRow(4, "Dee", early, "10-28"),
        "--lab A");

    assertThat(folder.scores("r/labs/A"))
        .contains("Ann 800", "Dee 1000")
        .doesNotContain("Bob 1000", "Cyd 800");
  }
}
