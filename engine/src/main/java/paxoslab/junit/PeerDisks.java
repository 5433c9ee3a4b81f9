package paxoslab.junit;

import static java.util.concurrent.TimeUnit.MICROSECONDS;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.ToLongFunction;
import paxoslab.diagnose.resources.DiskLeak;
import paxoslab.diagnose.resources.Spending;
import paxoslab.rules.Cause;
import paxoslab.rules.Rules;
import paxoslab.scenario.ScriptPlayer;
import paxoslab.scenario.Supervisor;
import paxoslab.sim.World;
import paxoslab.trace.DiskRecords;
import paxoslab.trace.Finding;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Disk;
import paxoslab.trace.TraceEvent.DiskOp;
import paxoslab.trace.TraceEvent.Start;
import paxoslab.wire.Value;

/** The peers' disks in a test: their speed, their syncs and their contents. */
public final class PeerDisks {
  private final World world;
  private final Supervisor supervisor;
  private final ScriptPlayer player;

  PeerDisks(World world, Supervisor supervisor, ScriptPlayer player) {
    this.world = world;
    this.supervisor = supervisor;
    this.player = player;
  }

  /** Makes every sync that begins from now on take this long; zero restores the usual time. */
  public void delaySyncs(Duration time) {
    player.step("delay-syncs", () -> world.delaySyncs(MICROSECONDS.convert(time)));
  }

  /** How often peers have called {@code env.disk().sync()} so far. */
  public int syncs() {
    return syncsAfter(0).size();
  }

  private List<Disk> syncsAfter(int skipped) {
    return RunIndex.eventsOfType(supervisor.events(), Disk.class)
        .filter(disk -> disk.op() == DiskOp.SYNC)
        .skip(skipped)
        .toList();
  }

  /** Expects at most this many syncs since an earlier count. */
  public void expectSyncs(int since, int atMost) {
    List<Disk> newSyncs = syncsAfter(since);
    if (newSyncs.size() > atMost && !player.isPartial()) {
      Finding violation = supervisor.finding(Rules.SYNC_BUDGET, "");
      supervisor.fail(
          new Spending(supervisor.header(), supervisor.events(), Spending.Resource.SYNCS, newSyncs)
              .explain(violation, newSyncs.size(), atMost, /* limitUnits= */ 0));
    }
  }

  /** Expects that no disk holds more than this many characters in its values, synced or not. */
  public void expectBelow(long maxCharacters) {
    DiskRecords disks = new DiskRecords(supervisor.events());
    for (int peer = 0; peer < world.peers(); peer++) {
      long characters = disks.values(peer).stream().mapToLong(Value::letters).sum();
      expectAtMost(peer, characters, maxCharacters, "characters", DiskLeak::characters);
    }
  }

  /**
   * Expects that no disk holds more than this many different strings that were proposed only in
   * instances below its peer's {@code min()}.
   */
  public void expectForgottenDeleted(int maxValues) {
    DiskRecords disks = new DiskRecords(supervisor.events());
    for (int peer = 0; peer < world.peers(); peer++) {
      Set<Value> forgotten = stringsProposedBelow(world.knowledge().min(peer));
      List<Value> stored = disks.values(peer);
      forgotten.removeIf(value -> stored.stream().noneMatch(record -> record.contains(value)));
      expectAtMost(
          peer,
          forgotten.size(),
          maxValues,
          "values",
          write ->
              forgotten.stream().filter(Objects.requireNonNull(write.value())::contains).count());
    }
  }

  private Set<Value> stringsProposedBelow(int min) {
    Map<Value, Integer> highestInstance = new HashMap<>();
    for (TraceEvent event : supervisor.events()) {
      if (event instanceof Start start && start.value() instanceof Value.Text text) {
        highestInstance.merge(text, start.seq(), Math::max);
      }
    }
    highestInstance.values().removeIf(seq -> seq >= min);
    return highestInstance.keySet();
  }

  private void expectAtMost(
      int peer, long used, long limit, String unit, ToLongFunction<Disk> sizeOfWrite) {
    // Without some of its steps, such as a call of done, the test expects nothing.
    if (used <= limit || player.isPartial()) {
      return;
    }
    String text =
        String.format(
            Locale.ROOT,
            "%s's disk still has %,d %s after its instances were forgotten, but the limit is %,d",
            supervisor.name(peer),
            used,
            unit,
            limit);
    Finding violation =
        supervisor.finding(Rules.VALUES_RELEASED, text, peer).because(Cause.RECORD_KEPT);
    supervisor.fail(
        new DiskLeak(supervisor.header(), supervisor.events()).explain(violation, sizeOfWrite));
  }
}
