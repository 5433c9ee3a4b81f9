package paxoslab.junit.swarm;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;

/** The random draws of a swarm test. */
public record SwarmRandom(Random source) {
  public SwarmRandom(long seed) {
    this(new Random(seed));
  }

  /** The draws of one named part of a run, which don't depend on any other draws. */
  static SwarmRandom of(long seed, String name) {
    return new SwarmRandom(new SplittableRandom(seed ^ ((long) name.hashCode() << 32)).nextLong());
  }

  /** Separate draws for one step, so that a shrunk run without it leaves the others unchanged. */
  public SwarmRandom fork() {
    return new SwarmRandom(source.nextLong());
  }

  public boolean onceIn(int times) {
    return source.nextInt(times) == 0;
  }

  /** A number in a range that includes both ends. */
  public int from(int least, int most) {
    return least + source.nextInt(most - least + 1);
  }

  public <T> T one(List<T> all) {
    return all.get(source.nextInt(all.size()));
  }

  public <T> List<T> some(List<T> all, int count) {
    List<T> shuffled = new ArrayList<>(all);
    Collections.shuffle(shuffled, source);
    return shuffled.subList(0, count);
  }

  /** At least one element; each size is as likely as any other. */
  public <T> List<T> subset(List<T> all) {
    return some(all, from(1, all.size()));
  }

  /** All elements in half of the draws, else a {@link #subset}. */
  public <T> List<T> allOrSubset(List<T> all) {
    return onceIn(2) ? all : subset(all);
  }
}
