package paxoslab.sim;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * A way to make an expensive run cheaper. A run that uses one records it in its {@link Choices}, so
 * that it can be replayed. A shortcut may change the run, so a failure needs a run without it as
 * proof.
 */
public enum Shortcut {
  /** Delays replies that only make their caller retry; see {@link RequestLoopThrottle}. */
  SLOW_LOOPS("loops/all");

  /** The key of its choice. */
  final String key;

  Shortcut(String key) {
    this.key = key;
  }

  /** The shortcut that a choice stands for, if any. */
  public static Optional<Shortcut> withKey(String key) {
    return key.endsWith("/all")
        ? Stream.of(values()).filter(shortcut -> shortcut.key.equals(key)).findFirst()
        : Optional.empty();
  }
}
