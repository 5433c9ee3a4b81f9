package paxoslab.trace;

import org.jspecify.annotations.Nullable;

/**
 * Describes how the source line of a violation ({@link Finding}) was found.
 *
 * @param proved true if a replay with that line's step changed or cut off gave the right result;
 *     otherwise the violation was only detected there
 * @param event the id of the event at which the line ran, or {@link TraceEvent#NONE} if the
 *     finding's own events show that
 * @param source the line's text when the test ran, stripped; null unless it is the student's
 */
public record Origin(boolean proved, int event, @Nullable String source) {
  public static final Origin DETECTED = new Origin(false, TraceEvent.NONE, null);
}
