package paxoslab.trace;

import java.util.Collections;
import java.util.Set;

/** The names that a trace file gives to the kinds of events. Users also type them in searches. */
public final class EventKinds {
  private EventKinds() {}

  /** The kind of an event, such as {@code call} or {@code deliver-reply}. */
  public static String nameOf(TraceEvent event) {
    return RecordType.of(event).name();
  }

  /** The names of all kinds. */
  public static Set<String> names() {
    return Collections.unmodifiableSet(RecordType.EVENTS.keySet());
  }
}
