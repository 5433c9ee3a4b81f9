import static paxoslab.graded.Durations.seconds;
import static paxoslab.graded.MessageFilter.requests;

import paxoslab.junit.Lesson;
import paxoslab.junit.Servers;
import paxoslab.junit.Service;
import raft.api.EntriesArgs;
import raft.api.Writer;

/** Lessons of your own on Raft: change these, and play them with {@code ./lab test --only XT}. */
class MyRaftLessons {
  /** This one needs elections alone. */
  @Lesson(id = "XT1", title = "The leader's heartbeats get lost")
  void silentLeader(@Servers(value = 3, clients = 1) Service<Writer> raft) {
    raft.run(seconds(2));
    EntriesArgs before = heartbeat(raft);
    raft.rule(requests(EntriesArgs.class).from(raft.node(before.leaderId())).lost());
    raft.run(seconds(3));
    raft.expect(heartbeat(raft).term() > before.term(), "nobody replaced the silent leader");
  }

  /** This one needs the log, and your client. */
  @Lesson(id = "XT2", title = "A word outlives the leader that committed it")
  void wordOutlivesLeader(@Servers(value = 3, clients = 1) Service<Writer> raft) {
    raft.client(0).ask(c -> c.write("hello"));
    raft.await();
    raft.kill(raft.node(heartbeat(raft).leaderId()));
    raft.client(0).ask(c -> c.write("")); // only reads
    raft.await(); // the lab checks every message, and that the answer is "hello"
  }

  /** A lesson can't look into your servers, but their messages tell who leads, and in which term. */
  private static EntriesArgs heartbeat(Service<Writer> raft) {
    raft.expect(raft.latest(EntriesArgs.class).isPresent(), "no leader has sent a heartbeat");
    return raft.latest(EntriesArgs.class).orElseThrow();
  }
}
