package paxoslab.solution.bytecode;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConstantTablesTest {
  private static final String FRAME =
      """
      class C { static final int[] A = {1}; static final long[][] G = {{1}}; \
      static final Set<Fate> S = EnumSet.of(Fate.CHOSEN); \
      static final Map<String, Integer> M = new HashMap<>(); static { M.put("a", 1); } \
      Object kept; static void keep(Object o) {} void f(int i, int[] own) { %s } }\
      """;

  @Test
  void tableThatIsOnlyReadIsAConstant() {
    String reads =
        """
        i = A[Math.min(i, A.length - 1)];
        own[A[0]] = A[i < 1 ? i++ : 0];
        i = A[i > 0 && own != null ? 1 : 0] + A[this.kept.hashCode() % 2];
        int[] either = i > 0 ? A : own; i = either[0] + (i > 0 ? G[0] : G[1]).length;
        class T { static final TreeMap<Long, Long> N = new TreeMap<>(); long n = N.floorEntry(1L).getValue(); }
        class T { static final LinkedList<Long> N = new LinkedList<>(); long n = N.getLast(); }
        i = M.isEmpty() || M.containsKey("a") ? S.size() : (int) S.stream().count();
        kept = G[0][i] + G[i].length;
        for (int a : A) { i += a; } int[] other = own; other[0] = 1;
        for (long[] row : G) { for (long g : row) { kept = g; } }
        kept = A.clone(); kept = Arrays.stream(A); kept = Arrays.copyOf(A, 2);
        kept = S.contains(Fate.PENDING) ? M.get("a" + i) : M.getOrDefault("b", 0);
        for (Fate fate : S) { kept = fate; }
        for (var entry : M.entrySet()) { kept = entry.getValue(); }
        kept = new TreeMap<>(M); M.keySet().forEach(key -> keep(key));
        """;
    assertThat(StaticRows.scan(reads, FRAME).constant()).isEqualTo(reads.lines().toList());
  }

  @Test
  void tableThatMayChangeIsNoConstant() {
    String writes =
        """
        A[0] = 1;
        A[A[0]] += A[0];
        G[0][0]++;
        kept = A;
        kept = G[0];
        kept = G.clone();
        Arrays.copyOf(G, 1)[0][0] = 2;
        Arrays.stream(G).forEach(row -> row[0] = 2);
        new ArrayList<>(M.entrySet()).get(0).setValue(2);
        kept = new Object[] {A};
        keep(i > 0 ? A : own);
        own = switch (i) { case 0 -> A; default -> own; }; own[0] = 1;
        keep(A);
        Arrays.fill(A, 1);
        System.arraycopy(own, 0, A, 0, 1);
        (i > 0 ? A : own)[0] = 1;
        (i > 0 ? own : A)[0] = 1;
        i = (own = A)[0]; own[0] = 1;
        while (i++ < 2) { own[0] = 1; own = A; }
        try { own = A; i /= i; own = null; } catch (RuntimeException e) { own[0] = 1; }
        int[] a = A; Runnable r = () -> a[0]++;
        Supplier<int[]> s = () -> A;
        Runnable r = M::clear;
        M.keySet().clear();
        S.iterator().remove();
        for (var entry : M.entrySet()) { entry.setValue(2); }
        M.entrySet().forEach(entry -> entry.setValue(2));
        kept = new HashMap<Object, Object>().getOrDefault(1, A);
        kept = List.of(A);
        class Base { static final int[] B = {1}; } class Sub extends Base { { B[0] = 2; } }
        class Later { static { A[0] = 2; } }
        class Deep { static final AtomicInteger[] N = {new AtomicInteger()}; }
        class Deep { static final Map<String, int[]> N = new HashMap<>(); }
        class Deep { static final Map<String, List<String>> N = new HashMap<>(); }
        """;
    assertThat(StaticRows.scan(writes, FRAME).constant()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "new LinkedHashMap<>(4, 1, true)",
        "new HashMap<>() { int reads; public Integer get(Object key) { return reads++; } }"
      })
  void tableThatAReadChangesIsNoConstant(String table) {
    String frame = "class C { static final Map<String, Integer> M = %s; int n = M.get(\"a\"); }";

    assertThat(StaticRows.scan(table, frame).unproved()).containsExactly(table);
  }
}
