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
import paxoslab.cli.common.Lab;
import paxoslab.cli.common.VerdictWorkers;
import paxoslab.course.grading.HandedIn;

/** A term of labs, from downloads to the total. */
@Tag("slow")
class CourseGradingTest {
  private static final String COURSE =
      """
      {"assignment": "Systems", "zone": "UTC", "late": {"percentPerDay": 20}, "labs": [
        {"lab": "A", "weight": 60, "due": "2026-10-01T22:00:00Z",
         "leaveOut": "A02 A03 A04 A05 A06 A07 A08 A09 A1 B01 B02 B03 B04 B06 B07 B08 B09 B1 B2 B3 C D E F G"},
        {"lab": "B", "weight": 40, "due": "2026-11-01T22:00:00Z", "leaveOut": "L M N O S K02 K03 K04 K05"}]}
      """;

  @TempDir private Path root;
  private Lab lab;

  @BeforeEach
  void open() throws IOException {
    lab = new Lab(root, new VerdictWorkers());
    Files.writeString(root.resolve("course.json"), COURSE);
  }

  private void removePenalty() throws IOException {
    Files.writeString(root.resolve("course.json"), text("course.json").replace(": 20}", ": 0}"));
  }

  private void roster(String rows) throws IOException {
    Files.writeString(root.resolve("roster.csv"), "submission,name,email,submitted\n" + rows);
  }

  private String text(String file) throws IOException {
    return Files.readString(root.resolve(file)).replace("\r", "").replace("\uFEFF", "");
  }

  /** Answers all questions about students' identities. */
  private void answer(String answer) throws IOException {
    Files.writeString(
        root.resolve("r/people.csv"),
        text("r/people.csv").replaceAll(",,(\\d+)\n", "," + answer + ",$1\n"));
  }

  /** Two namesakes, a pair, a late one, a changed address, and one with nothing in part B. */
  @Test
  void eachStudentHasOneRowWithAllLabs() throws IOException {
    for (String name : new String[] {"doe1", "doe2", "pair", "late", "cy"}) {
      HandedIn.correct(root.resolve("one"), name);
    }
    roster(
        """
        doe1,Jane Doe,jdoe@x,2026-10-01T10:00:00Z
        doe2,Jane Doe,jane@x,2026-10-01T10:00:00Z
        pair,Ann Lee,ann@x,2026-10-01T10:00:00Z
        pair,Bob Roe,bob@x,2026-10-01T10:00:00Z
        late,Eve Fox,eve@x,2026-10-02T10:00:00Z
        cy,Cy Young,cy@x,2026-10-02T10:00:00Z
        """);
    assertThat(lab.run("grade", "--in", "one", "--out", "r", "--roster", "roster.csv")).isZero();
    assertThat(lab.out()).contains("Part A").doesNotContain("Part B\n");

    for (String name : new String[] {"jd1", "jd2", "team7", "young"}) {
      HandedIn.store(root.resolve("two"), name);
    }

    roster(
        """
        jd1,Jane Doe,jdoe@x,2026-11-01T10:00:00Z
        jd2,Jane Doe,jane@x,2026-11-01T10:00:00Z
        team7,Ann Lee,ann@x,2026-11-01T10:00:00Z
        team7,Bob Roe,bob@x,2026-11-01T10:00:00Z
        young,"Young, Cy",cy.young@x,2026-11-01T10:00:00Z
        """);
    assertThat(
            lab.run("grade", "--lab", "B", "--in", "two", "--out", "r", "--roster", "roster.csv"))
        .isEqualTo(1);
    assertThat(lab.out()).contains("Cy Young (cy@x)", "Young, Cy (cy.young@x)", "people.csv");
    assertThat(text("r/grades.csv"))
        .contains("Cy Young,cy@x,open,,open\n", "\"Young, Cy\",cy.young@x,,open,open\n");

    answer("yes");
    assertThat(
            lab.run("grade", "--lab", "B", "--in", "two", "--out", "r", "--roster", "roster.csv"))
        .isZero();

    assertThat(text("r/people.csv")).contains("Cy Young (cy@x),\"Young, Cy (cy.young@x)\",yes");
    assertThat(text("r/grades.csv"))
        .isEqualTo(
            """
            name,email,A of 60,B of 40,total of 100
            Jane Doe,jdoe@x,60,40,100
            Jane Doe,jane@x,60,40,100
            Ann Lee,ann@x,60,40,100
            Bob Roe,bob@x,60,40,100
            Eve Fox,eve@x,48,,48
            "Young, Cy",cy.young@x,48,40,88
            """);
    assertThat(lab.out())
        .as("only the changed row")
        .containsPattern(" A +B +total\\R +of 60 +of 40 +of 100\\R")
        .containsPattern("Young, Cy +48 +40 +88\\R")
        .doesNotContainPattern("Eve Fox +48");
    assertThat(text("r/html/students/Eve Fox/total.html"))
        .contains("48 of 100 points", "href=\"A.html\"", "nothing handed in");
    assertThat(root.resolve("r/html/students/Eve Fox/A.html")).exists();
  }

  @Test
  void indistinguishableStudentsGetNoTotalButOthersDo() throws IOException {
    removePenalty();
    for (String name : new String[] {"x1", "x2", "x3"}) {
      HandedIn.correct(root.resolve("one"), name);
    }
    roster("x1,Jane Doe,jdoe@x,\nx2,Jane Doe,jane@x,\nx3,Bob Roe,bob@x,\n");
    lab.run("grade", "--in", "one", "--out", "r", "--roster", "roster.csv");
    HandedIn.store(root.resolve("two"), "y1");
    HandedIn.store(root.resolve("two"), "y3");
    roster("y1,Jane Doe,new@x,\ny3,Bob Roe,bob@x,\n");

    assertThat(
            lab.run("grade", "--lab", "B", "--in", "two", "--out", "r", "--roster", "roster.csv"))
        .isEqualTo(1);

    assertThat(lab.out()).contains("r/people.csv", "Jane Doe (jdoe@x)", "Jane Doe (new@x)");
    assertThat(text("r/grades.csv"))
        .contains("Jane Doe,new@x,,open,open\n", "Jane Doe,jane@x,open,,open\n")
        .contains("Bob Roe,bob@x,60,40,100\n");
    answer("maybe");
    assertThat(lab.run("grade", "--lab", "B", "--in", "two", "--out", "r")).isEqualTo(2);
    assertThat(lab.err()).contains("people.csv:2: 'maybe' is not an answer; write yes or no");
  }

  /** Such a folder has a roster for each lab, and no list of people. */
  @Test
  void folderFromAnEarlierReleaseKeepsAllGrades() throws IOException {
    removePenalty();
    HandedIn.correct(root.resolve("one"), "x1");
    HandedIn.correct(root.resolve("one"), "pair");
    roster("x1,Jane Doe,jdoe@x,\npair,Ann Lee,ann@x,\npair,Bob Roe,bob@x,\n");
    lab.run("grade", "--in", "one", "--out", "r", "--roster", "roster.csv");
    Files.delete(root.resolve("r/.people.json"));
    HandedIn.store(root.resolve("two"), "y1");
    roster("y1,Jane Roe,jdoe@x,\n");

    assertThat(
            lab.run("grade", "--lab", "B", "--in", "two", "--out", "r", "--roster", "roster.csv"))
        .isZero();

    assertThat(text("r/grades.csv"))
        .contains(
            "Jane Roe,jdoe@x,60,40,100\n", "Ann Lee,ann@x,60,,60\n", "Bob Roe,bob@x,60,,60\n");
  }

  @Test
  void machinesGradeACourseTogetherAndOneLabCanBeGradedAgain() throws IOException {
    removePenalty();
    for (String name : new String[] {"ada", "bob", "cy"}) {
      HandedIn.store(root.resolve("in"), name);
    }
    lab.run("grade", "--in", "in", "--out", "all");
    lab.run("grade", "--in", "in", "--out", "r1", "--shard", "1/2");
    lab.run("grade", "--in", "in", "--out", "r2", "--shard", "2/2");

    assertThat(lab.run("grade", "--merge", "r1", "r2", "--out", "r")).isZero();

    assertThat(text("r/grades.csv")).isEqualTo(text("all/grades.csv")).contains("cy,,60,40,100");
    lab.run("grade", "--in", "in", "--out", "r", "--lab", "A", "--regrade", "ada");
    assertThat(lab.out()).contains("2 of 3 are already graded");
    assertThat(text("r/grades.csv")).as("the other labs stay").isEqualTo(text("all/grades.csv"));
  }

  /** Moodle's worksheet, for example, has no column with the submissions' names. */
  private void worksheet(String name) throws IOException {
    Files.writeString(
        root.resolve("sheet.csv"),
        "Identifier,Full name,Status,Grade,Maximum Grade,Grade can be changed,Feedback comments\n"
            + "Participant 17,%s,Submitted,,100.00,Yes,\n".formatted(name));
  }

  @Test
  void mergeFillsInAPlatformsWorksheet() throws IOException {
    removePenalty();
    HandedIn.correct(root.resolve("in"), "ada");
    lab.run("grade", "--in", "in", "--out", "one", "--lab", "A");
    lab.run("grade", "--in", "in", "--out", "all");
    worksheet("ada");

    lab.run("grade", "--merge", "one", "--out", "a", "--roster", "sheet.csv");
    lab.run("grade", "--merge", "all", "--out", "r", "--roster", "sheet.csv");

    assertThat(text("a/moodle.csv")).contains("Participant 17,ada,Submitted,100,");
    assertThat(text("r/labs/A/moodle.csv")).contains("Participant 17,ada,Submitted,100,");
  }

  private static final String HEAD =
      "Identifier,Full name,Status,Grade,Maximum grade,Grade can be changed,"
          + "Last modified (submission),Last modified (grade),Feedback comments\n";

  /** Moodle has an assignment, with a table and numbers of its own, for each lab. */
  @Test
  void eachOfMoodlesTablesGetsTheGradesOfItsAssignment() throws IOException {
    HandedIn.correct(root.resolve("one"), "Ada Lee_17_assignsubmission_file_");
    Files.writeString(
        root.resolve("one.csv"),
        HEAD
            + "Participant 17,Ada Lee,Submitted,,10.00,Yes,\"Friday, 2 October 2026, 9:05 AM\",-,\n"
            + "Participant 18,Bob Roe,No submission,,10.00,Yes,-,-,\n");

    assertThat(lab.run("grade", "--in", "one", "--roster", "one.csv", "--out", "r")).isZero();

    assertThat(text("r/labs/A/moodle.csv"))
        .as("a day late costs 20 %")
        .contains("17,Ada Lee,Submitted,8,10.00,", "1 day late\u201d</p>")
        .doesNotContain("Bob Roe");
    assertThat(lab.out()).contains("in Moodle: Upload grading worksheet").contains("A  ");

    HandedIn.store(root.resolve("two"), "Ada Lee_27_assignsubmission_file_");
    HandedIn.store(root.resolve("two"), "Bob Roe_28_assignsubmission_file_");
    Files.writeString(root.resolve("times.csv"), "submission,submitted\n*,2026-11-01 10:00\n");
    assertThat(lab.run("grade --lab B --in two --roster times.csv --out r".split(" ")))
        .isEqualTo(1);
    assertThat(lab.out()).contains("--roster, with --lab B");

    Files.writeString(root.resolve("two.csv"), HEAD + "Participant 27,Ada Lee,,,100.00,Yes,-,-,\n");
    for (String wrong : List.of("--roster two.csv", "--roster one.csv --lab B")) {
      assertThat(lab.run(("grade --out r " + wrong).split(" "))).isEqualTo(2);
      assertThat(lab.err()).contains("--lab");
    }
    assertThat(lab.run("grade --lab B --roster two.csv --out r".split(" "))).isZero();
    assertThat(text("r/labs/B/moodle.csv")).contains("27,Ada Lee,,100,100.00");
    assertThat(root.resolve("r/moodle.csv")).doesNotExist();
    assertThat(text("r/labs/A/moodle.csv")).contains("17,Ada Lee,Submitted,8,10.00");
  }

  @Test
  void worksheetThatIsGivenForTwoLabsGetsTheGradesOfEachWithAWarning() throws IOException {
    HandedIn.correct(root.resolve("one"), "Ada Lee_17_assignsubmission_file_");
    Files.writeString(
        root.resolve("one.csv"), HEAD + "Participant 17,Ada Lee,,,10.00,Yes,2026-10-02 10:00,-,\n");
    lab.run("grade", "--in", "one", "--roster", "one.csv", "--out", "r");
    HandedIn.store(root.resolve("two"), "Ada Lee_17_assignsubmission_file_");

    lab.run("grade", "--lab", "B", "--in", "two", "--roster", "one.csv", "--out", "r");

    assertThat(lab.err()).contains("A and B");
    assertThat(text("r/labs/A/moodle.csv")).contains("17,Ada Lee,,8,10.00");
    assertThat(text("r/labs/B/moodle.csv")).contains("17,Ada Lee,,10,10.00");
  }

  @Test
  void canvasGetsEachLabInItsOwnColumn() throws IOException {
    Files.writeString(
        root.resolve("course.json"), COURSE.replace("\"B\",", "\"B\", \"assignment\": \"Store\","));
    Files.createDirectories(root.resolve("r/labs"));
    Path peer = HandedIn.store(root.resolve("peers"), "ada");
    Path in = Files.createDirectories(root.resolve("in"));
    for (String file : new String[] {"PaxosPeer.java", "KvServer.java", "KvStoreClient.java"}) {
      Files.copy(peer.resolveSibling(file), in.resolve("leeada_17_900_" + file));
    }
    Files.writeString(
        root.resolve("canvas.csv"),
        "Student,ID,Section,Quiz A (1),Store (2),Systems quiz (3)\nPoints Possible,,,5,5,5\n\"Lee, Ada\",17,One,,,\n");

    assertThat(lab.run("grade", "--lab", "B", "--in", "in", "--roster", "canvas.csv", "--out", "r"))
        .isZero();

    assertThat(lab.out())
        .contains(
            "r/labs/B/canvas.csv", "for the column Store (2)", "r/labs/B/canvas-feedback.zip");
    assertThat(text("r/labs/B/canvas.csv")).endsWith("\"Lee, Ada\",17,One,5\n");
    assertThat(root.resolve("r/canvas.csv")).doesNotExist();
  }

  @Test
  void teamThatChangesAMemberKeepsItsEarlierLab() throws IOException {
    removePenalty();
    HandedIn.correct(root.resolve("one"), "team");
    roster("team,Ann Lee,ann@x,\nteam,Bob Roe,bob@x,\n");
    lab.run("grade", "--in", "one", "--roster", "roster.csv", "--out", "r");
    HandedIn.store(root.resolve("two"), "team");
    roster("team,Ann Lee,ann@x,\nteam,Cy Young,cy@x,\n");

    for (int run = 0; run < 2; run++) {
      lab.run("grade", "--lab", "B", "--in", "two", "--roster", "roster.csv", "--out", "r");

      assertThat(text("r/grades.csv"))
          .contains("ann@x,60,40,100\n", "bob@x,60,,60\n", "cy@x,,40,40\n");
    }
    lab.run("grade", "--lab", "A", "--in", "one", "--roster", "roster.csv", "--out", "r");
    assertThat(text("r/grades.csv")).as("with its own download").contains("cy@x,60,40,100\n");
  }

  @Test
  void newUploadDoesNotInheritTheTimeOfTheOldOne() throws IOException {
    String folder = "Ada Lee_17_assignsubmission_file_";
    String row = "Participant 17,Ada Lee,,%s,60.00,Yes,%s,-,\n";
    String past = COURSE.replace("2026-10-01", "2024-10-01");
    Files.writeString(root.resolve("course.json"), past);
    HandedIn.promiseBreaker(root.resolve("one/" + folder), "ada");
    HandedIn.correct(root.resolve("two"), folder);
    Files.writeString(root.resolve("one.csv"), HEAD + row.formatted("", "2024-10-01 10:00"));
    Files.writeString(root.resolve("two.csv"), HEAD + row.formatted("", "2024-10-02 10:00"));
    lab.run("grade", "--in", "one", "--roster", "one.csv", "--out", "r");

    assertThat(lab.run("grade", "--lab", "A", "--in", "two", "--out", "r")).isEqualTo(1);
    assertThat(text("r/grades.csv")).contains("Ada Lee,,open,,open\n");
    lab.run("grade", "--lab", "A", "--in", "two", "--roster", "two.csv", "--out", "r");
    assertThat(text("r/grades.csv")).contains("Ada Lee,,48,,48\n");
  }

  @Test
  void staffChooseWhichOfTwoSubmissionsOfAStudentCounts() throws IOException {
    removePenalty();
    HandedIn.correct(root.resolve("in"), "first");
    HandedIn.promiseBreaker(root.resolve("in"), "second");
    roster("first,Ada Lee,ada@x,\nsecond,Ada Lee,ada@x,\n");

    assertThat(lab.run("grade", "--in", "in", "--roster", "roster.csv", "--out", "r")).isEqualTo(1);
    assertThat(lab.out()).contains("--regrade", "first or second");

    assertThat(text("r/labs/A/html/students/first.html")).contains("This is not a grade yet");

    assertThat(lab.run("grade", "--in", "in", "--out", "r", "--regrade", "second")).isZero();
    assertThat(lab.run("grade", "--in", "in", "--out", "r")).isZero();
    assertThat(text("r/grades.csv")).endsWith("100\nAda Lee,ada@x,20,,20\n");
    assertThat(lab.run("grade", "--in", "in", "--out", "r", "--regrade", "first")).isZero();
    assertThat(text("r/grades.csv")).endsWith("100\nAda Lee,ada@x,60,,60\n");
  }

  @Test
  void mailedFileIsMatchedByNameButASecondSubmissionRaisesAQuestion() throws IOException {
    removePenalty();
    HandedIn.correct(root.resolve("in"), "Ada Lee_17_assignsubmission_file_");
    HandedIn.promiseBreaker(root.resolve("in"), "Ada Lee");
    HandedIn.correct(root.resolve("in"), "Bob Roe");
    Files.writeString(
        root.resolve("one.csv"),
        HEAD
            + "Participant 17,Ada Lee,,,60.00,Yes,-,-,\nParticipant 18,Bob Roe,,,60.00,Yes,-,-,\n");

    assertThat(lab.run("grade", "--in", "in", "--roster", "one.csv", "--out", "r")).isEqualTo(1);

    assertThat(lab.out()).contains("Ada Lee (17)", "people.csv");
    assertThat(text("r/labs/A/moodle.csv")).contains("18,Bob Roe,,60,").doesNotContain("Ada");
  }

  /**
   * 23:30 in New York is half an hour before the due date, and the next day in most other zones.
   */
  @Test
  void timesInFileNamesAreReadInTheCoursesTimeZone() throws IOException {
    Files.writeString(
        root.resolve("course.json"),
        COURSE
            .replace("UTC", "America/New_York")
            .replace("2026-10-01T22:00:00Z", "2026-10-02 00:00")
            .replace(":00Z", ""));
    Path in = Files.createDirectories(root.resolve("in"));
    for (String login : new String[] {"ada", "bob"}) {
      Path peer = HandedIn.correct(root.resolve("peers"), login).resolve("PaxosPeer.java");
      String time = login.equals("ada") ? "2026-10-01-23-30-00" : "2026-10-02-00-30-00";
      Files.copy(peer, in.resolve("Paxos_" + login + "_attempt_" + time + "_PaxosPeer.java"));
    }

    lab.run("grade", "--in", "in", "--out", "r");

    assertThat(text("r/grades.csv")).contains("ada,,60,,60\n", "bob,,48,,48\n");
  }

  @Test
  void emptyShardDoesNotWarnAboutMaximumPoints() throws IOException {
    HandedIn.correct(root.resolve("in"), "ada");
    worksheet("ada");

    lab.run(
        "grade",
        "--in",
        "in",
        "--out",
        "r",
        "--lab",
        "A",
        "--shard",
        "2/2",
        "--roster",
        "sheet.csv");

    assertThat(lab.out()).contains("no submissions");
  }

  @Test
  void openGradeHasNoTotalUntilItIsDecided() throws IOException {
    removePenalty();
    HandedIn.correct(root.resolve("one"), "ada");
    Files.createDirectories(root.resolve("one/bob"));
    Files.writeString(root.resolve("one/bob/PaxosPeer.java"), "");

    assertThat(lab.run("grade", "--in", "one", "--out", "r")).isEqualTo(1);

    assertThat(lab.out()).contains("bob: PaxosPeer.java declares no class");
    assertThat(text("r/grades.csv")).contains("ada,,60,,60\n", "bob,,open,,open\n");
    Files.writeString(
        root.resolve("r/labs/A/changes.csv"), "submission,points,reason\nbbo,7,A talk\n");
    assertThat(lab.run("grade", "--in", "one", "--out", "r")).isEqualTo(2);
    assertThat(lab.err()).contains("changes.csv:2: there is no submission or student bbo");
  }

  @Test
  void totalIsHiddenFromStudentsWhileItIncludesHiddenResults() throws IOException {
    HandedIn.correct(root.resolve("one"), "ada");
    Files.writeString(root.resolve("course.json"), COURSE.replace("2026-10-01", "2999-10-01"));

    lab.setSecret("hush");
    lab.run("grade", "--in", "one", "--out", "r");

    assertThat(text("r/grades.csv")).contains("ada,,60,,60\n");
    assertThat(text("r/html/students/ada/total.html"))
        .contains("Incomplete of 100 points", "includes results that are not shown")
        .doesNotContain("60 of 60", "15 of 15");
  }

  @Test
  void changedPointsAreRecomputedFromTheSavedVerdicts() throws IOException {
    removePenalty();
    HandedIn.correct(root.resolve("one"), "ada");
    HandedIn.promiseBreaker(root.resolve("one"), "bob");
    lab.run("grade", "--in", "one", "--out", "r");
    assertThat(text("r/grades.csv")).contains("bob,,20,,20\n");

    Files.writeString(
        root.resolve("course.json"),
        text("course.json")
            .replace(
                "\"lab\": \"A\",",
                "\"lab\": \"A\", \"lessons\": [{\"id\": \"A01\", \"points\": 30}],"));
    lab.run("grade", "--in", "one", "--out", "r");

    assertThat(lab.out()).contains("no test is run again", "2 of 2 are already graded");
    assertThat(text("r/grades.csv")).contains("bob,,42,,42\n");
  }
}
