package paxoslab.report;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import paxoslab.faults.FaultFile;
import paxoslab.faults.FaultTrial;
import paxoslab.host.CarrierPool;
import paxoslab.lab.InstalledLab;
import paxoslab.runner.FailureShortener;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonResult;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.RunOptions;
import paxoslab.runner.SeedRun;
import paxoslab.solution.Solution;
import paxoslab.store.Part;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.wire.Location;

/** Grades the seeded bugs of one part, and compares each report with the actual bug. */
final class ReportAccuracy {
  /** The first runs of these tests alone take as long as those of all others. */
  private static final Set<String> LONGEST =
      Set.of("D08", "E03", "G08", "L04", "M07", "M08", "N07", "N08", "N12", "N13");

  /** The lessons in which mistakes are counted. */
  private static final int COUNTED = 5;

  /** The events of a run that a report shortens before it names the line. */
  private static final int LONG = 2_000;

  /** Every seeded bug is detected within this many seeds of a test. */
  private static final int MAX_SEEDS = 5;

  private final List<FaultFile> faults;
  private final Map<String, String> correct;
  private final List<LessonMethod> lessons;
  private final FaultTrial trial;

  /**
   * The report on one seeded bug.
   *
   * @param omission true if the bug only removes lines
   * @param lesson the test that detects it
   * @param line describes the distance from the first reported line to the nearest changed one
   * @param mistakes the number of separate problems that the report lists
   */
  record Row(String fault, boolean omission, String lesson, String line, int mistakes) {}

  ReportAccuracy(Part part, Path root) {
    faults =
        FaultFile.all(root.resolve("reference-solution/src/faults")).stream()
            .filter(fault -> fault.part().equals(part.name()))
            .toList();
    correct = FaultTrial.student(part.sources(InstalledLab.REFERENCE, root).files());
    lessons = part.lessons();
    trial = new FaultTrial(correct, lessons);
  }

  List<FaultFile> faults() {
    return faults;
  }

  List<Row> rows() {
    return faults.parallelStream().map(this::row).toList();
  }

  private Row row(FaultFile fault) {
    Solution broken = trial.broken(fault);
    return row(
        fault, broken, fault.lesson() != null ? fault.lesson() : findDetectingTest(fault, broken));
  }

  /** The id of the first test that detects the bug with the expected rule. */
  private String findDetectingTest(FaultFile fault, Solution broken) {
    try (CarrierPool pool = new CarrierPool()) {
      LessonRunner runner = new LessonRunner(broken, pool);
      for (long seed = 1; seed <= MAX_SEEDS; seed++) {
        for (LessonMethod lesson : lessons) {
          if (seed <= lesson.seeds() && !LONGEST.contains(lesson.id())) {
            // The first run is executed twice, and differs if the peer isn't deterministic.
            SeedRun run = seed == 1 ? runner.runFirst(lesson, 1) : runner.run(lesson, seed);
            if (run.trace().findings().stream().anyMatch(f -> f.ruleId().equals(fault.rule()))) {
              return lesson.id();
            }
          }
        }
      }
    }
    return "none";
  }

  /** The row of a seeded bug, given a test that detects it. */
  Row row(FaultFile fault, String lesson) {
    return row(fault, trial.broken(fault), lesson);
  }

  private Row row(FaultFile fault, Solution broken, String lesson) {
    ChangedLines changes = ChangedLines.between(correct, fault.apply(correct));
    String where = named(broken, lesson).map(Finding::where).map(Location::toString).orElse(null);
    OptionalInt distance = changes.distance(where);
    String line;
    if (distance.isPresent()) {
      line = String.valueOf(distance.getAsInt());
    } else if (where == null) {
      line = AccuracyPage.NO_LINE;
    } else {
      line = AccuracyPage.OTHER_FILE;
    }
    return new Row(fault.name(), changes.isOmission(), lesson, line, mistakes(broken, lesson));
  }

  /** The first entry of a test's report: its violation, or else a warning. */
  private Optional<Finding> named(Solution broken, String id) {
    Finding advice = null;
    try (CarrierPool pool = new CarrierPool()) {
      LessonRunner runner = new LessonRunner(broken, pool);
      for (LessonMethod lesson :
          lessons.stream().filter(candidate -> candidate.id().equals(id)).toList()) {
        for (long seed = 1; seed <= lesson.seeds(); seed++) {
          LessonResult result = runner.run(lesson, new RunOptions(1, seed, false));
          if (!result.passed()) {
            // A short run breaks the same rule at the same line; a long one is searched less.
            boolean isLong = result.firstFailure().orElseThrow().events() > LONG;
            LessonResult reported =
                isLong ? new FailureShortener().shorten(runner, result) : result;
            return reported.told().flatMap(Trace::failure);
          }
          List<Finding> noticed = result.runs().getFirst().advice();
          advice = advice == null && !noticed.isEmpty() ? noticed.getFirst() : advice;
        }
      }
    }
    return Optional.ofNullable(advice);
  }

  /** Counts the problems in a test and in those after it, which cover the same topic. */
  private int mistakes(Solution broken, String id) {
    List<LessonResult> results = new ArrayList<>();
    try (CarrierPool pool = new CarrierPool()) {
      LessonRunner runner = new LessonRunner(broken, pool);
      lessons.stream()
          .dropWhile(lesson -> !lesson.id().equals(id))
          .limit(COUNTED)
          .map(lesson -> runner.run(lesson, new RunOptions(1, null, false)))
          .map(result -> Grader.withTrace(result, result.firstFailure().orElse(null)))
          .forEach(results::add);
    }
    return new Grading(broken.name(), "", results).mistakes().size();
  }
}
