package paxoslab.visualizer.drawing.canvas;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.function.Supplier;

/** Remembers the results for the last few keys. Keys must not change afterwards. */
public final class Memo<K, V> {
  /** Enough for an exported page, which alternates between two diagram sizes in two themes. */
  private static final int MAX_ENTRIES = 6;

  private final Deque<Map.Entry<K, V>> recent = new ArrayDeque<>();

  public synchronized V get(K key, Supplier<V> compute) {
    for (Map.Entry<K, V> entry : recent) {
      if (entry.getKey().equals(key)) {
        return entry.getValue();
      }
    }
    V value = compute.get();
    recent.addFirst(Map.entry(key, value));
    if (recent.size() > MAX_ENTRIES) {
      recent.removeLast();
    }
    return value;
  }
}
