package shards.api;

import java.util.List;

/** The client's operations, which must be linearizable. */
public interface ShardedStore {
  /** Returns a key's value, "" if it has none. */
  String get(String key);

  void put(String key, String value);

  /** Appends a string to a key's value. */
  void append(String key, String value);

  /** Atomically exchanges the values of two keys. */
  default void swap(String key, String other) {
    throw new UnsupportedOperationException("not implemented yet: swap");
  }

  /** Adds a group, and returns all member groups in ascending order. */
  List<Integer> join(int group);

  /** Removes a group, and returns the remaining ones. The only member can't leave. */
  List<Integer> leave(int group);

  /** Assigns a shard to a member group. */
  void move(int shard, int group);
}
