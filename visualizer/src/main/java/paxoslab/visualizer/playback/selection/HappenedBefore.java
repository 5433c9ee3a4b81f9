package paxoslab.visualizer.playback.selection;

import java.util.BitSet;
import java.util.stream.IntStream;
import paxoslab.visualizer.playback.Timeline;

/**
 * Computes the happened-before relation: an event follows the previous event at its peer, and a
 * message's arrival follows its send (Lamport, "Time, Clocks, and the Ordering of Events in a
 * Distributed System", 1978).
 */
public record HappenedBefore(Timeline timeline) {
  /** The indexes of an event, its causal past and its causal future. */
  public BitSet pastAndFuture(int index) {
    BitSet past = new BitSet();
    past.set(index);
    for (int i = index; i >= 0; i = past.previousSetBit(i - 1)) {
      directPredecessors(i).forEach(past::set);
    }
    BitSet future = new BitSet();
    future.set(index);
    for (int i = index + 1; i < timeline.size(); i++) {
      future.set(i, directPredecessors(i).anyMatch(future::get));
    }
    future.or(past);
    return future;
  }

  private IntStream directPredecessors(int index) {
    // An event in the network has no peer, because the sender can't observe it.
    int peer = timeline.event(index).peer();
    int earlier = peer < 0 ? -1 : index - 1;
    while (earlier >= 0 && timeline.event(earlier).peer() != peer) {
      earlier--;
    }
    return IntStream.of(earlier, timeline.sent(index)).filter(i -> i >= 0);
  }
}
