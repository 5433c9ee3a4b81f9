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
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.cli.term.PreparedWorkers;

/** Statements that come in an unusual order give the same grades as in the usual one. */
@Tag("slow")
class CommandOrderTest {
  @TempDir private Path root;
  private GradingFolder folder;

  @BeforeEach
  void writeCourse() throws IOException {
    folder = new GradingFolder(root, new PreparedWorkers());
    folder.write("course.json", "{\"zone\": \"UTC\"," + folder.read("course.json").substring(1));
  }

  private void gradeMoodle(String status, String time) throws IOException {
    folder.upload("in/Ann Archer_101_assignsubmission_file_/", 1000);
    folder.table(
        "sheet.csv",
        "Identifier,Full name,Status,Grade,Maximum grade,Grade can be changed,"
            + "Last modified (submission),Last modified (grade),Feedback comments"
            + "|Participant 101,Ann Archer,\"%s\",,1000,Yes,%s,-,".formatted(status, time));
    folder.grade(0, "--lab A --in in --roster sheet.csv --out r");
  }

  @Test
  void worksheetFromBeforeAnExtensionDoesNotShortenIt() throws IOException {
    String extended = "Submitted for grading - Extension granted until: ";
    gradeMoodle(extended + "Tuesday, 3 November 2020, 12:00 PM", "2020-11-02 10:00");
    gradeMoodle(extended + "Friday, 30 October 2020, 12:00 PM", "2020-11-02 10:00");
    assertThat(folder.scores("r")).isEqualTo("Ann Archer 1000");
  }

  @Test
  void sameBytesGetTheTimeOfTheirFirstUploadAlsoIfItsDownloadComesLast() throws IOException {
    gradeMoodle("Submitted for grading", "2020-10-31 10:00");
    assertThat(folder.scores("r")).isEqualTo("Ann Archer 800");
    gradeMoodle("Submitted for grading", "2020-10-28 10:00");
    gradeMoodle("Submitted for grading", "2020-10-31 10:00");
    assertThat(folder.scores("r")).isEqualTo("Ann Archer 1000");
  }

  private void writeCanvasGroupOfOne() throws IOException {
    folder.upload("in/red_4711_9001_", 1000, 500);
    folder.table(
        "gradebook.csv",
        "Student,ID,Section,Part A (1),Part B (2)|Points Possible,,,100,100|\"Ash, Ada\",4711,S1,,");
    folder.table(
        "groups.csv",
        "name,canvas_user_id,sections,group_name,canvas_group_id|\"Ash, Ada\",4711,S1,Red,30");
    folder.grade(0, "--roster gradebook.csv --out r");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Points Possible,,,n/a,100|", "Points Possible,,,,100|", ""})
  void gradebookWithoutAMaximumIsRefusedAndAWholeOneMayFollow(String maximums) throws IOException {
    folder.upload("in/ashada_4711_9001_", 500);
    String table = "Student,ID,Section,Part A (1),Part B (2)|%s\"Ash, Ada\",4711,S1,,";
    folder.table("gradebook.csv", table.formatted(maximums));
    folder.grade(2, "--lab A --in in --roster gradebook.csv --out r");
    assertThat(root.resolve("r/canvas.csv")).doesNotExist();
    folder.grade(2, "--roster gradebook.csv --out course");

    folder.table("gradebook.csv", table.formatted("Points Possible,,,100,100|"));
    folder.grade(0, "--lab A --in in --roster gradebook.csv --out r");
    assertThat(root.resolve("r/canvas.csv")).content().contains("4711,S1,50");
  }

  @Test
  void groupsThatComeWithKnownFilesReleaseAGroupOfOne() throws IOException {
    writeCanvasGroupOfOne();
    folder.grade(1, "--lab A --in in --roster gradebook.csv --out r");
    folder.grade(0, "--lab A --in in --roster gradebook.csv --roster groups.csv --out r");
    folder.grade(0, "--lab A --in in --roster gradebook.csv --out r");
  }

  @Test
  void shardsMayGetTheirRostersInDifferentOrders() throws IOException {
    writeCanvasGroupOfOne();
    folder.grade(0, "--in in --roster gradebook.csv --roster groups.csv --shard 1/2 --out p1");
    folder.grade(0, "--in in --roster groups.csv --roster gradebook.csv --shard 2/2 --out p2");
    folder.grade(0, "--merge p1 p2 --lab A --out r");
    assertThat(root.resolve("r/labs/A/canvas.csv")).content().contains("4711");
  }

  @Test
  void wrongLabCanBeUndoneAlsoIfItsFilesAreOlder() throws IOException {
    folder.table("class.csv", "login,name|ada,Ada Ash");
    folder.grade(0, "--roster class.csv --out r");
    folder.upload("a/ada/", 1000, 100);
    folder.upload("b/ada/", 1000, 900);
    folder.table("a.csv", "login,submitted|ada,@10-28");
    folder.table("b.csv", "login,submitted|ada,@11-28");
    folder.grade(0, "--lab B --in b --roster b.csv --out r");
    folder.grade(1, "--lab B --in a --roster a.csv --out r");
    folder.grade(0, "--merge r/labs/B/earlier/1 --out r");
    assertThat(folder.scores("r/labs/B")).isEqualTo("Ada Ash 900");
  }

  @Test
  void draftInAReusedShardDoesNotStopTheMergeOfAnotherLab() throws IOException {
    folder.table("class.csv", "login,name|ada,Ada Ash");
    folder.grade(0, "--roster class.csv --out r");
    folder.table("times.csv", "login,submitted|ada,@10-28");
    folder.upload("first/ada/", 500, 100);
    folder.upload("second/ada/", 1000);
    for (String download : List.of("first", "second")) {
      folder.grade(0, "--in " + download + " --shard 1/1 --out part");
      folder.grade(0, "--merge part --lab A --roster times.csv --out r");
    }
    assertThat(folder.scores("r/labs/A")).isEqualTo("Ada Ash 1000");
  }

  @Test
  void publishingOneLabReleasesNoEarlierOne() throws IOException {
    folder.write(
        "course.json",
        "{\"visibility\": \"after_published\"," + folder.read("course.json").substring(1));
    writeCanvasGroupOfOne();
    folder.grade(1, "--lab A --in in --roster gradebook.csv --roster groups.csv --out r");
    folder.grade(1, "--lab B --in in --roster gradebook.csv --roster groups.csv --publish --out r");
    assertThat(root.resolve("r/labs/A/canvas.csv")).doesNotExist();
    assertThat(root.resolve("r/labs/B/canvas.csv")).content().contains("4711");
  }
}
