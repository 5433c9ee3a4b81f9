package paxoslab.cli.grade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.cli.common.VerdictWorkers;
import paxoslab.course.grading.HandedIn;
import paxoslab.util.files.Folders;

/** Examples of extensions, corrections and removals. */
@Tag("slow")
class VersionFactsTest {
  @TempDir private Path root;
  private GradingFolder folder;

  @BeforeEach
  void open() throws IOException {
    folder = new GradingFolder(root);
  }

  private void gradePunctualAndLateVersionOfATeam() throws IOException {
    HandedIn.promiseBreaker(root.resolve("first"), "team");
    folder.handIn("second", "team");
    String rows = "submission,name,submitted\nteam,Ann,%s\nteam,Bob,%<s\n";
    folder.write("first.csv", rows.formatted("2020-10-28T10:00Z"));
    folder.write("second.csv", rows.formatted("2020-10-31T10:00Z"));
    folder.grade(0, "--in first --roster first.csv --out r");
    folder.grade(0, "--in second --roster second.csv --out r");
  }

  private List<String> rows() throws IOException {
    return folder.read("r/grades.csv").lines().skip(1).toList();
  }

  @Test
  void extensionForATeamCanBeGrantedAndWithdrawn() throws IOException {
    gradePunctualAndLateVersionOfATeam();

    folder.write("due.csv", "submission,due\nteam,2020-11-02T10:00Z\n");
    folder.grade(0, "--roster due.csv --lab A --out r");
    assertThat(rows()).containsExactly("Ann,,60,,60", "Bob,,60,,60");

    Folders.delete(root.resolve("r/labs/A/earlier"));
    folder.write("due.csv", "submission,due\nteam,\n");
    folder.grade(0, "--roster due.csv --lab A --out r");
    assertThat(rows()).containsExactly("Ann,,20,,20", "Bob,,20,,20");
  }

  @Test
  void extensionForOneMemberKeepsThePartnerAndTheTeamsAppeal() throws IOException {
    gradePunctualAndLateVersionOfATeam();
    folder.write("r/labs/A/changes.csv", "student,points,reason\nteam,+1,Appeal\n");
    folder.write("due.csv", "submission,name,due\nteam,Ann,2020-11-02T10:00Z\n");

    folder.grade(0, "--roster due.csv --lab A --out r");
    folder.grade(0, "--out r");

    assertThat(rows()).containsExactly("Ann,,64,,64", "Bob,,24,,24");
  }

  @Test
  void deletedResultRemovesAllVersionsUntilItIsPutBack() throws IOException {
    folder.handIn("other", "cyd");
    folder.grade(0, "--in other --out r");
    gradePunctualAndLateVersionOfATeam();
    Path result = root.resolve("r/labs/A/submissions/team");

    Files.move(result, root.resolve("away"));
    folder.grade(0, "--out r");
    assertThat(rows()).contains("Ann,,,,");

    Files.move(root.resolve("away"), result);
    folder.grade(0, "--out r");
    assertThat(rows()).contains("Ann,,20,,20");

    folder.write("due.csv", "submission,due\nteam,2020-11-02T10:00Z\n");
    folder.grade(0, "--roster due.csv --lab A --out r");
    assertThat(rows()).contains("Ann,,60,,60");
  }

  @Test
  void ungradedVersionIsNamedUntilItsListIsDeleted() throws IOException {
    folder.handIn("in", "ada", "bob");
    folder.grade(0, "--in in --out part --shard 1/2");
    folder.grade(1, "--merge part --out r");

    assertThat(folder.grade(1, "--out r")).contains("bob");
    Files.delete(root.resolve("r/labs/A/ungraded.txt"));
    assertThat(folder.grade(0, "--out r")).doesNotContain("bob");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "--lab A "})
  void suggestedCommandNamesTheLabIfTheUnfinishedOneDid(String option) throws IOException {
    folder.handIn("in", "ada", "bob");
    folder.table("class.csv", "login|ada|bob");
    folder.grade(0, "--roster class.csv --out r");
    folder.grade(0, "--in in --out part --shard 1/2");
    folder.grade(1, option + "--merge part --out r");

    assertThat(folder.grade(1, "--out r")).contains("grade " + option + "--in");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "--lab A "})
  void unusableUploadIsNamedWithTheFolderForItsRepair(String option) throws IOException {
    folder.write("in/Ann Lee_12_assignsubmission_file/peer.zip", "not a zip");

    assertThat(folder.grade(1, option + "--in in --out r"))
        .containsPattern("handed-in.Ann Lee_12,");
    folder.handIn("r/handed-in", "Ann Lee_12");
    folder.grade(0, option + "--in in --out r");
  }

  @Test
  void correctedTimeSurvivesTheOriginalRoster() throws IOException {
    folder.handIn("in", "ada");
    folder.write("roster.csv", "submission,submitted\nada,2020-10-31T10:00Z\n");
    folder.write("right.csv", "submission,submitted\nada,2020-10-30T10:00Z\n");
    folder.grade(0, "--in in --roster roster.csv --out r");

    folder.grade(0, "--roster right.csv --lab A --out r");
    folder.grade(0, "--in in --roster roster.csv --out r");

    assertThat(rows()).containsExactly("ada,,54,,54");
  }

  @Test
  void rosterOfAMergeDatesOnlyTheNewestFilesOfAName() throws IOException {
    folder.handIn("first", "ada");
    HandedIn.store(root.resolve("second"), "ada");
    folder.write("first.csv", "submission,submitted\nada,2020-10-30T10:00Z\n");
    folder.write("second.csv", "submission,submitted\nada,2020-12-01T10:00Z\n");
    folder.grade(0, "--in first --roster first.csv --out p1 --shard 1/1");
    folder.grade(0, "--in second --out p2 --shard 1/1");

    folder.grade(0, "--merge p1 p2 --roster second.csv --out r");

    assertThat(rows()).containsExactly("ada,,54,36,90");
  }

  @Test
  void labWithOnlyDraftsDoesNotStayPublished() throws IOException {
    folder.write(
        "course.json",
        folder.read("course.json").replaceFirst("\\{", "{\"visibility\": \"after_published\", "));
    HandedIn.store(root.resolve("in"), "ada");
    folder.write("roster.csv", "submission,submitted\nada,2020-10-28T10:00Z\n");
    folder.grade(0, "--in in --roster roster.csv --out r --publish");

    folder.grade(0, "--out r");

    assertThat(folder.read("r/labs/A/html/students/ada.html")).contains("15 of 15");
    assertThat(folder.read("r/labs/B/html/students/ada.html")).doesNotContain("5 of 5");
  }

  @Test
  void undoneRegradeLeavesAnOrdinaryLateVersion() throws IOException {
    gradePunctualAndLateVersionOfATeam();
    folder.grade(0, "--in second --regrade team --out r");
    folder.grade(0, "--merge r/labs/A/earlier/1 --out r");
    VerdictWorkers.copy(root.resolve("r"), root.resolve("copy"));

    folder.grade(0, "--in second --out r");
    assertThat(rows()).contains("Ann,,20,,20");

    folder.write("due.csv", "submission,due\nteam,2020-11-02T10:00Z\n");
    folder.grade(0, "--roster due.csv --lab A --out copy");
    assertThat(folder.read("copy/grades.csv")).contains("Ann,,60,,60");
  }

  @Test
  void timeThatWasFirstGivenWithoutItsFilesStillCorrectsThem() throws IOException {
    gradePunctualAndLateVersionOfATeam();
    folder.write("time.csv", "submission,submitted\nteam,2020-10-29T10:00Z\n");

    folder.grade(0, "--roster time.csv --lab A --out r");
    folder.grade(0, "--in second --roster time.csv --lab A --out r");

    assertThat(rows()).contains("Ann,,60,,60");
  }

  @Test
  void extensionWithAnEmptyTimeKeepsTheTimeAndNamesUnknownStudents() throws IOException {
    folder.handIn("in", "ada");
    folder.write("roster.csv", "submission,email,submitted\nada,ada@x,2020-10-31T10:00Z\n");
    folder.write(
        "due.csv", "email,submitted,due\nada@x,,2020-10-30T23:59Z\ntypo@x,,2020-10-30T23:59Z\n");
    folder.grade(0, "--in in --roster roster.csv --out r");

    assertThat(folder.grade(0, "--roster due.csv --lab A --out r")).contains("typo@x");
    assertThat(folder.read("r/grades.csv")).contains("ada@x,54,");
  }

  @ParameterizedTest
  @CsvSource({"first, second", "second, first", "second --roster roster.csv, first"})
  void labsWithoutTimesGetTheSameGradesInAnyOrder(String earlier, String later) throws IOException {
    HandedIn.promiseBreaker(root.resolve("first"), "ada");
    HandedIn.store(root.resolve("second"), "ada");
    folder.write("roster.csv", "submission,submitted\nada,2020-11-28T10:00Z\n");

    folder.grade(0, "--out r --in " + earlier);
    folder.grade(0, "--out r --in " + later);

    assertThat(rows()).containsExactly("ada,,20,40,60");
  }

  @ParameterizedTest
  @ValueSource(strings = {"pair", "ann"})
  void resultsOfASplitPairGetTheSameNamesAfterAnIncompleteMerge(String pair) throws IOException {
    HandedIn.promiseBreaker(root.resolve("first"), pair);
    folder.handIn("second", "ann", "bob");
    folder.write("first.csv", "submission,name\n%s,Ann\n%<s,Bob\n".formatted(pair));
    folder.write("second.csv", "submission,name\nann,Ann\nbob,Bob\n");
    for (String out : List.of("direct", "merged")) {
      folder.grade(0, "--lab A --in first --roster first.csv --out " + out);
    }
    String second = "--lab A --in second --roster second.csv --out ";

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
  void resultThatCountedOnlyForARemovedAuthorBecomesNoNewStudent() throws IOException {
    gradePunctualAndLateVersionOfATeam();
    folder.table("due.csv", "name,due|Ann,@11-02");
    folder.grade(0, "--roster due.csv --lab A --out r");
    folder.table("team.csv", "submission,name|team,Bob");

    folder.grade(0, "--roster team.csv --lab A --out r");
    folder.grade(0, "--out r");

    assertThat(rows()).containsExactly("Bob,,20,,20");
  }
}
