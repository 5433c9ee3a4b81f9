package paxoslab.runner;

import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import paxoslab.diagnose.EventText;
import paxoslab.diagnose.TraceIndex;
import paxoslab.guard.Breakpoint;
import paxoslab.host.CarrierPool;
import paxoslab.host.TurnBreakpoint;
import paxoslab.solution.DebuggableSolution;
import paxoslab.solution.Solution;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;

/**
 * Makes a Java debugger stop once during a replay, just before a node runs the code that led to a
 * chosen event. That code is a <em>step</em>: the handling of one message, timer or call. The
 * step's position is counted without output events, so adding a print statement doesn't move it.
 */
public final class EventBreakpoint {
  /** The method on which the user sets the breakpoint. */
  public static final String METHOD = Breakpoint.class.getName() + ".atEvent";

  /** VS Code ignores a function breakpoint in any other form. */
  private static final String VS_CODE_METHOD = Breakpoint.class.getName() + "#atEvent";

  private final int event;
  private final int node;
  private final String nodeName;
  private final String stepDescription;
  private final TurnBreakpoint turn;

  private EventBreakpoint(Trace recorded, int event, int node) {
    TraceIndex index = new TraceIndex(recorded);
    List<TraceEvent> eventsSoFar =
        recorded.events().stream()
            .filter(candidate -> candidate.id() <= event && !(candidate instanceof TraceEvent.Log))
            .toList();
    int stepStart = eventsSoFar.size() - 1;
    while (stepStart >= 0 && !beginsStep(eventsSoFar.get(stepStart), node)) {
      stepStart--;
    }
    this.event = event;
    this.node = node;
    this.nodeName = index.name(node);
    this.stepDescription =
        stepStart < 0
            ? nodeName + " is constructed"
            : new EventText(index).sentence(eventsSoFar.get(stepStart));
    this.turn =
        new TurnBreakpoint(node, stepStart, stepStart < 0 ? 0 : eventsSoFar.get(stepStart).t());
  }

  /**
   * Creates the breakpoint for a recorded run; empty if no event is given and no node has failed.
   *
   * @param event the id of the event that the user chose; by default, that of the failure
   * @param node the node that the user chose, which stops in its last step up to the event; by
   *     default, the node of the event or of the failure
   * @throws IllegalArgumentException if the given event doesn't exist, or happens at no node
   */
  public static Optional<EventBreakpoint> forTrace(
      Trace recorded, @Nullable Integer event, @Nullable Integer node) {
    TraceIndex index = new TraceIndex(recorded);
    Optional<Finding> failure = recorded.failure();
    int id = event != null ? event : failure.map(Finding::at).orElse(TraceEvent.NONE);
    Optional<TraceEvent> found = index.event(id);
    int failingNode = failure.map(Finding::peer).orElse(TraceEvent.NONE);
    int stoppingNode;
    if (node != null) {
      stoppingNode = node;
    } else if (event == null && failingNode != TraceEvent.NONE) {
      stoppingNode = failingNode;
    } else {
      stoppingNode = found.map(TraceEvent::peer).orElse(TraceEvent.NONE);
    }
    if (event != null && found.isEmpty()) {
      int last = recorded.events().stream().mapToInt(TraceEvent::id).max().orElse(0);
      throw new IllegalArgumentException(
          "no event %d; this run has events 0 to %d".formatted(id, last));
    } else if (event != null && stoppingNode == TraceEvent.NONE) {
      throw new IllegalArgumentException(
          "event %d happens in the network or the test; choose an event of a node".formatted(id));
    }
    return stoppingNode == TraceEvent.NONE || (id == TraceEvent.NONE && failure.isEmpty())
        ? Optional.empty()
        : Optional.of(new EventBreakpoint(recorded, id, stoppingNode));
  }

  /** True if this JVM was started for a debugger, by an editor or with {@code --debug}. */
  public static boolean isDebugged() {
    return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .anyMatch(option -> option.startsWith("-agentlib:jdwp") || option.startsWith("-Xrunjdwp"));
  }

  private static boolean beginsStep(TraceEvent event, int node) {
    // A server's call of its own peer is part of a step.
    boolean isInternalCall = event instanceof TraceEvent.Call && event.cause() != TraceEvent.NONE;
    return !isInternalCall && SoloReplayViolation.isStimulus(event, node);
  }

  /** The index of the node that stops. */
  public int node() {
    return node;
  }

  /** Prepares the pool's next run, which must use the returned form of the solution. */
  public Solution arm(Solution solution, CarrierPool pool) {
    pool.breakAt(turn);
    return DebuggableSolution.instrument(solution);
  }

  /** Says how to stop there, in several lines. */
  public String instructions() {
    return """
    To stop once in %s %s, set a breakpoint on
      %s
    or, in VS Code, a function breakpoint on
      %s
    That step begins: %s\
    """
        .formatted(nodeName, describePosition(), METHOD, VS_CODE_METHOD, stepDescription);
  }

  private String describePosition() {
    return event == TraceEvent.NONE ? "at its start" : "at event " + event;
  }

  /** After the run: why the debugger didn't stop, if it didn't. */
  public Optional<String> reasonIfMissed() {
    String reason =
        turn.wasReached()
            ? "none of your code runs in that step"
            : "this run doesn't have that step, or the test scripts the node";
    return turn.wasHit()
        ? Optional.empty()
        : Optional.of("no stop in %s %s: %s".formatted(nodeName, describePosition(), reason));
  }
}
