package paxoslab.visualizer.drawing;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.state.ReconstructedDisks;
import paxoslab.wire.Value;

/**
 * A line below a peer's name that shows the contents of its disk.
 *
 * @param tag the word before the text: "disk" for a synced value, or "writing" for an unsynced one;
 *     null on a continuation line
 * @param bold true if the value has just changed
 * @param muted true if the text is drawn in grey
 */
record StorageLine(@Nullable String tag, String text, boolean bold, boolean muted) {

  /**
   * A peer's lines, with its disk as it is after an event.
   *
   * @param wide true if the fields of a record share one line
   */
  static List<StorageLine> forPeer(Plan plan, int index, int lane, boolean wide) {
    Timeline timeline = plan.timeline();
    List<StorageLine> lines = new ArrayList<>();
    Protocol protocol = Protocol.of(timeline);
    // A lecture on Paxos lists only records, and so omits a proposer's own ballot.
    Predicate<@Nullable Value> isListed =
        value -> !plan.isSlide() || !protocol.drawsVoteBoxes() || value instanceof Value.Struct;
    for (ReconstructedDisks.Entry entry : ReconstructedDisks.of(timeline).at(index, lane)) {
      boolean changed = entry.changedAt() >= plan.present();
      TraceEvent.Disk unsynced = entry.unsynced();
      if (isListed.test(entry.durable())) {
        String tag = "disk";
        for (String part : protocol.describeDurable(entry, wide)) {
          lines.add(new StorageLine(tag, part, changed && unsynced == null, /* muted= */ false));
          tag = null;
        }
      }
      // The events that undo a write follow the crash.
      if (unsynced != null
          && !timeline.faultsAfter(index).isDown(lane)
          && isListed.test(unsynced.value())) {
        lines.add(
            new StorageLine(
                "writing", protocol.describeUnsynced(entry), changed, /* muted= */ true));
      }
    }
    lines.removeIf(line -> line.text().isEmpty());
    return lines;
  }

  /**
   * Truncates to {@code maxLines} lines and marks the cut, because the list would otherwise read as
   * the whole disk. The lines that have just changed then come first.
   */
  static List<StorageLine> truncate(List<StorageLine> all, int maxLines) {
    if (maxLines <= 0) {
      return List.of();
    } else if (all.size() <= maxLines) {
      return all;
    }
    List<StorageLine> changedFirst =
        all.stream().sorted(Comparator.comparing(line -> !line.bold)).toList();
    if (maxLines == 1) {
      StorageLine first = changedFirst.get(0);
      return List.of(new StorageLine(first.tag, first.text + ", …", first.bold, first.muted));
    }
    List<StorageLine> lines = new ArrayList<>(changedFirst.subList(0, maxLines - 1));
    String omitted = "and " + (all.size() - lines.size()) + " more";
    lines.add(new StorageLine(/* tag= */ null, omitted, /* bold= */ false, /* muted= */ true));
    return lines;
  }
}
