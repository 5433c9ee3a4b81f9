package paxoslab.visualizer.image;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.StateTable;

/**
 * Computes each peer's state after each step of a violation's explanation, at one moment for all
 * peers.
 */
final class StepStates {

  private static final String CHOSEN = "chosen";

  private final Timeline timeline;
  private final int instance;
  private final StringBuilder earlierVotes = new StringBuilder();
  private final List<Map<Integer, List<State>>> steps = new ArrayList<>();

  /** By lane, the index of the last event that the steps have shown. */
  private final Map<Integer, Integer> lastShown = new HashMap<>();

  /**
   * One state field of a peer.
   *
   * @param what its name, such as {@code promised}
   * @param phase the CSS class of the Paxos phase that sets it; "" for none
   * @param isNew true if this step changed it
   * @param wrong true if it is one of the values that contradict each other
   */
  record State(String what, String value, String phase, boolean isNew, boolean wrong) {}

  StepStates(Timeline timeline, List<ViolationSteps.Frame> frames, Finding finding) {
    this.timeline = timeline;
    ViolationSteps.Frame opening = frames.get(0);
    int violationIndex = timeline.indexOf(finding.at());
    int named = violationIndex < 0 ? -1 : Acceptors.of(timeline).instance(violationIndex);
    this.instance = named >= 0 ? named : Acceptors.of(timeline).instance(opening.index());
    int first = opening.arrows().stream().map(Arrow::start).reduce(opening.index(), Math::min) - 1;
    Map<Integer, Map<String, String>> before = new HashMap<>();
    timeline.peerLanes().forEach(l -> before.put(l, held(first, first, l)));
    // The values set by the evidence are contradictory if the last step also changes a state.
    Set<List<Object>> proof = new HashSet<>();
    for (ViolationSteps.Frame frame : frames) {
      int own = timeline.lane(frame.index());
      advanceTo(frame);
      // Find the changes made by this event alone, not by its causes.
      int at = frame.index();
      Map<String, String> changed = own < 0 ? new HashMap<>() : held(at, at, own);
      changed.entrySet().removeAll(own < 0 ? Set.of() : held(at - 1, at - 1, own).entrySet());
      if (frame.proves()) {
        changed.forEach((what, value) -> proof.add(List.of(own, what, value)));
      }
      boolean violates = at == violationIndex && !changed.isEmpty() && !timeline.hasClients();
      Map<Integer, List<State>> step = new TreeMap<>();
      for (int lane : timeline.peerLanes()) {
        Map<String, String> held = held(lastShown.getOrDefault(lane, first), at, lane);
        Map<String, String> old = Objects.requireNonNull(before.put(lane, held));
        List<State> states = new ArrayList<>();
        held.forEach(
            (what, value) -> {
              boolean wrong = violates && proof.contains(List.of(lane, what, value));
              states.add(
                  new State(what, value, phase(what, at), !value.equals(old.get(what)), wrong));
            });
        step.put(lane, states);
      }
      if (steps.isEmpty()) {
        for (int lane : timeline.peerLanes()) {
          earlierVotes.append(
              Protocol.of(timeline)
                  .earlierVote(first, lastShown.getOrDefault(lane, first), lane, instance));
        }
      }
      steps.add(step);
    }
  }

  private String phase(String head, int index) {
    StateTable holdings = Protocol.of(timeline).holdings(instance, index);
    if (holdings.hasBallots() && holdings.heads().contains(head)) {
      return "p" + (holdings.heads().indexOf(head) + 1);
    }
    return head.equals(CHOSEN) ? "done" : "";
  }

  /** Sentences on the votes cast before the first step, which no step explains. */
  String earlierVotes() {
    return earlierVotes.toString();
  }

  /**
   * Advances the peers to a step. In a Paxos run each peer advances only as far as it has been
   * shown, and in other runs all advance together.
   */
  private void advanceTo(ViolationSteps.Frame frame) {
    if (!timeline.isPaxosAlone()) {
      timeline.peerLanes().forEach(lane -> lastShown.put(lane, timeline.lastOfStep(frame.index())));
      return;
    }
    if (!(timeline.event(frame.index()) instanceof TraceEvent.Result)) {
      lastShown.merge(timeline.lane(frame.index()), frame.index(), Math::max);
    }
    frame.arrows().forEach(arrow -> lastShown.merge(arrow.from(), arrow.start(), Math::max));
  }

  /** Each peer's state by lane, after the step with this index. */
  Map<Integer, List<State>> after(int step) {
    return steps.get(step);
  }

  /**
   * A peer's state.
   *
   * @param index the last event of this peer that has been shown
   * @param now the current step's event
   */
  private Map<String, String> held(int index, int now, int lane) {
    return timeline.killedAt(lane) <= index
        ? new HashMap<>(Map.of("crashed", ""))
        : Protocol.of(timeline).summary(index, now, lane, instance);
  }
}
