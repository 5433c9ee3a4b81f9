package paxoslab.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.commons.io.FileUtils;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.bundle.StubCheck;
import paxoslab.cli.common.CourseFile;
import paxoslab.cli.common.ExitStatus;
import paxoslab.cli.common.Lab;
import paxoslab.config.ProjectRoot;
import paxoslab.host.GoodPeer;
import paxoslab.net.CorrectStore;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.OwnLessons;
import paxoslab.runner.StudentTests;
import paxoslab.solution.SolutionFinder;
import paxoslab.util.files.WholeFile;

/** Covers the simulated tests that a student writes in {@code src/test/java}. */
@Tag("slow")
class StudentTestsTest {
  private static final String TESTS =
      """
      package paxoslab.student;
      import static org.junit.jupiter.api.Assertions.*;
      import org.junit.jupiter.api.*;
      import paxoslab.junit.*;
      class BallotTest {
        @BeforeEach
        void decide(Cluster cluster) {
          cluster.peer(0).start(0, Values.first());
          cluster.awaitDecided(0, 3);
        }
        @Test
        void wrongMax(@Peers(3) Cluster cluster) {
          assertEquals(7, cluster.peer(2).max());
        }
        @Lesson(id = "X10", seeds = 1)
        void rightMax(@Peers(3) Cluster cluster) {
          assertEquals(0, cluster.peer(2).max());
        }
        @Nested
        class Later {
          @Test
          void value(@Peers(3) Cluster cluster) {
            cluster.expectValue(0, new Command("a"));
          }
        }
        @Test
        @Disabled
        void off(@Peers(3) Cluster cluster) {}
        @Test
        void unit() {}
      }
      """;

  @TempDir private Path root;
  private Lab lab;

  @BeforeEach
  void write() throws IOException {
    lab = new Lab(root);
    lab.solution(
        SolutionFinder.SKELETON_SOURCES,
        Map.of(
            "PaxosPeer.java",
            GoodPeer.source(),
            "Command.java",
            "package paxoslab.student; record Command(String text) {}"));
    writeTest("BallotTest", TESTS);
    writeTest(
        "Values",
        "package paxoslab.student; class Values { static Command first() { return new Command(\"a\"); } }");
    writeTest("DraftTest", "package paxoslab.student; class DraftTest { NotWrittenYet draft; }");
  }

  private void writeTest(String name, String source) throws IOException {
    WholeFile.write(
        root.resolve(StudentTests.FOLDER + "/paxoslab/student/" + name + ".java"), source);
  }

  @Test
  void aClassSelectsItsSimulatedTestsAndAFailureHasItsLineAndCommands() {
    assertThat(lab.run("test", "--only", "BallotTest", "--seeds", "1"))
        .as(lab.err())
        .isEqualTo(ExitStatus.FAILED);
    assertThat(lab.out())
        .contains(
            "2 of 3 tests passed", "(BallotTest.java:13)", "paxoslab/student/BallotTest.java:12")
        .contains("ok    X10", "ok    BallotTest.Later.value", "FAIL  BallotTest.wrongMax");

    for (String command : new String[] {"why", "vars", "replay"}) {
      assertThat(lab.run(command, "BallotTest.wrongMax")).as(lab.err()).isZero();
    }
    assertThat(lab.out()).startsWith("same trace");
  }

  @Test
  void aPrefixOfGradedIdsSelectsNoClassWithThatLetter() {
    assertThat(LessonMethod.named("B", OwnLessons.load(root))).isEmpty();
  }

  @Test
  void aClassOfUnitTestsIsLeftToMaven() {
    assertThat(lab.run("test", "--only", "DraftTest")).isEqualTo(ExitStatus.CANNOT_RUN);
    assertThat(lab.err()).contains("-Dtest=DraftTest").hasSizeLessThan(80);
  }

  @Test
  void anErrorInATestBlocksNeitherAGradedTopicNorTheCourse() throws IOException {
    writeTest("BallotTest", TESTS.replace("Values.first()", "missing").replace("X10", "A01"));
    Files.writeString(
        root.resolve("course.json"), "{\"lessons\": [{\"id\": \"A01\", \"points\": 3}]}");

    assertThat(CourseFile.ofProject(root).allTests()).noneMatch(LessonMethod::isOwn);
    assertThat(lab.run("test", "--list", "--only", "One proposer")).as(lab.err()).isZero();
    assertThat(lab.run("test", "--only", "wrongMax")).isEqualTo(ExitStatus.CANNOT_RUN);
    assertThat(lab.err()).contains("src/test/java does not compile", "BallotTest.java:8");
  }

  @Test
  void aTestOfAnotherLabIsFoundForAReplay() throws IOException {
    FileUtils.copyDirectory(
        ProjectRoot.ofProcess().resolve("labs/counter").toFile(),
        root.resolve("labs/counter").toFile());
    writeTest(
        "AdderTest",
        """
        package paxoslab.student;
        import counter.api.Adder;
        import paxoslab.junit.*;
        class AdderTest {
          @org.junit.jupiter.api.Test
          void adds(@Servers(value = 1, clients = 1) Service<Adder> service) {
            service.client(0).ask(c -> c.add(5));
            service.await();
          }
        }
        """);

    assertThat(lab.run("test", "--only", "AdderTest", "--solution", "reference"))
        .as(lab.err())
        .isZero();
    assertThat(lab.run("replay", "AdderTest.adds", "--solution", "reference"))
        .as(lab.err())
        .isZero();
  }

  private void writeStoreTest() throws IOException {
    writeTest(
        "ReadTest",
        """
        package paxoslab.student;
        import paxoslab.junit.*;
        class ReadTest {
          @org.junit.jupiter.api.Test
          void reads(@Servers(value = 3, clients = 2) Store store) {
            store.client(0).put("k", "a");
            store.await();
            var read = store.client(1).get("k");
            store.await();
            org.junit.jupiter.api.Assertions.assertEquals("b", read.value());
          }
        }
        """);
  }

  @Test
  void aFailedAssertionOnAStoreHasTheHistoryAndTheLog() throws IOException {
    writeStoreTest();

    Path store = CorrectStore.in(root.resolve("store"));

    assertThat(
            lab.run("test", "--only", "ReadTest", "--seeds", "1", "--solution", store.toString()))
        .as(lab.err())
        .isEqualTo(ExitStatus.FAILED);

    assertThat(lab.out())
        .containsPattern("History +c0's put")
        .containsPattern("History +c1's get")
        .containsPattern("Log +s\\d knows");
  }

  @Test
  void aTestThatReachesAStubBlamesTheStub() throws IOException {
    writeStoreTest();
    FileUtils.copyDirectory(
        ProjectRoot.ofProcess().resolve(SolutionFinder.SKELETON_SOURCES).toFile(),
        root.resolve(SolutionFinder.SKELETON_SOURCES).toFile());
    lab.solution(SolutionFinder.SKELETON_SOURCES, Map.of("PaxosPeer.java", GoodPeer.source()));

    assumeTrue(
        StubCheck.isStub(
            Files.readString(
                root.resolve(SolutionFinder.SKELETON_SOURCES + "/KvStoreClient.java"))),
        "a student has edited the stub");

    lab.run("test", "--only", "ReadTest", "--seeds", "1");

    assertThat(lab.out()).containsPattern("FAIL +ReadTest.reads .*stub");
  }
}
