package paxoslab.solution;

import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.MethodTooLargeException;

/** Lazily creates the variant of a solution whose peers can stop before any line. */
final class SteppableSolution {
  private final UnaryOperator<Solution> instrumenter;
  private @Nullable Solution steppable;

  SteppableSolution(UnaryOperator<Solution> instrumenter) {
    this.instrumenter = instrumenter;
  }

  synchronized Solution get(Solution original) {
    if (steppable == null) {
      try {
        steppable = instrumenter.apply(original);
      } catch (MethodTooLargeException _) {
        // A method near the JVM's size limit has no room for stops, so run without them.
        steppable = original;
      }
    }
    return steppable;
  }
}
