package paxoslab.runner;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import paxoslab.explore.EventBudget;
import paxoslab.explore.Shrinker;
import paxoslab.localize.FaultLocalizer;
import paxoslab.localize.ReplayableTest;
import paxoslab.rules.Cause;
import paxoslab.scenario.ViolationStages;
import paxoslab.solution.ReferenceComparisons;
import paxoslab.solution.Solution;
import paxoslab.solution.SourceLine;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;

/**
 * Adds a cause and a source line to the violation of a failed run. The {@link FaultLocalizer} finds
 * them by replaying the run many times, and this class limits the cost of that search. If a run is
 * too long, or the search exhausts its budget, the violation is reported unchanged.
 */
final class ReplayExplainer {
  /** How much a search may cost. */
  private enum Depth {
    /** For a run that the report may not show, so possibly for every failed test. */
    BRIEF(2_000),

    /** For a run that the report shows in full. */
    FULL(30_000);

    /** The most events in a run that is explained. A search takes about twenty replays. */
    final int maxEvents;

    Depth(int maxEvents) {
      this.maxEvents = maxEvents;
    }
  }

  /** Thrown before a replay, to abort a search that has exhausted its budget. */
  private static final class BudgetSpentException extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  private final LessonRunFactory runs;
  private final Effort effort;
  private final FaultLocalizer localizer;

  /**
   * The results of earlier searches. A run that can't be shrunk would otherwise be searched twice.
   */
  private final Set<Finding> alreadyExplained = new HashSet<>();

  /** Whether the solution has {@code ==} on objects at all; null until it is first needed. */
  private @Nullable Boolean comparesReferences;

  ReplayExplainer(LessonRunFactory runs, Effort effort) {
    this.runs = runs;
    this.effort = effort;
    this.localizer = new FaultLocalizer(runs.solution());
  }

  /** Explains a short failed run, before it is known whether the report will show it in full. */
  SeedRun explainIfCheap(LessonMethod lesson, SeedRun run) {
    return run.with(ViolationStages.afterVerdict(run.trace(), new Searches(lesson, Depth.BRIEF)));
  }

  /** Explains a run that the report shows in full. */
  Trace explainFully(LessonMethod lesson, Trace run) {
    return ViolationStages.afterVerdict(run, new Searches(lesson, Depth.FULL));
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

  /** The searches for one test's failure. */
  private final class Searches implements ViolationStages.Replays {
    private final LessonMethod lesson;
    private final Depth depth;

    Searches(LessonMethod lesson, Depth depth) {
      this.lesson = lesson;
      this.depth = depth;
    }

    @Override
    public Trace addCause(Trace trace) {
      Finding failure = trace.failure().orElse(null);
      if (failure == null
          || !canBeReplayedAlone(trace, failure)
          || alreadyExplained.contains(failure)) {
        return trace;
      }
      Finding updated =
          searchOrKeep(
              failure, () -> localizer.explain(budgetedTest(lesson, trace), trace, failure));
      alreadyExplained.add(updated);
      return replaceFinding(trace, failure, updated);
    }

    @Override
    public Trace addBlamedLine(Trace trace) {
      Finding failure =
          trace.failure().filter(finding -> finding.blamed().isPresent()).orElse(null);
      if (depth == Depth.BRIEF || failure == null || !canBeReplayedAlone(trace, failure)) {
        return trace;
      }
      Finding updated =
          searchOrKeep(failure, () -> localizer.blame(budgetedTest(lesson, trace), trace, failure));
      return replaceFinding(trace, failure, updated);
    }

    @Override
    public Trace addCopiedValues(Trace trace) {
      Finding failure = trace.failure().filter(CopiedValueSearch::appliesTo).orElse(null);
      if (failure == null || !comparesReferences()) {
        return trace;
      }
      CopiedValueSearch search = new CopiedValueSearch(runs, effort, lesson, trace);
      Finding updated = searchOrKeep(failure, () -> search.explain(failure, depth.maxEvents));
      if (alreadyExplained.contains(failure) || updated.hasCause(Cause.COPIES_COMPARED)) {
        alreadyExplained.add(updated);
      }
      return replaceFinding(trace, failure, updated);
    }

    /** True if the run is short, and the violation names a node and an event to replay it up to. */
    private boolean canBeReplayedAlone(Trace trace, Finding finding) {
      return trace.length() <= depth.maxEvents
          && finding.peer() != TraceEvent.NONE
          && trace.events().stream().anyMatch(event -> event.id() == finding.at());
    }
  }

  static Trace replaceFinding(Trace trace, Finding old, Finding updated) {
    List<Finding> findings =
        trace.findings().stream().map(finding -> finding == old ? updated : finding).toList();
    return new Trace(trace.header(), trace.choices(), trace.events(), findings);
  }

  private boolean comparesReferences() {
    if (comparesReferences == null) {
      comparesReferences = ReferenceComparisons.occurIn(runs.solution());
    }
    return comparesReferences;
  }

  /** Returns the search's result, or the unexplained violation if the budget runs out. */
  private Finding searchOrKeep(Finding unexplained, Supplier<Finding> search) {
    try {
      return withSource(runs.quietly(search), runs.solution());
    } catch (BudgetSpentException _) {
      return withSource(unexplained, runs.solution());
    }
  }

  /** Wraps the test for the localizer, so that its replays share a new budget. */
  private ReplayableTest budgetedTest(LessonMethod lesson, Trace trace) {
    EventBudget budget =
        new EventBudget(
            Math.min(Shrinker.DEFAULT_BUDGET_EVENTS, effort.explanations.remaining()),
            () -> runs.pool().work().total() + effort.explanationCost() / Effort.eventCost(lesson));
    Runnable checkpoint =
        () -> {
          runs.checkpoint().run();
          if (budget.isSpent() || effort.explanations.isSpent()) {
            throw new BudgetSpentException();
          }
        };
    LessonRunFactory limited =
        new LessonRunFactory(runs.solution(), runs.pool(), runs.factory(), checkpoint);
    return new SeededLesson(limited, effort, lesson, trace.header().seed());
  }
}
