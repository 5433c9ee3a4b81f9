package paxoslab.visualizer.drawing.layout;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The layout of a what-if run: alone, or as one of two runs that share their columns until they
 * diverge.
 *
 * @param middle the axis position to keep visible, the same for both runs; at a question, where its
 *     message would arrive
 * @param message the send index of the message whose fate is or was chosen; -1 for none
 * @param choice the open choice, in which case the future isn't drawn; else null
 * @param divergence in a captioned comparison, the index of the first event that differs, or 0 if
 *     none does; else -1
 * @param steps the steps that the comparison captions
 */
public record WhatIfLayout(
    Axis axis, double middle, int message, @Nullable Choice choice, int divergence, Steps steps) {
  /**
   * The steps of a comparison, by event index: those that are part of a bug, labels that can't be
   * derived from the run, and labels of turning points, which need no symbol.
   *
   * @param outcome the index of the step that says how the run ends; -1 for none
   * @param fate the chosen message's fate, which the drawn events may not reveal
   */
  public record Steps(
      Set<Integer> wrong,
      Map<Integer, String> labels,
      Map<Integer, String> turningPoints,
      int outcome,
      Fate fate) {
    public static final Steps NONE = new Steps(Set.of(), Map.of(), Map.of());

    public Steps(
        Set<Integer> wrong, Map<Integer, String> labels, Map<Integer, String> turningPoints) {
      this(wrong, labels, turningPoints, -1, Fate.LATE);
    }
  }

  /**
   * The fate of the chosen message. LAST means that it arrives in an extra step after all drawn
   * events.
   */
  public enum Fate {
    ARRIVES,
    LOST,
    LATE,
    TWICE,
    LAST
  }

  /**
   * The open choice in a run that can continue in several ways.
   *
   * @param asks true if the message's fate is still to be chosen
   * @param manual true in a manual run, where the user decides about every message
   * @param late the send indexes of the messages that the user delayed, latest first
   */
  public record Choice(boolean asks, boolean manual, List<Integer> late) {}

  /** A layout without comparison captions. */
  public WhatIfLayout(Axis axis, double middle, int message, @Nullable Choice choice) {
    this(axis, middle, message, choice, -1, Steps.NONE);
  }

  /** True if the user decides about every message. */
  public boolean isManual() {
    return choice != null && choice.manual();
  }

  /** True if captions beside the diagram state each step and the result. */
  public boolean isOutcome() {
    return divergence >= 0;
  }

  /** The send index of the message that the user is asked about; -1 for none. */
  public int asked() {
    return choice != null && choice.asks() ? message : -1;
  }

  /** True for one of two clusters that got the same messages, with and without a rule. */
  public boolean isOneOfTwoClusters() {
    return isManual() && isOutcome();
  }
}
