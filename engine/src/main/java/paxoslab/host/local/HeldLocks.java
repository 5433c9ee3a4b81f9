package paxoslab.host.local;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import paxoslab.wire.Location;

/** The monitors and locks that a task holds, in the order in which it took them. */
final class HeldLocks {
  private final List<HeldLock> locks = new ArrayList<>();

  /**
   * A lock that is held; one taken twice appears twice.
   *
   * @param monitor the locked object; compared by identity, because a student may override equals
   * @param at the student's line, or null if no line of theirs took it
   */
  record HeldLock(Object monitor, @Nullable Location at) {
    /** Describes the lock, such as "the lock that it took at PaxosPeer.java:88". */
    String describe() {
      return "the lock that it took "
          + (at != null ? "at " + at : "through a method reference to lock()");
    }
  }

  void acquire(Object monitor, @Nullable Location at) {
    locks.add(new HeldLock(monitor, at));
  }

  /** Must not throw: javac's own clean-up of a synchronized block would try again forever. */
  void release(Object monitor) {
    for (int i = locks.size() - 1; i >= 0; i--) {
      if (locks.get(i).monitor == monitor) {
        locks.remove(i);
        return;
      }
    }
  }

  int count(Object monitor) {
    int count = 0;
    for (HeldLock lock : locks) {
      count += lock.monitor == monitor ? 1 : 0;
    }
    return count;
  }

  Optional<HeldLock> first() {
    return locks.isEmpty() ? Optional.empty() : Optional.of(locks.getFirst());
  }

  void clear() {
    locks.clear();
  }
}
