package paxoslab.course.people;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import paxoslab.course.CourseZone;
import paxoslab.course.Student;
import paxoslab.course.results.ResultFolder;

/**
 * Builds the list of people for a results folder from an earlier version, using its rosters and
 * result names. It doesn't modify the folder.
 *
 * @param inDownloads the result names without their numbers, such as {@code Jane Doe} for {@code
 *     Jane Doe_12345}
 */
record PeopleMigration(CoursePeople people, Set<String> inDownloads) {
  /**
   * Builds the list.
   *
   * @param labs each lab's results folder, in course order
   * @param sheets the most recent worksheets from the learning platforms
   */
  static CoursePeople in(
      ResultFolder results, Map<String, ResultFolder> labs, List<Worksheet> sheets)
      throws IOException {
    PeopleMigration old = new PeopleMigration(new CoursePeople(), new HashSet<>());
    for (ResultFolder lab : labs.values()) {
      lab.names().stream()
          .map(PeopleMigration::asInADownload)
          .filter(Student::isFromMoodle)
          .forEach(one -> old.inDownloads.add(one.name()));
    }
    for (Map.Entry<String, ResultFolder> lab : labs.entrySet()) {
      old.add(lab.getKey(), lab.getValue(), !lab.getValue().equals(results));
    }
    List<Student> last = old.listed(roster(results).students());
    if (!labs.containsValue(results) && !last.isEmpty()) {
      old.people.list(last);
    }
    sheets.forEach(sheet -> old.people.list(RosterFile.of(sheet, CourseZone.HERE)));
    return old.people;
  }

  private static Roster roster(ResultFolder results) throws IOException {
    Path file = results.roster();
    return Files.isRegularFile(file) ? Roster.written(file) : Roster.EMPTY;
  }

  private static Student asInADownload(String result) {
    String name = result.replaceFirst("_\\d{3,}$", "");
    String number = result.substring(name.length()).replace("_", Student.UNSURE);
    return Student.of(result, name, "").withId(number);
  }

  /** Drops rows that only repeat a name from a download, often next to the student's real row. */
  private List<Student> listed(List<Student> rows) {
    return rows.stream()
        .filter(row -> !row.isUnknown() || !inDownloads.contains(row.name()))
        .toList();
  }

  /**
   * Matches each submission again by its name and number, unless the roster has better information.
   * Earlier versions assigned a submission to all namesakes and forgot students' former names.
   */
  private void add(String lab, ResultFolder results, boolean inCourse) throws IOException {
    Roster roster = roster(results);
    List<Student> handedIn = new ArrayList<>();
    Set<String> again = new HashSet<>();
    for (String result : results.names()) {
      Student named = asInADownload(result);
      List<Student> rows = listed(roster.students(result));
      boolean isAgain =
          rows.size() == 1
              ? named.isFromMoodle() && rows.get(0).number().equals(named.number())
              : rows.stream().allMatch(row -> PersonName.alike(row.name(), named.name()));
      handedIn.add(isAgain ? named : Student.of(result));
      if (isAgain) {
        again.add(result);
      }
    }
    RosterFile table =
        RosterFile.of(
            listed(roster.students()).stream()
                // A course also saved its other labs' rows here, including a student's duplicates.
                .filter(row -> !inCourse || !row.submission().isEmpty())
                .map(row -> again.contains(row.submission()) ? row.as("", row.name()) : row)
                .toList());
    people.list(table);
    people.works().handedIn(lab, handedIn, table);
    results.names().forEach(result -> people.works().place(lab, result, result));
  }
}
