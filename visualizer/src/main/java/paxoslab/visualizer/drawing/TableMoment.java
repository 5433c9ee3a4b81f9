package paxoslab.visualizer.drawing;

import java.util.BitSet;
import paxoslab.trace.Finding;
import paxoslab.visualizer.playback.MissedDeadline;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.Disks;
import paxoslab.visualizer.playback.state.StateTable;

/**
 * The moment that the table beside the lanes shows. At a violation it is the moment that the
 * proof's cards describe, which needn't be the current event.
 *
 * <p>That is usually after the writes that directly follow the violating event, but before any
 * write that follows a send. If {@code min()} missed a deadline, it is the end of the trace.
 * Neither applies to a view that hides later events, such as a lecture.
 *
 * @param index the event after which the state is shown
 * @param legendNote a note for the legend; "" for the current event
 */
record TableMoment(int index, String legendNote) {

  static TableMoment of(Plan plan, StateTable holdings) {
    Timeline run = plan.timeline();
    int now = plan.present();
    TableMoment present = new TableMoment(now, "");
    if (!plan.curtain().isOpen() || plan.isWhatIf()) {
      return present;
    }
    BitSet kept = plan.content().events();
    if (holdings.hasBallots() && MissedDeadline.endsAt(now, run) && kept != null) {
      // Rounds continue after the proof of a missed deadline, so show the ballots as of the last
      // drawn event. If no drawn event is of the table's instance, it may have begun later.
      boolean drawn =
          kept.stream().anyMatch(i -> Acceptors.of(run).instance(i) == holdings.instance());
      return drawn ? after(kept.length() - 1, "ballots", plan) : present;
    }
    Finding found = plan.focus().filter(one -> run.indexOf(one.at()) == now).orElse(null);
    if (found == null || plan.hidesFuture() || now == run.size() - 1) {
      return present;
    }
    return holdings instanceof StateTable.DoneAndMin && found.facts().waited() > 0
        ? new TableMoment(run.size() - 1, "table at the end of the trace")
        : after(Disks.of(run).afterWrites(now), "table", plan);
  }

  private static TableMoment after(int index, String what, Plan plan) {
    String words = what + " after event " + plan.timeline().event(index).id();
    return new TableMoment(index, index == plan.present() ? "" : words);
  }
}
