package paxoslab.cli.grade;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import paxoslab.cli.common.Surroundings;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.scores.ScoreChange;
import paxoslab.course.scores.ScoreChange.Cause;
import paxoslab.course.versions.SubmissionId;
import paxoslab.pipeline.CourseLab;
import paxoslab.pipeline.LabGrades;
import paxoslab.report.Shell;
import paxoslab.util.LineWrap;

/** Collects the grades that a command lowered or removed, and prints them at the end. */
final class LoweredGrades {
  private final Surroundings surroundings;
  private final List<String> lines = new ArrayList<>();

  /** The option {@code --out} for the suggested commands. */
  private final String outOption;

  LoweredGrades(Surroundings surroundings, ResultFolder results) {
    this.surroundings = surroundings;
    outOption = "--out " + shellArgument(results.root());
  }

  private String shellArgument(Path folder) {
    return Shell.ofProcess().path(surroundings.named(folder));
  }

  /**
   * Records a lab's lowered scores, grouped by their remedy; {@code delivered} has this command's
   * submissions.
   */
  void addLosses(LabGrades grades, Set<SubmissionId> delivered) {
    Map<String, List<String>> lossesByRemedy = new LinkedHashMap<>();
    for (ScoreChange change : grades.scoreChanges()) {
      if (change.isLoss()) {
        lossesByRemedy
            .computeIfAbsent(remedy(change, grades, delivered), remedy -> new ArrayList<>())
            .add(line(grades.lab().key(), change));
      }
    }
    lossesByRemedy.forEach(
        (remedy, lossLines) -> {
          lossLines.forEach(line -> lines.addAll(LineWrap.wrap(line, LineWrap.WIDTH)));
          lines.add("    " + remedy);
        });
  }

  private static String line(String lab, ScoreChange change) {
    String after =
        switch (change.cause()) {
          case OPEN -> "open";
          case REMOVED -> "none";
          default -> change.afterText();
        };
    return PrintableNames.sanitize(
        "  %s%s: %s \u2192 %s (%s)"
            .formatted(
                change.student(),
                lab.isEmpty() ? "" : ", " + lab,
                change.beforeText(),
                after,
                change.why()));
  }

  /**
   * Tells the staff what to do if a loss is wrong. It offers "To undo" only if merging a backup
   * restores the grade.
   */
  private String remedy(ScoreChange change, LabGrades grades, Set<SubmissionId> delivered) {
    if (change.cause() == Cause.VERSION && delivered.isEmpty()) {
      return "If that is wrong, correct the dates, or grade the right files again.";
    }
    boolean isFromFiles = change.cause() == Cause.VERSION || change.cause() == Cause.REGRADED;
    if (!grades.backups().isEmpty() && isFromFiles) {
      return undoAdvice(grades);
    }

    Path changes = grades.lab().results().root().resolve(ResultFolder.CHANGES);
    return switch (change.cause()) {
      case VERSION, REGRADED -> "If that is wrong, grade the earlier files with --regrade.";
      case RUBRIC -> "If that is wrong, restore the rubric, and run this command again.";
      case DATES -> "If a date is wrong, correct the roster or the rubric, and grade again.";
      case BY_HAND ->
          "If that is wrong, correct %s, and run%n    ./lab grade %s"
              .formatted(surroundings.named(changes), outOption);
      case OPEN -> "The list of open grades has the remedy.";
      case REMOVED -> "If that is wrong, grade their files with a roster that names them.";
    };
  }

  String undoAdvice(LabGrades grades) {
    List<String> folders =
        grades.backups().stream().map(backup -> shellArgument(backup.root())).toList();
    return "To undo: ./lab grade --merge " + String.join(" ", folders) + " " + outOption;
  }

  /**
   * Records the labs that were removed from the course or now weigh less.
   *
   * @param oldWeights the last run's weight, if any, of each lab that has results
   */
  void addLoweredWeights(Map<String, Optional<Integer>> oldWeights, List<CourseLab> labs) {
    int linesBefore = lines.size();
    oldWeights.forEach(
        (lab, oldWeight) -> {
          Optional<Integer> newWeight =
              labs.stream()
                  .filter(candidate -> candidate.name().equals(lab))
                  .map(CourseLab::weight)
                  .findFirst();
          if (newWeight.isEmpty()) {
            lines.add("  all grades of %s (the course no longer has this lab)".formatted(lab));
          } else if (oldWeight.isPresent() && newWeight.get() < oldWeight.get()) {
            lines.add(
                "  all grades of %s (weight %d \u2192 %d)"
                    .formatted(lab, oldWeight.get(), newWeight.get()));
          }
        });
    if (lines.size() > linesBefore) {
      lines.add("    If that is wrong, restore \"labs\" in the course's file, and grade again.");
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
