package paxoslab.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Timeout.ThreadMode.SEPARATE_THREAD;
import static paxoslab.cli.common.WatchingStudent.IDLE;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.cli.common.ExitStatus;
import paxoslab.cli.common.Lab;
import paxoslab.cli.common.WatchingStudent;
import paxoslab.config.ProjectRoot;
import paxoslab.report.QuietPeer;
import paxoslab.solution.SolutionFinder;
import paxoslab.store.Part;

/** {@code ./lab test --watch}. The student acts when the command prints something. */
@Tag("slow")
@Isolated("replaces System.in, and fills the heap")
@Timeout(value = 180, threadMode = SEPARATE_THREAD)
class WatchLoopTest {
  private static final String START = "max = Math.max(max, seq);";

  @TempDir private Path root;
  private final WatchingStudent student = new WatchingStudent();

  /** Saves as some editors do, by writing a temporary file and renaming it. */
  private void save(String start) throws IOException {
    Path folder = Files.createDirectories(root.resolve(SolutionFinder.SKELETON_SOURCES));
    Path temporary = root.resolve("saving");
    Files.writeString(temporary, QuietPeer.with(START, start).get("PaxosPeer.java"));
    Files.move(temporary, folder.resolve("PaxosPeer.java"), StandardCopyOption.REPLACE_EXISTING);
  }

  private void saveInPlace(String file, String text) throws IOException {
    Files.createDirectories(root.resolve(file).getParent());
    Files.writeString(root.resolve(file), text);
  }

  private void saveOwnTest(String body) throws IOException {
    saveInPlace(
        "lessons/src/MyLessons.java",
        """
        import paxoslab.junit.*;
        class MyLessons {
          @Lesson(id = "X01", title = "Mine")
          void mine(@Peers(3) Cluster cluster) throws Exception { %s }
        }
        """
            .formatted(body));
  }

  private int watch(String only) throws IOException {
    return student.watch(root, "--seed", "1", "--only", only);
  }

  @Test
  void survivesACompileErrorAnEndlessLoopAndAFullHeap() throws IOException {
    save("nonsense");
    student.on(IDLE, () -> save("while (seq >= 0) {}"));
    student.on(IDLE, () -> save("max = new long[Integer.MAX_VALUE][0].length;"));
    student.on(IDLE, () -> save("max = seq + 1;"));
    student.types("1");
    student.types("q");

    assertThat(watch("A01,A02")).isEqualTo(ExitStatus.FAILED);

    assertThat(student.screen(0)).contains("error: ");
    assertThat(student.screen(1)).contains("Total", "loop");
    assertThat(student.screen(2)).contains("Total", "memory");
    assertThat(student.screen(3)).contains("Total", "no prepare");
    assertThat(student.screen(4)).contains("What broke");
  }

  @Test
  void runsThePreviousFailureFirstAndReportsInTheUsualOrder() throws IOException {
    save(START);
    Files.writeString(
        Files.createDirectories(root.resolve("target/lab")).resolve("failed.txt"),
        "/A02\t1\tskeleton");
    student.types("q");

    watch("A01,A02,A03");

    assertThat(student.screen(0))
        .containsSubsequence("A02: ", "FAIL  A01", "FAIL  A02", "FAIL  A03");
    assertThat(student.screen(0).indexOf("A02")).isLessThan(student.screen(0).indexOf("A01"));
  }

  @Test
  void aSaveCancelsTheRoundWithoutAGrade() throws IOException {
    save("max = seq + 1;");
    student.on(
        "First failure",
        () -> {
          save("nonsense");
          Thread.sleep(SourceWatcher.POLL_MILLIS); // The watcher looks no sooner than this.
        });
    student.types("q");

    watch("A");

    assertThat(student.screen(1)).contains("error: ").doesNotContain("Total", "not run");
  }

  @Test
  void seesASaveInPlaceThatKeepsTheSize() throws IOException {
    save("throw new Error(\"one\");");
    String file = SolutionFinder.SKELETON_SOURCES + "/PaxosPeer.java";
    student.on(
        IDLE,
        () ->
            saveInPlace(file, Files.readString(root.resolve(file)).replace("\"one\"", "\"two\"")));
    student.on(
        IDLE,
        () -> saveInPlace("course.json", "{\"lessons\": [{\"id\": \"A01\", \"points\": 77}]}"));
    student.types("q");

    watch("A01");

    assertThat(student.screen(0)).doesNotContain("=====");
    assertThat(student.screen(1)).containsSubsequence("=====", "two");
    assertThat(student.screen(2)).contains("/ 77");
  }

  @Test
  void quittingBeforeAnyTestHasRunIsNoSuccess() throws IOException {
    save(START);
    InputStream before = System.in;
    System.setIn(new ByteArrayInputStream("q\n".getBytes(StandardCharsets.UTF_8)));
    try {
      assertThat(new Lab(root).run("test", "--watch")).isEqualTo(ExitStatus.FAILED);
    } finally {
      System.setIn(before);
    }
  }

  @Test
  void aProblemKeepsItsNumberWhateverAnotherTerminalRuns() throws IOException {
    save(START);
    saveInPlace("target/lab/failed.txt", "/B01\t1\tskeleton");
    student.on(
        IDLE,
        () -> {
          new Lab(root).run("test", "--only", "A02");
          student.type("1");
        });
    student.types("q");

    watch("A01,A02,B01");

    assertThat(student.screen(0)).containsSubsequence("\n   B01: ", "\n1  B01: ", "Total");
    assertThat(student.screen(1)).contains("\nB01  ", "What broke");
  }

  @Test
  void runsTheCommandsThatAReportOffers() throws IOException {
    save(START);
    student.types(
        "./lab test --only A03",
        "1",
        ".\\lab vars \"target/lab/A03-1.jsonl\"",
        "./lab replay 1",
        "",
        "1",
        "q");

    watch("A01");

    assertThat(student.screen(1)).contains("FAIL  A03");
    assertThat(student.screen(2)).containsPattern("A03 .* seed ");
    assertThat(student.screen(3)).contains("Fields of");
    assertThat(student.screen(4)).contains("same trace");
    assertThat(student.screen(6)).containsPattern("A01 .* seed ");
  }

  @Test
  void typedCommandsShowHelpAndChangeTheSelection() throws IOException {
    save(START);
    student.types("?", "only A99", "only a02, A03", "QUIT");

    assertThat(watch("A01")).isEqualTo(ExitStatus.FAILED);

    assertThat(student.screen(1)).contains("only ", "all ").doesNotContain("Total");
    assertThat(student.screen(2)).contains("no test A99");
    assertThat(student.screen(3)).contains("A02", "A03").doesNotContain("A01");
  }

  @ParameterizedTest
  @ValueSource(strings = {"{}", "{\"labs\": \"A B\"}"})
  void savingTheStoreSwitchesToPartB(String course) throws IOException {
    save("throw new Error();");
    saveInPlace("course.json", course);
    student.on(
        IDLE,
        () ->
            saveInPlace(
                SolutionFinder.SKELETON_SOURCES + "/KvServer.java",
                SolutionFinder.sources("skeleton", ProjectRoot.ofProcess())
                    .files()
                    .get("KvServer.java")
                    .replaceFirst("throw new .*", "throw new Error();")));
    student.types("q");

    student.watch(root, "--fail-fast");

    assertThat(student.screen(0)).startsWith("A01");
    assertThat(student.screen(1)).containsPattern("^=+\\R" + Part.B.lessons().getFirst().id());
  }

  @Test
  void savedOwnTestRunsUntilItPassesEvenAfterAnEndlessLoop() throws IOException {
    save(START);
    student.on(IDLE, () -> saveOwnTest("while (cluster.size() > 0) {}"));
    student.types("1");
    student.on(IDLE, () -> saveOwnTest(""));
    student.types("", "q");

    assertThat(watch("A01")).isEqualTo(ExitStatus.FAILED);

    assertThat(student.screen(1)).contains("X01 fails", "MyLessons.java:4");
    assertThat(student.screen(2)).contains("X01", "What broke");
    assertThat(student.screen(3)).contains("X01 passes");
    assertThat(student.screen(4)).contains("A01 fails");
  }

  @Test
  void aSaveEndsASlowLoopInANetworkRule() throws IOException {
    saveInPlace(
        SolutionFinder.SKELETON_SOURCES + "/PaxosPeer.java",
        Files.readString(ProjectRoot.ofProcess().resolve("cli/src/test/one-round/PaxosPeer.java")));
    // The loop itself saves a file, so the save can't come too early.
    String file = root.resolve("lessons/src/MyLessons.java").toUri().toString();
    saveOwnTest(
        """
        cluster.rule((message, choices) -> {
          new java.io.File(java.net.URI.create("%s")).delete();
          while (true) java.util.concurrent.locks.LockSupport.parkNanos(1_000_000);
        });
        cluster.peer(0).start(0, "x");
        cluster.awaitDecided(0, 1);
        """
            .formatted(file));
    student.types("q");

    watch("X01");

    assertThat(student.screen(0)).contains("no test X01").doesNotContain("X01 fails");
  }

  @Test
  void anUnknownTestEndsTheCommand() throws IOException {
    save(START);

    assertThat(watch("A99")).isEqualTo(ExitStatus.CANNOT_RUN);
  }
}
