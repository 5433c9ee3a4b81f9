package paxoslab.junit.swarm;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;

/** The random number generator of a swarm test, with methods that pick elements of lists. */
public record SwarmRandom(Random source) {
  public SwarmRandom(long seed) {
    this(new Random(seed));
  }

  /** Returns a generator for one named part of a run, which is independent of all other parts. */
  static SwarmRandom of(long seed, String name) {
    return new SwarmRandom(new SplittableRandom(seed ^ ((long) name.hashCode() << 32)).nextLong());
  }

  /**
   * Returns a separate generator for one step. However many numbers that step draws, later steps
   * get the same ones.
   */
  public SwarmRandom fork() {
    return new SwarmRandom(source.nextLong());
  }

  public boolean onceIn(int times) {
    return source.nextInt(times) == 0;
  }

  /** A number in a range that includes both ends. */
  public int between(int min, int max) {
    return min + source.nextInt(max - min + 1);
  }

  public <T> T pick(List<T> elements) {
    return elements.get(source.nextInt(elements.size()));
  }

  public <T> List<T> sample(List<T> elements, int count) {
    List<T> shuffled = new ArrayList<>(elements);
    Collections.shuffle(shuffled, source);
    return shuffled.subList(0, count);
  }

  /** Returns a non-empty subset. All sizes are equally likely. */
  public <T> List<T> subset(List<T> elements) {
    return sample(elements, between(1, elements.size()));
  }

  /** All elements in half of the draws, else a {@link #subset}. */
  public <T> List<T> allOrSubset(List<T> elements) {
    return onceIn(2) ? elements : subset(elements);
  }
}
