package paxoslab.explore;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import paxoslab.explore.ScheduleTree.Reduction;

/** All schedules of a small system, counted twice: with reduction, and one by one. */
class ScheduleTreeTest {
  /** Candidates ask all voters, who vote for the first; a candidate with a majority tells all. */
  private static final class Election {
    private static final int ASK = 0;
    private static final int VOTE = 1;
    private static final int WON = 2;

    private final int candidates;
    private final int voters;
    private final BitSet underWay = new BitSet();
    private final BitSet voted = new BitSet();
    private final int[] votes;

    Election(int candidates, int voters) {
      this.candidates = candidates;
      this.voters = voters;
      votes = new int[candidates];
      underWay.set(0, candidates * voters);
    }

    private int message(int kind, int candidate, int voter) {
      return (kind * candidates + candidate) * voters + voter;
    }

    private int kind(int message) {
      return message / voters / candidates;
    }

    int[] enabled() {
      return underWay.stream().toArray();
    }

    int processOf(int message) {
      return kind(message) == VOTE ? voters + message / voters % candidates : message % voters;
    }

    void take(int message) {
      underWay.clear(message);
      int candidate = message / voters % candidates;
      int voter = message % voters;
      if (kind(message) == ASK && !voted.get(voter)) {
        voted.set(voter);
        underWay.set(message(VOTE, candidate, voter));
      } else if (kind(message) == VOTE && ++votes[candidate] == voters / 2 + 1) {
        underWay.set(message(WON, candidate, 0), message(WON, candidate, voters));
      }
    }
  }

  private static ScheduleTree all(int candidates, int voters, Reduction reduction) {
    return new ScheduleTree(new Election(candidates, voters)::processOf, reduction);
  }

  /** Runs one schedule, to its end or to the first vote; returns what each process sees. */
  private static Map<Integer, List<Integer>> play(
      ScheduleTree schedules, Election election, boolean toFirstVote) {
    Map<Integer, List<Integer>> seen = new TreeMap<>();
    boolean over = false;
    while (!over) {
      int move = schedules.next(election::enabled);
      over = move == ScheduleTree.END;
      if (!over) {
        election.take(move);
        seen.computeIfAbsent(election.processOf(move), _ -> new ArrayList<>()).add(move);
        over = toFirstVote && election.kind(move) == Election.VOTE;
      }
    }
    return seen;
  }

  /** The views of all schedules that the processes have: one element for each trace. */
  private static Set<Map<Integer, List<Integer>>> traces(
      ScheduleTree schedules, int candidates, int voters, boolean toFirstVote) {
    Set<Map<Integer, List<Integer>>> traces = new HashSet<>();
    do {
      Map<Integer, List<Integer>> seen =
          play(schedules, new Election(candidates, voters), toFirstVote);
      if (!schedules.isBlocked()) {
        traces.add(seen);
      }
    } while (schedules.advance());
    return traces;
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "1, 2", "1, 3", "2, 1", "2, 2", "3, 1"})
  void reductionRunsEachDistinctScheduleExactlyOnce(int candidates, int voters) {
    ScheduleTree reduced = all(candidates, voters, Reduction.PARTIAL_ORDER);
    Set<Map<Integer, List<Integer>>> found = traces(reduced, candidates, voters, false);
    assertThat(found)
        .isEqualTo(traces(all(candidates, voters, Reduction.NONE), candidates, voters, false))
        .hasSize((int) reduced.completedRuns());
  }

  @Test
  void reductionMissesSchedulesIfRunsStopEarly() {
    // A run that ends with the first vote leaves out arrivals that others commute with.
    assertThat(traces(all(2, 2, Reduction.PARTIAL_ORDER), 2, 2, true).size())
        .isLessThan(traces(all(2, 2, Reduction.NONE), 2, 2, true).size());
  }
}
