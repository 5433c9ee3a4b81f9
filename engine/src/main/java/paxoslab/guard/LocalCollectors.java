package paxoslab.guard;

import static java.util.Objects.requireNonNull;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Collector;
import java.util.stream.Collectors;

/**
 * Collectors whose sets and maps keep the order of the stream. The JDK's own have hash order, which
 * for enums differs from run to run. Each does the same as the Collectors method of that name.
 */
public final class LocalCollectors {
  private LocalCollectors() {}

  public static <T> Collector<T, ?, Set<T>> toSet() {
    return Collectors.toCollection(LinkedHashSet::new);
  }

  public static <T, K> Collector<T, ?, Map<K, List<T>>> groupingBy(
      Function<? super T, ? extends K> key) {
    return groupingBy(key, Collectors.toList());
  }

  public static <T, K, A, D> Collector<T, ?, Map<K, D>> groupingBy(
      Function<? super T, ? extends K> key, Collector<? super T, A, D> downstream) {
    return Collectors.groupingBy(key, LinkedHashMap::new, downstream);
  }

  /** Collects into a map; two elements with one key cause an IllegalStateException. */
  public static <T, K, U> Collector<T, ?, Map<K, U>> toMap(
      Function<? super T, ? extends K> key, Function<? super T, ? extends U> value) {
    BinaryOperator<U> clash =
        (a, b) -> {
          throw new IllegalStateException("duplicate key for the values " + a + " and " + b);
        };
    return toMap(key, value, clash);
  }

  public static <T, K, U> Collector<T, ?, Map<K, U>> toMap(
      Function<? super T, ? extends K> key,
      Function<? super T, ? extends U> value,
      BinaryOperator<U> merge) {
    return Collectors.toMap(key, value, merge, LinkedHashMap::new);
  }

  public static <T> Collector<T, ?, Set<T>> toUnmodifiableSet() {
    return Collectors.collectingAndThen(Collectors.<T>toList(), OrderedSets::copyOf);
  }

  public static <T, K, U> Collector<T, ?, Map<K, U>> toUnmodifiableMap(
      Function<? super T, ? extends K> key, Function<? super T, ? extends U> value) {
    requireNonNull(key);
    requireNonNull(value);
    return Collector.<T, Map<K, U>, Map<K, U>>of(
        LinkedHashMap::new,
        (map, element) -> putNew(map, key.apply(element), value.apply(element)),
        (first, second) -> {
          second.forEach((newKey, newValue) -> putNew(first, newKey, newValue));
          return first;
        },
        OrderedMaps::copyOf);
  }

  public static <T, K, U> Collector<T, ?, Map<K, U>> toUnmodifiableMap(
      Function<? super T, ? extends K> key,
      Function<? super T, ? extends U> value,
      BinaryOperator<U> merge) {
    Collector<T, ?, Map<K, U>> modifiable =
        toMap(requireNonNull(key), requireNonNull(value), requireNonNull(merge));
    return Collectors.collectingAndThen(modifiable, OrderedMaps::copyOf);
  }

  private static <K, U> void putNew(Map<K, U> map, K key, U value) {
    U earlier = map.putIfAbsent(key, requireNonNull(value));
    if (earlier != null) {
      throw new IllegalStateException(
          "Duplicate key %s (attempted merging values %s and %s)".formatted(key, earlier, value));
    }
  }
}
