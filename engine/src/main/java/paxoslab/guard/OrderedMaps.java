package paxoslab.guard;

import static java.util.Objects.requireNonNull;

import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Replaces the static methods of {@link Map}, as {@link OrderedSets} does for sets. */
public final class OrderedMaps {
  private OrderedMaps() {}

  public static <K, V> HashMap<K, V> newHashMap(int mappings) {
    return LinkedHashMap.newLinkedHashMap(mappings);
  }

  public static <K, V> Map<K, V> of(K k1, V v1, K k2, V v2) {
    return ofPairs(k1, v1, k2, v2);
  }

  public static <K, V> Map<K, V> of(K k1, V v1, K k2, V v2, K k3, V v3) {
    return ofPairs(k1, v1, k2, v2, k3, v3);
  }

  public static <K, V> Map<K, V> of(K k1, V v1, K k2, V v2, K k3, V v3, K k4, V v4) {
    return ofPairs(k1, v1, k2, v2, k3, v3, k4, v4);
  }

  public static <K, V> Map<K, V> of(K k1, V v1, K k2, V v2, K k3, V v3, K k4, V v4, K k5, V v5) {
    return ofPairs(k1, v1, k2, v2, k3, v3, k4, v4, k5, v5);
  }

  public static <K, V> Map<K, V> of(
      K k1, V v1, K k2, V v2, K k3, V v3, K k4, V v4, K k5, V v5, K k6, V v6) {
    return ofPairs(k1, v1, k2, v2, k3, v3, k4, v4, k5, v5, k6, v6);
  }

  public static <K, V> Map<K, V> of(
      K k1, V v1, K k2, V v2, K k3, V v3, K k4, V v4, K k5, V v5, K k6, V v6, K k7, V v7) {
    return ofPairs(k1, v1, k2, v2, k3, v3, k4, v4, k5, v5, k6, v6, k7, v7);
  }

  public static <K, V> Map<K, V> of(
      K k1,
      V v1,
      K k2,
      V v2,
      K k3,
      V v3,
      K k4,
      V v4,
      K k5,
      V v5,
      K k6,
      V v6,
      K k7,
      V v7,
      K k8,
      V v8) {
    return ofPairs(k1, v1, k2, v2, k3, v3, k4, v4, k5, v5, k6, v6, k7, v7, k8, v8);
  }

  public static <K, V> Map<K, V> of(
      K k1,
      V v1,
      K k2,
      V v2,
      K k3,
      V v3,
      K k4,
      V v4,
      K k5,
      V v5,
      K k6,
      V v6,
      K k7,
      V v7,
      K k8,
      V v8,
      K k9,
      V v9) {
    return ofPairs(k1, v1, k2, v2, k3, v3, k4, v4, k5, v5, k6, v6, k7, v7, k8, v8, k9, v9);
  }

  public static <K, V> Map<K, V> of(
      K k1,
      V v1,
      K k2,
      V v2,
      K k3,
      V v3,
      K k4,
      V v4,
      K k5,
      V v5,
      K k6,
      V v6,
      K k7,
      V v7,
      K k8,
      V v8,
      K k9,
      V v9,
      K k10,
      V v10) {
    return ofPairs(
        k1, v1, k2, v2, k3, v3, k4, v4, k5, v5, k6, v6, k7, v7, k8, v8, k9, v9, k10, v10);
  }

  public static <K, V> Map<K, V> ofEntries(Map.Entry<?, ?>[] entries) {
    List<Object> keysAndValues = new ArrayList<>();
    for (Map.Entry<?, ?> entry : entries) {
      keysAndValues.add(entry.getKey());
      keysAndValues.add(entry.getValue());
    }
    return ofPairs(keysAndValues.toArray());
  }

  public static <K, V> Map<K, V> copyOf(Map<? extends K, ? extends V> map) {
    return ofEntries(map.entrySet().toArray(new Map.Entry<?, ?>[0]));
  }

  @SuppressWarnings("unchecked")
  private static <K, V> Map<K, V> ofPairs(Object... keysAndValues) {
    Map<K, V> map = new LinkedHashMap<>();
    for (int i = 0; i < keysAndValues.length; i += 2) {
      K key = (K) requireNonNull(keysAndValues[i]);
      if (map.put(key, (V) requireNonNull(keysAndValues[i + 1])) != null) {
        throw new IllegalArgumentException("duplicate key: " + key);
      }
    }
    return unmodifiable(map);
  }

  /** Unlike a plain unmodifiable view, this one rejects a search for null. */
  private static <K, V> Map<K, V> unmodifiable(Map<K, V> map) {
    return Collections.unmodifiableMap(
        new AbstractMap<K, V>() {
          @Override
          public @Nullable V get(Object key) {
            return map.get(requireNonNull(key));
          }

          @Override
          public boolean containsKey(Object key) {
            return map.containsKey(requireNonNull(key));
          }

          @Override
          public boolean containsValue(Object value) {
            return map.containsValue(requireNonNull(value));
          }

          @Override
          public Set<Map.Entry<K, V>> entrySet() {
            return map.entrySet();
          }
        });
  }
}
