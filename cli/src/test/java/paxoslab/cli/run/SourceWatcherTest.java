package paxoslab.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Watches a source beside 5,000 other files, with a clock that the test advances. */
@Tag("slow")
class SourceWatcherTest {
  @TempDir private static Path folder;

  private long nowNanos;

  @BeforeAll
  static void fillFolder() throws IOException {
    for (int i = 0; i < 5_000; i++) {
      Files.createFile(
          Files.createDirectories(folder.resolve("data" + i % 50)).resolve(i + ".txt"));
    }
  }

  private SourceWatcher newWatcher() {
    return new SourceWatcher(List.of(folder), () -> nowNanos);
  }

  /** True if one of so many polls finds a change. */
  private boolean poll(SourceWatcher watcher, int times) {
    boolean changed = false;
    for (int i = 0; i < times; i++) {
      nowNanos += Duration.ofMillis(SourceWatcher.POLL_MILLIS).toNanos();
      changed |= watcher.hasChanged();
    }
    return changed;
  }

  private static long cpuNanos(Runnable work) {
    long before = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    work.run();
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - before;
  }

  @Test
  void idlePollsCostFarLessThanListingTheFolderEachTime() {
    int polls = 60;
    long listings =
        cpuNanos(() -> {
          for (int i = 0; i < polls; i++) {
            newWatcher();
          }
        });
    SourceWatcher watcher = newWatcher();

    long idle = cpuNanos(() -> assertThat(poll(watcher, polls)).isFalse());

    assertThat(idle).isLessThan(listings / 3);
  }

  @Test
  void savedAndDeletedSourcesAreNoticedByTheNextPoll() throws IOException, InterruptedException {
    Path source = Files.writeString(folder.resolve("Saved.java"), "old");
    SourceWatcher watcher = newWatcher();
    assertThat(poll(watcher, 2)).isFalse();

    Files.writeString(source, "longer");
    assertThat(poll(watcher, 1)).isTrue();
    assertThat(watcher.awaitStableFiles()).containsExactly(source);
    assertThat(poll(watcher, 2)).isFalse();

    Files.delete(source);
    assertThat(poll(watcher, 1)).isTrue();
  }

  @Test
  void newSourceIsNoticedWithinTwoSeconds() throws IOException {
    SourceWatcher watcher = newWatcher();
    assertThat(poll(watcher, 2)).isFalse();

    Files.writeString(folder.resolve("data7/Added.java"), "new");

    assertThat(poll(watcher, 40)).isTrue();
  }
}
