package paxoslab.migration;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.people.LabAssignments;
import paxoslab.course.people.SavedWorksheets;
import paxoslab.course.people.Worksheet;
import paxoslab.course.results.ResultFolder;
import paxoslab.util.files.Folders;
import paxoslab.util.files.WrittenFiles;

/**
 * Up to version 2, the grader inferred which worksheet or column was a lab's, and also uploaded
 * sums of labs. This class states what a folder's last uploads show, and deletes those of sums.
 */
final class AssignmentsMigration {
  private AssignmentsMigration() {}

  /** Reads the assignments off the uploads in the labs' folders, which are by the labs' keys. */
  static LabAssignments fromUploads(
      ResultFolder top, Map<String, ResultFolder> labs, CoursePeople people) throws IOException {
    List<Worksheet> moodle =
        new SavedWorksheets(top).all().stream().filter(Worksheet::isFromMoodle).toList();
    LabAssignments assignments = new LabAssignments();
    for (Map.Entry<String, ResultFolder> lab : labs.entrySet()) {
      String key = lab.getKey();
      Path upload = lab.getValue().fileToRead("moodle.csv");
      if (key.isEmpty()) {
        moodle.stream().findFirst().ifPresent(sheet -> assignments.assign(key, sheet));
      } else if (Files.isRegularFile(upload)) {
        sourceOf(upload, key, moodle, people).ifPresent(sheet -> assignments.assign(key, sheet));
      }
      Path canvas = lab.getValue().fileToRead("canvas.csv");
      if (Files.isRegularFile(canvas)) {
        Worksheet.read(canvas).stream()
            .flatMap(sheet -> sheet.assignments().stream())
            .forEach(column -> assignments.columns().put(key, column));
      }
    }
    return assignments;
  }

  /** An upload without rows has no numbers, so its lab's submissions must show the worksheet. */
  private static Optional<Worksheet> sourceOf(
      Path upload, String lab, List<Worksheet> newestFirst, CoursePeople people)
      throws IOException {
    Set<String> ids = Worksheet.read(upload).map(Worksheet::studentIds).orElse(Set.of());
    ToLongFunction<Worksheet> submissions =
        sheet ->
            people.submissions().inMoodleAssignment(sheet.studentIds()).stream()
                .filter(submission -> submission.lab().equals(lab))
                .count();
    return newestFirst.stream()
        .filter(sheet -> !Collections.disjoint(ids, sheet.studentIds()))
        .findFirst()
        .or(() ->
            newestFirst.stream()
                .filter(sheet -> submissions.applyAsLong(sheet) > 0)
                .max(Comparator.comparingLong(submissions)));
  }

  /** Removes the uploads from a course's top folder, so that nobody uploads them again. */
  static void removeUploadsOfSums(ResultFolder top) throws IOException {
    for (Path upload :
        Folders.entries(top.root(), "{canvas,moodle,moodle-*+*}{.csv,-feedback.zip}")) {
      new WrittenFiles(top.root(), upload.getFileName().toString(), top.userFiles())
          .keepOnly(List.of());
      if (Files.exists(upload)) {
        top.userFiles().setAside(upload);
      }
    }
  }
}
