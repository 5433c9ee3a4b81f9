import static paxoslab.graded.Durations.millis;

import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import paxoslab.junit.Servers;
import paxoslab.junit.Service;
import raft.api.EntriesArgs;
import raft.api.Writer;

/** Your own Raft tests: change these, and run them with {@code ./lab test --only MyRaftTest}. */
class MyRaftTest {
  /** This test needs only leader election. */
  @Test
  void leaderIsCutOff(@Servers(value = 3, clients = 1) Service<Writer> raft) {
    EntriesArgs first = heartbeatAfter(0, raft);
    String followers = "s0 s1 s2".replace(first.leaderId(), "");
    raft.partition(first.leaderId() + " | " + followers);
    EntriesArgs next = heartbeatAfter(first.term(), raft);
    raft.expect(!next.leaderId().equals(first.leaderId()), "a server leads without a majority");
  }

  /** This test also needs log replication and your client. */
  @Test
  void committedEntrySurvivesItsLeader(@Servers(value = 3, clients = 1) Service<Writer> raft) {
    raft.client(0).ask(c -> c.write("hello"));
    raft.await();
    raft.kill(raft.node(heartbeatAfter(0, raft).leaderId()));
    raft.client(0).ask(c -> c.write("")); // only reads
    raft.await(); // the simulator checks every message, and that the result is "hello"
  }

  /** A test can't inspect your servers, but their messages show who leads, and in which term. */
  private static EntriesArgs heartbeatAfter(int term, Service<Writer> raft) {
    Predicate<EntriesArgs> isNewer = heartbeat -> heartbeat.term() > term;
    for (int tenth = 0; tenth < 50 && raft.latest(EntriesArgs.class, isNewer).isEmpty(); tenth++) {
      raft.run(millis(100));
    }
    Optional<EntriesArgs> found = raft.latest(EntriesArgs.class, isNewer);
    raft.expect(found.isPresent(), "no new leader sent a heartbeat within 5 s");
    return found.orElseThrow();
  }
}
