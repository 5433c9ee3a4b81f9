package paxoslab.visualizer.steps;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.selection.Round;
import paxoslab.visualizer.playback.state.Acceptors;

/**
 * Divides a run of Paxos among its instances. Besides its own calls and messages, an instance gets
 * the faults during its life, and the calls and messages of done that let the peers forget it.
 * These may belong to several instances, and each belongs to at least one.
 */
final class InstanceParts {
  private final Timeline run;
  private final NavigableMap<Integer, Part> parts = new TreeMap<>();

  /** The highest instance that each kind of news about forgetting has covered so far. */
  private final Map<News, Integer> covered = new HashMap<>();

  private enum Stage {
    CALLED,
    RECEIVED,
    FORGOTTEN
  }

  private record News(Stage stage, int from, int to) {}

  /** The rounds and the nodes' actions of one instance, by the index of their first event. */
  record Part(
      int instance, NavigableMap<Integer, Round> rounds, NavigableMap<Integer, Action> actions) {
    Part(int instance) {
      this(instance, new TreeMap<>(), new TreeMap<>());
    }

    void add(Round round) {
      rounds.put(round.start(), round);
    }

    void add(Action action) {
      actions.put(action.index(), action);
    }

    IntSummaryStatistics span() {
      IntSummaryStatistics span = new IntSummaryStatistics();
      actions.keySet().forEach(span::accept);
      for (Round round : rounds.values()) {
        span.accept(round.start());
        round.messages().forEach(message -> span.accept(Math.max(message.start(), message.end())));
      }
      return span;
    }
  }

  private InstanceParts(Timeline run) {
    this.run = run;
  }

  /** Returns the parts by ascending instance. Any other run is one part, with the instance -1. */
  static Collection<Part> divide(Timeline run, List<Round> rounds, List<Action> nodeActions) {
    InstanceParts division = new InstanceParts(run);
    Part shared = new Part(-1);
    rounds.forEach(round -> division.partOf(round.start(), shared).add(round));
    nodeActions.forEach(action -> division.partOf(action.index(), shared).add(action));
    if (division.parts.isEmpty()) {
      return List.of(shared);
    }
    division.addDoneMessages(shared.rounds.values());
    NavigableMap<Integer, Action> faults = new TreeMap<>();
    for (Action action : shared.actions.values()) {
      if (!division.tryAddForgetting(action)) {
        faults.put(action.index(), action);
      }
    }
    division.addFaults(faults);
    return division.parts.values();
  }

  private Part partOf(int index, Part shared) {
    int instance = run.isPaxosAlone() ? Acceptors.of(run).instance(index) : -1;
    return instance < 0 ? shared : parts.computeIfAbsent(instance, Part::new);
  }

  private void addDoneMessages(Collection<Round> rounds) {
    Map<Arrow, Round> deliveries = new TreeMap<>(Comparator.comparingInt(Arrow::end));
    for (Round round : rounds) {
      nearest(run.matter().instance(round.start())).add(round);
      for (Arrow message : round.messages()) {
        if (message.kind() == Arrow.Kind.REQUEST && message.isHeard()) {
          deliveries.put(message, round);
        }
      }
    }
    deliveries.forEach((message, round) ->
        newlyCovered(
                new News(Stage.RECEIVED, message.from(), message.to()),
                run.matter().instance(round.start()))
            .forEach(part -> part.add(round)));
  }

  /** Adds a call of done or a rise of min(), and returns false for any other action. */
  private boolean tryAddForgetting(Action action) {
    int highest;
    Stage stage;
    if (run.event(action.index()) instanceof TraceEvent.Done done) {
      highest = done.seq();
      stage = Stage.CALLED;
    } else if (run.event(action.index()) instanceof TraceEvent.MinIs min) {
      highest = min.number() - 1;
      stage = Stage.FORGOTTEN;
    } else {
      return false;
    }
    newlyCovered(new News(stage, action.lane(), action.lane()), highest)
        .forEach(part -> part.add(action));
    nearest(highest).add(action);
    return true;
  }

  private Part nearest(int instance) {
    return Objects.requireNonNullElse(parts.floorEntry(instance), parts.firstEntry()).getValue();
  }

  private Collection<Part> newlyCovered(News news, int highest) {
    int before = covered.getOrDefault(news, -1);
    if (highest <= before) {
      return List.of();
    }
    covered.put(news, highest);
    return parts.subMap(before, false, highest, true).values();
  }

  /** A fault outside all instances leads into the next one, or else follows the last. */
  private void addFaults(NavigableMap<Integer, Action> faults) {
    NavigableMap<Integer, Part> byStart = new TreeMap<>();
    NavigableMap<Integer, Part> byEnd = new TreeMap<>();
    NavigableMap<Integer, Action> outside = new TreeMap<>(faults);
    for (Part part : parts.values()) {
      IntSummaryStatistics span = part.span();
      byStart.putIfAbsent(span.getMin(), part);
      byEnd.put(span.getMax(), part);
      part.actions.putAll(faults.subMap(span.getMin(), span.getMax()));
      outside.subMap(span.getMin(), span.getMax()).clear();
    }
    outside.forEach((index, fault) ->
        Objects.requireNonNullElse(byStart.higherEntry(index), byEnd.lastEntry())
            .getValue()
            .add(fault));
  }
}
