package paxoslab.cli.grade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.cli.term.PreparedWorkers;

/** The right commands repair a download that was graded with the wrong {@code --lab}. */
@Tag("slow")
class WrongLabTest {
  @TempDir private Path root;
  private GradingFolder folder;

  @BeforeEach
  void open() throws IOException {
    folder = new GradingFolder(root, new PreparedWorkers());
    folder.table("class.csv", "login,name|a1,Ann|b2,Bob|c3,Cyd|d4,Dee");
    folder.grade(0, "--out r --roster class.csv");
    folder.upload("one/t1/", 1000);
    folder.upload("one/t2/", 500);
    folder.upload("two/t1/", 200, 1000);
    folder.upload("two/t2/", 400, 500);
    // The rosters share a name, so each could pass for a correction of the other.
    folder.table(
        "of-one/roster.csv",
        "submission,login,submitted,due|t1,a1,@10-31,@11-01|t1,b2,,|t2,c3,@10-31,");
    folder.table(
        "of-two/roster.csv",
        "submission,login,submitted,due|t1,a1,@11-28,|t1,c3,,|t2,b2,@12-02,@12-03|t2,d4,,");
  }

  private String grade(String lab, String download) {
    return folder.grade(
        0, "--out r --lab %s --in %s --roster of-%<s/roster.csv".formatted(lab, download));
  }

  @Test
  void repeatingTheFirstLabRestoresItsGradesAndNamesWhoOnlyHadTheWrongFiles() throws IOException {
    grade("A", "one");
    grade("A", "two");
    grade("B", "two");

    assertThat(grade("A", "one")).contains("Dee (d4)");
    assertThat(folder.scores("r/labs/A")).isEqualTo("Ann 1000, Bob 800, Cyd 400, Dee 0");
    assertThat(folder.scores("r/labs/B")).isEqualTo("Ann 1000, Bob 500, Cyd 1000, Dee 400");
  }

  @Test
  void laterFilesBringTheirDeadlineBack() throws IOException {
    grade("A", "one");
    grade("A", "two");
    String before = folder.scores("r/labs/A");

    grade("A", "one");
    grade("A", "two");

    assertThat(folder.scores("r/labs/A")).isEqualTo(before).contains("Bob 400");
  }

  @Test
  void extensionOfTheFirstLabDoesNotShortenTheSecond() throws IOException {
    folder.upload("one/t1/", 1000, 0);
    folder.write("first.csv", folder.read("of-one/roster.csv"));
    folder.grade(0, "--out r --lab B one/t1 --roster first.csv");

    grade("A", "one");
    grade("B", "two");

    assertThat(folder.scores("r/labs/B")).isEqualTo("Ann 1000, Bob 500, Cyd 1000, Dee 400");
  }

  @Test
  void worksheetOfAnotherAssignmentIsReported() throws IOException {
    String sheet =
        "Identifier,Full name,Status,Group,Grade,Maximum grade,Grade can be changed,Last modified (submission),Last modified (grade),Feedback comments|Participant %d,Ann,Submitted,Red,,1000,Yes,2020-%<d-28 10:00,-,";
    for (int month : List.of(10, 11)) {
      folder.upload(month + "/Red_51_assignsubmission_file/", month);
      folder.table("of-" + month + "/roster.csv", sheet.formatted(month));
    }

    assertThat(grade("A", "10")).doesNotContain("--lab");
    assertThat(grade("A", "11")).contains("--lab", "A, roster.csv");
  }
}
