package paxoslab.recorder;

import java.util.Iterator;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the collections behind the most recently created views, such as key sets, sublists and
 * iterators. When a student's code writes through a view, the tracer looks up which collection
 * changed.
 */
final class RecentViews {
  static final int CAPACITY = 64;

  private record Origin(@Nullable Object view, Object collection) {}

  /** A ring buffer, in which a new view replaces the oldest. */
  private final @Nullable Origin[] origins = new Origin[CAPACITY];

  private int nextIndex;

  /**
   * True for the JDK's objects that can change a collection other than themselves. The JDK
   * implements them as nested classes.
   */
  static boolean isView(Object object) {
    Class<?> type = object.getClass();
    return (ObjectReader.isCollection(object)
            || object instanceof Iterator
            || object instanceof Map.Entry)
        && type.getName().startsWith("java.")
        && type.getName().indexOf('$') > 0
        && !type.getName().startsWith("java.util.ImmutableCollections");
  }

  void add(@Nullable Object view, Object collection) {
    origins[nextIndex] = new Origin(view, collection);
    nextIndex = (nextIndex + 1) % CAPACITY;
  }

  /** The collection that returned a view; null if the view is not among the recent ones. */
  @Nullable Object backingCollection(Object view) {
    for (Origin origin : origins) {
      if (origin != null && origin.view == view) {
        return origin.collection;
      }
    }
    return null;
  }
}
