package paxoslab.solution;

import java.lang.ref.SoftReference;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The copies of a solution's classes that finished runs have returned, which any node may use
 * again. They are held softly, so that their tables never take memory that a run needs.
 */
public final class IdleClasses {
  /** Oldest first, because the JVM has compiled those already. */
  private final TreeMap<Long, SoftReference<PeerClassLoader>> loadersByNumber = new TreeMap<>();

  IdleClasses() {}

  synchronized void add(PeerClassLoader loader) {
    loadersByNumber.put(loader.number, new SoftReference<>(loader));
  }

  synchronized Optional<PeerClassLoader> take() {
    while (!loadersByNumber.isEmpty()) {
      Map.Entry<Long, SoftReference<PeerClassLoader>> oldest = loadersByNumber.pollFirstEntry();
      PeerClassLoader loader = oldest.getValue().get();
      if (loader != null) {
        return Optional.of(loader);
      }
    }
    return Optional.empty();
  }
}
