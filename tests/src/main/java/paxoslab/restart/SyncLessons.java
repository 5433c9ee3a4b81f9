package paxoslab.restart;

import static paxoslab.graded.Durations.seconds;

import paxoslab.junit.Cluster;
import paxoslab.junit.Lesson;
import paxoslab.junit.Peers;
import paxoslab.junit.Topic;

/** Tests limits on the number of syncs: persisting everything always is correct, but slow. */
@Topic(
    value = "Few syncs",
    title = "Limits on syncs",
    stage = 3,
    noted = {"max-law", "min-bound", "done-honest"})
class SyncLessons {
  /**
   * The limit for one decision. A peer that proposes and accepts needs three syncs: for its ballot
   * and its two replies.
   */
  private static final int MAX_SYNCS_PER_PEER = 4;

  @Lesson(id = "R01", title = "One decision needs few syncs", points = 5, seeds = 1)
  void oneDecision(@Peers(3) Cluster cluster) {
    cluster.run(seconds(1));
    int syncsBefore = cluster.disks().syncs();
    cluster.peer(0).start(0, "a");
    cluster.awaitDecided(0, 3);
    cluster.run(seconds(1));
    cluster.disks().expectSyncs(syncsBefore, 3 * MAX_SYNCS_PER_PEER);
  }

  @Lesson(id = "R02", title = "Twenty decisions need few syncs", points = 5, seeds = 1)
  void manyDecisions(@Peers(5) Cluster cluster) {
    int instances = 20;
    for (int seq = 0; seq < instances; seq++) {
      cluster.peer(seq % 5).start(seq, "v" + seq);
      cluster.awaitDecided(seq, 5);
    }
    cluster.run(seconds(1));
    cluster.disks().expectSyncs(0, instances * 5 * MAX_SYNCS_PER_PEER);
    cluster.scenario(
        "Those syncs are enough to survive a crash",
        () -> {
          CrashGroup.crash(cluster, 0, 1, 2, 3, 4);
          cluster.peer(2).start(7, "other");
          cluster.awaitDecided(7, 1);
          cluster.expectValue(7, "v7");
        });
  }
}
