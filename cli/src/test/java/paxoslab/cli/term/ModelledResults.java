package paxoslab.cli.term;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.term.TermFiles.Download;

/** A results folder, and what the model expects in its tables and pages. */
final class ModelledResults {
  private static final Pattern POINTS_ON_PAGE = Pattern.compile("<h1>\\d+ of 1000 points");

  final Path folder;
  final GradeModel model;
  final int labCount;

  /** The downloads that belong into this folder, oldest first. */
  final List<Download> downloads = new ArrayList<>();

  /** The labs whose pages must show their points. */
  final Set<Integer> publishedLabs = new HashSet<>();

  /** The stage that {@code --after} has named; null until then. */
  @Nullable ModelledResults earlierStage;

  ModelledResults(Path folder, List<Instant> deadlines) {
    this.folder = folder;
    model = new GradeModel(deadlines);
    labCount = deadlines.size();
  }

  boolean hasTables() {
    return Files.exists(folder.resolve("grades.csv"));
  }

  int labOf(Download download) {
    return labCount == 1 ? 0 : download.assignment();
  }

  /** A lab's folder in these results, or in a part for them. */
  Path labFolder(Path top, int lab) {
    return labCount == 1 ? top : top.resolve("labs").resolve(TermFiles.LABS.get(lab));
  }

  void add(Download download) {
    download
        .uploads()
        .forEach((student, upload) -> model.handIn(upload, download.extensions().get(student)));
  }

  /** How a student's rows differ from the model. */
  List<String> differences(int student) throws IOException {
    List<String> differences = new ArrayList<>();
    int total = 0;
    for (int lab = 0; lab < labCount; lab++) {
      OptionalInt grade = model.grade(student, lab);
      total += grade.orElse(0);
      Optional<CSVRecord> row = row(labFolder(folder, lab).resolve("grades.csv"), student);
      String actual = row.map(cells -> cells.get("score")).orElse("none");
      String expected = grade.isPresent() ? String.valueOf(grade.getAsInt()) : "none";
      if (!actual.equals(expected)) {
        differences.add("lab %d has %s instead of %s".formatted(lab, actual, expected));
      }
      if (row.isPresent()) {
        checkPage(lab, row.get());
      }
    }
    if (labCount > 1 && lastNumber("grades.csv", student) != total) {
      differences.add("the total isn't " + total);
    }
    return differences;
  }

  /** True if {@code sum.csv} adds up the tables of both stages, or wasn't asked for. */
  boolean hasCurrentSum(int student) throws IOException {
    return earlierStage == null
        || lastNumber("sum.csv", student) == score(student) + earlierStage.score(student);
  }

  private int score(int student) throws IOException {
    return row(folder.resolve("grades.csv"), student)
        .map(cells -> Integer.parseInt(cells.get("score")))
        .orElse(0);
  }

  private int lastNumber(String table, int student) throws IOException {
    Optional<CSVRecord> row = row(folder.resolve(table), student);
    assertThat(row.map(cells -> cells.get("name")).orElse("no row"))
        .as("the name in " + table)
        .startsWith(TermFiles.NAMES.get(student));
    return Integer.parseInt("0" + row.get().get(row.get().size() - 1));
  }

  private void checkPage(int lab, CSVRecord row) throws IOException {
    String page =
        Files.readString(
            labFolder(folder, lab).resolve("html/students/" + row.get("submission") + ".html"));
    boolean showsPoints = POINTS_ON_PAGE.matcher(page).find();
    if (publishedLabs.isEmpty()) {
      assertThat(showsPoints).as("points on a page before --publish").isFalse();
    } else if (publishedLabs.contains(lab) && row.get("status").equals("graded")) {
      assertThat(showsPoints).as("points on a page after --publish").isTrue();
    }
  }

  static Optional<CSVRecord> row(Path table, int student) throws IOException {
    if (!Files.exists(table)) {
      return Optional.empty();
    }
    String text = Files.readString(table).replace("\uFEFF", "");
    try (CSVParser parser =
        CSVParser.parse(text, CSVFormat.DEFAULT.builder().setHeader().build())) {
      List<CSVRecord> rows =
          parser.stream().filter(row -> row.get("email").equals(TermFiles.email(student))).toList();
      assertThat(rows).as("a student's rows in " + table).hasSizeLessThan(2);
      return rows.stream().findFirst();
    }
  }
}
