package paxoslab.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import paxoslab.cli.Main;
import paxoslab.cli.common.Surroundings;

/** Which saves cancel a round of {@code --watch}. {@link WatchLoopTest} runs real rounds. */
@Isolated("replaces System.in")
class WatchedFilesTest {
  @TempDir private Path root;

  @ParameterizedTest
  @CsvSource({
    "lab-skeleton/src/main/java/paxoslab/student/PaxosPeer.java, new, 10, true",
    "lab-skeleton/src/main/java/paxoslab/student/PaxosPeer.java, longer, 0, true",
    "lessons/src/MyLessons.java, longer, 10, true",
    "course.json, longer, 10, true",
    "lessons/src/.#MyLessons.java, longer, 10, false",
  })
  void onlyAChangeOfAWatchedFileCancelsTheRound(
      String name, String text, int second, boolean cancels) throws IOException {
    Path file = root.resolve(name);
    save(file, "old", 0);
    WatchLoop.RoundRunner oneRound =
        new WatchLoop.RoundRunner() {
          @Override
          public WatchLoop.Outcome run(TestSelection tests, boolean own, BooleanSupplier cancelled)
              throws IOException {
            save(file, text, second);
            assertThat(cancelled.getAsBoolean()).isEqualTo(cancels);
            throw new CancellationException("ends the loop");
          }

          @Override
          public int reportError(Exception error) throws Exception {
            throw error;
          }
        };

    assertThatThrownBy(() -> loop().run(oneRound)).isInstanceOf(CancellationException.class);
  }

  private static void save(Path file, String text, int second) throws IOException {
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
    Files.setLastModifiedTime(file, FileTime.fromMillis(second * 1_000L));
  }

  private WatchLoop loop() {
    PrintWriter out = new PrintWriter(Writer.nullWriter());
    Main lab = new Main(new Surroundings(root, root, out, out, false, false, Map.of(), List.of()));
    InputStream before = System.in;
    System.setIn(InputStream.nullInputStream());
    try {
      return new WatchLoop(lab, "skeleton", null, new TestSelection(null, List.of()));
    } finally {
      System.setIn(before);
    }
  }
}
