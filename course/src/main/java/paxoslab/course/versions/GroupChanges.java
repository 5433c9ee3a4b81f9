package paxoslab.course.versions;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import paxoslab.course.Student;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.people.GroupIndex;
import paxoslab.course.people.RosterEntry;
import paxoslab.course.people.RosterFile;
import paxoslab.course.people.SubmissionIndex;

/**
 * Finds the students who have changed groups since they submitted. Moodle's worksheet gives each
 * student the submission time of their present group.
 */
final class GroupChanges {
  private final GroupIndex<String> knownGroups;
  private final GroupIndex<RosterEntry> presentMembers;
  private final Set<Student> rowsWithGroup = new HashSet<>();

  GroupChanges(CoursePeople people, RosterFile roster) {
    List<RosterEntry> rows = roster.isFromMoodle() ? roster.rows() : List.of();
    knownGroups = people.groups();
    presentMembers = new GroupIndex<>(rows, RosterEntry::groups);
    for (RosterEntry row : rows) {
      if (!row.groups().isEmpty()) {
        rowsWithGroup.add(row.student());
      }
    }
  }

  /** True if the row's time is that of another group than the one that made this submission. */
  boolean hasOtherGroupsTime(Student row, String submission) {
    boolean hasStaffTime = row.submitted() != null && row.dateNotes().platformTime().isEmpty();
    List<String> groups = groupsNamedBy(submission);
    boolean isStillMember =
        groups.stream()
            .flatMap(group -> presentMembers.find(group).stream())
            .anyMatch(member -> member.student().equals(row));
    return !hasStaffTime && rowsWithGroup.contains(row) && !groups.isEmpty() && !isStillMember;
  }

  /** Moodle calls a group's submission {@code Red_12} or {@code Red-Ada Ash_13}, by its version. */
  private List<String> groupsNamedBy(String submission) {
    List<String> names = new ArrayList<>();
    names.add(SubmissionIndex.inferEntry(submission).name());
    for (int dash = submission.indexOf('-'); dash > 0; dash = submission.indexOf('-', dash + 1)) {
      names.add(submission.substring(0, dash));
    }
    names.removeIf(name -> knownGroups.find(name).isEmpty());
    return names;
  }
}
