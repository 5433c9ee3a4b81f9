package paxoslab.course.scores;

import java.io.IOException;
import java.nio.file.Path;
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
  public record Before(List<GradeResult> results, List<WrittenScore> written) {
    /**
     * Reads a folder.
     *
     * @throws CourseException if it has no results
     */
    public static Before in(Path folder) throws IOException {
      ResultFolder results = new ResultFolder(folder);
      List<GradeResult> all = results.all();
      if (all.isEmpty()) {
        throw new CourseException(folder + ": there are no results to compare with");
      }
      return new Before(all, ScoreHistory.of(results, null).last());
    }

    private Optional<WrittenScore> of(Grade grade) {
      List<WrittenScore> its =
          written.stream().filter(score -> score.submission().equals(grade.name())).toList();
      return its.stream()
          .filter(score -> score.isOf(grade.student()))
          .findFirst()
          .or(() -> its.size() == 1 ? Optional.of(its.get(0)) : Optional.empty());
    }
  }

  /** The scores that differ, by submission. Group members with the same change share one entry. */
  public static List<ScoreComparison> between(Before before, List<Grade> now) {
    Map<String, GradeResult> old =
        before.results.stream().collect(Collectors.toMap(GradeResult::submission, r -> r));
    Set<String> names = new TreeSet<>(old.keySet());
    now.forEach(grade -> names.add(grade.name()));
    List<ScoreComparison> changes = new ArrayList<>();
    for (String name : names) {
      GradeResult had = old.get(name);
      List<Grade> its = now.stream().filter(grade -> grade.name().equals(name)).toList();
      if (had != null && its.isEmpty()) {
        changes.add(new ScoreComparison(name, String.valueOf(had.earned()), null, List.of()));
      }
      its.stream()
          .flatMap(grade -> change(had, before, grade).stream())
          .distinct()
          .forEach(changes::add);
    }
    return changes;
  }

  private static Optional<ScoreComparison> change(
      @Nullable GradeResult had, Before before, Grade grade) {
    if (had == null) {
      return Optional.of(new ScoreComparison(grade.name(), null, score(grade), List.of()));
    }
    List<String> lessons = changed(had, grade.result());
    WrittenScore written = before.of(grade).orElse(null);
    String first;
    String last;
    if (written == null) {
      first = String.valueOf(had.earned());
      last = String.valueOf(grade.result().earned());
    } else {
      first = written.score().isEmpty() ? OPEN : written.score();
      last = score(grade);
    }
    if (lessons.isEmpty() && first.equals(last)) {
      return Optional.empty();
    }
    List<String> why =
        lessons.isEmpty() && written != null
            ? List.of(WrittenScore.of(grade).why(written))
            : lessons;
    return Optional.of(new ScoreComparison(grade.name(), first, last, why));
  }

  private static String score(Grade grade) {
    return grade.isFinal() ? grade.scoreText() : OPEN;
  }

  private static List<String> changed(GradeResult before, GradeResult after) {
    Map<String, Integer> old = earned(before);
    Map<String, Integer> now = earned(after);
    Set<String> labels = new TreeSet<>(old.keySet());
    labels.addAll(now.keySet());
    return labels.stream()
        .filter(label -> !Objects.equals(old.getOrDefault(label, 0), now.getOrDefault(label, 0)))
        .map(l -> "%s %d → %d".formatted(l, old.getOrDefault(l, 0), now.getOrDefault(l, 0)))
        .toList();
  }

  private static Map<String, Integer> earned(GradeResult result) {
    return result.parts().stream().collect(Collectors.toMap(PartResult::label, PartResult::earned));
  }
}
