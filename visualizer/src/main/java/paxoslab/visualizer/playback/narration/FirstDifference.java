package paxoslab.visualizer.playback.narration;

import paxoslab.visualizer.playback.Timeline;

/**
 * The first event whose caption differs between two runs. Times are ignored, because two seeds
 * differ in timing from the first message on.
 *
 * @param index the index of that event; the length of the shorter run if no event differs
 * @param left the first run's caption there, or that the run ends
 * @param right the same for the second run
 */
public record FirstDifference(int index, String left, String right) {
  private static final String END = "The run ends.";

  public static FirstDifference of(Timeline left, Timeline right) {
    Captions leftCaptions = new Captions(left);
    Captions rightCaptions = new Captions(right);
    int index = 0;
    boolean sameNames = left.laneNames().equals(right.laneNames());
    while (index < Math.min(left.size(), right.size())
        && ((sameNames && mustHaveSameCaption(left, right, index))
            || leftCaptions.at(index).equals(rightCaptions.at(index)))) {
      index++;
    }
    String leftCaption = index < left.size() ? leftCaptions.at(index) : END;
    return new FirstDifference(
        index, leftCaption, index < right.size() ? rightCaptions.at(index) : END);
  }

  /**
   * True if two events must have the same caption, given equal earlier events. This shortcut
   * matters because captioning a long run takes seconds.
   */
  private static boolean mustHaveSameCaption(Timeline left, Timeline right, int index) {
    return left.event(index).equals(right.event(index))
        && left.cause(index) == right.cause(index)
        && left.sent(index) == right.sent(index);
  }

  /** True if the runs don't differ at all. */
  public boolean runsAreEqual() {
    return left.equals(END) && right.equals(END);
  }
}
