package paxoslab.cli.grade;

import static org.assertj.core.api.Assertions.assertThat;
import static paxoslab.cli.grade.GradingFolder.CANVAS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.cli.term.PreparedWorkers;
import paxoslab.config.ProjectRoot;
import paxoslab.util.files.Folders;

/** The newest version of a student's lab counts, unless the staff choose another. */
@Tag("slow")
class VersionsTest {

  @TempDir private Path root;
  private GradingFolder folder;

  @BeforeEach
  void open() throws IOException {
    folder = new GradingFolder(root, new PreparedWorkers());
    folder.give(0, CANVAS + "|Ada Ash,101,,|Bob Birch,102,,", "");
    folder.upload("first/ada/", 1000);
    folder.upload("second/ada/", 500);
  }

  private String grade(int status, String download, String day, String options) throws IOException {
    return folder.give(
        status,
        "submission,id,submitted|ada,101,@" + day,
        "--lab A --in " + download + " " + options);
  }

  @Test
  void newestVersionCountsEvenIfItEarnsLessOrAnOlderDownloadIsRepeated() throws IOException {
    grade(0, "first", "10-28", "");
    grade(0, "second", "10-31", "");

    assertThat(grade(0, "first", "10-28", "")).contains("--regrade");

    assertThat(folder.canvasUpload("r/labs/A")).isEqualTo("Ada Ash 400");
  }

  @Test
  void teamsChangeHoldsAMemberWhoMovesToThePartnersVersion() throws IOException {
    String team = "submission,id,submitted|team,101,@%s|team,102,";
    folder.upload("early/team/", 400);
    folder.upload("late/team/", 900);
    folder.give(0, team.formatted("10-28"), "--lab A --in early");
    folder.give(0, team.formatted("11-20"), "--lab A --in late");
    folder.give(0, "id,due|101,@11-21", "--lab A");
    folder.table("r/labs/A/changes.csv", "student,points,reason|team,+7,Appeal");
    folder.grade(0, "--out r");
    assertThat(folder.scores("r/labs/A")).isEqualTo("Ada Ash 907, Bob Birch 407");

    assertThat(folder.give(1, "id,due|102,@11-21", "--lab A")).contains("changes.csv:2");

    assertThat(folder.scores("r/labs/A")).isEqualTo("Ada Ash 907, Bob Birch ");
  }

  @Test
  void versionThatCameLastCountsIfNothingOrdersThemAndRepeatingChangesNoOrder() throws IOException {
    folder.removePenalty();
    List<String> scores = new ArrayList<>();

    for (String download : List.of("second", "first", "second")) {
      folder.give(0, "submission,id|ada,101", "--lab A --in " + download);
      scores.add(folder.scores("r/labs/A"));
    }

    assertThat(scores).containsExactly("Ada Ash 500", "Ada Ash 1000", "Ada Ash 1000");
  }

  @ParameterizedTest
  @CsvSource({"'10, mostDays: 2', 11-01", "10, 11-08"})
  void versionThatCanEarnNothingIsListedAndCountsOnlyWithAnExtension(String late, String day)
      throws IOException {
    folder.write("course.json", folder.read("course.json").replace("Day\": 10", "Day\": " + late));
    grade(0, "first", "10-28", "");

    assertThat(grade(0, "second", day, "")).containsPattern("too late.*\\R +ada");
    assertThat(folder.canvasUpload("r/labs/A")).isEqualTo("Ada Ash 1000");

    folder.give(0, "id,due|101,@11-09", "--lab A");
    assertThat(folder.canvasUpload("r/labs/A")).isEqualTo("Ada Ash 500");
  }

  @Test
  void chosenVersionCountsUntilNewerFilesCome() throws IOException {
    grade(0, "first", "10-28", "");
    grade(0, "second", "10-31", "");

    grade(0, "first", "10-28", "--regrade ada");
    grade(0, "second", "10-31", "");
    assertThat(folder.canvasUpload("r/labs/A")).isEqualTo("Ada Ash 1000");

    folder.upload("third/ada/", 200);
    grade(0, "third", "11-01", "");
    assertThat(folder.canvasUpload("r/labs/A")).isEqualTo("Ada Ash 140");
  }

  @ParameterizedTest
  @CsvSource({"first, 10-28, 1000", "second, 10-31, 400"})
  void newFilesThatAreOlderAreHeldUntilOneVersionIsChosen(String chosen, String day, int score)
      throws IOException {
    grade(0, "second", "10-31", "");

    assertThat(grade(1, "first", "10-28", "")).contains("--regrade");
    folder.grade(1, "--out r");
    assertThat(folder.canvasUpload("r/labs/A")).isEqualTo("");
    assertThat(folder.totals()).isEqualTo("Ada Ash open");

    grade(0, chosen, day, "--regrade ada");
    assertThat(folder.canvasUpload("r/labs/A")).isEqualTo("Ada Ash " + score);
  }

  @Test
  void twoSubmissionsAtOnceStayHeldIfTheNextVersionIsTooLate() throws IOException {
    folder.upload("first/other/", 200);
    folder.give(1, "submission,id,submitted|ada,101,@10-28|other,101,@10-27", "--lab A --in first");

    assertThat(grade(1, "second", "11-08", "")).contains("--regrade");
    assertThat(folder.canvasUpload("r/labs/A")).isEqualTo("");
  }

  @Test
  void twoSubmissionsAtOnceAreHeldUntilOneIsChosen() throws IOException {
    folder.upload("first/other/", 200);
    String roster = "submission,id,submitted|ada,101,@10-28|other,101,@10-27";

    assertThat(folder.give(1, roster, "--lab A --in first")).contains("--regrade");
    assertThat(folder.canvasUpload("r/labs/A")).isEqualTo("");

    folder.give(0, roster, "--lab A --in first --regrade other");
    folder.give(0, roster, "--lab A --in first");
    assertThat(folder.canvasUpload("r/labs/A")).isEqualTo("Ada Ash 200");
  }

  @Test
  void filesNeedTheirLabOnceTheFolderHasOthers() throws IOException {
    folder.give(0, "submission,id,submitted|ada,101,@10-28", "--in first");
    folder.grade(0, "--out r --in first");

    assertThat(folder.give(2, "submission,id,submitted|ada,101,@10-31", "--in second"))
        .contains("--lab");

    folder.grade(0, "--out r");
    assertThat(folder.canvasUpload("r/labs/A")).isEqualTo("Ada Ash 1000");
  }

  @Test
  void deletedResultRemovesAllVersionsUntilItIsPutBack() throws IOException {
    grade(0, "first", "10-28", "");
    grade(0, "second", "10-31", "");
    folder.upload("bob/", 200);
    folder.give(0, "submission,id,submitted|bob,102,@10-28", "--lab A bob");
    Path result = root.resolve("r/labs/A/submissions/ada");

    Files.move(result, root.resolve("away"));
    folder.grade(0, "--out r");
    assertThat(folder.canvasUpload("r/labs/A")).isEqualTo("Bob Birch 200");

    Files.move(root.resolve("away"), result);
    folder.grade(0, "--out r");
    assertThat(folder.canvasUpload("r/labs/A")).isEqualTo("Ada Ash 400, Bob Birch 200");
  }

  @Test
  void versionWithoutAResultIsHeldUntilItsListIsDeleted() throws IOException {
    folder.upload("first/bob/", 200);
    folder.table("times.csv", "submission,id,submitted|ada,101,@10-28|bob,102,@10-28");
    folder.grade(0, "--in first --out part --shard 1/2");
    folder.grade(1, "--merge part --out r --roster times.csv");

    assertThat(folder.grade(1, "--out r")).contains("bob", "--lab A", "ungraded.txt");
    assertThat(folder.totals()).isEqualTo("Ada Ash 60, Bob Birch open");

    Files.delete(root.resolve("r/labs/A/ungraded.txt"));
    folder.grade(0, "--out r");
    assertThat(folder.totals()).isEqualTo("Ada Ash 60");
  }

  @Test
  void unusableUploadIsHeldByEveryCommandAndItsRepairHasItsTime() throws IOException {
    folder = new GradingFolder(root);
    folder.write("in/Ada Ash_12_assignsubmission_file/peer.zip", "not a zip");

    folder.give(1, "name,submitted|Ada Ash,@10-31", "--lab A --in in");
    assertThat(folder.grade(1, "--out r")).contains("Ada Ash_12", "handed-in");
    assertThat(folder.canvasUpload("r/labs/A")).isEqualTo("");

    folder.handIn("r/handed-in", "Ada Ash_12");
    folder.grade(0, "--out r --lab A --in in");
    assertThat(folder.canvasUpload("r/labs/A")).isEqualTo("Ada Ash 800");
  }

  @Test
  void appealIsHeldWhenItsVersionIsReplaced() throws IOException {
    grade(0, "first", "10-28", "");
    folder.table("r/labs/A/changes.csv", "student,points,reason|Ada Ash,-3,Appeal");

    assertThat(grade(1, "second", "10-29", "")).contains("changes.csv:2");
    assertThat(folder.canvasUpload("r/labs/A")).isEqualTo("");
  }

  @Test
  void rosterOfAMergeDatesOnlyTheNewestFilesOfAName() throws IOException {
    folder.table("first.csv", "submission,id,submitted|ada,101,@10-28");
    folder.grade(0, "--in first --roster first.csv --out p1 --shard 1/1");
    folder.grade(0, "--in second --out p2 --shard 1/1");

    folder.give(0, "submission,id,submitted|ada,101,@10-31", "--lab A --merge p1 p2");
    assertThat(folder.scores("r/labs/A")).isEqualTo("Ada Ash 400");

    folder.grade(0, "--out r --lab A --in first --regrade ada");
    assertThat(folder.scores("r/labs/A")).isEqualTo("Ada Ash 1000");
  }

  @ParameterizedTest
  @ValueSource(strings = {"pair", "ann"})
  void resultsOfASplitPairGetTheSameNamesAfterAnIncompleteMerge(String pair) throws IOException {
    folder.upload("one/" + pair + "/", 200);
    folder.upload("two/ann/", 400);
    folder.upload("two/bob/", 600);
    folder.table("one.csv", "submission,name,submitted|%s,Ann,@10-27|%<s,Bob,".formatted(pair));
    folder.table("two.csv", "submission,name,submitted|ann,Ann,@10-28|bob,Bob,@10-28");
    for (String out : List.of("direct", "merged")) {
      folder.grade(0, "--lab A --in one --roster one.csv --out " + out);
    }
    String second = "--lab A --in two --roster two.csv --out ";

    folder.grade(0, second + "direct");
    folder.grade(0, second + "p1 --shard 1/2");
    folder.grade(1, "--merge p1 --out merged");
    folder.grade(0, second + "p2 --shard 2/2");
    folder.grade(0, "--merge p1 p2 --out merged");
    folder.grade(0, "--out merged");

    assertThat(folder.read("merged/grades.csv"))
        .isEqualTo(folder.read("direct/grades.csv"))
        .contains("ann,Ann,", "bob,Bob,");
  }

  @Test
  void workedExampleOfTheManualHasTheRightGrades() throws IOException {
    Folders.delete(root.resolve("r"));
    folder.give(0, "name|Ada|Bob", "");
    String roster = "submission,name,email,submitted,late_days|team1,Ada,a@x,%s,1|team1,Bob,b@x,,";
    folder.upload("one/team1/", 400);
    folder.upload("two/team1/", 500);
    folder.table("one.csv", roster.formatted("@10-28"));
    folder.table("two.csv", roster.formatted("@10-31"));
    folder.table("extension.csv", "email,due|b@x,@11-01");
    String manual =
        Files.readString(ProjectRoot.ofProcess().resolve("docs/instructor/grading-reference.md"));
    Matcher row = Pattern.compile("\\| (\\d+|open) \\| (\\d+|open) \\|").matcher(manual);
    String second = "--in two --roster two.csv";

    for (String options :
        List.of(
            "--in one --roster one.csv",
            "--in two",
            second,
            "--roster extension.csv",
            "",
            second)) {
      if (options.isEmpty()) {
        folder.table("r/labs/A/changes.csv", "student,points,reason|Ada,+20,Appeal");
      }
      assertThat(row.find()).isTrue();
      String scores = "Ada %s, Bob %s".formatted(row.group(1), row.group(2));
      folder.grade(scores.contains("open") ? 1 : 0, "--out r --lab A " + options);
      assertThat(folder.scores("r/labs/A")).isEqualTo(scores.replace("open", ""));
    }
  }
}
