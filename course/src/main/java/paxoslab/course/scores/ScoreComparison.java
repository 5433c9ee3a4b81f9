package paxoslab.course.scores;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import paxoslab.course.CourseException;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.GradeResult.PartResult;
import paxoslab.course.results.ResultFolder;

/**
 * A score that differs between two gradings, because of test points, dates or a manual change.
 *
 * @param before the old score, or null if there was none
 * @param after the new score, or null if there is none
 * @param why the test parts whose points changed, with old and new points; or else the other
 *     reasons
 */
public record ScoreComparison(
    String submission, @Nullable String before, @Nullable String after, List<String> why) {
  private static final String OPEN = "open";

  /**
   * The scores in a results folder.
   *
   * @param written the scores as last exported; empty if the folder has only results
   */
  public record Baseline(List<GradeResult> results, List<WrittenScore> written) {
    /**
     * Reads a folder.
     *
     * @throws CourseException if it has no results
     */
    public static Baseline read(ResultFolder results) throws IOException {
      List<GradeResult> all = results.readAll();
      if (all.isEmpty()) {
        throw new CourseException(results.root() + ": there are no results to compare with");
      }
      return new Baseline(all, ScoreHistory.open(results).previousScores());
    }

    private Optional<WrittenScore> scoreFor(Grade grade) {
      List<WrittenScore> scores =
          written.stream().filter(score -> score.submission().equals(grade.name())).toList();
      return scores.stream()
          .filter(score -> score.belongsTo(grade.student()))
          .findFirst()
          .or(() -> scores.size() == 1 ? Optional.of(scores.getFirst()) : Optional.empty());
    }
  }

  /** The scores that differ, by submission. Group members with the same change share one entry. */
  public static List<ScoreComparison> between(Baseline before, List<Grade> now) {
    Map<String, GradeResult> old =
        before.results.stream()
            .collect(Collectors.toMap(GradeResult::submission, result -> result));
    Set<String> names = new TreeSet<>(old.keySet());
    now.forEach(grade -> names.add(grade.name()));
    List<ScoreComparison> changes = new ArrayList<>();
    for (String name : names) {
      GradeResult oldResult = old.get(name);
      List<Grade> grades = now.stream().filter(grade -> grade.name().equals(name)).toList();
      if (oldResult != null && grades.isEmpty()) {
        changes.add(new ScoreComparison(name, String.valueOf(oldResult.earned()), null, List.of()));
      }
      grades.stream()
          .flatMap(grade -> compare(oldResult, before, grade).stream())
          .distinct()
          .forEach(changes::add);
    }
    return changes;
  }

  private static Optional<ScoreComparison> compare(
      @Nullable GradeResult oldResult, Baseline before, Grade grade) {
    if (oldResult == null) {
      return Optional.of(new ScoreComparison(grade.name(), null, grade.scoreOr(OPEN), List.of()));
    }
    List<String> changedParts = describeChangedParts(oldResult, grade.result());
    WrittenScore written = before.scoreFor(grade).orElse(null);
    String oldScore;
    String newScore;
    if (written == null) {
      oldScore = String.valueOf(oldResult.earned());
      newScore = String.valueOf(grade.result().earned());
    } else {
      oldScore = written.score().isEmpty() ? OPEN : written.score();
      newScore = grade.scoreOr(OPEN);
    }
    if (changedParts.isEmpty() && oldScore.equals(newScore)) {
      return Optional.empty();
    }
    List<String> why =
        changedParts.isEmpty() && written != null
            ? List.of(WrittenScore.of(grade).explainChange(written))
            : changedParts;
    return Optional.of(new ScoreComparison(grade.name(), oldScore, newScore, why));
  }

  private static List<String> describeChangedParts(GradeResult before, GradeResult after) {
    Map<String, Integer> old = earnedByPart(before);
    Map<String, Integer> now = earnedByPart(after);
    Set<String> labels = new TreeSet<>(old.keySet());
    labels.addAll(now.keySet());
    return labels.stream()
        .filter(label -> !Objects.equals(old.getOrDefault(label, 0), now.getOrDefault(label, 0)))
        .map(label ->
            "%s %d → %d".formatted(label, old.getOrDefault(label, 0), now.getOrDefault(label, 0)))
        .toList();
  }

  private static Map<String, Integer> earnedByPart(GradeResult result) {
    return result.parts().stream().collect(Collectors.toMap(PartResult::label, PartResult::earned));
  }
}
