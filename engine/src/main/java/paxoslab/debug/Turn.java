package paxoslab.debug;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import paxoslab.solution.bytecode.TracedClasses;

/** A step as the tape has it. {@link TapeReader} fills it in, and it never changes afterwards. */
final class Turn {
  /** A local variable's value. */
  record Held(String name, HeapValue value, boolean argument) {}

  /**
   * One execution of a line.
   *
   * @param entry true if it begins its method
   * @param asked true if it answers the host's question for status, min or max
   */
  record Ran(
      Turn turn,
      TracedClasses.Method method,
      Place place,
      @Nullable Place caller,
      int depth,
      boolean entry,
      boolean asked,
      List<Held> locals,
      List<Write> writes) {
    Line line() {
      return new Line(
          place,
          method.name(),
          depth,
          turn.event,
          asked,
          Local.merged(
              locals.stream().map(held -> new Local(held.name, held.value.text())).toList()),
          writes.stream().map(Write::change).toList());
    }
  }

  /** An object that the lab holds; its label is "" if its fields go by their own names. */
  record Root(String label, int id) {}

  final int index;
  final int event;
  final List<Integer> events;
  final boolean constructs;
  final List<Ran> earlier = new ArrayList<>(0);
  final List<Ran> lines = new ArrayList<>(0);
  final List<Write> writes = new ArrayList<>(0);
  List<Root> roots = List.of();

  /** The heap's time at its end. */
  int time;

  boolean cut;

  Turn(int index, Replay.Received received) {
    this.index = index;
    this.event = received.event();
    this.events = received.events();
    this.constructs = received.constructs();
  }
}
