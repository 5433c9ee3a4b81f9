package paxoslab.trace;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Describes how the source line that is blamed for a violation ({@link Finding}) was found.
 *
 * @param proved true if a replay showed that the line is the cause, because changing or cutting off
 *     the code there gave the correct result; false if the violation was merely detected at that
 *     line
 * @param event the id of the event at which the line ran; {@link TraceEvent#NONE} if that can be
 *     derived from the violation's events
 * @param source the line's text when the test ran, without indentation; null unless the line is in
 *     the student's code
 * @param notes the reasons for this line and related ones that no event of the trace shows
 */
public record Origin(boolean proved, int event, @Nullable String source, List<LineNote> notes) {
  /** The default, for a line at which the violation was merely detected. */
  public static final Origin DETECTED = new Origin(false, TraceEvent.NONE, null, List.of());

  Origin withoutEvent() {
    return new Origin(proved, TraceEvent.NONE, source, notes);
  }
}
