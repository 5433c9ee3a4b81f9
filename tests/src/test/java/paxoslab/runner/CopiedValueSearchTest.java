package paxoslab.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.child.ChildHosts;
import paxoslab.child.ChildLimits;
import paxoslab.child.Jail;
import paxoslab.config.ProjectRoot;
import paxoslab.graded.BuiltInLabs;
import paxoslab.host.CarrierPool;
import paxoslab.rules.Cause;
import paxoslab.solution.ReferenceComparisons;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionCompiler;
import paxoslab.solution.SolutionFinder;
import paxoslab.solution.SourceScope;
import paxoslab.solution.Sources;
import paxoslab.store.Assignment;
import paxoslab.store.Part;
import paxoslab.trace.Finding;
import paxoslab.wire.Location;

/** A failure's report quotes the line at which {@code ==} met two copies of a value. */
@Tag("slow")
class CopiedValueSearchTest {
  private static final Path ROOT = ProjectRoot.ofProcess();
  private static final LessonMethod A01 = Part.A.lessons().getFirst();

  /** The proposer announces a decision only if this holds, at {@link #LINE}. */
  private static final String CONDITION = "i.va == v";

  private static final String LINE = "PaxosPeer.java:72";

  @ParameterizedTest
  @ValueSource(
      strings = {
        CONDITION,
        "!(v != i.va)",
        "(Object) (1_000 + seq) == (Object) (1_000 + seq)",
        "List.of(i.va) == List.of(v)",
        "new ChooseArgs(seq, v) == new ChooseArgs(seq, i.va)",
        "(i.va == v || peers.equals(v))"
      })
  void aComparisonThatFailsTheTestIsItsCause(String condition) throws IOException {
    Finding failure = failure(A01, peer(Map.of(CONDITION, condition)));

    assertThat(failure.cause()).isEqualTo(Cause.COPIES_COMPARED);
    assertThat(failure.line()).hasToString(LINE);
    assertThat(failure.origin().proved()).isTrue();
  }

  @Test
  void theGradersChildProcessFindsItToo() throws IOException {
    Solution solution = peer(Map.of());
    try (CarrierPool pool = new CarrierPool();
        ChildHosts hosts = new ChildHosts(solution, Jail.best(), ChildLimits.DEFAULT)) {
      assertThat(failure(A01, new LessonRunner(solution, pool, hosts)).line()).hasToString(LINE);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "(i.va == v || i.va.equals(v))",
        "!(i.va != v && !Objects.equals(v, i.va))",
        "new ArrayList<>(peers) != new ArrayList<>(peers)",
        "new Boxed(v).equals(new Boxed(i.va))"
      })
  void aHarmlessComparisonIsNotReported(String condition) throws IOException {
    Finding failure = failure(A01, peerWithAnotherBug(condition));

    assertThat(failure.cause()).isNotEqualTo(Cause.COPIES_COMPARED);
    assertThat(quotedLines(failure)).isEmpty();
  }

  @Test
  void aComparisonBesideAnotherBugIsQuotedButNotBlamed() throws IOException {
    Finding failure = failure(A01, peerWithAnotherBug("(i.va == v || seq >= 0)"));

    assertThat(failure.cause()).isNotEqualTo(Cause.COPIES_COMPARED);
    assertThat(failure.line()).isNotEqualTo(Location.parse(LINE));
    assertThat(quotedLines(failure)).containsExactly(LINE);
  }

  @Test
  void aServerOfAnotherLabIsSearchedToo() {
    Assignment backup = Assignment.of("backup", ROOT);
    Sources correct = BuiltInLabs.reference(backup);
    Map<String, String> files = new TreeMap<>(correct.files());
    files.computeIfPresent(
        "BankServer.java", (_, text) -> text.replaceAll("\\.equals\\((\\w+)\\)", " == $1"));
    Sources buggy =
        new Sources(
            "buggy",
            correct.packageName(),
            files,
            List.of(),
            correct.kit(),
            null,
            SourceScope.EVERY_FILE);
    Solution solution = SolutionFinder.compile(buggy, ROOT);

    Finding failure = failure(backup.lesson("V05", ROOT).orElseThrow(), solution);

    assertThat(quotedLines(failure)).isNotEmpty().allMatch(line -> line.startsWith("BankServer"));
  }

  @Test
  void aSolutionThatComparesOnlyEnumsNeedsNoSearch() {
    assertThat(ReferenceComparisons.occurIn(SolutionFinder.find("reference", ROOT))).isFalse();
  }

  private static List<String> quotedLines(Finding failure) {
    return failure.origin().notes().stream()
        .filter(note -> note.text().equals(CopiedValueSearch.NOTE))
        .map(note -> note.line().toString())
        .toList();
  }

  /** The peer's learner stores the wrong value. */
  private static Solution peerWithAnotherBug(String condition) throws IOException {
    String boxed =
        "record Boxed(Object value) { public boolean equals(Object other) { return this == other"
            + " || other instanceof Boxed boxed && value.toString().length() > 0; } }";
    return peer(
        Map.of(
            CONDITION,
            condition,
            "i.value = args.v();",
            "i.value = \"wrong\";",
            "static class Inst {",
            boxed + " static class Inst {"));
  }

  private static Solution peer(Map<String, String> edits) throws IOException {
    try (InputStream in =
        CopiedValueSearchTest.class.getResourceAsStream("identity-comparison.txt")) {
      String source = new String(in.readAllBytes(), StandardCharsets.UTF_8);
      for (Map.Entry<String, String> edit : edits.entrySet()) {
        source = source.replace(edit.getKey(), edit.getValue());
      }
      Map<String, String> files = Map.of("PaxosPeer.java", source);
      return SolutionFinder.compile(
          new Sources("student", SolutionCompiler.STUDENT_PACKAGE, files, List.of()), ROOT);
    }
  }

  private static Finding failure(LessonMethod test, Solution solution) {
    try (CarrierPool pool = new CarrierPool()) {
      return failure(test, new LessonRunner(solution, pool));
    }
  }

  private static Finding failure(LessonMethod test, LessonRunner runner) {
    LessonResult result = runner.run(test, new RunOptions(0, 1L, false));
    return result.firstFailure().flatMap(SeedRun::failure).orElseThrow();
  }
}
