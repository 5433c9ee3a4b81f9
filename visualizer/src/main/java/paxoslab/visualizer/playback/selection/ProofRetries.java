package paxoslab.visualizer.playback.selection;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Timeline;

/** Shortens the series of retries in a violation's diagram, and finds those that it lacks. */
public record ProofRetries(Timeline run) {
  /** Removes the middle of each long series from the events, except for the evidence. */
  void removeMiddles(BitSet events, Set<Integer> evidence) {
    List<Arrow> arrows = events.stream().boxed().flatMap(run.arrows()::leaving).toList();
    BitSet removed = new BitSet();
    for (List<Attempt> series : Attempt.series(Round.group(arrows, run), run)) {
      if (series.size() < Attempt.MIN_OMITTED + 2) {
        continue;
      }
      for (Attempt attempt : series.subList(1, series.size() - 1)) {
        BitSet attemptEvents = new BitSet();
        attempt.messages().forEach(message -> message.addTo(attemptEvents));
        int trigger = Origins.timerTrigger(run, attempt.start());
        if (trigger >= 0) {
          attemptEvents.set(trigger);
        }
        if (evidence.stream()
            .noneMatch(
                index -> attemptEvents.get(index) || attemptEvents.get(run.firstOfStep(index)))) {
          removed.or(attemptEvents);
        }
      }
    }
    events.andNot(removed);
  }

  /** The attempts that aren't drawn, but lie between two drawn attempts of their series. */
  public List<Attempt> undrawn(BitSet drawn) {
    List<Attempt> undrawn = new ArrayList<>();
    List<Arrow> arrows =
        run.arrows().crossing(drawn.nextSetBit(0), drawn.length() - 1).stream()
            .filter(arrow -> arrow.kind() == Arrow.Kind.REQUEST)
            .toList();
    for (List<Attempt> series : Attempt.series(Round.group(arrows, run), run)) {
      int lastDrawn = -1;
      for (int i = 0; i < series.size(); i++) {
        if (series.get(i).requests().stream().anyMatch(request -> drawn.get(request.start()))) {
          if (lastDrawn >= 0) {
            undrawn.addAll(series.subList(lastDrawn + 1, i));
          }
          lastDrawn = i;
        }
      }
    }
    return undrawn;
  }
}
