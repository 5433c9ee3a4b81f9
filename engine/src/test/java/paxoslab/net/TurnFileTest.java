package paxoslab.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.host.Effect;
import paxoslab.host.Stimulus;
import paxoslab.trace.TraceEvent.Why;

class TurnFileTest {
  private static final Incarnation LIFE = new Incarnation(3, true, 1, 4, 42);
  private static final CallId CALL = new CallId(1, 2, 3, 4);

  @TempDir private Path folder;
  private Path path;
  private final List<TurnFile> opened = new ArrayList<>();

  @BeforeEach
  void create() throws IOException {
    path = folder.resolve("turns");
    TurnFile.create(path, LIFE);
  }

  /** Windows can't delete a folder with an open file. */
  @AfterEach
  void close() throws IOException {
    for (TurnFile file : opened) {
      file.channel().close();
    }
  }

  private TurnFile resume(long maxBytes) throws IOException {
    TurnFile file = TurnFile.resume(path, maxBytes);
    opened.add(file);
    return file;
  }

  private List<TurnFile.Entry> entries() throws IOException {
    List<TurnFile.Entry> entries = new ArrayList<>();
    TurnFile.Reader in = new TurnFile.Reader(path);
    assertThat(in.incarnation).isEqualTo(LIFE);
    for (Optional<TurnFile.Entry> next = in.nextEntry(); next.isPresent(); next = in.nextEntry()) {
      entries.add(next.get());
    }
    return entries;
  }

  private static TurnFile.Turn turn(long t, int host, @Nullable CallId call, String logged) {
    return new TurnFile.Turn(
        t, host, call, new Stimulus.TimerFired(2), List.of(new Effect.LogLine(logged, null)));
  }

  @Test
  void truncatedEntryIsIgnoredAndOverwrittenByTheNext() throws IOException {
    TurnFile.Dropped dropped = new TurnFile.Dropped(7, CALL, true, Why.LATE);
    TurnFile first = resume(1_000);
    first.write(turn(5, 0, null, "a"));
    first.write(turn(6, 1, CALL, "b"));
    Files.write(path, new byte[] {0, 0, 0, 9, 1}, StandardOpenOption.APPEND);
    assertThat(entries()).containsExactly(turn(5, 0, null, "a"), turn(6, 1, CALL, "b"));

    resume(1_000).write(dropped);

    assertThat(entries()).containsExactly(turn(5, 0, null, "a"), turn(6, 1, CALL, "b"), dropped);
  }

  @Test
  void fullFileRejectsFurtherEntries() throws IOException {
    TurnFile file = resume(1 << 20);
    TurnFile.Turn turn = turn(5, 0, null, "x".repeat(600 << 10));
    file.write(turn);

    assertThatThrownBy(() -> file.write(turn)).hasMessageContaining("has reached 1 MB");
    assertThat(entries()).hasSize(1);
  }
}
