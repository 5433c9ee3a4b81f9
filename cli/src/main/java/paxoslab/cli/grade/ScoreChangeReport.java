package paxoslab.cli.grade;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import paxoslab.cli.common.Surroundings;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.scores.ScoreChange;
import paxoslab.course.scores.ScoreChange.Cause;
import paxoslab.pipeline.Course;
import paxoslab.pipeline.CourseLab;
import paxoslab.pipeline.LabGrades;
import paxoslab.report.Shell;
import paxoslab.util.LineWrap;

/**
 * Collects the earlier grades that a command changed, and prints them at the end, with the commands
 * that undo it.
 */
final class ScoreChangeReport {
  private final Surroundings surroundings;
  private final Course course;
  private final List<String> raised = new ArrayList<>();
  private final List<String> lowered = new ArrayList<>();
  private final List<String> undoCommands = new ArrayList<>();

  ScoreChangeReport(Surroundings surroundings, Course course) {
    this.surroundings = surroundings;
    this.course = course;
  }

  /** Records a lab's changes. A gain is left out if a new result explains it. */
  void add(LabGrades grades, boolean hasNewResults) {
    for (ScoreChange change : grades.scoreChanges()) {
      boolean isFromNewResult =
          change.cause() == Cause.REGRADED || (change.cause() == Cause.VERSION && hasNewResults);
      if (change.isLoss()) {
        lowered.add(line(grades.lab().key(), change));
      } else if (change.isGain() && !isFromNewResult) {
        raised.add(line(grades.lab().key(), change));
      }
    }
    if (!grades.backups().isEmpty()) {
      List<String> folders = grades.backups().stream().map(this::shellArgument).toList();
      undoCommands.add(
          "./lab grade --merge %s --out %s"
              .formatted(String.join(" ", folders), shellArgument(course.results())));
    }
  }

  private String shellArgument(ResultFolder folder) {
    return Shell.ofProcess().path(surroundings.named(folder.root()));
  }

  private static String line(String lab, ScoreChange change) {
    String after =
        switch (change.cause()) {
          case OPEN -> "open";
          case REMOVED -> "none";
          default -> change.afterText();
        };
    String subject = change.student() + (lab.isEmpty() ? "" : ", " + lab);
    return "%s: %s \u2192 %s (%s)".formatted(subject, change.beforeText(), after, change.why());
  }

  /**
   * Records the labs that were removed from the course or now weigh less.
   *
   * @param oldWeights the last run's weight, if any, of each lab that has results
   */
  void addLoweredWeights(Map<String, Optional<Integer>> oldWeights) {
    Map<String, Integer> weights =
        course.labs().stream().collect(Collectors.toMap(CourseLab::name, CourseLab::weight));
    oldWeights.forEach((lab, oldWeight) -> {
      Integer weight = weights.get(lab);
      if (weight == null) {
        lowered.add("all grades of %s (the course no longer has this lab)".formatted(lab));
      } else if (weight < oldWeight.orElse(0)) {
        lowered.add(
            "all grades of %s (weight %d \u2192 %d)".formatted(lab, oldWeight.get(), weight));
      }
    });
  }

  void print() {
    printList("raised", raised);
    printList("lowered or removed", lowered);
    undoCommands.forEach(command -> surroundings.out().printf("%nTo undo: %s%n", command));
  }

  private void printList(String verb, List<String> lines) {
    PrintWriter out = surroundings.out();
    if (!lines.isEmpty()) {
      out.printf("%nThis command %s these grades (in test points):%n", verb);
    }
    for (String line : lines) {
      LineWrap.wrap("  " + PrintableNames.sanitize(line), LineWrap.WIDTH).forEach(out::println);
    }
  }
}
