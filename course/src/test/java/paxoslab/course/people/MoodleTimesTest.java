package paxoslab.course.people;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.course.CourseZone;
import paxoslab.course.RosterTable;
import paxoslab.course.Student;

/** Grading worksheets as Moodle exports them. */
class MoodleTimesTest {
  private static final OffsetDateTime DUE = OffsetDateTime.parse("2026-10-08T23:59:30+02:00");
  private static final CourseZone BERLIN = new CourseZone(ZoneId.of("Europe/Berlin"), List.of(DUE));
  private static final Instant SATURDAY_NOON = Instant.parse("2026-10-10T10:00:00Z");

  private static Worksheet sheet(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    return Worksheet.recognize(RosterTable.read("worksheet.csv", bytes, _ -> false)).orElseThrow();
  }

  private static List<Student> students(String text) {
    return sheet(text).rosterEntries(BERLIN).stream().map(listed -> listed.student()).toList();
  }

  @Test
  void submissionsHaveTheTimeThatMoodleShows() {
    assertThat(
            students(
                """
                Identifier,Full name,Email address,Status,Grade,Maximum grade,Grade can be changed,Last modified (submission),Last modified (grade),Feedback comments
                Participant 5,Ada,ada@x,Submitted for grading - 1 days 12 hours late,,5.00,Yes,"Saturday, 10 October 2026, 12:00 PM",-,
                Participant 6,Bob,bob@x,No submission,,5.00,Yes,-,-,
                """))
        .extracting(Student::submitted)
        .containsExactly(SATURDAY_NOON, null);
    assertThat(
            students(
                """
                ID,Vollst\u00e4ndiger Name,Status,Bewertung,Beste Bewertung,Bewertungsworkflow,\u00c4nderbar,Ge\u00e4ndert (Abgabe),Texteingabe online,Ge\u00e4ndert (Bewertung),Feedback
                Teilnehmer/in5,Ada,Abgegeben,"4,00","5,00",Nicht bewertet,Ja,"Samstag, 10. Oktober 2026, 12:00","um 12:30","Montag, 12. Oktober 2026, 09:00",Gut
                """))
        .extracting(Student::submitted)
        .containsExactly(SATURDAY_NOON);
  }

  @Test
  void gradingTimeIsNotReadAsTheSubmissionTime() {
    assertThat(
            students(
                """
                Identifier,Full name,Email address,Grade,Maximum grade,Grade can be changed,Last modified (grade),Feedback comments
                Participant 5,Ada,ada@x,4.00,5.00,Yes,"Saturday, 10 October 2026, 12:00 PM",Good
                """))
        .extracting(Student::submitted)
        .containsExactly((Instant) null);
  }

  @Test
  void columnsAddedByTheStaffOverrideMoodleDates() {
    assertThat(
            students(
                """
                Identifier,Full name,Email address,Status,Grade,Maximum grade,Grade can be changed,Last modified (submission),Last modified (grade),Feedback comments,submitted,due
                Participant 5,Ada,ada@x,Submitted,,5.00,Yes,"Monday, 12 October 2026, 12:00 PM",-,,2026-10-10T12:00:00+02:00,
                Participant 6,Bob,bob@x,Submitted,,5.00,Yes,"Saturday, 10 October 2026, 12:00 PM",-,,,
                Participant 7,Cy,cy@x,Submitted,,5.00,Yes,"Saturday, 10 October 2026, 12:00 PM",-,,,2026-10-10 12:00
                """))
        .satisfies(
            all -> assertThat(all).extracting(Student::submitted).containsOnly(SATURDAY_NOON))
        .extracting(Student::due)
        .containsExactly(null, null, SATURDAY_NOON);
  }

  @Test
  void extensionsAndOverridesBecomePersonalDeadlines() {
    assertThat(
            students(
                """
                Identifier,Full name,Status,Opens,Ends,Closes,Grade,Maximum grade,Grade can be changed,Last modified (submission),Last modified (grade)
                Participant 5,Ada,Submitted for grading - Extension granted until: Saturday 10 October 2026 12:00 PM,"Thursday, 1 October 2026, 12:00 AM","Thursday, 8 October 2026, 11:59 PM","Friday, 16 October 2026, 12:00 AM",,5.00,Yes,-,-
                Participant 6,Bob,No submission,"Thursday, 1 October 2026, 12:00 AM","Thursday, 8 October 2026, 11:59 PM","Friday, 16 October 2026, 12:00 AM",,5.00,Yes,-,-
                Participant 7,Cy,No submission,"Thursday, 1 October 2026, 12:00 AM","Saturday, 10 October 2026, 12:00 PM","Friday, 16 October 2026, 12:00 AM",,5.00,Yes,-,-
                """))
        .extracting(Student::due)
        .containsExactly(SATURDAY_NOON, null, SATURDAY_NOON);
  }

  /** A worksheet with unrecognizable headers, as in an unknown language; | separates the cells. */
  private static List<Student> rows(String... statusAndDates) {
    int cells = statusAndDates[0].split("\\|", -1).length;
    StringBuilder text = new StringBuilder("a;b;" + "c;".repeat(cells) + "d;e;f;g;h\n");
    for (int i = 0; i < statusAndDates.length; i++) {
      text.append(
          "Nr %d;Name %1$d;%s;;5;ja;-;-\n".formatted(i, statusAndDates[i].replace('|', ';')));
    }
    return students(text.toString());
  }

  private static List<Instant> due(List<Student> students) {
    return students.stream().map(student -> student.effectiveDue(DUE.toInstant())).toList();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Submitted - Extension granted until: Saturday, 10 October 2026, 12:00 PM -  - ",
        "Submitted - 1 day 2 hours late - Graded - Extension granted until: 10 Oct 2026, 12:00 -",
        "Submitted \u2013 Extension granted until: 10 October 2026, 12:00 \u2013\u00a0 \u2013 ",
        "Consegnato - Proroga fino a: sabato, 10 ottobre 2026 - 12:00 -  - "
      })
  void extensionIsReadWhateverSurroundsIt(String status) {
    assertThat(due(rows(status, "Submitted - 2 days 11 hours late -  - ")))
        .containsExactly(SATURDAY_NOON, DUE.toInstant());
  }

  @ParameterizedTest
  @ValueSource(strings = {"ok||%s||Di 14:00", "ok|1.9.2026 08:00|%s|", "ok||%s|1.12.2026 08:00"})
  void overrideIsFoundAmongDatesThatAreNotSet(String row) {
    String extended = row.formatted("10.10.2026 12:00");
    List<Student> students = rows(extended, extended, row.formatted("8.10.2026 23:59"));

    assertThat(due(students)).containsExactly(SATURDAY_NOON, SATURDAY_NOON, DUE.toInstant());
  }

  @Test
  void cutOffDateIsNotReadAsTheDueDate() {
    assertThat(due(rows("ok|||10.10.2026 12:00", "ok|||"))).containsOnly(DUE.toInstant());
  }

  @Test
  void earlierDateCountsOnlyIfMoodleHasTheCoursesDateForOthers() {
    String earlier = "ok||6.10.2026 12:00|";

    assertThat(due(rows(earlier, "ok||8.10.2026 23:59|")))
        .containsExactly(Instant.parse("2026-10-06T10:00:00Z"), DUE.toInstant());
    assertThat(
            due(
                rows(
                    earlier,
                    "ok||1.10.2026 23:59|",
                    "ok - bis: 7. Oktober 2026, 12:00||1.10.2026 23:59|")))
        .as("the course has moved its date")
        .containsOnly(DUE.toInstant());
  }

  @Test
  void staffColumnOverridesAnUnreadableExtension() {
    List<Student> students =
        students(
            """
            Identifier,Full name,Status,Due date,Grade,Maximum grade,Grade can be changed,Last modified (submission),Last modified (grade),due
            Participant 5,Ada,Submitted - Extension granted until: soon,,,5.00,Yes,-,-,2026-10-10 12:00
            Participant 6,Bob,Submitted - Extension granted until: soon,,,5.00,Yes,#####,-,
            """);

    assertThat(students.get(0).due()).isEqualTo(SATURDAY_NOON);
    assertThat(students.get(0).dateNotes().unreadableDue()).isEmpty();
    assertThat(students.get(1).dateNotes().unreadableTime())
        .contains("worksheet.csv:3", "#####", "(submission)");
    assertThat(students.get(1).dateNotes().unreadableDue())
        .contains("worksheet.csv:3", "soon", "Status");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\uC81C\uCD9C - 2026\uB144 10\uC6D4 10\uC77C 12:00 \uAE4C\uC9C0 \uC5F0\uC7A5 -  - ",
        "ok - bis 10. Oktober 2026",
        "ok||10 Vendemiaire 235, 12:00|",
        "ok||10/11/2026 12:00|",
        "ok|10.10.2026 12:00"
      })
  void unreadableDueDateIsReported(String row) {
    Student student = rows(row).getFirst();

    assertThat(student.due()).isNull();
    assertThat(student.dateNotes().unreadableDue()).startsWith("worksheet.csv:2");
  }

  @Test
  void statusIsNotReadAsTheNameInAnonymousMarking() {
    assertThat(
            students(
                """
                Identifier,Status,Group,Grade,Maximum grade,Grade can be changed,Last modified (submission),Last modified (grade)
                Participant 5,Submitted for grading,Team 1,,5.00,Yes,-,-
                """))
        .extracting(Student::name)
        .containsExactly("");
  }
}
