package multipaxos.reference;

import java.util.List;
import java.util.TreeMap;
import multipaxos.api.AcceptArgs;
import multipaxos.api.AcceptReply;
import multipaxos.api.Entry;
import multipaxos.api.PrepareArgs;
import multipaxos.api.PrepareReply;
import multipaxos.api.Proposal;
import multipaxos.api.Snapshot;
import paxoslab.api.Disk;

/**
 * A server's persistent state: one promise for all slots, a snapshot, and one proposal for each
 * later slot. A handler builds its reply and then syncs, because other tasks run during the sync.
 */
final class Acceptor {
  private final Disk disk;
  private final TreeMap<Integer, Proposal> accepted = new TreeMap<>();
  private int promised;
  private Snapshot snapshot;

  Acceptor(Disk disk) {
    this.disk = disk;
    promised = disk.read("promised", -1);
    snapshot = disk.read("snapshot", Snapshot.NONE);
    for (String name : disk.names()) {
      if (name.startsWith("slot-")) {
        Proposal proposal = disk.read(name, null);
        accepted.put(proposal.slot(), proposal);
      }
    }
    discardCoveredSlots(); // a crash may have interrupted this
  }

  int promised() {
    return promised;
  }

  Snapshot snapshot() {
    return snapshot;
  }

  /** Raises the promise to this ballot. Returns false if the promise is higher. */
  boolean promise(int ballot) {
    if (ballot > promised) {
      promised = ballot;
      disk.write("promised", promised);
    }
    return ballot == promised;
  }

  PrepareReply prepare(PrepareArgs args) {
    if (!promise(args.ballot())) {
      return new PrepareReply(false, promised, List.of(), Snapshot.NONE);
    }
    List<Proposal> reported = List.copyOf(accepted.tailMap(args.fromSlot()).values());
    Snapshot discarded = args.fromSlot() <= snapshot.lastSlot() ? snapshot : Snapshot.NONE;
    disk.sync();
    return new PrepareReply(true, args.ballot(), reported, discarded);
  }

  AcceptReply accept(AcceptArgs args) {
    if (!promise(args.ballot())) {
      return new AcceptReply(false, promised);
    }
    for (Entry entry : args.entries()) {
      if (entry.slot() > snapshot.lastSlot()) { // otherwise promises report the snapshot
        Proposal proposal = new Proposal(entry.slot(), args.ballot(), entry.command());
        accepted.put(entry.slot(), proposal);
        disk.write("slot-" + entry.slot(), proposal);
      }
    }
    disk.sync();
    return new AcceptReply(true, args.ballot());
  }

  /** Needs no sync: a crash that keeps a deletion also keeps the snapshot written before it. */
  void compact(Snapshot newer) {
    snapshot = newer;
    disk.write("snapshot", snapshot);
    discardCoveredSlots();
  }

  private void discardCoveredSlots() {
    while (!accepted.isEmpty() && accepted.firstKey() <= snapshot.lastSlot()) {
      disk.delete("slot-" + accepted.pollFirstEntry().getKey());
    }
  }
}
