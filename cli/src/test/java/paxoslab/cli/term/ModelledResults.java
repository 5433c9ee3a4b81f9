package paxoslab.cli.term;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.term.TermDownload.Sheet;

/** A results folder, what it was given, and the grades that are expected in it. */
final class ModelledResults {
  /** The score of a student without a row. */
  static final String NONE = "none";

  static final String OPEN = "open";
  static final String EXCUSED = "excused";

  final TermFiles term;
  final TermCourse course;
  final Path folder;
  final List<GradeModel> models = new ArrayList<>();
  final int labCount;

  /** The downloads that belong into this folder, oldest first. */
  final List<TermDownload> downloads = new ArrayList<>();

  final Set<TermDownload> given = new LinkedHashSet<>();

  /** The table that was given last, by assignment. */
  final Map<Integer, Sheet> sheets = new HashMap<>();

  /** The labs whose pages must show their points. */
  final Set<Integer> publishedLabs = new HashSet<>();

  /** The stage that {@code --after} has named; null until then. */
  @Nullable ModelledResults earlierStage;

  private final Set<String> givenSheets = new HashSet<>();
  private final int stage;
  private @Nullable Sheet lastSheet;

  /** Writes the downloads of all labs, or of one stage. */
  ModelledResults(TermFiles term, TermCourse course, int stage) throws IOException {
    this.term = term;
    this.course = course;
    this.stage = stage;
    folder = term.root.resolve(course.hasStages ? "week" + stage : "results");
    labCount = course.hasStages ? 1 : course.assignments;
    for (int lab = 0; lab < labCount; lab++) {
      int assignment = course.hasStages ? stage : lab;
      models.add(new GradeModel(course, term.platform, lab, assignment));
      downloads.addAll(term.writeAssignment(assignment, lab, labCount));
      if (course.isVisible) {
        publishedLabs.add(lab);
      }
    }
    if (labCount > 1) {
      Files.createDirectories(folder.resolve("labs"));
    }
  }

  GradeModel model(TermDownload download) {
    return models.get(labOf(download));
  }

  String labOption(TermDownload download) {
    return " --lab " + TermFiles.LABS.get(labOf(download));
  }

  int labOf(TermDownload download) {
    return labCount == 1 ? 0 : download.assignment();
  }

  /** A lab's folder in these results, or in a part for them. */
  Path labFolder(Path top, int lab) {
    return labCount == 1 ? top : top.resolve("labs").resolve(TermFiles.LABS.get(lab));
  }

  String expected(int student, int lab) {
    GradeModel model = models.get(lab);
    if (model.isExcused(student) && model.holds(student).isEmpty()) {
      return EXCUSED;
    } else if (model.upload(student).isEmpty()) {
      return NONE;
    }
    return model.holds(student).isEmpty() ? String.valueOf(model.points(student)) : OPEN;
  }

  /** A student who lacks a lab may be the author of its unclaimed files. */
  String expectedTotal(int student) {
    List<String> scores = new ArrayList<>();
    for (int lab = 0; lab < labCount; lab++) {
      String score = expected(student, lab);
      scores.add(score.equals(NONE) && !models.get(lab).unclaimed().isEmpty() ? OPEN : score);
    }
    return sum(scores);
  }

  /** An upload has no grade that its student can't see yet. */
  String expectedInUpload(int student, int lab) {
    return publishedLabs.contains(lab) ? expected(student, lab) : NONE;
  }

  /** An upload is written only if a student in the platform's table gets a grade. */
  boolean expectsUpload(int lab) {
    // Canvas has one gradebook for all labs.
    Sheet sheet = term.platform == TermPlatform.CANVAS ? lastSheet : sheets.get(lab + stage);
    return sheet != null
        && sheet.lines().stream().anyMatch(line -> isNumber(expectedInUpload(line.who(), lab)));
  }

  boolean expectsMissingUpload() {
    return (term.platform == TermPlatform.MOODLE || term.platform == TermPlatform.CANVAS)
        && IntStream.range(0, labCount)
            .anyMatch(lab -> models.get(lab).hasGrades() && !expectsUpload(lab));
  }

  /** Records that a platform's table is the newest of its assignment, unless it has come before. */
  void giveSheet(TermDownload tables, int lab) {
    if (givenSheets.add(tables.roster())) {
      lastSheet = tables.sheet();
      sheets.put(lab + stage, tables.sheet());
    }
  }

  boolean expectsHolds() {
    return models.stream()
        .anyMatch(model ->
            !model.unclaimed().isEmpty()
                || IntStream.range(0, term.people.count)
                    .anyMatch(student -> !model.holds(student).isEmpty()));
  }

  String score(int student, int lab) throws IOException {
    return row(folder, student, lab).map(ModelledResults::scoreIn).orElse(NONE);
  }

  static String scoreIn(CSVRecord row) {
    if (row.get("score").isEmpty()) {
      return OPEN;
    }
    return row.get("status").equals(EXCUSED) ? EXCUSED : row.get("score");
  }

  /** Adds up labs of equal weight. Those that are excused give their weight to the others. */
  static String sum(List<String> scores) {
    int counting = scores.size() - Collections.frequency(scores, EXCUSED);
    if (scores.contains(OPEN)) {
      return OPEN;
    } else if (counting == 0) {
      return EXCUSED;
    } else if (scores.stream().allMatch(NONE::equals)) {
      return NONE;
    }
    long sum = scores.stream().filter(ModelledResults::isNumber).mapToLong(Long::parseLong).sum();
    return BigDecimal.valueOf(sum * scores.size())
        .divide(BigDecimal.valueOf(counting), 2, RoundingMode.HALF_UP)
        .stripTrailingZeros()
        .toPlainString();
  }

  static boolean isNumber(String score) {
    return !List.of(OPEN, NONE, EXCUSED).contains(score);
  }

  Optional<CSVRecord> row(Path top, int student, int lab) throws IOException {
    List<CSVRecord> rows =
        new ArrayList<>(rows(labFolder(top, lab).resolve("grades.csv"), student));
    if (term.people.hasNamesake(student)) {
      rows.removeIf(row ->
          row.get("email").isEmpty()
              && !term.studentsByKey.get(row.get("submission")).contains(student));
    }
    // Each of two submissions in one download has a row, until the staff choose.
    if (rows.stream().anyMatch(row -> isNumber(scoreIn(row)))) {
      assertThat(rows).as("the rows of student %d in lab %d", student, lab).hasSize(1);
    }
    return rows.stream().findFirst();
  }

  /** A student's rows, and those of any namesakes if the table has no addresses. */
  List<CSVRecord> rows(Path table, int student) throws IOException {
    return read(table).stream()
        .filter(row -> term.people.matches(student, row.get("name"), row.get("email")))
        .toList();
  }

  static List<CSVRecord> read(Path table) throws IOException {
    if (!Files.exists(table)) {
      return List.of();
    }
    String text = Files.readString(table).replace("\uFEFF", "");
    try (CSVParser parser = CSVParser.parse(text, CSVFormat.DEFAULT.builder().setHeader().get())) {
      return parser.getRecords();
    }
  }
}
