package paxoslab.check.ballots;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import paxoslab.api.PrepareArgs;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Send;

/**
 * Detects a proposer whose rounds multiply, because each rejection starts another one. They fill a
 * run with messages. {@link LivelockDetector} misses them if the proposer can't reach a majority.
 */
public final class RoundFloodDetector {
  /**
   * The limit on one proposer's rounds per instance and second. A proposer that waits for its
   * replies, and then only 5 ms, begins at most 200.
   */
  public static final int MAX_ROUNDS_PER_SECOND = 2_000;

  private static final long SECOND_MICROS = 1_000_000;

  private static final class RoundCount {
    private int ballot = -1;
    private long second = -1;
    private int rounds;
  }

  /** The rounds in the current second, by instance and proposer. */
  private final Map<List<Integer>, RoundCount> counts = new HashMap<>();

  /** True if this event begins one round too many. */
  public boolean exceedsLimit(TraceEvent event) {
    if (!(event instanceof Send send) || !(send.msg() instanceof PrepareArgs prepare)) {
      return false;
    }
    RoundCount count =
        counts.computeIfAbsent(List.of(prepare.seq(), send.from()), _ -> new RoundCount());
    if (prepare.n() <= count.ballot) {
      return false;
    }
    count.ballot = prepare.n();
    long second = send.t() / SECOND_MICROS;
    count.rounds = second == count.second ? count.rounds + 1 : 1;
    count.second = second;
    return count.rounds > MAX_ROUNDS_PER_SECOND;
  }
}
