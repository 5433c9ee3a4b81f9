package paxoslab.course.people;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import paxoslab.course.results.JsonRecord;
import paxoslab.course.results.ResultFolder;
import paxoslab.util.files.WrittenFiles;

/**
 * Remembers every grade that a results folder's uploads have had. The staff may have imported any
 * of them, so only another grade on the platform is a teacher's.
 */
public final class WrittenGrades {
  private static final Pattern UPLOAD = Pattern.compile("(canvas|moodle)\\.csv");

  /** The file's contents. A key is an assignment and a student's id. */
  private static final class Saved {
    /** The grades of the uploads, and the teachers' grades that the staff have overruled. */
    final Map<String, Set<String>> replaceable = new TreeMap<>();

    /** The teacher's grade for which a command has held the grader's. */
    final Map<String, String> reported = new TreeMap<>();
  }

  private final JsonRecord<Saved> file;
  private final Saved saved;

  /** Reads the record in a course's top folder. */
  public WrittenGrades(ResultFolder top) throws IOException {
    file = new JsonRecord<>(top, ".uploads.json", Saved.class);
    saved = file.read().orElseGet(Saved::new);
  }

  /** Adds the grades in those of the files that are uploads, unless the staff have edited them. */
  public WrittenGrades addUploads(List<Path> files) throws IOException {
    for (Path table : files) {
      if (UPLOAD.matcher(table.getFileName().toString()).matches() && !isEdited(table)) {
        Worksheet.read(table).ifPresent(this::add);
      }
    }
    return this;
  }

  private static boolean isEdited(Path table) throws IOException {
    WrittenFiles manifest =
        new WrittenFiles(Objects.requireNonNull(table.getParent()), table.getFileName().toString());
    return manifest.hasManifest() && manifest.isEdited(table);
  }

  private void add(Worksheet upload) {
    Worksheet sheet =
        upload.isFromMoodle() ? upload : upload.withGradeColumn(upload.table().header().getLast());
    sheet.grades().forEach((id, grade) -> allow(key(sheet, id), grade));
  }

  private void allow(String key, String grade) {
    saved.replaceable.computeIfAbsent(key, _ -> new TreeSet<>()).add(grade);
  }

  /**
   * Moodle's ids are unique to an assignment. A Canvas column keeps its number when it is renamed.
   */
  private static String key(Worksheet sheet, String id) {
    return (sheet.isFromMoodle()
            ? "moodle"
            : sheet.gradeColumnName().replaceFirst(".+ (\\(\\d+\\))$", "$1"))
        + " "
        + id;
  }

  /** The grades that an upload may replace. */
  public Set<String> replaceable(Worksheet sheet, String id) {
    Set<String> grades = new HashSet<>(saved.replaceable.getOrDefault(key(sheet, id), Set.of()));
    // A table that wasn't made from Canvas's export has no number in its column.
    grades.addAll(
        saved.replaceable.getOrDefault(
            CanvasLayout.title(sheet.gradeColumnName()) + " " + id, Set.of()));
    return grades;
  }

  /**
   * Records a teacher's grade. Returns true if it may be replaced, because an earlier command has
   * reported it, and the staff have now confirmed their own.
   */
  public boolean overrule(Worksheet sheet, String id, String grade, boolean isConfirmed) {
    boolean isOverruled = grade.equals(saved.reported.put(key(sheet, id), grade)) && isConfirmed;
    if (isOverruled) {
      allow(key(sheet, id), grade);
    }
    return isOverruled;
  }

  /** The file's contents by its path; empty if there is nothing to remember. */
  public Map<Path, byte[]> contents() {
    return saved.replaceable.isEmpty() && saved.reported.isEmpty()
        ? Map.of()
        : Map.of(file.path(), file.bytes(saved));
  }

  public void save() throws IOException {
    if (!contents().isEmpty()) {
      file.write(saved);
    }
  }
}
