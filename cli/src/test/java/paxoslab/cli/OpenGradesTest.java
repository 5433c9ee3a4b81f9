package paxoslab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.cli.common.Lab;
import paxoslab.cli.common.VerdictWorkers;
import paxoslab.course.RosterTable;

/** A grade stays open while a date or a person is unclear, and the named remedy closes it. */
class OpenGradesTest {
  private static final String RULES =
      "\"zone\": \"UTC\", \"leaveOut\": \"A B0 B10 B11 B12 B13 B14 B15 B16 B17 B19 B2 B3 C D E F G\"";
  private static final String DUE = "\"due\": \"2024-03-01T12:00:00Z\"";
  private static final String LATE = "\"late\": {\"percentPerDay\": 50}";
  private static final String HEAD =
      "Identifier,Full name,Status,Grade,Maximum grade,Grade can be changed,"
          + "Last modified (submission),Last modified (grade)\n";

  @TempDir private Path root;
  private Lab lab;

  @BeforeEach
  void open() throws IOException {
    lab = new Lab(root, new VerdictWorkers());
    course(DUE + ", " + LATE);
  }

  private void course(String fields) throws IOException {
    Files.writeString(root.resolve("course.json"), "{" + RULES + ", " + fields + "}");
  }

  private void handIn(String folder) throws IOException {
    String code = "package paxoslab.student; class PaxosPeer { int n = %d; }";
    lab.solution(folder, Map.of("PaxosPeer.java", code.formatted(folder.hashCode())));
  }

  /** Grades a download, with a roster unless that is empty. */
  private int grade(String download, String roster) throws IOException {
    List<String> words = new ArrayList<>(List.of("grade", "--in", download, "--out", "r"));
    if (!roster.isEmpty()) {
      Files.writeString(root.resolve("table.csv"), roster);
      words.addAll(List.of("--roster", "table.csv"));
    }
    return lab.run(words.toArray(String[]::new));
  }

  private Map<String, String> column(String file, String key, String value) throws IOException {
    RosterTable table = RosterTable.read(root.resolve("r").resolve(file), key::equals);
    Map<String, String> cells = new TreeMap<>();
    table.rows().forEach(row -> cells.put(table.cell(row, key), table.cell(row, value)));
    return cells;
  }

  private Map<String, String> scores() throws IOException {
    return column("grades.csv", "name", "score");
  }

  @Test
  void unreadableExtensionKeepsOneGradeOpenUntilATableHasTheDate() throws IOException {
    for (String student : List.of("Ann_1", "Bob_2", "Cy_3", "Di_4")) {
      handIn("in/" + student + "_assignsubmission_file");
    }
    String sheet =
        HEAD
            + """
            Participant 1,Ann,Submitted - Extension granted until: 9 Ventose,,10,Yes,2024-03-02 11:00,-
            Participant 2,Bob,Submitted - Extension granted until: 9 March 2024 12:00,,10,Yes,2024-03-02 11:00,-
            Participant 3,Cy,Submitted - Extension granted until: 9 Ventose,,10,Yes,2024-03-01 11:00,-
            Participant 4,Di,Submitted,,10,Yes,2024-03-02 11:00,-
            """;

    for (String roster : List.of(sheet, "")) {
      assertThat(grade("in", roster)).isEqualTo(1);
      assertThat(lab.out()).contains("table.csv:2", "9 Ventose", "Status");
      assertThat(column("moodle.csv", "Full name", "Grade"))
          .isEqualTo(Map.of("Bob", "10", "Cy", "10", "Di", "5"));
    }

    assertThat(grade("in", "name,due\nAnn,2024-03-09 12:00\nBob,\n")).isZero();
    assertThat(scores()).isEqualTo(Map.of("Ann", "10", "Bob", "10", "Cy", "10", "Di", "5"));
  }

  @Test
  void correctedTimeStaysUntilTheDownloadHasAnotherOne() throws IOException {
    handIn("in/11-7 - Ann Lee - Mar 2, 2024 1100 AM");
    handIn("in/12-7 - Bob Roe - 2 Ventose 2024 1100");
    assertThat(grade("in", "")).isEqualTo(1);
    assertThat(scores()).isEqualTo(Map.of("Ann Lee", "5", "Bob Roe", ""));

    grade("in", "name,submitted\nAnn Lee,2024-03-01 11:00\nBob Roe,2024-03-02 11:00\n");
    assertThat(grade("in", "")).isZero();
    assertThat(scores()).isEqualTo(Map.of("Ann Lee", "10", "Bob Roe", "5"));

    handIn("in/11-7 - Ann Lee - Mar 2, 2024 1130 AM");
    grade("in", "");
    assertThat(scores()).containsEntry("Ann Lee", "5");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        DUE + ", \"late\": {\"percentPerDay\": null}",
        DUE + ", \"late\": {\"percentPerDay\": 50, \"freeDays\": null}",
        DUE + ", \"late\": null",
        LATE + ", \"due\": null",
        LATE + ", " + DUE + ", \"labs\": [{\"lab\": \"A\", \"due\": null}]",
        LATE + ", " + DUE + ", \"labs\": [{\"lab\": \"A\", \"late\": {\"freeDays\": 0}}]"
      })
  void unclearLatePolicyKeepsALateGradeOpen(String fields) throws IOException {
    course(fields);
    handIn("in/ann");

    assertThat(grade("in", "submission,submitted\nann,2024-03-02 11:00\n")).isEqualTo(1);
    assertThat(lab.out()).contains("course.json:1");
    assertThat(scores()).isEqualTo(Map.of("ann", ""));
  }

  @Test
  void gradeIsNotAssignedToAStudentWithASimilarId() throws IOException {
    handIn("in/Ann_7_assignsubmission_file");
    handIn("mailed/bob");
    grade("in", HEAD + "Participant 7,Ann,Submitted,,10,Yes,2024-03-01 11:00,-\n");
    grade("mailed", "submission,name,id,submitted\nbob,Bob Roe,g7,2024-03-02 11:00\n");
    assertThat(scores()).doesNotContainEntry("Ann", "5");
    assertThat(root.resolve("r/moodle.csv")).doesNotExist();
  }

  @Test
  void wronglyMergedStudentsGetTheirOwnGradesBack() throws IOException {
    String ann = "submission,name,email,id,submitted\nann,Ann Lee,ann@u,7,2024-03-01 11:00\n";
    String bob = "submission,name,email,id,submitted\nbob,Bob Roe,bob@u,7,2024-03-02 11:00\n";
    handIn("one/ann");
    handIn("two/bob");
    grade("one", ann);
    // The table has both before Bob's submission comes, and the staff answer wrongly.
    assertThat(grade("one", bob)).isEqualTo(1);
    Path answers = root.resolve("r/people.csv");
    Files.writeString(answers, "same person,question\nyes,1\n");
    grade("two", bob);
    assertThat(scores()).hasSize(1);

    Files.writeString(answers, "same person,question\nno,1\n");
    Files.writeString(root.resolve("r/changes.csv"), "student,points,reason\nAnn Lee,+1,A talk\n");
    assertThat(grade("two", bob)).as(lab::out).isZero();
    assertThat(scores()).isEqualTo(Map.of("Ann Lee", "11", "Bob Roe", "5"));
  }
}
