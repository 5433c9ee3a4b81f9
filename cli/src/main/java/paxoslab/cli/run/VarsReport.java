package paxoslab.cli.run;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.run.DebuggerLayout.Detail;
import paxoslab.debug.DebugException;
import paxoslab.debug.Debugger;
import paxoslab.debug.ExecutedLine;
import paxoslab.debug.FailingStep;
import paxoslab.debug.FailureInspector;
import paxoslab.debug.NodeStep;
import paxoslab.debug.Position;
import paxoslab.debug.Recording;
import paxoslab.debug.Variable;
import paxoslab.debug.VariableChange;
import paxoslab.debug.Wait;
import paxoslab.diagnose.EventText;
import paxoslab.diagnose.TraceIndex;
import paxoslab.report.Shell;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Location;
import paxoslab.wire.Place;

/**
 * Composes the sections that {@code ./lab vars} and {@code ./lab why} print about one step of a
 * run: the lines that ran, the node's fields, its waiting tasks, and commands for looking further.
 * A section with nothing to show is an empty string, so that callers can concatenate sections.
 *
 * <p>A <i>step</i> is the code that one node runs for one message, timer or call. It is identified
 * by the event that triggered it, and may cause more events. A {@link Position} is a node at an
 * event. The data comes from the {@link Debugger}, which replays the trace to record a node's lines
 * and variables.
 *
 * <p>Some tests check after the run that a second state machine, the <i>twin</i>, can be restored
 * from a snapshot. That check appears as a step with the pseudo event {@link NodeStep#TWIN_CHECK}.
 */
final class VarsReport {

  private final Trace trace;
  private final Debugger debugger;
  private final TraceIndex index;
  private final StepText stepText;

  /** Creates a report whose suggested commands begin with {@code command}. */
  VarsReport(Trace trace, Debugger debugger, Detail detail, String command) {
    this.trace = trace;
    this.debugger = debugger;
    this.index = new TraceIndex(trace);
    this.stepText =
        new StepText(debugger.sources(), debugger.failingLine().orElse(null), detail, command);
  }

  HistoryQueries historyQueries() {
    return new HistoryQueries(debugger, index, stepText);
  }

  /**
   * Returns the node at which an event happened. For an event without a node, it returns the node
   * that failed, or else node 0.
   */
  int nodeOf(int event) {
    int node = index.event(event).map(TraceEvent::peer).orElse(TraceEvent.NONE);
    return node >= 0 ? node : Math.max(0, trace.failure().map(Finding::peer).orElse(0));
  }

  /**
   * True if the run failed because something didn't happen in time, or within a configured limit.
   */
  boolean madeNoProgress() {
    return trace.failure().filter(FailureInspector::isLackOfProgress).isPresent();
  }

  /**
   * True if the test gave up waiting for something. Only then does it record how long it waited.
   */
  static boolean missedDeadline(Finding failure) {
    return failure.facts().waited() > 0;
  }

  /**
   * Suggests a command that shows the history of each field that the failing line read, unless the
   * field never changes.
   */
  String fieldHistoryCommands(FailingStep step) throws DebugException {
    Recording recording = debugger.record(step.at().node());
    StringBuilder commands = new StringBuilder();
    for (String field : step.fields()) {
      // Count distinct changes, because each restart records a constant's initial value again.
      if (recording.history(field).stream().map(VariableChange::text).distinct().count() > 1) {
        commands.append("  %s %s\n".formatted(stepText.command(), Shell.ofProcess().path(field)));
      }
    }
    return commands.isEmpty()
        ? ""
        : "\nEvery change of a field that was read at or before %s\n%s"
            .formatted(step.at().line(), commands);
  }

  /**
   * Lists the lines of the failing step. If the node may have lost state in a restart or a snapshot
   * restore, it lists that step too.
   */
  String failingLines(FailingStep failing) throws DebugException {
    Position position = failing.at();
    Place blamedLine = stepText.markedLine();
    boolean ranBlamedLine =
        debugger.record(position.node()).step(position.event()).stream()
            .flatMap(step -> Stream.concat(step.earlierLines().stream(), step.lines().stream()))
            .anyMatch(line -> line.place().equals(blamedLine));
    String listing =
        linesAt(
            ranBlamedLine ? new Position(position.node(), position.event(), blamedLine) : position);
    Position restore = failing.restore();
    if (restore == null) {
      return listing;
    }
    // End with the blamed line, so that it stays on the screen. Otherwise keep the order of events.
    boolean restoreComesFirst = ranBlamedLine || restore.event() < position.event();
    return restoreComesFirst
        ? linesAt(restore) + "\n" + listing
        : listing + "\n" + linesAt(restore);
  }

  /** Lists the lines that a node ran at an event, or that it last ran before the event. */
  String linesAt(Position position) throws DebugException {
    int event = position.event();
    NodeStep step = latestStepWithCode(debugger.record(position.node()), event);
    String nodeName = index.name(position.node());
    if (step == null || (step.lines().isEmpty() && step.notices().isEmpty())) {
      return "None of your code has run at %s by event %d.\n".formatted(nodeName, event);
    }
    boolean triggeredStep = event == step.event();
    boolean happenedDuringStep = !triggeredStep && step.events().contains(event);
    String title =
        triggeredStep || happenedDuringStep
            ? "Lines that %s ran"
            : "Lines that %s last ran before event " + event;
    return describeEvent(step.event())
        + (happenedDuringStep ? describeEvent(event) : "")
        + "\n"
        + title.formatted(nodeName)
        + " (│ values, * changed fields)\n"
        + listing(step, position);
  }

  /** Lists a step, but not the iterations of a loop that follow the position's request. */
  private String listing(NodeStep step, Position position) throws DebugException {
    Place line = position.line();
    if (line != null && stepText.detail() == Detail.ABBREVIATED) {
      List<Place> places = step.lines().stream().map(ExecutedLine::place).toList();
      OptionalInt sending =
          debugger.record(position.node()).sendingIndex(position.event(), line, places);
      if (sending.isPresent()) {
        return stepText.firstLines(step, sending.getAsInt() + 1);
      }
    }
    return stepText.lines(step, line);
  }

  /**
   * Returns the node's step at an event. If that step ran none of the student's code, it prefers
   * the last step that did.
   */
  private static @Nullable NodeStep latestStepWithCode(Recording recording, int event) {
    NodeStep step = recording.step(event).orElse(null);
    if (step == null || !step.lines().isEmpty()) {
      return step;
    }
    int lastEventWithCode =
        recording.steps().stream()
            .filter(start -> start <= event)
            .reduce((_, later) -> later)
            .orElse(event);
    return recording.step(lastEventWithCode).orElse(step);
  }

  private String describeEvent(int id) {
    if (id == NodeStep.TWIN_CHECK) {
      return "In the separate check, another state machine restores a snapshot\n";
    }
    return index
        .event(id)
        .map(event -> new EventText(index).sentence(event))
        .map(sentence -> DebuggerLayout.wrap("Event %d: ".formatted(id), "  ", sentence))
        .orElse("The start of the run\n");
  }

  /** Lists a node's fields after an event. */
  String fields(Position position) throws DebugException {
    List<Variable> fields = debugger.record(position.node()).fields(position.event());
    String owner =
        position.event() == NodeStep.TWIN_CHECK
            ? "that state machine"
            : index.name(position.node()) + " after event " + position.event();
    return fields.isEmpty()
        ? ""
        : "\nFields of %s (* changed in this step)\n%s"
            .formatted(owner, new FieldTreeText(stepText.detail()).format(fields));
  }

  /** Lists a node's tasks that are waiting after an event. */
  String waits(Position position) throws DebugException {
    List<Wait> waits = debugger.record(position.node()).waits(position.event());
    return waits.isEmpty() || position.event() == NodeStep.TWIN_CHECK
        ? ""
        : "\nTasks of %s that wait after event %d\n%s"
            .formatted(
                index.name(position.node()),
                position.event(),
                new DebuggerLists(stepText).waits(waits));
  }

  /** Lists the tasks of every node that are waiting at the end of the run. */
  String waitsOfAllNodes() throws DebugException {
    StringBuilder out = new StringBuilder();
    for (int node = 0; node < trace.header().nodes().size(); node++) {
      out.append(waits(new Position(node, lastEvent(), /* line= */ null)));
    }
    return out.toString();
  }

  int lastEvent() {
    return trace.events().getLast().id();
  }

  /** Lists the arguments that the user can add to the command to see related steps. */
  String navigationOptions(Position position) throws DebugException {
    Recording recording = debugger.record(position.node());
    int trigger = recording.step(position.event()).map(NodeStep::event).orElse(position.event());
    // Omit the pseudo events of the node's construction and of the twin check.
    List<Integer> stepEvents =
        recording.steps().stream().filter(event -> event >= 0 && event <= lastEvent()).toList();
    Optional<Integer> previous =
        stepEvents.stream().filter(event -> event < trigger).reduce((_, later) -> later);
    Optional<Integer> next = stepEvents.stream().filter(event -> event > trigger).findFirst();
    // If a message triggered the step, this is where it was sent. A message that the test
    // scripted has no student's code behind it.
    Optional<TraceEvent> send =
        index
            .event(trigger)
            .flatMap(delivery -> index.event(delivery.send()))
            .filter(event -> event.at() != Location.Scripted.BY_TEST);
    // If the event belongs to a client's operation, this is where a server executed it.
    var execution =
        debugger
            .findAppliedOperation(position.event())
            .filter(applied ->
                nodeOf(position.event()) == position.node() && applied.event() != trigger);

    StringBuilder out = new StringBuilder("\nAdd to the command\n");
    if (previous.isPresent()) {
      String node = index.name(position.node());
      out.append(
          optionRow(
              "--at " + previous.get(),
              "the previous step of %s that ran your code".formatted(node)));
    }
    if (next.isPresent()) {
      out.append(optionRow("--at " + next.get(), "the next such step"));
    }
    if (send.isPresent()) {
      String sender = index.name(send.get().peer());
      out.append(
          optionRow("--at " + send.get().id(), "where %s sent this message".formatted(sender)));
    }
    if (execution.isPresent()) {
      String server = index.name(execution.get().node());
      out.append(
          optionRow(
              "--at " + execution.get().event(),
              "where %s applied this operation".formatted(server)));
    }
    out.append(optionRow("NAME", "every change of a field; --peer chooses the node"));
    out.append(optionRow("FILE:LINE", "every execution of a line, with its values"));
    return out.toString();
  }

  private static String optionRow(String option, String description) {
    return "  %-14s%s\n".formatted(option, description);
  }
}
