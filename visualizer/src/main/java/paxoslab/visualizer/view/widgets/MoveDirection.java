package paxoslab.visualizer.view.widgets;

/** The direction in which the user moves through a sequence, such as the steps of a run. */
public enum MoveDirection {
  FORWARDS,
  BACKWARDS;

  public static MoveDirection forwardsIf(boolean condition) {
    return condition ? FORWARDS : BACKWARDS;
  }

  public boolean isForwards() {
    return this == FORWARDS;
  }

  /** The amount to add to an index in order to move by one: 1 or -1. */
  public int sign() {
    return isForwards() ? 1 : -1;
  }
}
