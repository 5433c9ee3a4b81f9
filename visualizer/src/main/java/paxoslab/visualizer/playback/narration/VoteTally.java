package paxoslab.visualizer.playback.narration;

import paxoslab.trace.Header;
import paxoslab.visualizer.playback.Timeline;

/** Words the count of a server's votes, together with the number that it needs. */
public final class VoteTally {
  private VoteTally() {}

  /** Such as {@code 2 of 4, needs 3} or {@code 3 of 4, a majority}, within the server's group. */
  public static String describe(int votes, int lane, Timeline run) {
    int servers = run.group(lane).map(Header.Group::nodes).orElse(run.peerLanes()).size();
    int majority = servers / 2 + 1;
    return "%d of %d, %s"
        .formatted(votes, servers, votes < majority ? "needs " + majority : "a majority");
  }
}
