package paxoslab.child;

/**
 * The frame types of the protocol between the grader (the parent) and its child JVM. A frame is its
 * length (four bytes), its kind (one byte), a random token (eight bytes) and a body. A reply
 * repeats the token of its request, so that bytes that other code writes into the pipe aren't
 * mistaken for a reply.
 */
final class Frame {
  /** The size of the length field, which the length itself excludes. */
  static final int LENGTH_BYTES = 4;

  // From the parent.
  /** The solution's classes; answered by DONE. */
  static final int LOAD = 1;

  /** A run begins: names and seeds of its peers; answered by DONE. */
  static final int OPEN = 2;

  /** A stimulus for one peer; answered by EFFECTS or STUCK. */
  static final int STIMULUS = 3;

  /** A question about the waiting tasks of one peer; answered by TASKS. */
  static final int ASK_TASKS = 4;

  /** The run is over; answered by DONE, with the amount of computation in the run. */
  static final int CLOSE = 5;

  /** Sources to compile; answered by COMPILED. */
  static final int COMPILE = 6;

  /** A node's whole input, to be replayed with traced classes; answered by TAPE. */
  static final int RECORD = 7;

  /** A question about the details of one peer's tasks; answered by TASKS. */
  static final int ASK_SNAPSHOTS = 8;

  /**
   * A {@link paxoslab.host.WakeUpPlan}; answered like the STIMULUS of its last turn, but the body
   * begins with the sleeps of the turns before that.
   */
  static final int WAKE_UPS = 9;

  // From the child.
  /** The child has started and hidden its pipes. Sent once, without a request, with token 0. */
  static final int HELLO = 16;

  static final int DONE = 17;
  static final int EFFECTS = 18;
  static final int TASKS = 19;

  /** A task neither progresses nor waits, so the child can't continue. */
  static final int STUCK = 20;

  /** The classes, or the reason why there are none. */
  static final int COMPILED = 21;

  static final int TAPE = 22;

  private Frame() {}
}
