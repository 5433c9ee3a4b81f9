package paxoslab.visualizer.view;

import java.util.BitSet;
import java.util.List;
import paxoslab.explore.LiveRun;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.Look;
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

  /** So many steps, times the lanes, can be told apart. */
  private static final int ROOM = 120;

  Excerpt {
    told = told.stream().filter(index -> index < run.size()).toList();
  }

  private boolean isByHand() {
    return run.trace().header().scenario().equals(LiveRun.SCENARIO);
  }

  /** All that matters up to an event. */
  BitSet until(int now) {
    BitSet kept = run.selection().all();
    kept.clear(Math.min(now + 1, run.size()), run.size());
    for (Arrow arrow : run.arrows()) {
      boolean underway = arrow.start() <= now && (arrow.end() < 0 || arrow.end() > now);
      // By hand every step is somebody's choice.
      boolean beside = message >= 0 && run.column(arrow.start()) == run.column(message);
      if (arrow.start() == message
          || ((isByHand() || (beside && !underway)) && !arrow.loopback())) {
        arrow.addTo(kept);
      } else if (underway && !isByHand()) {
        kept.clear(arrow.start()); // No other loose end competes with the choice.
      }
    }
    return kept;
  }

  /** The last steps before the runs part, and what leads to the events that are told. */
  BitSet around() {
    int[] steps =
        until(parting - 1).get(0, parting).stream().map(run::firstOfStep).distinct().toArray();
    int first = steps.length > SHARED && !isByHand() ? steps[steps.length - SHARED] : 0;
    BitSet kept = way();
    kept.clear(0, run.trace().failure().isEmpty() ? first : 0);
    kept.or(run.selection().needed(told));
    BitSet all = isByHand() ? until(run.size()) : run.selection().all();
    int end = isByHand() ? run.size() : Math.max(parting, kept.length());
    // A crash that follows closely is seen in both runs.
    int last =
        all.stream()
            .filter(i -> i >= end)
            .limit(Look.STEPS)
            .filter(i -> run.event(i) instanceof TraceEvent.Kill)
            .map(i -> i + 1)
            .findFirst()
            .orElse(end);
    // A server's term or log would change without a cause, so there all that matters is drawn.
    boolean few =
        all.get(parting, last).stream().map(run::column).distinct().count() * run.laneNames().size()
            <= ROOM;
    boolean whole = few && (isByHand() || !run.isPaxos());
    all.stream()
        .filter(i -> i >= first && i < last)
        .filter(i -> i < parting || whole || run.event(i) instanceof TraceEvent.Kill)
        .forEach(kept::set);
    // Nor shall a client get its answer before anybody else has its entry.
    List<Integer> answers =
        kept.stream()
            .filter(
                i -> i >= parting && run.event(i) instanceof TraceEvent.Result && !run.isPaxos())
            .boxed()
            .toList();
    Origins.withReplies(run, answers).stream().filter(i -> i >= first).forEach(kept::set);
    run.arrows().stream()
        .filter(arrow -> arrow.start() == message || arrow.refuses(message, run))
        .forEach(arrow -> arrow.addTo(kept));
    // Between low lanes, a server's messages to itself would hide what matters.
    run.arrows().stream()
        .filter(arrow -> arrow.loopback() && arrow.end() >= 0)
        .filter(arrow -> told.stream().noneMatch(i -> run.column(i) == run.column(arrow.end())))
        .forEach(arrow -> kept.clear(arrow.end()));
    return kept;
  }

  /** What leads to the events that are told. */
  private BitSet way() {
    BitSet few = run.selection().only(told);
    BitSet way =
        run.trace().failure().isEmpty() || isByHand() ? Origins.withReplies(run, told) : few;
    // What a peer of Paxos tells itself needs no arrow, nor what a store's servers agree on.
    way.and(run.isPaxos() ? few : way);
    return way;
  }

  /** The events that aren't dimmed: those told, and what leads to them after the parting. */
  BitSet lit() {
    BitSet lit = new BitSet();
    if (parting < run.size()) {
      lit.set(run.firstOfStep(parting), run.size());
      lit.and(isByHand() ? lit : way());
    }
    told.forEach(index -> lit.set(run.firstOfStep(index), index + 1));
    run.arrows().stream()
        .filter(
            a ->
                a.start() == message
                    || a.refuses(message, run)
                    || (a.isHeard() && lit.get(a.end()) && !a.loopback()))
        .toList()
        .forEach(arrow -> arrow.addTo(lit));
    return lit;
  }
}
