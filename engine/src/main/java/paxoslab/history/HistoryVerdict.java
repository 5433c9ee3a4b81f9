package paxoslab.history;

import java.util.List;

/**
 * The verdict on a history. It is linearizable if the operations of each key are (Herlihy and Wing,
 * Linearizability: A Correctness Condition for Concurrent Objects, 1990, theorem 1), and if the
 * orders of different keys don't form {@linkplain CrossKeyCycles a cycle}.
 *
 * @param keys one verdict for each key, in the order in which the keys were first named
 */
public record HistoryVerdict(List<KeyVerdict> keys) {

  public enum Outcome {
    /** The operations of every key can be put in order. */
    LINEARIZABLE,
    /** The operations of some key have no valid order. */
    NOT_LINEARIZABLE,
    /** No key is known to fail, but some were not decided: this is not a pass. */
    UNKNOWN
  }

  /** How many keys there are, and how many of them aren't linearizable or weren't decided. */
  public record Tally(int keys, int failed, int unknown) {
    public Outcome outcome() {
      if (failed > 0) {
        return Outcome.NOT_LINEARIZABLE;
      }
      return unknown == 0 ? Outcome.LINEARIZABLE : Outcome.UNKNOWN;
    }
  }

  public Outcome outcome() {
    return new Tally(keys.size(), failures().size(), unknowns().size()).outcome();
  }

  /** The keys whose operations can't be put in order. */
  public List<KeyVerdict.NotLinearizable> failures() {
    return verdictsOfType(KeyVerdict.NotLinearizable.class);
  }

  /** The keys that were not decided. */
  public List<KeyVerdict.Unknown> unknowns() {
    return verdictsOfType(KeyVerdict.Unknown.class);
  }

  private <T extends KeyVerdict> List<T> verdictsOfType(Class<T> type) {
    return keys.stream().filter(type::isInstance).map(type::cast).toList();
  }
}
