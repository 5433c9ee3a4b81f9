package paxoslab.cli.grade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.cli.common.Lab;
import paxoslab.cli.common.VerdictWorkers;
import paxoslab.config.ProjectRoot;
import paxoslab.course.grading.EndedProcess;
import paxoslab.course.grading.HandedIn;
import paxoslab.course.grading.WorkerLauncher;

/** Conflicting inputs, changed rubrics and interruptions never cause a wrong grade silently. */
@Tag("slow")
class GradingGuardsTest {
  @TempDir private Path root;
  private GradingFolder folder;

  @BeforeEach
  void handIn() throws IOException {
    folder = new GradingFolder(root);
    folder.handIn("in", "ada", "bob");
  }

  @Test
  void mergingShardsWithDifferentRostersRequiresTheRosterOption() throws IOException {
    folder.write("one.csv", "submission,submitted\nada,2020-10-20T10:00Z\nbob,2020-10-20T10:00Z\n");
    folder.write("two.csv", "submission,submitted\nada,2020-10-30T10:00Z\nbob,2020-10-20T10:00Z\n");
    folder.grade(0, "--in in --roster one.csv --out p1 --shard 1/2");
    folder.grade(0, "--in in --roster two.csv --out p2 --shard 2/2");

    assertThat(folder.grade(2, "--merge p1 p2 --out r")).contains("--roster");
    folder.grade(0, "--merge p1 p2 --roster two.csv --out r");
    assertThat(folder.read("r/grades.csv")).contains("ada,,54,");
  }

  @Test
  void foldersWithDifferentVersionsOfASubmissionAreNotMerged() throws IOException {
    folder.removePenalty();
    HandedIn.promiseBreaker(root.resolve("other"), "ada");
    folder.grade(0, "--in in --out p1");
    folder.grade(0, "--in other --out p2");

    assertThat(folder.grade(2, "--merge p1 p2 --out r")).contains("ada");
    assertThat(root.resolve("r/grades.csv")).doesNotExist();
  }

  @Test
  void submissionThatALaterShardLacksIsNamed() throws IOException {
    folder.removePenalty();
    folder.handIn("later", "ada");
    folder.grade(0, "--in in --out p2 --shard 2/2");
    folder.grade(0, "--in later --out p1 --shard 1/2");

    assertThat(folder.grade(1, "--merge p1 p2 --out r")).contains("bob");
    assertThat(folder.read("r/grades.csv")).doesNotContain("bob");
  }

  @Test
  void loweredWeightIsNamedOnce() throws IOException {
    folder.removePenalty();
    folder.grade(0, "--in in --out r");
    folder.write("course.json", folder.read("course.json").replace("60,", "30,"));

    assertThat(folder.grade(0, "--out r")).contains("weight");
    assertThat(folder.grade(0, "--out r")).doesNotContain("weight");
  }

  @Test
  void submissionWithOnlyTheStubIsNamed() throws IOException {
    folder.removePenalty();
    folder.write(
        "in/cyd/PaxosPeer.java",
        Files.readString(
            ProjectRoot.ofProcess()
                .resolve("lab-skeleton/src/main/java/paxoslab/student/PaxosPeer.java")));

    assertThat(folder.grade(0, "--in in --out r")).containsPattern("stubs.*cyd");
  }

  @Test
  void extensionDoesNotReviveASubmissionThatALaterDownloadReplaced() throws IOException {
    folder.removePenalty();
    HandedIn.promiseBreaker(root.resolve("two"), "second");
    folder.write("one.csv", "submission,email\nada,ada@x\nada,cyd@x\nbob,bob@x\n");
    folder.write("two.csv", "submission,email\nsecond,ada@x\n");
    folder.grade(0, "--in in --roster one.csv --out r");
    folder.grade(0, "--lab A --in two --roster two.csv --regrade second --out r");

    folder.write("dates.csv", "submission,email,due\nbob,bob@x,2020-11-05T10:00Z\n");

    folder.grade(0, "--lab A --roster dates.csv --out r");

    assertThat(folder.read("r/grades.csv")).contains("ada@x,20,", "cyd@x,60,");
  }

  @Test
  void newPointsApplyToTheFoldersOwnResultsOfAReleasedVersion() throws IOException {
    folder.unpackReleased("b73435f96");
    folder.write(
        "new.json",
        folder
            .read("rubric.json")
            .replace("60,", "60, \"lessons\": [{\"id\": \"A01\", \"points\": 77}],"));

    folder.grade(0, "--rubric new.json --out results");
    assertThat(folder.read("results/labs/A/grades.csv")).contains(",77,");
  }

  @Test
  void resubmissionKeepsItsTimeIfTheGradingStopsAfterIt() throws IOException {
    HandedIn.promiseBreaker(root.resolve("first"), "ada");
    folder.write("one.csv", "submission,submitted\nada,2020-10-20T10:00Z\n");
    folder.write("two.csv", "submission,submitted\nada,2020-10-28T10:00Z\nbob,\n");
    folder.grade(0, "--in first --roster one.csv --out r");
    Lab stopsAtBob =
        new Lab(
            root,
            (here, memory, options) -> {
              WorkerLauncher workers = new VerdictWorkers().make(here, memory, options);
              return (submission, out, slot) ->
                  submission.name().equals("bob")
                      ? EndedProcess.stopped()
                      : workers.start(submission, out, slot);
            });
    assertThat(
            stopsAtBob.run(
                "grade", "--lab", "A", "--in", "in", "--roster", "two.csv", "--out", "r"))
        .isEqualTo(130);

    assertThat(folder.grade(1, "--out r")).contains("bob");

    assertThat(folder.read("r/grades.csv")).contains("ada,,60,");
    assertThat(folder.read("r/labs/A/.roster.csv")).contains("2020-10-28");
  }

  @Test
  void changesOutsideALabsFolderAreRejected() throws IOException {
    folder.removePenalty();
    folder.grade(0, "--in in --out r");
    folder.write("r/changes.csv", folder.read("r/labs/A/changes.csv") + "ada,-1,Style,Ray\n");

    assertThat(folder.grade(2, "--out r")).contains("changes.csv");
  }

  @Test
  void mergeAppliesARostersDatesOnlyToANamedLab() throws IOException {
    folder.table("times.csv", "submission,submitted|*,@10-20");
    folder.grade(0, "--in in --roster times.csv --out r");
    String before = folder.read("r/labs/A/grades.csv");
    folder.table("late.csv", "submission,submitted|ada,@10-30");

    assertThat(folder.grade(2, "--merge r --out r --roster late.csv")).contains("--lab");
    assertThat(folder.read("r/labs/A/grades.csv")).isEqualTo(before);

    folder.grade(0, "--merge r --out r --roster late.csv --lab A");
    assertThat(folder.read("r/grades.csv")).contains(",54,");
  }

  @ParameterizedTest
  @ValueSource(strings = {"@11-05", "2020-11-05"})
  void extensionInAnUnknownColumnIsRejected(String date) throws IOException {
    String rows = "submission,submitted,extension|ada,@11-01,%s|bob,@10-20,";
    folder.table("times.csv", rows.formatted(date));
    assertThat(folder.grade(2, "--in in --roster times.csv --out r")).contains("extension");

    folder.table("times.csv", rows.replace("extension", "Last Access").formatted(date));
    folder.grade(0, "--in in --roster times.csv --out r");
    assertThat(folder.scores("r/labs/A")).isEqualTo("ada 10.5, bob 15");
  }

  @Test
  void editedWorksheetWithLateWorkIsRejected() throws IOException {
    folder.handIn("moodle", "Ada_17_assignsubmission_file");
    folder.table(
        "sheet.csv", "Full name,Status,Points,Handed in,Comments|Ada,Submitted,,2020-11-01 10:00,");

    assertThat(folder.grade(2, "--in moodle --roster sheet.csv --out r")).contains("Handed in");
  }

  @ParameterizedTest
  @ValueSource(strings = {"gradescope", "autolab,html", "classroom"})
  void autograderHoldsOnlyAnUnusableResultAfterTheDeadline(String formats) throws IOException {
    String options = " --out r --format csv," + formats;
    folder.grade(0, "in/ada" + options);
    assertThat(folder.scores("r/labs/A")).isEqualTo("ada 15");

    HandedIn.promiseBreaker(root.resolve("next"), "ada");
    folder.grade(0, "--in next" + options);
    assertThat(folder.scores("r/labs/A")).isEqualTo("ada 5");

    folder.write("last/ada/PaxosPeer.java", "");
    folder.grade(1, "--in last" + options);
    assertThat(folder.scores("r/labs/A")).isEqualTo("ada ");
  }

  @Test
  void gradescopesMetadataStatesTheAuthorsAndDates() throws IOException {
    folder.write("course.json", folder.read("course.json").replaceAll("\"due\": \"[^\"]*\",", ""));
    folder.write(
        "metadata.json",
"""
{"created_at": "2020-10-30T10:00:00Z", "assignment": {"due_date": "2020-10-29T23:59:00Z"},
 "users": [{"name": "Ann", "email": "ann@x"}, {"name": "Cy", "email": "cy@x"}]}
""");

    folder.grade(0, "in/ada --lab A --roster metadata.json --format csv,gradescope --out r");

    assertThat(folder.scores("r")).isEqualTo("Ann 13.5, Cy 13.5");
  }

  @Test
  void sumIsOpenForAStudentWhoMayBeAnUnknownAuthorOfAStage() throws IOException {
    folder.removePenalty();
    folder.handIn("week1", "ada", "homework");
    folder.table("class.csv", "name,login|Ada Ash,ada|Bob Birch,bob");
    folder.grade(1, "--lab A --in week1 --roster class.csv --out r1");

    assertThat(folder.grade(1, "--lab A --in in --roster class.csv --after r1 --out r2"))
        .contains("--out r1");
    assertThat(folder.read("r2/sum.csv")).contains("Ada Ash,,15,15,30", "Bob Birch,,open,15,open");

    folder.table("fix.csv", "submission,name|homework,Bob Birch");
    folder.grade(0, "--roster fix.csv --out r1");
    assertThat(folder.read("r2/sum.csv")).contains("Bob Birch,,15,15,30").doesNotContain("open");
  }

  @Test
  void sumIsOpenWhileAStageLacksAShard() throws IOException {
    folder.removePenalty();
    folder.grade(0, "--lab A --in in --shard 1/2 --out p1");
    folder.grade(1, "--merge p1 --out r1");

    folder.grade(1, "--lab A --in in --after r1 --out r2");

    assertThat(folder.read("r2/sum.csv")).contains("ada,,15,15,30", "bob,,open,15,open");
  }
}
