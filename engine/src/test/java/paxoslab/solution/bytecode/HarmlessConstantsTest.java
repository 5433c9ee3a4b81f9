package paxoslab.solution.bytecode;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import paxoslab.solution.ClassReuse;
import paxoslab.solution.Solution;

/**
 * Static state is proved constant, or forbidden because code visibly changes it, or else checked
 * after each run.
 */
class HarmlessConstantsTest {
  private static final String FRAME = "class C { %s }";

  @Test
  void stateThatCannotChangeIsProvedConstant() {
    String harmless =
        """
        static boolean DEBUG;
        static boolean DEBUG = true; static Duration D = Duration.ofMillis(5); static String S = "";
        static int n; static { for (int i = 0; i < 3; i++) n += i; }
        static int n = 1; static class Sub extends C { int n; void f() { n++; } }
        static List<String> L = List.of("a"); static Status P = new Status(Fate.PENDING, null);
        static int[] A = {1, 2}; int f() { return A[0]; }
        static Comparator<String> ORDER = Comparator.comparing(String::length);
        static final Gatherer<Integer, ?, List<Integer>> PAIRS = Gatherers.<Integer>windowFixed(2).andThen(Gatherers.scan(List::<Integer>of, (a, b) -> b));
        static final Gatherer<Integer, ?, Integer> SUMS = Gatherer.<Integer, int[], Integer>ofSequential(() -> new int[1], Gatherer.Integrator.ofGreedy((sum, n, out) -> out.push(sum[0] += n)));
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
        static final List<Integer> L = Collections.unmodifiableList(new ArrayList<>()); void f() { L.add(1); }
        static final Map<String, IntSupplier> M = Map.of("a", () -> 1, "b", () -> 2);
        """;
    assertThat(StaticRows.scan(harmless, FRAME).constant()).isEqualTo(harmless.lines().toList());
  }

  @Test
  void nearMissesAreLegalButNotConstant() {
    String shared =
        """
        static int n = 1; static class Other { static { n = 2; } }
        static int n = 1; static class Sub extends C { static { Sub.n = 2; } }
        static int n; static final Runnable R = () -> n++;
        static int n; static { set(); } static void set() { n++; }
        static List<String> L = new ArrayList<>(); Object f() { return L; }
        static List<String> L = "".isEmpty() ? new ArrayList<>() : List.of(); Object f() { return L; }
        static Object O; static class Sub extends C {} static { Sub.O = new int[1]; }
        static Object O; static { Object local = new int[1]; O = local; }
        static Status P = new Status(Fate.CHOSEN, new int[1]);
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
        static final AtomicInteger N = new AtomicInteger(); int f() { return N.get(); }
        static final ReentrantLock LOCK = new ReentrantLock(); void f() { LOCK.lock(); }
        static final Optional<List<Integer>> O = Optional.of(new ArrayList<>());
        static final Map<Fate, Set<Fate>> NEXT = Map.of(Fate.CHOSEN, EnumSet.of(Fate.FORGOTTEN));
        static final Map<String, Fate> M = new HashMap<>(); static { add("a"); } static void add(String s) { M.put(s, null); }
        static final Map<String, Fate> M = new HashMap<>(); static { Stream.of(Fate.values()).forEach(f -> M.put(f.name(), f)); }
        static final List<Object> ALL = new ArrayList<>(); enum E { A; E() { ALL.add(this); } }
        record R(List<Integer> l) { static R none() { return new R(new ArrayList<>()); } } static final R A = R.none(); void f() { A.l().add(1); }
        static final List<Integer> L = "".isEmpty() ? new ArrayList<>() : Collections.emptyList(); void f() { L.add(1); }
        enum E { A; final Set<Fate> s = EnumSet.noneOf(Fate.class); void f() { s.add(Fate.CHOSEN); } }
        enum E { A(new ArrayList<>()); final List<Integer> l; E(List<Integer> l) { this.l = l; } }
        """;
    assertThat(StaticRows.scan(shared, FRAME).unproved()).isEqualTo(shared.lines().toList());
  }

  @Test
  void codeThatOnlyInitializersCallMayFillATable() {
    String fills =
        """
        static int n; static { init(); } private static void init() { n++; } static class Other { Other() { init(); } private void init() {} }
        static int n; static { init(); } static void init() { n++; } static class Other { static void init() {} void f() { init(); } }
        static int n; static { init(); } static void init() { n++; } static class Sub extends C { static void init() {} void f() { init(); } }
        static int n; static final C A = new C(); private C() { n++; }
        static int n; static { new Filler().fill(); } static class Filler { public void fill() { n++; } }
        """;
    assertThat(StaticRows.scan(fills, FRAME).forbidden()).isEmpty();
  }

  @Test
  void visibleChangesAreForbidden() {
    String changes =
        """
        static boolean DEBUG; C() { DEBUG = true; }
        static int[] A = {1}; void f() { A[0]++; }
        enum E { A; String label; void set() { label = ""; } }
        enum E { A; int n; } C() { E.A.n++; }
        static int n = 1; static class In extends C { void f() { In.n++; } }
        static int next; int id = next++;
        static C first; static C get() { if (first == null) first = new C(); return first; }
        static int n; static { count(); } static void count() { n++; } void f() { count(); }
        static int n; static { count(); } static void count() { n++; } static class Sub extends C { void f() { count(); } }
        static int n; static { new Sub().count(); } void count() {} static class Sub extends C { void count() { n++; } } void f() { count(); }
        static int n; static final C A = new C(); C() { n++; } static Object f() { return new C(); }
        static int n; static { new C().toString(); } public String toString() { return "" + n++; }
        static List<String> L = new ArrayList<>(); void f() { L.clear(); }
        static final List<String> L = Arrays.asList("a"); void f() { L.sort(null); }
        static final Set<String> S = ConcurrentHashMap.newKeySet(); void f() { S.add("a"); }
        static final AtomicInteger N = new AtomicInteger(); int id = N.incrementAndGet();
        static final StringBuilder B = new StringBuilder(); void f() { B.append(1); }
        static final Random R = new Random(3); int n = R.nextInt(5);
        interface I { int[] SHARED = {1}; static void f() { SHARED[0] = 2; } }
        record R(int n) { static final Map<Integer, R> CACHE = new HashMap<>(); void f() { CACHE.put(n, this); } }
        record R() { static int n; R { n++; } }
        enum E { A { int n; int f() { return n++; } }; abstract int f(); }
        """;
    assertThat(StaticRows.scan(changes, FRAME).forbidden()).isEqualTo(changes.lines().toList());
  }

  @Test
  void refusalNamesTheFieldAndTheLineThatChangesIt() {
    assertThat(Peers.solution("class Code { static int next;\nvoid f() { next++; } }").refusals())
        .singleElement()
        .satisfies(refusal -> assertThat(refusal.at()).hasToString("Code.java:3"))
        .satisfies(refusal -> assertThat(refusal.what()).contains("Code.next"));
  }

  @Test
  void unprovedStateIsNamedInANoteAndStartsAfreshInEachRun() {
    Solution solution =
        Peers.solution(
            """
            record Code(List<Integer> seen) {
              static final Code SHARED = new Code(new ArrayList<>());
              static int next() { SHARED.seen().add(1); return SHARED.seen().size(); }
            }
            """);
    Peers.Loaded earlier = Peers.load(solution);
    earlier.call("next");
    earlier.peer().release();

    assertThat(Peers.load(solution).call("next")).isEqualTo(1);
    assertThat(solution.refusals()).isEmpty();
    assertThat(solution.leftOut()).singleElement().asString().contains("Code.SHARED");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          new EnumMap<>(Map.of(E.A, EnumSet.of(E.B))) | ((Map<?, ?>) HELD).entrySet().iterator().next() | true
          new TreeMap<>(Map.of("a", new int[] {1}))   | ((Map<?, ?>) HELD).values().size()              | true
          new HashMap<>(Map.of("a", new int[] {1}))   | ((int[]) ((Map<?, ?>) HELD).get("a"))[0]++      | false
          new HashSet<>(Set.of(new Box()))            | HELD.hashCode()                                 | true
          new Box()                                   | ((Box) HELD).count++                            | false
          new Object[] {new AtomicInteger()}          | ((Object[]) HELD).length                        | false
          """)
  void classesWithUnprovedStateAreReusedOnlyIfItIsKnownToBeUnchanged(
      String state, String use, boolean isReused) {
    Solution solution =
        Peers.solution(
            """
            enum E { A, B }
            class Box { int count; }
            class NeverUsed {}
            class Holder { NeverUsed field; }
            class Code {
              static final Object HELD = %s;
              static Object held() { return HELD; }
              static Object use() { new Holder(); Object HELD = held(); return %s; }
            }
            """
                .formatted(state, use));
    Peers.Loaded earlier = Peers.load(solution);
    earlier.call("use");
    earlier.peer().release();

    assertThat(solution.reuse()).isEqualTo(ClassReuse.IF_UNCHANGED);
    assertThat(Peers.load(solution).peer().loader() == earlier.peer().loader()).isEqualTo(isReused);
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
