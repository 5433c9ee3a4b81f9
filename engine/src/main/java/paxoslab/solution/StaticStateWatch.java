package paxoslab.solution;

import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import paxoslab.guard.GuardControl;

/** Tells whether runs have left one node's classes as loading them afresh would. */
final class StaticStateWatch implements GuardControl.InitializerListener {
  /** The memory for one node's snapshots. Classes with more state are loaded afresh. */
  private static final long MAX_SNAPSHOT_BYTES = 32L << 20;

  private final ClassReuse reuse;
  private final List<Class<?>> definedClasses = new ArrayList<>();
  private final Map<Class<?>, StaticSnapshot> snapshots = new LinkedHashMap<>();
  private long snapshotBytes;
  private LongConsumer memoryMeter = _ -> {};

  /** True if an initializer may have done something else than it would in a fresh copy. */
  private boolean hasUnusualInitializer;

  StaticStateWatch(ClassReuse reuse) {
    this.reuse = reuse;
  }

  /**
   * From now on, reports the bytes that snapshots take, so that they aren't charged to the node.
   */
  synchronized void reportMemoryTo(LongConsumer meter) {
    memoryMeter = meter;
  }

  synchronized void defined(Class<?> type) {
    definedClasses.add(type);
  }

  @Override
  public synchronized void initialized(Class<?> type, boolean isUnusual) {
    hasUnusualInitializer |= isUnusual;
    if (reuse != ClassReuse.ALWAYS) {
      // The initializer may have read state that the run had changed, or have changed some itself.
      hasUnusualInitializer = hasUnusualInitializer || !changedClasses().isEmpty();
      snapshots.put(type, new StaticSnapshot(type, this::takeBytes));
    }
  }

  private boolean takeBytes(long bytes) {
    if (snapshotBytes + bytes > MAX_SNAPSHOT_BYTES) {
      return false;
    }
    snapshotBytes += bytes;
    memoryMeter.accept(bytes);
    return true;
  }

  /** The initialized classes whose static state may have changed. */
  synchronized List<Class<?>> changedClasses() {
    List<Class<?>> changed = new ArrayList<>();
    snapshots.forEach((type, snapshot) -> {
      if (!snapshot.isUnchanged()) {
        changed.add(type);
      }
    });
    return changed;
  }

  /** True if no later run could tell these classes from freshly loaded ones. */
  synchronized boolean isLikeNew() {
    return !hasUnusualInitializer
        && switch (reuse) {
          case ALWAYS -> true;
          case NEVER -> false;
          case IF_UNCHANGED ->
              changedClasses().isEmpty()
                  // A copy, because listing fields may load their types.
                  && List.copyOf(definedClasses).stream().noneMatch(this::hasUnwatchedVariable);
        };
  }

  /** A class without an initializer has no snapshot. */
  private boolean hasUnwatchedVariable(Class<?> type) {
    return !snapshots.containsKey(type)
        && Stream.of(type.getDeclaredFields())
            .map(field -> field.getModifiers() & (Modifier.STATIC | Modifier.FINAL))
            .anyMatch(modifiers -> modifiers == Modifier.STATIC);
  }
}
