package paxoslab.cli.grade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.cli.common.Lab;
import paxoslab.cli.common.VerdictWorkers;
import paxoslab.course.results.ResultFolder;
import paxoslab.migration.FolderMigration;
import paxoslab.util.files.Folders;

/**
 * A folder of version 0 keeps its grades. In this one's course, B27 had no points because B24's are
 * set, and B30 and M20 were left out with B17 and M03.
 */
@Tag("slow")
class FolderMigrationTest {
  private static final String RELEASE = "cli/src/test/released/746e7e3a8/";

  @TempDir private Path root;
  private GradingFolder folder;
  private String course;
  private Map<String, String> grades;

  @BeforeEach
  void unpack() throws IOException {
    folder = new GradingFolder(root);
    Files.delete(root.resolve("course.json"));
    folder.unpack(RELEASE + "results.zip");
    course = folder.read("course.json");
    grades = tables(root.resolve("results"));
  }

  @Test
  void folderWithSettingsForSplitTestsOpensWithTheSameGrades() throws IOException {
    for (int time = 0; time < 2; time++) {
      assertThat(folder.grade(0, "--out results")).contains("B27", "B30", "M20");
      assertThat(tables(root.resolve("results"))).isEqualTo(grades);
    }
    assertThat(folder.read("course.json")).isEqualTo(course);

    Files.delete(root.resolve("course.json"));
    folder.grade(0, "--out results");
    assertThat(tables(root.resolve("results"))).isEqualTo(grades);
  }

  @Test
  void gradesStayAfterOtherEditsAndAfterTheStatedAdditions() throws IOException {
    folder.write("course.json", course.replace("11-30", "12-01"));
    folder.grade(0, "--out results");
    assertThat(tables(root.resolve("results"))).isEqualTo(grades);

    folder.write(
        "course.json",
        course
            .replace("B26", "B26 B30")
            .replace("M0", "M0 M20")
            .replace("1}]", "1}, {id: B27, points: 0}]"));
    assertThat(folder.grade(0, "--out results")).doesNotContain("B27");
    assertThat(tables(root.resolve("results"))).isEqualTo(grades);
  }

  @Test
  void newSettingAffectsOnlyItsTestAndListingATestSeparatesIt() throws IOException {
    folder.write("course.json", course.replace("B25", "B24 B25"));
    folder.grade(0, "--out results");
    assertThat(folder.read("results/labs/A/grades.csv")).contains("B27").doesNotContain("B24");

    folder.write("course.json", course.replace("1}]", "1}, {id: B27}]"));
    folder.grade(0, "--out results");
    assertThat(folder.scores("results/labs/A")).isEqualTo("ada 40, bob 30");
  }

  @Test
  void regradingUsesTheSettingsOfTheFolderButANewFolderDoesNot() throws IOException {
    folder.handIn("in", "cy");

    folder.table("cy.csv", "submission,name,submitted|cy,cy,@10-28");
    folder.grade(0, "--in in --out results --lab A --roster cy.csv");
    for (int time = 0; time < 2; time++) {
      folder.grade(0, "--in in --out new --roster cy.csv");
      assertThat(folder.read("new/labs/A/grades.csv")).contains("B30");
    }

    assertThat(folder.scores("results/labs/A")).isEqualTo("ada 35, bob 25, cy 35");
  }

  @Test
  void folderWhosePointsExceedTheLimitOnAttestedTestsOpens() throws IOException {
    Folders.delete(root.resolve("results"));
    Files.delete(root.resolve("course.json"));
    folder.unpack(RELEASE + "attested.zip");
    Map<String, String> before = tables(root.resolve("results"));

    assertThat(folder.grade(0, "--out results --rubric course.json")).contains("attested");

    assertThat(tables(root.resolve("results"))).isEqualTo(before);
  }

  @Test
  void errorInTheCourseFileNamesItsOwnLine() throws IOException {
    folder.write("course.json", course.replace("\"seeds\": 1", "\"seeds\": 0"));

    assertThat(folder.grade(2, "--out results")).contains(root.resolve("course.json") + ":6:");
  }

  @ParameterizedTest
  @ValueSource(strings = {"part", "results"})
  void mergeGivesTheSameGradesAndWritesNothingToItsPart(String part) throws IOException {
    Map<String, String> before = files(root.resolve(part));

    folder.grade(0, "--merge " + part + " --out merged --compare " + part);
    folder.grade(0, "--out merged");

    assertThat(tables(root.resolve("merged"))).isEqualTo(grades);
    assertThat(files(root.resolve(part))).isEqualTo(before);
  }

  @Test
  void copyWithoutHiddenFilesKeepsItsGrades() throws IOException {
    for (String file : files(root.resolve("results")).keySet()) {
      if (("/" + file).contains("/.")) {
        Files.delete(root.resolve("results").resolve(file));
      }
    }

    folder.grade(0, "--out results");

    assertThat(tables(root.resolve("results"))).isEqualTo(grades);
  }

  /** After a kill or a failed write, the folder has its assumptions and some converted files. */
  @Test
  void nextCommandFinishesAnInterruptedMigration() throws IOException {
    Path results = root.resolve("results");
    Map<String, String> old = files(results);
    try (FolderMigration migration = new FolderMigration(root, "today", (_, _) -> {})) {
      migration.migrate(new ResultFolder(results));
    }
    Map<String, String> converted = files(results);
    String begun = converted.get(".folder.json").replace("\"version\":3", "\"version\":0");
    List<String> changed =
        old.keySet().stream().filter(file -> !old.get(file).equals(converted.get(file))).toList();
    assertThat(changed).contains(".rubric-course.json", "labs/A/.rubric-A.json", ".people.json");

    for (int written = 0; written <= changed.size(); written++) {
      Folders.delete(results);
      Map<String, String> state = new TreeMap<>(old);
      state.put(".folder.json", begun);
      changed.subList(0, written).forEach(file -> state.put(file, converted.get(file)));
      for (Map.Entry<String, String> file : state.entrySet()) {
        Files.createDirectories(results.resolve(file.getKey()).getParent());
        Files.writeString(
            results.resolve(file.getKey()), file.getValue(), StandardCharsets.ISO_8859_1);
      }

      folder.grade(0, "--out results");

      assertThat(tables(results)).isEqualTo(grades);
    }
  }

  /** The kill follows the first or a later write, but wherever it lands, the grades must stay. */
  @ParameterizedTest
  @ValueSource(strings = {".folder.json", "labs/A/.folder.json"})
  void nextCommandFinishesAfterAKill(String written) throws Exception {
    Path results = root.resolve("results");
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                Converter.class.getName(),
                root.toString())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    try {
      while (!Files.exists(results.resolve(written))) {
        assertThat(process.waitFor(100, TimeUnit.MICROSECONDS)).isFalse();
      }
    } finally {
      process.destroyForcibly().waitFor();
    }

    folder.grade(0, "--out results");

    assertThat(tables(results)).isEqualTo(grades);
  }

  /** Converts a project's folder, and then waits until its input is closed. */
  public static final class Converter {
    private Converter() {}

    public static void main(String[] args) throws IOException {
      Path project = Path.of(args[0]);
      try (FolderMigration migration = new FolderMigration(project, "today", (_, _) -> {})) {
        migration.migrate(new ResultFolder(project.resolve("results")));
      }
      var unused = System.in.readAllBytes();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"--out part", "--merge part --out new", "--out results --compare part"})
  void folderOfANewerVersionIsRejectedUnchanged(String command) throws IOException {
    folder.write("part/.folder.json", "{\"version\": 99, \"assumed\": 0}");
    Map<String, String> before = files(root.resolve("part"));

    assertThat(folder.grade(2, command)).contains("version 99");

    assertThat(files(root.resolve("part"))).isEqualTo(before);
  }

  @Test
  void generatedTermsKeepTheirGradesAndUploads() throws IOException {
    Path terms = root.resolve("terms");
    new GradingFolder(terms).unpack(RELEASE + "terms.zip");
    new GradingFolder(terms).unpack(RELEASE + "out-of-order.zip");
    List<Path> folders = Folders.files(terms, 1).stream().filter(Files::isDirectory).toList();
    assertThat(folders).hasSizeGreaterThan(10);

    for (Path term : folders) {
      Map<String, String> before = tables(term.resolve("results"));
      Lab lab = new Lab(term, new VerdictWorkers());

      assertThat(lab.run("grade", "--out", "results")).as(lab::err).isLessThan(2);

      assertThat(tables(term.resolve("results"))).as(term.toString()).isEqualTo(before);
    }
  }

  /** Ada's extension had no lab, Bob had a free day, and team7 an extension for part A. */
  @Test
  void datesThatWaitedForFilesAreGivenAgainWithThem() throws IOException {
    Folders.delete(root.resolve("results"));
    Files.delete(root.resolve("course.json"));
    folder.unpack(RELEASE + "waiting.zip");
    folder.handIn("in", "ada", "bob", "team7");
    folder.table(
        "times.csv",
        "submission,email,submitted|ada,ada@example.edu,@10-31|bob,bob@example.edu,@10-31|team7,cy@example.edu,@10-31");
    String command = "--lab A --in in --roster times.csv --out results";

    assertThat(folder.grade(2, command)).contains("waiting-dates.csv");

    Files.move(root.resolve("results/waiting-dates.csv"), root.resolve("waiting.csv"));
    folder.grade(0, command + " --roster waiting.csv");
    assertThat(folder.scores("results/labs/A")).isEqualTo("Ada Ash 15, Bob Birch 13.5, Cy Cole 15");
  }

  @Test
  void datesThatWaitedForFilesComeAlongInAMerge() throws IOException {
    Folders.delete(root.resolve("results"));
    Files.delete(root.resolve("course.json"));
    folder.unpack(RELEASE + "waiting.zip");
    folder.handIn("in", "ada");
    folder.table("times.csv", "submission,email,submitted|ada,ada@example.edu,@10-31");
    folder.grade(0, "--in in --roster times.csv --out r");

    folder.grade(0, "--merge results --lab A --out r");

    assertThat(folder.read("r/waiting-dates.csv")).contains("ada@example.edu", "team7");
  }

  /** The grades and uploads. */
  private static Map<String, String> tables(Path results) throws IOException {
    Map<String, String> tables = files(results);
    tables.keySet().removeIf(name -> !name.matches("(labs/\\w+/)?(grades|moodle|canvas).*\\.csv"));
    // Totals and uploads without rows are no longer uploaded.
    tables
        .entrySet()
        .removeIf(table ->
            table.getKey().matches(".*(moodle|canvas).*")
                && ((!table.getKey().contains("/") && Files.isDirectory(results.resolve("labs")))
                    || table
                        .getValue()
                        .lines()
                        .skip(1)
                        .allMatch(row -> row.contains("Points Possible"))));
    // The column "earned" of a lab's table has since come under the limit for unsafe solutions.
    tables.replaceAll((_, table) ->
        table.contains(",score,earned,")
            ? table.replaceAll("(?m)(,graded,[^,]*,)\\d+", "$1")
            : table);
    assertThat(tables).isNotEmpty();
    return tables;
  }

  private static Map<String, String> files(Path top) throws IOException {
    Map<String, String> contents = new TreeMap<>();
    try (Stream<Path> paths = Files.walk(top)) {
      for (Path file : paths.filter(Files::isRegularFile).toList()) {
        String name = top.relativize(file).toString().replace('\\', '/');
        contents.put(name, Files.readString(file, StandardCharsets.ISO_8859_1));
      }
    }
    return contents;
  }
}
