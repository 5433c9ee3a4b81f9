package paxoslab.visualizer.docs;

import static paxoslab.visualizer.docs.Entry.coded;
import static paxoslab.visualizer.docs.Entry.drawn;
import static paxoslab.visualizer.docs.Entry.said;

import java.util.List;
import paxoslab.api.AcceptArgs;
import paxoslab.api.ChooseArgs;
import paxoslab.api.PrepareArgs;
import paxoslab.rules.Rules;
import paxoslab.visualizer.sample.HandRun;

/** Learners, and how long and how much a group may talk. */
final class LearnEntries {
  private LearnEntries() {}

  static List<Entry> all() {
    return List.of(
        drawn(
            Rules.CHOOSE_EARNED,
            "Count only ok replies to accepts of one ballot. A peer that learned the decision from a choose may pass it on.",
            "No acceptor has replied ok, but p0 announces that \"a\" is chosen.",
            new HandRun(3)
                .start(0, "a")
                .promised(0, 1, 3)
                .loses(0, 1, accept(3, "a"))
                .sends(0, 1, new ChooseArgs(0, HandRun.text("a")))),
        drawn(
            Rules.CHOOSE_BELIEVED,
            "This holds whatever the peer has promised, and even if it has never heard of the instance.",
            "p2 acknowledges choose(\"a\"), but its status is still PENDING.",
            decided(3).told(0, 2, "a").pending(2)),
        said(
            Rules.NO_TELEPATHY,
            "Peers can't share static fields, because each has its own copy of every class. Grading also checks that no peer sends a value that it never received, or knows a decision without a chain of messages from a majority."),
        drawn(
            Rules.AGREEMENT,
            "An invariant above was violated earlier, perhaps by a vote that the simulator can't see.",
            "p2 decides \"b\" with its own vote and p1's. Then its acceptor accepts \"a\" at a lower ballot, so p0 decides \"a\".",
            new HandRun(3)
                .start(2, "b")
                .promised(2, 1, 5)
                .accepted(2, 1, 5, "b")
                .chosen(2, "b")
                .start(0, "a")
                .promised(0, 2, 3)
                .accepted(0, 2, 3, "a")
                .chosen(0, "a")),
        drawn(
            Rules.STABLE,
            "The application may already have acted on the decision, so neither a late message nor a new round may change it.",
            "p0 reported \"a\" as chosen, but now says PENDING.",
            decided(3).told(0, 1, "a").later().pending(0)),
        drawn(
            Rules.QUIET_WHEN_DONE,
            "Look for a task that loops forever, or repeats an acknowledged message.",
            "Both peers know the decision, but 11 s later p0 sends another message.",
            decided(2)
                .told(0, 1, "a")
                .chosen(1, "a")
                .seconds(11)
                .sends(0, 1, new ChooseArgs(0, HandRun.text("a")))),
        drawn(
            Rules.RESENDS_DECIDED_FOREVER,
            "You may give up after a minute, because that peer can learn the decision by starting the instance.",
            "p2 has stopped, but p0 still resends the decision after a minute.",
            resends()),
        drawn(
            Rules.ROUNDS_AFTER_DECISION,
            "Further rounds are safe, but they waste messages, and preempt peers that still need the decision. Check for a decision before each round.",
            "p0 knows the decision, but begins three more rounds.",
            decided(2)
                .sends(0, 1, new PrepareArgs(0, 10))
                .sends(0, 1, new PrepareArgs(0, 12))
                .sends(0, 1, new PrepareArgs(0, 14))),
        coded(
            Rules.DECIDES_AFTER_HEAL,
            "Look for a proposer that gives up or waits for a lost reply, or two that keep preempting each other.",
            """
            public void start(int seq, Object value) {
              // Sends once, and ignores the reply.
              env.call(peers.get(1), new PrepareArgs(seq, 1));
            }
            """),
        said(
            Rules.RPC_BUDGET,
            "A peer's calls to itself are free. Look for a proposer that repeats answered requests, or starts rounds for a decided instance."),
        said(
            Rules.SYNC_BUDGET,
            "A promise, an acceptance and a new ballot must wait for a sync, and so must the acknowledgement of another peer's `done` number. A rejection promises nothing, and a decision can be learned again."));
  }

  private static HandRun resends() {
    HandRun run = decided(3).kill(2);
    for (int i = 0; i < 5; i++) {
      run.wastes(0, 2, new ChooseArgs(0, HandRun.text("a"))).seconds(13);
    }
    return run.wastes(0, 2, new ChooseArgs(0, HandRun.text("a")));
  }

  /** Ballot 3 with "a" is accepted by a majority, and p0 knows. */
  private static HandRun decided(int peers) {
    return new HandRun(peers).start(0, "a").promised(0, 1, 3).accepted(0, 1, 3, "a").chosen(0, "a");
  }

  private static AcceptArgs accept(int n, String value) {
    return new AcceptArgs(0, n, HandRun.text(value));
  }
}
