package paxoslab.junit;

import java.util.List;
import java.util.Locale;
import paxoslab.diagnose.resources.DiskLeak;
import paxoslab.diagnose.resources.Spending;
import paxoslab.rules.Cause;
import paxoslab.rules.Rules;
import paxoslab.scenario.ScriptPlayer;
import paxoslab.scenario.Supervisor;
import paxoslab.sim.World;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent.Disk;
import paxoslab.trace.TraceEvent.DiskOp;
import paxoslab.wire.Value;

/** Checks the syncs and the contents of the peers' disks in a test. */
public final class PeerDisks {
  private final World world;
  private final Supervisor supervisor;
  private final ScriptPlayer player;

  PeerDisks(World world, Supervisor supervisor, ScriptPlayer player) {
    this.world = world;
    this.supervisor = supervisor;
    this.player = player;
  }

  /** How often peers have called {@code env.disk().sync()} so far. */
  public int syncs() {
    return syncsAfter(0).size();
  }

  private List<Disk> syncsAfter(int skipped) {
    return supervisor.events().stream()
        .filter(Disk.class::isInstance)
        .map(Disk.class::cast)
        .filter(disk -> disk.op() == DiskOp.SYNC)
        .skip(skipped)
        .toList();
  }

  /** Expects at most this many syncs since an earlier count. */
  public void expectSyncs(int since, int atMost) {
    List<Disk> newSyncs = syncsAfter(since);
    if (newSyncs.size() > atMost && !player.isPartial()) {
      Finding violation = supervisor.finding(Rules.SYNC_BUDGET.id(), "");
      supervisor.fail(
          new Spending(supervisor.header(), supervisor.events(), Spending.Resource.SYNCS, newSyncs)
              .explain(violation, newSyncs.size(), atMost, /* limitUnits= */ 0));
    }
  }

  /** Expects that no disk holds more than this many characters in its values. */
  public void expectBelow(long maxCharacters) {
    if (player.isPartial()) {
      return; // Without some of its steps, such as a call of done, the test expects nothing.
    }
    for (int peer = 0; peer < world.peers(); peer++) {
      long characters = world.disk(peer).values().stream().mapToLong(Value::letters).sum();
      if (characters > maxCharacters) {
        String text =
            String.format(
                Locale.ROOT,
                "%s's disk still has %,d characters after its instances were forgotten, but the limit is %,d",
                supervisor.name(peer),
                characters,
                maxCharacters);
        Finding violation =
            supervisor
                .finding(Rules.VALUES_RELEASED.id(), text, peer)
                .because(Cause.RECORD_KEPT.id());
        supervisor.fail(
            new DiskLeak(supervisor.header(), supervisor.events())
                .explain(violation, DiskLeak::characters));
      }
    }
  }
}
