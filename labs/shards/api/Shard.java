package shards.api;

import java.util.List;

/**
 * A shard's whole state, as it is sent to the next owner.
 *
 * @param number that of the shard
 * @param entries its keys with their values
 * @param finished its duplicate table: each client's latest operation and its result
 * @param open the swaps that have begun and aren't finished; empty until you write swap
 */
public record Shard(int number, List<Entry> entries, List<Finished> finished, List<Open> open) {
  /** A key and its value. */
  public record Entry(String key, String value) {}

  /** An operation that has taken effect. */
  public record Finished(int clientId, int opId, String answer) {}

  /** A swap that has locked one of this shard's keys. */
  public record Open(int clientId, int opId, String key, String other, String value) {}
}
