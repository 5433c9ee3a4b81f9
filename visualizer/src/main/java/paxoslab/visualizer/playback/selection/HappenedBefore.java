package paxoslab.visualizer.playback.selection;

import java.util.BitSet;
import java.util.stream.IntStream;
import paxoslab.visualizer.playback.Timeline;

/**
 * Causality: an event comes after the one before it at its peer, and an arrival after its message
 * was sent (Lamport, "Time, Clocks, and the Ordering of Events in a Distributed System", 1978:
 * happened before).
 */
public record HappenedBefore(Timeline timeline) {
  /** The indexes of an event, its causal past and its causal future. */
  public BitSet around(int index) {
    BitSet past = new BitSet();
    past.set(index);
    for (int i = index; i >= 0; i = past.previousSetBit(i - 1)) {
      before(i).forEach(past::set);
    }
    BitSet future = new BitSet();
    future.set(index);
    for (int i = index + 1; i < timeline.size(); i++) {
      future.set(i, before(i).anyMatch(future::get));
    }
    future.or(past);
    return future;
  }

  private IntStream before(int index) {
    // An event in the network has no peer, because the sender can't observe it.
    int peer = timeline.event(index).peer();
    int earlier = peer < 0 ? -1 : index - 1;
    while (earlier >= 0 && timeline.event(earlier).peer() != peer) {
      earlier--;
    }
    return IntStream.of(earlier, timeline.sent(index)).filter(i -> i >= 0);
  }
}
