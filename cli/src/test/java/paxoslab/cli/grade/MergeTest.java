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
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.cli.common.Lab;
import paxoslab.course.grading.EndedProcess;
import paxoslab.course.grading.HandedIn;
import paxoslab.util.files.Folders;

/** Merges of parts that are incomplete, overlap, or come from a released version. */
@Tag("slow")
class MergeTest {
  @TempDir private Path root;
  private GradingFolder folder;

  @BeforeEach
  void open() throws IOException {
    folder = new GradingFolder(root);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " --lab A"})
  void forgottenShardIsNamedAndCanBeMergedLater(String lab) throws IOException {
    folder.removePenalty();
    folder.handIn("in", "ada", "bob");
    folder.grade(0, "--in in --out direct" + lab);
    folder.grade(0, "--in in --out p1 --shard 1/2" + lab);

    assertThat(folder.grade(1, "--merge p1 --out r")).contains("bob", "2/2");
    assertThat(folder.grade(1, "--merge p1 p2 --out r")).contains("bob", "p2");
    assertThat(folder.grade(1, "--out r")).contains("bob");
    if (lab.isEmpty()) {
      assertThat(folder.read("r/grades.csv")).containsPattern("bob,.*,open");
    }
    folder.grade(0, "--in in --out p2 --shard 2/2" + lab);
    folder.grade(0, "--merge p2 --out r");

    assertThat(folder.read("r/grades.csv")).isEqualTo(folder.read("direct/grades.csv"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " --lab A"})
  void stoppedShardIsNamed(String lab) throws IOException {
    folder.handIn("in", "ada");
    Lab stopping = new Lab(root, (_, _, _) -> (_, _, _) -> EndedProcess.stopped());
    assertThat(stopping.run(("grade --in in --out p1 --shard 1/1" + lab).split(" ")))
        .isEqualTo(130);

    assertThat(folder.grade(1, "--merge p1 --out r")).contains("ada", "p1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " --lab A"})
  void emptyShardAndRepeatedTaskAreMerged(String lab) throws IOException {
    folder.removePenalty();
    folder.handIn("in", "ada");
    folder.grade(0, "--in in --out p1 --shard 1/2" + lab);
    folder.grade(0, "--in in --out p2 --shard 2/2" + lab);
    folder.grade(0, "--in in --out again --shard 1/2" + lab);

    folder.grade(0, "--merge p2 p1 again p1 --out r");

    assertThat(folder.read("r/grades.csv")).hasLineCount(2).contains("ada,");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " --lab A"})
  void filesThatArriveOrChangeBetweenTasksAreMissingUntilGraded(String lab) throws IOException {
    folder.removePenalty();
    folder.handIn("in", "cyd");
    Path broken = HandedIn.promiseBreaker(root.resolve("in"), "bob");
    folder.grade(0, "--in in --out p1 --shard 1/2" + lab);
    Files.delete(broken);
    folder.handIn("in", "ada", "bob");
    folder.grade(0, "--in in --out p2 --shard 2/2" + lab);

    assertThat(folder.grade(1, "--merge p2 p1 --out r")).contains("ada; cyd", "1/2");
    folder.grade(0, "--in in --out p1 --shard 1/2" + lab);
    folder.grade(0, "--merge p1 p2 --out r");

    folder.grade(0, "--in in --out direct" + lab);
    assertThat(folder.read("r/grades.csv")).isEqualTo(folder.read("direct/grades.csv"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " --lab A"})
  void missingResubmissionHoldsTheEarlierGrade(String lab) throws IOException {
    folder.handIn("in", "ada");
    Path first = HandedIn.promiseBreaker(root.resolve("in"), "bob");
    folder.write("one.csv", "submission,submitted\nada,2020-10-20T10:00Z\nbob,2020-10-20T10:00Z\n");
    folder.write("two.csv", "submission,submitted\nada,2020-10-20T10:00Z\nbob,2020-10-28T10:00Z\n");
    folder.grade(0, "--in in --roster one.csv --out r" + lab);

    Files.delete(first);
    folder.handIn("in", "bob");
    folder.grade(0, "--in in --out p1 --shard 1/2" + lab);

    folder.grade(1, "--merge p1 --lab A --roster two.csv --out r");

    assertThat(folder.scores(lab.isEmpty() ? "r/labs/A" : "r")).isEqualTo("ada 15, bob ");
  }

  @Test
  void sectionsKeepTheRostersThatTheirShardsWereGiven() throws IOException {
    for (String name : List.of("ada", "bob")) {
      folder.handIn(name, name);
      folder.write(
          "roster.csv", "submission,email,submitted\n%s,%<s@x,2020-10-30T10:00Z\n".formatted(name));
      folder.grade(0, "--in %s --roster roster.csv --out part-%<s --shard 1/1".formatted(name));
    }

    folder.grade(0, "--merge part-ada part-bob --lab A --out r");

    assertThat(folder.read("r/grades.csv")).contains("ada@x,54,", "bob@x,54,");
  }

  @ParameterizedTest
  @ValueSource(strings = {"r", "p1 --shard 1/2"})
  void repairedSubmissionSurvivesTheNextMerge(String out) throws IOException {
    folder.removePenalty();
    folder.write("in/Ada_17_assignsubmission_file/report.pdf", "%PDF");
    folder.grade(1, "--in in --out p1 --shard 1/2");
    folder.grade(1, "--merge p1 --out r");
    assertThat(root.resolve("r/handed-in/Ada_17.zip")).exists();
    folder.handIn(out.split(" ")[0] + "/handed-in", "Ada_17");
    folder.grade(0, "--in in --out " + out);
    folder.grade(0, "--in in --out p2 --shard 2/2");

    folder.grade(0, "--merge p1 p2 --out r");

    assertThat(folder.read("r/grades.csv")).contains("Ada,,60,");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "{}", "[1]", "{\"version\": 1, \"listed\": \"then\"}"})
  void damagedRecordOfAPartIsNamed(String record) throws IOException {
    folder.removePenalty();
    folder.handIn("in", "ada");
    folder.grade(0, "--in in --out p1 --shard 1/1");
    folder.write("p1/.part.json", record);

    assertThat(folder.grade(2, "--merge p1 --out r")).contains(".part.json");
    folder.grade(0, "--in in --out p1 --shard 1/1");
    folder.grade(0, "--merge p1 --out r");
    assertThat(folder.read("r/grades.csv")).contains("ada,,60,");
  }

  @ParameterizedTest
  @ValueSource(strings = {"part1 part2 --roster november.csv", "dated"})
  void releasedPartsOfALaterLabLowerNoEarlierOne(String parts) throws IOException {
    folder.unpackReleased("b73435f96");
    folder.write("november.csv", folder.read("november.csv").replaceAll("(bob,.*,).*", "$1"));

    assertThat(folder.grade(2, "--out results --merge " + parts)).contains("--lab");
    for (int time = 0; time < 2; time++) {
      folder.grade(0, "--out results --lab B --merge " + parts);
      assertThat(folder.read("results/grades.csv"))
          .contains("ada@example.edu,60,36,96", "bob@example.edu,60,,60");
    }
  }

  @Test
  void releasedCourseKeepsItsGradesInANewFolder() throws IOException {
    folder.unpackReleased("751631b69");

    for (int time = 0; time < 2; time++) {
      folder.grade(0, "--merge results --rubric rubric.json --out r");
      assertThat(folder.read("r/grades.csv")).isEqualTo(folder.read("results/grades.csv"));
    }
  }

  @Test
  void mergeOfAnEarlierReleasesPartReportsMissingStudentsFromTheRoster() throws IOException {
    folder.unpackReleased("b73435f96");

    assertThat(folder.grade(2, "--merge part1 --roster november.csv --rubric rubric.json --out r"))
        .contains("Bob Roe");
  }

  @Test
  void reusedShardIsMergedOnlyIntoAFolderWithItsEarlierLab() throws IOException {
    folder.removePenalty();
    folder.handIn("one", "ada");
    HandedIn.store(root.resolve("two"), "ada");
    Files.createDirectories(root.resolve("p1/labs"));
    folder.grade(0, "--lab A --in one --out p1 --shard 1/1");
    folder.grade(0, "--merge p1 --out r");
    folder.grade(0, "--lab B --in two --out p1 --shard 1/1");

    assertThat(folder.grade(2, "--merge p1 --lab B --out new")).contains("Part A");

    folder.grade(0, "--merge p1 --lab B --out r");
    assertThat(folder.read("r/grades.csv")).contains("ada,,60,40,100");
  }

  @Test
  void downloadsWithTheSameNamesAreMergedByOneCommand() throws IOException {
    HandedIn.promiseBreaker(root.resolve("one"), "ada");
    HandedIn.store(root.resolve("two"), "ada");
    folder.table("one.csv", "submission,submitted|ada,@10-20");
    folder.table("two.csv", "submission,submitted|ada,@10-30");
    folder.grade(0, "--in one --roster one.csv --out p1 --shard 1/1");
    folder.grade(0, "--in two --roster two.csv --out p2 --shard 1/1");

    assertThat(folder.grade(2, "--merge p2 p1 --out r")).contains("--lab");
    folder.grade(0, "--merge p2 p1 --lab A --out r");

    assertThat(folder.read("r/grades.csv")).contains("ada,,54,,54");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void severalRostersGoToTheShardsOrToTheMerge(boolean toShards) throws IOException {
    folder.handIn("in", "ada", "bob");
    folder.table("class/list.csv", "name,login|Ada Ash,ada|Bob Birch,bob");
    folder.table("dates/list.csv", "login,submitted,due|ada,@10-30,|bob,@10-30,@11-01");
    String rosters = " --roster dates/list.csv --roster class/list.csv";
    folder.grade(0, "--in in --out p1 --shard 1/2" + (toShards ? rosters : ""));
    folder.grade(0, "--in in --out p2 --shard 2/2" + (toShards ? rosters : ""));

    folder.grade(0, "--merge p1 p2 --lab A --out r" + (toShards ? "" : rosters));

    assertThat(folder.scores("r/labs/A")).isEqualTo("Ada Ash 13.5, Bob Birch 15");
  }

  @Test
  void changeWithOtherPointsInAPartStopsTheMerge() throws IOException {
    folder.removePenalty();
    folder.handIn("in", "ada");
    folder.grade(0, "--lab A --in in --out p1 --shard 1/1");
    folder.table("p1/changes.csv", "student,points,reason|ada,1,Appeal");
    folder.grade(0, "--merge p1 --out r");
    folder.table("p1/changes.csv", "student,points,reason|ada,2,Appeal");

    assertThat(folder.grade(2, "--merge p1 --out r")).contains("changes.csv:2");

    folder.table("r/changes.csv", "student,points,reason|ada,2,Appeal");
    folder.grade(0, "--merge p1 --out r");
    assertThat(folder.scores("r")).isEqualTo("ada 17");
  }

  @Test
  void partWithoutHiddenFilesNeedsItsRosterAgain() throws IOException {
    folder.handIn("in", "ada");
    folder.table("times.csv", "submission,submitted|ada,@10-30");
    folder.grade(0, "--lab A --in in --roster times.csv --out p1 --shard 1/1");
    for (Path hidden : Folders.entries(root.resolve("p1"), ".*")) {
      Files.move(hidden, root.resolve(hidden.getFileName() + ".lost"));
    }

    assertThat(folder.grade(2, "--merge p1 --out r")).contains("--roster");

    folder.grade(0, "--merge p1 --roster times.csv --out r");
    assertThat(folder.scores("r")).isEqualTo("ada 13.5");
  }
}
