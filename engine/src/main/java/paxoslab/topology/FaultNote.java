package paxoslab.topology;

import java.util.function.IntFunction;
import paxoslab.trace.TraceEvent;

/** Goes when the visualizer calls {@link TraceEvent.Note#shown}. */
public interface FaultNote {
  static String shown(TraceEvent.Note note, IntFunction<String> names) {
    return note.shown(names);
  }
}
