package paxoslab.cli.term;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import paxoslab.cli.common.Surroundings;
import paxoslab.cli.common.VerdictWorkers;
import paxoslab.cli.common.WorkerCommands;
import paxoslab.course.grading.EndedProcess;
import paxoslab.course.grading.GradingSettings;
import paxoslab.course.grading.Verdicts;
import paxoslab.course.grading.WorkerHeaps;
import paxoslab.course.grading.WorkerLauncher;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.GradeResult.PartFailure;
import paxoslab.course.results.ResultFolder;
import paxoslab.solution.Sources;

/** Workers that run no test, and read the points off the sources of {@link TermFiles}. */
public final class PreparedWorkers implements WorkerCommands.Factory {
  private final Map<List<String>, GradingSettings> settingsByOptions = new HashMap<>();

  /** The number of results after which the workers are interrupted. */
  int resultsLeft = Integer.MAX_VALUE;

  /** The possible points of a result. */
  private int maximum = 1000;

  /** Follows a change of the tests' points in {@code course.json}. */
  void setMaximum(int points) {
    maximum = points;
    settingsByOptions.clear();
  }

  @Override
  public WorkerLauncher make(Surroundings surroundings, WorkerHeaps memory, List<String> options) {
    return (submission, resultFile, _) -> {
      if (resultsLeft-- <= 0) {
        return EndedProcess.stopped();
      }
      GradingSettings settings = settingsByOptions.get(options);
      if (settings == null) {
        settings = VerdictWorkers.job(surroundings, options, resultFile, submission, null);
        settingsByOptions.put(options, settings);
      }
      GradeResult result = Verdicts.pointsIn(settings, submission, settings.gradedPart().part());
      Sources sources = Verdicts.sources(settings, submission);
      PartFailure failure = contains(sources, "breakPromise") ? safetyViolation(settings) : null;
      if (contains(sources, "System.exit")) {
        failure = null;
        result =
            settings
                .notRun(submission, GradeResult.Status.REFUSED, "forbidden")
                .with(result.inputs(), List.of(result.parts().getFirst().with(1000, 0, null)));
      }
      ResultFolder.write(
          resultFile,
          result.with(
              result.inputs(),
              List.of(result.parts().getFirst().with(maximum, result.earned(), failure))));
      return EndedProcess.doing(_ -> {});
    };
  }

  /** Each lab has its own safety rules. */
  private static PartFailure safetyViolation(GradingSettings settings) {
    String rule = Collections.min(settings.rubric().unsafe().safetyRules());
    return new PartFailure(
        rule, "hard", "p1 broke its promise.", null, 1, null, null, false, null, null);
  }

  private static boolean contains(Sources sources, String code) {
    return sources.files().values().stream().anyMatch(source -> source.contains(code));
  }
}
