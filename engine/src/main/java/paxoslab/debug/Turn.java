package paxoslab.debug;

import java.util.ArrayList;
import java.util.List;

/**
 * A node's execution after one stimulus, as recorded on the tape; {@link Step} is its public view.
 * {@link TapeReader} fills it in, and it never changes afterwards.
 */
final class Turn {
  /**
   * An object that the simulator holds; its label is "" if its fields are shown without a prefix.
   */
  record Root(String label, int id) {}

  final int index;
  final int event;
  final List<Integer> events;
  final boolean constructs;

  /** The time on the node's clock. */
  final long clockMicros;

  final List<RecordedLine> earlier = new ArrayList<>(0);
  final List<RecordedLine> lines = new ArrayList<>(0);
  final List<Write> writes = new ArrayList<>(0);
  List<Root> roots = List.of();

  /** The heap's time at the end of the turn. */
  int time;

  boolean cut;

  boolean isTwinCheck() {
    return event == Step.TWIN_CHECK;
  }

  Turn(int index, Replay.Received received) {
    this.index = index;
    this.event = received.event();
    this.events = received.events();
    this.constructs = received.constructs();
    this.clockMicros = received.turn().nowMicros();
  }
}
