package paxoslab.visualizer.playback.state;

import java.util.List;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Timeline;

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

  /** The promise of each acceptor in one instance; no column if there is no such instance. */
  record Promises(Timeline timeline, int instance) implements StateTable {
    @Override
    public List<String> headings() {
      return hasBallots() ? List.of("promised") : List.of();
    }

    /** True if there is such an instance, and its ballots mean something. */
    public boolean hasBallots() {
      return instance >= 0 && timeline.hasBallots();
    }

    @Override
    public String at(int index, int lane, int column) {
      AcceptorState state = Acceptors.of(timeline).at(index, instance, lane);

      if (Acceptors.of(timeline).isForgotten(index, instance, lane)) {
        return ""; // The log's cell says so.
      } else if (state.equals(AcceptorState.UNKNOWN) && hasPromised(index, lane)) {
        return "lost";
      }
      if (state.np() < 0) {
        return state.isPromiseUnknown() ? UNKNOWN : NOTHING;
      }
      return String.valueOf(state.np());
    }

    /** True if a peer had a promise at its last crash. */
    private boolean hasPromised(int index, int lane) {
      return timeline.size() > 0
          && timeline
              .last(index, lane, TraceEvent.Kill.class::isInstance)
              .map(crash -> Acceptors.of(timeline).at(crash.id() - 1, instance, lane))
              .filter(before -> before.np() >= 0)
              .isPresent();
    }
  }

  /** Each Paxos peer's done() and min() values. */
  record DoneAndMin(Timeline timeline) implements StateTable {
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
  record Declared(Timeline timeline) implements StateTable {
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
