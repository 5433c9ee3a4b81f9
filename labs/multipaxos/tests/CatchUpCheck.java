package multipaxos.tests;

import static multipaxos.tests.MultipaxosSteps.snapshotOf;
import static paxoslab.graded.Durations.seconds;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import multipaxos.api.Appender;
import multipaxos.api.Command;
import multipaxos.api.Entry;
import multipaxos.api.HeartbeatArgs;
import multipaxos.api.HeartbeatReply;
import multipaxos.api.Proposal;
import multipaxos.api.Snapshot;
import paxoslab.junit.Service;
import paxoslab.sim.Message;
import paxoslab.sim.Verdict;

/**
 * Checks that all servers catch up and compact their logs while the clients are idle. It sends no
 * request, because a new command could repair a server that would otherwise stay behind.
 */
public final class CatchUpCheck {
  /** Far more than the handout's limits, because an election may have to come first. */
  private static final int MAX_WAIT_SECONDS = 30;

  private final Service<Appender> paxos;

  /** The last executed slot of each follower, from its latest reply to a heartbeat. */
  private final Map<Integer, Integer> executedByFollower = new HashMap<>();

  /** The receiver of the latest reply to a heartbeat; -1 before the first. */
  private int leader = -1;

  private CatchUpCheck(Service<Appender> paxos) {
    this.paxos = paxos;
  }

  /** Call this when all servers are up and connected, and all operations are complete. */
  public static void run(Service<Appender> paxos) {
    CatchUpCheck check = new CatchUpCheck(paxos);
    paxos.rule((message, _) -> check.observe(message));
    paxos.run(seconds(1)); // The limits on the disk apply only after an idle second.
    int slot = check.highestExecutedSlot();
    for (int server = 0; server < paxos.servers(); server++) {
      check.expectExecuted(server, slot);
      check.expectCompacted(server, slot);
    }
  }

  /** A rule sees who sends a reply, and {@code latest} shows what it says. */
  private Verdict observe(Message message) {
    if (message.reply() && message.is(HeartbeatArgs.class)) {
      leader = message.to();
      paxos
          .latest(HeartbeatReply.class)
          .ifPresent(reply -> executedByFollower.put(message.from(), reply.executed()));
    }
    return Verdict.PASS;
  }

  /**
   * The highest slot that a server has ever reported as executed. All slots up to it are chosen.
   */
  private int highestExecutedSlot() {
    int highest = 0;
    while (true) {
      int known = highest;
      Optional<HeartbeatReply> higher =
          paxos.latest(HeartbeatReply.class, reply -> reply.executed() > known);
      if (higher.isEmpty()) {
        return highest;
      }
      highest = higher.get().executed();
    }
  }

  private void expectExecuted(int server, int slot) {
    // The leader needn't send itself heartbeats, so it may report nothing.
    boolean caughtUp =
        holdsInTime(() -> server == leader || executedByFollower.getOrDefault(server, 0) >= slot);
    String progress =
        executedByFollower.containsKey(server)
            ? "has executed only up to slot " + executedByFollower.get(server)
            : "has replied to no heartbeat";
    paxos.expect(
        caughtUp,
        "slot %d is chosen, but after %d s without faults or clients, %s %s"
            .formatted(slot, MAX_WAIT_SECONDS, paxos.name(server), progress),
        "How does a follower that has missed decisions or a snapshot get them, if no new command arrives?");
  }

  private void expectCompacted(int server, int slot) {
    boolean hasRecentSnapshot =
        holdsInTime(() -> slot - snapshotOf(paxos, server).lastSlot() <= Snapshot.MOST_SLOTS);
    paxos.expect(
        hasRecentSnapshot,
        "slot %d is chosen, but after %d s without faults or clients, the snapshot on the disk of %s covers only %d slots; it may lag by at most %d"
            .formatted(
                slot,
                MAX_WAIT_SECONDS,
                paxos.name(server),
                snapshotOf(paxos, server).lastSlot(),
                Snapshot.MOST_SLOTS),
        "When does a server create a snapshot, also if it catches up while no new command arrives?");
    boolean hasFewSlots = holdsInTime(() -> slotsOnDisk(server, slot) <= Snapshot.MOST_SLOTS);
    paxos.expect(
        hasFewSlots,
        "after %d s without faults or clients, the disk of %s has the commands of %d executed slots; the limit is %d"
            .formatted(
                MAX_WAIT_SECONDS,
                paxos.name(server),
                slotsOnDisk(server, slot),
                Snapshot.MOST_SLOTS),
        "Which slots does a server delete when it creates a snapshot, installs one, or restarts?");
  }

  /** Later slots don't count, because a deposed leader may have left any number of proposals. */
  private long slotsOnDisk(int server, int lastSlot) {
    Stream<Entry> accepted =
        paxos.onDisk(server, Proposal.class).stream()
            .map(proposal -> new Entry(proposal.slot(), proposal.command()));
    return Stream.concat(accepted, paxos.onDisk(server, Entry.class).stream())
        .filter(entry -> entry.slot() <= lastSlot && !Command.NO_OP.equals(entry.command()))
        .map(Entry::slot)
        .distinct()
        .count();
  }

  private boolean holdsInTime(BooleanSupplier condition) {
    for (int waited = 0; waited < MAX_WAIT_SECONDS; waited++) {
      if (condition.getAsBoolean()) {
        return true;
      }
      paxos.run(seconds(1));
    }
    return condition.getAsBoolean();
  }
}
