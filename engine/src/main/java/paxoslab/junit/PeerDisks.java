package paxoslab.junit;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Rules;
import paxoslab.scenario.ScriptPlayer;
import paxoslab.scenario.Supervisor;
import paxoslab.sim.World;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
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
    if (newSyncs.size() > atMost) {
      String commonestLine = RunIndex.mostCommonLine(newSyncs);
      String text =
          "peers waited %,d times for their disks; the limit is %,d"
              .formatted(newSyncs.size(), atMost);
      String where = commonestLine == null ? "" : "; the most frequent line is " + commonestLine;
      fail(Rules.SYNC_BUDGET, text + where, newSyncs.get(newSyncs.size() - 1), commonestLine);
    }
  }

  /** Expects that no disk holds more than this many characters in its values. */
  public void expectBelow(long maxCharacters) {
    for (int peer = 0; peer < world.peers(); peer++) {
      long characters = world.disk(peer).values().stream().mapToLong(Value::letters).sum();
      if (characters > maxCharacters) {
        Disk write = largestWrite(peer);
        String text =
            String.format(
                Locale.ROOT,
                "%s's disk still holds values of about %,d characters, although their instances are"
                    + " forgotten, for example under the name \"%s\"",
                supervisor.name(peer),
                // Numbers and records count as one each, so the last digits mean nothing.
                BigDecimal.valueOf(characters).round(new MathContext(2)).longValue(),
                write.name());
        fail(Rules.VALUES_RELEASED, text, write, write.at());
      }
    }
  }

  /** The write of the largest value that a disk holds. */
  private Disk largestWrite(int peer) {
    String name =
        world.disk(peer).entrySet().stream()
            .max(Map.Entry.comparingByValue((a, b) -> Long.compare(a.letters(), b.letters())))
            .orElseThrow()
            .getKey();
    return supervisor.events().stream()
        .filter(event -> event instanceof Disk disk && disk.op() == DiskOp.WRITE)
        .map(Disk.class::cast)
        .filter(disk -> disk.peer() == peer && name.equals(disk.name()))
        .reduce((earlier, later) -> later)
        .orElseThrow();
  }

  private void fail(RuleEntry rule, String text, TraceEvent evidence, @Nullable String sourceLine) {
    if (player.isPartial()) {
      return; // Without some of its steps, such as a call of done, the test expects nothing.
    }
    supervisor.fail(
        supervisor
            .finding(rule.id(), text)
            .at(evidence.id(), evidence.peer())
            .shownBy(List.of(evidence.id()), sourceLine));
  }
}
