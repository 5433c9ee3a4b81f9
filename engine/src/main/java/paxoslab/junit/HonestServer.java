package paxoslab.junit;

import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * A scripted server that a lab provides for {@linkplain Service#storm randomized tests}. It follows
 * the protocol, but has no clock: the test decides when it acts, and which of its messages arrive.
 * {@code labs/raft} and {@code labs/backup} have examples.
 *
 * <p>It sends requests with {@link LessonNetwork#say}.
 */
public interface HonestServer {
  /** Returns the reply to another node's request, or null to send none. */
  @Nullable Record answer(Record request);

  /**
   * Acts on its own, as if a timer had fired. The more varied its correct actions are, the more
   * bugs a randomized test finds.
   */
  void act(Random random);
}
