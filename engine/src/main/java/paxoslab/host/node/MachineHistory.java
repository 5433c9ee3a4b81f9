package paxoslab.host.node;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import paxoslab.wire.Encoder;
import paxoslab.wire.Value;

/**
 * Records the input of one server's state machine across restarts, for {@link SaveRestoreCheck} to
 * replay.
 */
public final class MachineHistory {
  /** A check costs time for each step, and a real cluster may run forever. */
  private static final int MAX_STEPS = 200;

  private static final long MAX_CHARACTERS = 2_000_000;

  /**
   * The commands that a machine applied without a restore or a crash in between.
   *
   * @param start the snapshot that it restored first; null for a new machine
   */
  record Segment(@Nullable Value start, List<Value> commands) {}

  private final List<Segment> segments = new ArrayList<>();
  private int steps;
  private long characters;

  /** The server has constructed a new machine. */
  void recordNewMachine() {
    if (!isFull()) {
      segments.add(new Segment(null, new ArrayList<>()));
    }
  }

  void recordCommand(Object command) {
    if (!isFull()) {
      segments.getLast().commands().add(encodeAndCount(command));
    }
  }

  void recordRestore(Object saved) {
    if (!isFull()) {
      segments.add(new Segment(encodeAndCount(saved), new ArrayList<>()));
    }
  }

  List<Segment> segments() {
    return segments;
  }

  private boolean isFull() {
    return steps >= MAX_STEPS || characters >= MAX_CHARACTERS;
  }

  private Value encodeAndCount(Object input) {
    Value value = Encoder.encode(input);
    steps++;
    characters += value.letters();
    return value;
  }
}
