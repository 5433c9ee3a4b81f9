package paxoslab.cli.grade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVRecord;

/**
 * What Canvas does with uploads, according to its {@code lib/gradebook_importer.rb} and {@code
 * app/models/abstract_assignment.rb}. Students are their ids.
 */
final class CanvasModel {
  final List<Set<String>> groups = new ArrayList<>();
  final Map<String, String> pages = new TreeMap<>();
  final List<String> groupNames = new ArrayList<>();

  /** The numbers of each student's submitted files; empty if the test doesn't track them. */
  final Map<String, Set<String>> attachments = new TreeMap<>();

  boolean gradesIndividually;
  private final Map<String, Map<String, String>> gradesByColumn = new TreeMap<>();

  Map<String, String> grades(String column) {
    return gradesByColumn.computeIfAbsent(column, _ -> new TreeMap<>());
  }

  /** Applies each cell that differs from the current grade. An empty cell removes the grade. */
  void importGrades(Path table) throws IOException {
    List<CSVRecord> rows = UploadedFiles.rows(table);
    List<String> header = rows.getFirst().toList();
    assertThat(header).startsWith("Student", "ID").contains("Section");
    for (int column = header.indexOf("Section") + 1; column < header.size(); column++) {
      Map<String, String> grades = grades(header.get(column));
      Map<String, String> before = Map.copyOf(grades);
      for (CSVRecord row : rows.subList(1, rows.size())) {
        // Without an id, Canvas tries the name.
        String student = row.get(1).isEmpty() ? row.get(0) : row.get(1);
        String cell = row.get(column);
        if (!student.contains("Points Possible")
            && !cell.equals(before.getOrDefault(student, ""))) {
          Set<String> graded = gradesIndividually ? Set.of(student) : groupOf(student);
          graded.forEach(member -> grades.put(member, cell));
        }
      }
      grades.values().removeIf(String::isEmpty);
    }
  }

  /**
   * After a group's name, the first two numbers in a file's name are a student and a file of
   * theirs. The student's whole group gets the page.
   */
  void importFeedback(Path zip) throws IOException {
    for (Map.Entry<String, String> page : UploadedFiles.pages(zip).entrySet()) {
      String name = withoutGroup(page.getKey());
      List<String> numbers =
          Stream.of(name.split("_", -1)).filter(part -> part.matches("\\d+")).toList();
      String student = numbers.get(0);
      boolean isSubmittedFile =
          attachments.isEmpty()
              || attachments.getOrDefault(student, Set.of()).contains(numbers.get(1));
      if (isSubmittedFile && !name.startsWith("anon_")) {
        groupOf(student).forEach(member -> pages.merge(member, page.getValue(), String::concat));
      }
    }
  }

  private String withoutGroup(String file) {
    for (String group : groupNames) {
      String prefix = DownloadNames.canvasGroup(group) + "_";
      if (file.startsWith(prefix)) {
        return file.substring(prefix.length());
      }
    }
    return file;
  }

  private Set<String> groupOf(String student) {
    return groups.stream()
        .filter(group -> group.contains(student))
        .findFirst()
        .orElse(Set.of(student));
  }
}
