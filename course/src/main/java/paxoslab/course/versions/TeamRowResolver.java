package paxoslab.course.versions;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import paxoslab.course.RosterColumn;
import paxoslab.course.RosterRow;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.people.RosterFile;

/**
 * Lets a table without files name a team in any way that {@code changes.csv} accepts. It rewrites
 * such a row, so that the name isn't taken for a new student's.
 */
final class TeamRowResolver {
  private final CoursePeople people;
  private final RosterFile table;
  private final TeamNames teams;
  private final Set<String> listedSubmissions = new HashSet<>();
  private final Set<Integer> unidentified;
  private final Set<String> knownTeamNames;
  private final Set<String> groupNames;

  TeamRowResolver(CourseFacts facts, String lab, RosterFile table) {
    this.people = facts.people;
    this.table = table;
    teams = new TeamNames(facts, lab);
    table.rows().forEach(row -> listedSubmissions.add(row.student().submission()));
    unidentified = people.unidentifiedMentions();
    knownTeamNames = people.teamNames();
    groupNames = people.groupNames();
  }

  RosterFile resolve() {
    return table.withRows(this::resolveRow);
  }

  private RosterRow resolveRow(RosterRow row) {
    if (row.namesOnlySubmission() || row.hasOnlyName()) {
      return table.mayBePartial() ? resolveDates(row) : row;
    }
    // This row can change authors, so a name that is merely similar doesn't suffice.
    List<SubmittedVersion> found =
        groupNames.contains(row.submission()) ? teams.find(row.submission()) : List.of();
    return found.isEmpty() ? row : row.withSubmission(found.get(0).files.name());
  }

  private RosterRow resolveDates(RosterRow row) {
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
