package paxoslab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.cli.common.Lab;
import paxoslab.host.GoodPeer;
import paxoslab.runner.OwnLessons;

/** Covers the tests that an instructor writes in {@code lessons/src}. */
@Tag("slow")
class OwnLessonsTest {
  private static final String LESSONS =
      """
      import static org.assertj.core.api.Assertions.assertThat;
      import paxoslab.junit.*;
      class MyLessons {
        @Lesson(id = "X01")
        void lateProposer(@Peers(3) Cluster cluster) {
          cluster.peer(0).start(0, "a");
          cluster.awaitDecided(0, 3);
        }
        @Lesson(id = "X02")
        void wrongExpectation(@Peers(3) Cluster cluster) {
          assertThat(cluster.size()).isEqualTo(4);
        }
        @Lesson(id = "X03")
        void wrongGroups(@Peers(3) Cluster cluster) {
          cluster.partition("a | b");
        }
      }
      """;

  @TempDir private Path root;
  private Lab lab;
  private String peer;

  @BeforeEach
  void write() throws IOException {
    lab = new Lab(root);
    peer = lab.solution("peer", Map.of("PaxosPeer.java", GoodPeer.source())).toString();
    lessons(LESSONS);
  }

  private void lessons(String text) throws IOException {
    Path folder = Files.createDirectories(root.resolve(OwnLessons.SOURCES));
    Files.writeString(folder.resolve("MyLessons.java"), text);
  }

  @Test
  void aTestThatPassesShowsWhatThePeersDid() {
    assertThat(lab.run("test", "--only", "x01", "--solution", peer)).as(lab.err()).isZero();
    assertThat(lab.out())
        .contains("My lessons\n  ok    X01  Late proposer\n")
        .containsPattern("p0 → p1  accept \\d+ \"a\" +accepted")
        .containsSubsequence("./lab view X01", "ok    X01")
        .doesNotContain("/ 0");
  }

  @Test
  void whyExplainsAnOwnTestUnlessMavenRanItAlongsideTheGradedTests() {
    lab.run("test", "--only", "A01", "--solution", peer);
    lab.run("test", "--only", "X02", "--solution", peer, "--keep-report");
    assertThat(lab.run("why")).isZero();
    assertThat(lab.out()).contains("1 of 1 tests passed").doesNotContain("X02");

    lab.run("test", "--only", "X02", "--solution", peer);
    assertThat(lab.run("why")).isZero();
    assertThat(lab.out()).contains("X02").doesNotContain("points");
    assertThat(root.resolve("target/lab/results.json")).content().contains("A01");
  }

  @Test
  void runOfAnOwnTestCanBeReplayed() {
    lab.run("test", "--only", "X01", "--solution", peer);
    assertThat(lab.run("replay", "target/lab/X01-1.jsonl", "--solution", peer)).isZero();
    assertThat(lab.out()).startsWith("same trace (");
  }

  /** A student's test may crash peers, so the reference needs a disk. */
  @Test
  void ownTestRunsOnTheDurableReference() throws IOException {
    String source = GoodPeer.source().replace("paxoslab.student", "paxoslab.reference");
    for (String folder : List.of("main", "durable")) {
      Path sources =
          root.resolve("reference-solution/src/%s/java/paxoslab/reference".formatted(folder));
      Files.writeString(Files.createDirectories(sources).resolve("PaxosPeer.java"), source);
    }

    assertThat(lab.run("test", "--only", "X01", "--solution", "reference", "--json")).isZero();
    assertThat(lab.out()).contains("\"solution\": \"durable\"");
  }

  @Test
  void aFailedExpectationNamesItsLine() {
    assertThat(lab.run("test", "--only", "X02", "--solution", peer)).isEqualTo(1);
    assertThat(lab.out()).contains("expected: 4; but was: 3 (MyLessons.java:11)");
  }

  @Test
  void bugInATestIsReportedWithItsLine() {
    assertThat(lab.run("test", "--only", "X03", "--solution", peer)).isEqualTo(1);
    assertThat(lab.out().replaceAll("\\s+", " "))
        .contains("the test itself ended with IllegalArgumentException")
        .contains("(MyLessons.java:15)");
  }

  @Test
  void anyThrowableFromATestIsReportedWithItsLine() throws IOException {
    Map<String, String> messageByCode =
        Map.of(
            "if (true) throw new java.io.IOException(\"no disk\");", "IOException: no disk (",
            "lateProposer(cluster);", "StackOverflowError (",
            "cluster.peer(7).start(0, \"b\");", "Index 7 out of bounds for length 3 (",
            "cluster.expect(true, \"lesson\", \"\"); cluster.expect(false, \"lessn\", \"\");",
                "no rule lessn; did you mean lesson? (");
    for (Map.Entry<String, String> wrong : messageByCode.entrySet()) {
      lessons(
          LESSONS
              .replaceFirst("Cluster cluster\\)", "Cluster cluster) throws Exception")
              .replace("cluster.peer(0).start(0, \"a\");", wrong.getKey()));

      assertThat(lab.run("test", "--only", "X01", "--solution", peer)).isEqualTo(1);
      assertThat(lab.out().replaceAll("\\s+", " "))
          .contains("the test itself ended with ", wrong.getValue() + "MyLessons.java:6)");
    }
  }

  @Test
  void testClassThatCannotBeConstructedIsReported() throws IOException {
    lessons(LESSONS.replace("class MyLessons {", "abstract class MyLessons {"));

    assertThat(lab.run("test", "--only", "X01", "--solution", peer)).isEqualTo(1);
    assertThat(lab.out().replaceAll("\\s+", " "))
        .contains("MyLessons can't be constructed: don't make it abstract");
  }

  @Test
  void testThatLeavesNoMajorityIsBlamedInsteadOfTheSolution() throws IOException {
    lessons(
        LESSONS.replace(
            "cluster.peer(0).start(0, \"a\");",
            "cluster.partition(\"0 | 1 | 2\"); cluster.peer(0).start(0, \"a\");"));

    assertThat(lab.run("test", "--only", "X01", "--solution", peer)).isEqualTo(1);
    assertThat(lab.out().replaceAll("\\s+", " "))
        .contains("no node's messages reached a majority while the test waited")
        .doesNotContain("livelock");
  }

  @Test
  void aTestCanWaitForVotesAndExpectAValue() throws IOException {
    lessons(
        LESSONS.replace(
            "cluster.awaitDecided(0, 3);",
            "cluster.awaitAccepted(0, 2); cluster.peer(1).start(0, \"b\");"
                + " cluster.awaitDecided(0, 3); cluster.expectValue(0, \"b\");"));

    assertThat(lab.run("test", "--only", "X01", "--solution", peer)).isEqualTo(1);
    assertThat(lab.out().replaceAll("\\s+", " "))
        .contains("decided \"a\", but the test expects \"b\"");
  }

  @Test
  void leakCheckPassesIfASingleInstanceLeavesNoTask() throws IOException {
    lessons(
        LESSONS.replace(
            "cluster.awaitDecided(0, 3);",
            "cluster.awaitDecided(0, 3); cluster.settle(java.time.Duration.ofMinutes(1));"
                + " cluster.expectNoTaskLeak(cluster.tasksAlive(), 1);"));

    assertThat(lab.run("test", "--only", "X01", "--solution", peer)).as(lab.out()).isZero();
  }

  @Test
  void severalTestsAreListedAndExplained() {
    assertThat(lab.run("test", "--only", "X", "--solution", peer)).isEqualTo(1);
    assertThat(lab.out())
        .contains("  ok    X01", "  FAIL  X02", "  FAIL  X03", "\nX02  ", "\nX03  ")
        .contains("1 of 3 tests passed")
        .doesNotContain("points");
  }

  @Test
  void compileErrorInAnOwnTestBlocksOnlyOwnTests() throws IOException {
    lessons(LESSONS.replace("awaitDecided", "awaitDecision"));

    assertThat(lab.run("test", "--only", "X01", "--solution", peer)).isEqualTo(2);
    assertThat(lab.err())
        .startsWith("lab test: lessons/src does not compile\nMyLessons.java:7: error: cannot find");
    assertThat(lab.run("test", "--only", "A01", "--solution", peer)).isZero();
  }

  @Test
  void twoTestsWithOneIdAreRejected() throws IOException {
    lessons(LESSONS.replace("X03", "X02"));
    assertThat(lab.run("test", "--only", "X02", "--solution", peer)).isEqualTo(2);
    assertThat(lab.err()).contains("have the same id X02; change one").hasLineCount(1);
  }

  @Test
  void aTestWithoutSeedsOrPeersIsRejected() throws IOException {
    lessons(LESSONS.replace("\"X01\"", "\"X01\", seeds = 0"));
    assertThat(lab.run("test", "--only", "X01", "--solution", peer)).isEqualTo(2);
    assertThat(lab.err()).contains("X01: seeds must be 1 or more, not 0").hasLineCount(1);

    lessons(LESSONS.replace("@Peers(3)", "@Peers(0)"));
    assertThat(lab.run("test", "--only", "X01", "--solution", peer)).isEqualTo(2);
    assertThat(lab.err()).contains("a test needs one parameter, such as @Peers(3) Cluster");
  }

  @Test
  void testWithoutAClusterParameterIsRejected() throws IOException {
    lessons(LESSONS.replace("@Peers(3) ", ""));
    assertThat(lab.run("test", "--only", "X01", "--solution", peer)).isEqualTo(2);
    assertThat(lab.err()).contains("a test needs one parameter, such as @Peers(3) Cluster");
  }
}
