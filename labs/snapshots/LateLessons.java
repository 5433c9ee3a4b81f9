package snapshots;

import static paxoslab.graded.Durations.millis;
import static paxoslab.graded.Durations.seconds;
import static paxoslab.graded.MessageFilter.repliesTo;
import static paxoslab.graded.MessageFilter.requests;
import static raft.Steps.firstLeader;
import static raft.Steps.leader;
import static raft.Steps.write;
import static snapshots.CompactionSteps.MANY_WRITES;
import static snapshots.CompactionSteps.expectCompacted;
import static snapshots.CompactionSteps.makeLeader;
import static snapshots.CompactionSteps.writeAndWait;

import java.util.List;
import paxoslab.junit.Lesson;
import paxoslab.junit.Servers;
import paxoslab.junit.Service;
import paxoslab.junit.Topic;
import raft.api.EntriesArgs;
import raft.api.SnapshotArgs;
import raft.api.Writer;

/** Tests stale messages that arrive after a newer snapshot. */
@Topic(value = "Late messages", title = "Stale messages", stage = 2)
class LateLessons {
  @Lesson(id = "U05", points = 5, seeds = 2, title = "Duplicate entries arrive after a snapshot")
  void lateEntries(@Servers(value = 3, clients = 3) Service<Writer> raft) {
    firstLeader(raft);
    raft.rule(requests(EntriesArgs.class).twice(millis(400)));
    writeAndWait(raft, 0, MANY_WRITES);
    raft.run(seconds(1));
    raft.clearRules();
    raft.scenario(
        "A follower gets a snapshot of entries that it already has",
        () -> delayFollowersReplies(raft));
  }

  /** One follower's replies are late, so the leader sends it snapshots of entries that it has. */
  private static void delayFollowersReplies(Service<Writer> raft) {
    raft.rule(repliesTo(EntriesArgs.class).from((leader(raft) + 1) % 3).late(millis(300)));
    write(raft, 1, MANY_WRITES);
    raft.await();
    expectCompacted(raft);
  }

  @Lesson(
      id = "U06",
      points = 5,
      seeds = 3,
      title = "A snapshot is duplicated, and its reply is late")
  void lateSnapshot(@Servers(value = 3, clients = 1) Service<Writer> raft) {
    int lagging = (firstLeader(raft) + 1) % 3;
    // The first duplicate arrives a few entries after the snapshot, the second after the next one.
    for (int writes : List.of(3, MANY_WRITES)) {
      raft.crash(lagging);
      writeAndWait(raft, 0, MANY_WRITES);
      raft.rule(requests(SnapshotArgs.class).twice(seconds(2)));
      raft.restart(lagging);
      raft.run(seconds(1));
      writeAndWait(raft, 0, writes);
      raft.run(seconds(2));
      raft.clearRules();
    }
    // The leader makes its next snapshot before it hears that the follower has this one.
    raft.crash(lagging);
    writeAndWait(raft, 0, MANY_WRITES);
    raft.rule(repliesTo(SnapshotArgs.class).late(millis(400)));
    raft.restart(lagging);
    raft.run(millis(150));
    raft.rule(requests(SnapshotArgs.class).lost());
    raft.rule(requests(EntriesArgs.class).to(lagging).lost());
    writeAndWait(raft, 0, MANY_WRITES);
    raft.clearRules();
    raft.rule(requests(SnapshotArgs.class).lost());
    raft.run(millis(250));
    raft.clearRules();
    raft.run(seconds(2));
    expectCompacted(raft);
    raft.scenario(
        "The follower that has caught up becomes the leader",
        () -> {
          makeLeader(raft, lagging);
          writeAndWait(raft, 0, 1);
          expectCompacted(raft);
        });
  }
}
