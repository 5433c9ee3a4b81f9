package paxoslab.course.versions;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.course.RosterColumn;
import paxoslab.course.RosterRow;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.people.RosterFile;
import paxoslab.course.people.SubmissionIndex;

/**
 * Finds the students who have changed groups since they submitted. Moodle's worksheet gives each
 * student the submission time of their present group.
 */
final class GroupChanges {
  private final Set<String> knownGroups = new HashSet<>();
  private final Map<RosterRow, List<String>> presentGroups = new HashMap<>();

  GroupChanges(CoursePeople people, @Nullable RosterFile roster) {
    if (roster != null && roster.isFromMoodle()) {
      people.groupNames().forEach(group -> knownGroups.add(RosterColumn.normalize(group)));
      roster.rows().forEach(row -> presentGroups.put(row.student(), row.groups()));
    }
  }

  /** True if the row's time is that of another group than the one that made this submission. */
  boolean hasOtherGroupsTime(RosterRow row, String submission) {
    List<String> present =
        presentGroups.getOrDefault(row, List.of()).stream().map(RosterColumn::normalize).toList();
    boolean hasStaffTime = row.submitted() != null && row.dateNotes().platformTime().isEmpty();
    Set<String> submitters = groupsNamedBy(submission);
    return !hasStaffTime
        && !present.isEmpty()
        && !submitters.isEmpty()
        && Collections.disjoint(present, submitters);
  }

  /** A group's submission is called {@code Red_12}, or {@code Red-Ada Ash_13} in older versions. */
  private Set<String> groupsNamedBy(String submission) {
    Set<String> groups = new HashSet<>();
    groups.add(SubmissionIndex.normalizedGroup(submission));
    for (int dash = submission.indexOf('-'); dash > 0; dash = submission.indexOf('-', dash + 1)) {
      groups.add(RosterColumn.normalize(submission.substring(0, dash)));
    }
    groups.retainAll(knownGroups);
    return groups;
  }
}
