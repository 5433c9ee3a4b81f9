package paxoslab.course.people;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import paxoslab.course.Student;

/**
 * Tells a lab's group submissions on Canvas from those of single students. Canvas names a group's
 * files after the group and one member's id, and its gradebook lists no groups. If the assignment
 * grades the members individually, each gets a copy under their own name, with the same number.
 */
public final class CanvasGroups {
  private final KnownPeople known;
  private final SubmissionIndex submissions;
  private final String lab;

  /** By person, the names that tables have for them. */
  private final Map<Integer, Set<String>> listedNames = new HashMap<>();

  CanvasGroups(KnownPeople known, SubmissionIndex submissions, String lab) {
    this.known = known;
    this.submissions = submissions;
    this.lab = lab;
    for (int mention = 0; mention < known.mentions.size(); mention++) {
      if (known.isRow(mention)) {
        listedNames
            .computeIfAbsent(known.grouping().personOf(mention), person -> new HashSet<>())
            .add(known.mentions.get(mention).name());
      }
    }
  }

  /** True if the student's submission has other authors, or may have. */
  public boolean isShared(Student student) {
    return submissions.authorPeople(lab, student.canvasSubmission()).size() > 1
        || lacksMembers(student);
  }

  /** True if the student's files may be a group's, whose members no table has listed. */
  public boolean lacksMembers(Student student) {
    return !student.replyTo().isEmpty()
        && !student.isAnonymous()
        && !isNamedAfter(student)
        && submissions.authorMentions(lab, student.canvasSubmission()).stream()
            .noneMatch(this::listsTeam);
  }

  private boolean listsTeam(int mention) {
    PersonMention author = known.mentions.get(mention);
    return author.isRow() && !(author.groups().isEmpty() && author.submission().isEmpty());
  }

  /** True if the files have the student's name. Canvas writes the same one in its gradebook. */
  public boolean isNamedAfter(Student student) {
    String nameInFile = SubmissionIndex.withoutNumber(student.canvasSubmission());
    return listedNames.getOrDefault(student.person(), Set.of()).stream()
        .anyMatch(name -> PersonName.areAlike(nameInFile, name));
  }
}
