package paxoslab.solution;

import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.MethodTooLargeException;

/** Lazily creates the variant of a solution whose peers can stop before any line. */
final class SteppableSolution {
  private final UnaryOperator<Solution> maker;
  private @Nullable Solution made;

  SteppableSolution(UnaryOperator<Solution> maker) {
    this.maker = maker;
  }

  synchronized Solution of(Solution usual) {
    if (made == null) {
      try {
        made = maker.apply(usual);
      } catch (MethodTooLargeException e) {
        // A method near Java's limit has no room for stops: its line isn't found then.
        made = usual;
      }
    }
    return made;
  }
}
