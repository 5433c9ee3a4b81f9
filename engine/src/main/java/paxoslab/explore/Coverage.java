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
  private final Map<RequiredCoverage, Integer> runsBySituation =
      new EnumMap<>(RequiredCoverage.class);
  private final Map<String, Integer> runsByStrategy = new LinkedHashMap<>();
  private int runs;
  private int abandoned;
  private long events;

  public Coverage() {
    for (RequiredCoverage situation : RequiredCoverage.values()) {
      runsBySituation.put(situation, 0);
    }
    for (Strategy strategy : Strategy.values()) {
      runsByStrategy.put(strategy.description, 0);
    }
  }

  void add(RunResult run) {
    runs++;
    events += run.trace().events().size();
    if (run.coverage() != null) {
      abandoned += run.coverage().abandoned ? 1 : 0;
      states.addAll(run.coverage().states);
      run.coverage()
          .situations
          .forEach(situation -> runsBySituation.merge(situation, 1, Integer::sum));
      runsByStrategy.merge(run.coverage().strategy.description, 1, Integer::sum);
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
   * The sorted 64-bit hashes of the acceptor states, from which the distinct states of several
   * searches can be counted.
   */
  public long[] acceptorStateHashes() {
    return states.stream().mapToLong(Long::longValue).sorted().toArray();
  }

  /** For each required situation, the number of runs that reached it. */
  public Map<RequiredCoverage, Integer> runsBySituation() {
    return Collections.unmodifiableMap(runsBySituation);
  }

  /** The number of runs of each strategy. */
  public Map<String, Integer> runsByStrategy() {
    return Collections.unmodifiableMap(runsByStrategy);
  }
}
