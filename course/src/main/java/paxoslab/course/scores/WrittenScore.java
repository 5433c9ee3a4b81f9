package paxoslab.course.scores;

import com.google.gson.JsonParseException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.course.Student;
import paxoslab.course.people.PersonName;
import paxoslab.course.results.ResultInputs;
import paxoslab.course.scores.ScoreChange.Cause;
import paxoslab.report.ResultsFile;
import paxoslab.report.ScoredBug;

/**
 * A score as last exported, with everything that affects it, so that the next run can explain a
 * change.
 *
 * @param person the student's name, email, {@code id}, {@code sisId} and {@code login}
 * @param score empty while the grade is on hold
 * @param earned the points before late penalties and manual changes
 * @param byHand the manual changes, each as its points, a space and the reason
 * @param who the person's number in {@link paxoslab.course.people.CoursePeople}; null in a file
 *     from an earlier version
 * @param basis null if only the score is known, from an earlier version's table
 * @param isGone true once a command has reported that the result is missing
 */
record WrittenScore(
    String submission,
    List<String> person,
    String score,
    int earned,
    int daysLate,
    List<String> byHand,
    @Nullable Integer who,
    @Nullable ResultInputs basis,
    boolean isGone) {
  static WrittenScore of(Grade grade) {
    Student is = grade.student();
    return new WrittenScore(
        grade.name(),
        List.of(is.name(), is.email(), is.id(), is.sisId(), is.login()),
        grade.isFinal() ? grade.scoreText() : "",
        grade.result().earned(),
        grade.daysLate(),
        grade.changes().stream().map(c -> c.signed() + " " + c.reason()).toList(),
        is.person(),
        grade.result().basis(),
        false);
  }

  /** A score from a table that has no further details. */
  static WrittenScore of(String submission, String name, String score) {
    return new WrittenScore(
        submission, List.of(name, "", "", "", ""), score, 0, 0, List.of(), null, null, false);
  }

  WrittenScore gone() {
    return new WrittenScore(submission, person, score, earned, daysLate, byHand, who, basis, true);
  }

  /** The main reason why this score differs from the previous one. */
  Cause cause(WrittenScore before) {
    ResultInputs old = before.basis;
    if (score.isEmpty()) {
      return Cause.OPEN;
    } else if (basis == null || old == null) {
      return Cause.REGRADED;
    } else if (earned == before.earned && daysLate == before.daysLate) {
      return byHand.equals(before.byHand) ? Cause.DATES : Cause.BY_HAND;
    } else if (!basis.submission().equals(old.submission())) {
      return Cause.VERSION;
    }
    return earned == before.earned ? Cause.DATES : Cause.REGRADED;
  }

  /** The scores in a file that {@link #json} wrote. */
  static List<WrittenScore> read(String json) {
    WrittenScore[] all = ResultsFile.GSON.fromJson(json, WrittenScore[].class);
    if (all == null
        || Stream.of(all).anyMatch(s -> s == null || s.person == null || s.person.size() != 5)) {
      throw new JsonParseException("not a list of scores");
    }
    return List.of(all);
  }

  static byte[] json(List<WrittenScore> scores) {
    return (ResultsFile.GSON.toJson(scores) + "\n").getBytes(StandardCharsets.UTF_8);
  }

  /** True for the score of this member of a group. */
  boolean isOf(Student student) {
    return Objects.equals(who, student.person()) || PersonName.alike(person.get(0), student.name());
  }

  /** True if the score is known to belong to someone else. */
  boolean isOfAnother(Student student) {
    return who != null && who != student.person();
  }

  /** Explains why the submission was regraded, given the previous result's inputs. */
  String whyAgain(ResultInputs before) {
    if (basis == null || !basis.submission().equals(before.submission())) {
      return "another version counts";
    }
    List<String> differences = basis.differencesTo(before);
    return "graded again"
        + (differences.isEmpty() ? "" : "; before: " + String.join(", ", differences));
  }

  /** Lists the reasons why this score differs from the previous one. */
  String why(WrittenScore before) {
    ResultInputs old = before.basis;
    if (basis == null || old == null) {
      return "dates, roster or changes by hand";
    }
    List<String> reasons = new ArrayList<>();
    if (score.isEmpty()) {
      reasons.add("open until the staff have reviewed it");
    }
    // Don't mention a new result that has the same points and the same days late.
    if (earned != before.earned || cause(before) == Cause.VERSION) {
      reasons.add(whyAgain(old));
    }
    if (daysLate != before.daysLate) {
      reasons.add(ScoredBug.counted(daysLate, "day") + " late, before: " + before.daysLate);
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
    return reasons.isEmpty() ? "the late policy changed" : String.join("; ", reasons);
  }
}
