package paxoslab.visualizer.drawing.canvas;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedSet;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.state.Roles;

/**
 * Assigns colours to a run's terms, views or ballots, so that any five consecutive ones differ. A
 * number usually gets the colour at its remainder modulo five. Ballots skip numbers, so one of the
 * previous four may have that colour, and then the next free one is used.
 */
public final class TermColours {
  /** Maps each term to the index of its colour in the theme. */
  private final Map<Integer, Integer> colourIndexes = new HashMap<>();

  public static TermColours of(Timeline run) {
    return run.cached(TermColours.class, () -> new TermColours(Roles.of(run).epochs()));
  }

  public TermColours(SortedSet<Integer> numbers) {
    Deque<Integer> recent = new ArrayDeque<>();
    for (int number : numbers.tailSet(0)) {
      int colour = number % Theme.TERMS;
      while (recent.contains(colour)) {
        colour = (colour + 1) % Theme.TERMS;
      }
      colourIndexes.put(number, colour);
      recent.addLast(colour);
      if (recent.size() == Theme.TERMS) {
        recent.removeFirst();
      }
    }
  }

  public int ink(int number, Theme theme) {
    return theme.term(colourIndexes.getOrDefault(number, number));
  }
}
