package paxoslab.visualizer.docs;

import static paxoslab.visualizer.docs.Entry.drawn;

import java.util.List;
import paxoslab.api.AcceptArgs;
import paxoslab.api.AcceptReply;
import paxoslab.api.PrepareArgs;
import paxoslab.api.PrepareReply;
import paxoslab.rules.Rules;
import paxoslab.visualizer.sample.HandRun;

/** Ballots, acceptors, proposers. */
final class VoteEntries {
  private VoteEntries() {}

  static List<Entry> ballots() {
    return List.of(
        drawn(
            Rules.BALLOT_FRESH,
            "The rejection says which ballot to exceed. If no reply came, you may repeat the request with the same ballot.",
            "p1 rejects ballot 3 because it has promised 5, but p0 uses 3 again.",
            new HandRun(3)
                .promised(2, 1, 5)
                .refused(0, 1, 3, 5)
                .sends(0, 1, new PrepareArgs(0, 3))),
        drawn(
            Rules.BALLOT_UNIQUE,
            "If acceptors promise only strictly higher ballots, a shared ballot merely wastes rounds: only one of its proposers can get a majority of promises, so it still has one value. If they compare with `>=`, it violates agreement.",
            "p0 has used ballot 3, and now p2 uses it too.",
            new HandRun(3).promised(0, 1, 3).sends(2, 1, new PrepareArgs(0, 3))),
        drawn(
            Rules.ONE_VALUE_PER_BALLOT,
            "Concurrent rounds must not share the variable that holds their ballot or value.",
            "At ballot 3, p0 sends \"a\" to p1 and \"b\" to p2.",
            new HandRun(3)
                .start(2, "b")
                .start(0, "a")
                .promised(0, 1, 3)
                .accepted(0, 1, 3, "a")
                .sends(0, 2, accept(3, "b"))));
  }

  static List<Entry> acceptors() {
    return List.of(
        drawn(
            Rules.PROMISE_RISES,
            "Accepting a ballot also raises the promise to it. A duplicate of a prepare may get the same reply again, even after a higher promise.",
            "p1 promises ballot 5, and then ballot 3.",
            new HandRun(3)
                .promised(2, 1, 5)
                .exchange(0, 1, new PrepareArgs(0, 3), new PrepareReply(true, 3, -1, null))),
        drawn(
            Rules.PROMISE_HONEST,
            "If an acceptor reports nothing, an older proposal, or its promised ballot instead, a second value can be chosen.",
            "p1 has accepted \"a\" at ballot 3, but reports nothing to p2.",
            new HandRun(3)
                .start(0, "a")
                .promised(0, 1, 3)
                .accepted(0, 1, 3, "a")
                .exchange(2, 1, new PrepareArgs(0, 5), new PrepareReply(true, 5, -1, null))),
        drawn(
            Rules.PROMISE_KEPT,
            "The proposer of n relies on this: otherwise a value that no promise reported could still be chosen below n.",
            "p1 promises ballot 5, and then accepts ballot 3.",
            new HandRun(3)
                .start(0, "a")
                .promised(0, 1, 3)
                .promised(2, 1, 5)
                .exchange(0, 1, accept(3, "a"), new AcceptReply(true, 3))),
        drawn(
            Rules.REFUSES_FRESH_BALLOT,
            "Needless rejections are safe, but prevent decisions. Look for `>` where accept needs `>=`, ballots compared as Integer objects, or one promise for all instances. An acceptor must not reject because its own application has called done, since other peers may still have to learn.",
            "p1 has promised no ballot above 5, but rejects 6.",
            new HandRun(3)
                .promised(2, 1, 5)
                .exchange(0, 1, new PrepareArgs(0, 6), new PrepareReply(false, 5, -1, null))),
        drawn(
            Rules.REPLY_FIELDS,
            "A wrong field may not harm your own code, but other peers and applications rely on it. For example, reply ok to an updateDoneSeqs whose number you already knew, or its sender may retry forever. A promise without a vote should report -1 and null, or a proposer may adopt a value that nobody accepted.",
            "p1 has promised ballot 5, but its rejection reports -1.",
            new HandRun(3)
                .promised(2, 1, 5)
                .exchange(0, 1, new PrepareArgs(0, 3), new PrepareReply(false, -1, -1, null))));
  }

  static List<Entry> proposers() {
    return List.of(
        drawn(
            Rules.QUORUM_BEFORE_ACCEPT,
            "A majority is more than half of all peers, not of those that replied. Don't count a rejection, a lost reply, a reply from an earlier round, or a second reply from the same acceptor.",
            "p0 has received no promise for ballot 3, but sends accept anyway.",
            new HandRun(3)
                .start(0, "a")
                .loses(0, 1, new PrepareArgs(0, 3))
                .sends(0, 1, accept(3, "a"))),
        drawn(
            Rules.VALUE_ADOPTED,
            "A reported value may already be chosen. A proposal that the proposer knows from elsewhere, such as its own acceptor, counts as reported too.",
            "The promise reports \"a\" at ballot 3 to p2, but p2 proposes its own \"b\".",
            new HandRun(3)
                .start(0, "a")
                .promised(0, 1, 3)
                .accepted(0, 1, 3, "a")
                .start(2, "b")
                .promised(2, 1, 5, 3, "a")
                .sends(2, 1, accept(5, "b"))),
        drawn(
            Rules.VALUE_PROPOSED,
            "A peer must not invent a value, or take it from another instance.",
            "The application passed \"a\" to start, but p0 proposes \"z\".",
            new HandRun(3).start(0, "a").promised(0, 1, 3).sends(0, 1, accept(3, "z"))),
        drawn(
            Rules.ONE_CHOICE,
            "If this is the only violation, look at the votes that the simulator can't see.",
            "p2 uses ballot 5 itself, but then accepts ballot 3 from p0: p1 and p2 choose \"a\","
                + " and then p0 and p1 choose \"b\".",
            new HandRun(3)
                .start(0, "a")
                .promised(0, 1, 3)
                .start(2, "b")
                .promised(2, 0, 5)
                .accepted(2, 0, 5, "b")
                .accepted(0, 1, 3, "a")
                .accepted(0, 2, 3, "a")
                .accepted(2, 1, 5, "b")));
  }

  private static AcceptArgs accept(int n, String value) {
    return new AcceptArgs(0, n, HandRun.text(value));
  }
}
