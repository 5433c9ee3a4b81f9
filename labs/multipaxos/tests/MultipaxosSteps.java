package multipaxos.tests;

import static paxoslab.graded.Durations.seconds;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import multipaxos.api.AcceptArgs;
import multipaxos.api.Appender;
import multipaxos.api.HeartbeatArgs;
import multipaxos.api.PrepareArgs;
import multipaxos.api.Snapshot;
import paxoslab.junit.Service;
import paxoslab.sim.Verdict;

/**
 * Actions that several Multi-Paxos tests share, such as waiting for a leader. A test can't inspect
 * the servers, so the current leader and ballot are inferred from the heartbeats sent so far.
 */
public final class MultipaxosSteps {
  /** About twenty election timeouts. */
  public static final Duration MAX_ELECTION_TIME = seconds(10);

  /** Outlasts a timeout of ten minutes, even one that is checked only once a minute. */
  public static final Duration SILENCE = Duration.ofMinutes(12);

  private static final int POLLS = 500;

  private MultipaxosSteps() {}

  /** Lets time pass until the condition holds; returns false if it doesn't in time. */
  public static boolean runUntil(Service<Appender> paxos, Duration limit, BooleanSupplier done) {
    for (int poll = 0; poll < POLLS && !done.getAsBoolean(); poll++) {
      paxos.run(limit.dividedBy(POLLS));
    }
    return done.getAsBoolean();
  }

  /** Waits for the first heartbeat, and returns the server that leads the highest ballot. */
  public static int awaitLeader(Service<Appender> paxos) {
    paxos.expect(
        runUntil(paxos, MAX_ELECTION_TIME, () -> highestBallot(paxos) >= 0),
        "no server sent a heartbeat within 10 s",
        "Which task starts phase 1, how many promises does it wait for, and what then starts the heartbeats?");
    int ballot = highestBallot(paxos);
    String leaderName =
        paxos
            .latest(HeartbeatArgs.class, heartbeat -> heartbeat.ballot() == ballot)
            .map(HeartbeatArgs::leader)
            .orElse(null);
    OptionalInt leader =
        IntStream.range(0, paxos.servers())
            .filter(server -> paxos.name(server).equals(leaderName))
            .findFirst();
    paxos.expect(
        leader.isPresent(),
        "a heartbeat names \"%s\" as its leader, which is not a server's address"
            .formatted(leaderName),
        "Which element of the list of servers is this server's own address?");
    return leader.orElse(0);
  }

  /** Whether any server has sent an accept with a ballot above this one. */
  public static boolean hasProposedAbove(Service<Appender> paxos, int ballot) {
    return paxos.latest(AcceptArgs.class, accept -> accept.ballot() > ballot).isPresent();
  }

  /** Waits until s0 proposes again, after scripted servers have promised this ballot. */
  public static void awaitTakeOver(Service<Appender> paxos, int ballot) {
    expectWithHeartbeats(
        paxos,
        runUntil(paxos, MAX_ELECTION_TIME, () -> hasProposedAbove(paxos, ballot)),
        "10 s after a majority promised ballot %d to a server that then failed, s0 has proposed nothing at a higher ballot, although a slot is unfinished"
            .formatted(ballot),
        "What does a server do when a reply names a higher ballot, and what must a new leader propose?");
  }

  /**
   * Fails the test unless the condition holds. If it fails and no server has sent another a
   * heartbeat, reports that instead, as the more basic problem.
   */
  public static void expectWithHeartbeats(
      Service<Appender> paxos, boolean holds, String otherwise, String question) {
    if (!holds && paxos.remoteCalls(HeartbeatArgs.class) == 0) {
      awaitLeader(paxos);
      paxos.expect(
          paxos.remoteCalls(HeartbeatArgs.class) > 0,
          "no server has sent a heartbeat to another server",
          "To which addresses does a leader send its heartbeats?");
    }
    paxos.expect(holds, otherwise, question);
  }

  /** The highest ballot of any heartbeat, or -1. */
  public static int highestBallot(Service<Appender> paxos) {
    int highest = -1;
    while (true) {
      int known = highest;
      var higher = paxos.latest(HeartbeatArgs.class, heartbeat -> heartbeat.ballot() > known);
      if (higher.isEmpty()) {
        return highest;
      }
      highest = higher.get().ballot();
    }
  }

  /** Starts an append at a client, without waiting for it. */
  public static void append(Service<Appender> paxos, int client, String text) {
    paxos.client(client).ask(c -> c.append(text));
  }

  /** An idle client appends this many strings, such as A1 and A2, and the test waits for them. */
  public static void appendAndWait(Service<Appender> paxos, int client, int commands) {
    int before = paxos.client(client).completed();
    for (int i = 1; i <= commands; i++) {
      // Capital letters, because in a diagram b1 means ballot 1, and c1 is a client.
      append(paxos, client, "%c%d".formatted('A' + client, before + i));
    }
    paxos.await(List.of(paxos.client(client)));
  }

  /** Cuts the links between a server and the other servers. Clients still reach it. */
  public static void isolate(Service<Appender> paxos, int server) {
    for (int other = 0; other < paxos.servers(); other++) {
      if (other != server) {
        paxos.cut(server, other);
        paxos.cut(other, server);
      }
    }
  }

  /** Crashes servers at the same time, and restarts them. */
  public static void reboot(Service<Appender> paxos, int... servers) {
    IntStream.of(servers).forEach(paxos::crash);
    IntStream.of(servers).forEach(paxos::restart);
  }

  /**
   * Tries to make this server the leader, by dropping the others' prepares for up to 3 s. The test
   * continues even if it doesn't lead.
   */
  public static void tryToElect(Service<Appender> paxos, int server) {
    int before = highestBallot(paxos);
    paxos.rule((message, _) ->
        message.is(PrepareArgs.class) && !message.reply() && message.from() != server
            ? Verdict.DROP
            : Verdict.PASS);
    runUntil(paxos, seconds(3), () -> highestBallot(paxos) > before);
    paxos.clearRules();
  }

  /** The newest snapshot on a server's disk. */
  public static Snapshot snapshotOf(Service<Appender> paxos, int server) {
    return paxos.onDisk(server, Snapshot.class).stream()
        .max(Comparator.comparingInt(Snapshot::lastSlot))
        .orElse(Snapshot.NONE);
  }

  /** Lets {@link #SILENCE} pass, or less if the nodes send very many messages. */
  public static void waitInSilence(Service<Appender> paxos) {
    paxos.runBetween(seconds(10), SILENCE);
  }
}
