package paxoslab.trace;

/**
 * The part of a run in which its test executed a named scenario.
 *
 * @param from the id of the first event
 * @param to the id after the last event, or {@link #UNFINISHED}
 */
public record ScenarioSpan(String title, int from, int to) {
  /** The end of a scenario in which the run stopped. */
  public static final int UNFINISHED = Integer.MAX_VALUE;

  boolean contains(int eventId) {
    return from <= eventId && eventId < to;
  }
}
