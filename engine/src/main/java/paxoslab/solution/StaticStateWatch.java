package paxoslab.solution;

import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import paxoslab.guard.GuardControl;

/**
 * Tells whether runs have changed the static state of one node's classes, where the scan can't
 * prove that none does.
 */
final class StaticStateWatch implements GuardControl.InitializerListener {
  private final List<Class<?>> definedClasses = new ArrayList<>();
  private final Map<Class<?>, StaticSnapshot> snapshots = new LinkedHashMap<>();

  /** An enclosing initializer still runs, so reading their objects could show it half done. */
  private final List<Class<?>> nestedClasses = new ArrayList<>();

  /** True if an initializer may have computed something else than it would in a fresh copy. */
  private boolean hasUnusualInitializer;

  synchronized void defined(Class<?> type) {
    definedClasses.add(type);
  }

  @Override
  public synchronized void initialized(Class<?> type, boolean isNested, boolean isAltered) {
    nestedClasses.add(type);
    hasUnusualInitializer |= isAltered;
    if (!isNested) {
      hasUnusualInitializer |= !changedClasses().isEmpty();
      nestedClasses.forEach(done -> snapshots.put(done, new StaticSnapshot(done)));
      nestedClasses.clear();
    }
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
        && nestedClasses.isEmpty()
        && changedClasses().isEmpty()
        // A copy, because listing fields may load their types.
        && List.copyOf(definedClasses).stream().noneMatch(this::hasUnwatchedVariable);
  }

  /** A class without an initializer has no snapshot. */
  private boolean hasUnwatchedVariable(Class<?> type) {
    return !snapshots.containsKey(type)
        && Stream.of(type.getDeclaredFields())
            .map(field -> field.getModifiers() & (Modifier.STATIC | Modifier.FINAL))
            .anyMatch(modifiers -> modifiers == Modifier.STATIC);
  }
}
