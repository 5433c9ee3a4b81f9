package paxoslab.course;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import paxoslab.course.GradeResult.Status;

/**
 * The part of a grading that is about one lab of a course. A student who was graded before keeps
 * the place of that result, whatever the new submission is called. The grade stays if the new
 * version came after the due date, since many students hand in the whole project each time.
 *
 * @param submissions those to grade, by the names that their results have
 * @param students all students, each with the place of the result in this lab, if there is one
 * @param late names of submissions that came too late to replace a result
 * @param renewed names of results that a new version replaces because no date says otherwise
 */
public record LabPlan(
    List<Submission> submissions, Roster students, List<String> late, List<String> renewed) {
  /**
   * Plans a run, and keeps the places of its results in the list of works.
   *
   * @param held the submissions that hold the lab
   * @param again the names of submissions to grade whatever the date; null for all
   */
  public static LabPlan of(
      HeldLab lab,
      CourseRubric rubric,
      ResultFolder results,
      List<Submission> held,
      LabStudents students,
      @Nullable Set<String> again)
      throws IOException {
    CourseWorks works = students.people.works();
    Map<Integer, Set<String>> earlier = works.before(lab.name());
    Set<String> taken = new HashSet<>();
    held.forEach(submission -> taken.add(works.place(lab.name(), submission.name())));
    List<Submission> submissions = new ArrayList<>();
    List<String> late = new ArrayList<>();
    List<String> renewed = new ArrayList<>();
    Set<Integer> dated = new HashSet<>();
    for (Submission submission : held) {
      Set<Integer> who = works.by(lab.name(), submission.name());
      String own = works.place(lab.name(), submission.name());
      Set<String> its = new TreeSet<>();
      who.forEach(one -> its.addAll(earlier.getOrDefault(one, Set.of())));
      if (its.isEmpty() && !own.isEmpty()) {
        its.add(own);
      }
      String place = its.isEmpty() ? submission.name() : its.iterator().next();
      List<Student> members = who.stream().map(one -> students.dated(one, place, true)).toList();
      GradeResult old = results.read(place).orElse(null);
      boolean isAsked = again == null || again.contains(submission.name()) || again.contains(place);
      String digest =
          old == null || old.status() != Status.GRADED || isAsked ? null : old.solutionSha256();
      boolean isOpen = digest == null;
      boolean isSame = lab.digest(submission).equals(digest);
      boolean isMoodles = who.stream().anyMatch(students::isFromMoodle);
      // What the staff have fixed in a folder keeps its time; a new upload has another one.
      boolean keepsTime = !own.isEmpty() && (!isMoodles || Files.isDirectory(submission.path()));
      boolean isLate =
          who.stream()
              .allMatch(
                  one ->
                      isLate(
                          students.dated(one, place, true),
                          keepsTime || students.hasTime(one),
                          rubric));
      if (!isOpen && !isSame && (isLate || its.size() > 1)) {
        // Members of a new group may have worked alone before.
        late.add(submission.name());
      } else if (!isSame || isSameFile(submission, old)) {
        boolean isTaken = !place.equals(own) && !its.isEmpty() && !taken.add(place);
        String result = isTaken || its.size() > 1 ? submission.name() : place;
        works.place(lab.name(), submission.name(), result);
        submissions.add(new Submission(result, submission.path()));
        who.stream()
            .filter(
                one ->
                    !isSame
                        || (isMoodles && place.equals(submission.name()))
                        || !isLater(
                            students.dated(one, place, true), students.dated(one, place, false)))
            .forEach(dated::add);
        if (!isSame && !isOpen && members.stream().allMatch(one -> due(one, rubric) == null)) {
          renewed.add(place);
        }
        continue;
      }
      if (!its.contains(own)) {
        works.place(lab.name(), submission.name(), "");
      }
    }
    return new LabPlan(submissions, students.now(dated::contains), late, renewed);
  }

  /** Another rubric, or another lab, may ask for another result of the very same files. */
  private static boolean isSameFile(Submission submission, @Nullable GradeResult old) {
    return old != null && old.basis().submission().equals(Digests.ofSubmission(submission.path()));
  }

  private static boolean isLater(Student now, Student old) {
    return now.submitted() != null
        && old.submitted() != null
        && now.submitted().isAfter(old.submitted());
  }

  /**
   * True if a new version is late; one without a time counts as handed in now.
   *
   * @param isItsTime false if the student's time is that of an earlier submission
   */
  private static boolean isLate(Student student, boolean isItsTime, CourseRubric rubric) {
    Instant submitted =
        isItsTime && student.submitted() != null ? student.submitted() : Instant.now();
    return rubric.late().daysLate(submitted, due(student, rubric)) > 0;
  }

  private static @Nullable Instant due(Student student, CourseRubric rubric) {
    return student.dueOr(rubric.due());
  }
}
