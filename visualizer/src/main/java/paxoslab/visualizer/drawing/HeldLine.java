package paxoslab.visualizer.drawing;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.state.Disks;
import paxoslab.visualizer.playback.state.Holdings;
import paxoslab.visualizer.playback.state.ServerStores;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.wire.Brief;
import paxoslab.wire.Value;

/** A line below a peer's name about what its store or its disk holds. */
record HeldLine(String kind, String text, boolean strong, boolean muted) {
  private static final int LENGTH = 36;

  /**
   * A peer's lines, with its disk as it is after an event.
   *
   * @param wide true if the fields of a record share one line
   */
  static List<HeldLine> all(Plan plan, Holdings holdings, int index, int lane, boolean wide) {
    Timeline timeline = plan.timeline();
    List<HeldLine> lines = new ArrayList<>();
    ServerStores stores = ServerStores.of(timeline);
    Map<String, String> store = stores.at(plan.present(), lane);
    store.keySet().removeAll(ServerTable.of(timeline).heads());
    store.replaceAll((key, value) -> key + " = " + stores.quoted(value, LaneHeads.VALUE));
    // The trace shows what a server has learned, and not whether it has applied that.
    store.values().forEach(text -> lines.add(new HeldLine("log", text, false, false)));
    if (!store.isEmpty()) {
      plan.notes().add("log: computed from the chosen operations");
    }
    for (Disks.Entry entry : Disks.of(timeline).at(index, lane)) {
      boolean changed = entry.changed() >= plan.present();
      if (entry.safe() != null && !timeline.isPaxos()) {
        String kind = "disk";
        String name = entry.safe() instanceof Value.Scalar ? entry.name() + " " : "";
        for (String part : (name + Brief.parts(entry.safe())).split(wide ? "\n" : ", ")) {
          lines.add(new HeldLine(kind, part, false, false));
          kind = "";
        }
      } else if (entry.safe() != null && isTold(plan, entry.safe())) {
        String safe = holdings.saved(entry.name(), entry.safe(), LENGTH);
        lines.add(new HeldLine("disk", safe, changed && entry.open() == null, false));
      }
      TraceEvent.Disk open = entry.open();
      if (open != null && isTold(plan, open.value())) {
        String value =
            open.value() != null && timeline.isPaxos()
                ? holdings.saved(entry.name(), open.value(), LENGTH)
                : Disks.difference(entry, entry.safe());
        lines.add(new HeldLine("writing", value, changed, true));
      }
    }
    lines.removeIf(line -> line.text().isEmpty());
    return lines;
  }

  /** At most so many lines. A list that just ends would read as the whole disk. */
  static List<HeldLine> fit(List<HeldLine> all, int room) {
    if (room <= 0) {
      return List.of();
    } else if (all.size() <= room) {
      return all;
    } else if (room == 1) {
      HeldLine first = all.get(0);
      return List.of(new HeldLine(first.kind, first.text + ", …", first.strong, first.muted));
    }
    List<HeldLine> lines = new ArrayList<>(all.subList(0, room - 1));
    lines.add(new HeldLine("", "and " + (all.size() - lines.size()) + " more", false, true));
    return lines;
  }

  /** A class reads of a disk only what is in the columns as well. */
  private static boolean isTold(Plan plan, @Nullable Value value) {
    return !plan.look().isForClass() || !plan.timeline().isPaxos() || value instanceof Value.Struct;
  }
}
