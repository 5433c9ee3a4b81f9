package paxoslab.cli.term;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.commons.csv.CSVRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.cli.common.Lab;
import paxoslab.cli.grade.DownloadNames;
import paxoslab.util.files.WholeFile;

/** Counts how often the grader stops the staff in terms without mistakes. Late work costs 10 %. */
@Tag("slow")
class OrdinaryTermsTest {
  private static final int STUDENTS = 24;
  private static final List<String> LABS = List.of("A", "B", "D");

  /** The pair that submits nothing. */
  private static final int IDLE_PAIR = 11;

  /** A command's exit status, and the open grades after it. */
  private record Outcome(int status, int holds) {}

  private static final Outcome UNINTERRUPTED = new Outcome(0, 0);

  @TempDir(factory = InMemoryTempDir.class)
  private Path root;

  private Lab program;

  @BeforeEach
  void writeCourseAndClassList() throws IOException {
    program = new Lab(root, new PreparedWorkers());
    List<String> labs = new ArrayList<>();
    for (int lab = 0; lab < LABS.size(); lab++) {
      labs.add(
          "{'lab': '%s', 'weight': 30, 'due': '%sT23:59:00Z'}"
              .formatted(LABS.get(lab), day(lab, 1)));
    }
    writeJson(
        "course.json", "{'zone': 'UTC', 'late': {'percentPerDay': 10}, 'labs': " + labs + "}");
    writeTable("class.csv", "login,name", who -> login(who) + "," + first(who) + " " + last(who));
  }

  @Test
  void folderWithoutTimesStopsOnceAndThreeRowsReleaseIt() throws IOException {
    writeJson(
        "course.json",
        "{'labs': 'A', 'zone': 'UTC', 'due': '2020-10-01 23:59', 'late': {'percentPerDay': 10}}");
    writeFolderWithOneMisnamed();
    assertThat(grade("--in in --roster class.csv")).isEqualTo(new Outcome(1, 23));
    write(
        "fix.csv",
        """
        submission,login,submitted
        final-v2,s5x,
        s7x,s7x,2020-10-02 10:00
        *,,2020-10-01 23:59
        """);
    assertThat(grade("--roster fix.csv")).isEqualTo(UNINTERRUPTED);
    assertThat(grade("--in in --roster class.csv")).isEqualTo(UNINTERRUPTED);

    Map<String, Double> expected = new HashMap<>();
    for (int who = 1; who < STUDENTS; who++) {
      expected.put(first(who) + " " + last(who), who == 7 ? 720.0 : 800.0);
    }
    assertThat(numbers("grades.csv", "name", "score")).isEqualTo(expected);
  }

  @Test
  void withoutAPenaltyOnlyTheMisnamedSubmissionIsHeld() throws IOException {
    writeJson("course.json", "{'labs': 'A'}");
    writeFolderWithOneMisnamed();
    assertThat(grade("--in in --roster class.csv")).isEqualTo(new Outcome(1, 1));
    write("fix.csv", "submission,login\nfinal-v2,s5x\n");
    assertThat(grade("--roster fix.csv")).isEqualTo(UNINTERRUPTED);
  }

  private void writeFolderWithOneMisnamed() throws IOException {
    for (int who = 1; who < STUDENTS; who++) {
      writeSources("in/" + (who == 5 ? "final-v2" : login(who)) + "/", "", 0, 800);
    }
  }

  @Test
  void moodleTermWithChangingPairsAndAnExtensionIsNeverHeld() throws IOException {
    assertThat(grade("--roster class.csv")).isEqualTo(UNINTERRUPTED);
    for (int lab = 0; lab < LABS.size(); lab++) {
      writeMoodleDownload(lab);
      String name = LABS.get(lab);
      assertThat(grade("--lab %s --in %1$s --roster worksheet.csv".formatted(name)))
          .isEqualTo(UNINTERRUPTED);
      Map<String, Double> expected = percentages(lab, who -> participant(name, who));
      if (lab == 0) {
        write("extension.csv", "email,due\ns6x@example.edu,2020-10-04 23:59\n");
        assertThat(grade("--lab A --roster extension.csv")).isEqualTo(UNINTERRUPTED);
        expected.put(participant(name, 6), points(pair(6, lab)) / 10.0);
      }
      assertThat(numbers("labs/" + name + "/moodle.csv", "Identifier", "Grade"))
          .isEqualTo(expected);
    }
  }

  private void writeMoodleDownload(int lab) throws IOException {
    for (int pair = 0; pair < IDLE_PAIR; pair++) {
      String folder = DownloadNames.moodleGroup("Pair " + pair, "5" + lab + pair);
      writeSources(LABS.get(lab) + "/" + folder + "_assignsubmission_file/", "", lab, points(pair));
    }
    writeTable(
        "worksheet.csv",
        "Identifier,Full name,Email address,Status,Group,Grade,Maximum grade,Grade can be changed,"
            + "Last modified (submission),Last modified (grade),Feedback comments",
        who -> {
          int pair = pair(who, lab);
          return "%s,%s %s,%s@example.edu,%s,Pair %d,,100.00,Yes,%s,-,"
              .formatted(
                  participant(LABS.get(lab), who),
                  first(who),
                  last(who),
                  login(who),
                  pair == IDLE_PAIR ? "No submission" : "Submitted for grading",
                  pair,
                  pair == IDLE_PAIR ? "-" : time(lab, pair));
        });
  }

  private static String participant(String lab, int who) {
    return "Participant " + (100 * (1 + LABS.indexOf(lab)) + who);
  }

  @Test
  void canvasLabWithGroupsAndLateWorkIsOneCommand() throws IOException {
    writeGradebook();
    assertThat(grade("--roster gradebook.csv")).isEqualTo(UNINTERRUPTED);
    for (int lab = 0; lab < LABS.size(); lab++) {
      writeCanvasDownload(lab);
      String tables = "--roster gradebook.csv --roster groups.csv --roster times.csv";
      assertThat(grade("--lab %s --in %1$s %s".formatted(LABS.get(lab), tables)))
          .isEqualTo(UNINTERRUPTED);
      checkCanvasUpload(lab);
    }
  }

  @Test
  void canvasTablesThatComeOneByOneReleaseTheirHolds() throws IOException {
    writeGradebook();
    assertThat(grade("--roster gradebook.csv")).isEqualTo(UNINTERRUPTED);
    for (int lab = 0; lab < 2; lab++) {
      writeCanvasDownload(lab);
      String name = LABS.get(lab);
      assertThat(grade("--lab %s --in %1$s --roster gradebook.csv".formatted(name)))
          .isEqualTo(new Outcome(1, 11));
      assertThat(grade("--lab " + name + " --roster groups.csv")).isEqualTo(new Outcome(1, 4));
      assertThat(grade("--lab " + name + " --roster times.csv")).isEqualTo(UNINTERRUPTED);
      checkCanvasUpload(lab);
    }
  }

  private void writeGradebook() throws IOException {
    writeTable(
        "gradebook.csv",
        "Student,ID,SIS Login ID,Section,Part A (1),Part B (2),Part D (3),Total (4)\n"
            + "    Points Possible,,,,100,100,100,90",
        who -> canvasStudent(who) + ",,,,");
  }

  private static String canvasStudent(int who) {
    return "\"%s, %s\",%s,%s,One".formatted(last(who), first(who), canvasId(who), login(who));
  }

  private static String canvasId(int who) {
    return String.valueOf(4700 + who);
  }

  private void writeCanvasDownload(int lab) throws IOException {
    StringBuilder times = new StringBuilder("id,submitted\n");
    for (int pair = 0; pair < IDLE_PAIR; pair++) {
      String uploader = canvasId(Math.floorMod(2 * pair - lab, STUDENTS));
      String prefix = DownloadNames.canvas("Team " + pair, isLate(pair), uploader);
      String number = String.valueOf(9000 + 100 * lab + pair);
      writeSources(LABS.get(lab) + "/" + prefix + "_" + number, "%d_", lab, points(pair));
      if (isLate(pair)) {
        times.append(uploader).append(',').append(time(lab, pair)).append('\n');
      }
    }
    write("times.csv", times.toString());
    writeTable(
        "groups.csv",
        "name,canvas_user_id,login_id,sections,group_name,canvas_group_id",
        who -> "%s,Team %d,3%2$d".formatted(canvasStudent(who), pair(who, lab)));
  }

  private void checkCanvasUpload(int lab) throws IOException {
    String name = LABS.get(lab);
    assertThat(
            numbers("labs/" + name + "/canvas.csv", "ID", "Part " + name + " (" + (lab + 1) + ")"))
        .isEqualTo(percentages(lab, OrdinaryTermsTest::canvasId));
  }

  @Test
  void gradescopesMetadataStatesEverything() throws IOException {
    writeJson("course.json", "{'late': {'percentPerDay': 10}}");
    writeSources("submission/", "", 0, 900);
    writeJson(
        "metadata.json",
        """
        {'created_at': '2020-10-03T10:00:00Z', 'assignment': {'due_date': '2020-10-01T23:59:00Z'},
         'users': [{'name': 'Ada Ash', 'email': 'ada@example.edu', 'id': 1}]}
        """);
    assertThat(grade("submission --format gradescope,csv --roster metadata.json"))
        .isEqualTo(UNINTERRUPTED);
    assertThat(root.resolve("results/gradescope/submission.json"))
        .content()
        .containsPattern("\"score\": ?720\\b");
  }

  @Test
  void studentsWorkflowIsNotHeldAfterTheDeadline() throws IOException {
    writeSources("handed-in/", "", 1, 900);
    assertThat(grade("handed-in --format autolab,html")).isEqualTo(UNINTERRUPTED);
    assertThat(root.resolve("results/labs/A/autolab/handed-in.txt")).content().contains("1000");
    assertThat(root.resolve("results/labs/B/autolab/handed-in.txt")).content().contains("900");
  }

  private Outcome grade(String options) throws IOException {
    int status = program.run(("grade " + options + " --out results").split(" "));
    assertThat(status).as(program.err()).isIn(0, 1);
    Path results = root.resolve("results");
    List<CSVRecord> rows = new ArrayList<>();
    if (Files.exists(results.resolve("labs"))) {
      for (String lab : LABS) {
        rows.addAll(ModelledResults.read(results.resolve("labs/" + lab + "/grades.csv")));
      }
    } else {
      rows.addAll(ModelledResults.read(results.resolve("grades.csv")));
    }
    return new Outcome(
        status, (int) rows.stream().filter(row -> row.get("score").isEmpty()).count());
  }

  /** A column of a table in the results, for the rows that have a key. */
  private Map<String, Double> numbers(String table, String key, String column) throws IOException {
    Map<String, Double> numbers = new HashMap<>();
    for (CSVRecord row : ModelledResults.read(root.resolve("results").resolve(table))) {
      if (!row.get(key).isEmpty()) {
        numbers.put(row.get(key), Double.valueOf(row.get(column)));
      }
    }
    return numbers;
  }

  /** The grades of the students who submitted, of 100. Late pairs are two days late. */
  private static Map<String, Double> percentages(int lab, IntFunction<String> id) {
    Map<String, Double> grades = new HashMap<>();
    for (int who = 0; who < STUDENTS; who++) {
      int pair = pair(who, lab);
      if (pair != IDLE_PAIR) {
        grades.put(id.apply(who), points(pair) * (isLate(pair) ? 8 : 10) / 100.0);
      }
    }
    return grades;
  }

  /** Everybody has a new partner in each lab. */
  private static int pair(int who, int lab) {
    return (who + lab) % STUDENTS / 2;
  }

  private static int points(int pair) {
    return 700 + 10 * pair;
  }

  private static boolean isLate(int pair) {
    return pair == 3 || pair == 4;
  }

  private static String time(int lab, int pair) {
    return day(lab, isLate(pair) ? 3 : 1) + " 10:00";
  }

  private static String day(int lab, int day) {
    return "2020-" + (10 + lab) + "-0" + day;
  }

  private static String login(int who) {
    return "s" + who + "x";
  }

  private static String first(int who) {
    return List.of("Ada", "Bob", "Cy", "Di", "Eve", "Flo").get(who % 6);
  }

  private static String last(int who) {
    return List.of("Ash", "Birch", "Elm", "Oak").get(who / 6);
  }

  /**
   * Writes a submission for a lab, which also has the earlier parts.
   *
   * @param infix a format for the file's number, which Canvas puts into its name
   */
  private void writeSources(String prefix, String infix, int lab, int points) throws IOException {
    List<String> classes = List.of("PaxosPeer", "KvServer", "Disk");
    for (int part = 0; part <= lab; part++) {
      write(
          prefix + infix.formatted(part) + classes.get(part) + ".java",
          "package paxoslab.student; class %s { int points_%s_%d = 1; %s }"
              .formatted(
                  classes.get(part),
                  LABS.get(part),
                  part == lab ? points : 1000,
                  part == 2 ? "void disk() {}" : ""));
    }
  }

  private void writeTable(String file, String header, IntFunction<String> row) throws IOException {
    write(
        file,
        header + "\n" + String.join("\n", IntStream.range(0, STUDENTS).mapToObj(row).toList()));
  }

  private void writeJson(String file, String json) throws IOException {
    write(file, json.replace('\'', '"'));
  }

  private void write(String file, String text) throws IOException {
    WholeFile.write(root.resolve(file), text);
  }
}
