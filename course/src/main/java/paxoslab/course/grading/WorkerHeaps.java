package paxoslab.course.grading;

import paxoslab.course.CourseException;

/**
 * The heap sizes of the two processes that grade a submission: the worker and the peers' process.
 */
public record WorkerHeaps(int workerMegabytes, int childMegabytes) {
  /** With less than this, a correct peer may run out of memory in a test. */
  private static final int MIN_MEGABYTES = 512;

  /**
   * Chooses heap sizes so that the worker, its child and the parent command together stay within
   * this many megabytes.
   */
  public static WorkerHeaps within(int megabytes) {
    if (megabytes < MIN_MEGABYTES) {
      throw new CourseException(
          "%d MB of memory is too little; grading takes %d".formatted(megabytes, MIN_MEGABYTES));
    }
    // The rest is for the three JVMs' non-heap memory. A correct submission never needs more than
    // the caps.
    return new WorkerHeaps(
        (int) Math.min(1024, megabytes * 35L / 100), (int) Math.min(768, megabytes * 22L / 100));
  }
}
