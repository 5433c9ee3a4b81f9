package paxoslab.sim;

import java.util.List;
import paxoslab.api.Request;

/**
 * Chooses the next message to deliver, in place of simulated latencies, for example in a search of
 * schedules. A peer's message to itself is delivered immediately, without asking the picker.
 */
@FunctionalInterface
public interface Picker {
  /** Delivers no message: time advances to the next timer or timeout, or the run ends. */
  int NOTHING = -1;

  /**
   * A message in flight between two peers.
   *
   * @param request the request; for a reply, the request that it answers
   * @param sent the id of its Send or Reply
   */
  record MessageInFlight(boolean reply, int from, int to, Request<?> request, int sent) {}

  /**
   * Picks the next message to deliver.
   *
   * @return an index into the list, or {@link #NOTHING}
   */
  int pick(List<MessageInFlight> inFlight);
}
