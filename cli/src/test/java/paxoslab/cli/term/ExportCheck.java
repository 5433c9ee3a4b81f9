package paxoslab.cli.term;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVRecord;
import paxoslab.cli.term.TermDownload.Line;
import paxoslab.cli.term.TermDownload.Sheet;
import paxoslab.util.files.Folders;

/** Checks that the totals, pages and upload files agree with the labs' tables. */
final class ExportCheck {
  private static final Pattern HEADLINE = Pattern.compile("<h1>(.*) of [1-9]000 points");

  private final ModelledResults results;
  private final TermPlatform platform;

  /** Each student's score in each lab. */
  private final List<List<String>> scores;

  ExportCheck(ModelledResults results, List<List<String>> scores) {
    this.results = results;
    this.scores = scores;
    platform = results.term.platform;
  }

  void run() throws IOException {
    for (int lab = 0; lab < results.labCount; lab++) {
      checkLab(lab);
    }
    if (results.labCount > 1) {
      checkTotals();
    }
    if (platform == TermPlatform.MOODLE || platform == TermPlatform.CANVAS) {
      for (Sheet sheet : results.sheets.values()) {
        checkUploads(sheet);
      }
    }
  }

  private void checkLab(int lab) throws IOException {
    Path folder = results.labFolder(results.folder, lab);
    List<CSVRecord> rows = ModelledResults.read(folder.resolve("grades.csv"));
    assertThat(scores)
        .as("students with a row in lab " + lab)
        .filteredOn(own -> !own.get(lab).equals(ModelledResults.NONE))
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
    for (int student = 0; student < scores.size(); student++) {
      int who = student;
      List<String> cells = new ArrayList<>(scores.get(who));
      cells.replaceAll(score -> score.replace(ModelledResults.NONE, ""));
      cells.add(sum(who, allLabs()));
      Optional<CSVRecord> own =
          left.stream()
              .filter(
                  row ->
                      results.term.people.matches(who, row.get(0), row.get(1))
                          && row.toList().subList(2, row.size()).equals(cells))
              .findFirst();
      own.ifPresent(left::remove);
      if (!sum(who, allLabs()).isEmpty()) {
        assertThat(own).as("a row of student %d with %s", who, cells).isPresent();
        if (isAllPublished()) {
          checkPages(own.orElseThrow().get(0), cells);
        }
      } else if (platform == TermPlatform.REPOSITORIES
          && results.sheets.values().stream()
              .flatMap(sheet -> sheet.lines().stream())
              .anyMatch(line -> line.who() == who)) {
        assertThat(own).as("a row of student %d, who handed in nothing", who).isPresent();
      }
    }
    assertThat(left).as("nobody's rows").allMatch(row -> row.get(row.size() - 1).isEmpty());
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

  /**
   * Checks each filled table that has the sheet's students, against the labs that its path names.
   */
  private void checkUploads(Sheet sheet) throws IOException {
    boolean isMoodle = platform == TermPlatform.MOODLE;
    for (Map.Entry<Path, List<String>> upload :
        uploads(isMoodle ? "moodle" : "canvas").entrySet()) {
      Map<String, String> grades = uploadedGrades(upload.getKey(), platform);
      int maximum = 1000 * upload.getValue().size();
      for (Line line : sheet.lines()) {
        String id = platform.id(sheet.assignment(), line.who());
        String points = sum(line.who(), upload.getValue());
        if (grades.containsKey(id)) {
          // An assignment for some of the labs is scaled to its 3000 points. Others are only
          // capped.
          boolean isScaled =
              !upload
                  .getKey()
                  .equals(results.folder.resolve(isMoodle ? "moodle.csv" : "canvas.csv"));
          double expected =
              Math.min(maximum, ModelledResults.number(points)) * (isScaled ? 3000.0 / maximum : 1);
          assertThat(Double.parseDouble(grades.get(id)))
              .as("%s in %s", line, upload.getKey())
              .isBetween(
                  expected - 0.01, Math.max(expected, ModelledResults.number(points)) + 0.01);
          if (isMoodle && isAllPublished()) {
            Optional<String> shown = feedbackHeadline(upload.getKey(), id);
            // A group's page has the group's id instead, which UploadsTest checks.
            if (shown.isPresent() || !sheet.hasGroups()) {
              assertThat(shown).as("the page of %s", line).contains(points);
            }
          }
        } else if (isMoodle
            && sheet.lines().stream()
                .anyMatch(
                    other -> grades.containsKey(platform.id(sheet.assignment(), other.who())))) {
          assertThat(points).as("%s, whom %s lacks", line, upload.getKey()).isEmpty();
        }
      }
    }
    if (sheet.assignment() < results.labCount
        && (results.namesLabs || (!isMoodle && results.labCount > 1))) {
      checkOwnUpload(sheet, isMoodle ? "moodle.csv" : "canvas.csv");
    }
  }

  /** Where an assignment's lab is certain, its table must be in that lab's folder. */
  private void checkOwnUpload(Sheet sheet, String file) throws IOException {
    int lab = sheet.assignment();
    Map<String, String> grades =
        uploadedGrades(results.labFolder(results.folder, lab).resolve(file), platform);
    for (Line line : sheet.lines()) {
      boolean isAlwaysListed =
          results.term.people.isEnrolled(line.who(), 0)
              && results.term.people.isEnrolled(line.who(), 1);
      if (isAlwaysListed && !scores.get(line.who()).get(lab).equals(ModelledResults.NONE)) {
        assertThat(grades).as("the upload of lab " + lab).containsKey(platform.id(lab, line.who()));
      }
    }
  }

  private Map<Path, List<String>> uploads(String prefix) throws IOException {
    Map<Path, List<String>> uploads = new TreeMap<>();
    for (int lab = 0; lab < results.labCount; lab++) {
      uploads.put(
          results.labFolder(results.folder, lab).resolve(prefix + ".csv"),
          List.of(TermFiles.LABS.get(lab)));
    }
    uploads.put(results.folder.resolve(prefix + ".csv"), allLabs());
    try (DirectoryStream<Path> sums =
        Files.newDirectoryStream(results.folder, prefix + "-*+*.csv")) {
      sums.forEach(
          file ->
              uploads.put(
                  file,
                  List.of(
                      file.getFileName().toString().replaceAll("^\\w+-|\\.csv", "").split("\\+"))));
    }
    return uploads;
  }

  /** The grades in a filled table, by the platform's numbers. */
  static Map<String, String> uploadedGrades(Path table, TermPlatform platform) throws IOException {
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
              .filter(page -> page.toString().matches(".*_" + id + "_.*_(feedback|total)\\.html"))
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

  /** A student's sum over some labs; empty if they have no grade there. */
  private String sum(int student, List<String> labs) {
    return labs.stream()
        .map(lab -> scores.get(student).get(TermFiles.LABS.indexOf(lab)))
        .filter(score -> !score.equals(ModelledResults.NONE))
        .map(Integer::valueOf)
        .reduce(Integer::sum)
        .map(String::valueOf)
        .orElse("");
  }

  /** The points that a page shows; empty if it shows none, or doesn't exist. */
  private static String headline(Path page) throws IOException {
    Matcher headline = HEADLINE.matcher(Files.exists(page) ? Files.readString(page) : "");
    return headline.find() ? headline.group(1) : "";
  }
}
