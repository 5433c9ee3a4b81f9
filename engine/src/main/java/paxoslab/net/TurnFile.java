package paxoslab.net;

import static paxoslab.child.Codec.BOOL;
import static paxoslab.child.Codec.INT;
import static paxoslab.child.Codec.LONG;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import paxoslab.child.Codec;
import paxoslab.child.HostCodecs;
import paxoslab.host.Effect;
import paxoslab.host.Stimulus;
import paxoslab.sim.DiskImage;
import paxoslab.trace.TraceEvent.Why;
import paxoslab.wire.Value;

/**
 * The on-disk log of one {@link Incarnation}'s {@linkplain paxoslab.host.Host turns}. Each entry is
 * written before its turn's messages leave the process, so even after a kill, every recorded
 * receipt has a recorded send.
 */
record TurnFile(FileChannel channel, long mostBytes) {
  /**
   * The size limit, which keeps the trace checkable: a day of an idle store, or some ten thousand
   * operations.
   */
  static final long MOST_BYTES = 48L << 20;

  private static final Codec<Entry> ENTRY =
      Codec.anyOf(
          "entry",
          Codec.record(
              Turn.class,
              LONG,
              INT,
              Codec.optional(CallId.CODEC),
              HostCodecs.STIMULUS,
              HostCodecs.EFFECTS),
          Codec.record(Dropped.class, LONG, CallId.CODEC, BOOL, Codec.oneOf(Why.values())));

  /** Receives a process's entries. */
  interface Sink {
    void write(Entry entry) throws IOException;
  }

  /** A record of something that a process did. */
  sealed interface Entry {
    /** Microseconds since the run began. */
    long t();
  }

  /**
   * A host's turn.
   *
   * @param host its number in the process
   * @param call the call to which a request or a reply belongs; null for other stimuli
   */
  record Turn(long t, int host, @Nullable CallId call, Stimulus stimulus, List<Effect> effects)
      implements Entry {}

  /** A message that was dropped in this process. */
  record Dropped(long t, CallId call, boolean reply, Why why) implements Entry {}

  /** Creates an incarnation's file, and writes its header. */
  static void create(Path file, Incarnation life) throws IOException {
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      new TurnFile(channel, MOST_BYTES).write(Incarnation.CODEC.bytes(life));
    }
  }

  /** Opens a file for appending, and discards a truncated last entry. */
  static TurnFile resume(Path file, long mostBytes) throws IOException {
    Reader before = new Reader(file);
    while (before.entry().isPresent()) {}
    int size = before.rest.position();
    FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE);
    return new TurnFile(channel.truncate(size).position(size), mostBytes);
  }

  /**
   * The server's disk contents after its process was killed: everything that was synced. Empty if
   * the server never wrote to its disk.
   */
  static Optional<Map<String, Value>> disk(Path file) throws IOException {
    DiskImage disk = new DiskImage();
    Map<Integer, Long> syncs = new HashMap<>();
    Reader past = new Reader(file);
    boolean used = past.life.first() instanceof Stimulus.Restart;
    if (past.life.first() instanceof Stimulus.Restart again) {
      again.disk().forEach((name, value) -> disk.write(new DiskImage.Write(0, name, value)));
      disk.synced(disk.written());
    }
    for (var entry = past.entry(); entry.isPresent(); entry = past.entry()) {
      if (entry.get() instanceof Turn turn && turn.host() == Incarnation.SERVER) {
        if (turn.stimulus() instanceof Stimulus.TimerFired t && syncs.containsKey(t.timer())) {
          disk.synced(syncs.remove(t.timer()));
        }
        for (Effect effect : turn.effects()) {
          if (effect instanceof Effect.DiskWrite w) {
            disk.write(new DiskImage.Write(0, w.name(), w.value()));
            used = true;
          } else if (effect instanceof Effect.DiskSync s) {
            syncs.put(s.timer(), disk.written());
          }
        }
      }
    }
    return used ? Optional.of(disk.content()) : Optional.empty();
  }

  synchronized void write(Entry entry) throws IOException {
    write(ENTRY.bytes(entry));
  }

  private void write(byte[] entry) throws IOException {
    ByteBuffer all = ByteBuffer.allocate(Integer.BYTES + entry.length);
    all.putInt(entry.length).put(entry).flip();
    if (channel.position() + all.capacity() > mostBytes) {
      throw new IOException(
          "its record has reached %d MB, the most that a run may have".formatted(mostBytes >> 20));
    }
    while (all.hasRemaining()) {
      channel.write(all);
    }
  }

  /** Reads a file from the beginning, and ignores a truncated last entry. */
  static final class Reader {
    private final ByteBuffer rest;
    final Incarnation life;

    Reader(Path file) throws IOException {
      this.rest = ByteBuffer.wrap(Files.readAllBytes(file));
      this.life =
          Incarnation.CODEC.of(next().orElseThrow(() -> new IOException(file + " holds nothing")));
    }

    Optional<Entry> entry() throws IOException {
      Optional<byte[]> next = next();
      return next.isEmpty() ? Optional.empty() : Optional.of(ENTRY.of(next.get()));
    }

    private Optional<byte[]> next() {
      int room = rest.remaining() - Integer.BYTES;
      int length = room < 0 ? -1 : rest.getInt(rest.position());
      if (length < 0 || length > room) {
        return Optional.empty();
      }
      byte[] bytes = new byte[length];
      rest.position(rest.position() + Integer.BYTES).get(bytes);
      return Optional.of(bytes);
    }
  }
}
