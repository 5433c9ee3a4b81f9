package paxoslab.visualizer.playback.state;

import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/** Records the history of one value per key, such as per lane, and looks it up by event index. */
final class ChangingValues<K, V> {
  private final Map<K, NavigableMap<Integer, V>> changes = new HashMap<>();
  private final BitSet indexes = new BitSet();
  private final V initialValue;

  /** Each key has the value {@code initialValue} until it changes. */
  ChangingValues(V initialValue) {
    this.initialValue = initialValue;
  }

  /** Sets a key's value from an event on. Call this in ascending event order. */
  void set(int index, K key, V value) {
    if (!at(index, key).equals(value)) {
      changes.computeIfAbsent(key, _ -> new TreeMap<>()).put(index, value);
      indexes.set(index);
    }
  }

  /** Gives a key its initial value from an event on, and discards its later changes. */
  void resetFrom(int index, K key) {
    NavigableMap<Integer, V> history = changes.get(key);
    if (history != null) {
      history.tailMap(index).clear();
      indexes.clear();
      changes.values().forEach(values -> values.keySet().forEach(indexes::set));
      set(index, key, initialValue);
    }
  }

  /** The value of a key right after the event at {@code index}. */
  V at(int index, K key) {
    var last = changes.getOrDefault(key, Collections.emptyNavigableMap()).floorEntry(index);
    return last == null ? initialValue : last.getValue();
  }

  /** The indexes of the events at which any value changes. */
  BitSet changes() {
    return (BitSet) indexes.clone();
  }

  /** The indexes of the events at which one key's value changes, ascending. */
  List<Integer> changes(K key) {
    return List.copyOf(changes.getOrDefault(key, Collections.emptyNavigableMap()).keySet());
  }

  /** The keys whose value has changed. */
  Set<K> keys() {
    return changes.keySet();
  }
}
