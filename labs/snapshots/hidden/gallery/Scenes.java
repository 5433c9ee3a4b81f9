package snapshots.hidden.gallery;

import static paxoslab.graded.Durations.millis;
import static paxoslab.graded.MessageFilter.requests;
import static raft.Steps.firstLeader;

import paxoslab.junit.Lesson;
import paxoslab.junit.Servers;
import paxoslab.junit.Service;
import raft.api.SnapshotArgs;
import raft.api.Writer;

/**
 * Short runs for a lecture on snapshots. The reference servers take a snapshot after ten entries.
 */
class Scenes {
  @Lesson(id = "catching-up", title = "A follower needs compacted entries")
  void catchingUp(@Servers(value = 3, clients = 1) Service<Writer> raft) {
    raft.restart(crashFollowerAndWriteTen(raft));
    raft.run(millis(120));
    writeEachLetter(raft, "k");
  }

  @Lesson(id = "late-snapshot", title = "An old snapshot arrives again")
  void lateSnapshot(@Servers(value = 3, clients = 1) Service<Writer> raft) {
    int lagging = crashFollowerAndWriteTen(raft);
    raft.rule(requests(SnapshotArgs.class).twice(millis(300)));
    raft.restart(lagging);
    raft.run(millis(120));
    writeEachLetter(raft, "klmnopqrst");
    raft.run(millis(400));
  }

  private static int crashFollowerAndWriteTen(Service<Writer> raft) {
    int lagging = (firstLeader(raft) + 1) % 3;
    raft.crash(lagging);
    writeEachLetter(raft, "abcdefghij");
    return lagging;
  }

  private static void writeEachLetter(Service<Writer> raft, String letters) {
    letters.chars().forEach(letter -> raft.client(0).ask(c -> c.write(Character.toString(letter))));
    raft.await();
  }
}
