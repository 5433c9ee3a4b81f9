package snapshots;

import static paxoslab.graded.Durations.millis;
import static paxoslab.graded.Durations.seconds;
import static paxoslab.graded.MessageFilter.repliesTo;
import static paxoslab.graded.MessageFilter.requests;
import static raft.Steps.cutOff;
import static raft.Steps.firstLeader;
import static raft.Steps.leader;
import static raft.Steps.leaderAfter;
import static raft.Steps.term;
import static raft.Steps.write;
import static snapshots.Logs.MANY;
import static snapshots.Logs.expectShort;
import static snapshots.Logs.fill;
import static snapshots.Logs.makeLeader;

import java.util.List;
import paxoslab.junit.Lesson;
import paxoslab.junit.Servers;
import paxoslab.junit.Service;
import paxoslab.junit.Topic;
import raft.api.EntriesArgs;
import raft.api.WriteArgs;
import raft.api.Writer;

/** Tests that servers compact their logs, and send snapshots to lagging followers. */
@Topic(value = "Short logs", title = "Taking and sending snapshots", stage = 1)
class ShortLogLessons {
  @Lesson(id = "U01", points = 5, seeds = 2, title = "Logs stay short")
  void shortLogs(@Servers(value = 3, clients = 1) Service<Writer> raft) {
    // Warn if these commands stay in memory. The first, a0, isn't tracked, because the same string
    // is also a state and a client's result.
    raft.followValues(List.of("a1", "a2"));
    fill(raft, 0, MANY);
    expectShort(raft);
    raft.warnUnlessValuesReleased();
    fill(raft, 0, MANY);
    expectShort(raft);
  }

  @Lesson(id = "U02", points = 5, seeds = 2, title = "A lagging follower needs compacted entries")
  void wasAway(@Servers(value = 3, clients = 1) Service<Writer> raft) {
    int lagging = (firstLeader(raft) + 1) % 3;
    fill(raft, 0, 2);
    cutOff(raft, lagging);
    fill(raft, 0, MANY);
    raft.heal();
    raft.run(seconds(3));
    fill(raft, 0, 1);
    expectShort(raft);
    makeLeader(raft, lagging);
    fill(raft, 0, MANY);
    expectShort(raft);
  }

  /**
   * At whichever index a server creates its snapshot, an election follows while its log has no
   * later entry.
   */
  @Lesson(id = "U03", points = 5, seeds = 4, title = "An election after each command")
  void elections(@Servers(value = 3, clients = 1) Service<Writer> raft) {
    for (int number = 1; number <= MANY; number++) {
      write(raft, number, number);
      raft.await();
      // One follower learns only from the next leader that the entry is committed.
      raft.rule(requests(EntriesArgs.class).to((leader(raft) + 1) % 3).lost());
      raft.run(millis(150));
      raft.clearRules();
      cutOff(raft, leader(raft));
      leaderAfter(term(raft), raft);
      raft.heal();
    }
    fill(raft, 0, 1);
    expectShort(raft);
  }

  @Lesson(
      id = "U04",
      points = 5,
      seeds = 2,
      title = "A client retries after its entry is compacted")
  void asksAgain(@Servers(value = 3, clients = 2) Service<Writer> raft) {
    int lagging = (firstLeader(raft) + 1) % 3;
    int client = raft.node("c0");
    fill(raft, 0, 1);
    cutOff(raft, lagging);
    raft.rule(repliesTo(WriteArgs.class).to(client).lost());
    raft.client(0).ask(c -> c.write("once"));
    raft.run(millis(50));
    raft.rule(requests(WriteArgs.class).from(client).lost());
    fill(raft, 1, MANY);
    // This follower learns only from a snapshot that the write was executed.
    raft.heal();
    raft.run(seconds(3));
    makeLeader(raft, lagging);
    raft.clearRules();
    raft.await();
    fill(raft, 1, MANY);
    expectShort(raft);
  }
}
