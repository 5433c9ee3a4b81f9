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
 * Remembers which results each row of a {@link ChangesFile} has corrected. A row holds the grade of
 * any other result. The staff confirm it by editing it, which makes it a new row.
 */
public final class CorrectedResults {
  /** The file's contents. Rows are identified by {@link Row#key}. */
  private static final class Saved {
    /** By row, the {@link Grade#resultKey}s. */
    final Map<String, Set<String>> results = new TreeMap<>();

    /** The rows that merges have brought, also if the staff have edited or deleted them since. */
    final Set<String> merged = new TreeSet<>();

    /** See {@link Row#mayBeAmbiguous}. */
    final Set<String> mayBeAmbiguous = new TreeSet<>();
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
      boolean isUnassigned = !has(row);
      if (isUnassigned) {
        newRows.add(row.key());
      }
      for (Grade grade : grades) {
        if (!students.contains(grade.student())) {
          continue;
        }
        Set<String> results = saved.results.computeIfAbsent(row.key(), key -> new TreeSet<>());
        if (isUnassigned) {
          results.add(grade.resultKey());
        }
        if (!results.contains(grade.resultKey()) && grade.changes().contains(row.change())) {
          String detail =
              "%s: %s, now for %d of %d"
                  .formatted(
                      row.location(),
                      row.change().signedPoints(),
                      grade.result().earned(),
                      grade.result().points());
          holds
              .computeIfAbsent(grade.student(), key -> new ArrayList<>())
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

  /** Saves what is known about these rows, and forgets all others. */
  void save(List<Row> rows) throws IOException {
    List<String> keys = rows.stream().map(Row::key).toList();
    saved.results.keySet().retainAll(keys);
    saved.mayBeAmbiguous.retainAll(keys);
    if (!rows.isEmpty() || Files.exists(file.path())) {
      file.write(saved);
    }
  }
}
