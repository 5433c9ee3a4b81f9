package paxoslab.course.people;

import java.util.List;
import java.util.Set;
import paxoslab.course.Student;

/**
 * Tells a lab's group submissions on Canvas from those of single students. Canvas names a group's
 * files after the group and one member's id, and its gradebook lists no groups. If the assignment
 * grades the members individually, each gets a copy under their own name, with the same number.
 */
public final class CanvasGroups {
  private final CoursePeople people;
  private final String lab;

  public CanvasGroups(CoursePeople people, String lab) {
    this.people = people;
    this.lab = lab;
  }

  /** True if the student's submission has other authors, or may have. */
  public boolean isShared(Student student) {
    return people.submissions().authorPeople(lab, student.canvasSubmission()).size() > 1
        || lacksMembers(student);
  }

  /** True if the student's files may be a group's, whose members no table has listed. */
  public boolean lacksMembers(Student student) {
    return !student.replyTo().isEmpty()
        && !student.isAnonymous()
        && !isNamedAfter(student)
        && !areListedAsTeam(people.submissions().authorMentions(lab, student.canvasSubmission()));
  }

  /** True if a table of groups or teams has named one of these authors, given as mentions. */
  public boolean areListedAsTeam(List<Integer> authors) {
    return authors.stream().anyMatch(this::listsTeam);
  }

  /**
   * The people to whom Canvas gives a grade that is imported for this student's files. Members may
   * be graded on different versions, because a deadline can be personal.
   */
  public Set<Integer> members(Student student) {
    Set<Integer> authors = people.submissions().authorPeople(lab, student.canvasSubmission());
    return authors.contains(student.person()) ? authors : Set.of();
  }

  private boolean listsTeam(int mention) {
    PersonMention author = people.mentions.get(mention);
    return author.isRow() && !(author.groups().isEmpty() && author.submission().isEmpty());
  }

  /** True if the files have the student's name. Canvas writes the same one in its gradebook. */
  public boolean isNamedAfter(Student student) {
    String nameInFile = SubmissionIndex.withoutNumber(student.canvasSubmission());
    return people.mentionsOf(student.person()).stream()
        .anyMatch(mention -> mention.isRow() && PersonName.areAlike(nameInFile, mention.name()));
  }
}
