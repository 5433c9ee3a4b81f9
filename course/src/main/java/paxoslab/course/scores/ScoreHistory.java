package paxoslab.course.scores;

import java.io.IOException;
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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.course.CourseZone;
import paxoslab.course.CsvTable;
import paxoslab.course.DateColumn;
import paxoslab.course.RosterTable;
import paxoslab.course.RosterTable.Row;
import paxoslab.course.Student;
import paxoslab.course.results.JsonRecord;
import paxoslab.course.results.ResultFolder;
import paxoslab.util.files.WholeFile;

/**
 * Keeps {@code history.csv}, an audit log of a results folder. Whenever grades are exported, it
 * appends a row for each score that is new, changed or gone, with the time, the user and the
 * reason.
 *
 * <p>To find and explain the changes, it compares the grades with the scores that the previous
 * export saved in {@code .scores.json}. A score is the text of its table cell, so it is empty while
 * the grade is on hold.
 *
 * @param results the folder with the file
 * @param previousScores the previously exported scores
 */
public record ScoreHistory(ResultFolder results, List<WrittenScore> previousScores) {
  private static final String HISTORY_FILE = "history.csv";
  private static final List<String> COLUMNS =
      List.of("time", "by", "submission", "student", "before", "score", "why");

  /**
   * Opens a folder's history. The previous scores come from {@code .scores.json}, or else from the
   * history, or else from {@code grades.csv}. Call it before exporting the grades again, which
   * overwrites that table.
   */
  public static ScoreHistory open(ResultFolder results) throws IOException {
    Optional<WrittenScore[]> last =
        lastScores(results).read(scores -> Stream.of(scores).allMatch(WrittenScore::isComplete));
    if (last.isPresent() && last.get().length > 0) {
      return new ScoreHistory(results, List.of(last.get()));
    }
    Path history = results.fileToRead(HISTORY_FILE);
    return new ScoreHistory(
        results,
        isHistory(history)
            ? readScores(history, "student")
            : readScores(results.fileToRead("grades.csv"), "name"));
  }

  private static JsonRecord<WrittenScore[]> lastScores(ResultFolder results) {
    return new JsonRecord<>(results, ".scores.json", WrittenScore[].class);
  }

  /**
   * True if the file has a history's columns. A checksum wouldn't work, because the staff may
   * annotate the file.
   */
  private static boolean isHistory(Path file) throws IOException {
    return hasScores(file, "student");
  }

  private static boolean hasScores(Path file, String nameColumn) throws IOException {
    List<String> columns = List.of("submission", nameColumn, "score");
    return Files.isRegularFile(file)
        && Files.size(file) > 0
        && RosterTable.read(file, columns::contains).header().containsAll(columns);
  }

  /** The last score of each student in a table. */
  private static List<WrittenScore> readScores(Path file, String nameColumn) throws IOException {
    if (!hasScores(file, nameColumn)) {
      return List.of();
    }
    RosterTable table = RosterTable.read(file, COLUMNS::contains);
    Map<List<String>, WrittenScore> scores = new LinkedHashMap<>();
    for (Row row : table.rows()) {
      String submission = table.cell(row, "submission");
      String name = table.cell(row, nameColumn);
      scores.put(
          List.of(submission, name),
          WrittenScore.of(submission, name, table.cell(row, "score"), table.cell(row, "points")));
    }
    return List.copyOf(scores.values());
  }

  /** False if a result's grade was open, or has never been exported while others were. */
  public boolean wasFinal(String result) {
    return previousScores.isEmpty()
        || previousScores.stream()
            .anyMatch(score -> score.submission().equals(result) && !score.isOnHold());
  }

  /**
   * Appends a row for each score that is new, changed or gone, and saves the scores for the next
   * comparison.
   *
   * @return the changes to previously exported scores
   */
  public List<ScoreChange> append(
      List<Grade> grades, List<Student> wholeClass, OffsetDateTime now, String user)
      throws IOException {
    Path file = results.root().resolve(HISTORY_FILE);
    String time =
        now.truncatedTo(ChronoUnit.SECONDS).format(DateTimeFormatter.ISO_OFFSET_DATE_TIME);
    Set<String> logged =
        readScores(file, "student").stream()
            .map(WrittenScore::studentName)
            .collect(Collectors.toSet());
    NewRows rows =
        new NewRows(new CsvTable(), new ArrayList<>(), time, user, sharedNames(wholeClass), logged);
    boolean hasHistory = isHistory(file);
    if (!hasHistory) {
      if (Files.exists(file)) {
        results.userFiles().setAside(file);
      }
      rows.table.row(COLUMNS);
    }
    List<WrittenScore> toSave = new ArrayList<>();
    Set<WrittenScore> matched = new HashSet<>();
    Map<String, List<Grade>> teams = grades.stream().collect(Collectors.groupingBy(Grade::name));
    Map<String, List<WrittenScore>> lastBySubmission =
        previousScores.stream().collect(Collectors.groupingBy(WrittenScore::submission));
    for (Grade grade : grades) {
      WrittenScore current = WrittenScore.of(grade);
      toSave.add(current);
      Optional<WrittenScore> previous =
          previousScore(grade, lastBySubmission.getOrDefault(grade.name(), List.of()), teams);
      previous.ifPresent(matched::add);
      logScore(current, previous.orElse(null), rows);
    }
    for (WrittenScore previous : previousScores) {
      if (!matched.contains(previous)) {
        // Remember the score, because the staff may have moved the result out only temporarily.
        toSave.add(previous.markedGone());
        logRemoval(previous, rows);
      }
    }
    byte[] bytes = hasHistory ? rows.table.bytes() : rows.table.bytesForExcel();
    Files.write(file, bytes, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    lastScores(results).write(toSave.toArray(WrittenScore[]::new));
    return rows.changes;
  }

  private static Set<String> sharedNames(List<Student> students) {
    Map<String, Set<Integer>> peopleByName =
        students.stream()
            .collect(
                Collectors.groupingBy(
                    Student::name, Collectors.mapping(Student::person, Collectors.toSet())));
    peopleByName.values().removeIf(people -> people.size() == 1);
    return peopleByName.keySet();
  }

  /**
   * The rows that one export appends.
   *
   * @param changes those that change a previously exported score
   * @param loggedNames the students who have an earlier row
   */
  private record NewRows(
      CsvTable table,
      List<ScoreChange> changes,
      String time,
      String user,
      Set<String> sharedNames,
      Set<String> loggedNames) {

    void addNew(WrittenScore score, String why) {
      add(score.submission(), score.shownName(sharedNames), /* before= */ "", score.score(), why);
    }

    void addChange(ScoreChange change) {
      add(change.submission(), change.student(), change.before(), change.after(), change.why());
      changes.add(change);
    }

    private void add(String submission, String student, String before, String after, String why) {
      table.row(List.of(time, user, submission, student, before, after, why));
    }
  }

  private static void logScore(
      WrittenScore current, @Nullable WrittenScore previous, NewRows rows) {
    if (previous == null || previous.isOnHold()) {
      if (!current.isOnHold()) {
        boolean wasGraded =
            previous != null && rows.loggedNames.contains(previous.shownName(rows.sharedNames));
        rows.addNew(current, wasGraded ? "no longer open" : "first grade");
      }
    } else if (!current.score().equals(previous.score())
        || current.maximumsSince(previous) != null) {
      rows.addChange(
          new ScoreChange(
              current.submission(),
              current.shownName(rows.sharedNames),
              previous.score(),
              current.score(),
              current.maximumsSince(previous),
              current.cause(previous),
              current.explainChange(previous)));
    } else if (previous.isGone()) {
      rows.addNew(current, "the result was restored");
    }
  }

  private void logRemoval(WrittenScore previous, NewRows rows) {
    if (previous.isGone() || previous.isOnHold()) {
      return;
    }
    String why =
        Files.exists(results.resultFile(previous.submission()))
            ? "the result is no longer this student's"
            : "the result is missing";
    rows.addChange(
        new ScoreChange(
            previous.submission(),
            previous.shownName(rows.sharedNames),
            previous.score(),
            /* after= */ "",
            /* maximums= */ null,
            ScoreChange.Cause.REMOVED,
            why));
  }

  /**
   * Finds a student's previous score, although their name, group or submission may have changed.
   *
   * @param scores the previous scores for the grade's submission
   * @param teams the current grades, by submission
   */
  private Optional<WrittenScore> previousScore(
      Grade grade, List<WrittenScore> scores, Map<String, List<Grade>> teams) {
    Student student = grade.student();
    Comparator<WrittenScore> likelihood =
        Comparator.comparing((WrittenScore score) -> !score.belongsToSomeoneOtherThan(student))
            .thenComparing(score -> !score.isGone());
    Optional<WrittenScore> inSameSubmission =
        scores.stream().filter(score -> score.belongsTo(student)).max(likelihood);
    if (inSameSubmission.isPresent() && !inSameSubmission.get().isGone()) {
      return inSameSubmission;
    }
    // The student may have joined or left a group, or a differently named submission may count now.
    for (WrittenScore score : previousScores) {
      if (!score.isGone()
          && Objects.equals(score.personNumber(), student.person())
          && isUnclaimed(score, teams)) {
        return Optional.of(score);
      }
    }
    if (inSameSubmission.isPresent()) {
      return inSameSubmission;
    }
    // Names get corrected, and a group's members are unknown until there is a roster. So a single
    // score that matches nobody is assumed to be this student's.
    List<WrittenScore> unclaimed =
        scores.stream().filter(score -> isUnclaimed(score, teams)).toList();
    boolean isOnlyCandidate =
        unclaimed.size() == 1
            && (scores.size() == 1 || !unclaimed.getFirst().belongsToSomeoneOtherThan(student));
    return isOnlyCandidate ? Optional.of(unclaimed.getFirst()) : Optional.empty();
  }

  /** True if a previous score matches none of its submission's current authors. */
  private static boolean isUnclaimed(WrittenScore score, Map<String, List<Grade>> teams) {
    return teams.getOrDefault(score.submission(), List.of()).stream()
        .map(Grade::student)
        .noneMatch(score::belongsTo);
  }

  /** Combines the histories of the merged folders, unless the target already has one. */
  public static void merge(ResultFolder results, List<ResultFolder> sources) throws IOException {
    Path file = results.root().resolve(HISTORY_FILE);
    if (Files.exists(file)) {
      return;
    }
    List<List<String>> rows = new ArrayList<>();
    List<WrittenScore> last = new ArrayList<>();
    for (ResultFolder source : sources) {
      Path sourceHistory = source.fileToRead(HISTORY_FILE);
      if (Files.isRegularFile(sourceHistory)) {
        RosterTable.read(sourceHistory, COLUMNS::contains)
            .rows()
            .forEach(row -> rows.add(row.cells()));
        last.addAll(open(source).previousScores);
      }
    }
    if (!rows.isEmpty()) {
      rows.sort(
          Comparator.comparing(row ->
              DateColumn.parseTime(row.get(COLUMNS.indexOf("time")), CourseZone.MACHINE_DEFAULT)
                  .orElse(Instant.MIN)));
      CsvTable table = new CsvTable().row(COLUMNS);
      rows.forEach(table::row);
      WholeFile.writeDurably(file, table.bytesForExcel());
      lastScores(results).write(last.toArray(WrittenScore[]::new));
    }
  }
}
