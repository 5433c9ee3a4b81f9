package paxoslab.course.scores;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.course.CourseException;
import paxoslab.course.CourseZone;
import paxoslab.course.DownloadEntry;
import paxoslab.course.Student;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.people.Roster;
import paxoslab.course.people.RosterFile;
import paxoslab.course.people.RosterTest;
import paxoslab.course.results.ResultFolder;
import paxoslab.util.files.WholeFile;

/** Tests how manual point changes are read and matched to students. */
class PointChangeTest {
  private static final String ROSTER =
      """
      submission,name,email,login
      Team 7_701,Ann Lee,ann@x,alee
      Team 7_701,Bob Roe,bob@x,
      doe-1,Jane Doe,jd@x,
      doe_1,Jane Doe,jane@x,
      ,Cy Young,cy@x,
      """;

  @TempDir private Path root;

  private Map<Student, List<PointChange>> changes(String student) throws IOException {
    return changes(ROSTER, student + ";+2,5;talked\n");
  }

  private Map<Student, List<PointChange>> changes(String students, String rows) throws IOException {
    Path table = Files.writeString(root.resolve("roster.csv"), students);
    Files.writeString(root.resolve("changes.csv"), "Submission;POINTS;reason\n" + rows);
    CoursePeople people = new CoursePeople();
    people.addPeople(List.of(Student.of("", "Ann Archer", "ann@x")));
    Roster roster =
        RosterTest.lookUp(
            people,
            RosterFile.read(table, List.of(), CourseZone.MACHINE_DEFAULT),
            Stream.of("Team 7_701", "doe-1", "doe_1").map(DownloadEntry::of).toList());
    return PointChange.byStudent(
        new ChangesFile(new ResultFolder(root)).rows(), roster.students(), people, "");
  }

  @ParameterizedTest
  @CsvSource({
    "Team 7_701, ann@x bob@x",
    "team 7, ann@x bob@x",
    "'Lee, Ann', ann@x",
    "Ann Archer, ann@x",
    "ALEE, ann@x",
    "Jane@x, jane@x",
    "doe-1, jd@x",
    "Cy Young, cy@x"
  })
  void changeIsForAStudentOrForAllWhoShareASubmission(String student, String meant)
      throws IOException {
    Map<Student, List<PointChange>> changes = changes(student);

    assertThat(changes.keySet()).map(Student::email).containsExactlyInAnyOrder(meant.split(" "));
    assertThat(changes.values())
        .containsOnly(List.of(new PointChange(new BigDecimal("2.5"), "talked", "")));
  }

  @Test
  void changeThatMatchesNobodyOrSeveralStudentsIsRejected() {
    for (String both : List.of("Jane Doe", "doe1")) {
      assertThatThrownBy(() -> changes(both))
          .hasMessageContaining(
              "changes.csv:2: " + both + " may be Jane Doe (jd@x) or Jane Doe (jane@x)");
    }
    assertThatThrownBy(() -> changes(ROSTER + ",Bob Roe,roe@x,\n", "Bob Roe;1;talked\n"))
        .hasMessageContainingAll("bob@x", "roe@x");
    assertThatThrownBy(() -> changes("Mary-Alee"))
        .hasMessageContaining("there is no submission or student Mary-Alee");
  }

  @Test
  void changeWithAnEmptyStudentCellIsRejectedAsSuch() {
    assertThatThrownBy(() -> changes("")).hasMessageContaining("changes.csv:2: no student");
  }

  @Test
  void nameThatTwoMembersOfATeamShareIsRejected() {
    String namesakes = ROSTER + "Team 7_701,Bob Roe,roe@x,\n";

    assertThatThrownBy(() -> changes(namesakes, "Bob Roe;1;talked\n"))
        .hasMessageContainingAll("changes.csv:2", "bob@x", "roe@x");
  }

  @ParameterizedTest
  @CsvSource({"bob@x, doe-1", "cy@x, doe-1", "jd@x, Team 7"})
  void loginThatIsAlsoTheNameOfOthersWorkIsRejected(String student, String login) {
    String roster = ROSTER.replace(student + ",", student + "," + login);
    assertThatThrownBy(() -> changes(roster, login + ";1;talked\n"))
        .hasMessageContainingAll("changes.csv:2", student);
  }

  @Test
  void everyRowCountsWithItsSign() throws IOException {
    String rows = "bob@x;15;a bonus\nbob@x;-2.50;copied\nbob@x;\u22121;late\n";

    assertThat(changes(ROSTER, rows).values())
        .flatMap(all -> all.stream().map(PointChange::signedPoints).toList())
        .containsExactly("+15", "\u22122.5", "\u22121");
  }

  @ParameterizedTest
  @ValueSource(strings = {"bob@x;ten;talked", "bob@x;1.234;talked", "bob@x;;talked", "bob@x;5;"})
  void rowWithoutValidPointsOrAReasonIsRejected(String row) {
    assertThatThrownBy(() -> changes(ROSTER, row + "\n"))
        .isInstanceOf(CourseException.class)
        .hasMessageContaining("changes.csv:2");
  }

  @Test
  void missingFileIsCreatedWithItsColumns() throws IOException {
    new ChangesFile(new ResultFolder(root)).save();

    assertThat(root.resolve("changes.csv")).content(UTF_8).contains("student,points,reason,by");
  }

  @Test
  void mergeAddsEachNewRowOnceAndKeepsTheStaffsColumns() throws IOException {
    Path file =
        Files.writeString(
            root.resolve("changes.csv"), "student;points;reason;note\nann;-2;late;asked\n");
    WholeFile.write(
        root.resolve("part/changes.csv"), "reason,points,student\nhelp,+1,bob\nlate,-3,ann\n");

    for (int merge = 0; merge < 2; merge++) {
      ChangesFile changes = new ChangesFile(new ResultFolder(root));
      assertThat(changes.addAll(new ChangesFile(new ResultFolder(root.resolve("part")))))
          .extracting(PointChange.Row::student)
          .containsExactly("ann");
      changes.save();
    }

    assertThat(Files.readAllLines(file))
        .containsExactly("\uFEFFstudent,points,reason,note", "ann,-2,late,asked", "bob,+1,help,");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"ada,-2,5,late,Ray", "ada,-2,5,late,", "ada,-2,5,late", "ada,-2,late, sorry,Ray"})
  void commaInsideAValueIsRejected(String row) throws IOException {
    Files.writeString(root.resolve("changes.csv"), "student,points,reason,by\n" + row);

    assertThatThrownBy(() -> new ChangesFile(new ResultFolder(root)))
        .hasMessageContainingAll("changes.csv:2", "-2");
  }
}
