package paxoslab.solution.bytecode;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.solution.Solution;

/** A run sees the same static state whatever ran before it. */
class ClassReuseTest {
  /** Each has classes A and B, and B.Y depends on whether A.X was read first. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "class A { static final int X = B.Y + 1; } class B { static final int Y = A.X + 1; }",
        """
        class B { static final B NONE = new A(); static final int Y = A.X; }
        class A extends B { static final int X = Integer.parseInt("1"); }
        """,
        """
        class A { static final int X = C.next(); } class C { static int next() { return B.Y + 1; } }
        class B { static final int Y = Stream.of(1).mapToInt(n -> n + A.X).sum(); }
        """,
        """
        interface B { int Y = A.X + 1; default void use() {} }
        class A implements B { static final int X = Integer.parseInt("1"); }
        """,
        """
        class A { static final int X = String.valueOf(new Text()).length(); }
        class Text { public String toString() { return "x".repeat(B.Y + 1); } }
        class B { static final int Y = A.X + 1; }
        """,
        """
        interface Source { int get(); }
        class OfB implements Source { public int get() { return B.Y; } }
        class A { static final int X = read(new OfB()) + 1; static int read(Source s) { return s.get(); } }
        class B { static final int Y = A.X + 1; }
        """
      })
  void cycleOfInitializersGivesTheStateOfFreshClasses(String classes) {
    Solution solution =
        Peers.solution(
            classes
                + "class Code { static int a() { return A.X; } static int b() { return B.Y; } }");
    Peers.Loaded fresh = Peers.load(solution);
    Peers.Loaded earlier = Peers.load(solution);
    earlier.call("a");
    assertThat(earlier.call("b")).as("the order matters").isNotEqualTo(fresh.call("b"));
    earlier.peer().release();

    assertThat(Peers.load(solution).call("b")).isEqualTo(fresh.call("b"));
    assertThat(solution.refusals()).isEmpty();
  }

  @Test
  void changeByAnotherClassesInitializerIsNotInherited() {
    Solution solution =
        Peers.solution(
            """
            class Table { static final int[] CELLS = {0}; static int[] cells() { return CELLS; } }
            class Plugin {
              static final int ID = register(Table.cells());
              static int register(int[] cells) { return ++cells[0]; }
            }
            class Code {
              static int plugin() { return Plugin.ID; }
              static int table() { return Table.cells()[0]; }
            }
            """);
    Peers.Loaded earlier = Peers.load(solution);
    earlier.call("plugin");
    earlier.peer().release();

    assertThat(Peers.load(solution).call("table")).isEqualTo(0);
  }

  @Test
  void initializerCostsItsFirstUserNoFuel() {
    Solution solution =
        Peers.solution(
            """
            class Sum { static final int ALL = Code.count(); }
            class Code {
              static int count() { int n = 0; while (n < 600) n++; return n; }
              static int use() { return Sum.ALL + count(); }
            }
            """);
    Peers.Loaded fresh = Peers.load(solution);
    fresh.peer().guard().refuel(/* iterations= */ 1_000);

    assertThat(fresh.call("use")).isEqualTo(1_200);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "enum Held { A { int n() { assert name() != null; return 1; } }; static final int N = A.n(); int n() { return 0; } }"
            + " class Unused { int n = Held.N; }",
        "sealed interface Held { Held N = new Noop(); } record Noop() implements Held {}",
        "record Held(int n) { static final Held N = new Held(Limits.MAX); }"
            + " class Limits { static final int MAX = Integer.parseInt(\"3\"); int n() { return Held.N.n(); } }",
        "class Held { static final int N = read(Table.CELLS); static int read(long[] cells) { return cells.length; } }"
            + " class Table { static final long[] CELLS = new long[1_000_000]; }"
      })
  void ordinaryConstantsAreReused(String classes) {
    Solution solution =
        Peers.solution(classes + "class Code { static Object use() { return Held.N; } }");

    assertThat(isReusedAfterUse(solution)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "static { System.out.println(1); } static void use() {}",
        "static final Object HUGE = new long[5_000_000]; static Object use() { return HUGE; }"
      })
  void classesThatPrintOrAreTooLargeToWatchAreLoadedAfresh(String members) {
    assertThat(isReusedAfterUse(Peers.solution("class Code {" + members + "}"))).isFalse();
  }

  private static boolean isReusedAfterUse(Solution solution) {
    Peers.Loaded earlier = Peers.load(solution);
    earlier.call("use");
    earlier.peer().release();
    return Peers.load(solution).peer().loader().equals(earlier.peer().loader());
  }
}
