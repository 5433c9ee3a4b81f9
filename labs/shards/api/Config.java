package shards.api;

import java.util.Collections;
import java.util.List;

/**
 * Which group owns which shard. The master makes a new configuration at each change, and numbers
 * them; a configuration never changes.
 *
 * @param number 0 for {@link #FIRST}, then one more for each
 * @param groups the member groups, in ascending order; never empty
 * @param owners the owner of each shard, by the shard's number
 */
public record Config(int number, List<Integer> groups, List<Integer> owners) {
  /** The number of shards. */
  public static final int SHARDS = 10;

  /** The number of servers in a group. */
  public static final int REPLICAS = 3;

  /** The master's group number. The master never owns a shard. */
  public static final int MASTER = 0;

  /** In a {@link QueryArgs}, asks for the latest configuration. */
  public static final int LATEST = -1;

  /** In the beginning group 1 owns all shards. */
  public static final Config FIRST = new Config(0, List.of(1), Collections.nCopies(SHARDS, 1));

  /** Returns the shard of a key: {@code a} to {@code j} each have their own. */
  public static int shardOf(String key) {
    return Math.floorMod(key.hashCode() - 'a', SHARDS);
  }

  /** Returns the group that owns a key's shard. */
  public int ownerOf(String key) {
    return owners.get(shardOf(key));
  }

  /**
   * Returns the addresses of a group's servers.
   *
   * @param group from 1 up, or {@link #MASTER}
   * @param servers the addresses of all servers
   */
  public static List<String> serversOf(int group, List<String> servers) {
    return servers.subList(group * REPLICAS, (group + 1) * REPLICAS);
  }
}
