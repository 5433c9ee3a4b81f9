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

/** Lists the changes of each disk record in the evidence, with their syncs and the crashes. */
record RecordHistory(List<TraceEvent> evidence, List<TraceEvent> past, TraceIndex index) {
  private static final int MAX_RECORDS = 2;

  private record Key(int node, String name) {}

  String text() {
    return RunIndex.all(evidence, Disk.class)
        .flatMap(disk -> Stream.ofNullable(disk.name()).map(name -> new Key(disk.peer(), name)))
        .distinct()
        .limit(MAX_RECORDS)
        .map(this::text)
        .collect(Collectors.joining());
  }

  private String text(Key record) {
    List<TraceEvent> own = past.stream().filter(event -> event.peer() == record.node).toList();
    List<TraceEvent> all =
        own.stream()
            .filter(e -> e instanceof Kill || (e instanceof Disk d && record.name.equals(d.name())))
            .filter(e -> !(e instanceof Disk d && d.op() == DiskOp.LOST))
            .dropWhile(Kill.class::isInstance)
            .toList();
    Set<Integer> lost =
        RunIndex.all(own, Disk.class)
            .filter(disk -> disk.op() == DiskOp.LOST)
            .map(Disk::cause)
            .collect(Collectors.toSet());
    List<String> rows = new ArrayList<>();
    for (int i = 0; i < all.size(); i++) {
      TraceEvent event = all.get(i);
      // Of a series of writes, a restart finds the last that survives. One crash stands for
      // several.
      boolean superseded =
          i + 1 < all.size()
              && all.get(i + 1).getClass() == event.getClass()
              && !lost.contains(all.get(i + 1).id());
      if (all.size() <= Block.MOST_HISTORY || !superseded || evidence.contains(event)) {
        String what = event instanceof Disk disk ? change(disk, own, lost) : "crash";
        rows.add("%-5d %s".formatted(event.id(), what));
      }
    }
    String part =
        rows.size() < all.size() ? " (%d of %d events)".formatted(rows.size(), all.size()) : "";
    return Block.history(
        "%s's record %s%s".formatted(index.name(record.node), record.name, part), rows);
  }

  private String change(Disk change, List<TraceEvent> own, Set<Integer> lost) {
    String fate =
        own.stream()
            .filter(event -> event.id() > change.id())
            .takeWhile(event -> !(event instanceof Kill))
            .filter(e -> e instanceof Disk d && d.op() == DiskOp.SYNCED && d.cause() > change.id())
            .findFirst()
            .map(sync -> "synced at " + sync.id())
            .orElse(lost.contains(change.id()) ? "lost in the crash" : "not synced");
    String line = change.at() == null ? "" : " at " + change.at();
    return change.op() == DiskOp.DELETE
        ? "deletion%s, %s".formatted(line, fate)
        : "write%s, %s: %s".formatted(line, fate, new EventText(index).kept(change));
  }
}
