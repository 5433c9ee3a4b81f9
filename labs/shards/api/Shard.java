package shards.api;

import java.util.List;

/**
 * A shard's whole state, as it is sent to the next owner.
 *
 * @param number the shard's number
 * @param entries its keys with their values
 * @param finished its duplicate table: each client's latest operation and its result
 * @param open the unfinished swaps that have locked its keys; empty until you implement swap
 */
public record Shard(int number, List<Entry> entries, List<Finished> finished, List<Open> open) {
  /** A key and its value. */
  public record Entry(String key, String value) {}

  /** A row of the duplicate table: a client's latest operation, and its result. */
  public record Finished(int clientId, int opId, String answer) {}

  /**
   * A swap that has locked one of this shard's keys.
   *
   * @param key the locked key
   * @param other the swap's other key
   * @param value a value that the swap must remember, such as the locked key's old value
   */
  public record Open(int clientId, int opId, String key, String other, String value) {}
}
