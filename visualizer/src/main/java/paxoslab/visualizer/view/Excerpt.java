package paxoslab.visualizer.view;

import java.util.BitSet;
import java.util.List;
import paxoslab.explore.LiveRun;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Timeline;

/**
 * The events of a run that are drawn where somebody chooses how it goes on.
 *
 * @param message the index of the event at which the message leaves whose end is chosen, or was
 * @param parting the index of the first event that another run doesn't share
 * @param told the indexes of the events that words beside the picture tell
 */
record Excerpt(Timeline run, int message, int parting, List<Integer> told) {
  /** Of the steps that two runs share, so many are drawn. */
  private static final int SHARED = 10;

  Excerpt {
    told = told.stream().filter(index -> index < run.size()).toList();
  }

  private boolean isByHand() {
    return run.trace().header().scenario().equals(LiveRun.SCENARIO);
  }

  /** All that matters up to an event, and the messages that are under way then. */
  BitSet until(int now) {
    BitSet kept = run.selection().all();
    kept.clear(Math.min(now + 1, run.size()), run.size());
    for (Arrow arrow : run.arrows()) {
      boolean underway = arrow.start() <= now && (arrow.end() < 0 || arrow.end() > now);
      // By hand every step is somebody's choice.
      if (arrow.start() == message || ((underway || isByHand()) && !arrow.loopback())) {
        arrow.addTo(kept);
      }
    }
    return kept;
  }

  /** The last steps before the runs part, and what leads to the events that are told. */
  BitSet around() {
    BitSet kept = until(isByHand() ? run.size() : parting - 1);
    for (Arrow arrow : run.arrows()) {
      boolean open = arrow.end() < 0 || (arrow.end() >= parting && !isByHand());
      boolean news = isByHand() && arrow.start() >= parting - 1 && !arrow.loopback();
      if (open && arrow.start() != message && !news) {
        kept.clear(arrow.start()); // It has no part in what differs, unless it leads there.
        kept.clear(Math.max(arrow.start(), arrow.end()));
      }
    }
    int[] steps = kept.get(0, parting).stream().map(run::firstOfStep).distinct().toArray();
    int first = steps.length > SHARED && !isByHand() ? steps[steps.length - SHARED] : 0;
    kept.clear(0, first);
    BitSet led = run.selection().only(told);
    if (run.trace().failure().isEmpty() || isByHand()) {
      BitSet way = Origins.withReplies(run, told);
      // What a peer of Paxos tells itself needs no arrow, nor what a store's servers agree on.
      way.and(run.isPaxos() ? led : way);
      way.clear(0, first);
      led = way;
    }
    kept.or(led);
    kept.or(run.selection().needed(told));
    int last = kept.length();
    run.roles().begins(run).filter(i -> i >= parting && i < last).forEach(kept::set);
    int heard =
        run.arrows().stream()
            .filter(a -> a.start() == message)
            .mapToInt(Arrow::end)
            .max()
            .orElse(-1);
    for (Arrow arrow : run.arrows()) {
      boolean refuses = arrow.rejected() && run.indexOf(run.event(arrow.start()).cause()) == heard;
      if (arrow.start() == message || refuses || (arrow.isHeard() && led.get(arrow.end()))) {
        arrow.addTo(kept);
      }
    }
    return kept;
  }

  /** The events that aren't dimmed: those after the parting, those told, and what brings them. */
  BitSet lit() {
    BitSet lit = new BitSet();
    lit.set(parting < run.size() ? run.firstOfStep(parting) : run.size(), run.size());
    told.stream()
        .filter(index -> index != message)
        .forEach(index -> lit.set(run.firstOfStep(index), index + 1));
    run.arrows().stream()
        .filter(a -> a.start() == message || (a.isHeard() && lit.get(a.end()) && !a.loopback()))
        .toList()
        .forEach(arrow -> arrow.addTo(lit));
    return lit;
  }
}
