package paxoslab.visualizer.docs;

import static paxoslab.visualizer.docs.Entry.drawn;
import static paxoslab.visualizer.docs.Entry.said;

import java.util.List;
import paxoslab.api.AcceptArgs;
import paxoslab.api.PrepareArgs;
import paxoslab.api.PrepareReply;
import paxoslab.api.SeqArgs;
import paxoslab.rules.Rules;
import paxoslab.visualizer.sample.HandRun;

/** done, min and max. */
final class ForgetEntries {
  private ForgetEntries() {}

  static List<Entry> all() {
    return List.of(
        drawn(
            Rules.MIN_BOUND,
            "A majority is not enough, because any application may still ask for the instance. A peer that has not reported counts as -1.",
            "p1 reported done 3, so p0's min() may be at most 4, but it is 6.",
            new HandRun(2).instance(5).done(0).instance(3).done(1).reported(1, 0, 3).min(0, 6)),
        drawn(
            Rules.MIN_MONOTONE,
            "Reports can arrive out of order, so keep the highest done number of each peer.",
            "An older report arrives, and p0's min() falls from 6 to 4.",
            new HandRun(2)
                .instance(3)
                .done(1)
                .instance(5)
                .done(1)
                .done(0)
                .reported(1, 0, 5)
                .min(0, 6)
                .reported(1, 0, 3)
                .min(0, 4)),
        said(
            Rules.MIN_PROGRESS,
            "An updateDoneSeqs can be lost, so retry until it is acknowledged."),
        drawn(
            Rules.DONE_HONEST,
            "Don't report another peer's number, or min().",
            "p0's application is done up to 4, but p0 reports 5.",
            new HandRun(2).instance(4).done(0).later().sends(0, 1, new SeqArgs(0, 5))),
        drawn(
            Rules.MAX_LAW,
            "Keep the maximum in its own variable. If you compute it from the instances in memory, it falls when they are forgotten.",
            "p1 asked p0 about instance 3, so max() was 3, but after done 3 it is -1.",
            new HandRun(2)
                .instance(3)
                .max(0, -1)
                .exchange(1, 0, new PrepareArgs(3, 1), new PrepareReply(true, 1, -1, null))
                .max(0, 3)
                .done(0)
                .later()
                .max(0, -1)),
        drawn(
            Rules.FORGOTTEN_STAYS,
            "Look for a map that creates an entry on every lookup, and so recreates the instance.",
            "p1's min() is 1, but it promises a ballot in instance 0.",
            new HandRun(2)
                .start(0, "a")
                .done(0)
                .done(1)
                .reported(0, 1, 0)
                .min(1, 1)
                .exchange(0, 1, new PrepareArgs(0, 3), new PrepareReply(true, 3, -1, null))),
        drawn(
            Rules.SENDS_FORGOTTEN,
            "If an instance is forgotten during a round, end the round.",
            "p0's min() is 1, but it sends an accept for instance 0.",
            new HandRun(2)
                .start(0, "a")
                .promised(0, 1, 3)
                .done(0)
                .done(1)
                .reported(1, 0, 0)
                .min(0, 1)
                .reported(0, 1, 0)
                .sends(0, 1, new AcceptArgs(0, 3, HandRun.text("a")))),
        said(
            Rules.VALUES_RELEASED,
            "The report prints the path to the value, for example through a map, a list of calls, or a task that never ends."),
        said(
            Rules.MEMORY_BOUNDED,
            "The simulator counts the objects that a peer's fields reach, before and after further instances are forgotten. Look for a map of ballots or a set of ids that only grows."));
  }
}
