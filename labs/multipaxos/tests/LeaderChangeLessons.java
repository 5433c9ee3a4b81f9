package multipaxos.tests;

import static multipaxos.tests.Steps.append;
import static multipaxos.tests.Steps.complete;
import static multipaxos.tests.Steps.expectWithHeartbeats;
import static multipaxos.tests.Steps.leader;
import static multipaxos.tests.Steps.runUntil;
import static paxoslab.graded.Durations.millis;
import static paxoslab.graded.Durations.seconds;
import static paxoslab.graded.MessageFilter.requests;

import java.util.ArrayList;
import java.util.List;
import multipaxos.api.AcceptArgs;
import multipaxos.api.AcceptReply;
import multipaxos.api.Appender;
import multipaxos.api.Command;
import multipaxos.api.Entry;
import multipaxos.api.HeartbeatReply;
import multipaxos.api.PrepareArgs;
import multipaxos.api.Proposal;
import paxoslab.junit.Lesson;
import paxoslab.junit.Servers;
import paxoslab.junit.Service;
import paxoslab.junit.Topic;
import paxoslab.sim.Verdict;

/** A new leader takes over the slots of earlier ones. */
@Topic(value = "Leader changes", stage = 3)
class LeaderChangeLessons {
  @Lesson(id = "H08", points = 6, seeds = 5, title = "A deposed leader gets nothing chosen")
  void deposed(@Servers(value = 3, clients = 3) Service<Appender> paxos) {
    complete(paxos, 0, 1);
    complete(paxos, 2, 1);
    int old = leader(paxos);
    paxos.partition("s%d c0 c2 | s%d s%d c1".formatted(old, (old + 1) % 3, (old + 2) % 3));
    append(paxos, 0, "x");
    complete(paxos, 1, 2);
    append(paxos, 2, ""); // the old leader's string is stale by now
    paxos.run(millis(600));
    paxos.heal();
    paxos.await();
    complete(paxos, 0, 1);
  }

  @Lesson(id = "H09", points = 6, seeds = 3, title = "The leader fails, and leaves a hole")
  void hole(@Servers(value = 3, clients = 2) Service<Appender> paxos) {
    complete(paxos, 0, 1);
    complete(paxos, 1, 1);
    int old = leader(paxos);
    paxos.rule(
        (message, choices) ->
            message.as(AcceptArgs.class).filter(accept -> has(accept, "x")).isPresent()
                ? Verdict.DROP
                : Verdict.PASS);
    append(paxos, 0, "x");
    paxos.run(millis(20));
    append(paxos, 1, "y");
    paxos.run(millis(20));
    paxos.kill(old);
    paxos.clearRules();
    paxos.await();
  }

  private static boolean has(AcceptArgs accept, String text) {
    return accept.entries().stream().anyMatch(entry -> entry.command().text().equals(text));
  }

  @Lesson(id = "H10", points = 8, seeds = 6, title = "A new leader merges promises, fills holes")
  void takeOver(@Servers(value = 5, clients = 1) Service<Appender> paxos) {
    // s3 led ballot 8 and s4 ballot 9. Each reached only some acceptors, and then failed.
    ScriptedFollower one =
        new ScriptedFollower(9, proposal(2, 8, "a"), proposal(3, 9, "b"), proposal(4, 8, "c"));
    ScriptedFollower other =
        new ScriptedFollower(9, proposal(2, 9, "d"), proposal(3, 8, "e"), proposal(6, 8, "f"));
    int first = 1 + paxos.random().nextInt(2);
    paxos.play(first, one::answer);
    paxos.play(3 - first, other::answer);
    paxos.play(3, request -> null);
    paxos.play(4, request -> null);
    List<Record> replies = new ArrayList<>();
    Entry entry = new Entry(4, proposal(4, 9, "g").command());
    paxos.say(4, 0, new AcceptArgs(9, List.of(entry)), replies::add);
    paxos.rule(requests(PrepareArgs.class).to(2).late(millis(20)));
    leader(paxos);
    boolean announced =
        runUntil(paxos, seconds(5), () -> Math.min(one.executed(), other.executed()) >= 6);
    // The majority needs s0's own vote, so this would explain the failure.
    paxos.expect(
        announced || !replies.contains(new AcceptReply(false, 9)),
        "s0 rejected an accept of ballot 9, although its reply names no higher ballot",
        ScriptedLeaders.WHEN_ACCEPTED);
    expectWithHeartbeats(
        paxos,
        announced,
        "5 s after its first heartbeat, s0 has not announced all of slots 1 to 6 as chosen to both s1 and s2",
        "What must a new leader propose before it receives any client request, and when does it announce a slot as chosen?");
  }

  private static Proposal proposal(int slot, int ballot, String text) {
    return new Proposal(slot, ballot, new Command(text.charAt(0), 1, text));
  }

  @Lesson(id = "H11", points = 5, title = "An old leader's accept arrives late")
  void staleAccept(@Servers(value = 3, clients = 1) Service<Appender> paxos) {
    ScriptedLeaders script = new ScriptedLeaders(paxos);
    int old = script.lead(1);
    script.propose(old, ScriptedLeaders.entry(1, 1, "a"), ScriptedLeaders.entry(3, 3, "c"));
    int current = script.lead(2);
    script.offer(old, ScriptedLeaders.entry(2, 2, "b"));
    // Only s0 accepted slots 1 and 3, and s2 had a majority without its promise.
    script.propose(current, ScriptedLeaders.entry(1, 4, "d"), new Entry(2, Command.NO_OP));
    paxos.expect(
        script.heartbeat(old, List.of()).filter(HeartbeatReply::ok).isEmpty(),
        "s0 replied ok to a heartbeat of ballot %d, although it had promised ballot %d"
            .formatted(old, current),
        "How does a deposed leader learn that a higher ballot exists?");
    script.offer(script.leadUnnoticed(1), ScriptedLeaders.entry(4, 5, "e"));
    script.offer(current, ScriptedLeaders.entry(4, 6, "f"));
    script.prepare(2); // the invariants check what s0 reports
  }
}
