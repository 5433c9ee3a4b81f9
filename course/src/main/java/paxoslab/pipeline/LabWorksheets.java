package paxoslab.pipeline;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.people.LabAssignments;
import paxoslab.course.people.Worksheet;
import paxoslab.course.people.Worksheet.Platform;

/**
 * The platforms' tables that get one lab's grades.
 *
 * @param sheets at most one for each platform, with the lab's column selected
 * @param ofOtherLabs the newest table of each platform that the course uses, but that has no
 *     worksheet or column for this lab
 */
public record LabWorksheets(List<Worksheet> sheets, List<Worksheet> ofOtherLabs) {
  /** Selects among the saved tables, which are newest first. */
  static LabWorksheets select(CourseLab lab, List<Worksheet> saved, LabAssignments assignments) {
    List<Worksheet> sheets = new ArrayList<>();
    List<Worksheet> ofOtherLabs = new ArrayList<>();
    for (Platform platform : Platform.values()) {
      List<Worksheet> tables =
          saved.stream().filter(sheet -> sheet.platform() == platform).toList();
      Optional<Worksheet> own =
          switch (platform) {
            case MOODLE -> newestOf(assignments.worksheetsOf(lab.key()), tables);
            case CANVAS -> withColumn(lab, tables, assignments);
          };
      own.ifPresentOrElse(
          sheet -> sheets.add(lab.isGradedAlone() ? sheet : sheet.withScaling()),
          () -> tables.stream().limit(1).forEach(ofOtherLabs::add));
    }
    return new LabWorksheets(sheets, ofOtherLabs);
  }

  private static Optional<Worksheet> newestOf(List<String> digests, List<Worksheet> tables) {
    return digests.reversed().stream()
        .flatMap(digest -> tables.stream().filter(sheet -> sheet.digest().equals(digest)))
        .findFirst();
  }

  private static Optional<Worksheet> withColumn(
      CourseLab lab, List<Worksheet> gradebooks, LabAssignments assignments) {
    List<String> names = new ArrayList<>(lab.columnNames());
    Optional.ofNullable(assignments.columns().get(lab.key())).ifPresent(names::add);
    return gradebooks.stream().flatMap(sheet -> sheet.withColumnNamed(names).stream()).findFirst();
  }

  /** The people whom one of the tables excuses. */
  Set<Integer> excusedPeople(CoursePeople people) {
    return sheets.stream()
        .flatMap(sheet -> sheet.excusedStudents().stream())
        .map(people::findPerson)
        .collect(Collectors.toSet());
  }

  /** Lists a gradebook's columns, and says how to make one of them a lab's. */
  public static String describeMissingColumn(CourseLab lab, Worksheet gradebook) {
    List<String> columns = gradebook.assignments();
    String remedy =
        lab.rubric().stages().isEmpty()
            ? "write its column as \"assignment\" into the entry of %s in course.json"
                .formatted(lab.name())
            : "give a column that name in Canvas, and export it again";
    return "the gradebook has no single column \"%s\"; %s. The columns are: %s"
        .formatted(
            lab.columnNames().getFirst(),
            remedy,
            columns.isEmpty() ? "none" : String.join(", ", columns));
  }
}
