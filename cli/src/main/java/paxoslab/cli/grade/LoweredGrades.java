package paxoslab.cli.grade;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.common.Surroundings;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.scores.ScoreChange;
import paxoslab.course.scores.ScoreChange.Cause;

/** Collects the grades that a command lowered or removed, and prints them at the end. */
final class LoweredGrades {
  private final Surroundings surroundings;
  private final List<String> lines = new ArrayList<>();

  LoweredGrades(Surroundings surroundings) {
    this.surroundings = surroundings;
  }

  /**
   * Records the score changes that are losses.
   *
   * @param lab the lab's name in a course; empty for a single-lab results folder
   * @param replaced the folder with the replaced results, or null
   */
  void add(
      String lab, ResultFolder results, @Nullable ResultFolder replaced, List<ScoreChange> all) {
    Map<Cause, List<ScoreChange>> losses = new EnumMap<>(Cause.class);
    all.stream()
        .filter(ScoreChange::isLoss)
        .forEach(one -> losses.computeIfAbsent(one.cause(), c -> new ArrayList<>()).add(one));
    losses.forEach(
        (cause, some) -> {
          some.forEach(one -> lines.add(line(lab, one)));
          lines.add("    To undo: " + undo(cause, lab, results, replaced));
        });
  }

  private static String line(String lab, ScoreChange change) {
    String after =
        switch (change.cause()) {
          case OPEN -> "open";
          case REMOVED -> "none";
          default -> change.after();
        };
    return GradeProgress.line(
        "  %s%s: %s \u2192 %s (%s)"
            .formatted(
                change.student(),
                lab.isEmpty() ? "" : ", " + lab,
                change.before(),
                after,
                change.why()));
  }

  private String undo(
      Cause cause, String lab, ResultFolder results, @Nullable ResultFolder replaced) {
    String kept =
        replaced == null
            ? ""
            : "%n    The earlier results are in %s.".formatted(surroundings.named(replaced.root()));
    return switch (cause) {
      case VERSION ->
          "grade the earlier submission again, with its roster%s.%s"
              .formatted(lab.isEmpty() ? "" : " and --lab " + lab, kept);
      case REGRADED -> "grade again with the earlier rubric, base, secret and lab." + kept;
      case DATES -> "correct the dates in the roster or the rubric, and grade again.";
      case BY_HAND ->
          "correct %s, and grade again."
              .formatted(surroundings.named(results.root().resolve(ResultFolder.CHANGES)));
      case OPEN -> "resolve the problems above, and grade again.";
      case REMOVED -> "grade the student's submission again, with a roster that names them.";
    };
  }

  /**
   * Records the labs that were removed from the course or now weigh less.
   *
   * @param before the last run's weight, if any, of each lab that has results
   */
  void add(Map<String, Optional<Integer>> before, Map<String, Optional<Integer>> now) {
    int listed = lines.size();
    before.forEach(
        (lab, had) -> {
          Optional<Integer> has = now.getOrDefault(lab, Optional.empty());
          if (!now.containsKey(lab)) {
            lines.add("  all grades of %s (the course no longer has this lab)".formatted(lab));
          } else if (had.isPresent() && has.isPresent() && has.get() < had.get()) {
            lines.add(
                "  all grades of %s (weight %d \u2192 %d)".formatted(lab, had.get(), has.get()));
          }
        });
    if (lines.size() > listed) {
      lines.add("    To undo: restore \"labs\" in the course's file, and grade again.");
    }
  }

  void print() {
    PrintWriter out = surroundings.out();
    if (!lines.isEmpty()) {
      out.printf("%nThis command lowered or removed these grades (in test points):%n");
      lines.forEach(out::println);
    }
  }
}
