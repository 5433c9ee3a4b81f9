package paxoslab.solution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.solution.bytecode.Peers;

class ScopedBuildTest {
  private static final String BROKEN_CLIENT = "public class KvStoreClient { void f( }";

  /** A peer with an extra member, and other files by their names without the extension. */
  private static Sources peerWith(String member, Map<String, String> others) {
    Map<String, String> files = new TreeMap<>();
    files.put(
        "PaxosPeer.java", Peers.PEER.replace("public void kill", member + " public void kill"));
    others.forEach((name, code) -> files.put(name + ".java", "package paxoslab.student; " + code));
    return new Sources("ada", "paxoslab.student", files, List.of()).scopedTo(SourceScope.CONSENSUS);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "class Later { Object random = new java.util.Random(); }",
        "class Later { int n = \"\"; }",
        "class Later { /* ",
        "class Later { void f() { PaxosPeer.debug = true; } }",
        "class Later {} class Helper {}",
        "class Later {} class KvServer {}"
      })
  void errorInAnUnneededFileLeavesOnlyANote(String code) {
    Sources sources =
        peerWith(
            "static boolean debug; Helper helper;",
            Map.of("Later", code, "Helper", "class Helper {}"));

    Solution solution = SolutionCompiler.compile(sources);

    assertThat(solution.refusals()).isEmpty();
    assertThat(solution.buildNotes(sources)).singleElement().asString().startsWith("Later.java: ");
    assertThat(sources.wereIn(solution.sha256())).isTrue();
    for (Solution form : List.of(solution, solution.stopping())) {
      assertThatThrownBy(() -> form.load().loader().loadClass("paxoslab.student.Later"))
          .isInstanceOf(ClassNotFoundException.class);
    }
  }

  @Test
  void neededFilesAreThoseThatNamesResolveTo() {
    Sources sources =
        peerWith(
            "record Op() {} Op op; int KvStoreClient = Limits.MAX; Object f() { return new Second(); }",
            Map.of(
                "KvStoreClient", BROKEN_CLIENT,
                "Op", "class Op { Missing missing; }",
                "Limits", "class Limits { static final int MAX = 1; }",
                "Types", "class First {} class Second { Object f() { return new Deep(); } }",
                "Deep", "class Deep { First first; }"));

    assertThat(SolutionCompiler.compile(sources).classes().keySet())
        .map(name -> name.replace("paxoslab.student.", ""))
        .containsExactlyInAnyOrder(
            "PaxosPeer", "PaxosPeer$Op", "Limits", "First", "Second", "Deep");
  }

  @Test
  void forbiddenCodeInANeededFileIsStillRejected() {
    String helper = "class Helper { long now = System.nanoTime(); }";
    Sources sources =
        peerWith("Helper helper;", Map.of("Helper", helper, "KvStoreClient", BROKEN_CLIENT));

    assertThat(SolutionCompiler.compile(sources).refusals())
        .map(refusal -> refusal.at().toString())
        .containsExactly("Helper.java:1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"class Helper { int n = \"\"; Deep f() { return new Deep(); } }", "clas Helper {"})
  void compileErrorNamesOnlyTheNeededFile(String helper) {
    Sources sources =
        peerWith(
            "Helper helper;",
            Map.of("Helper", helper, "Deep", "class Deep {}", "KvStoreClient", BROKEN_CLIENT));

    assertThatThrownBy(() -> SolutionCompiler.compile(sources))
        .hasMessageContaining("Helper.java:1")
        .hasMessageNotContainingAny("KvStoreClient", "Deep");
  }

  @Test
  void typeThatTwoFilesDeclareIsNotGuessed() {
    Sources sources =
        peerWith("Helper helper;", Map.of("Old", "class Helper {}", "New", "class Helper {}"));

    assertThatThrownBy(() -> SolutionCompiler.compile(sources))
        .hasMessageContaining("duplicate class");
  }

  @Test
  void solutionWithoutErrorsKeepsAllClasses() {
    Solution solution = SolutionCompiler.compile(peerWith("", Map.of("Later", "class Later {}")));

    assertThat(solution.classes()).containsKey("paxoslab.student.Later");
    assertThat(solution.leftOut()).isEmpty();
  }
}
