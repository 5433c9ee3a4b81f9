package paxoslab.visualizer.drawing.layout;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import paxoslab.trace.Finding;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.ProofPoint;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.selection.Attempt;
import paxoslab.visualizer.playback.selection.EventSelection;
import paxoslab.visualizer.playback.selection.ProofRetries;
import paxoslab.visualizer.playback.state.ShardHistory;

/**
 * The events and messages that a violation's diagram draws, and the gaps for the rest. Every
 * undrawn message from or to a drawn node counts once: where it arrives or is lost or, if that is
 * after the diagram's end, where it leaves.
 */
public final class ProofContents {
  private final Timeline run;
  private final BitSet events;
  private final List<Integer> omittedLanes;
  private final List<Arrow> arrows = new ArrayList<>();
  private final List<Gap> gaps = new ArrayList<>();

  /** For each omitted message, the drawn event that follows it. */
  private final List<Integer> afterOmitted = new ArrayList<>();

  public static ProofContents of(Finding violation, Timeline run) {
    BitSet selected = EventSelection.of(run).forViolation(violation);
    return run.cached(
        List.of(ProofContents.class, violation, selected),
        () -> new ProofContents(violation, selected, run));
  }

  private ProofContents(Finding violation, BitSet selected, Timeline run) {
    this.run = run;
    this.events = selected.get(0, run.lastOfStep(run.eventOf(violation)) + 1);
    this.omittedLanes = EventSelection.of(run).idleServers(selected);
    Set<Integer> numbered = new HashSet<>();
    for (ProofPoint point : ProofPoint.stepsOf(violation, run)) {
      events.set(point.index());
      numbered.add(point.index());
    }
    Set<Integer> retries = new HashSet<>();
    // A diagram of shards draws no messages.
    if (ShardHistory.of(run).isEmpty()) {
      addArrows(run.eventOf(violation), numbered);
      gaps.addAll(Gap.inProof(events, run));
      for (Attempt attempt : new ProofRetries(run).undrawn(events)) {
        attempt.messages().forEach(request -> retries.add(request.start()));
      }
    }
    findOmittedMessages(retries);
  }

  public BitSet events() {
    return (BitSet) events.clone();
  }

  public List<Arrow> arrows() {
    return List.copyOf(arrows);
  }

  /** The number of messages that are omitted before the drawn events up to {@code last}. */
  public int omittedMessages(int last) {
    return (int) afterOmitted.stream().filter(after -> after <= last).count();
  }

  /** The gaps for omitted retries and operations, in order. */
  public List<Gap> gaps() {
    return List.copyOf(gaps);
  }

  private void addArrows(int violationIndex, Set<Integer> numbered) {
    boolean drawsVoteBoxes = Protocol.of(run).drawsVoteBoxes();
    for (Arrow arrow : events.stream().boxed().flatMap(run.arrows()::leaving).toList()) {
      boolean isDrawn =
          arrow.end() < 0
              || (drawsVoteBoxes && arrow.end() >= events.length())
              || events.get(arrow.end())
              || run.column(arrow.start()) == run.column(violationIndex)
              || (numbered.contains(arrow.start()) && arrow.end() > violationIndex);
      if (isDrawn
          && !(drawsVoteBoxes && arrow.phase() == Phase.OTHER)
          && !omittedLanes.contains(arrow.to())
          && !(drawsVoteBoxes && omittedLanes.contains(arrow.from()))) {
        arrows.add(arrow);
      }
    }
  }

  /** The given requests and their replies aren't counted, because they have their own gaps. */
  private void findOmittedMessages(Set<Integer> retries) {
    Set<Integer> lanes = new HashSet<>(run.peerLanes());
    omittedLanes.forEach(lanes::remove);
    events.stream().map(run::lane).forEach(lanes::add);
    int first = events.nextSetBit(0);
    int last = events.length() - 1;

    for (Arrow message : run.arrows().crossing(first, last)) {
      int index = message.isUnderWay(last) ? message.start() : message.end();
      if (index >= first
          && (lanes.contains(message.from()) || lanes.contains(message.to()))
          && !retries.contains(run.matter().requestIndex(message.start()))
          && !arrows.contains(message)
          && !isOwnVote(message)) {
        afterOmitted.add(events.nextSetBit(index));
      }
    }
  }

  /** A drawn broadcast also stands for its sender's request to itself, and for the reply. */
  private boolean isOwnVote(Arrow message) {
    int request = run.matter().requestIndex(message.start());
    return message.loopback()
        && request >= 0
        && arrows.stream()
            .anyMatch(drawn ->
                drawn.from() == message.from()
                    && run.time(drawn.start()) == run.time(request)
                    && Objects.equals(run.carries(drawn.start()), run.carries(request)));
  }
}
