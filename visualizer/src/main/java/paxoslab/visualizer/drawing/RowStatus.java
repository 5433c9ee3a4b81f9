package paxoslab.visualizer.drawing;

import java.util.Optional;
import paxoslab.api.Fate;
import paxoslab.rules.Rules;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.state.AcceptorState;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.Disks;

/**
 * The text beside a peer's name that replaces the dashes of an empty acceptor, where dashes would
 * wrongly suggest that the peer holds nothing.
 *
 * @param saysCrashed true if the text says that the peer is down, so that its name needn't
 */
record RowStatus(String text, int ink, boolean saysCrashed) {

  private RowStatus(String text, int ink) {
    this(text, ink, false);
  }

  static Optional<RowStatus> of(Plan plan, int index, int instance, int lane) {
    Timeline timeline = plan.timeline();
    Theme theme = plan.sketch().theme();
    AcceptorState state = Acceptors.of(timeline).at(index, instance, lane);
    Finding kept =
        plan.focus()
            .filter(f -> plan.curtain().isOpen() && f.rule().equals(Rules.VALUES_RELEASED.id()))
            .orElse(null);
    if (state.fate() == Fate.FORGOTTEN && kept != null && kept.peer() == lane) {
      return Optional.of(new RowStatus("holds a value", theme.violation()));
    } else if (state.fate() == Fate.FORGOTTEN && kept != null && kept.peer() < lane) {
      // The peers are searched in their order, and the first value that is found ends the run.
      return Optional.of(new RowStatus("not checked", theme.muted()));
    }
    boolean silent = state.np() < 0 && state.na() < 0 && state.chosen() == null;
    if (!silent || timeline.size() == 0) {
      return Optional.empty();
    } else if (state.fate() == Fate.FORGOTTEN) {
      // Beside done and min, the lane's head says so itself.
      boolean ballots = plan.holdings().hasBallots();
      return Optional.of(new RowStatus("forgotten", theme.muted())).filter(any -> ballots);
    }
    var disk = Disks.of(timeline).at(index, lane);
    boolean holds = disk.stream().anyMatch(entry -> entry.durable() != null);
    String left = holds ? ", disk only" : ", empty disk";
    return crash(timeline, index, lane)
        .map(TraceEvent.Kill.class::isInstance)
        .map(down -> new RowStatus((down ? "crashed" : "restarted") + left, theme.muted(), down));
  }

  /** The latest crash or restart of a peer that has lost its memory; empty for all others. */
  private static Optional<TraceEvent> crash(Timeline timeline, int index, int lane) {
    return timeline
        .last(index, lane, Origins::isCrash)
        .filter(
            event ->
                event instanceof TraceEvent.Restart restart
                    ? !restart.memory()
                    : Disks.of(timeline).forgets(timeline.indexOf(event.id())));
  }
}
