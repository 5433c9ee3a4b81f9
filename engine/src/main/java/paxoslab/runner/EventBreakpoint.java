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
 * Stops a debugger once in a replay, where a node begins the step that contains a recorded event.
 * Added or removed output doesn't move it.
 */
public final class EventBreakpoint {
  /** The method on which the user sets the breakpoint. */
  public static final String METHOD = Breakpoint.class.getName() + ".atEvent";

  private final int event;
  private final int node;
  private final String name;
  private final String step;
  private final TurnBreakpoint turn;

  private EventBreakpoint(Trace recorded, int event, int node) {
    TraceIndex index = new TraceIndex(recorded);
    List<TraceEvent> before =
        recorded.events().stream()
            .filter(one -> one.id() <= event && !(one instanceof TraceEvent.Log))
            .toList();
    int first = before.size() - 1;
    while (first >= 0 && !beginsStep(before.get(first), node)) {
      first--;
    }
    this.event = event;
    this.node = node;
    this.name = index.name(node);
    this.step =
        first < 0 ? name + " is constructed" : new EventText(index).sentence(before.get(first));
    this.turn = new TurnBreakpoint(node, first, first < 0 ? 0 : before.get(first).t());
  }

  /**
   * The breakpoint of a recorded run; empty if no event is given and none has failed at a node.
   *
   * @param event null for the failing one
   * @param node null for the event's own, or the failing one; another node stops in its last step
   *     before the event
   * @throws IllegalArgumentException if the given event doesn't exist, or happens at no node
   */
  public static Optional<EventBreakpoint> in(
      Trace recorded, @Nullable Integer event, @Nullable Integer node) {
    TraceIndex index = new TraceIndex(recorded);
    Optional<Finding> failure = recorded.failure();
    int id = event != null ? event : failure.map(Finding::at).orElse(TraceEvent.NONE);
    Optional<TraceEvent> found = index.event(id);
    int failingNode = failure.map(Finding::peer).orElse(TraceEvent.NONE);
    int where;
    if (node != null) {
      where = node;
    } else if (event == null && failingNode != TraceEvent.NONE) {
      where = failingNode;
    } else {
      where = found.map(TraceEvent::peer).orElse(TraceEvent.NONE);
    }
    if (event != null && found.isEmpty()) {
      int last = recorded.events().stream().mapToInt(TraceEvent::id).max().orElse(0);
      throw new IllegalArgumentException(
          "no event %d; this run has events 0 to %d".formatted(id, last));
    } else if (event != null && where == TraceEvent.NONE) {
      throw new IllegalArgumentException(
          "event %d happens in the network or the test; choose an event of a node".formatted(id));
    }
    return where == TraceEvent.NONE || (id == TraceEvent.NONE && failure.isEmpty())
        ? Optional.empty()
        : Optional.of(new EventBreakpoint(recorded, id, where));
  }

  /** True if this JVM was started for a debugger, by an editor or with {@code --debug}. */
  public static boolean isDebugged() {
    return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .anyMatch(option -> option.startsWith("-agentlib:jdwp") || option.startsWith("-Xrunjdwp"));
  }

  private static boolean beginsStep(TraceEvent event, int node) {
    // A server's call of its own peer is part of a step.
    boolean own = event instanceof TraceEvent.Call && event.cause() != TraceEvent.NONE;
    return !own && SoloRun.isStimulus(event, node);
  }

  /** The index of the node that stops. */
  public int node() {
    return node;
  }

  /** Prepares the pool's next run, which must use the returned form of the solution. */
  public Solution arm(Solution solution, CarrierPool pool) {
    pool.breakAt(turn);
    return DebuggableSolution.of(solution);
  }

  /** Says how to stop there, in several lines. */
  public String instructions() {
    return "To stop once in %s %s, set a breakpoint on\n  %s\nThat step begins: %s"
        .formatted(name, when(), METHOD, step);
  }

  private String when() {
    return event == TraceEvent.NONE ? "at its start" : "at event " + event;
  }

  /** After the run: why the debugger didn't stop, if it didn't. */
  public Optional<String> missed() {
    String why =
        turn.wasReached()
            ? "none of your code runs in that step"
            : "this run doesn't have that step, or the test scripts the node";
    return turn.wasHit()
        ? Optional.empty()
        : Optional.of("no stop in %s %s: %s".formatted(name, when(), why));
  }
}
