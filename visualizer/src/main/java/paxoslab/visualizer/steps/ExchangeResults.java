package paxoslab.visualizer.steps;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.LearnedDecision;
import paxoslab.visualizer.playback.state.Acceptors;

/**
 * Finds the events at which Paxos peers learn a value or forget instances as the prompt effect of
 * an {@link Exchange}. The exchange's action describes them, so they need no action of their own.
 */
final class ExchangeResults {
  private final Timeline run;
  private final IntPredicate selected;

  /** The events of nodes that belong to no exchange so far. */
  private final NavigableSet<Integer> unassigned;

  /** By the first event of an exchange, the events at which peers learn or forget through it. */
  private final Map<Integer, List<Integer>> results = new HashMap<>();

  /**
   * Assigns events to exchanges.
   *
   * @param nodeEvents the events that would otherwise get their own actions
   * @param selected true for the events that the diagram may draw
   */
  ExchangeResults(
      Timeline run, List<Exchange> exchanges, Set<Integer> nodeEvents, IntPredicate selected) {
    this.run = run;
    this.selected = selected;
    this.unassigned = new TreeSet<>(nodeEvents);
    assignLearners(exchanges);
    exchanges.stream()
        .filter(exchange -> exchange.phase() == Phase.FORGET)
        .forEach(this::assignRisesOfMin);
  }

  /** The events at which peers learn or forget through an exchange. */
  List<Integer> of(Exchange exchange) {
    return results.getOrDefault(exchange.start(), List.of());
  }

  /** The nodes' events that still need their own actions. */
  Set<Integer> unassigned() {
    return unassigned;
  }

  /**
   * A peer that learns the value that it has just announced or received needs no separate action.
   */
  private void assignLearners(List<Exchange> exchanges) {
    Map<LearnedDecision, NavigableMap<Integer, Exchange>> announcements = new HashMap<>();
    NavigableSet<Integer> candidates = new TreeSet<>(unassigned);
    for (Exchange exchange : exchanges) {
      for (Arrow message :
          exchange.phase() == Phase.DECIDE ? exchange.messages() : List.<Arrow>of()) {
        for (int index : new int[] {message.start(), Math.max(message.start(), message.end())}) {
          LearnedDecision.at(run, index)
              .ifPresent(decision ->
                  announcements
                      .computeIfAbsent(decision, _ -> new TreeMap<>())
                      .put(index, exchange));
          if (Acceptors.of(run).learns(index) && selected.test(index)) {
            candidates.add(index);
          }
        }
      }
    }
    for (int index : candidates) {
      LearnedDecision.at(run, index)
          .map(announcements::get)
          // A peer that passes a decision on has learned it from the message that it received.
          .map(sources ->
              sources.floorEntry(
                  sources.containsKey(run.firstOfStep(index)) ? run.firstOfStep(index) : index))
          .filter(source -> MessageActions.isPrompt(source.getKey(), index, run))
          .ifPresent(source -> {
            results.computeIfAbsent(source.getValue().start(), _ -> new ArrayList<>()).add(index);
            unassigned.remove(index);
          });
    }
  }

  /** The peers whose min() rises to the same number are the outcome of a done message. */
  private void assignRisesOfMin(Exchange exchange) {
    List<Integer> rises = new ArrayList<>();
    int min = -1;
    for (Arrow message : exchange.messages()) {
      if (!message.isHeard()) {
        continue;
      }
      for (int index : unassigned.tailSet(message.end())) {
        if (!MessageActions.isPrompt(message.end(), index, run)) {
          break;
        }
        // Writes to the disk may come between the two.
        boolean isEffect =
            index <= run.lastOfStep(message.end()) || Origins.trigger(run, index) == message.end();
        if (isEffect
            && run.event(index) instanceof TraceEvent.MinIs result
            && result.number() > 0
            && NodeActions.directionOfMin(index, run) > 0
            && (rises.isEmpty() || result.number() == min)) {
          min = result.number();
          rises.add(index);
        }
      }
    }
    rises.forEach(unassigned::remove);
    results.put(exchange.start(), rises);
  }
}
