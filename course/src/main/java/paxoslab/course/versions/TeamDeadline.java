package paxoslab.course.versions;

import java.time.Instant;
import java.util.List;
import paxoslab.course.DateNotes;

/**
 * A deadline from a row that names only a submission. Its authors may be unknown, or change.
 *
 * @param isNameExact true if the row came with files, among which a similar name is another team's
 * @param holders the mentions of the students who have received it as a {@link PersonalDeadline}
 */
record TeamDeadline(
    String name, boolean isNameExact, String table, Instant due, List<Integer> holders) {
  List<SubmittedVersion> versionsIn(TeamNames teams) {
    return isNameExact ? teams.findExactly(name) : teams.find(name);
  }

  PersonalDeadline forStudent(int mention) {
    return new PersonalDeadline(mention, table, due, DateNotes.NONE, null);
  }

  TeamDeadline withHolders(List<Integer> newHolders) {
    return new TeamDeadline(name, isNameExact, table, due, newHolders);
  }
}
