package paxoslab.diagnose;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import paxoslab.trace.DiskRecords;
import paxoslab.trace.Facts;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Disk;
import paxoslab.trace.TraceEvent.DiskOp;
import paxoslab.trace.TraceEvent.Restart;
import paxoslab.wire.Brief;

/**
 * Formats the "Disk" section of a report: the writes that a node's crashes lost, and the records
 * that it read after its restart, if a replay has found them.
 */
final class RecoveryText {
  private RecoveryText() {}

  /** Empty unless the blamed node restarted among the events of the evidence. */
  static String of(Finding finding, List<TraceEvent> past, TraceIndex index) {
    Facts.Recovery recovery = finding.facts().recovery();
    Restart restart =
        TraceIndex.eventsOfType(past, Restart.class)
            .filter(event ->
                recovery == null
                    ? event.peer() == finding.peer() && finding.evidence().contains(event.id())
                    : event.id() == recovery.restart())
            .reduce((_, later) -> later)
            .orElse(null);
    if (restart == null) {
      return "";
    }
    List<Disk> changes =
        index
            .eventsBefore(restart.id(), Disk.class)
            .filter(d -> d.peer() == restart.peer())
            .toList();
    int begin = finding.evidence().stream().reduce(restart.id(), Math::min);
    List<String> rows = new ArrayList<>();
    addRow(
        rows,
        "lost",
        changes.stream()
            .filter(disk -> disk.op() == DiskOp.LOST && disk.id() > begin)
            .map(disk -> "%s of event %d".formatted(describeLoss(disk), disk.cause()))
            .toList());
    if (recovery != null) {
      addReads(rows, recovery.reads(), changes, finding);
    }
    String heading = "%s restarted at event %d".formatted(index.name(restart.peer()), restart.id());
    return rows.isEmpty() ? "" : Block.paragraph("Disk", heading) + Block.rows(rows);
  }

  private static String describeLoss(Disk lost) {
    return lost.name() + (lost.value() == null ? "'s deletion" : "'s write");
  }

  private static void addReads(
      List<String> rows, List<String> reads, List<Disk> changes, Finding finding) {
    Map<String, Disk> onDisk = new LinkedHashMap<>();
    for (Disk write :
        changes.isEmpty()
            ? List.<Disk>of()
            : new DiskRecords(List.copyOf(changes)).currentWrites(changes.getFirst().peer())) {
      onDisk.put(Objects.requireNonNull(write.name()), write);
    }
    addRow(rows, "read, but missing", reads.stream().filter(n -> !onDisk.containsKey(n)).toList());
    List<Disk> found = reads.stream().map(onDisk::remove).filter(Objects::nonNull).toList();
    addRow(
        rows,
        "read",
        found.stream()
            .sorted(Comparator.comparing(write -> !finding.evidence().contains(write.id())))
            .map(write -> "%s (%s)".formatted(write.name(), Brief.allParts(write.value())))
            .toList());
    addRow(rows, "not read", List.copyOf(onDisk.keySet()));
  }

  private static void addRow(List<String> rows, String label, List<String> items) {
    if (!items.isEmpty()) {
      rows.add(label + ": " + String.join(", ", items));
    }
  }
}
