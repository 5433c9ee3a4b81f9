package multipaxos.tests;

import static multipaxos.tests.Steps.append;
import static multipaxos.tests.Steps.complete;
import static multipaxos.tests.Steps.favour;
import static multipaxos.tests.Steps.leader;
import static multipaxos.tests.Steps.reboot;
import static multipaxos.tests.Steps.snapshotOf;
import static paxoslab.graded.Durations.millis;
import static paxoslab.graded.Durations.seconds;
import static paxoslab.graded.MessageFilter.repliesTo;
import static paxoslab.graded.MessageFilter.requests;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import multipaxos.api.AcceptArgs;
import multipaxos.api.Appender;
import multipaxos.api.Command;
import multipaxos.api.Entry;
import multipaxos.api.HeartbeatArgs;
import multipaxos.api.Result;
import multipaxos.api.Snapshot;
import multipaxos.api.SnapshotArgs;
import multipaxos.api.SubmitArgs;
import paxoslab.junit.Attested;
import paxoslab.junit.CrashPoint;
import paxoslab.junit.Lesson;
import paxoslab.junit.Servers;
import paxoslab.junit.Service;
import paxoslab.junit.Topic;

/** Tests log compaction, and catching up from a snapshot. */
@Topic(value = "Snapshots", stage = 5)
class SnapshotLessons {
  /** Enough commands to force a snapshot. */
  private static final int MANY = Snapshot.MOST_SLOTS + 10;

  @Lesson(id = "H15", points = 3, title = "Executed slots are removed from the disk")
  void disk(@Servers(value = 3, clients = 1) Service<Appender> paxos) {
    for (int round = 1; round <= 2; round++) {
      complete(paxos, 0, MANY);
      paxos.run(seconds(1));
      for (int server = 0; server < paxos.servers(); server++) {
        expectCompact(paxos, server, round * MANY);
      }
    }
  }

  private static void expectCompact(Service<Appender> paxos, int server, int slots) {
    int covered = snapshotOf(paxos, server).lastSlot();
    paxos.expect(
        slots - covered <= Snapshot.MOST_SLOTS,
        "at least %d slots are chosen, but the disk of %s has %s; a snapshot may lag by at most %d slots"
            .formatted(
                slots,
                paxos.name(server),
                covered == 0 ? "no Snapshot" : "a snapshot up to slot " + covered,
                Snapshot.MOST_SLOTS),
        "When does this server create a snapshot, when does the leader send it one, and where does it store them?");
    long kept = paxos.onDisk(server, Command.class).stream().distinct().count();
    paxos.expect(
        kept <= Snapshot.MOST_SLOTS,
        "%s still has %d commands on its disk, although no more commands arrive; the limit is %d"
            .formatted(paxos.name(server), kept, Snapshot.MOST_SLOTS),
        "When does a server delete commands from its disk, and which ones?");
  }

  @Attested
  @Lesson(id = "H16", points = 3, title = "Memory is released, also while a server is down")
  void memory(@Servers(value = 3, clients = 1) Service<Appender> paxos) {
    complete(paxos, 0, 1);
    paxos.kill((leader(paxos) + 1) % 3);
    List<String> old = List.of("first", "second", "third");
    paxos.followValues(old);
    old.forEach(text -> append(paxos, 0, text));
    paxos.await();
    complete(paxos, 0, 2 * MANY);
    paxos.run(seconds(2));
    paxos.expectValuesReleased();
  }

  @Lesson(id = "H17", points = 3, seeds = 2, title = "A follower catches up from a snapshot")
  void catchUp(@Servers(value = 3, clients = 1) Service<Appender> paxos) {
    complete(paxos, 0, 3);
    paxos.run(millis(300));
    int lagging = (leader(paxos) + 1) % 3;
    paxos.crash(lagging);
    complete(paxos, 0, MANY);
    paxos.run(seconds(1));
    paxos.restart(lagging);
    paxos.run(seconds(3));
    expectCompact(paxos, lagging, MANY + 3);
    int leader = leader(paxos);
    if (leader != lagging) {
      paxos.kill(leader);
      favour(paxos, lagging);
    }
    complete(paxos, 0, 1);
    if (leader != lagging) {
      firstSnapshotIsLost(paxos, leader);
    }
  }

  private static void firstSnapshotIsLost(Service<Appender> paxos, int down) {
    complete(paxos, 0, MANY);
    paxos.run(seconds(1));
    paxos.rule(requests(SnapshotArgs.class).lost());
    paxos.restart(down);
    paxos.run(millis(700));
    paxos.clearRules();
    paxos.run(seconds(3));
    expectCompact(paxos, down, paxos.client(0).completed());
  }

  @Lesson(id = "H18", points = 3, seeds = 2, title = "A server that lags behind becomes leader")
  void laggingLeader(@Servers(value = 3, clients = 1) Service<Appender> paxos) {
    int lagging = (leader(paxos) + 1) % 3;
    paxos.crash(lagging);
    complete(paxos, 0, MANY);
    paxos.run(seconds(1));
    paxos.kill(leader(paxos));
    paxos.restart(lagging);
    favour(paxos, lagging);
    complete(paxos, 0, 2);
  }

  @Lesson(id = "H19", points = 2, seeds = 6, title = "Stale messages; a crash during a snapshot")
  void staleMessages(@Servers(value = 3, clients = 1) Service<Appender> paxos) {
    List<Entry> log = entries(1, 10 + MANY);
    ScriptedLeaders script = new ScriptedLeaders(paxos);
    script.propose(script.lead(1), ScriptedLeaders.entry(11, 11, "lost,"));
    int ballot = script.lead(2);
    script.propose(ballot, log.subList(11, log.size()).toArray(Entry[]::new));
    script.choose(ballot, log);
    script.install(2, snapshot(log, 10));
    script.announce(ballot, log.subList(7, 11), 11);
    script.install(2, snapshot(log, 5));
    script.propose(ballot, log.get(1));
    script.announce(ballot, List.of(), 11);
    ballot = script.lead(1);
    script.announce(ballot, log.subList(11, log.size()), log.size());
    for (int beat = 0; beat < 10; beat++) {
      paxos.run(millis(100));
      script.heartbeat(ballot, List.of());
    }
    expectCompact(paxos, 0, log.size());
    Snapshot taken = snapshotOf(paxos, 0);
    String expected = snapshot(log, taken.lastSlot()).state();
    paxos.expect(
        taken.state().equals(expected),
        "the snapshot of s0 up to slot %d has \"%s\" instead of \"%s\""
            .formatted(taken.lastSlot(), taken.state(), expected),
        "Which commands did s0 execute, and on which state?");
    script.prepareFrom(2, taken.lastSlot()); // it lacks only the snapshot's last slot
    crashInSnapshot(paxos, script, script.lead(1), entries(log.size() + 1, log.size() + MANY));
    paxos.added(
        "each-write",
        () -> {
          List<Entry> chosen = new ArrayList<>(entries(1, log.size() + MANY));
          catchUpAfterCrash(script, chosen);
          crashAtEachWriteOfInstall(paxos, script, chosen);
        });
  }

  /** Whichever writes survive, s0 must still report each slot, or a snapshot that covers it. */
  private static void crashInSnapshot(
      Service<Appender> paxos, ScriptedLeaders script, int ballot, List<Entry> entries) {
    script.propose(ballot, entries.toArray(Entry[]::new));
    paxos.rule(repliesTo(HeartbeatArgs.class).from(0).crash(millis(5)));
    script.heartbeat(ballot, entries);
    paxos.clearRules();
    paxos.run(millis(10));
    script.prepare(2);
  }

  private static List<Entry> entries(int first, int last) {
    return IntStream.rangeClosed(first, last)
        .mapToObj(slot -> ScriptedLeaders.entry(slot, slot, slot + ","))
        .toList();
  }

  private static Snapshot snapshot(List<Entry> log, int lastSlot) {
    String state =
        log.stream()
            .limit(lastSlot)
            .map(entry -> entry.command().text())
            .collect(Collectors.joining());
    return new Snapshot(lastSlot, state, List.of(new Result(9, lastSlot, state)));
  }

  @Lesson(id = "H20", points = 3, seeds = 2, title = "Retries after a snapshot and a restart")
  void retryAfterSnapshot(@Servers(value = 3, clients = 2) Service<Appender> paxos) {
    complete(paxos, 0, 1);
    paxos.rule(repliesTo(SubmitArgs.class).to(paxos.node("c0")).lost());
    append(paxos, 0, "x");
    paxos.run(millis(100));
    paxos.partition("c0 | s0 s1 s2 c1");
    complete(paxos, 1, MANY);
    paxos.run(seconds(1));
    complete(paxos, 1, 1); // its sync also covers the snapshots
    reboot(paxos, 0, 1, 2);
    paxos.clearRules();
    paxos.heal();
    paxos.await();
    complete(paxos, 1, 1);
  }

  @Lesson(
      id = "H25",
      splitFrom = "H19",
      points = 1,
      seeds = 1,
      title = "A crash at each write of an accept or snapshot")
  void acceptorAtEachWrite(@Servers(value = 3, clients = 1) Service<Appender> paxos) {
    ScriptedLeaders script = new ScriptedLeaders(paxos);
    List<Entry> log = new ArrayList<>();
    // s0 replaces a proposal, at a ballot whose prepare it has missed.
    CrashPoint.each(
        paxos,
        point -> {
          int slot = log.size() + 1;
          script.propose(script.lead(1), ScriptedLeaders.entry(slot, slot, "lost,"));
          List<Entry> added = entries(slot, slot);
          AcceptArgs again = new AcceptArgs(script.leadUnnoticed(2), added);
          script.choose(again.ballot(), added);
          log.addAll(added);
          point.crashDuring(0, millis(50), () -> paxos.say(2, 0, again));
          catchUpAfterCrash(script, log);
        });
    crashAtEachWriteOfInstall(paxos, script, log);
    // It takes its own.
    CrashPoint.each(
        paxos,
        point -> {
          int ballot = script.lead(1);
          List<Entry> added = extend(script, ballot, log, Snapshot.MOST_SLOTS + 2);
          Record chosen =
              new HeartbeatArgs(ballot, paxos.name(1), added.subList(0, added.size() - 1));
          point.crashDuring(0, millis(100), () -> paxos.say(1, 0, chosen));
          catchUpAfterCrash(script, log);
        });
  }

  /** s0 installs a snapshot, and must keep the later slots. */
  private static void crashAtEachWriteOfInstall(
      Service<Appender> paxos, ScriptedLeaders script, List<Entry> log) {
    CrashPoint.each(
        paxos,
        point -> {
          extend(script, script.lead(1), log, 3);
          Record install = new SnapshotArgs(snapshot(log, log.size() - 1));
          point.crashDuring(0, millis(50), () -> paxos.say(1, 0, install));
          catchUpAfterCrash(script, log);
        });
  }

  /** All servers accept this many new slots, and s0 doesn't learn that they are chosen. */
  private static List<Entry> extend(
      ScriptedLeaders script, int ballot, List<Entry> log, int slots) {
    List<Entry> added = entries(log.size() + 1, log.size() + slots);
    script.propose(ballot, added.toArray(Entry[]::new));
    script.choose(ballot, added);
    log.addAll(added);
    return added;
  }

  /** The promise shows the invariants what s0 has kept. */
  private static void catchUpAfterCrash(ScriptedLeaders script, List<Entry> log) {
    int ballot = script.lead(2);
    script.install(2, snapshot(log, log.size()));
    script.announce(ballot, List.of(), log.size());
  }
}
