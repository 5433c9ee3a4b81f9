package paxoslab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.cli.common.Lab;
import paxoslab.config.ProjectRoot;
import paxoslab.report.QuietPeer;

@Tag("slow")
class MainTest {
  @TempDir private Path root;
  private Lab lab;

  @BeforeEach
  void open() {
    lab = new Lab(root);
  }

  private void assertRefused(int status, String line) {
    assertThat(lab.err()).isEqualTo(line + "\n");
    assertThat(status).isEqualTo(2);
    assertThat(lab.out()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"test", "check", "replay", "faults", "demo", "bundle", "submit", "autograder"})
  void everyCommandExplainsItselfWithExamples(String command) {
    assertThat(lab.run(command, "--help")).isZero();
    assertThat(lab.out()).contains("Usage: lab " + command).contains("Examples:");
  }

  /** A longer line is broken in two, wherever it is that wide: examples can't be read then. */
  @Test
  void footersOfHelpFitATerminal() {
    Map<String, List<String>> tooWide = new TreeMap<>();
    lab.commandLine()
        .getSubcommands()
        .forEach((name, command) -> {
          List<String> footer = List.of(command.getCommandSpec().usageMessage().footer());
          List<String> wide = footer.stream().filter(line -> line.length() > 80).toList();
          if (!wide.isEmpty()) {
            tooWide.put(name, wide);
          }
        });
    assertThat(lab.commandLine().getSubcommands()).containsKeys("test", "grade-one", "explore");
    assertThat(tooWide).isEmpty();
  }

  @Test
  void withoutACommandItSaysWhichThereAre() {
    assertThat(lab.run()).isZero();
    assertThat(lab.out()).contains("  test ", "  check ", "  replay ", "  submit ");
  }

  @Test
  void whatNeedsTheReferenceIsNotOfferedWithoutIt() throws IOException {
    lab.run("--help");
    assertThat(lab.out())
        .doesNotContain(
            "demo", "faults", "bundle", "  grade  ", "grade-one", "autograder", "bench");
    lab.run("test", "--help");
    assertThat(lab.out()).contains("skeleton, a directory").doesNotContain("reference");
    assertThat(lab.run("fault")).isEqualTo(2);
    assertThat(lab.err()).doesNotContain("faults");

    Files.createDirectories(root.resolve("reference-solution"));
    Files.createFile(root.resolve("reference-solution/pom.xml"));
    lab.run("--help");
    assertThat(lab.out()).contains("  demo ", "  faults ", "  bundle ", "./lab demo");
  }

  @Test
  void helpGroupsCommandsByWhoUsesThem() throws IOException {
    lab.run("--help");
    assertThat(lab.out()).contains("For students:").doesNotContain("For instructors", "For lab");

    Files.createDirectories(root.resolve("reference-solution"));
    lab.run("--help");
    assertThat(lab.out())
        .containsSubsequence(
            "For students:",
            "  test ",
            "  submit ",
            "For instructors:",
            "  bundle ",
            "  grade ",
            "For lab authors",
            "  new ",
            "  bench ")
        .as("only help is in no group")
        .containsPattern("For everybody:\\R  help .*\\R\\RExamples:");
  }

  @Test
  void tellsItsVersion() {
    assertThat(lab.run("--version")).isZero();
    assertThat(lab.out()).matches("Paxos Lab \\d+\\.\\d+\\.\\d+\\RJava \\d+.*\\R");
  }

  @Test
  void aMisspeltCommandIsGuessed() {
    assertRefused(lab.run("tset"), "lab: no command tset; did you mean test? See ./lab --help");
    assertThat(lab.run("--debug", "tset")).isEqualTo(2);
    assertThat(lab.err()).endsWith("lab: no command tset; did you mean test? See ./lab --help\n");
  }

  @Test
  void aMisspeltOptionIsGuessed() {
    assertThat(lab.run("test", "--sede", "3")).isEqualTo(2);
    assertThat(lab.err()).contains("did you mean --seed").hasLineCount(1);
  }

  @Test
  void aSeedThatIsNoNumberIsRefused() {
    assertRefused(
        lab.run("test", "--seed", "forty"),
        "lab test: invalid value for option '--seed': 'forty' is not a number;"
            + " see ./lab test --help");
  }

  @Test
  void aSeedBelowZeroIsRefused() {
    assertRefused(
        lab.run("test", "--seed", "-3"),
        "lab test: invalid value for option '--seed': '-3' is less than 0; see ./lab test --help");
    assertThat(lab.run("test", "--seed=-3")).isEqualTo(2);
  }

  @Test
  void noSeedsAtAllAreRefused() {
    assertThat(lab.run("test", "--seeds", "0")).isEqualTo(2);
    assertThat(lab.err()).contains("'0' is less than 1").hasLineCount(1);
  }

  @Test
  void optionIsCalledByTheNameThatWasTyped() {
    assertThat(lab.run("test", "--lab")).isEqualTo(2);
    assertThat(lab.err()).contains("option '--lab'").hasLineCount(1);
  }

  @Test
  void lessonOfAnotherLabIsRefusedWithThatLab() {
    Lab project = new Lab(ProjectRoot.ofProcess());
    assertThat(project.run("test", "--lab", "backup", "--only", "z01")).isEqualTo(2);
    assertThat(project.err())
        .isEqualTo(
            "lab test: Z01 belongs to the lab counter; use --lab counter, not --lab backup\n");
  }

  @Test
  void theNearestLessonIsSuggested() {
    assertThat(lab.run("test", "--only", "a9")).isEqualTo(2);
    assertThat(lab.err()).startsWith("lab test: no test A9; did you mean A09? There are A01–A");
    assertThat(lab.err()).hasLineCount(1);
  }

  @Test
  void aTraceThatIsNotThereIsRefused() {
    assertRefused(
        lab.run("check", "no.jsonl"), "lab check: no such file: " + root.resolve("no.jsonl"));
    assertRefused(
        lab.run("replay", "no.jsonl"), "lab replay: no such file: " + root.resolve("no.jsonl"));
  }

  @Test
  void aSolutionThatIsNotThereIsRefused() {
    assertRefused(
        lab.run("test", "--solution", root.resolve("none").toString()),
        "lab test: " + root.resolve("none") + ": no such file or directory");
  }

  @Test
  void aSolutionWithoutAPeerIsRefused() throws IOException {
    Path empty =
        lab.solution("empty", Map.of("Other.java", "package paxoslab.student; class Other {}"));

    assertRefused(
        lab.run("test", "--solution", empty.toString()),
        "lab test: " + empty + ": no PaxosPeer.java of package paxoslab.student; found Other.java");
  }

  @Test
  void aSolutionThatDoesNotCompileIsToldByJavac() throws IOException {
    Path broken = lab.solution("broken", QuietPeer.with("max = -1;", "max = none;"));

    assertThat(lab.run("test", "--solution", broken.toString())).isEqualTo(2);
    assertThat(lab.err())
        .startsWith("lab test: " + broken + ": does not compile")
        .contains("PaxosPeer.java:7: error: cannot find symbol");
  }

  @Test
  void aGradingThatCannotRunLeavesNoPointsOfAnotherBehind() throws IOException {
    Path results = root.resolve("target/lab/results.json");
    Files.createDirectories(results.getParent());
    Files.writeString(results, "{\"earned\": 625}");

    assertThat(lab.run("test", "--solution", "nowhere")).isEqualTo(2);
    assertThat(results).doesNotExist();
  }

  @Test
  void stacksAreShownOnlyWhereAsked() {
    lab.run("check", "no.jsonl");
    assertThat(lab.err()).doesNotContain("\tat ");

    lab.run("check", "no.jsonl", "--debug");
    assertThat(lab.err()).contains("\tat ").contains("lab check: no such file");
  }

  @ParameterizedTest
  @ValueSource(strings = {"faults", "demo"})
  void withoutTheReferenceItsCommandsSaySo(String command) {
    assertThat(lab.run(command)).isEqualTo(2);
    assertThat(lab.err()).contains("only a clone of the repository has it").hasLineCount(1);
  }

  @Test
  void knownFaultsAreListedWithWhatIsWrong() throws IOException {
    Files.createDirectories(root.resolve("reference-solution/src/main/java/paxoslab/reference"));
    Path folder = Files.createDirectories(root.resolve("reference-solution/src/faults"));
    for (String name : List.of("acceptor-lies", "store-forgets")) {
      Files.writeString(
          folder.resolve(name + ".fault"),
          """
          title: What %s does
          rule: promise-kept
          severity: hard
          file: Acceptor.java
          --- find
          a
          --- replace
          b
          --- end
          """
              .formatted(name));
    }
    assertThat(lab.run("faults", "--list")).as(lab.err()).isZero();
    assertThat(lab.out())
        .isEqualTo(
            """
            acceptor-lies
                What acceptor-lies does
            store-forgets
                What store-forgets does
            """);
    assertThat(lab.run("faults", "--list", "--lab", "B")).isZero();
    assertThat(lab.out()).startsWith("store-forgets").hasLineCount(2);
    assertThat(lab.run("faults", "--list", "--lab", "B", "--only", "acceptor")).isEqualTo(2);
    assertThat(lab.err()).as("it is one of part A").contains("no seeded bug acceptor");
    assertThat(lab.run("test", "--fault", "acceptor-lied")).isEqualTo(2);
    assertThat(lab.err()).contains("did you mean acceptor-lies?", "./lab faults --list");
  }

  /** It would be compiled with the others, and could have one of their classes. */
  @Test
  void aFaultIsNotMixedWithFilesThatTheReferenceHadBefore() throws IOException {
    String sources = "reference-solution/src/main/java/paxoslab/reference";
    lab.solution(
        sources,
        Map.of("PaxosPeer.java", "package paxoslab.reference; class PaxosPeer { int x = 1; }"));
    lab.solution(
        "reference-solution/src/faults",
        Map.of(
            "peer-counts.fault",
            """
            title: Counts
            rule: promise-kept
            severity: hard
            file: PaxosPeer.java
            --- find
            x = 1
            --- replace
            x = 2
            --- end
            """));
    Path old = lab.solution("target/lab/faults/peer-counts", Map.of("Old.java", "class Old {}"));

    lab.run("test", "--fault", "peer-counts", "--only", "A01");

    assertThat(old.resolve("PaxosPeer.java")).as(lab.err()).content().contains("x = 2");
    assertThat(old.resolve("Old.java")).doesNotExist();
  }

  @Test
  void aSearchInAPartThatItDoesNotPlayIsRefused() {
    assertRefused(
        lab.run("explore", "--lab", "b"),
        "lab explore: only part A of Paxos can be searched, with --crashes as in part D; leave out"
            + " --lab b");
  }

  @Test
  void aFailingSolutionLeavesAReportResultsAndATrace() throws IOException {
    Path quiet = lab.solution("quiet", QuietPeer.sources());

    assertThat(lab.run("test", "--solution", quiet.toString(), "--only", "a01")).isEqualTo(1);

    assertThat(lab.out()).contains("FAIL  A01").contains("./lab replay A01 ");
    assertThat(root.resolve("target/lab/A01-1.jsonl")).exists();
    String results = Files.readString(root.resolve("target/lab/results.json"));
    assertThat(JsonParser.parseString(results).getAsJsonObject().get("earned").getAsInt()).isZero();
  }

  @Test
  void resultsArePrintedAsJsonWhereAsked() throws IOException {
    Path quiet = lab.solution("quiet", QuietPeer.sources());

    lab.run("test", "--solution", quiet.toString(), "--only", "A01", "--json");

    assertThat(root.resolve("target/lab/results.json")).hasContent(lab.out());
  }

  @Test
  void theBeginningOfAnIdMeansAllThatBeginSo() throws IOException {
    Path quiet = lab.solution("quiet", QuietPeer.sources());

    lab.run("test", "--solution", quiet.toString(), "--only", "f", "--seed", "9");

    assertThat(lab.out()).contains("F01", "F02").doesNotContain("A01");
  }

  @Test
  void whatPeersPrintIsCountedAndShownWithOneLesson() throws IOException {
    String loud =
        lab.solution(
                "loud", QuietPeer.with("max = -1;", "max = -1; { System.out.println(\"hi\"); }"))
            .toString();
    lab.run("test", "--solution", loud, "--only", "A01,A02", "--seed", "1");
    assertThat(lab.out())
        .containsPattern("Your code printed \\d+ lines, first in A01")
        .doesNotContain("p0: hi");

    lab.run("test", "--solution", loud, "--only", "A01");
    assertThat(lab.out()).containsOnlyOnce("0.0 ms  p0: hi\n").doesNotContain("Your code printed");
  }
}
