package shards;

import static paxoslab.graded.Durations.seconds;
import static paxoslab.graded.MessageFilter.repliesTo;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import paxoslab.junit.Lesson;
import paxoslab.junit.Servers;
import paxoslab.junit.Service;
import paxoslab.junit.Topic;
import shards.api.ChangeReply;
import shards.api.Config;
import shards.api.JoinArgs;
import shards.api.MoveArgs;
import shards.api.ShardedStore;

/** Tests the shard master. Clients contact only the master, so no ShardServer is needed. */
@Topic(value = "The master alone", title = "The shard master", stage = 1)
class MasterLessons {
  @Lesson(id = "W01", points = 2, seeds = 2, title = "Groups join and leave")
  void joinAndLeave(@Servers(value = 4, clients = 2) Service<ShardedStore> store) {
    store.client(0).ask(c -> c.join(2));
    store.client(1).ask(c -> c.join(3));
    store.await();
    store.client(0).ask(c -> c.leave(1));
    store.client(1).ask(c -> c.join(1));
    store.await();
    for (int group = 1; group <= 3; group++) {
      int leaving = group;
      store.client(0).ask(c -> c.leave(leaving));
    }
    store.await();
    store.scenario(
        "A group that doesn't exist tries to join",
        () -> {
          store.client(1).ask(c -> c.join(ShardsLab.MAX_GROUPS + 1));
          store.await();
        });
  }

  @Lesson(id = "W02", points = 3, seeds = 2, title = "Shards are balanced with the fewest moves")
  void fewestMoves(@Servers(value = 4, clients = 1) Service<ShardedStore> store) {
    Config config = Config.FIRST;
    config = expectRebalanced(store, config, c -> c.join(2));
    config = expectRebalanced(store, config, c -> c.join(3));
    config = expectRebalanced(store, config, c -> c.join(2));
    config = expectRebalanced(store, config, c -> c.leave(1));
    config = expectRebalanced(store, config, c -> c.join(1));
    config = expectRebalanced(store, config, c -> c.leave(3));
    config = expectRebalanced(store, config, c -> c.leave(2));
    config = expectMoved(store, config, 0, 2); // Group 2 is not a member now.
    config = expectRebalanced(store, config, c -> c.join(2));
    for (int shard = 0; shard < Config.SHARDS; shard++) {
      config = expectMoved(store, config, shard, config.owners().get(shard) == 1 ? 2 : 1);
    }
    config = expectRebalanced(store, config, c -> c.join(3));
    // Unbalance the shards before the next change.
    for (int shard = Config.SHARDS / 2; shard < Config.SHARDS; shard++) {
      config = expectMoved(store, config, shard, 3);
    }
    config = expectRebalanced(store, config, c -> c.leave(2));
    // A join or leave that doesn't change the membership must not undo a move.
    Config unbalanced = expectMoved(store, config, config.owners().indexOf(1), 3);
    store.scenario(
        "A join or leave that changes no member moves no shard",
        () -> {
          expectUnchanged(store, unbalanced, "a join of a member", c -> c.join(3));
          expectUnchanged(
              store, unbalanced, "a leave of a group that isn't a member", c -> c.leave(2));
        });
  }

  private static void expectUnchanged(
      Service<ShardedStore> store,
      Config before,
      String description,
      Consumer<ShardedStore> request) {
    Config after = configAfter(store, before, request);
    store.expect(
        after.owners().equals(before.owners()),
        "%s changed the shards' owners from %s to %s"
            .formatted(description, before.owners(), after.owners()));
  }

  @Lesson(id = "W03", points = 2, seeds = 2, title = "A reply from the master is lost")
  void replyIsLost(@Servers(value = 4, clients = 2) Service<ShardedStore> store) {
    store.rule(repliesTo(JoinArgs.class).lost());
    store.client(0).ask(c -> c.join(2));
    store.run(seconds(1));
    store.client(1).ask(c -> c.leave(3)); // Its reply shows that group 2 has joined.
    store.client(1).ask(c -> c.leave(2));
    store.run(seconds(2));
    store.clearRules();
    store.await();
    store.client(1).ask(c -> c.leave(3));
    store.await();
    store.scenario(
        "The master's state is saved and restored",
        () -> store.expectSnapshotsRestore("m0", "m1", "m2"));
  }

  @Lesson(id = "W04", points = 3, seeds = 2, title = "Master servers are partitioned and crash")
  void cutOff(@Servers(value = 4, clients = 2) Service<ShardedStore> store) {
    store.partition("m0 c1 | m1 m2 c0");
    store.client(0).ask(c -> c.join(2));
    store.await(List.of(store.client(0)));
    store.client(1).ask(c -> c.leave(3));
    store.run(seconds(2));
    store.heal();
    store.await();
    store.kill(store.node("m1"));
    store.client(0).ask(c -> c.join(3));
    store.client(1).ask(c -> c.leave(1));
    store.await();
  }

  /** Makes a change, and checks that the new configuration is balanced with the fewest moves. */
  private static Config expectRebalanced(
      Service<ShardedStore> store, Config before, Consumer<ShardedStore> change) {
    Config after = configAfter(store, before, change);
    List<Integer> sizes = shardCounts(after.owners(), after.groups());
    store.expect(
        sizes.stream().mapToInt(Integer::intValue).sum() == Config.SHARDS
            && sizes.getFirst() - sizes.getLast() <= 1,
        "the master's latest reply isn't balanced: it has the groups %s and the shards' owners %s. Each shard must belong to one of these groups, and their shard counts may differ by at most one"
            .formatted(after.groups(), after.owners()));
    int moved = countMoved(before, after);
    int minMoves = fewestMovesNeeded(before, after.groups());
    store.expect(
        moved <= minMoves,
        "%d shards moved, but moving %d would balance the groups: the owners were %s, and are now %s"
            .formatted(moved, minMoves, before.owners(), after.owners()));
    return after;
  }

  /** Moves a shard, checks that no other owner changes, and returns the new configuration. */
  private static Config expectMoved(
      Service<ShardedStore> store, Config before, int shard, int group) {
    Config after = configAfter(store, before, c -> c.move(shard, group));
    List<Integer> expectedOwners = new ArrayList<>(before.owners());
    if (before.groups().contains(group)) {
      expectedOwners.set(shard, group);
    }
    boolean asExpected = after.owners().equals(expectedOwners);
    // If the owners are wrong, first check whether the client is to blame, and then the master.
    store.expect(
        asExpected
            || store
                .latest(MoveArgs.class, move -> move.shard() == shard && move.group() == group)
                .isPresent(),
        "move(%d, %d) returned, but c0 sent no MoveArgs with that shard and group"
            .formatted(shard, group));
    store.expect(
        asExpected,
        "the owners after move(%d, %d) are not as expected: they should be %s, but the master's latest reply has %s (the groups are %s)"
            .formatted(shard, group, expectedOwners, after.owners(), before.groups()));
    return after;
  }

  private static Config configAfter(
      Service<ShardedStore> store, Config before, Consumer<ShardedStore> change) {
    store.client(0).tell(change);
    store.await();
    return store.latest(ChangeReply.class, ChangeReply::ok).map(ChangeReply::config).orElse(before);
  }

  private static int countMoved(Config before, Config after) {
    return (int)
        IntStream.range(0, Config.SHARDS)
            .filter(shard -> !before.owners().get(shard).equals(after.owners().get(shard)))
            .count();
  }

  /** The fewest moves that balance the shards: the largest groups keep the extra ones. */
  private static int fewestMovesNeeded(Config before, List<Integer> groups) {
    List<Integer> sizes = shardCounts(before.owners(), groups);
    int kept = 0;
    for (int i = 0; i < sizes.size(); i++) {
      int share = Config.SHARDS / sizes.size() + (i < Config.SHARDS % sizes.size() ? 1 : 0);
      kept += Math.min(sizes.get(i), share);
    }
    return Config.SHARDS - kept;
  }

  /** The number of shards that each group owns, in descending order. */
  private static List<Integer> shardCounts(List<Integer> owners, List<Integer> groups) {
    return groups.stream()
        .map(group -> Collections.frequency(owners, group))
        .sorted(Collections.reverseOrder())
        .toList();
  }
}
