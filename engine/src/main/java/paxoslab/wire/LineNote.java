package paxoslab.wire;

/**
 * The reason why a report quotes a line of the student's code.
 *
 * @param line a location such as {@code Peer.java:41}
 * @param text what happened there, such as {@code s0's handler waits here}
 */
public record LineNote(Location line, String text) {}
