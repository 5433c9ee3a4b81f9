package paxoslab.solution.bytecode;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionCompiler;
import paxoslab.solution.Sources;

/** Compares rewritten uses of Set.of and its relatives with the same class file, run unchanged. */
class OrderedCollectionsTest {
  private static final List<Integer> ELEMENTS = List.of(7, 300, 1, 90, 4, 55, 2, 81, 6, 13, 0);
  private static final List<String> FACTORIES = factories();

  private static List<Function<Integer[], Object>> rewritten;
  private static List<Function<Integer[], Object>> original;

  private static List<String> factories() {
    String others =
        """
        Set::of
        a -> Set.copyOf(Arrays.asList(a))
        a -> Optional.of(Arrays.asList(a)).map(Set::copyOf).get()
        a -> ((BiFunction<Object, Object, Object>) Set::of).apply(a[0], a[1])
        a -> Map.of(7, a[0], 300, a[1])
        a -> Map.copyOf(map(a))
        a -> Optional.of(map(a)).map(Map::copyOf).get()
        a -> Map.ofEntries(Map.entry(a[0], 1), a[1] == null ? null : Map.entry(a[1], 2))
        a -> Stream.of(a).collect(Collectors.toUnmodifiableSet())
        a -> Stream.of(a).collect(((Supplier<Collector<Integer, ?, Set<Integer>>>) Collectors::toUnmodifiableSet).get())
        a -> Stream.of(a).collect(Collectors.toUnmodifiableMap(k -> k, k -> 1))
        a -> Stream.of(a).collect(Collectors.toUnmodifiableMap(k -> k == null ? -1 : k, k -> k))
        a -> Stream.of(a).collect(Collectors.toUnmodifiableMap(k -> k, k -> 1, Integer::sum))
        """;
    List<String> factories = new ArrayList<>(others.lines().toList());
    for (int size = 0; size <= 10; size++) {
      factories.add("a -> Set.of" + arguments("a[%d]", size));
      factories.add("a -> Map.of" + arguments("a[%d], %<d", size));
    }
    return factories;
  }

  private static String arguments(String format, int count) {
    return IntStream.range(0, count).mapToObj(format::formatted).collect(joining(", ", "(", ")"));
  }

  @BeforeAll
  @SuppressWarnings("unchecked")
  static void compile() throws ReflectiveOperationException {
    String code =
        """
        public class Code {
          public static List<Function<Integer[], Object>> all() { return List.of(%s); }
          static Map<Integer, Integer> map(Integer[] keys) {
            Map<Integer, Integer> map = new LinkedHashMap<>();
            for (Integer key : keys) map.put(key, 1);
            return map;
          }
        }
        """
            .formatted(String.join(",\n", FACTORIES));
    Sources sources = new Sources("test", "paxoslab.student", Peers.sources(code), List.of());
    Map<String, byte[]> classes = SolutionCompiler.classes(sources);
    Solution solution = SolutionCompiler.solution(sources, classes);
    assertThat(solution.refusals()).isEmpty();
    rewritten = (List<Function<Integer[], Object>>) Peers.load(solution).call("all");
    ClassLoader unchanged =
        new ClassLoader(null) {
          @Override
          protected Class<?> findClass(String name) {
            return defineClass(name, classes.get(name), 0, classes.get(name).length);
          }
        };
    original =
        (List<Function<Integer[], Object>>)
            unchanged.loadClass("paxoslab.student.Code").getMethod("all").invoke(null);
  }

  @Test
  void elementsKeepTheOrderInWhichTheyWereGiven() {
    for (int i = 0; i < FACTORIES.size(); i++) {
      Object made = rewritten.get(i).apply(ELEMENTS.toArray(Integer[]::new));
      Collection<?> keys = made instanceof Map<?, ?> map ? map.keySet() : (Set<?>) made;

      assertThat(List.copyOf(keys))
          .as(FACTORIES.get(i))
          .isEqualTo(ELEMENTS.subList(0, keys.size()));
    }
  }

  @Test
  void resultsAndExceptionsAreThoseOfTheJdk() {
    for (Integer second : Arrays.asList(300, 7, null)) {
      for (Integer third : Arrays.asList(1, 7, null)) {
        Integer[] input = ELEMENTS.toArray(Integer[]::new);
        input[1] = second;
        input[2] = third;
        for (int i = 0; i < FACTORIES.size(); i++) {
          Function<Integer[], Object> ours = rewritten.get(i);
          Function<Integer[], Object> jdk = original.get(i);
          assertThat(outcome(() -> behaviour(ours.apply(input))))
              .as("%s of %s", FACTORIES.get(i), Arrays.toString(input))
              .isEqualTo(outcome(() -> behaviour(jdk.apply(input))));
        }
      }
    }
  }

  private static List<Object> behaviour(Object made) {
    List<Supplier<Object>> uses = made instanceof Map<?, ?> map ? uses(map) : uses((Set<?>) made);
    return uses.stream().map(OrderedCollectionsTest::outcome).toList();
  }

  private static List<Supplier<Object>> uses(Set<?> set) {
    return List.of(
        () -> set,
        set::hashCode,
        () -> set.contains(7),
        () -> set.contains(null),
        () -> set.containsAll(Arrays.asList(7, null)),
        () -> set.equals(new HashSet<>(Arrays.asList(7, null))),
        () -> set.add(null),
        () -> set.remove(-5),
        () -> set.addAll(List.of()),
        () -> set.removeIf(_ -> false));
  }

  private static List<Supplier<Object>> uses(Map<?, ?> map) {
    return List.of(
        () -> map,
        map::hashCode,
        () -> map.equals(new HashMap<>(map)),
        () -> map.get(-5),
        () -> map.get(null),
        () -> map.getOrDefault(null, null),
        () -> map.containsKey(null),
        () -> map.containsValue(null),
        () -> map.keySet().contains(null),
        () -> map.values().contains(null),
        () -> map.put(null, null),
        () -> map.remove(-5),
        () -> map.keySet().remove(7),
        () -> map.entrySet().iterator().next().setValue(null));
  }

  private static Object outcome(Supplier<Object> use) {
    try {
      return use.get();
    } catch (IllegalArgumentException | IllegalStateException duplicate) {
      return duplicate.toString();
    } catch (RuntimeException e) {
      return e.getClass();
    }
  }
}
