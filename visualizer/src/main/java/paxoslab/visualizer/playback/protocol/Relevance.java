package paxoslab.visualizer.playback.protocol;

import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.state.ClientOperation;

/**
 * The events that one protocol adds to a diagram, or hides. Events are given by index, and by
 * default nothing is added or hidden.
 */
public sealed interface Relevance permits PeersRelevance, StoreRelevance, LabRelevance {
  /** The events of every diagram of the run, if its layout doesn't depend on the topic. */
  default Optional<BitSet> fixed() {
    return Optional.empty();
  }

  /** True for a message that diagrams hide by default. */
  default boolean isFolded(Arrow arrow) {
    return false;
  }

  /** The decisions that a diagram shows in place of the hidden messages. */
  default BitSet decisions() {
    return new BitSet();
  }

  /** True for a message that is worth drawing even if it changes no state. */
  default boolean isWorthDrawing(Arrow arrow) {
    return false;
  }

  /** The events that explain any later state, whatever the topic. */
  default BitSet background() {
    return new BitSet();
  }

  /** The messages that belong to a proof although they changed nothing. */
  default BitSet proving(BitSet proof) {
    return new BitSet();
  }

  /** True if a proof's steps show the bug by themselves, so that their causes would crowd them. */
  default boolean isSelfContained(Evidence proof) {
    return false;
  }

  /** Adjusts the set of causes. Folded events may stay only if they are in the second set. */
  default void adjustCauses(BitSet causes, BitSet captioned) {}

  /** The given events, and the other messages of their rounds. */
  default BitSet withRounds(BitSet shown) {
    return shown;
  }

  /** The requests that a diagram needs for a client's operation, and their ends. */
  default IntStream requests(ClientOperation operation) {
    return IntStream.empty();
  }

  /**
   * For each reply to a client among the events' causes, the replies that its server had awaited.
   */
  default List<Integer> awaitedReplies(Collection<Integer> events, BitSet matters) {
    return List.of();
  }

  /** The servers whose lanes a what-if may leave out. */
  default List<Integer> optionalServers() {
    return List.of();
  }
}
