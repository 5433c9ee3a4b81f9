package paxoslab.visualizer.wording;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.config.ProjectRoot;

/**
 * With all wording scrambled, a solution gets the same points, its failures are grouped into the
 * same bugs, and its diagrams draw the same events.
 */
@Tag("slow")
class WordingDecidesNothingTest {
  private static final ClassLoader SCRAMBLED = new ScramblingClassLoader();

  @ParameterizedTest
  @CsvSource({
    "A, proposer-half-counts-as-majority, A01 A02 A03 A04",
    "A, forgetting-done-not-told, F01 F02 F03",
    "counter, server-adds-each-time, Z01 Z04 Z05 Z09"
  })
  void scrambledWordingChangesNoDecisionForASeededBug(String lab, String fault, String tests)
      throws ReflectiveOperationException {
    compare(Decisions.ofBug(lab, fault, tests), scrambled("ofBug", lab, fault, tests));
  }

  @Tag("nightly")
  @ParameterizedTest
  @CsvSource({
    "A, acceptor-refuses-after-own-done, F01 F21",
    "A, proposer-no-backoff, G09 B13",
    "counter, client-asks-once, Z01 Z03 Z06",
    "backup, server-knows-only-the-latest-number, V11",
    "raft, late-votes-count, T01 T07",
    "raft, leader-reads-alone, T09 T16",
    "raft, previous-term-is-not-compared, T12 T15",
    "kv, client-stays-with-one-server, J06",
    "shards, master-repeats-a-change, W03"
  })
  void scrambledWordingChangesNoDecisionForFurtherSeededBugs(String lab, String fault, String tests)
      throws ReflectiveOperationException {
    scrambledWordingChangesNoDecisionForASeededBug(lab, fault, tests);
  }

  static List<Path> galleries() throws IOException {
    List<Path> runs = new ArrayList<>();
    for (String folder : List.of("docs/gallery", "labs")) {
      try (Stream<Path> files = Files.walk(ProjectRoot.ofProcess().resolve(folder))) {
        files.filter(file -> file.toString().endsWith(".jsonl")).sorted().forEach(runs::add);
      }
    }
    return runs;
  }

  @ParameterizedTest
  @MethodSource("galleries")
  void scrambledWordingChangesNoDecisionForASavedRun(Path file)
      throws IOException, ReflectiveOperationException {
    compare(Decisions.ofFile(file, false), scrambled("ofFile", file, true));
  }

  private static void compare(Map<String, String> plain, Map<?, ?> scrambled) {
    assertThat(scrambled.remove(Decisions.HEADLINE))
        .as("the words")
        .isNotNull()
        .isNotEqualTo(plain.remove(Decisions.HEADLINE));
    assertThat(scrambled.keySet()).isEqualTo(plain.keySet());
    plain.forEach((what, decided) ->
        assertThat(String.valueOf(scrambled.get(what)).lines())
            .as(what)
            .containsExactlyElementsOf(decided.lines().toList()));
  }

  private static Map<?, ?> scrambled(String method, Object... arguments)
      throws ReflectiveOperationException {
    Method[] methods = SCRAMBLED.loadClass(Decisions.class.getName()).getMethods();
    Method wanted =
        Stream.of(methods).filter(one -> one.getName().equals(method)).findFirst().orElseThrow();
    return (Map<?, ?>) wanted.invoke(null, arguments);
  }
}
