package paxoslab.cli.term;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.term.TermDownload.Delivered;
import paxoslab.cli.term.TermDownload.Line;
import paxoslab.cli.term.TermDownload.Sheet;
import paxoslab.cli.term.TermDownload.Upload;

/** A results folder, what it was given, and the grades that are expected in it. */
final class ModelledResults {
  /** The score of a student without a row. An open score is empty. */
  static final String NONE = "none";

  final TermFiles term;
  final Path folder;
  final GradeModel model;
  final UnchangedGrades unchanged = new UnchangedGrades();
  final int labCount;

  /** True if the course has several labs, and each download comes with {@code --lab}. */
  final boolean namesLabs;

  /** The downloads that belong into this folder, oldest first. */
  final List<TermDownload> downloads = new ArrayList<>();

  final Set<TermDownload> given = new LinkedHashSet<>();

  /** The table that was given last, by assignment. */
  final Map<Integer, Sheet> sheets = new HashMap<>();

  /** The labs whose pages must show their points. */
  final Set<Integer> publishedLabs = new HashSet<>();

  /** The stage that {@code --after} has named; null until then. */
  @Nullable ModelledResults earlierStage;

  /** False while a version may lack its result. */
  boolean isSettled;

  ModelledResults(TermFiles term, String name, List<Instant> deadlines, boolean namesLabs) {
    this.term = term;
    this.namesLabs = namesLabs;
    folder = term.root.resolve(name);
    model = new GradeModel(term, deadlines, namesLabs);
    labCount = deadlines.size();
  }

  boolean isLabCertain() {
    return namesLabs || labCount == 1;
  }

  int labOf(TermDownload download) {
    return labCount == 1 ? 0 : download.assignment();
  }

  /** A lab's folder in these results, or in a part for them. */
  Path labFolder(Path top, int lab) {
    return labCount == 1 ? top : top.resolve("labs").resolve(TermFiles.LABS.get(lab));
  }

  void add(TermDownload download) {
    given.add(download);
    sheets.put(download.assignment(), download.sheet());
    (namesLabs ? download.ownSubmissions() : download.submissions())
        .forEach(submission -> add(submission, download));
  }

  void add(Delivered submission, TermDownload download) {
    model.handIn(submission, download);
    UnchangedGrades.Promise promise = namesLabs ? UnchangedGrades.Promise.NAMED_LAB : null;
    if (labCount == 1 && !term.hasTimes) {
      promise = UnchangedGrades.Promise.GIVEN_LAST;
    }
    bringFiles(submission.upload(), promise);
    for (Line member : submission.members()) {
      if (member.extension() != null) {
        labsOf(submission.upload())
            .forEach(lab -> unchanged.bring(member.who(), lab, member.extension()));
      }
    }
  }

  void bringFiles(Upload upload, UnchangedGrades.@Nullable Promise promise) {
    for (int lab : labsOf(upload)) {
      upload.authors().forEach(student -> unchanged.bringFiles(student, lab, upload, promise));
    }
  }

  private Set<Integer> labsOf(Upload upload) {
    return namesLabs ? Set.of(upload.assignment()) : upload.points().keySet();
  }

  String expected(int student, int lab) {
    return model.grade(student, lab).map(String::valueOf).orElse(NONE);
  }

  String score(int student, int lab) throws IOException {
    return row(folder, student, lab).map(row -> row.get("score")).orElse(NONE);
  }

  /** True if {@code sum.csv} adds up the tables of both stages, or wasn't asked for. */
  boolean hasCurrentSum(int student) throws IOException {
    if (earlierStage == null) {
      return true;
    }
    int sum = number(score(student, 0)) + number(earlierStage.score(student, 0));
    List<Integer> sums =
        rows(folder.resolve("sum.csv"), student).stream()
            .map(row -> number(row.get(row.size() - 1)))
            .toList();
    return sums.equals(List.of(sum)) || (sum == 0 && sums.isEmpty());
  }

  static int number(String score) {
    return score.isEmpty() || score.equals(NONE) ? 0 : Integer.parseInt(score);
  }

  Optional<CSVRecord> row(Path top, int student, int lab) throws IOException {
    List<CSVRecord> rows =
        new ArrayList<>(rows(labFolder(top, lab).resolve("grades.csv"), student));
    if (term.people.hasNamesake(student)) {
      rows.removeIf(
          row ->
              row.get("email").isEmpty()
                  && !term.studentsByKey.get(row.get("submission")).contains(student));
    }
    assertThat(rows).as("the rows of student %d in lab %d", student, lab).hasSizeLessThan(2);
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
