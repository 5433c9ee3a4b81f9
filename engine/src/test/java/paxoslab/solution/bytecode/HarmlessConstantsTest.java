package paxoslab.solution.bytecode;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import paxoslab.solution.Solution;

/** Static state that can't change is allowed, and its near misses are forbidden. */
class HarmlessConstantsTest {
  /** The rows that the scan rejects. Each row is the body of a class {@code C}. */
  private static List<String> rejected(String table) {
    List<String> rows = table.lines().toList();
    StringBuilder code = new StringBuilder();
    for (int row = 0; row < rows.size(); row++) {
      code.append("interface Row%d { class C { %s } }\n".formatted(row, rows.get(row)));
    }
    List<String> lines =
        Peers.solution(code.toString()).refusals().stream().map(Refusal::at).toList();
    List<String> rejected = new ArrayList<>();
    for (int row = 0; row < rows.size(); row++) {
      if (lines.contains("Code.java:" + (row + 2))) {
        rejected.add(rows.get(row));
      }
    }
    return rejected;
  }

  @Test
  void stateThatCannotChangeIsAllowed() {
    String harmless =
        """
        static boolean DEBUG;
        static boolean DEBUG = true; static Duration D = Duration.ofMillis(5); static String S = "";
        static int n; static { for (int i = 0; i < 3; i++) n += i; }
        static int n = 1; static class Sub extends C { int n; void f() { n++; } }
        static List<String> L = List.of("a"); static Status P = new Status(Fate.PENDING, null);
        static int[] A = {1, 2}; int f() { return A[0]; }
        static Comparator<String> ORDER = Comparator.comparing(String::length);
        enum E { A("a"); private String label; E(String label) { this.label = label; } }
        enum E { A { int n = 1; }, B { { m = 2; } }; long m; }
        enum E { A(List.of(1)); List<Integer> l; E(List<Integer> l) { this.l = l; } }
        enum E { A(Set.of(1, 2)); final Set<Integer> s; E(Set<Integer> s) { this.s = s; } }
        final int n = 1; enum E { A(new C()); final C c; E(C c) { this.c = c; } }
        final int n; C(int n) { this.n = n; } static final C NONE = new C(-1);
        private long n; C(long n) { this.n = n < 0 ? 0 : n; } static C NONE = new C(-1);
        final Object v; C(Object v) { this.v = v; } static final C NONE = new C(null), A = new C("a");
        final Object v; C(Object v) { this.v = Objects.requireNonNull(v); } static C of(int n) { return new C(n); } static final C A = of(1);
        final C next; C(C next) { this.next = next; } static final C A = new C(null), B = new C(A);
        final List<String> l; C(List<String> l) { this.l = List.copyOf(l); } static final C A = new C(new ArrayList<>());
        final int[] a; C(int... a) { this.a = a.clone(); } int f() { return a[0]; } static final C A = new C(1);
        static class Sub extends C { int n; void f() { n++; } } static final C A = new C();
        final int n = 1; static final List<C> L = List.of(new C()); static final C[] A = {new C()};
        static final Set<Fate> S = Set.of(Fate.CHOSEN, Fate.PENDING); Object f() { return S; }
        static final Map<String, List<Integer>> M = Map.of("a", List.of(1), "b", List.of());
        static final Map<String, Object> M = Map.ofEntries(Map.entry("a", 1), Map.entry("b", ""));
        static final Set<Fate> S = Set.copyOf(EnumSet.allOf(Fate.class)); Object f() { return S; }
        static final Set<Fate> S = Stream.of(Fate.values()).collect(Collectors.toUnmodifiableSet()); Object f() { return S; }
        static final Set<Integer> S = Collections.unmodifiableSet(new TreeSet<>(Set.of(1, 2))); Object f() { return S; }
        static final Map<String, IntSupplier> M = Map.of("a", () -> 1, "b", () -> 2);
        """;
    assertThat(rejected(harmless)).isEmpty();
  }

  @Test
  void nearMissesAreForbidden() {
    String shared =
        """
        static boolean DEBUG; C() { DEBUG = true; }
        static int n = 1; static class Other { static { n = 2; } }
        static int n = 1; static class Sub extends C { static { Sub.n = 2; } }
        static int n; static final Runnable R = () -> n++;
        static int n; static { set(); } static void set() { n++; }
        static List<String> L = new ArrayList<>(); Object f() { return L; }
        static List<String> L = "".isEmpty() ? new ArrayList<>() : List.of(); Object f() { return L; }
        static Object O; static class Sub extends C {} static { Sub.O = new int[1]; }
        static Object O; static { Object local = new int[1]; O = local; }
        static int[] A = {1}; void f() { A[0]++; }
        static Status P = new Status(Fate.CHOSEN, new int[1]);
        enum E { A; String label; void set() { label = ""; } }
        enum E { A; int n; } C() { E.A.n++; }
        enum E { A; int n; final Runnable r; E() { r = () -> n++; } }
        enum E { A(new StringBuilder()); Object o; E(Object o) { this.o = o; } }
        enum E { A(new int[1]); final int[] a; E(int[] a) { this.a = a; } void f() { a[0]++; } }
        enum E { A(Map.of(1, new int[1], 2, new int[1])); final Object o; E(Object o) { this.o = o; } }
        int n; void f() { n++; } static final C A = new C();
        int n; C(C other) { if (other != null) other.n = 1; } static final C A = new C(null);
        int n; C(C other) { (other == null ? this : other).n = 1; } static final C A = new C(null);
        int n; C(C other) { (other != null ? other : this).n = 1; } static final C A = new C(null);
        static class Sub extends C { int n; void f() { n++; } } static final C A = new Sub();
        static C of() { return new C() { int n; void f() { n++; } }; } static final C A = of();
        int n; void f() { n++; } static class Sub extends C {} static final Sub A = new Sub();
        int n; void f() { n++; } class In { int g() { return n; } } static final In A = new C().new In();
        static class L extends ArrayList<String> {} static final L A = new L();
        final int[] a = {1}; int[] f() { return a; } static final C A = new C();
        final int[] a = {1}; void f() { a[0]++; } static final C A = new C();
        final Object v; C(Object v) { this.v = v; } static final C A = new C(new Object[1]);
        final Object v; C(Object v) { this.v = v; } C() { this(new int[1]); } static final C A = new C();
        final Object v; C(Object v) { if (v == null) v = new int[1]; this.v = v; } static final C A = new C(null);
        final List<String> l = new ArrayList<>(); void f() { l.add(""); } static final C A = new C();
        final List<int[]> l = List.of(new int[1]); static final C A = new C();
        final IntSupplier s = new AtomicInteger()::incrementAndGet; static final C A = new C();
        static final Map<String, int[]> M = Map.of("a", new int[1], "b", new int[1]);
        static final Set<Object> S = Set.of(new StringBuilder(), 1);
        static final Map<String, Object> M = Map.ofEntries(Map.entry("a", new Object[1]));
        static final Set<List<String>> S = Set.copyOf(List.of(new ArrayList<>()));
        """;
    assertThat(rejected(shared)).containsExactlyElementsOf(shared.lines().toList());
  }

  @Test
  void hashCodesDoNotDependOnEarlierRuns() {
    Solution solution =
        Peers.solution(
            """
            class Ballot { final int n = 1; static final Ballot A = new Ballot(), B = new Ballot(); }
            class Known { static final Set<Ballot> ALL = Set.of(new Ballot(), Ballot.A); }
            class Code {
              static Object earlier() { return Ballot.B.hashCode() + Known.ALL.size(); }
              static Object later() {
                return List.of(Known.ALL.contains(Ballot.A), Known.ALL.hashCode(),
                    new Ballot().hashCode(), Ballot.B.hashCode(), Ballot.A.hashCode());
              }
            }
            """);
    Peers.Loaded earlier = Peers.load(solution);
    earlier.call("earlier");
    earlier.peer().release();

    Peers.Loaded reused = Peers.load(solution);
    List<?> fresh = (List<?>) Peers.load(solution).call("later");

    assertThat(reused.peer().loader()).isSameAs(earlier.peer().loader());
    assertThat(reused.call("later")).isEqualTo(fresh);
    assertThat(fresh).doesNotHaveDuplicates().first().isEqualTo(true);
  }
}
