package paxoslab.visualizer.playback.state;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.wire.Value;

/**
 * The values of one column of a {@link ServerTable}, for each server (lane) after each event
 * (index). A server's value is the one that it last sent. In a column of votes, a write to disk
 * also counts. A trace doesn't show what a restarted server reads from its disk, so after a crash
 * the value is unknown.
 */
final class ColumnCells {
  private static final Cell EMPTY = new Cell(StateTable.NOTHING, Integer.MAX_VALUE);
  private static final Cell UNKNOWN = new Cell(StateTable.UNKNOWN, Integer.MAX_VALUE);

  private final Roles roles;
  private final Disks disks;

  /** True if the column holds votes, and their location on the servers' disks wasn't found. */
  private final boolean mayBeOnDiskUnseen;

  private final ChangingValues<Integer, Cell> cells = new ChangingValues<>(EMPTY);

  /** By event index, the value in a message that differs from the one its sender sent before. */
  private final Map<Integer, String> newValues = new HashMap<>();

  /**
   * A value in the column.
   *
   * @param until the last term or view in which it is valid
   */
  record Cell(String text, int until) {}

  /**
   * Computes the column for the whole run.
   *
   * @param sent the value that each message states, by the index of its send
   * @param isVote true if the column holds votes, which last for one term
   */
  ColumnCells(Timeline run, SortedMap<Integer, Cell> sent, boolean isVote) {
    roles = Roles.of(run);
    disks = Disks.of(run);
    SortedMap<Integer, Value> votes = new TreeMap<>();
    sent.forEach((index, cell) -> votes.put(index, new Value.Text(cell.text())));
    Optional<SavedField> savedVote = isVote ? SavedField.find(run, votes) : Optional.empty();
    mayBeOnDiskUnseen = isVote && savedVote.isEmpty();
    Map<Integer, Cell> lastSent = new HashMap<>();
    Map<Integer, Value> onDisk = new HashMap<>();
    // By lane, the start of the last step that saved a different value.
    Map<Integer, Integer> lastSavingStep = new HashMap<>();
    for (int i = 0; i < run.size(); i++) {
      TraceEvent event = run.event(i);
      int lane = run.lane(i);
      Cell cell = event instanceof TraceEvent.Kill ? UNKNOWN : sent.get(i);
      Value written = savedVote.flatMap(location -> location.writtenBy(event)).orElse(null);
      if (cell != null) {
        if (!cell.equals(lastSent.put(lane, cell)) && sent.containsKey(i)) {
          newValues.put(i, cell.text());
        }
        // A message may have waited for the disk while its term ended, or its vote was replaced.
        boolean replaced =
            sent.containsKey(i) && Origins.trigger(run, i) < lastSavingStep.getOrDefault(lane, -1);
        // A request for votes doesn't show that its sender took back a vote of the same term.
        boolean alreadyVoted =
            isVote && event instanceof TraceEvent.Send && cells.at(i, lane).until() == cell.until();
        if (cell.until() >= roles.at(i, lane).number() && !replaced && !alreadyVoted) {
          cells.set(i, lane, cell);
        }
      } else if (written != null) {
        boolean changed = !written.equals(onDisk.put(lane, written));
        if (changed) {
          lastSavingStep.put(lane, Origins.trigger(run, i));
        }
        if (written instanceof Value.Text candidate && run.laneNames().contains(candidate.text())) {
          cells.set(i, lane, new Cell(candidate.text(), roles.at(i, lane).number()));
        } else if (changed || cells.at(i, lane).equals(UNKNOWN)) {
          cells.set(i, lane, EMPTY);
        }
      }
    }
  }

  /** A server's cell right after an event. */
  String at(int index, int lane) {
    Cell cell = cells.at(index, lane);
    if (!cell.equals(EMPTY) && roles.at(index, lane).number() <= cell.until()) {
      return cell.text();
    }
    return mayBeOnDiskUnseen && !disks.at(index, lane).isEmpty()
        ? StateTable.UNKNOWN
        : StateTable.NOTHING;
  }

  /** The value in an event's message, unless the sender's previous message had the same value. */
  Optional<String> newValues(int index) {
    return Optional.ofNullable(newValues.get(index));
  }
}
