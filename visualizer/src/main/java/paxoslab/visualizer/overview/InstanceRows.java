package paxoslab.visualizer.overview;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.overview.RowItem.Kind;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.Proposers;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.ValueLabel;

/** Builds a row for each Paxos instance, in one pass over the run. */
final class InstanceRows {
  static final List<String> HEADINGS = List.of("value", "ballots", "learned by");

  private final Timeline run;
  private final Map<Integer, InstanceFacts> instances = new TreeMap<>();

  /** For each peer, the event at which its {@code min()} first reached each new height. */
  private final Map<Integer, NavigableMap<Integer, Integer>> minRises = new HashMap<>();

  private static final class InstanceFacts {
    final int firstEvent;
    final List<RowItem> starts = new ArrayList<>();

    /** The event at which each peer first knows the value, the earliest first. */
    final Map<Integer, Integer> learnedAt = new LinkedHashMap<>();

    @Nullable Object value;

    InstanceFacts(int firstEvent) {
      this.firstEvent = firstEvent;
    }
  }

  InstanceRows(Timeline run) {
    this.run = run;
    for (int index = 0; index < run.size(); index++) {
      observe(index);
    }
  }

  private void observe(int index) {
    TraceEvent event = run.event(index);
    if (event instanceof TraceEvent.Start call) {
      facts(call.seq(), index).starts.add(RowItem.moment(Kind.START, index));
    } else if (event instanceof TraceEvent.Send && run.matter().ballot(index) >= 0) {
      facts(run.matter().instance(index), index);
    } else if (event instanceof TraceEvent.MinIs result) {
      NavigableMap<Integer, Integer> rises = minRises(result.peer());
      if (result.number() > 0 && rises.ceilingKey(result.number()) == null) {
        rises.put(result.number(), index);
      }
    } else if (Acceptors.of(run).learns(index)) {
      InstanceFacts facts = facts(run.matter().instance(index), index);
      facts.learnedAt.putIfAbsent(run.lane(index), index);
      facts.value = facts.value == null ? run.matter().value(index) : facts.value;
    }
  }

  private InstanceFacts facts(int instance, int index) {
    return instances.computeIfAbsent(instance, _ -> new InstanceFacts(index));
  }

  private NavigableMap<Integer, Integer> minRises(int lane) {
    return minRises.computeIfAbsent(lane, _ -> new TreeMap<>());
  }

  List<OverviewRow> rows() {
    return instances.entrySet().stream()
        .map(entry -> row(entry.getKey(), entry.getValue()))
        .toList();
  }

  private OverviewRow row(int instance, InstanceFacts facts) {
    List<RowItem> items = new ArrayList<>(facts.starts);
    int peers = run.peerLanes().size();
    int end = run.size() - 1;
    List<Integer> forgottenAt = forgottenAt(instance);
    if (forgottenAt.size() == peers) {
      end = Collections.max(forgottenAt);
      items.add(RowItem.moment(Kind.FORGOTTEN, end));
      int forgotten = end;
      items.replaceAll(item ->
          item.start() > forgotten ? RowItem.moment(Kind.IGNORED_START, item.start()) : item);
    } else if (!forgottenAt.isEmpty()) {
      items.add(RowItem.moment(Kind.FORGOTTEN_BY_SOME, Collections.min(forgottenAt)));
    }
    int firstLearned = facts.learnedAt.values().stream().findFirst().orElse(end);
    if (facts.firstEvent <= firstLearned) {
      items.add(RowItem.period(Kind.UNLEARNED, facts.firstEvent, firstLearned));
    }
    for (int index : facts.learnedAt.values()) {
      items.add(RowItem.moment(index == firstLearned ? Kind.LEARNED : Kind.LEARNED_LATER, index));
    }
    if (firstLearned < end) {
      items.add(RowItem.period(Kind.KEPT, firstLearned, end));
    }
    List<String> cells =
        List.of(
            ValueLabel.of(facts.value, run),
            String.valueOf(Proposers.of(run).ballotCount(instance)),
            facts.learnedAt.size() + " of " + peers);
    return new OverviewRow(String.valueOf(instance), instance, items, cells);
  }

  private List<Integer> forgottenAt(int instance) {
    return run.peerLanes().stream()
        .flatMap(lane -> Stream.ofNullable(minRises(lane).higherEntry(instance)))
        .map(Map.Entry::getValue)
        .toList();
  }
}
