package paxoslab.course.versions;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.rubric.CourseRubric;

/**
 * Infers which lab a submission was meant for. A download doesn't name its lab, and a submission
 * often also contains earlier labs that it builds on and drafts of later ones.
 */
public final class IntendedLabs {
  /**
   * One lab of the course.
   *
   * @param held the submissions of this run that contain the lab
   */
  public record Lab(
      String name, CourseRubric rubric, ResultFolder results, List<InspectedSubmission> held) {

    @Nullable Instant due() {
      return rubric.due();
    }
  }

  private final List<Lab> labs;
  private final Map<String, Set<InspectedSubmission>> held = new HashMap<>();
  private final Map<String, Map<Integer, Set<String>>> results = new HashMap<>();

  /** Takes the course's labs in order, and records their results from before this run. */
  public IntendedLabs(List<Lab> labs, CoursePeople people) {
    this.labs = labs;
    for (Lab lab : labs) {
      held.put(lab.name(), Set.copyOf(lab.held));
      results.put(lab.name(), people.works().results(lab.name()));
    }
  }

  private boolean holds(Lab lab, InspectedSubmission submission) {
    return held.getOrDefault(lab.name(), Set.of()).contains(submission);
  }

  private List<Lab> before(Lab lab) {
    return labs.subList(0, position(lab));
  }

  private int position(Lab lab) {
    return labs.stream().map(Lab::name).toList().indexOf(lab.name());
  }

  private List<Lab> heldBefore(Lab lab, InspectedSubmission submission) {
    return before(lab).stream().filter(other -> holds(other, submission)).toList();
  }

  private List<Lab> heldAfter(Lab lab, InspectedSubmission submission) {
    return labs.stream().skip(position(lab) + 1L).filter(one -> holds(one, submission)).toList();
  }

  /** True if the submission contains no later lab. */
  boolean isLast(Lab lab, InspectedSubmission submission) {
    return heldAfter(lab, submission).isEmpty();
  }

  /** True if it was submitted nearer to the due date of an earlier lab that it contains. */
  boolean isDraft(Lab lab, InspectedSubmission submission, Instant time) {
    return heldBefore(lab, submission).stream()
        .anyMatch(other -> isNearer(other.due(), lab.due(), time));
  }

  /** True if each later lab that it contains is due with this one or further from its time. */
  boolean mayBeFor(Lab lab, InspectedSubmission submission, Instant time) {
    return heldAfter(lab, submission).stream()
        .allMatch(later -> isNearer(lab.due(), later.due(), time) || isDueWith(lab, later));
  }

  /** True if nothing suggests that these people submitted it for another lab. */
  boolean isOnlyFor(Lab lab, InspectedSubmission submission, Set<Integer> who, Instant time)
      throws IOException {
    if (!isLast(lab, submission) || isDraft(lab, submission, time)) {
      return false;
    }
    String file = submission.digest();
    for (Lab earlier : heldBefore(lab, submission)) {
      List<GradeResult> its = results(earlier, who);
      if (its.isEmpty() || isOfFile(its, file)) {
        return false;
      }
    }
    return true;
  }

  /**
   * True if a result comes from a submission for a lab that was due earlier.
   *
   * @param time when that submission was made; null if unknown
   */
  boolean cameWithEarlierLab(Lab lab, GradeResult result, Set<Integer> who, @Nullable Instant time)
      throws IOException {
    for (Lab earlier : before(lab)) {
      Instant due = earlier.due();
      if (!isDueWith(earlier, lab)
          && ((time != null && due != null && !time.isAfter(due))
              || isOfFile(results(earlier, who), result.basis().submission()))) {
        return true;
      }
    }
    return false;
  }

  /**
   * True if a student's own due date is an extension for another lab in the submission.
   *
   * @param isReplacing true if the student has a result for this lab from another submission
   */
  boolean extendsAnother(
      Lab lab, InspectedSubmission submission, Instant own, boolean isReplacing) {
    Instant due = lab.due();
    if (due == null) {
      return false;
    }
    boolean isShorter = own.isBefore(due);
    if (!isShorter && !isReplacing) {
      return false;
    }
    List<Lab> others = isShorter ? heldBefore(lab, submission) : heldAfter(lab, submission);
    for (Lab other : others) {
      Instant otherDue = other.due();
      if (otherDue != null && !otherDue.equals(due) && otherDue.isBefore(own)) {
        return true;
      }
    }
    return false;
  }

  /** The results that some people have in a lab. */
  List<GradeResult> results(Lab lab, Set<Integer> who) throws IOException {
    List<GradeResult> found = new ArrayList<>();
    for (int person : who) {
      Map<Integer, Set<String>> places = results.getOrDefault(lab.name(), Map.of());
      for (String place : places.getOrDefault(person, Set.of())) {
        lab.results.read(place).ifPresent(found::add);
      }
    }
    return found;
  }

  /** True if someone else's grade in the lab also depends on this result. */
  boolean isShared(Lab lab, String place, Set<Integer> who) {
    return results.getOrDefault(lab.name(), Map.of()).entrySet().stream()
        .anyMatch(one -> one.getValue().contains(place) && !who.contains(one.getKey()));
  }

  private static boolean isOfFile(List<GradeResult> some, String digest) {
    return some.stream().anyMatch(result -> result.basis().submission().equals(digest));
  }

  private static boolean isDueWith(Lab one, Lab other) {
    return one.due() != null && Objects.equals(one.due(), other.due());
  }

  /** True if a time is nearer to one due date than to another. */
  static boolean isNearer(@Nullable Instant its, @Nullable Instant others, Instant time) {
    return its != null
        && others != null
        && Duration.between(its, time).abs().compareTo(Duration.between(others, time).abs()) < 0;
  }
}
