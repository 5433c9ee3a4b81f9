package paxoslab.visualizer.drawing;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.state.Disks;
import paxoslab.visualizer.playback.state.ServerStores;
import paxoslab.visualizer.playback.state.StateTable;
import paxoslab.wire.Value;

/**
 * A line below a peer's name that shows the contents of its store or disk.
 *
 * <p>A line "wrote …" shows a write that is unsynced, or after whose sync the server has sent
 * nothing.
 */
record StorageLine(String kind, String text, boolean strong, boolean muted) {

  /**
   * A peer's lines, with its disk as it is after an event.
   *
   * @param wide true if the fields of a record share one line
   */
  static List<StorageLine> all(Plan plan, StateTable holdings, int index, int lane, boolean wide) {
    Timeline timeline = plan.timeline();
    List<StorageLine> lines = new ArrayList<>();
    ServerStores stores = ServerStores.of(timeline);
    Map<String, String> store = stores.at(plan.present(), lane);
    if (holdings instanceof StateTable.Keys table) {
      store.keySet().removeAll(table.keys());
    }
    store.replaceAll((key, value) -> key + " = " + stores.quoted(value, LaneHeaders.VALUE));
    // The trace shows what a server has learned, and not whether it has applied that.
    store.values().forEach(text -> lines.add(new StorageLine("log", text, false, false)));

    Protocol protocol = Protocol.of(timeline);
    for (Disks.Entry entry : Disks.of(timeline).at(index, lane)) {
      boolean changed = entry.changed() >= plan.present();
      TraceEvent.Disk open = entry.unsynced();
      if (isListed(plan, holdings, entry.durable())) {
        String kind = "disk";
        for (String part : protocol.saved(entry, wide)) {
          lines.add(new StorageLine(kind, part, changed && open == null, false));
          kind = "";
        }
      }
      if (open != null && isListed(plan, holdings, open.value())) {
        lines.add(new StorageLine("writing", protocol.unsynced(entry), changed, true));
      }
    }
    lines.removeIf(line -> line.text().isEmpty());
    return lines;
  }

  /**
   * Truncates to {@code room} lines and marks the cut, because the list would otherwise read as the
   * whole disk.
   */
  static List<StorageLine> fit(List<StorageLine> all, int room) {
    if (room <= 0) {
      return List.of();
    } else if (all.size() <= room) {
      return all;
    } else if (room == 1) {
      StorageLine first = all.get(0);
      return List.of(new StorageLine(first.kind, first.text + ", …", first.strong, first.muted));
    }
    List<StorageLine> lines = new ArrayList<>(all.subList(0, room - 1));
    lines.add(new StorageLine("", "and " + (all.size() - lines.size()) + " more", false, true));
    return lines;
  }

  /** True if a disk value is listed. A lecture lists only what the table's columns also show. */
  private static boolean isListed(Plan plan, StateTable holdings, @Nullable Value value) {
    return !plan.isSlide()
        || holdings instanceof StateTable.Declared
        || value instanceof Value.Struct;
  }
}
