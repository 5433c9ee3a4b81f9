package paxoslab.visualizer.drawing;

import java.util.Optional;
import paxoslab.api.Fate;
import paxoslab.rules.Rules;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.AcceptorState;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Timeline;

/**
 * What stands beside a peer's name where the dashes of an empty acceptor would say that it holds
 * nothing, and that is wrong or not known.
 */
record RowWords(String text, int ink) {
  static Optional<RowWords> of(Plan plan, int instance, int lane) {
    AcceptorState state = plan.acceptors().at(plan.present(), instance, lane);
    Theme theme = plan.sketch().theme();
    Finding kept =
        plan.focus().filter(f -> f.rule().equals(Rules.VALUES_RELEASED.id())).orElse(null);
    if (state.fate() == Fate.FORGOTTEN && kept != null && kept.peer() == lane) {
      return Optional.of(new RowWords("still holds a value", theme.violation()));
    } else if (state.fate() == Fate.FORGOTTEN && kept != null && kept.peer() < lane) {
      // The peers are searched in their order, and the first value that is found ends the run.
      return Optional.of(new RowWords("not checked", theme.muted()));
    }
    boolean silent = state.np() < 0 && state.na() < 0 && state.chosen() == null;
    var disk = plan.acceptors().disks().at(plan.present(), lane);
    boolean holds = disk.stream().anyMatch(entry -> entry.safe() != null);
    return silent && holds
        ? crash(plan, lane).map(its -> new RowWords(its + ", disk only", theme.muted()))
        : Optional.empty();
  }

  /** The fate of a peer that has lost its memory, in a few words; empty for all others. */
  private static Optional<String> crash(Plan plan, int lane) {
    Timeline run = plan.timeline();
    return run.last(plan.present(), lane, Origins::isCrash)
        .filter(event -> !(event instanceof TraceEvent.Restart back && back.memory()))
        .map(e -> e instanceof TraceEvent.Kill ? EventMarks.stopped(e, run) : "is back");
  }
}
