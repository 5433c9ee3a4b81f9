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
  private final ReconstructedDisks disks;
  private final boolean isVote;

  /** True if the column holds votes, and their location on the servers' disks wasn't found. */
  private final boolean mayBeOnDiskUnseen;

  private final ChangingValues<Integer, Cell> cells = new ChangingValues<>(EMPTY);

  /** By event index, the value in a message that differs from the one its sender sent before. */
  private final Map<Integer, String> newValues = new HashMap<>();

  // Each server's latest values while the constructor scans the run.
  private final Map<Integer, Cell> lastSent = new HashMap<>();
  private final Map<Integer, Value> lastWritten = new HashMap<>();

  /** For each server, the last event that caused it to save a different vote. */
  private final Map<Integer, Integer> lastVoteChange = new HashMap<>();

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
    disks = ReconstructedDisks.of(run);
    this.isVote = isVote;
    SortedMap<Integer, Value> votes = new TreeMap<>();
    sent.forEach((index, cell) -> votes.put(index, new Value.Text(cell.text())));
    Optional<SavedField> savedVote = isVote ? SavedField.find(run, votes) : Optional.empty();
    mayBeOnDiskUnseen = isVote && savedVote.isEmpty();
    for (int i = 0; i < run.size(); i++) {
      TraceEvent event = run.event(i);
      if (event instanceof TraceEvent.Kill) {
        lastSent.put(run.lane(i), UNKNOWN);
        cells.set(i, run.lane(i), UNKNOWN);
      } else if (sent.containsKey(i)) {
        onMessage(run, i, sent.get(i));
      } else {
        int index = i;
        savedVote
            .flatMap(field -> field.writtenBy(event))
            .ifPresent(vote -> onVoteWritten(run, index, vote));
      }
    }
  }

  private void onMessage(Timeline run, int index, Cell cell) {
    int lane = run.lane(index);
    if (!cell.equals(lastSent.put(lane, cell))) {
      newValues.put(index, cell.text());
    }
    // A message may have waited for the disk while its term ended, or its vote was replaced.
    boolean termHasEnded = cell.until() < roles.at(index, lane).epoch();
    boolean replaced = Origins.trigger(run, index) < lastVoteChange.getOrDefault(lane, -1);
    // A request for votes doesn't show that its sender took back a vote of the same term.
    boolean alreadyVoted =
        isVote
            && run.event(index) instanceof TraceEvent.Send
            && cells.at(index, lane).until() == cell.until();
    if (!termHasEnded && !replaced && !alreadyVoted) {
      cells.set(index, lane, cell);
    }
  }

  /** A saved value that isn't a node's name means that the server hasn't voted. */
  private void onVoteWritten(Timeline run, int index, Value vote) {
    int lane = run.lane(index);
    boolean changed = !vote.equals(lastWritten.put(lane, vote));
    if (changed) {
      lastVoteChange.put(lane, Origins.trigger(run, index));
    }
    if (vote instanceof Value.Text candidate && run.laneNames().contains(candidate.text())) {
      cells.set(index, lane, new Cell(candidate.text(), roles.at(index, lane).epoch()));
    } else if (changed || cells.at(index, lane).equals(UNKNOWN)) {
      cells.set(index, lane, EMPTY);
    }
  }

  /** A server's cell right after an event. */
  String at(int index, int lane) {
    Cell cell = cells.at(index, lane);
    if (!cell.equals(EMPTY) && roles.at(index, lane).epoch() <= cell.until()) {
      return cell.text();
    }
    return mayBeOnDiskUnseen && !disks.at(index, lane).isEmpty()
        ? StateTable.UNKNOWN
        : StateTable.NOTHING;
  }

  /** The value in an event's message, unless the sender's previous message had the same value. */
  Optional<String> newValueAt(int index) {
    return Optional.ofNullable(newValues.get(index));
  }
}
