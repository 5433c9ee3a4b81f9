package paxoslab.course.versions;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import paxoslab.course.RosterColumn;
import paxoslab.course.RosterRow;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.people.RosterFile;

/**
 * Lets a table of dates name a team in any way that {@code changes.csv} accepts. It rewrites such a
 * row, so that the name isn't taken for a new student's.
 */
final class DateTableResolver {
  private final CoursePeople people;
  private final RosterFile table;
  private final TeamNames teams;
  private final Set<String> listedSubmissions = new HashSet<>();
  private final Set<Integer> unidentified;
  private final Set<String> knownTeamNames;

  DateTableResolver(CourseFacts facts, String lab, RosterFile table) {
    this.people = facts.people;
    this.table = table;
    teams = new TeamNames(facts, lab);
    table.rows().forEach(row -> listedSubmissions.add(row.student().submission()));
    unidentified = people.unidentifiedMentions();
    knownTeamNames = people.teamNames();
  }

  RosterFile resolve() {
    return table.withRows(this::resolveRow);
  }

  private RosterRow resolveRow(RosterRow row) {
    if (!row.namesOnlySubmission() && !row.hasOnlyName()) {
      return row;
    }
    String text = row.name();
    if (!people.findByNameOrId(text).isEmpty()) {
      return row;
    }
    List<SubmittedVersion> found = teams.find(text);
    if (found.isEmpty()) {
      return knownTeamNames.contains(RosterColumn.normalize(text)) ? row.forSubmission(text) : row;
    }
    String submission = found.get(0).files.name();
    boolean suppliesName = row.hasOnlyName() && unidentified.contains(found.get(0).author);
    return suppliesName || listedSubmissions.contains(submission)
        ? row
        : row.forSubmission(submission);
  }
}
