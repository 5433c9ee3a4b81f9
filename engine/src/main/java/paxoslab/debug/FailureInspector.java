package paxoslab.debug;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import paxoslab.rules.HostRules;
import paxoslab.rules.LabRules;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Rules;
import paxoslab.rules.Severity;
import paxoslab.trace.Finding;
import paxoslab.trace.RunIndex;
import paxoslab.trace.SeenValues;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Place;

/** Finds the code that shows a run's failure, and the values that it saw. */
public final class FailureInspector {
  /** The longest run that is recorded for a report. That takes two replays. */
  public static final int MAX_EVENTS = 30_000;

  private static final Set<RuleEntry> ENDLESS_WAIT_RULES =
      Set.of(HostRules.STUCK, HostRules.HANDLER_DEADLOCK, HostRules.TASK_LEAK);

  private final Debugger debugger;
  private final Trace trace;
  private final Finding failure;

  /** Inspects the debugger's run, which must have failed. */
  public FailureInspector(Debugger debugger) {
    this.debugger = debugger;
    this.trace = debugger.trace();
    this.failure = trace.failure().orElseThrow();
  }

  /** True if something didn't happen in time, or within a configured limit. */
  public static boolean isLackOfProgress(Finding failure) {
    return failure.kind() == Finding.Kind.PROGRESS
        || failure.facts().waited() > 0
        || failure.severity() == Severity.BOUND
        || failure.violatesAny(ENDLESS_WAIT_RULES);
  }

  /**
   * Cuts a long run down to {@link #MAX_EVENTS}, provided that the violation and all its evidence
   * lie within them.
   */
  public static Trace upToTheViolation(Trace run) {
    boolean violationIsEarly =
        run.failure()
            .filter(failure -> failure.at() != TraceEvent.NONE)
            .map(failure -> failure.evidence().stream().reduce(failure.at(), Math::max))
            .filter(lastCitedEvent -> lastCitedEvent < MAX_EVENTS)
            .isPresent();
    return violationIsEarly ? beginning(run) : run;
  }

  /** As {@link #upToTheViolation}, and cuts a stall too if it begins within those events. */
  public static Trace partForValues(Trace run) {
    boolean stallsEarly =
        run.failure()
            .filter(Finding::isStall)
            .flatMap(failure -> failure.evidence().stream().min(Integer::compare))
            .filter(firstCitedEvent -> firstCitedEvent < MAX_EVENTS)
            .isPresent();
    return stallsEarly ? beginning(run) : upToTheViolation(run);
  }

  private static Trace beginning(Trace run) {
    return run.length() > MAX_EVENTS
        ? new Trace(
            run.header(), run.choices(), run.events().subList(0, MAX_EVENTS), run.findings())
        : run;
  }

  /** The step in which the failure appears; empty if no single step would help to explain it. */
  public Optional<FailingStep> stepThatShows() throws DebugException {
    if (isMeasuredBetweenSteps() || hasNoLocation()) {
      return Optional.empty();
    }
    // Only the twin check can show that a snapshot isn't restored correctly.
    boolean needsTwinCheck = failure.violates(LabRules.SAVE_RESTORE);
    return debugger
        .failingStep()
        .filter(step -> !needsTwinCheck || step.at().event() == NodeStep.TWIN_CHECK);
  }

  /**
   * The values that the failing code saw. Empty if no code shows the failure, or if the code has
   * been edited, because the values would then be those of other code than the report describes.
   */
  public Optional<SeenValues> seenValues() throws DebugException {
    if (debugger.hasChangedCode() || isMeasuredBetweenSteps() || hasNoLocation()) {
      return Optional.empty();
    }
    FailingStepSearch search = new FailingStepSearch(debugger, trace);
    Optional<WaitingTask> task = search.waitingTask();
    if (task.isPresent()) {
      return selector(failure.peer(), search).ofWaitingTask(task.get());
    }
    FailingStep step = stepThatShows().filter(found -> !found.arbitrary()).orElse(null);
    if (step == null || step.at().event() == NodeStep.TWIN_CHECK) {
      return Optional.empty();
    }
    Position at = step.at();
    Recording recording = debugger.record(at.node());
    ValueSelector selector = selector(at.node(), search);
    int event = recording.turn(at.event()).map(turn -> turn.event).orElse(at.event());
    if (failure.isStall() && !failure.origin().proved() && failure.causingRule().isEmpty()) {
      PaxosLayer hidden = search.hiddenLayer(at.node());
      return selector.ofIdleStep(event, hidden.linesAbove(recording.linesOfStep(at.event())));
    }
    List<RecordedLine> lines = recording.linesUpTo(at);
    Place failingLine = debugger.failingLine().orElse(null);
    Optional<RecordedLine> stopped =
        failure.violates(HostRules.EXCEPTION_ESCAPED, HostRules.BUSY_LOOP)
            ? lines.reversed().stream().filter(line -> line.place().equals(failingLine)).findFirst()
            : Optional.empty();
    return stopped.isPresent()
        ? selector.ofStoppedTask(lines, stopped.get())
        : selector.ofWrongStep(event, lines, at.line());
  }

  private ValueSelector selector(int node, FailingStepSearch search) throws DebugException {
    return new ValueSelector(
        debugger.record(node), new RunIndex(trace.events()), search.namedLines());
  }

  /**
   * True if the failed check inspects the servers between steps, for example their memory use, so
   * the last step is irrelevant.
   */
  private boolean isMeasuredBetweenSteps() {
    if (failure.kind() == Finding.Kind.EXPECTATION) {
      // A test's assertion counts unless it points to a node or to events.
      return failure.peer() == TraceEvent.NONE && failure.evidence().isEmpty();
    }
    boolean isLabInvariant = failure.isDeclared();
    if (isLabInvariant || failure.violates(LabRules.SAVE_RESTORE)) {
      return false;
    }
    // The remaining opt-in rules are about message counts, memory use and conflicting claims.
    return LabRules.isOptIn(failure.ruleId()) || failure.violates(Rules.VALUES_RELEASED);
  }

  /**
   * True if a violation points to no node, events or source line, and waiting tasks wouldn't
   * explain it either.
   */
  private boolean hasNoLocation() {
    return failure.peer() == TraceEvent.NONE
        && failure.evidence().isEmpty()
        && failure.line() == null
        && !isLackOfProgress(failure);
  }
}
