package paxoslab.course.scores;

import com.google.gson.JsonParseException;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import paxoslab.course.CourseZone;
import paxoslab.course.CsvTable;
import paxoslab.course.DateColumn;
import paxoslab.course.RosterTable;
import paxoslab.course.RosterTable.Row;
import paxoslab.course.Student;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.ResultFolder;
import paxoslab.trace.files.WholeFile;

/**
 * Appends every exported score to {@code history.csv}, with its time, user and reason.
 *
 * @param results the folder with the file
 * @param last the previously exported scores
 * @param replaced the folder with the results that this run replaced, or null
 */
public record ScoreHistory(
    ResultFolder results, List<WrittenScore> last, @Nullable ResultFolder replaced) {
  private static final String FILE = "history.csv";
  private static final String LAST = ".scores.json";
  private static final List<String> COLUMNS =
      List.of("time", "by", "submission", "student", "before", "score", "why");

  /**
   * Opens a folder's history. Call it before exporting the grades again, because in a folder from
   * an earlier version the old export is the only record of the scores.
   */
  public static ScoreHistory of(ResultFolder results, @Nullable ResultFolder replaced)
      throws IOException {
    Path root = results.root();
    if (Files.isRegularFile(root.resolve(LAST))) {
      List<WrittenScore> last = read(results);
      if (!last.isEmpty()) {
        return new ScoreHistory(results, last, replaced);
      }
    }
    Path history = root.resolve(FILE);
    return new ScoreHistory(
        results,
        isHistory(history)
            ? scores(history, "student")
            : scores(root.resolve("grades.csv"), "name"),
        replaced);
  }

  private static List<WrittenScore> read(ResultFolder results) throws IOException {
    Path file = results.root().resolve(LAST);
    try {
      return WrittenScore.read(Files.readString(file));
    } catch (JsonParseException | CharacterCodingException e) {
      results.userFiles().addDamaged(file);
      return List.of();
    }
  }

  /** The staff may annotate the history, so its columns identify it, and not a checksum. */
  private static boolean isHistory(Path file) throws IOException {
    return Files.isRegularFile(file)
        && Files.size(file) > 0
        && RosterTable.read(file, COLUMNS::contains)
            .header()
            .containsAll(List.of("submission", "student", "score"));
  }

  /** The last score of each student in a table. */
  private static List<WrittenScore> scores(Path file, String student) throws IOException {
    List<WrittenScore> scores = new ArrayList<>();
    if (Files.isRegularFile(file) && Files.size(file) > 0) {
      List<String> columns = List.of("submission", student, "score");
      RosterTable table = RosterTable.read(file, columns::contains);
      for (Row row : table.header().containsAll(columns) ? table.rows() : List.<Row>of()) {
        List<String> cells = columns.stream().map(column -> table.cell(row, column)).toList();
        WrittenScore score = WrittenScore.of(cells.get(0), cells.get(1), cells.get(2));
        scores.removeIf(
            old ->
                old.submission().equals(score.submission()) && old.person().equals(score.person()));
        scores.add(score);
      }
    }
    return scores;
  }

  /**
   * Appends a row for each new or changed score.
   *
   * @return the changes to previously exported scores
   */
  public List<ScoreChange> add(List<Grade> grades, OffsetDateTime now, String by)
      throws IOException {
    Path file = results.root().resolve(FILE);
    CsvTable table = new CsvTable();
    boolean begun = isHistory(file);
    if (!begun) {
      if (Files.exists(file)) {
        results.userFiles().setAside(file);
      }
      table.row(COLUMNS);
    }
    String time =
        now.truncatedTo(ChronoUnit.SECONDS).format(DateTimeFormatter.ISO_OFFSET_DATE_TIME);
    List<WrittenScore> written = new ArrayList<>();
    List<ScoreChange> changes = new ArrayList<>();
    Set<WrittenScore> followed = new HashSet<>();
    Map<String, List<Grade>> teams = grades.stream().collect(Collectors.groupingBy(Grade::name));
    Map<String, List<WrittenScore>> lastBySubmission =
        last.stream().collect(Collectors.groupingBy(WrittenScore::submission));
    for (Grade grade : grades) {
      WrittenScore score = WrittenScore.of(grade);
      written.add(score);
      WrittenScore old =
          previousScore(grade, lastBySubmission.getOrDefault(grade.name(), List.of()), teams)
              .orElse(null);
      String before = old == null ? "" : old.score();
      followed.add(old);
      if (old != null && old.isGone() && score.score().equals(before) && !before.isEmpty()) {
        String name = grade.student().name();
        table.row(List.of(time, by, grade.name(), name, "", before, "the result was restored"));
      } else if (!score.score().equals(before)) {
        String why = old == null || before.isEmpty() ? "first grade" : why(score, old);
        String name = grade.student().name();
        table.row(List.of(time, by, grade.name(), name, before, score.score(), why));
        if (old != null && !before.isEmpty()) {
          changes.add(
              new ScoreChange(grade.name(), name, before, score.score(), score.cause(old), why));
        }
      }
    }
    for (WrittenScore old : last) {
      if (followed.contains(old)) {
        continue;
      }
      // Remember the score, because the staff may have moved the result out only temporarily.
      written.add(old.gone());
      if (!old.isGone() && !old.score().isEmpty()) {
        String name = old.person().get(0);
        String why =
            Files.exists(results.file(old.submission()))
                ? "the result is no longer this student's"
                : "the result is missing";
        table.row(List.of(time, by, old.submission(), name, old.score(), "", why));
        changes.add(
            new ScoreChange(
                old.submission(), name, old.score(), "", ScoreChange.Cause.REMOVED, why));
      }
    }
    Files.write(
        file,
        begun ? table.bytes() : table.forExcel(),
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
    WholeFile.writeSafely(results.root().resolve(LAST), WrittenScore.json(written));
    return changes;
  }

  private String why(WrittenScore score, WrittenScore before) throws IOException {
    Optional<GradeResult> old =
        before.basis() != null || replaced == null
            ? Optional.empty()
            : replaced.read(score.submission()).filter(r -> r.earned() != score.earned());
    return old.isPresent() ? score.whyAgain(old.get().basis()) : score.why(before);
  }

  /**
   * A student's previous score. Names and ids get corrected, and a group's members are unknown
   * until there is a roster, so a score that matches nobody else is assumed to be this student's.
   */
  private Optional<WrittenScore> previousScore(
      Grade grade, List<WrittenScore> scores, Map<String, List<Grade>> teams) {
    List<Student> members =
        teams.getOrDefault(grade.name(), List.of()).stream().map(Grade::student).toList();
    Comparator<WrittenScore> fit =
        Comparator.comparing((WrittenScore one) -> !one.isOfAnother(grade.student()))
            .thenComparing(one -> !one.isGone());
    Optional<WrittenScore> own = scores.stream().filter(s -> s.isOf(grade.student())).max(fit);
    if (own.isPresent() && !own.get().isGone()) {
      return own;
    }
    // The student may have joined or left a group, or a differently named submission may count now.
    Optional<WrittenScore> moved =
        last.stream()
            .filter(old -> !old.isGone() && Objects.equals(old.who(), grade.student().person()))
            .filter(
                old ->
                    teams.getOrDefault(old.submission(), List.of()).stream()
                        .map(Grade::student)
                        .noneMatch(old::isOf))
            .findFirst();
    List<WrittenScore> free =
        scores.stream().filter(score -> members.stream().noneMatch(score::isOf)).toList();
    if (moved.isPresent()) {
      return moved;
    } else if (own.isPresent()) {
      return own;
    }
    boolean isOnlyCandidate =
        free.size() == 1 && (scores.size() == 1 || !free.get(0).isOfAnother(grade.student()));
    return isOnlyCandidate ? Optional.of(free.get(0)) : Optional.empty();
  }

  /** Combines the histories of the merged folders, unless the target already has one. */
  public static void merge(ResultFolder results, List<ResultFolder> parts) throws IOException {
    Path file = results.root().resolve(FILE);
    if (Files.exists(file)) {
      return;
    }
    List<List<String>> rows = new ArrayList<>();
    List<WrittenScore> last = new ArrayList<>();
    for (ResultFolder part : parts) {
      Path theirs = part.root().resolve(FILE);
      if (Files.isRegularFile(theirs)) {
        RosterTable.read(theirs, COLUMNS::contains).rows().forEach(row -> rows.add(row.cells()));
        last.addAll(of(part, null).last);
      }
    }
    if (!rows.isEmpty()) {
      rows.sort(
          Comparator.comparing(
              row -> DateColumn.in(row.get(0), CourseZone.HERE).orElse(Instant.MIN)));
      CsvTable table = new CsvTable().row(COLUMNS);
      rows.forEach(table::row);
      WholeFile.writeSafely(file, table.forExcel());
      WholeFile.writeSafely(results.root().resolve(LAST), WrittenScore.json(last));
    }
  }
}
