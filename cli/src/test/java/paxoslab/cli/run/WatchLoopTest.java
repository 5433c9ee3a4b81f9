package paxoslab.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Timeout.ThreadMode.SEPARATE_THREAD;

import java.io.IOException;
import java.io.InputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import paxoslab.cli.Main;
import paxoslab.cli.common.ExitStatus;
import paxoslab.cli.common.Surroundings;
import paxoslab.report.QuietPeer;
import paxoslab.solution.SolutionFinder;

/** {@code ./lab test --watch}. The student acts when the command prints something. */
@Tag("slow")
@Isolated("replaces System.in, and fills the heap")
@Timeout(value = 180, threadMode = SEPARATE_THREAD)
class WatchLoopTest {
  private static final String START = "max = Math.max(max, seq);";
  private static final String IDLE = "Watching";

  private interface Action {
    void run() throws Exception;
  }

  /** Once this text appears, the student does something. */
  private record Step(String awaited, Action action) {}

  @TempDir private Path root;
  private final Queue<Step> steps = new ArrayDeque<>();
  private final PipedOutputStream keys = new PipedOutputStream();

  /** What was printed before each step. */
  private final List<String> screens = new ArrayList<>();

  private final StringWriter terminal =
      new StringWriter() {
        @Override
        public void flush() {
          if (!steps.isEmpty() && toString().contains(steps.element().awaited())) {
            screens.add(toString());
            getBuffer().setLength(0);
            try {
              steps.remove().action().run();
            } catch (Exception e) {
              throw new AssertionError(e);
            }
          }
        }
      };

  /** Saves as editors do that write another file, and rename it. */
  private void save(String start) throws IOException {
    Path folder = Files.createDirectories(root.resolve(SolutionFinder.SKELETON_SOURCES));
    Path temporary = root.resolve("saving");
    Files.writeString(temporary, QuietPeer.with(START, start).get("PaxosPeer.java"));
    Files.move(temporary, folder.resolve("PaxosPeer.java"), StandardCopyOption.REPLACE_EXISTING);
  }

  private void type(String line) throws IOException {
    keys.write((line + "\n").getBytes(StandardCharsets.UTF_8));
  }

  private void on(String awaited, Action action) {
    steps.add(new Step(awaited, action));
  }

  private int watch(String only) throws IOException {
    PrintWriter screen = new PrintWriter(terminal, true);
    Surroundings surroundings =
        new Surroundings(root, root, screen, screen, false, false, Map.of(), List.of());
    InputStream before = System.in;
    System.setIn(new PipedInputStream(keys));
    try {
      return new Main(surroundings).run("test", "--watch", "--seed", "1", "--only", only);
    } finally {
      System.setIn(before);
    }
  }

  @Test
  void survivesACompileErrorAnEndlessLoopAndAFullHeap() throws IOException {
    save("nonsense");
    on(IDLE, () -> save("while (seq >= 0) {}"));
    on(IDLE, () -> save("max = new long[Integer.MAX_VALUE][0].length;"));
    on(IDLE, () -> save("max = seq + 1;"));
    on(IDLE, () -> type("1"));
    on(IDLE, () -> type("q"));

    assertThat(watch("A01,A02")).isEqualTo(ExitStatus.FAILED);

    assertThat(screens.get(0)).contains("error: ");
    assertThat(screens.get(1)).contains("Total", "loop");
    assertThat(screens.get(2)).contains("Total", "memory");
    assertThat(screens.get(3)).contains("Total", "no prepare");
    assertThat(screens.get(4)).contains("What broke");
  }

  @Test
  void runsThePreviousFailureFirstAndReportsInTheUsualOrder() throws IOException {
    save(START);
    Files.writeString(
        Files.createDirectories(root.resolve("target/lab")).resolve("failed.txt"), "/A03");
    on(IDLE, () -> type("q"));

    watch("A01,A02,A03");

    assertThat(screens.get(0)).containsSubsequence("A03: ", "FAIL  A01", "FAIL  A02", "FAIL  A03");
    assertThat(screens.get(0).indexOf("A03")).isLessThan(screens.get(0).indexOf("A01"));
  }

  @Test
  void aSaveCancelsTheRoundWithoutAGrade() throws IOException {
    save("max = seq + 1;");
    on(
        "First failure",
        () -> {
          save("nonsense");
          Thread.sleep(SourceWatcher.POLL_MILLIS); // The watcher looks no sooner than this.
        });
    on(IDLE, () -> type("q"));

    watch("A");

    assertThat(screens.get(1)).contains("error: ").doesNotContain("Total", "not run");
  }

  @Test
  void anUnknownTestEndsTheCommand() throws IOException {
    save(START);

    assertThat(watch("A99")).isEqualTo(ExitStatus.CANNOT_RUN);
  }
}
