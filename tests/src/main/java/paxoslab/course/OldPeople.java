package paxoslab.course;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Makes the list of people of a folder that an earlier lab wrote, from its rosters and the names of
 * its results. Nothing in the folder changes.
 */
record OldPeople(CoursePeople people) {
  private static final String ROSTER = ".roster.csv";

  /**
   * Makes it.
   *
   * @param labs the folder of each lab, in the course's order
   * @param sheets the platforms' tables that were given last
   */
  static CoursePeople in(
      ResultFolder results, Map<String, ResultFolder> labs, List<Worksheet> sheets)
      throws IOException {
    OldPeople old = new OldPeople(new CoursePeople());
    for (Map.Entry<String, ResultFolder> lab : labs.entrySet()) {
      old.add(lab.getKey(), lab.getValue());
    }
    Path last = results.root().resolve(ROSTER);
    if (!labs.containsValue(results) && Files.isRegularFile(last)) {
      old.people.list(table(last));
    }
    sheets.forEach(sheet -> old.people.list(RosterFile.of(sheet, CourseZone.HERE)));
    return old.people;
  }

  private static RosterFile table(Path roster) throws IOException {
    return RosterFile.of(
        Files.isRegularFile(roster) ? Roster.written(roster).students() : List.of());
  }

  private void add(String lab, ResultFolder results) throws IOException {
    RosterFile table = table(results.root().resolve(ROSTER));
    people.list(table);
    people.works().found(lab, results.names(), table);
  }
}
