package paxoslab.visualizer.drawing.canvas;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedSet;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.state.Roles;

/**
 * The colours of a run's terms, views or ballots. Ballots skip numbers, so a number gives up its
 * usual colour if one of the four before it in this run has that.
 */
public final class TermColours {
  /** By number, the term whose usual colour it has. */
  private final Map<Integer, Integer> like = new HashMap<>();

  public static TermColours of(Timeline run) {
    return run.cached(TermColours.class, () -> new TermColours(Roles.of(run).numbers()));
  }

  public TermColours(SortedSet<Integer> numbers) {
    Deque<Integer> recent = new ArrayDeque<>();
    for (int number : numbers.tailSet(0)) {
      int colour = number % Theme.TERMS;
      while (recent.contains(colour)) {
        colour = (colour + 1) % Theme.TERMS;
      }
      like.put(number, colour);
      recent.addLast(colour);
      if (recent.size() == Theme.TERMS) {
        recent.removeFirst();
      }
    }
  }

  public int ink(int number, Theme theme) {
    return theme.term(like.getOrDefault(number, number));
  }
}
