package paxoslab.cli.term;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVRecord;
import paxoslab.cli.term.TermDownload.Line;
import paxoslab.cli.term.TermDownload.Sheet;
import paxoslab.util.files.Folders;

/** Checks that the totals, pages and upload files agree with the model. */
final class ExportCheck {
  private static final Pattern HEADLINE = Pattern.compile("<h1>(.*) of [1-9]0+ points");

  /** The maxima in the platforms' tables. */
  private static final int LAB_MAXIMUM = 3000;

  private static final int SINGLE_LAB_MAXIMUM = 7000;

  private final ModelledResults results;
  private final TermPlatform platform;

  ExportCheck(ModelledResults results) {
    this.results = results;
    platform = results.term.platform;
  }

  void run() throws IOException {
    for (int lab = 0; lab < results.labCount; lab++) {
      checkLab(lab);
    }
    if (results.labCount > 1) {
      checkTotals();
      assertThat(Folders.entries(results.folder, "{moodle,canvas}*"))
          .as("uploads of totals")
          .isEmpty();
    }
    if (platform == TermPlatform.MOODLE || platform == TermPlatform.CANVAS) {
      for (Sheet sheet : results.sheets.values()) {
        checkUploads(sheet);
      }
    }
  }

  /** The file {@code sum.csv} adds up both stages, whichever of them changed last. */
  void checkStageSum() throws IOException {
    for (int who = 0; results.earlierStage != null && who < results.term.people.count; who++) {
      String sum =
          ModelledResults.sum(
              List.of(results.expected(who, 0), results.earlierStage.expected(who, 0)));
      List<String> written =
          results.rows(results.folder.resolve("sum.csv"), who).stream()
              .map(row -> row.get(row.size() - 1))
              .filter(cell ->
                  cell.matches("\\d+") && !(sum.equals(ModelledResults.NONE) && cell.equals("0")))
              .toList();
      assertThat(written)
          .as(
              "the sum of student %d in %s",
              who, ModelledResults.read(results.folder.resolve("sum.csv")))
          .isEqualTo(ModelledResults.isNumber(sum) ? List.of(sum) : List.of());
    }
  }

  private void checkLab(int lab) throws IOException {
    Path folder = results.labFolder(results.folder, lab);
    List<CSVRecord> rows = new ArrayList<>(ModelledResults.read(folder.resolve("grades.csv")));
    rows.removeIf(row -> !ModelledResults.isNumber(ModelledResults.scoreIn(row)));
    assertThat(IntStream.range(0, results.term.people.count))
        .as("students with a score in lab " + lab)
        .filteredOn(student -> ModelledResults.isNumber(results.expected(student, lab)))
        .hasSameSizeAs(rows);
    for (CSVRecord row : rows) {
      Path pages = folder.resolve("html/students");
      Path ownPages = pages.resolve(row.get("submission"));
      List<String> shown = new ArrayList<>();
      for (Path page :
          Files.isDirectory(ownPages)
              ? Folders.files(ownPages)
              : List.of(pages.resolve(row.get("submission") + ".html"))) {
        shown.add(headline(page));
      }
      if (results.publishedLabs.isEmpty()) {
        assertThat(shown).as("points on a page before --publish").containsOnly("");
      } else if (results.publishedLabs.contains(lab)) {
        assertThat(shown).as("points on a page after --publish").contains(row.get("score"));
      }
    }
  }

  /** Each student has one row with their points, and no row has anybody else's. */
  private void checkTotals() throws IOException {
    List<CSVRecord> left =
        new ArrayList<>(ModelledResults.read(results.folder.resolve("grades.csv")));
    for (int student = 0; student < results.term.people.count; student++) {
      int who = student;
      String total = results.expectedTotal(who);
      List<String> cells = new ArrayList<>();
      IntStream.range(0, results.labCount).forEach(lab -> cells.add(results.expected(who, lab)));
      cells.add(total);
      cells.replaceAll(score -> score.replace(ModelledResults.NONE, ""));
      boolean hasFiles =
          results.models.stream()
              .anyMatch(model -> model.upload(who).isPresent() || model.isExcused(who));
      Optional<CSVRecord> own =
          left.stream()
              .filter(row ->
                  results.term.people.matches(who, row.get(0), row.get(1))
                      && isRowOf(who, cells, row.toList().subList(2, row.size())))
              .findFirst();
      own.ifPresent(left::remove);
      if (hasFiles) {
        assertThat(own).as("a row of student %d with %s", who, cells).isPresent();
        if (isAllPublished()
            && ModelledResults.isNumber(total)
            && !cells.contains(ModelledResults.EXCUSED)) {
          checkPages(own.orElseThrow().get(0), cells);
        }
      } else if (platform == TermPlatform.REPOSITORIES
          && results.sheets.values().stream()
              .flatMap(sheet -> sheet.lines().stream())
              .anyMatch(line -> line.who() == who)) {
        assertThat(own).as("a row of student %d, who handed in nothing", who).isPresent();
      }
    }
    assertThat(left).as("nobody's rows").allMatch(row -> !row.get(row.size() - 1).matches("\\d+"));
  }

  /** A student who has left the class list can't be among a lab's unknown authors. */
  private boolean isRowOf(int student, List<String> expected, List<String> row) {
    int labs = results.labCount;
    boolean mayBeUnlisted = !results.term.people.isAlwaysEnrolled(student);
    List<String> scores =
        IntStream.range(0, labs).mapToObj(lab -> results.expected(student, lab)).toList();
    return row.equals(expected)
        || (mayBeUnlisted
            && row.subList(0, labs).equals(expected.subList(0, labs))
            && row.get(labs).equals(ModelledResults.sum(scores)));
  }

  /** A student's folder shows exactly their points, and not a partner's. */
  private void checkPages(String name, List<String> cells) throws IOException {
    List<List<String>> shown = new ArrayList<>();
    try (Stream<Path> folders = Files.list(results.folder.resolve("html/students"))) {
      for (Path folder :
          folders.filter(path -> path.getFileName().toString().startsWith(name)).toList()) {
        List<String> headlines = new ArrayList<>();
        for (String lab : allLabs()) {
          headlines.add(headline(folder.resolve(lab + ".html")));
        }
        headlines.add(headline(folder.resolve("total.html")));
        shown.add(headlines);
      }
    }
    assertThat(shown).as("the pages of " + name).contains(cells);
  }

  private void checkUploads(Sheet sheet) throws IOException {
    boolean isMoodle = platform == TermPlatform.MOODLE;
    int lab = results.labCount == 1 ? 0 : sheet.assignment();
    Path table =
        results.labFolder(results.folder, lab).resolve(isMoodle ? "moodle.csv" : "canvas.csv");
    assertThat(Files.exists(table)).as("%s exists", table).isEqualTo(results.expectsUpload(lab));
    // With one lab, Canvas's column is the course's assignment.
    checkUpload(
        table,
        sheet,
        student -> results.expectedInUpload(student, lab),
        results.course.maximum,
        isMoodle || results.labCount > 1 ? LAB_MAXIMUM : SINGLE_LAB_MAXIMUM);
  }

  /** A table has each final grade, scaled to the platform's maximum, and no other. */
  private void checkUpload(
      Path table, Sheet sheet, IntFunction<String> scores, int maximum, double platformsMaximum)
      throws IOException {
    Map<String, String> grades = uploadedGrades(table);
    TermPeople people = results.term.people;
    for (Line line : sheet.lines()) {
      String id = platform.id(sheet.assignment(), line.who());
      String score = scores.apply(line.who());
      boolean isMoodle = platform == TermPlatform.MOODLE;
      if (!ModelledResults.isNumber(score)) {
        assertThat(grades).as("%s in %s", line, table).doesNotContainKey(id);
        if (score.equals(ModelledResults.OPEN)) {
          assertThat(feedbackHeadline(table, id)).as("the page of %s", line).isEmpty();
        }
      } else if (isMoodle
          || grades.containsKey(id)
          // Canvas has one gradebook for all labs, of which the last export counts.
          || people.isAlwaysEnrolled(line.who())) {
        assertThat(grades).as("%s in %s", line, table).containsKey(id);
        assertThat(Double.parseDouble(grades.get(id)))
            .as("%s in %s", line, table)
            .isCloseTo(
                Math.min(maximum, Integer.parseInt(score)) * platformsMaximum / maximum,
                within(0.01));
        if (isMoodle && isAllPublished()) {
          Optional<String> shown = feedbackHeadline(table, id);
          // A group's page has the group's id instead, which UploadsTest checks.
          if (shown.isPresent() || !sheet.hasGroups()) {
            assertThat(shown).as("the page of %s", line).contains(score);
          }
        }
      }
    }
  }

  /** The grades in a filled table, by the platform's numbers. */
  private Map<String, String> uploadedGrades(Path table) throws IOException {
    boolean isMoodle = platform == TermPlatform.MOODLE;
    Map<String, String> grades = new HashMap<>();
    for (CSVRecord row : ModelledResults.read(table)) {
      grades.put(
          row.get(isMoodle ? 0 : 1).replaceFirst("\\D+", ""),
          isMoodle ? row.get("Grade") : row.get(5));
    }
    assertThat(grades).as("an empty cell in %s can remove a grade", table).doesNotContainValue("");
    return grades;
  }

  private static Optional<String> feedbackHeadline(Path table, String id) throws IOException {
    Path file = Path.of(table.toString().replaceFirst("\\.csv$", "-feedback.zip"));
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    try (FileSystem zip = FileSystems.newFileSystem(file);
        Stream<Path> pages = Files.walk(zip.getPath("/"))) {
      Optional<Path> own =
          pages
              .filter(page -> page.toString().matches(".*_" + id + "_.*_feedback\\.html"))
              .findFirst();
      return own.isPresent() ? Optional.of(headline(own.get())) : Optional.empty();
    }
  }

  private boolean isAllPublished() {
    return results.publishedLabs.size() == results.labCount;
  }

  private List<String> allLabs() {
    return TermFiles.LABS.subList(0, results.labCount);
  }

  /** The points that a page shows; empty if it shows none, or doesn't exist. */
  private static String headline(Path page) throws IOException {
    Matcher headline = HEADLINE.matcher(Files.exists(page) ? Files.readString(page) : "");
    return headline.find() ? headline.group(1) : "";
  }
}
