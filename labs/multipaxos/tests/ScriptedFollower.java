package multipaxos.tests;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import multipaxos.api.AcceptArgs;
import multipaxos.api.AcceptReply;
import multipaxos.api.Command;
import multipaxos.api.Entry;
import multipaxos.api.HeartbeatArgs;
import multipaxos.api.HeartbeatReply;
import multipaxos.api.PrepareArgs;
import multipaxos.api.PrepareReply;
import multipaxos.api.Proposal;
import multipaxos.api.Snapshot;
import multipaxos.api.SnapshotArgs;
import multipaxos.api.SnapshotReply;
import multipaxos.api.SubmitReply;

/**
 * A server that a test runs in place of the student's code. It starts with given proposals, acts as
 * a correct acceptor, and never leads.
 */
public final class ScriptedFollower {
  private final TreeMap<Integer, Proposal> accepted = new TreeMap<>();
  private final Set<Integer> chosen = new HashSet<>();
  private int promised;
  private int executed;

  public ScriptedFollower(int promised, Proposal... proposals) {
    follow(promised, proposals);
  }

  /** A proposal of a client that takes no part in the test. */
  public static Proposal proposal(int slot, int ballot, String text) {
    return new Proposal(slot, ballot, new Command(text.charAt(0), 1, text));
  }

  public int executed() {
    return executed;
  }

  public int promised() {
    return promised;
  }

  /** The highest slot in which it has accepted a proposal, or 0. */
  public int lastSlot() {
    return accepted.isEmpty() ? 0 : accepted.lastKey();
  }

  /** Promises a ballot to another scripted server, and accepts its proposals. */
  public void follow(int ballot, Proposal... proposals) {
    promise(ballot);
    Stream.of(proposals).forEach(proposal -> accepted.put(proposal.slot(), proposal));
  }

  public Record answer(Record request) {
    if (request instanceof PrepareArgs prepare) {
      boolean ok = promise(prepare.ballot());
      List<Proposal> reported = List.copyOf(accepted.tailMap(prepare.fromSlot()).values());
      return new PrepareReply(ok, promised, ok ? reported : List.of(), Snapshot.NONE);
    } else if (request instanceof AcceptArgs accept) {
      boolean ok = promise(accept.ballot());
      for (Entry entry : ok ? accept.entries() : List.<Entry>of()) {
        accepted.put(entry.slot(), new Proposal(entry.slot(), promised, entry.command()));
      }
      return new AcceptReply(ok, promised);
    } else if (request instanceof HeartbeatArgs heartbeat) {
      heartbeat.chosen().forEach(entry -> chosen.add(entry.slot()));
      return new HeartbeatReply(promise(heartbeat.ballot()), promised, executeUpTo(0));
    } else if (request instanceof SnapshotArgs install) {
      return new SnapshotReply(executeUpTo(install.snapshot().lastSlot()));
    }
    return new SubmitReply(false, "");
  }

  private boolean promise(int ballot) {
    promised = Math.max(promised, ballot);
    return ballot == promised;
  }

  /**
   * Skips the slots of a snapshot (0 for none), executes the chosen slots that follow, and returns
   * the last executed slot.
   */
  private int executeUpTo(int snapshotSlot) {
    executed = Math.max(executed, snapshotSlot);
    while (chosen.contains(executed + 1)) {
      executed++;
    }
    return executed;
  }
}
