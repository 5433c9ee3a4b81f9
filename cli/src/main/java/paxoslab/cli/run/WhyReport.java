package paxoslab.cli.run;

import paxoslab.cli.run.DebuggerLayout.Detail;
import paxoslab.debug.DebugException;
import paxoslab.debug.Debugger;
import paxoslab.debug.FailingStep;
import paxoslab.debug.FailureInspector;
import paxoslab.debug.Position;
import paxoslab.debug.Recording;
import paxoslab.diagnose.SeenValuesText;
import paxoslab.diagnose.TraceIndex;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;

/**
 * Composes what {@code ./lab why} adds about the student's code: the step that shows the failure,
 * or the values that it saw. It takes the listings from {@link VarsReport}.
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
    FailingStep step =
        failure == null ? null : new FailureInspector(debugger).stepThatShows().orElse(null);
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

  /** The values that the failing code saw, as far as they fit into so many rows. */
  String seenValues(int maxRows) throws DebugException {
    return new FailureInspector(debugger)
        .seenValues()
        .map(values -> new SeenValuesText(values, new TraceIndex(trace)).within(maxRows))
        .orElse("");
  }
}
