package paxoslab.graded;

import java.time.Duration;
import paxoslab.junit.LessonNetwork;

/**
 * A long time without work, which detects state that expires. A solution may discard such state
 * only when it next has work, so a test uses a new instance before it returns to the old ones.
 */
public final class Silence {
  private Silence() {}

  /** Lets 15 minutes pass, or at least 30 s if the nodes are very busy. */
  public static void pass(LessonNetwork network) {
    network.runBetween(Duration.ofSeconds(30), Duration.ofMinutes(15));
  }
}
