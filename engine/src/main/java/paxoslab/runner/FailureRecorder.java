package paxoslab.runner;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import paxoslab.child.Placement;
import paxoslab.debug.DebugException;
import paxoslab.debug.Debuggee;
import paxoslab.debug.Debugger;
import paxoslab.debug.FailureInspector;
import paxoslab.diagnose.Hints;
import paxoslab.explore.ShrinkResult;
import paxoslab.localize.BugKey;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionName;
import paxoslab.solution.SourceScope;
import paxoslab.solution.Sources;
import paxoslab.trace.Finding;
import paxoslab.trace.SeenValues;
import paxoslab.trace.Trace;

/**
 * Adds the values that the failing code saw to the failures that a report is likely to show: the
 * shortened runs, and the first run of each of the first bugs. It takes them from the debugger's
 * recording. {@code ./lab why} records any other failure on demand.
 */
final class FailureRecorder {
  private final LessonRunFactory runs;
  private final ExplanationBudget budget;
  private final Set<List<String>> recordedBugs = new HashSet<>();

  FailureRecorder(LessonRunFactory runs, ExplanationBudget budget) {
    this.runs = runs;
    this.budget = budget;
  }

  LessonResult addValues(LessonResult result) {
    Trace shown = result.told().orElse(null);
    if (shown == null || shown.events().isEmpty() || runs.solution().sources().isEmpty()) {
      return result;
    }
    Finding failure = shown.failure().orElseThrow();
    Trace part = FailureInspector.partForValues(shown);
    List<String> bug = BugKey.compute(failure);
    boolean isNewBug =
        !recordedBugs.contains(bug)
            && recordedBugs.size() < FailureShortener.MAX_BUGS
            && !budget.isSpent();
    if (!FailureShortener.isShrinkable(failure)
        || part.length() > FailureInspector.MAX_EVENTS
        || (result.shortest() == null && !isNewBug)) {
      return result;
    }
    recordedBugs.add(bug);
    budget.chargeRecording(result.lesson(), part.length());
    return Placement.of(runs.factory())
        .flatMap(placement -> record(result.lesson(), part, placement))
        .map(values -> failure.with(failure.facts().withSeen(values)))
        .map(
            explained -> showing(result, ReplayExplainer.replaceFinding(shown, failure, explained)))
        .orElse(result);
  }

  private Optional<SeenValues> record(LessonMethod test, Trace run, Placement placement) {
    Debuggee debuggee =
        new Debuggee(
            run,
            visibleSources(runs.solution()),
            /* changed= */ false,
            placement,
            Hints.FULL,
            runs::solution,
            (_, _, _, listener) -> runs.quietly(() -> runs.replayStimuli(test, run, listener)));
    try {
      return new FailureInspector(new Debugger(debuggee)).seenValues();
    } catch (DebugException | OutOfMemoryError _) {
      // The points don't depend on the values. ./lab why tries again, and reports the error.
      return Optional.empty();
    }
  }

  /** The servers' package, and that of the consensus code below them if the student wrote it. */
  private static Sources visibleSources(Solution solution) {
    String peerClass = solution.peerClass();
    boolean hasOwnBase =
        SolutionName.parse(solution.name()).base() == null
            && solution.sources().containsKey(simpleName(peerClass) + ".java");
    Map<String, String> files = solution.sources();
    return new Sources(
        solution.name(),
        packageOf(solution.serverClass()),
        files,
        List.of(),
        solution.kit(),
        hasOwnBase ? new Sources(solution.name(), packageOf(peerClass), files, List.of()) : null,
        SourceScope.EVERY_FILE);
  }

  private static String packageOf(String className) {
    return className.substring(0, className.lastIndexOf('.'));
  }

  private static String simpleName(String className) {
    return className.substring(className.lastIndexOf('.') + 1);
  }

  private static LessonResult showing(LessonResult result, Trace explained) {
    ShrinkResult shortest = result.shortest();
    return shortest == null
        ? result.withFirstFailure(run -> run.with(explained))
        : new LessonResult(
            result.lesson(),
            result.runs(),
            new ShrinkResult(explained, shortest.runs(), shortest.complete()));
  }
}
