package paxoslab.visualizer.drawing;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.ReconstructedDisks;
import paxoslab.wire.Value;

/**
 * A line below a Paxos peer's name that shows a file on its disk.
 *
 * @param tag the word before the text: "disk" for a synced value, or "writing" for an unsynced one
 * @param bold true if the value has just changed
 * @param muted true if the text is drawn in grey
 */
record StorageLine(String tag, String text, boolean bold, boolean muted) {
  private static final int MAX_TEXT_LENGTH = 36;

  /** A peer's lines, with its disk as it is after an event. */
  static List<StorageLine> forPeer(Plan plan, int index, int lane) {
    Timeline run = plan.timeline();
    List<StorageLine> lines = new ArrayList<>();
    for (ReconstructedDisks.Entry file : ReconstructedDisks.of(run).at(index, lane)) {
      boolean changed = file.changedAt() >= plan.present();
      TraceEvent.Disk unsynced = file.unsynced();
      if (file.durable() != null && isListed(plan, file.durable())) {
        String text = describe(run, file.name(), file.durable());
        lines.add(new StorageLine("disk", text, changed && unsynced == null, /* muted= */ false));
      }
      // The events that undo a write follow the crash.
      if (unsynced != null
          && !run.faultsAfter(index).isDown(lane)
          && isListed(plan, unsynced.value())) {
        String text = describe(run, file.name(), unsynced.value());
        lines.add(new StorageLine("writing", text, changed, /* muted= */ true));
      }
    }
    return lines;
  }

  /** A lecture lists only records, and so omits a proposer's own ballot. */
  private static boolean isListed(Plan plan, @Nullable Value value) {
    return !plan.isSlide() || value instanceof Value.Struct;
  }

  /**
   * Describes a file, as in {@code promised 3, nothing accepted}. If the run has several instances
   * and the file's name ends with a number, the text includes that part of the name, because it
   * probably identifies the instance.
   */
  private static String describe(Timeline run, String name, @Nullable Value value) {
    if (value == null) {
      return name + ": deleted";
    } else if (!Acceptors.of(run).manyInstances() || !name.matches(".*\\d")) {
      return Wording.kept(name, value, MAX_TEXT_LENGTH);
    }
    return value instanceof Value.Struct
        ? name.replaceFirst(".*/", "…/") + ": " + Wording.kept(name, value, MAX_TEXT_LENGTH)
        : name + ": " + Wording.value(value, MAX_TEXT_LENGTH);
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
      StorageLine first = changedFirst.getFirst();
      return List.of(new StorageLine(first.tag, first.text + ", …", first.bold, first.muted));
    }
    List<StorageLine> lines = new ArrayList<>(changedFirst.subList(0, maxLines - 1));
    String omitted = "and " + (all.size() - lines.size()) + " more";
    lines.add(new StorageLine(/* tag= */ "", omitted, /* bold= */ false, /* muted= */ true));
    return lines;
  }
}
