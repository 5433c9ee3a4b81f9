package paxoslab.course.scores;

import com.google.gson.annotations.SerializedName;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.course.Student;
import paxoslab.course.people.PersonName;
import paxoslab.course.results.ResultInputs;
import paxoslab.course.scores.ScoreChange.Cause;
import paxoslab.util.Phrases;

/**
 * A score as last exported, with everything that affects it, so that the next run can explain a
 * change.
 *
 * @param person the student's name, email, {@code id}, {@code sisId} and {@code login}
 * @param score empty while the grade is on hold
 * @param earned the points before late penalties and manual changes
 * @param points the maximum; null if it is unknown
 * @param unsafeCost the points that the limit for unsafe solutions takes
 * @param byHand the manual changes, each as its points, a space and the reason
 * @param personNumber the person's number in {@link paxoslab.course.people.CoursePeople}; null if
 *     it is unknown
 * @param inputs the inputs of its grading; null if the score was read from a table, which has no
 *     details
 * @param isGone true once a command has reported that the result is missing
 */
record WrittenScore(
    String submission,
    List<String> person,
    String score,
    int earned,
    @Nullable Integer points,
    int unsafeCost,
    int daysLate,
    List<String> byHand,
    @SerializedName("who") @Nullable Integer personNumber,
    @SerializedName("basis") @Nullable ResultInputs inputs,
    boolean isGone) {
  WrittenScore {
    // A spreadsheet may have saved a decimal comma. Text that the staff typed is no score.
    score = score != null && score.matches("\\d+([.,]\\d+)?") ? score.replace(',', '.') : "";
  }

  static WrittenScore of(Grade grade) {
    Student student = grade.student();
    return new WrittenScore(
        grade.name(),
        List.of(student.name(), student.email(), student.id(), student.sisId(), student.login()),
        grade.scoreOr(""),
        grade.result().earned(),
        grade.result().points(),
        grade.safety().cost(),
        grade.daysLate(),
        grade.changes().stream()
            .map(change -> change.signedPoints() + " " + change.reason())
            .toList(),
        student.person(),
        grade.result().inputs(),
        false);
  }

  /** A score from a table that has no further details. */
  static WrittenScore of(String submission, String name, String score, String points) {
    Integer maximum = points.matches("\\d{1,9}") ? Integer.valueOf(points) : null;
    return new WrittenScore(
        submission,
        List.of(name, "", "", "", ""),
        score,
        0,
        maximum,
        0,
        0,
        List.of(),
        null,
        null,
        false);
  }

  String studentName() {
    return person.getFirst();
  }

  boolean isOnHold() {
    return score.isEmpty();
  }

  WrittenScore markedGone() {
    return new WrittenScore(
        submission,
        person,
        score,
        earned,
        points,
        unsafeCost,
        daysLate,
        byHand,
        personNumber,
        inputs,
        true);
  }

  /** Null unless the maximum is known to have changed. */
  ScoreChange.@Nullable Maximums maximumsSince(WrittenScore before) {
    return points == null || before.points == null || points.equals(before.points)
        ? null
        : new ScoreChange.Maximums(before.points, points);
  }

  /** The name, plus an identifier if several students have it. */
  String shownName(Set<String> sharedNames) {
    Student student =
        Student.undated(
            submission,
            studentName(),
            person.get(1),
            person.get(2),
            person.get(3),
            person.get(4),
            "");
    return sharedNames.contains(studentName()) ? student.distinguishingName() : studentName();
  }

  /** The main reason why this score differs from the previous one. */
  Cause cause(WrittenScore before) {
    ResultInputs oldInputs = before.inputs;
    if (isOnHold()) {
      return Cause.OPEN;
    } else if (inputs == null || oldInputs == null) {
      return Cause.REGRADED;
    }
    boolean hasNewMaximum = maximumsSince(before) != null;
    boolean hasSameTestPoints =
        !hasNewMaximum && earned == before.earned && unsafeCost == before.unsafeCost;
    if (hasSameTestPoints && daysLate == before.daysLate) {
      return byHand.equals(before.byHand) ? Cause.DATES : Cause.BY_HAND;
    } else if (!inputs.submission().equals(oldInputs.submission())) {
      return Cause.VERSION;
    } else if (hasSameTestPoints) {
      return Cause.DATES;
    }
    // With the same result, only the limit for unsafe solutions can have changed.
    boolean hasNewRubric =
        earned == before.earned
            ? inputs.equals(oldInputs)
            : !inputs.rubric().equals(oldInputs.rubric());
    return hasNewMaximum || hasNewRubric ? Cause.RUBRIC : Cause.REGRADED;
  }

  static boolean isComplete(@Nullable WrittenScore saved) {
    return saved != null && saved.person != null && saved.person.size() == 5;
  }

  /** True if the score has this student's person number or name. */
  boolean belongsTo(Student student) {
    return Objects.equals(personNumber, student.person())
        || PersonName.areAlike(studentName(), student.name());
  }

  /** True if the score is known to belong to someone else. */
  boolean belongsToSomeoneOtherThan(Student student) {
    return personNumber != null && personNumber != student.person();
  }

  /** Explains why the submission was regraded, given the previous result's inputs. */
  private static String explainRegrade(ResultInputs inputs, ResultInputs before) {
    if (!inputs.submission().equals(before.submission())) {
      return "another version counts";
    }
    List<String> differences = inputs.differencesTo(before);
    return "graded again"
        + (differences.isEmpty() ? "" : "; before: " + String.join(", ", differences));
  }

  /** Lists the reasons why this score differs from the previous one. */
  String explainChange(WrittenScore before) {
    ResultInputs oldInputs = before.inputs;
    if (inputs == null || oldInputs == null) {
      return "the earlier score has no details";
    }
    List<String> reasons = new ArrayList<>();
    if (isOnHold()) {
      reasons.add("open until the staff have reviewed it");
    }
    // Don't mention a new result that has the same points and the same days late.
    if (cause(before) == Cause.RUBRIC && maximumsSince(before) != null) {
      reasons.add("maximum %d, before: %d".formatted(points, before.points));
    } else if (unsafeCost != before.unsafeCost && inputs.equals(oldInputs)) {
      reasons.add("the limit for unsafe solutions changed");
    } else if (cause(before) == Cause.RUBRIC && inputs.lab().equals(oldInputs.lab())) {
      reasons.add("the rubric changed");
    } else if (earned != before.earned
        || unsafeCost != before.unsafeCost
        || cause(before) == Cause.VERSION) {
      reasons.add(explainRegrade(inputs, oldInputs));
    }
    if (daysLate != before.daysLate) {
      reasons.add(Phrases.count(daysLate, "day") + " late, before: " + before.daysLate);
    }
    List<String> added = new ArrayList<>(byHand);
    before.byHand.forEach(added::remove);
    if (!added.isEmpty()) {
      // Drop the points, which the preceding columns already show.
      added.replaceAll(change -> change.replaceFirst("^\\S+ ", ""));
      reasons.add("changed by hand: " + String.join("; ", added));
    } else if (byHand.size() < before.byHand.size()) {
      reasons.add("a change by hand was undone");
    }
    return reasons.isEmpty()
        ? "the late policy or the free days changed"
        : String.join("; ", reasons);
  }
}
