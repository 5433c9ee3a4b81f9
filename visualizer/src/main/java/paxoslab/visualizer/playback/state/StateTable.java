package paxoslab.visualizer.playback.state;

import java.util.List;
import paxoslab.api.Fate;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;

/**
 * The table of server state that the visualizer shows beside a diagram, with one row for each
 * server. The run's protocol chooses the implementation. An {@code index} is an event's position in
 * the timeline, and a {@code lane} is a server's number.
 */
public sealed interface StateTable {
  /** The cell for a server of which the trace has shown nothing. */
  String NOTHING = "–";

  /** The cell for a server whose value is unknown, as after a restart. */
  String UNKNOWN = "?";

  /** The column headings. */
  List<String> headings();

  /** A cell right after an event. */
  String at(int index, int lane, int column);

  /** The Paxos instance that the table is about; -1 for none. */
  int instance();

  /** True if the columns are the promise and the vote of one instance. */
  default boolean hasBallots() {
    return false;
  }

  /** The number of columns beside the log, whose cell already shows a peer's vote. */
  default int columnsBesideLog() {
    boolean endsWithVote = hasBallots() || this instanceof PlainVotes;
    return headings().size() - (endsWithVote ? 1 : 0);
  }

  /** True if the event has changed a cell. */
  default boolean changes(int index, int lane, int column) {
    return !at(index, lane, column).equals(at(index - 1, lane, column));
  }

  /** The promise and the vote of each acceptor in one instance. */
  record Votes(Timeline timeline, int instance) implements StateTable {
    @Override
    public List<String> headings() {
      return hasBallots() ? List.of("promised", "accepted") : List.of();
    }

    @Override
    public boolean hasBallots() {
      return instance >= 0;
    }

    @Override
    public String at(int index, int lane, int column) {
      AcceptorState state = Acceptors.of(timeline).at(index, instance, lane);
      int ballot = column == 0 ? state.np() : state.na();
      if (state.fate() == Fate.FORGOTTEN
          || ForgettingTracker.of(timeline).isBelowMin(index, lane, instance)) {
        return ""; // The log's cell says so.
      } else if (column == 0 && state.equals(AcceptorState.UNKNOWN) && hasPromised(index, lane)) {
        return "lost";
      }
      // A buggy peer may report a value without its ballot.
      if (ballot < 0 && (column == 0 || state.va() == null)) {
        return ballot == AcceptorState.UNSTATED ? UNKNOWN : NOTHING;
      }
      return column == 0
          ? String.valueOf(ballot)
          : ValueLabel.format(state.va(), Wording.LABEL_VALUE, timeline) + " at " + ballot;
    }

    /** True if a peer had a promise at its last crash. */
    private boolean hasPromised(int index, int lane) {
      return timeline.size() > 0
          && timeline
              .last(index, lane, TraceEvent.Kill.class::isInstance)
              .map(
                  crash ->
                      Acceptors.of(timeline).at(timeline.indexOf(crash.id()) - 1, instance, lane))
              .filter(before -> before.np() >= 0)
              .isPresent();
    }
  }

  /** The vote of each acceptor in a protocol without ballots. */
  record PlainVotes(Timeline timeline, int instance) implements StateTable {
    @Override
    public List<String> headings() {
      return List.of("accepted");
    }

    @Override
    public String at(int index, int lane, int column) {
      Object vote = Acceptors.of(timeline).at(index, instance, lane).va();
      return vote == null ? NOTHING : ValueLabel.format(vote, Wording.LABEL_VALUE, timeline);
    }
  }

  /** Each Paxos peer's done() and min() values. */
  record DoneAndMin(Timeline timeline, int instance) implements StateTable {
    @Override
    public List<String> headings() {
      return List.of("done", "min");
    }

    @Override
    public String at(int index, int lane, int column) {
      if (column == 0) {
        int done = ForgettingTracker.of(timeline).done(index, lane);
        return done >= 0 ? String.valueOf(done) : NOTHING;
      }
      int min = ForgettingTracker.of(timeline).min(index, lane);
      return min != ForgettingTracker.MIN_UNKNOWN ? String.valueOf(min) : UNKNOWN;
    }
  }

  /** The columns that a lab declares. */
  record Declared(Timeline timeline, int instance) implements StateTable {
    @Override
    public List<String> headings() {
      return ServerTable.of(timeline).headings();
    }

    @Override
    public String at(int index, int lane, int column) {
      return ServerTable.of(timeline).at(index, lane, column);
    }
  }
}
