package paxoslab.course.scores;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import paxoslab.course.Hold;
import paxoslab.course.Student;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.results.JsonRecord;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.scores.PointChange.Row;

/**
 * Remembers which result each row of a {@link ChangesFile} has corrected for each of its students.
 * A row holds the grade of any other result. The staff confirm it by editing it, which makes it a
 * new row.
 */
public final class CorrectedResults {
  /** The file's contents. Rows are identified by {@link Row#key}. */
  private static final class Saved {
    /** By row, the {@link Grade#resultKey}s. */
    final Map<String, Set<String>> results = new TreeMap<>();

    /**
     * By row, which of its {@link #results} each student had when the row first reached them. They
     * differ if different versions count for the members of a team.
     */
    final Map<String, List<StudentResult>> studentResults = new TreeMap<>();

    /** The rows that merges have brought, also if the staff have edited or deleted them since. */
    final Set<String> merged = new TreeSet<>();

    /** See {@link Row#mayBeAmbiguous}. */
    final Set<String> mayBeAmbiguous = new TreeSet<>();
  }

  /**
   * One student's corrected result.
   *
   * @param mention identifies the student in this folder's {@link CoursePeople}
   */
  private record StudentResult(int mention, String resultKey) {
    boolean isOf(Student student, CoursePeople people) {
      // The staff may have deleted the list of people, or taken it from a backup.
      return mention < people.mentionCount() && people.personOf(mention) == student.person();
    }
  }

  private final JsonRecord<Saved> file;
  private final Saved saved;
  private final Set<String> mergedEarlier;

  /** The rows that were added or edited since the last command. */
  private final Set<String> newRows = new HashSet<>();

  CorrectedResults(ResultFolder folder) throws IOException {
    file = new JsonRecord<>(folder, ".changes.json", Saved.class);
    saved = file.read().orElseGet(Saved::new);
    mergedEarlier = Set.copyOf(saved.merged);
  }

  /** The file that lets the rows of a folder keep their likeliest reading, by its path. */
  public static Map<Path, byte[]> acceptAmbiguousRows(ResultFolder folder) throws IOException {
    CorrectedResults record = new CorrectedResults(folder);
    new ChangesFile(folder)
        .rows().stream()
            .filter(row -> record.has(row) || !Files.exists(record.file.path()))
            .forEach(row -> record.saved.mayBeAmbiguous.add(row.key()));
    return record.saved.mayBeAmbiguous.isEmpty()
        ? Map.of()
        : Map.of(record.file.path(), record.file.bytes(record.saved));
  }

  /** A row of the file, with the reading that is saved for it. */
  Row row(String student, PointChange change, String location) {
    String key = new Row(student, change, location, /* mayBeAmbiguous= */ false).key();
    return new Row(student, change, location, saved.mayBeAmbiguous.contains(key));
  }

  boolean has(Row row) {
    return saved.results.containsKey(row.key());
  }

  boolean wasMerged(Row row) {
    return mergedEarlier.contains(row.key());
  }

  void addMerged(Row row) {
    saved.merged.add(row.key());
  }

  void copy(Row row, CorrectedResults from) {
    if (from.has(row)) {
      saved.results.put(row.key(), from.saved.results.get(row.key()));
    }
    if (row.mayBeAmbiguous()) {
      saved.mayBeAmbiguous.add(row.key());
    }
  }

  /**
   * The grades after the check.
   *
   * @param confirmed the people who have a new or edited row
   */
  public record Checked(List<Grade> grades, Set<Integer> confirmed) {}

  /** Gives each new row its students' results, and holds the grades whose result has changed. */
  Checked check(List<Row> rows, List<Grade> grades, CoursePeople people, String lab) {
    List<Student> graded = grades.stream().map(Grade::student).toList();
    Map<Student, List<Hold>> holds = new HashMap<>();
    Set<Integer> confirmed = new HashSet<>();
    for (Row row : rows) {
      List<Student> students = row.students(graded, people, lab);
      List<Grade> named =
          grades.stream().filter(grade -> students.contains(grade.student())).toList();
      assignResults(row, named, people);
      for (Grade grade : named) {
        boolean isCorrected = resultsOf(grade.student(), row, people).contains(grade.resultKey());
        if (!isCorrected && grade.changes().contains(row.change())) {
          String detail =
              "%s: %s, now for %d of %d"
                  .formatted(
                      row.location(),
                      row.change().signedPoints(),
                      grade.result().earned(),
                      grade.result().points());
          holds
              .computeIfAbsent(grade.student(), _ -> new ArrayList<>())
              .add(new Hold(Hold.Reason.CHANGED_RESULT, detail));
        } else if (newRows.contains(row.key())) {
          confirmed.add(grade.student().person());
        }
      }
    }
    return new Checked(
        grades.stream()
            .map(grade -> grade.withHolds(holds.getOrDefault(grade.student(), List.of())))
            .toList(),
        confirmed);
  }

  /**
   * Gives a new row the results of the grades that it names. A student whom it reaches only later,
   * as a new partner or through a merge, must have one of those.
   */
  private void assignResults(Row row, List<Grade> named, CoursePeople people) {
    if (!has(row)) {
      newRows.add(row.key());
      for (Grade grade : named) {
        saved.results.computeIfAbsent(row.key(), _ -> new TreeSet<>()).add(grade.resultKey());
      }
    }
    Set<String> results = saved.results.getOrDefault(row.key(), Set.of());
    List<Grade> reached =
        named.stream()
            .filter(grade -> results.contains(grade.resultKey()))
            .filter(grade -> resultsOf(grade.student(), row, people).isEmpty())
            .toList();
    for (Grade grade : reached) {
      saved
          .studentResults
          .computeIfAbsent(row.key(), _ -> new ArrayList<>())
          .add(new StudentResult(grade.student().person(), grade.resultKey()));
    }
  }

  /** The results that a row has corrected for a student, who has two if both may count. */
  private List<String> resultsOf(Student student, Row row, CoursePeople people) {
    return saved.studentResults.getOrDefault(row.key(), List.of()).stream()
        .filter(result -> result.isOf(student, people))
        .map(StudentResult::resultKey)
        .toList();
  }

  /** Saves what is known about these rows, and forgets all others. */
  void save(List<Row> rows) throws IOException {
    List<String> keys = rows.stream().map(Row::key).toList();
    saved.results.keySet().retainAll(keys);
    saved.studentResults.keySet().retainAll(keys);
    saved.mayBeAmbiguous.retainAll(keys);
    if (!rows.isEmpty() || Files.exists(file.path())) {
      file.write(saved);
    }
  }
}
