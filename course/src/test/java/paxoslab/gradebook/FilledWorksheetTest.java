package paxoslab.gradebook;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.course.people.Worksheet;
import paxoslab.course.scores.Grade;
import paxoslab.course.scores.PointChange;
import paxoslab.diagnose.Hints;

/** Tables as Moodle and Canvas export them, with the grade of participant 17: 4.5 of 20 points. */
class FilledWorksheetTest {
  private static final Grade GRADE =
      Graded.grade(Graded.result("ada"), Graded.rubric(Hints.FULL), Graded.DUE.plusSeconds(1));

  @TempDir private Path folder;

  private Worksheet sheet(String text) throws IOException {
    Path file = folder.resolve("sheet.csv");
    Files.writeString(file, text);
    return Worksheet.read(file).orElseThrow();
  }

  private static List<String> filled(Worksheet sheet) {
    byte[] bytes = FilledWorksheet.of(sheet, List.of(GRADE), _ -> "Well done").bytes();
    return new String(bytes, StandardCharsets.UTF_8).lines().toList();
  }

  @Test
  void moodleWorksheetKeepsItsLocalizedColumnNames() throws IOException {
    String head = "ID,Vollst\u00e4ndiger Name,Status,Bewertung,Beste Bewertung,\u00c4nderbar,";
    String times = "Ge\u00e4ndert (Abgabe),Ge\u00e4ndert (Bewertung),Feedback als Kommentar";

    assertThat(
            filled(
                sheet(
                    head
                        + times
                        + "\n"
                        + "Teilnehmer/in17,Ada,Abgegeben,,\"100,00\",Ja,\"2. Mai 2026, 23:59\",-,\n"
                        + "Teilnehmer/in18,Bob,Keine Abgabe,,\"100,00\",Ja,-,-,\n")))
        .containsExactly(
            head + times,
            "Teilnehmer/in17,Ada,Abgegeben,22.5,\"100,00\",Ja,\"2. Mai 2026, 23:59\",-,<p>Paxos Lab: \u201cWell done\u201d</p>");
  }

  @Test
  void scoreIsScaledToALowerMaximumAndTheCommentColumnIsOptional() throws IOException {
    String head = "Identifier,Full name,Status,Grade,Maximum Grade,Grade can be changed,";
    assertThat(
            filled(
                sheet(
                    head
                        + "Last modified (submission),Last modified (grade)\n"
                        + "Participant 17,Ada,Submitted,,10.00,Yes,\"2 May 2026, 11:59 PM\",-\n")))
        .element(1)
        .isEqualTo("Participant 17,Ada,Submitted,2.25,10.00,Yes,\"2 May 2026, 11:59 PM\",-");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Ada, 17, ada, S1,", "Ada,17.0,ada,S1,"})
  void uploadHasCanvasIdsAsTheyWereExported(String editedRow) throws IOException {
    String head = "Student,ID,SIS Login ID,Section,Paxos (7)\nPoints Possible,,,,20\n";

    assertThat(filled(sheet(head + editedRow).withGradeColumn("Paxos (7)")))
        .last()
        .isEqualTo("Ada,17,ada,S1,4.5");
  }

  @Test
  void bonusIsCappedAtThePlatformsMaximum() throws IOException {
    PointChange bonus = new PointChange(BigDecimal.valueOf(100), "A bonus", "");
    Grade above =
        new Grade(
            GRADE.result(),
            GRADE.safety(),
            GRADE.student(),
            GRADE.due(),
            GRADE.daysLate(),
            GRADE.pointsAfterPenalty(),
            List.of(bonus));
    String head = "Identifier,Full name,Status,Grade,Maximum Grade,Grade can be changed,";
    Worksheet sheet =
        sheet(
            head
                + "Last modified (submission),Last modified (grade)\n"
                + "Participant 17,Ada,Submitted,,20.00,Yes,\"2 May 2026, 11:59 PM\",-\n");

    byte[] bytes = FilledWorksheet.of(sheet, List.of(above), _ -> "").bytes();

    assertThat(new String(bytes, StandardCharsets.UTF_8)).contains("Ada,Submitted,20,20.00");
  }

  @Test
  void teachersCommentIsKeptAndTheGradersIsReplaced() throws IOException {
    String head =
        "Identifier,Full name,Status,Grade,Maximum Grade,Grade can be changed,"
            + "Last modified (submission),Last modified (grade),Feedback comments\n";
    String row = "Participant 17,Ada,Submitted,4.00,20.00,Yes,-,-,";

    for (String[] comment :
        new String[][] {
          {"", "<p>Paxos Lab: \u201cWell done\u201d</p>"},
          {"- <b>See me</b>", "- <b>See me</b><p>Paxos Lab: \u201cWell done\u201d</p>"},
          {
            "<p>Hi</p><p dir=\"\"ltr\"\">Paxos Lab: 2 &lt; 3</p><p>Ray</p>",
            "<p>Hi</p><p>Paxos Lab: \u201cWell done\u201d</p><p>Ray</p>"
          }
        }) {
      Worksheet sheet =
          sheet(head + row + '"' + comment[0] + "\"\nParticipant 18,Bob,,,20.00,Yes,-,-,+1\n");
      assertThat(filled(sheet).get(1)).endsWith(",-,-," + comment[1]);
      assertThat(filled(sheet)).as("the import must leave Bob alone").hasSize(2);
    }
  }

  /** Newer versions of Moodle export comments without tags, and with entities decoded. */
  @Test
  void commentsThatTheExportStrippedStayText() {
    String exported = "Use List<String>.\nRayPaxos Lab: \u201c1 of 2 lessons passed\u201dSee me";

    assertThat(MoodleComment.merge(exported, "Well done"))
        .isEqualTo("Use List&lt;String&gt;.<br>Ray<p>Paxos Lab: \u201cWell done\u201d</p>See me");
  }

  @Test
  void moodleWorksheetIsRecognizedDespiteMovedColumnsAndARowOfSums() throws IOException {
    Worksheet sheet =
        sheet(
            """
            Notes,Feedback comments,Last modified (grade),Grade,Full name,Maximum grade,Identifier,Last modified (submission)
            ill,,-,,Ada,10.00,Participant 17,"2 May 2026, 11:59 PM"
            ,,,0,Total,10,,
            """);

    assertThat(filled(sheet))
        .containsExactly(
            "Identifier,Full name,Grade,Maximum grade,Last modified (submission),Last modified (grade),Feedback comments,Notes",
            "Participant 17,Ada,2.25,10.00,\"2 May 2026, 11:59 PM\",-,<p>Paxos Lab: \u201cWell done\u201d</p>,ill");
  }

  @Test
  void commentEscapesHtmlCharacters() {
    assertThat(MoodleComment.wrap("List<String> & more"))
        .isEqualTo("<p>Paxos Lab: \u201cList&lt;String&gt; &amp; more\u201d</p>");
  }

  private static final String CANVAS =
      """
      Student,ID,SIS User ID,SIS Login ID,Section,Quiz (1),Paxos (4711),Current Score
      ,,,,,,Manual Posting,
          Points Possible,,,,,10,20,(read only)
      "Lovelace, Ada",17,S1,al,B,9,,90
      "Bee, Bob",18,S2,bb,B,9,12,90
      """;

  @Test
  void canvasGetsOnlyTheColumnOfTheAssignment() throws IOException {
    assertThat(filled(sheet(CANVAS).withColumnNamed(List.of("Paxos")).orElseThrow()))
        .containsExactly(
            "Student,ID,SIS User ID,SIS Login ID,Section,Paxos (4711)",
            "\"\",,,,,Manual Posting",
            "\"    Points Possible\",,,,,20",
            "\"Lovelace, Ada\",17,S1,al,B,4.5");
  }

  @Test
  void canvasTableWithMovedColumnsKeepsItsMaximum() throws IOException {
    String moved = "Paxos (4711),Section,ID,Student\n10,,,Points\u00a0Possible\n,B,17,Ada\n";

    assertThat(filled(sheet(moved).withColumnNamed(List.of("Paxos")).orElseThrow()))
        .endsWith("Ada,17,B,2.25");
  }

  @Test
  void maximumMayHaveAThousandsSeparator() throws IOException {
    for (String maximum : List.of("\"2,000.00\"", "\"2.000,00\"", "\"2\u00a0000,00\"")) {
      Worksheet sheet = sheet(CANVAS.replace("10,20,", "10," + maximum + ","));
      assertThat(filled(sheet.withColumnNamed(List.of("Paxos")).orElseThrow()))
          .last()
          .asString()
          .endsWith(",450");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "Counter (7), counter, true",
    "Counter (7), Counter (7), true",
    "Lab 1: Counter (7), counter, false",
    "Homework 1A (7), A, false",
    "Lab 1.1 (7), Lab 11, false",
    "'Counter (7),counter (8)', counter, false"
  })
  void columnMustBeTheOnlyOneWithExactlyTheName(String columns, String name, boolean isFound)
      throws IOException {
    Worksheet sheet = sheet("Student,ID,Section," + columns + "\nAda,17,B,\n");

    assertThat(sheet.withColumnNamed(List.of(name)).isPresent()).isEqualTo(isFound);
  }
}
