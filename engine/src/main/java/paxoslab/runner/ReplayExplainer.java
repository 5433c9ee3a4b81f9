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
  /** The most events in a run that is explained at all. A search takes about twenty replays. */
  private static final int MAX_EVENTS_FULL = 30_000;

  /** The lower limit for {@link #explainIfCheap}, which may be called for every failed test. */
  private static final int MAX_EVENTS_BRIEF = 2_000;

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
    Trace trace = addCauseIfShort(lesson, run.trace(), MAX_EVENTS_BRIEF);
    return run.with(addCopiedValues(lesson, trace, MAX_EVENTS_BRIEF));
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

  /** Adds the cause to the trace's failure, unless the trace has more than {@code maxEvents}. */
  private Trace addCauseIfShort(LessonMethod lesson, Trace trace, int maxEvents) {
    return trace
        .failure()
        .filter(failure -> trace.length() <= maxEvents)
        .map(failure -> addCause(lesson, trace, failure))
        .orElse(trace);
  }

  private Trace addCause(LessonMethod lesson, Trace trace, Finding finding) {
    if (alreadyExplained.contains(finding) || !canBeReplayedAlone(trace, finding)) {
      return trace;
    }
    Finding updated =
        withSource(
            searchOrKeep(
                finding, () -> localizer.explain(budgetedTest(lesson, trace), trace, finding)),
            runs.solution());
    alreadyExplained.add(updated);
    return replaceFinding(trace, finding, updated);
  }

  private static Trace replaceFinding(Trace trace, Finding old, Finding updated) {
    List<Finding> findings =
        trace.findings().stream().map(finding -> finding == old ? updated : finding).toList();
    return new Trace(trace.header(), trace.choices(), trace.events(), findings);
  }

  /**
   * Explains a run that the report shows in full. If the violated invariant blames a particular
   * event, this also searches for the source line behind that event.
   */
  Trace explainFully(LessonMethod lesson, Trace run) {
    Trace trace = addBlamedLine(lesson, addCauseIfShort(lesson, run, MAX_EVENTS_FULL));
    return addCopiedValues(lesson, trace, MAX_EVENTS_FULL);
  }

  /** This comes last, because reporting another line would remove its notes. */
  private Trace addCopiedValues(LessonMethod lesson, Trace trace, int maxEvents) {
    Finding failure = trace.failure().filter(CopiedValueSearch::appliesTo).orElse(null);
    if (failure == null || !comparesReferences()) {
      return trace;
    }
    CopiedValueSearch search = new CopiedValueSearch(runs, effort, lesson, trace);
    Finding updated =
        withSource(
            searchOrKeep(failure, () -> search.explain(failure, maxEvents)), runs.solution());
    if (alreadyExplained.contains(failure) || Cause.COPIES_COMPARED.id().equals(updated.cause())) {
      alreadyExplained.add(updated);
    }
    return replaceFinding(trace, failure, updated);
  }

  private boolean comparesReferences() {
    if (comparesReferences == null) {
      comparesReferences = ReferenceComparisons.occurIn(runs.solution());
    }
    return comparesReferences;
  }

  private Trace addBlamedLine(LessonMethod lesson, Trace trace) {
    Finding failure = trace.failure().filter(finding -> finding.blamed().isPresent()).orElse(null);
    if (failure == null || !canBeReplayedAlone(trace, failure)) {
      return trace;
    }
    Finding blamed =
        searchOrKeep(failure, () -> localizer.blame(budgetedTest(lesson, trace), trace, failure));
    return replaceFinding(trace, failure, withSource(blamed, runs.solution()));
  }

  /** Returns the search's result, or the unexplained violation if the budget runs out. */
  private Finding searchOrKeep(Finding unexplained, Supplier<Finding> search) {
    try {
      return runs.quietly(search);
    } catch (BudgetSpentException e) {
      return unexplained;
    }
  }

  /**
   * True if the violation names a node and an event, so that this node can be replayed up to it.
   */
  private static boolean canBeReplayedAlone(Trace trace, Finding finding) {
    return trace.length() <= MAX_EVENTS_FULL
        && finding.peer() != TraceEvent.NONE
        && trace.events().stream().anyMatch(event -> event.id() == finding.at());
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
