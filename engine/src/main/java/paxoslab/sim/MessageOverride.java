package paxoslab.sim;

/**
 * The fate of one message in a recorded run, which overrides the network's rules. Times are virtual
 * microseconds since it was sent.
 *
 * @param lostAfter the time when it is lost, from 0; negative if it isn't
 * @param arrivesAfter the time when it arrives, from 1; zero or negative if the record gives none
 * @param duplicateAfter the time from that arrival to a duplicate's; negative if there is none
 */
record MessageOverride(long lostAfter, long arrivesAfter, long duplicateAfter) {
  /** No override: the network decides. */
  static final MessageOverride NONE = new MessageOverride(-1, 0, -1);

  /** True if the message is dropped when it is sent. */
  boolean dropsImmediately() {
    return lostAfter == 0;
  }

  /** True if the message is dropped in flight. */
  boolean dropsInFlight() {
    return lostAfter > 0;
  }

  /** True if the override sets the message's arrival time. */
  boolean setsArrivalTime() {
    return arrivesAfter > 0;
  }
}
