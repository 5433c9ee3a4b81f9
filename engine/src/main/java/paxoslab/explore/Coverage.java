package paxoslab.explore;

import java.util.Collections;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** Accumulates the coverage statistics of a search. */
public final class Coverage {
  private final Set<Long> states = new HashSet<>();
  private final Map<RequiredCoverage, Integer> sometimes = new EnumMap<>(RequiredCoverage.class);
  private final Map<String, Integer> strategies = new LinkedHashMap<>();
  private int runs;
  private int abandoned;
  private long events;

  public Coverage() {
    for (RequiredCoverage what : RequiredCoverage.values()) {
      sometimes.put(what, 0);
    }
    for (Strategy strategy : Strategy.values()) {
      strategies.put(strategy.words, 0);
    }
  }

  void add(RunResult run) {
    runs++;
    events += run.trace().events().size();
    if (run.coverage() != null) {
      abandoned += run.coverage().abandoned ? 1 : 0;
      states.addAll(run.coverage().states);
      run.coverage().happened.forEach(what -> sometimes.merge(what, 1, Integer::sum));
      strategies.merge(run.coverage().strategy.words, 1, Integer::sum);
    }
  }

  public int runs() {
    return runs;
  }

  /** The number of runs that reached the limit on events, and so weren't checked to their end. */
  public int abandoned() {
    return abandoned;
  }

  /** The number of events in all runs. */
  public long events() {
    return events;
  }

  /** The number of different states of all acceptors together. */
  public int acceptorStates() {
    return states.size();
  }

  /**
   * The states as hashes of 64 bits, sorted: the states of several searches can be counted
   * together.
   */
  public long[] acceptorStateHashes() {
    return states.stream().mapToLong(Long::longValue).sorted().toArray();
  }

  /** For each event that must happen in some run, the number of runs in which it did. */
  public Map<RequiredCoverage, Integer> sometimes() {
    return Collections.unmodifiableMap(sometimes);
  }

  /** The number of runs of each strategy. */
  public Map<String, Integer> strategies() {
    return Collections.unmodifiableMap(strategies);
  }
}
