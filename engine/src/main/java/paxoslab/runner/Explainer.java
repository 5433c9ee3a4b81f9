package paxoslab.runner;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import paxoslab.explore.Budget;
import paxoslab.explore.Shrinker;
import paxoslab.host.ThreadRefusedException;
import paxoslab.localize.FaultLocalizer;
import paxoslab.localize.ReplayableTest;
import paxoslab.solution.Solution;
import paxoslab.solution.SourceLine;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;

/** Replays finished runs to find the cause or the source line of each violation. */
final class Explainer {
  /** The most events in a run that is searched for lost state, which takes about twenty replays. */
  private static final int LONGEST_SEARCHED = 30_000;

  /**
   * Replaces {@link #LONGEST_SEARCHED} for a run that the report may only list; each failed test
   * has one.
   */
  private static final int LONGEST_OF_MANY = 2_000;

  /** Ends a search, however deep in its replays it is. */
  private static final class BudgetSpent extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  private final LessonRuns runs;
  private final Effort effort;
  private final FaultLocalizer localizer;

  /** Avoids repeated work: a run that can't be shortened is submitted for explanation twice. */
  private final Set<Finding> explained = new HashSet<>();

  Explainer(LessonRuns runs, Effort effort) {
    this.runs = runs;
    this.effort = effort;
    this.localizer = new FaultLocalizer(runs.solution());
  }

  /** Explains a run that the report may only list, if that is cheap. */
  SeedRun briefly(LessonMethod lesson, SeedRun run) {
    return run.with(explained(lesson, run.trace(), LONGEST_OF_MANY));
  }

  /** Attaches the text of each violation's source line, so that later edits can be detected. */
  static Trace withSources(Trace trace, Solution solution) {
    if (trace.findings().isEmpty()) {
      return trace;
    }
    List<Finding> findings =
        trace.findings().stream().map(finding -> withSource(finding, solution)).toList();
    return new Trace(trace.header(), trace.choices(), trace.events(), findings);
  }

  private static Finding withSource(Finding finding, Solution solution) {
    return Optional.ofNullable(finding.line())
        .flatMap(line -> SourceLine.at(line, solution.sources()))
        .map(finding::withSource)
        .orElse(finding);
  }

  /** Adds the cause, or the line that led to it, to the failure of a run within the limit. */
  private Trace explained(LessonMethod lesson, Trace trace, int mostEvents) {
    return trace
        .failure()
        .filter(failure -> trace.length() <= mostEvents)
        .map(failure -> explained(lesson, trace, failure))
        .orElse(trace);
  }

  private Trace explained(LessonMethod lesson, Trace trace, Finding finding) {
    if (explained.contains(finding) || !canBeReplayedAlone(trace, finding)) {
      return trace;
    }
    Finding updated =
        withSource(
            searched(finding, () -> localizer.explain(test(lesson, trace), trace, finding)),
            runs.solution());
    explained.add(updated);
    return replaced(trace, finding, updated);
  }

  private static Trace replaced(Trace trace, Finding old, Finding updated) {
    List<Finding> findings =
        trace.findings().stream().map(one -> one == old ? updated : one).toList();
    return new Trace(trace.header(), trace.choices(), trace.events(), findings);
  }

  /** Explains a run that the report shows in full, including the line that an invariant blames. */
  Trace inFull(LessonMethod lesson, Trace run) {
    Trace trace = explained(lesson, run, LONGEST_SEARCHED);
    Finding failure = trace.failure().filter(one -> one.blamed().isPresent()).orElse(null);
    if (failure == null || !canBeReplayedAlone(trace, failure)) {
      return trace;
    }
    Finding blamed = searched(failure, () -> localizer.blame(test(lesson, trace), trace, failure));
    return replaced(trace, failure, withSource(blamed, runs.solution()));
  }

  /** The violation stands if its replays cost too much, or need more threads than the run did. */
  private Finding searched(Finding unexplained, Supplier<Finding> search) {
    try {
      return runs.quietly(search);
    } catch (BudgetSpent | ThreadRefusedException e) {
      return unexplained;
    }
  }

  private static boolean canBeReplayedAlone(Trace trace, Finding finding) {
    return trace.length() <= LONGEST_SEARCHED
        && finding.peer() != TraceEvent.NONE
        && trace.events().stream().anyMatch(event -> event.id() == finding.at());
  }

  private ReplayableTest test(LessonMethod lesson, Trace trace) {
    Budget budget =
        new Budget(
            Shrinker.MOST_EVENTS,
            () -> runs.pool().work().total() + effort.explaining() / Effort.ofEvent(lesson));
    Runnable checkpoint =
        () -> {
          runs.checkpoint().run();
          if (budget.isSpent()) {
            throw new BudgetSpent();
          }
        };
    LessonRuns limited = new LessonRuns(runs.solution(), runs.pool(), runs.factory(), checkpoint);
    return new SeededLesson(limited, effort, lesson, trace.header().seed());
  }
}
