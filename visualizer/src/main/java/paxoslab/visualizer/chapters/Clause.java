package paxoslab.visualizer.chapters;

import java.util.List;
import java.util.stream.Stream;

/**
 * A part of a chapter's sentence.
 *
 * @param event the last event that it tells
 * @param positions the places in the log that it is about, the most important first
 */
record Clause(String text, Topic topic, int event, List<Integer> positions) {
  enum Topic {
    /** The servers' state advances, as when a value is chosen or a leader elected. */
    STATE,
    /** A server gets what a fault has made it miss. */
    CATCH_UP,
    /** Clients get results, which mostly repeats that. */
    RESULTS,
    /** Proposers or clients are held up. */
    RIVALRY,
    /** Servers discard what they no longer need. */
    CLEAN_UP
  }

  /** True if it brings a client or a proposer nearer to its result. */
  boolean advances() {
    return changesState() || topic == Topic.RESULTS;
  }

  boolean changesState() {
    return topic == Topic.STATE || topic == Topic.CATCH_UP;
  }

  /** Both clauses, in the order of their events. */
  Clause and(Clause other) {
    String both =
        event <= other.event ? text + ", and " + other.text : other.text + ", and " + text;
    List<Integer> all =
        Stream.concat(positions.stream(), other.positions.stream()).distinct().toList();
    return new Clause(both, topic, Math.max(event, other.event), all);
  }
}
