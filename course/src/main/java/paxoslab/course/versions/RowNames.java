package paxoslab.course.versions;

import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import paxoslab.course.CourseException;
import paxoslab.course.DownloadEntry;
import paxoslab.course.RosterColumn;
import paxoslab.course.Student;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.people.MistypedColumnCheck;
import paxoslab.course.people.RosterEntry;
import paxoslab.course.people.RosterFile;

/**
 * Adds the students in one command's rosters to the class list, and rejects a correction or a table
 * of dates with a name that means nobody, or several.
 */
final class RowNames {
  private final CourseFacts facts;
  private final CoursePeople people;
  private final Delivery delivery;

  /** For each table, the number of mentions before it. The people from that number on are new. */
  private final Map<RosterFile, Integer> mentionsBefore = new IdentityHashMap<>();

  RowNames(CourseFacts facts, Delivery delivery) {
    this.delivery = delivery;
    this.facts = facts;
    this.people = facts.people;
  }

  /**
   * Adds a table's students, and returns the table with each name under the column that it means.
   *
   * @param lab the lab whose submissions the names may mean; null if they are all students'
   * @param isRepeated true if the file has been given before, so that a newer class list stays
   */
  RosterFile add(
      RosterFile written, @Nullable String lab, boolean replacesClassList, boolean isRepeated) {
    if (!delivery.hasFiles() && !isRepeated) {
      MistypedColumnCheck.check(written, people);
    }
    RosterFile table = written;
    if (lab != null && !written.isFromPlatform()) {
      TeamNames teams = new TeamNames(facts, lab);
      Set<Integer> unidentified = people.unidentifiedMentions();
      Set<String> groups = people.groupNames();
      table =
          written.withRows(row -> withTeamAsSubmission(row, written, teams, unidentified, groups));
    }
    if (table.mayBePartial()) {
      table = table.withRows(people::withNameAsIdentifier);
    }
    mentionsBefore.put(table, people.mentionCount());
    if (!isRepeated || (replacesClassList && !people.hasClassList())) {
      people.updateClassList(table, replacesClassList);
    }
    return table;
  }

  private Student withTeamAsSubmission(
      Student row,
      RosterFile table,
      TeamNames teams,
      Set<Integer> unidentified,
      Set<String> groups) {
    if (!row.hasOnlyName() || !table.mayBePartial()) {
      // Such a row can change authors, so a name that is merely similar doesn't suffice.
      List<SubmittedVersion> team =
          groups.contains(row.submission()) ? teams.find(row.submission()) : List.of();
      return team.isEmpty() ? row : row.withSubmission(team.getFirst().files.name());
    }

    Set<Integer> students = people.findByNameOrId(row.name());
    List<SubmittedVersion> team = teams.find(row.name());
    if (students.isEmpty()) {
      boolean isTeam = !team.isEmpty() && !unidentified.contains(team.getFirst().author);
      return isTeam || row.name().equals(DateRecorder.STAR) ? row.withSubmission(row.name()) : row;
    }
    if (teams.findExactly(row.name()).stream()
        .anyMatch(version -> !students.contains(people.personOf(version.author)))) {
      throw new CourseException(
          "%s: %s is a student and also a team's submission; name the column login, email or submission"
              .formatted(table.file(), row.name()));
    }
    return row;
  }

  /**
   * Checks all rows of a table that came without files. Call it once the authors are corrected.
   *
   * @param unidentified the mentions that stood for nobody in particular before the table
   */
  void requireKnown(RosterFile table, String lab, Set<Integer> unidentified) {
    if (people.hasClassList() && table.givenColumns().contains(RosterColumn.SUBMISSION)) {
      for (int mention : people.addTable(table)) {
        int person = people.personOf(mention);
        if (people.identifiesPerson(mention)
            && (isNew(person, table) || unidentified.contains(person))) {
          throw unknownStudent(table, people.student(person).name());
        }
      }
    }
    requireKnown(
        table, lab, row -> row.hasDates() || people.hasClassList(), /* checksStudents= */ true);
  }

  /**
   * A download's roster may also list students who haven't submitted, so only deadlines and
   * students' free days are checked. A lost time holds the grade.
   */
  void requireKnownWithFiles(RosterFile table, String lab) {
    if (!facts.holdsOnlyForResults) {
      Set<String> names =
          delivery.students().stream().map(DownloadEntry::submission).collect(Collectors.toSet());
      requireKnown(
          table,
          lab,
          row ->
              (row.namesOnlySubmission() ? row.due() != null : row.hasLabDates())
                  && !names.contains(row.submission()),
          people.hasClassList());
    }
  }

  private void requireKnown(
      RosterFile table, String lab, Predicate<Student> isChecked, boolean checksStudents) {
    if (!table.mayBePartial()) {
      return;
    }
    TeamNames teams = new TeamNames(facts, lab);
    Set<Integer> authors = facts.lab(lab).versionsByPerson(people).keySet();
    Iterator<Integer> mentions = people.addTable(table).iterator();
    for (RosterEntry entry : table.rows()) {
      Student row = entry.student();
      if (row.namesOnlySubmission()) {
        if (row.hasDates()
            && isChecked.test(row)
            && !row.submission().equals(DateRecorder.STAR)
            && teams.find(row.submission()).isEmpty()) {
          throw new CourseException(
              "%s: %s names no submission of this lab, or several; correct it, or give the row after the download"
                  .formatted(table.file(), row.submission()));
        }
        continue;
      }
      int person = people.personOf(mentions.next());
      if (isNew(person, table)
          && !authors.contains(person)
          && checksStudents
          && isChecked.test(row)) {
        throw unknownStudent(table, row.name());
      }
    }
  }

  private boolean isNew(int person, RosterFile table) {
    return person >= mentionsBefore.getOrDefault(table, 0);
  }

  private CourseException unknownStudent(RosterFile table, String name) {
    String problem =
        people.findByNameOrId(name).size() > 1
            ? "several students are called"
            : "there is no student";
    return new CourseException(
        "%s: %s %s; write an id or address from the class list, or give a new class list first"
            .formatted(table.file(), problem, name));
  }
}
