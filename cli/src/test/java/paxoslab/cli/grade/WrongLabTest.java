package paxoslab.cli.grade;

import static org.assertj.core.api.Assertions.assertThat;
import static paxoslab.cli.grade.GradingFolder.MOODLE;
import static paxoslab.cli.grade.GradingFolder.moodleRow;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.cli.term.PreparedWorkers;

/** The printed undo takes back all that a download with the wrong {@code --lab} recorded. */
@Tag("slow")
class WrongLabTest {
  private static final String LAB_A = "Ann 1000, Bob 800, Cyd 400";
  private static final String LAB_B = "Ann 1000, Bob 500, Cyd 1000, Dee 400";

  @TempDir private Path root;
  private GradingFolder folder;

  @BeforeEach
  void open() throws IOException {
    folder = new GradingFolder(root, new PreparedWorkers());
    folder.give(0, "login,name|a1,Ann|b2,Bob|c3,Cyd|d4,Dee", "");
    folder.upload("one/t1/", 1000, 100);
    folder.upload("one/t2/", 500);
    folder.upload("two/t1/", 200, 1000);
    folder.upload("two/t2/", 400, 500);
    folder.table(
        "one.csv", "submission,login,submitted,due|t1,a1,@10-31,@11-01|t1,b2,,|t2,c3,@10-31,");
    folder.table(
        "two.csv",
        "submission,login,submitted,due|t1,a1,@11-28,|t1,c3,,|t2,b2,@12-02,@12-03|t2,d4,,");
  }

  private String grade(String lab, String download) {
    return folder.grade(0, "--out r --lab %s --in %s --roster %<s.csv".formatted(lab, download));
  }

  /** Runs the undo that a command has printed, and returns its output. */
  private String undo(String output) {
    Matcher merge = Pattern.compile("\\S*earlier.\\d+").matcher(output);
    assertThat(merge.find()).as(output).isTrue();
    return folder.grade(0, "--out r --merge " + merge.group());
  }

  @Test
  void undoRestoresTeamsTimesAndDeadlines() throws IOException {
    grade("A", "one");
    String table = folder.read("r/labs/A/grades.csv");
    String totals = folder.read("r/grades.csv");

    undo(grade("A", "two"));
    assertThat(folder.read("r/labs/A/grades.csv")).isEqualTo(table);
    assertThat(folder.read("r/grades.csv")).isEqualTo(totals);

    grade("B", "two");
    grade("A", "one");
    assertThat(folder.scores("r/labs/A")).isEqualTo(LAB_A);
    assertThat(folder.scores("r/labs/B")).isEqualTo(LAB_B);
  }

  @Test
  void undoKeepsWhatLaterCommandsRecorded() throws IOException {
    grade("A", "one");
    String wrong = grade("A", "two");
    grade("B", "two");
    folder.give(0, "login,late_days|c3,1", "--lab A");

    undo(wrong);

    assertThat(folder.scores("r/labs/A")).isEqualTo("Ann 1000, Bob 800, Cyd 450");
    assertThat(folder.scores("r/labs/B")).isEqualTo(LAB_B);
  }

  @Test
  void undoCanBeUndone() throws IOException {
    grade("A", "one");
    String wrong = grade("A", "two");
    String scores = folder.scores("r/labs/A");

    undo(undo(wrong));

    assertThat(folder.scores("r/labs/A")).isEqualTo(scores).contains("Bob 400");
  }

  @Test
  void undoOfALabsFirstDownloadLeavesNoGradeOrDeadline() throws IOException {
    grade("A", "one");
    String totals = folder.totals();

    undo(grade("B", "one"));
    assertThat(folder.totals()).isEqualTo(totals);

    grade("B", "two");
    assertThat(folder.scores("r/labs/A")).isEqualTo(LAB_A);
    assertThat(folder.scores("r/labs/B")).isEqualTo(LAB_B);
  }

  @Test
  void undoOfTheFoldersFirstDownloadLeavesNoGrade() throws IOException {
    undo(grade("A", "two"));
    assertThat(folder.totals()).isEqualTo("");

    grade("A", "one");
    assertThat(folder.scores("r/labs/A")).isEqualTo(LAB_A);
  }

  @Test
  void undoKeepsALaterCorrectionOfFilesThatBothDownloadsHad() throws IOException {
    folder.upload("two/t2/", 500);
    Files.delete(root.resolve("two/t2/KvServer.java"));
    folder.write("two.csv", folder.read("one.csv").replace("10-31", "11-01"));
    grade("A", "one");
    String wrong = grade("A", "two");
    folder.give(0, "submission,submitted|t2,@10-30", "--lab A");

    undo(wrong);

    assertThat(folder.scores("r/labs/A")).isEqualTo("Ann 1000, Bob 800, Cyd 450");
  }

  @Test
  void undoRestoresTheUploadOfTheRightAssignment() throws IOException {
    folder.addToCourse("\"zone\": \"UTC\"");
    for (int month : List.of(10, 11)) {
      folder.upload(month + "/Ann_" + month + "_assignsubmission_file/", 10 * month, 500);
      folder.table(month + ".csv", MOODLE + moodleRow(month, "Ann", "", month + "-28"));
    }
    grade("A", "10");
    String upload = folder.read("r/labs/A/moodle.csv");

    undo(grade("A", "11"));
    grade("B", "11");

    assertThat(folder.read("r/labs/A/moodle.csv")).isEqualTo(upload).contains("Participant 10");
    assertThat(folder.moodleUpload("r/labs/B")).isEqualTo("Ann 500");
  }

  @Test
  void worksheetOfAnotherAssignmentIsRejected() throws IOException {
    folder.addToCourse("\"zone\": \"UTC\"");
    folder.upload("moodle/Ann_10_assignsubmission_file/", 1000);
    folder.table("other.csv", MOODLE + moodleRow(11, "Ann", "", "11-28"));

    assertThat(folder.grade(2, "--out r --lab A --in moodle --roster other.csv"))
        .contains("other.csv", "Ann_10");
  }

  @Test
  void mailedFilesDoNotGetTheTimeOfTheUploadInTheWorksheet() throws IOException {
    folder.addToCourse("\"zone\": \"UTC\"");
    folder.upload("moodle/Ann_10_assignsubmission_file/", 500);
    folder.upload("mailed/a1/", 1000);
    folder.table("sheet.csv", MOODLE + moodleRow(10, "Ann", "", "10-28"));
    folder.grade(0, "--out r --lab A --in moodle --roster sheet.csv");

    folder.grade(1, "--out r --lab A --in mailed --roster sheet.csv");
    folder.give(0, "login,submitted|a1,@10-31", "--lab A");

    assertThat(folder.moodleUpload("r/labs/A")).isEqualTo("Ann 800");
  }
}
