package paxoslab.cli.grade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.apache.commons.csv.CSVFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.cli.grade.GroupClass.Member;
import paxoslab.cli.grade.GroupClass.Team;
import paxoslab.cli.term.PreparedWorkers;
import paxoslab.course.UnicodeFileNames;
import paxoslab.junit.TestLevel;

/**
 * Follows a class with groups from a modelled download to a modelled import. Every member gets the
 * right grade and page, or the command exits with 1 until the staff have supplied what is missing.
 */
@Tag("slow")
@EnabledIf(value = UnicodeFileNames.CONDITION, disabledReason = "needs a UTF-8 locale")
class GeneratedGroupTermsTest {
  private static final int TERMS = Integer.getInteger("lab.terms", TestLevel.NIGHTLY ? 280 : 14);
  private static final String CANVAS_COLUMN = "Part A (1)";

  @TempDir private Path root;
  private final CanvasModel canvas = new CanvasModel();
  private final MoodleModel moodle = new MoodleModel();

  /** The start of the names of each team's newest files on Canvas. */
  private final Map<Team, List<String>> canvasFiles = new HashMap<>();

  private Random random;
  private GroupClass course;
  private GradingFolder folder;
  private Path labFolder;
  private int attachment = 9000;

  /** Canvas writes the same name into its tables and file names. */
  private boolean hasMiddleNames;

  static IntStream seeds() {
    return IntStream.range(0, TERMS);
  }

  private void begin(int seed) throws IOException {
    random = new Random(new SplittableRandom(seed).nextLong());
    course = new GroupClass(random, seed);
    folder = new GradingFolder(root, new PreparedWorkers());
    labFolder = root.resolve("r");
    if (random.nextBoolean()) {
      folder.table("class.csv", "name|Zed Zelkova");
      folder.grade(0, "--out r --roster class.csv");
      labFolder = root.resolve("r/labs/A");
    } else {
      folder.write(
          "course.json", "{\"assignment\": \"Paxos\"," + folder.read("course.json").substring(1));
    }
    for (Team team : course.teams()) {
      team.points = 100 * (1 + course.teams().indexOf(team));
    }
  }

  private String grade(int status, String options) {
    String output = folder.grade(status, "--out r --lab A " + options);
    assertThat(output).doesNotContain("same person");
    return output;
  }

  private void writeTable(String file, String header, List<List<String>> rows) throws IOException {
    StringBuilder text = new StringBuilder(header).append('\n');
    rows.forEach(row -> text.append(CSVFormat.DEFAULT.format(row.toArray())).append('\n'));
    folder.write(file, text.toString());
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void everyMemberGetsTheirGradeAndPageFromMoodle(int seed) throws IOException {
    begin(seed);
    List<List<String>> rows = new ArrayList<>();
    List<List<String>> authors = new ArrayList<>();
    List<String> folderNames = new ArrayList<>();
    for (Team team : course.teams()) {
      // Groups' ids overlap with the participants' numbers.
      String id = team.members.getFirst().id();
      String group = team.name.isEmpty() ? "On my own" : team.name;
      String prefix = DownloadNames.moodleGroup(group, id);
      moodle.groups.put(id, team.ids());
      folder.upload("in/" + prefix + "_assignsubmission_file/", team.points);
      folderNames.add(DownloadNames.moodleGroup(group, ""));
      for (Member member : team.members) {
        rows.add(
            List.of(
                "Participant " + member.id(),
                member.name(),
                "Submitted",
                group,
                "",
                "1000",
                "Yes",
                "2020-10-28T10:00Z",
                "-",
                ""));
        authors.add(List.of(prefix, member.name()));
      }
    }
    writeTable(
        "sheet.csv",
        "Identifier,Full name,Status,Group,Grade,Maximum grade,Grade can be changed,"
            + "Last modified (submission),Last modified (grade),Feedback comments",
        rows);
    if (random.nextInt(3) == 0) {
      grade(1, "--in in");
    }
    if (Set.copyOf(folderNames).size() < folderNames.size()) {
      assertThat(grade(1, "--in in --roster sheet.csv")).contains("submission,name");
      moodle.importGrades(labFolder.resolve("moodle.csv"));
      assertThat(course.expectedGrades()).containsAllEntriesOf(moodle.grades);
      writeTable("teams.csv", "submission,name", authors);
      // The teams have no times until the worksheet comes again.
      grade(1, "--roster teams.csv");
    }
    assertThat(grade(0, "--in in --roster sheet.csv")).doesNotContain("no feedback page");
    moodle.importGrades(labFolder.resolve("moodle.csv"));
    assertThat(moodle.grades).isEqualTo(course.expectedGrades());
    checkPages(moodle.deliver(labFolder.resolve("moodle-feedback.zip")));

    Team extended = course.pairs.getFirst();
    if (Set.copyOf(folderNames).size() == folderNames.size() && isDistinctInTables(extended)) {
      writeTable("due.csv", "group,due", List.of(List.of(extended.name, "2020-10-27T10:00Z")));
      grade(0, "--roster due.csv");
      extended.daysLate = 1;
      moodle.importGrades(labFolder.resolve("moodle.csv"));
      assertThat(moodle.grades).isEqualTo(course.expectedGrades());
    }
  }

  /** A table of dates names a group by its letters and digits. */
  private boolean isDistinctInTables(Team team) {
    List<String> names =
        course.pairs.stream().map(pair -> pair.name.replaceAll("[^\\p{L}\\p{N}]", "")).toList();
    return Collections.frequency(names, names.get(course.pairs.indexOf(team))) == 1;
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void everyMemberGetsTheirGradeAndPageFromCanvas(int seed) throws IOException {
    begin(seed);
    writeCanvasTables();
    course.alone.daysLate = 1;
    course.teams().forEach(team -> submitToCanvas(team, team.members.getFirst()));
    downloadFromCanvas("first");
    // The late student has no time yet.
    switch (random.nextInt(3)) {
      case 0 -> grade(1, "--in first --roster groups.csv --roster gradebook.csv");
      case 1 -> {
        grade(1, "--in first --roster gradebook.csv");
        grade(1, "--in first --roster groups.csv");
      }
      default -> {
        assertThat(grade(1, "--in first --roster gradebook.csv").contains("may be a group's"))
            .isEqualTo(!canvas.gradesIndividually);
        assertThat(grade(1, "--roster groups.csv")).doesNotContain("may be a group's");
      }
    }
    giveTimes(course.teams());
    checkCanvas();
    assertThat(canvas.pages.get(course.alone.members.getFirst().id())).contains("1 day late");

    Team pair = course.pairs.get(random.nextInt(course.pairs.size()));
    pair.points = 900;
    pair.daysLate = 2 * random.nextInt(2);
    submitToCanvas(pair, pair.members.get(random.nextInt(4) == 0 ? 0 : 1));
    downloadFromCanvas("second");
    String output = grade(pair.daysLate > 0 ? 1 : 0, "--in second --roster gradebook.csv");
    if (pair.daysLate > 0) {
      assertThat(output)
          .contains("submitted", pair.members.get(0).last(), pair.members.get(1).last());
      canvas.grades(CANVAS_COLUMN).clear();
      canvas.importGrades(labFolder.resolve("canvas.csv"));
      assertThat(canvas.grades(CANVAS_COLUMN).keySet()).doesNotContainAnyElementsOf(pair.ids());
      giveTimes(List.of(pair));
    }
    checkCanvas();

    if (!canvas.gradesIndividually && isDistinctInTables(pair)) {
      writeTable("due.csv", "group,due", List.of(List.of(pair.name, "2020-11-05T10:00Z")));
      grade(0, "--roster due.csv");
      pair.daysLate = 0;
      checkCanvas();
    }
  }

  private void writeCanvasTables() throws IOException {
    canvas.gradesIndividually = random.nextBoolean();
    hasMiddleNames = random.nextBoolean();
    List<List<String>> students =
        new ArrayList<>(List.of(List.of("Points Possible", "", "", "1000")));
    List<List<String>> members = new ArrayList<>();
    for (Team team : course.teams()) {
      for (Member member : team.members) {
        students.add(List.of(member.sortableName(hasMiddleNames), member.id(), "S1", ""));
        members.add(
            List.of(member.sortableName(hasMiddleNames), member.id(), "S1", team.name, "30"));
      }
    }
    for (Team pair : course.pairs) {
      canvas.groups.add(pair.ids());
      canvas.groupNames.add(pair.name);
    }
    writeTable("gradebook.csv", "Student,ID,Section,\"" + CANVAS_COLUMN + "\"", students);
    writeTable("groups.csv", "name,canvas_user_id,sections,group_name,canvas_group_id", members);
  }

  /**
   * With individual grades, each member has a copy of the files, and all copies have one number.
   */
  private void submitToCanvas(Team team, Member uploader) {
    boolean isNamedAfterMembers = team.name.isEmpty() || canvas.gradesIndividually;
    attachment += 2;
    List<String> prefixes = new ArrayList<>();
    for (Member member : isNamedAfterMembers ? team.members : List.of(uploader)) {
      String name = isNamedAfterMembers ? member.sortableName(hasMiddleNames) : team.name;
      prefixes.add(DownloadNames.canvas(name, team.daysLate > 0, member.id()) + "_" + attachment);
    }
    canvasFiles.put(team, prefixes);
    Set<String> numbers = Set.of(String.valueOf(attachment), String.valueOf(attachment + 1));
    team.ids().forEach(id -> canvas.attachments.put(id, new HashSet<>(numbers)));
  }

  /** A student's file name may begin with numbers too. */
  private void downloadFromCanvas(String download) throws IOException {
    for (Team team : course.teams()) {
      for (String prefix : canvasFiles.get(team)) {
        folder.upload(download + "/" + prefix + "_", team.points);
        int split = prefix.lastIndexOf('_') + 1;
        int next = Integer.parseInt(prefix.substring(split)) + 1;
        folder.write(
            download + "/" + prefix.substring(0, split) + next + "_2020_10_notes.txt", team.name);
      }
    }
  }

  private void giveTimes(List<Team> teams) throws IOException {
    List<List<String>> rows = new ArrayList<>();
    for (Team team : teams) {
      rows.add(
          List.of(team.members.getFirst().id(), "2020-10-" + (29 + team.daysLate) + "T10:00Z"));
    }
    writeTable("times.csv", "id,submitted", rows);
    grade(0, "--roster times.csv");
  }

  private void checkCanvas() throws IOException {
    canvas.importGrades(labFolder.resolve("canvas.csv"));
    assertThat(canvas.grades(CANVAS_COLUMN)).isEqualTo(course.expectedGrades());
    canvas.pages.clear();
    canvas.importFeedback(labFolder.resolve("canvas-feedback.zip"));
    checkPages(canvas.pages);
  }

  /** Each student has one page. A pair's has the points from the tests. */
  private void checkPages(Map<String, String> pages) {
    Map<String, String> grades = course.expectedGrades();
    assertThat(pages).containsOnlyKeys(grades.keySet());
    for (Team team : course.teams()) {
      for (String id : team.ids()) {
        String points = team.members.size() == 1 ? grades.get(id) : String.valueOf(team.points);
        assertThat(pages.get(id)).containsOnlyOnce("<h1>").contains("<h1>" + points + " of 1000");
      }
    }
  }
}
