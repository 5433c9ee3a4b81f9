package paxoslab.diagnose;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Disk;
import paxoslab.trace.TraceEvent.DiskOp;
import paxoslab.trace.TraceEvent.Kill;

/**
 * Formats the "History" section of a report for the disk records involved in a violation. It lists
 * each record's writes and deletions, whether they were synced or lost, and the node's crashes.
 *
 * @param evidence the events that prove the violation
 * @param past all events up to the violation
 */
record DiskRecordHistory(List<TraceEvent> evidence, List<TraceEvent> past, TraceIndex index) {
  private static final int MAX_RECORDS = 2;

  private record Key(int node, String name) {}

  String text() {
    return RunIndex.eventsOfType(evidence, Disk.class)
        .flatMap(disk -> Stream.ofNullable(disk.name()).map(name -> new Key(disk.peer(), name)))
        .distinct()
        .limit(MAX_RECORDS)
        .map(this::text)
        .collect(Collectors.joining());
  }

  private String text(Key record) {
    List<TraceEvent> nodeEvents =
        past.stream().filter(event -> event.peer() == record.node).toList();
    List<TraceEvent> changesAndCrashes =
        nodeEvents.stream()
            .filter(e -> e instanceof Kill || (e instanceof Disk d && record.name.equals(d.name())))
            .filter(e -> !(e instanceof Disk d && d.op() == DiskOp.LOST))
            .dropWhile(Kill.class::isInstance)
            .toList();
    Set<Integer> lostWrites =
        RunIndex.eventsOfType(nodeEvents, Disk.class)
            .filter(disk -> disk.op() == DiskOp.LOST)
            .map(Disk::cause)
            .collect(Collectors.toSet());
    List<TraceEvent> shown = new ArrayList<>();
    for (int i = 0; i < changesAndCrashes.size(); i++) {
      TraceEvent event = changesAndCrashes.get(i);
      // A long history shows only the last of consecutive crashes. It also omits a write that is
      // directly followed by another one that survives, because no restart reads it.
      boolean superseded =
          i + 1 < changesAndCrashes.size()
              && changesAndCrashes.get(i + 1).getClass() == event.getClass()
              && !lostWrites.contains(changesAndCrashes.get(i + 1).id());
      if (changesAndCrashes.size() <= Block.MOST_HISTORY
          || !superseded
          || evidence.contains(event)) {
        shown.add(event);
      }
    }
    // If these are still too many, the oldest go that the report doesn't cite.
    shown.removeAll(
        shown.stream()
            .filter(event -> !evidence.contains(event))
            .limit(Math.max(0, shown.size() - Block.MOST_HISTORY))
            .toList());
    List<String> rows = new ArrayList<>();
    for (TraceEvent event : shown) {
      String description =
          event instanceof Disk disk ? describeChange(disk, nodeEvents, lostWrites) : "crash";
      rows.add("%-5d %s".formatted(event.id(), description));
    }
    String omissionNote =
        rows.size() < changesAndCrashes.size()
            ? " (%d of %d events)".formatted(rows.size(), changesAndCrashes.size())
            : "";
    return Block.history(
        "%s's record %s%s".formatted(index.name(record.node), record.name, omissionNote), rows);
  }

  private String describeChange(Disk change, List<TraceEvent> nodeEvents, Set<Integer> lostWrites) {
    String fate =
        nodeEvents.stream()
            .filter(event -> event.id() > change.id())
            .takeWhile(event -> !(event instanceof Kill))
            .filter(e -> e instanceof Disk d && d.op() == DiskOp.SYNCED && d.cause() > change.id())
            .findFirst()
            .map(sync -> "synced at " + sync.id())
            .orElse(lostWrites.contains(change.id()) ? "lost in the crash" : "not synced");
    String line = change.at() == null ? "" : " at " + change.at();
    return change.op() == DiskOp.DELETE
        ? "deletion%s, %s".formatted(line, fate)
        : "write%s, %s: %s".formatted(line, fate, new EventText(index).kept(change));
  }
}
