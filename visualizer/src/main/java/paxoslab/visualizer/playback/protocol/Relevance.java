package paxoslab.visualizer.playback.protocol;

import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.state.TimelineOperation;

/**
 * The protocol-specific part of choosing a diagram's events. A diagram draws only a few events of a
 * run, mainly the proof of a violation and its causes, and these methods let a protocol add or hide
 * others. All sets contain event indexes. The defaults add and hide nothing.
 */
public sealed interface Relevance permits PeersRelevance, StoreRelevance, LabRelevance {
  /** If present, every diagram of the run shows these events, instead of selecting its own. */
  default Optional<BitSet> fixedEvents() {
    return Optional.empty();
  }

  /** True for a message that diagrams hide by default. */
  default boolean isHidden(Arrow arrow) {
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

  /** The events, such as crashes, that a diagram needs in order to explain any later state. */
  default BitSet background() {
    return new BitSet();
  }

  /** The messages that belong to a proof although they changed nothing. */
  default BitSet proofMessages(BitSet proof) {
    return new BitSet();
  }

  /** True if a proof's steps show the bug by themselves, so that their causes needn't be drawn. */
  default boolean isSelfContained(Evidence proof) {
    return false;
  }

  /** Adds to or removes from {@code causes}, but never removes a {@code captioned} event. */
  default void adjustCauses(BitSet causes, BitSet captioned) {}

  /** The given events, and the other messages of their rounds. */
  default BitSet withRounds(BitSet shown) {
    return shown;
  }

  /** The departures and arrivals of the messages that a diagram needs for a client's operation. */
  default IntStream requests(TimelineOperation operation) {
    return IntStream.empty();
  }

  /**
   * The arrivals of the replies that servers waited for before they responded to a client. Only the
   * responses among {@code events} and their causes are considered.
   *
   * @param drawnEvents the events in the diagram of the whole run
   */
  default List<Integer> awaitedReplies(Collection<Integer> events, BitSet drawnEvents) {
    return List.of();
  }

  /** The servers that a side-by-side comparison of two runs may leave out. */
  default List<Integer> optionalServers() {
    return List.of();
  }
}
