package paxoslab.cli.grade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.commons.csv.CSVRecord;

/**
 * What a Moodle assignment does with uploads, according to {@code file/importziplib.php} and {@code
 * offline/locallib.php} in its {@code mod/assign/feedback}. Students are their participant numbers.
 */
final class MoodleModel {
  final Map<String, String> grades = new TreeMap<>();
  final Map<String, String> comments = new TreeMap<>();

  /** The members by group id. Empty for individual work, and for a version that ignores groups. */
  final Map<String, Set<String>> groups = new TreeMap<>();

  /** With "Allow updating records": an empty grade is skipped, but a comment is always replaced. */
  void importGrades(Path table) throws IOException {
    List<CSVRecord> rows = UploadedFiles.rows(table);
    List<String> header = rows.getFirst().toList();
    assertThat(header).contains("Identifier", "Grade", "Last modified (grade)");
    for (CSVRecord row : rows.subList(1, rows.size())) {
      String student = row.get(header.indexOf("Identifier")).substring("Participant ".length());
      String grade = row.get(header.indexOf("Grade"));
      if (!grade.isEmpty()) {
        grades.put(student, grade);
      }
      comments.put(student, row.get(header.indexOf("Feedback comments")));
    }
  }

  /** The text of all files that each student gets from a zip. */
  Map<String, String> deliver(Path zip) throws IOException {
    Map<String, String> pages = new TreeMap<>();
    UploadedFiles.pages(zip)
        .forEach((name, page) -> {
          String[] parts = name.split("_", 5);
          boolean isHidden = name.startsWith(".") || name.startsWith("~");
          if (!isHidden && parts[2].equals("assignfeedback") && parts[3].equals("file")) {
            Set<String> readers =
                groups.isEmpty() ? Set.of(parts[1]) : groups.getOrDefault(parts[1], Set.of());
            readers.forEach(reader -> pages.merge(reader, page, String::concat));
          }
        });
    return pages;
  }
}
