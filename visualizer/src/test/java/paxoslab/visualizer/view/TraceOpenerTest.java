package paxoslab.visualizer.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceWriter;
import paxoslab.visualizer.sample.LongSample;
import paxoslab.visualizer.view.run.OpenRun;

/** Both threads are queues here, which the test runs by hand. */
@Tag("slow")
class TraceOpenerTest {
  private static final int EVENTS = 20_000;

  @TempDir private Path directory;

  private final List<String> notices = new ArrayList<>();
  private final Deque<Runnable> background = new ArrayDeque<>();
  private final Deque<Runnable> foreground = new ArrayDeque<>();
  private Path trace;
  private LabPane pane;
  private OpenRun before;
  private TraceOpener opener;

  @TempDir static Path shared;

  @BeforeAll
  static void writeTrace() throws IOException {
    TraceWriter.write(shared.resolve("long.jsonl"), LongSample.of(EVENTS));
  }

  @BeforeEach
  void copyTraceAndShowAnother() throws Exception {
    trace = directory.resolve("long.jsonl");
    Files.copy(shared.resolve("long.jsonl"), trace);
    Toolkit.inWindow(
        directory,
        window -> {
          pane = window;
          Toolkit.show(pane, LongSample.of(100));
          before = pane.run();
          pane.notice.label.textProperty().addListener((_, _, newValue) -> notices.add(newValue));
          opener = new TraceOpener(pane, background::add, foreground::add);
        });
  }

  private void open(Path file, int at) throws Exception {
    Toolkit.onScreen(() -> opener.open(file, at));
  }

  /** All files that were opened, the latest first. */
  private List<Path> opened() {
    return new Settings(directory).recent();
  }

  private static void run(Deque<Runnable> queue) throws Exception {
    while (!queue.isEmpty()) {
      Toolkit.onScreen(queue.remove()::run);
    }
  }

  private static int size(OpenRun screen) {
    return screen.timeline().size();
  }

  @Test
  void progressShowsEventCountAndPercentage() throws Exception {
    open(trace, TraceEvent.NONE);
    run(background);
    run(foreground);
    assertThat(notices).anyMatch(line -> line.matches(".*long.jsonl: 16,384 events, \\d\\d %.*"));
  }

  @Test
  void aLongRunIsShownOnceItHasBeenRead() throws Exception {
    open(trace, 15_000);
    run(background);
    run(foreground);
    assertThat(opened()).containsExactly(trace);
    assertThat(pane.index()).isEqualTo(15_000);
  }

  @Test
  void cancellingKeepsThePreviousRunOpen() throws Exception {
    open(trace, TraceEvent.NONE);
    run(background);
    Toolkit.onScreen(foreground.remove()::run);
    Toolkit.onScreen(() -> assertThat(opener.cancel()).isTrue());
    run(foreground);

    assertThat(pane.run()).isSameAs(before);
    assertThat(opened()).isEmpty();
    assertThat(notices.getLast()).contains("Stopped reading").contains("open before");
    Toolkit.onScreen(() -> assertThat(opener.cancel()).isFalse());
  }

  @Test
  void readerEndsWhenItIsStopped() throws Exception {
    open(trace, TraceEvent.NONE);
    Toolkit.onScreen(opener::cancel);
    run(background);
    assertThat(foreground).as("what it says after the first question").hasSizeLessThan(2);
    run(foreground);
    assertThat(pane.run()).isSameAs(before);
  }

  @Test
  void openingASecondFileCancelsTheFirst() throws Exception {
    Path other = directory.resolve("other.jsonl");
    TraceWriter.write(other, LongSample.of(5_000));
    open(trace, TraceEvent.NONE);
    open(other, TraceEvent.NONE);
    run(background);
    run(foreground);
    assertThat(opened()).containsExactly(other);
    assertThat(size(pane.run())).isEqualTo(5_000);
  }

  @Test
  void shortFileIsShownImmediately() throws Exception {
    TraceWriter.write(trace, LongSample.of(200));
    open(trace, 12);
    assertThat(background).isEmpty();
    assertThat(size(pane.run())).isEqualTo(200);
    assertThat(pane.index()).isEqualTo(12);
    assertThat(opened()).containsExactly(trace);
  }

  @Test
  void missingStartEventIsReported() throws Exception {
    open(trace, 99_999);
    run(background);
    run(foreground);
    assertThat(pane.index()).isEqualTo(EVENTS - 1);
    assertThat(notices).endsWith("there is no event 99999 in " + trace + "; shown is 19999");
  }

  @Test
  void unreadableFileIsReportedAndNotShown() throws Exception {
    Path broken = directory.resolve("broken.jsonl");
    Files.writeString(broken, "no trace\n");
    open(broken, TraceEvent.NONE);
    run(background);
    run(foreground);
    assertThat(pane.run()).isSameAs(before);
    assertThat(notices.getLast()).contains("broken.jsonl").contains("line 1");
  }

  @Test
  void partlyCorruptFileIsShownUpToTheError() throws Exception {
    List<String> lines = new ArrayList<>(Files.readAllLines(trace));
    lines.add(5_000, "{");
    Files.write(trace, lines);
    open(trace, TraceEvent.NONE);
    run(background);
    run(foreground);
    assertThat(size(pane.run())).isEqualTo(4_999);
    assertThat(notices.getLast()).contains("shown is what comes before");
  }
}
