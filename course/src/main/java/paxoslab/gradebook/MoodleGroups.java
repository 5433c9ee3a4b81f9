package paxoslab.gradebook;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import paxoslab.course.RosterColumn;
import paxoslab.course.Student;
import paxoslab.course.StudentDetails;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.people.GroupIndex;
import paxoslab.course.people.RosterEntry;
import paxoslab.course.people.SubmissionIndex.LabSubmission;
import paxoslab.course.people.Worksheet;

/**
 * Decides whom the number in a feedback file's name addresses in one Moodle assignment.
 *
 * <p>In a group assignment, Moodle reads it as a group's id, and gives the file to that group's
 * present members. Older Moodle versions read a participant's number. The two ranges overlap, so
 * the download decides: it has {@code Red_12} or {@code Red-Ada Ash_13}. No other file has a
 * group's id.
 *
 * @param addressesGroups true if a participant's number could be taken for a group's id
 * @param groups the groups whose id is known, and whose members are all authors of their submission
 */
public record MoodleGroups(boolean addressesGroups, List<Group> groups) {
  static final MoodleGroups NONE = new MoodleGroups(/* addressesGroups= */ false, List.of());

  private static final Pattern NUMBERED = Pattern.compile("(.+)_(\\d+)");

  /** A name and number in a download, with the {@link Student#person} numbers behind it. */
  public record Group(String name, String id, Set<Integer> members) {}

  /** Compares a lab's newest worksheet with its downloads. */
  public static MoodleGroups of(String lab, Worksheet sheet, CoursePeople people) {
    List<Group> folders = numberedFolders(people.submissions().inLab(lab), people);
    GroupIndex<RosterEntry> rows = new GroupIndex<>(sheet.peopleWithGroups(), RosterEntry::groups);
    boolean hasGroupFolder = false;
    List<Group> groups = new ArrayList<>();
    for (Group folder : folders) {
      Set<String> candidates = rows.groupsOfFolder(folder.name());
      hasGroupFolder |= !candidates.isEmpty();
      // A group that was deleted and made again has two ids, and the worksheet doesn't say which is
      // current.
      boolean hasOneId =
          folders.stream()
                  .filter(other -> other.name().equals(folder.name()))
                  .map(Group::id)
                  .distinct()
                  .count()
              <= candidates.size();
      for (String group : candidates) {
        Set<Integer> members = new HashSet<>();
        rows.members(group).forEach(row -> members.add(people.findPerson(row.student())));
        if (hasOneId && folder.members().containsAll(members)) {
          groups.add(new Group(group, folder.id(), members));
        }
      }
    }
    boolean hasGroupColumn = RosterColumn.GROUP.indexIn(sheet.table().header()) >= 0;
    return new MoodleGroups(
        hasGroupFolder || (hasGroupColumn && !hasParticipantFolder(folders, sheet.people())),
        groups.stream().distinct().toList());
  }

  /** Only the worksheet says who is in a group now, so without it no group can be addressed. */
  public static MoodleGroups withoutWorksheet(
      String lab, List<Student> students, CoursePeople people) {
    List<Group> folders = numberedFolders(people.submissions().inLab(lab), people);
    boolean hasTeams = folders.stream().anyMatch(folder -> folder.members().size() > 1);
    return new MoodleGroups(hasTeams && !hasParticipantFolder(folders, students), List.of());
  }

  private static List<Group> numberedFolders(List<LabSubmission> submissions, CoursePeople people) {
    List<Group> folders = new ArrayList<>();
    for (LabSubmission submission : submissions) {
      Matcher name = NUMBERED.matcher(submission.name());
      if (name.matches()) {
        folders.add(
            new Group(
                name.group(1),
                name.group(2),
                people.submissions().authorPeople(submission.lab(), submission.name())));
      }
    }
    return folders;
  }

  private static boolean hasParticipantFolder(
      List<Group> folders, List<? extends StudentDetails> students) {
    return students.stream()
        .anyMatch(student -> folders.stream().anyMatch(folder -> isNamedAfter(folder, student)));
  }

  private static boolean isNamedAfter(Group folder, StudentDetails student) {
    return folder.id().equals(student.idNumber())
        && RosterColumn.normalize(folder.name()).endsWith(RosterColumn.normalize(student.name()));
  }
}
