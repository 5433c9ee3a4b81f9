package paxoslab.debug;

import java.util.ArrayList;
import java.util.List;

/**
 * A node's execution after one stimulus, as recorded on the tape; {@link NodeStep} is its public
 * view. {@link TapeReader} fills it in, and it never changes afterwards.
 */
final class Turn {
  /**
   * An object from which the node's state is reachable, such as its server or state machine.
   *
   * @param label the prefix of its fields' paths, such as {@code .Store}
   */
  record Root(String label, int id) {
    /** True for the peer, server or client itself, whose fields have no prefix. */
    boolean isMain() {
      return label.isEmpty();
    }
  }

  final int index;

  /**
   * The id of the turn's first trace event, or else of the last one before it; -1 at the run's
   * start.
   */
  final int event;

  /** The ids of all of the node's events in this turn. */
  final List<Integer> events;

  /** True if the turn creates or restarts the node. */
  final boolean constructsNode;

  /** The time on the node's clock. */
  final long clockMicros;

  /** The lines that this turn's tasks ran in earlier turns, before they waited. */
  final List<RecordedLine> earlierLines = new ArrayList<>(0);

  final List<RecordedLine> lines = new ArrayList<>(0);
  final List<Write> writes = new ArrayList<>(0);
  List<Root> roots = List.of();

  /** The heap's time at the end of the turn. */
  int heapTime;

  /** True if some or all of the turn's lines were not recorded. */
  boolean truncated;

  boolean isTwinCheck() {
    return event == NodeStep.TWIN_CHECK;
  }

  Turn(int index, ReplayedStimuli.Received received) {
    this.index = index;
    this.event = received.event();
    this.events = received.events();
    this.constructsNode = received.constructs();
    this.clockMicros = received.turn().nowMicros();
  }
}
