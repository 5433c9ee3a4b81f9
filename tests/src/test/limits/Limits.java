package paxoslab.student;

import java.time.Duration;

/**
 * The longest times that each part's handout allows. This folder's solution uses all of them, and
 * every other permission too; its comments cite the handout's sections.
 *
 * <p>Where a limit includes messages, the time is shorter by what those need. The only limits that
 * the solution stays well below are those on the number of calls and syncs.
 */
enum Limits {
  A(/* discardMillis= */ 30_000, /* lingerMillis= */ 59_000),

  /** 13.1: values are freed 12 s after a decision, including the report; tasks end after 15 s. */
  B(/* discardMillis= */ 2_000, /* lingerMillis= */ 14_900),

  D(/* discardMillis= */ 30_000, /* lingerMillis= */ 59_000);

  /** The part to solve. {@code Styles.atTheLimits} replaces it. */
  static final Limits PART = A;

  /** 5: a handler may wait. Test C04 allows 400 ms for four such waits and two of the next. */
  static final Duration VOTE = Duration.ofMillis(50);

  /** 4.3: a proposer may ask only a majority first, and the others when it needs them. */
  static final Duration ASK_OTHERS = Duration.ofMillis(90);

  /** 6: "back off for a few seconds at most". */
  static final Duration BACKOFF = Duration.ofSeconds(3);

  /** 4.5: min() is up to date within 10 s of one more decision. */
  static final Duration REPORT_AFTER_DECISION = Duration.ofMillis(9_900);

  /** 15.2: min() rises within 15 s even without a decision. */
  static final Duration REPORT_AFTER_DONE = Duration.ofMillis(14_900);

  /** 15.2: values leave the disk 30 s after this peer next gets one of its proposals decided. */
  static final Duration DELETE = Duration.ofSeconds(30);

  /** 15.2: four copies of forgotten values may stay on the disk. */
  static final int KEPT_VALUES = 4;

  /** 13.1: an operation of a single client takes 400 ms. */
  static final Duration OPERATION = Duration.ofMillis(390);

  /** 13.1: a server without requests has 12 s to call done. */
  static final Duration IDLE = Duration.ofMillis(11_900);

  /** 13.1: it has 5 s more for each instance that it has missed. */
  static final Duration MISSED_INSTANCE = Duration.ofSeconds(5);

  /** 13.1: the last three instances needn't be forgotten. */
  static final int KEPT_INSTANCES = 3;

  /** 4.5: the time from a rise of min() until the values below it are discarded. */
  final Duration discard;

  /** 7: the time that a task gets to end. */
  final Duration linger;

  Limits(int discardMillis, int lingerMillis) {
    discard = Duration.ofMillis(discardMillis);
    linger = Duration.ofMillis(lingerMillis);
  }

  boolean restarts() {
    return this == D;
  }
}
