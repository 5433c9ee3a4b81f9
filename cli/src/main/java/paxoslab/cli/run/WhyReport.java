package paxoslab.cli.run;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.run.DebuggerLayout.Detail;
import paxoslab.debug.DebugException;
import paxoslab.debug.DebugNotice;
import paxoslab.debug.Debugger;
import paxoslab.debug.FailingStep;
import paxoslab.debug.NodeStep;
import paxoslab.debug.Position;
import paxoslab.debug.RecentChanges;
import paxoslab.debug.Recording;
import paxoslab.rules.LabRules;
import paxoslab.rules.Rules;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;

/**
 * Composes what {@code ./lab why} adds about the student's code: the step that shows the failure,
 * or the last changes of the fields that it read. It decides whether any step explains the failure,
 * and takes the listings from {@link VarsReport}.
 */
final class WhyReport {
  private final Trace trace;
  private final Debugger debugger;
  private final VarsReport sections;

  /** Creates a report whose suggested commands begin with {@code command}. */
  WhyReport(Trace trace, Debugger debugger, String command) {
    this.trace = trace;
    this.debugger = debugger;
    this.sections = new VarsReport(trace, debugger, Detail.ABBREVIATED, command);
  }

  /**
   * Returns the text that {@code --code} adds to {@code ./lab why}: the failing step's lines, and
   * the waiting tasks if the run made no progress.
   */
  String explainFailingStep() throws DebugException {
    Finding failure = trace.failure().orElse(null);
    FailingStep step = failure == null ? null : stepThatShows(failure);
    if (failure == null || step == null) {
      return "";
    }
    Position position = step.at();
    Recording recording = debugger.record(position.node());
    if (!recording.covers(position.event())) {
      throw new DebugException(
          recording.notices().getFirst()); // Says why the recording ends early.
    }
    // After a missed deadline, only the tasks that still wait at the end of the run are suspects.
    int violationEvent = failure.at();
    int waitsEvent =
        VarsReport.missedDeadline(failure)
            ? sections.lastEvent()
            : Math.max(violationEvent, position.event());
    String waits =
        sections.madeNoProgress()
            ? sections.waits(new Position(position.node(), waitsEvent, /* line= */ null))
            : "";
    if (step.arbitrary()) {
      return waits; // The step merely happens to be the last before the test gave up.
    }
    return sections.fieldHistoryCommands(step)
        + waits
        + "\nThe bug may be on another line. Here is the code that ran, with its variables.\n"
        + DebuggerLayout.notices(debugger.notices())
        + sections.failingLines(step);
  }

  /**
   * Lists the last changes of the fields that the failing step or the waiting loop read, in at most
   * {@code maxRows} rows below a heading.
   */
  String recentChanges(int maxRows) throws DebugException {
    Finding failure = trace.failure().orElse(null);
    // After an edit, the values would be those of other code than the report describes.
    boolean isEdited =
        debugger.notices().stream()
            .anyMatch(notice -> notice.kind() == DebugNotice.Kind.CHANGED_CODE);
    if (failure == null || isEdited) {
      return "";
    }
    // A stalled node needs no failing step, which a long run's trace may lack.
    Position at =
        failure.isStall() && failure.peer() >= 0
            ? new Position(failure.peer(), sections.lastEvent(), /* line= */ null)
            : Optional.ofNullable(stepThatShows(failure)).map(FailingStep::at).orElse(null);
    if (at == null) {
      return "";
    }
    Recording recording = debugger.record(at.node());
    RecentChanges recent =
        sections.madeNoProgress()
            ? RecentChanges.ofWaitingCode(recording, debugger.failingLine().orElse(null), maxRows)
            : RecentChanges.ofStep(recording, at, maxRows);
    return recent.changes().isEmpty()
        ? ""
        : "  Last changes of the fields that %s read in its step of event %d\n%s"
            .formatted(
                sections.nodeName(recording.node()),
                recent.event(),
                DebuggerLists.briefChanges(recent.changes()));
  }

  /**
   * Returns the step in which a failure appears, or null if no single step would help to explain
   * it.
   */
  private @Nullable FailingStep stepThatShows(Finding failure) throws DebugException {
    if (isMeasuredBetweenSteps(failure) || hasNoLocation(failure)) {
      return null;
    }
    // Only the twin check can show that a snapshot isn't restored correctly.
    boolean needsTwinCheck = failure.violates(LabRules.SAVE_RESTORE);
    return debugger
        .failingStep()
        .filter(step -> !needsTwinCheck || step.at().event() == NodeStep.TWIN_CHECK)
        .orElse(null);
  }

  /**
   * True if the failed check inspects the servers between steps, for example their memory use, so
   * the last step is irrelevant.
   */
  private static boolean isMeasuredBetweenSteps(Finding failure) {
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
  private boolean hasNoLocation(Finding failure) {
    return failure.peer() == TraceEvent.NONE
        && failure.evidence().isEmpty()
        && failure.line() == null
        && !sections.madeNoProgress();
  }
}
