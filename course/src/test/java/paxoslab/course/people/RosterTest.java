package paxoslab.course.people;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.course.CourseZone;
import paxoslab.course.DateNotes;
import paxoslab.course.DownloadEntry;
import paxoslab.course.Hold;
import paxoslab.course.Student;
import paxoslab.course.download.DownloadFormat;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.ResultInputs;
import paxoslab.course.rubric.CourseRubric;
import paxoslab.course.versions.CourseFacts;
import paxoslab.course.versions.Delivery;
import paxoslab.course.versions.DeliveryRecorder;
import paxoslab.course.versions.GradeCalculator;
import paxoslab.course.versions.InspectedSubmission;
import paxoslab.course.versions.LabResults;
import paxoslab.course.versions.SubmissionId;

public class RosterTest {
  @TempDir private Path folder;

  private Roster read(String name, String text, String... submissions) throws IOException {
    Path file = Files.writeString(folder.resolve(name), text);
    return read(file, Stream.of(submissions).map(DownloadEntry::of).toList());
  }

  private static Roster read(Path file, List<DownloadEntry> handedIn) throws IOException {
    List<String> names = handedIn.stream().map(DownloadEntry::submission).toList();
    return lookUp(
        new CoursePeople(), RosterFile.read(file, names, CourseZone.MACHINE_DEFAULT), handedIn);
  }

  /** The students of a single table and a single download. */
  public static Roster lookUp(CoursePeople people, RosterFile file, List<DownloadEntry> handedIn) {
    return deliver(factsOfOneLab(people), file, handedIn);
  }

  private static CourseFacts factsOfOneLab(CoursePeople people) {
    return new CourseFacts(
        people, Map.of("", CourseRubric.DEFAULT), /* holdsOnlyForResults= */ false);
  }

  private static Roster deliver(CourseFacts facts, RosterFile file, List<DownloadEntry> handedIn) {
    List<InspectedSubmission> submissions = new ArrayList<>();
    Map<SubmissionId, GradeResult> results = new HashMap<>();
    for (String name : handedIn.stream().map(DownloadEntry::submission).distinct().toList()) {
      submissions.add(new InspectedSubmission(name, name, false, Set.of(""), true, ""));
      ResultInputs inputs = new ResultInputs("", "", "", "", name, null);
      results.put(
          new SubmissionId(name, name),
          new GradeResult(
              name,
              inputs,
              null,
              GradeResult.Status.GRADED,
              null,
              null,
              List.of(),
              null,
              0,
              List.of(),
              List.of(),
              /* leftOutTests= */ null));
    }
    try {
      new DeliveryRecorder(
              facts,
              new Delivery(submissions, handedIn, List.of(), Set.of(), Instant.EPOCH, Map.of()),
              "")
          .record(List.of(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return GradeCalculator.calculate(facts, Map.of("", new LabResults(results, Map.of())), Map.of())
        .get("")
        .roster();
  }

  @Test
  void submissionsAreMatchedByStudentNamesInTheirFileNames() throws IOException {
    String names = "name,email\nJane Doe,jd@x\nJ\u00f6rg M\u00fcller,jm@x\nKim Lee,kl@x\n";

    assertThat(
            read("r.csv", names, "Jane Doe - PaxosPeer", "submission_MuellerJoerg", "Lee, Kim")
                .students())
        .extracting(Student::submission)
        .containsExactly("Jane Doe - PaxosPeer", "submission_MuellerJoerg", "Lee, Kim");
  }

  /** The number in such a folder is the group's, and another student may have it. */
  @Test
  void numberInAMoodleFolderNameIsNotUsedAsAStudentId() {
    DownloadEntry group =
        DownloadFormat.MOODLE.parse("Gruppe 1_42_assignsubmission_file").orElseThrow().student();

    assertThat(group.submission()).isEqualTo("Gruppe 1_42");
    assertThat(PersonMention.fromDownload(group).id()).isEmpty();
  }

  @Test
  void allFieldsOfAStudentAreReadFromTheRow() throws IOException {
    Roster roster =
        read(
            "roster.csv",
            "\uFEFFsubmission,name,email,id,sis_id,login,section,submitted,due,late_days\r\n"
                + "ada,\"Lovelace, Ada\",ada@example.edu,17,S1,al,Lab B,"
                + "2026-10-02T01:00:00+02:00,2026-10-03T00:00:00Z,4\r\n",
            "ada");

    assertThat(roster.students("ada").getFirst())
        .isEqualTo(
            new Student(
                "ada",
                "Lovelace, Ada",
                "ada@example.edu",
                "17",
                "S1",
                "al",
                "Lab B",
                Instant.parse("2026-10-01T23:00:00Z"),
                Instant.parse("2026-10-03T00:00:00Z"),
                4,
                "",
                0,
                List.of(),
                DateNotes.NONE));
  }

  @Test
  void laterRosterKeepsPartnersAndExtensionsThatItHasNoColumnFor() throws IOException {
    List<DownloadEntry> team = List.of(DownloadEntry.of("team"));
    CourseFacts facts = factsOfOneLab(new CoursePeople());
    deliver(facts, table("submission,name,late_days\nteam,Ada,2\nteam,Max,\n"), team);

    RosterFile names = table("name,section\nAda,B\nMax,B\n");
    Roster kept = deliver(facts, names, team);
    assertThat(kept.students("team")).extracting(Student::name).containsExactly("Ada", "Max");
    assertThat(kept.students("team").getFirst().lateDays()).isEqualTo(2);
  }

  private RosterFile table(String text) throws IOException {
    return RosterFile.read(
        Files.writeString(folder.resolve("table.csv"), text),
        List.of(),
        CourseZone.MACHINE_DEFAULT);
  }

  @Test
  void rowOfTotalsIsIgnored() throws IOException {
    assertThat(table("name,late_days\nAda,2\nTotal,2\n").rows()).hasSize(1);
  }

  @Test
  void unlistedStudentIsNamedAfterTheSubmission() throws IOException {
    Student nobody =
        read("roster.csv", "submission\nada\n", "ada", "bob").students("bob").getFirst();

    assertThat(nobody.name()).isEqualTo("bob");
    assertThat(nobody.submitted()).isNull();
  }

  @Test
  void duplicateRowIsRejectedWithBothLineNumbers() {
    String head = "submission,name,id,submitted\r\n";
    String ada = "ada,\"Lovelace, Ada\",11,2026-10-0%dT10:00:00+02:00\r\n";
    String two = head + ada.formatted(4) + "bob,Bob,12,\r\n" + ada.formatted(2);

    assertThatThrownBy(() -> read("r.csv", two, "ada", "bob"))
        .hasMessageContaining("r.csv:4: Lovelace, Ada appears twice, also in line 2");
  }

  @Test
  void savedRosterFromAnEarlierReleaseMayHaveDuplicateRows() throws IOException {
    Path file =
        Files.writeString(folder.resolve("r.csv"), "submission,name,late_days\nada,A,0\nada,A,1\n");

    assertThat(Roster.readSaved(file).students("ada")).hasSize(2);
  }

  /** GitHub Classroom lists students who haven't chosen their name yet. */
  @Test
  void studentMayBeKnownByAnIdentifierAlone() throws IOException {
    Roster classroom =
        read(
            "classroom_roster.csv",
            "\"identifier\",\"github_username\",\"github_id\",\"name\"\n"
                + "\"ray@example.edu\",\"r-roe\",\"124\",\"Ray Roe\"\n"
                + "\"roe@example.edu\",\"roe\",\"125\",\"Jo Roe\"\n"
                + "\"nobody@example.edu\",\"\",\"\",\"\"\n",
            "paxos-r-roe",
            "paxos-roe");

    assertThat(classroom.students())
        .extracting(Student::submission, Student::name, Student::email)
        .containsExactly(
            tuple("paxos-r-roe", "Ray Roe", "ray@example.edu"),
            tuple("paxos-roe", "Jo Roe", "roe@example.edu"),
            tuple("", "nobody@example.edu", "nobody@example.edu"));
  }

  @Test
  void submissionThatMatchesTwoNamesakesIsAssignedToNeither() throws IOException {
    Roster roster = read("r.csv", "name,id\nJane Doe,1\nJane Doe,2\n", "Jane Doe");

    assertThat(roster.students("Jane Doe").getFirst().holds())
        .extracting(Hold::detail)
        .containsExactly("may be Jane Doe (1) or Jane Doe (2)");
    assertThat(roster.students()).noneMatch(student -> student.holds().isEmpty());
  }

  /** Punctuation is ignored only if no login matches exactly. */
  @Test
  void loginsThatDifferInPunctuationAreTwoStudents() throws IOException {
    String rows = "name,login\nJane,j_doe\nJohn,jdoe\n";

    assertThat(read("r.csv", rows, "jdoe", "j_doe").students())
        .extracting(Student::submission)
        .containsExactly("j_doe", "jdoe");
    assertThat(read("r.csv", rows, "jdoe").students())
        .extracting(Student::submission)
        .containsExactly("", "jdoe");
  }

  /** All members of a group get its grade, though Canvas names one of them. */
  @Test
  void canvasGroupsAreFoundInTheExportOfGroups() throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("groups.csv"),
            "name,canvas_user_id,user_id,login_id,sections,group_name,canvas_group_id,group_id\n"
                + "\"Doe, Jane\",12345,,jdoe,B,Team 7,4,\n\"Roe, Ray\",12346,,rroe,B,Team 7,4,\n");
    DownloadEntry team =
        DownloadFormat.CANVAS.parse("team7_12345_9_PaxosPeer.java").orElseThrow().student();

    assertThat(read(file, List.of(team)).students())
        .extracting(Student::submission, Student::id)
        .containsExactly(tuple("team7_12345", "12345"), tuple("team7_12345", "12346"));
  }

  @Test
  void groupNamesThatDifferInPunctuationAreTwoGroups() throws IOException {
    Path file =
        Files.writeString(folder.resolve("teams.csv"), "name,group\nAnn,Team 1.1\nBob,Team 11\n");

    assertThat(
            read(file, List.of(DownloadEntry.of("Team 1.1"), DownloadEntry.of("Team 11")))
                .students())
        .extracting(Student::name, Student::submission)
        .containsExactly(tuple("Ann", "Team 1.1"), tuple("Bob", "Team 11"));
  }

  @Test
  void errorsAreReportedWithTheirLine() {
    assertThatThrownBy(() -> read("r.csv", "ada,Ada\nbob,Bob\n"))
        .hasMessageContaining("r.csv: no row names the columns; write \"submission,name,id\"");
    assertThatThrownBy(() -> read("r.csv", "submission\nada\nbob\nada\n"))
        .hasMessageContaining("r.csv:4: ada appears twice");
    assertThatThrownBy(() -> read("r.csv", "submission,due\nada,\nbob,tomorrow\n"))
        .hasMessageContaining("r.csv:3: due is 'tomorrow'; write the date and the time of day");
    assertThatThrownBy(() -> read("r.csv", "submission,late_days\nada,two\n"))
        .hasMessageContaining("r.csv:2: late_days is 'two', not a whole number");
  }

  /** Each row is matched by the identifier that its platform uses. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "4711234         | submission;name\\n4711234;Jane Doe",
        "00471           | submission,name\\n471,Jane Doe",
        "Jane Doe        | OrgDefinedId,Username,Last Name,First Name\\n#0047,#jdoe,Doe,Jane",
        "jdoe Jane Doe   | OrgDefinedId,Username,Last Name,First Name\\n#0047,#jdoe,Doe,Jane",
        "jdoe            | Student;Username;Note\\nDoe, Jane;jdoe;x",
        "paxos-jdoe      | name,github_username\\nJane Doe,jdoe",
        "jdoe            | Course 47\\n\\nE-Mail,First Name,Last Name\\n,,\\njdoe@x.edu,Jane,Doe",
        "submission_1234567 | First Name,Last Name,SID,Submission ID\\nJane,Doe,47,1234567",
        "Zoe\u0308 Doe  | name\\nZO\u00cb DOE",
        "Jane Doe        | name\\n\"Doe, Jane\"",
      })
  void rowIsMatchedToItsSubmission(String submission, String table) throws IOException {
    Roster roster = read("r.csv", table.replace("\\n", "\n"), "other", submission.strip());

    assertThat(roster.students())
        .extracting(Student::submission)
        .containsExactly(submission.strip(), "other");
  }

  @Test
  void rowThatFitsTwoSubmissionsGetsNeither() throws IOException {
    assertThat(read("r.csv", "name,login\nJane,jdoe\n", "a-jdoe", "b-jdoe").students())
        .extracting(
            Student::name, Student::submission, student -> student.holds().getFirst().detail())
        .containsExactly(
            tuple("Jane", "", "may be a-jdoe or b-jdoe"),
            tuple("a-jdoe", "a-jdoe", "may be Jane (jdoe)"),
            tuple("b-jdoe", "b-jdoe", "may be Jane (jdoe)"));
  }

  @Test
  void idsThatASpreadsheetRoundedAreRejected() {
    assertThatThrownBy(() -> read("r.csv", "name,id\nJane,1.23457E+11\n"))
        .hasMessageContaining("r.csv:2: 1.23457E+11 is a number that a spreadsheet has rounded");
  }

  @Test
  void metadataOfGradescopeIsRead() throws IOException {
    String metadata =
        """
        {"id": 123456, "created_at": "2026-10-02T14:22:32.365935-07:00",
         "assignment": {"due_date": "2026-10-01T23:00:00.000000-07:00", "late_due_date": null},
         "users": [{"email": "student@example.com", "id": 1234, "name": "Student User"}]}
        """;

    Student student =
        read("submission_metadata.json", metadata, "submission").students("submission").getFirst();

    assertThat(student.name()).isEqualTo("Student User");
    assertThat(student.email()).isEqualTo("student@example.com");
    assertThat(student.submitted()).isEqualTo(Instant.parse("2026-10-02T21:22:32.365935Z"));
    assertThat(student.due()).isEqualTo(Instant.parse("2026-10-02T06:00:00Z"));
  }

  @Test
  void extensionOnGradescopeCountsForTheWholeGroup() throws IOException {
    String metadata =
        """
        {"created_at": "2026-10-02T14:00:00Z", "assignment": {"due_date": "2026-10-01T23:00:00Z"},
         "users": [{"id": 1, "name": "Ann"},
                   {"id": 2, "name": "Bob", "assignment": {"due_date": "2026-10-05T23:00:00Z"}}]}
        """;

    assertThat(read("m.json", metadata, "team").students())
        .extracting(student -> String.valueOf(student.due()))
        .containsExactly("2026-10-05T23:00:00Z", "2026-10-05T23:00:00Z");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "id,name,late_days,section,due\n17,Ann,2,1,2026-10-05T23:00:00Z",
        "Student,ID,Section,Paxos (7),due,late_days\nAnn,17,B,,2026-10-05T23:00:00Z,2",
        "Nr,Name,Status,Note,Max,Offen,Abgabe,Benotet,due,late_days\nNr 17,Ann,ok,,5,ja,-,-,2026-10-05T23:00:00Z,2"
      })
  void datesOfTheStaffCountInEveryKindOfTable(String text) throws IOException {
    assertThat(table(text).rows())
        .extracting(row -> row.student().lateDays(), row -> row.student().due())
        .containsExactly(tuple(2, Instant.parse("2026-10-05T23:00:00Z")));
  }

  @Test
  void rosterWithNumericColumnsIsNotMistakenForAWorksheet() throws IOException {
    assertThat(table("id,name,term,year,notes\nu7,Ann,3,2026,\ng7,Bob,1,2026,\n").rows())
        .extracting(row -> row.student().id())
        .containsExactly("u7", "g7");
  }

  @Test
  void eachSubmissionOfAStudentHasTheTimeInItsOwnRow() throws IOException {
    String rows =
        "submission,name,id,submitted\nv2,Ann,7,2026-10-09T10:00:00Z\nv1,Ann,7,2026-10-01T10:00:00Z\n";

    assertThat(read("r.csv", rows, "v1").students("v1").getFirst().submitted())
        .isEqualTo("2026-10-01T10:00:00Z");
  }

  @ParameterizedTest
  @CsvSource({"'', ISO-8859-1", "\u00ef\u00bb\u00bf, ISO-8859-1", "'', UTF-16LE"})
  void tableThatDoesNotStateItsEncodingIsRejected(String mark, String encoding) throws IOException {
    Path file = folder.resolve("r.csv");
    Files.write(file, (mark + "late_days,name\n2,Zo\u00eb\n").getBytes(encoding));

    assertThatThrownBy(() -> RosterFile.read(file, List.of(), CourseZone.MACHINE_DEFAULT))
        .hasMessageContainingAll("r.csv", "UTF-8");
  }

  @Test
  void gradescopeMetadataIsRejectedForSeveralSubmissions() {
    assertThatThrownBy(() -> read("m.json", "{}", "ada", "bob"))
        .hasMessageContaining("metadata describes one submission, but there are 2");
    assertThatThrownBy(() -> read("m.json", "[", "ada"))
        .hasMessageContaining("not metadata from Gradescope");
  }
}
