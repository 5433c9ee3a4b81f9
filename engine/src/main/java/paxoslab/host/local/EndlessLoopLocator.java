package paxoslab.host.local;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import paxoslab.wire.Location;

/**
 * Locates an endless loop by sampling stacks. A peer can reach its work limit in any method that
 * the loop calls, so it is allowed a few more steps between samples. The loop is in the frame where
 * the sampled stacks diverge.
 */
final class EndlessLoopLocator {
  private static final int SAMPLES = 30;

  /** Small, because each extra step may allocate more memory. */
  private static final int MAX_STEPS = 16;

  private final Random random = new Random(1);
  private final List<List<StackTraceElement>> stacks = new ArrayList<>();

  boolean needsSamples() {
    return stacks.size() < SAMPLES;
  }

  /**
   * Adds a stack sample.
   *
   * @param stack the student's frames, innermost first
   * @return the number of extra steps before the next sample; random, or every sample could hit the
   *     same line
   */
  int addSample(List<StackTraceElement> stack) {
    List<StackTraceElement> outermostFirst = new ArrayList<>(stack);
    Collections.reverse(outermostFirst);
    stacks.add(outermostFirst);
    return random.nextInt(MAX_STEPS);
  }

  /** The first line of the loop that was seen, or null if no code of the student's ran. */
  @Nullable Location line() {
    StackTraceElement loop = null;
    for (int depth = 0; ; depth++) {
      List<StackTraceElement> frames = framesAt(depth);
      if (frames.size() < stacks.size()
          || frames.stream().map(this::method).distinct().count() > 1) {
        break;
      }
      loop = Collections.min(frames, (a, b) -> a.getLineNumber() - b.getLineNumber());
      if (frames.stream().distinct().count() > 1) {
        break;
      }
    }
    return loop == null ? null : StudentCode.line(loop);
  }

  private List<StackTraceElement> framesAt(int depth) {
    return stacks.stream()
        .filter(stack -> depth < stack.size())
        .map(stack -> stack.get(depth))
        .toList();
  }

  private String method(StackTraceElement frame) {
    return frame.getClassName() + "." + frame.getMethodName();
  }
}
