package paxoslab.cli.grade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.cli.term.PreparedWorkers;

/** An excused lab leaves a student's total, and a row in {@code changes.csv} needs no files. */
@Tag("slow")
class ExcusesTest {
  private static final String GRADEBOOK =
      "Student,ID,SIS Login ID,Section,Part A (1),Part B (2)|Points Possible,,,,100,100"
          + "|Ada Ash,101,ada,,,|Bob Birch,102,bob,,%s,";

  @TempDir private Path root;
  private GradingFolder folder;

  @BeforeEach
  void gradePartB() throws IOException {
    folder = new GradingFolder(root, new PreparedWorkers());
    folder.removePenalty();
    folder.give(0, GRADEBOOK.formatted(""), "");
    folder.upload("b/birchbob_102_9002_", 0, 800);
    folder.grade(0, "--out r --lab B --in b");
  }

  private void change(String lab, String rows) throws IOException {
    folder.table("r/labs/" + lab + "/changes.csv", "student,points,reason|" + rows);
  }

  private void gradeAdasPartA() throws IOException {
    folder.upload("a/ashada_101_9001_", 500);
    folder.grade(0, "--out r --lab A --in a");
  }

  @Test
  void excuseInTheGradebookLetsTheOtherWeightsGrowUntilItIsCleared() throws IOException {
    folder.give(0, GRADEBOOK.formatted("EX"), "");
    assertThat(folder.read("r/grades.csv")).contains("Bob Birch,,excused,32,80");
    assertThat(folder.read("r/html/students/Bob Birch/total.html")).contains("80 of 100 points");

    folder.give(0, GRADEBOOK.formatted(""), "");
    assertThat(folder.totals()).isEqualTo("Bob Birch 32");
  }

  @Test
  void excuseInTheChangesNeedsNeitherFilesNorAGradedLab() throws IOException {
    change("A", "bob,Excused,In hospital");

    assertThat(folder.grade(0, "--out r")).containsPattern("Bob Birch +excused +32 +80");

    assertThat(folder.totals()).isEqualTo("Bob Birch 80");
    gradeAdasPartA();
    assertThat(folder.totals()).isEqualTo("Ada Ash 30, Bob Birch 80");
    assertThat(folder.canvasUpload("r/labs/A")).isEqualTo("Ada Ash 50");
  }

  @Test
  void excuseOutlastsANewClassListWithoutItsStudent() throws IOException {
    gradeAdasPartA();
    folder.give(0, GRADEBOOK.formatted("") + "|Cyd Cole,103,cyd,,,", "");
    change("A", "Cyd Cole,excused,In hospital");
    assertThat(folder.grade(0, "--out r")).contains("excuses these students");

    String output = folder.give(0, GRADEBOOK.formatted("") + "|Dee Dunn,104,dee,,,", "");

    assertThat(folder.scores("r/labs/A")).isEqualTo("Ada Ash 500, Cyd Cole excused");
    assertThat(output).doesNotContain("excuses these students");
  }

  @Test
  void excusedStudentsPageHasTheReasonAndTheFeedbackButNoScore() throws IOException {
    gradeAdasPartA();
    change("A", "bob,excused,In hospital");

    folder.grade(0, "--out r");
    assertThat(folder.read("r/html/students/Bob Birch/A.html"))
        .contains("<h1>Excused</h1>", "In hospital")
        .doesNotContain("of 1000", "/ 1000", "Your points");

    folder.upload("a/birchbob_102_9004_", 900);
    folder.grade(0, "--out r --lab A --in a");
    assertThat(folder.read("r/html/students/Bob Birch/A.html"))
        .contains("<h1>Excused</h1>", "In hospital", "900 / 1000")
        .doesNotContain("of 1000 points", "Your points");
  }

  @Test
  void excusedFilesAreNeitherHeldNorUploaded() throws IOException {
    gradeAdasPartA();
    folder.upload("a/birchbob_102_9004_", 900);
    folder.grade(0, "--out r --lab A --in a");
    folder.upload("older/birchbob_102_9003_", 100);
    folder.grade(1, "--out r --lab A --in older");
    change("A", "bob,excused,In hospital");

    assertThat(folder.grade(0, "--out r")).containsPattern("excuse.*Bob Birch");

    assertThat(folder.totals()).isEqualTo("Ada Ash 30, Bob Birch 80");
    assertThat(folder.canvasUpload("r/labs/A")).isEqualTo("Ada Ash 50");
  }

  @Test
  void studentWhoIsExcusedFromEveryLabHasNoTotal() throws IOException {
    change("A", "ada,excused,Abroad");
    change("B", "ada,excused,Abroad");

    folder.grade(0, "--out r");

    assertThat(folder.totals()).isEqualTo("Ada Ash excused, Bob Birch 32");
  }

  @Test
  void pointsWithoutFilesAreUploadedAndHeldOnceFilesCome() throws IOException {
    gradeAdasPartA();
    change("A", "bob,700,Oral exam");

    folder.grade(0, "--out r");
    assertThat(folder.canvasUpload("r/labs/A")).isEqualTo("Ada Ash 50, Bob Birch 70");
    assertThat(folder.totals()).isEqualTo("Ada Ash 30, Bob Birch 74");
    assertThat(folder.read("r/html/students/Bob Birch/A.html"))
        .contains("700 of 1000", "Oral exam");

    folder.upload("a/birchbob_102_9003_", 900);
    assertThat(folder.grade(1, "--out r --lab A --in a")).contains("changes.csv:2");
  }

  @Test
  void excusedStageLeavesTheSum() throws IOException {
    folder.table("class.csv", "login,name|ada,Ada Ash|bob,Bob Birch");
    folder.upload("one/ada/", 500);
    folder.upload("two/bob/", 600);
    folder.grade(0, "--lab A --in one --roster class.csv --out r1");
    folder.grade(0, "--lab A --in two --roster class.csv --out r2 --after r1");
    folder.table("r1/changes.csv", "student,points,reason|bob,excused,Joined late");

    folder.grade(0, "--out r1");

    assertThat(folder.read("r2/sum.csv"))
        .contains("Ada Ash,,500,0,500", "Bob Birch,,excused,600,1200");
  }
}
