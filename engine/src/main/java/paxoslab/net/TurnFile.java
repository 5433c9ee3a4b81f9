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
 * The on-disk log of one {@link Incarnation} of a server. It holds the incarnation and then its
 * entries, each preceded by its length. Most entries are <i>turns</i>: a stimulus that a host
 * handled, with the effects that it caused.
 *
 * <p>A turn is written before its messages leave the process, so even after a kill, every recorded
 * receipt has a recorded send.
 */
record TurnFile(FileChannel channel, long maxBytes) {
  /**
   * The size limit, which keeps the trace checkable: a day of an idle store, or some ten thousand
   * operations.
   */
  static final long MAX_BYTES = 48L << 20;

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
  record Dropped(long t, CallId call, boolean isReply, Why why) implements Entry {}

  /** Creates an incarnation's file, and writes its header. */
  static void create(Path file, Incarnation incarnation) throws IOException {
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      new TurnFile(channel, MAX_BYTES).write(Incarnation.CODEC.encode(incarnation));
    }
  }

  /** Opens a file for appending, and discards a truncated last entry. */
  static TurnFile resume(Path file, long maxBytes) throws IOException {
    Reader reader = new Reader(file);
    while (reader.nextEntry().isPresent()) {}
    int size = reader.buffer.position();
    FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE);
    return new TurnFile(channel.truncate(size).position(size), maxBytes);
  }

  /**
   * The server's disk contents after its process was killed: everything that was synced. Empty if
   * the server never wrote to its disk.
   */
  static Optional<Map<String, Value>> syncedDisk(Path file) throws IOException {
    DiskImage disk = new DiskImage();
    Map<Integer, Long> writeCountBySyncTimer = new HashMap<>();
    Reader reader = new Reader(file);
    boolean usesDisk = reader.incarnation.firstStimulus() instanceof Stimulus.Restart;
    if (reader.incarnation.firstStimulus() instanceof Stimulus.Restart restart) {
      restart.disk().forEach((name, value) -> disk.write(new DiskImage.Write(0, name, value)));
      disk.syncUpTo(disk.writeCount());
    }
    for (var entry = reader.nextEntry(); entry.isPresent(); entry = reader.nextEntry()) {
      if (entry.get() instanceof Turn turn && turn.host() == Incarnation.SERVER_HOST) {
        if (turn.stimulus() instanceof Stimulus.TimerFired fired
            && writeCountBySyncTimer.containsKey(fired.timer())) {
          disk.syncUpTo(writeCountBySyncTimer.remove(fired.timer()));
        }
        for (Effect effect : turn.effects()) {
          if (effect instanceof Effect.DiskWrite write) {
            disk.write(new DiskImage.Write(0, write.name(), write.value()));
            usesDisk = true;
          } else if (effect instanceof Effect.DiskSync sync) {
            writeCountBySyncTimer.put(sync.timer(), disk.writeCount());
          }
        }
      }
    }
    return usesDisk ? Optional.of(disk.content()) : Optional.empty();
  }

  synchronized void write(Entry entry) throws IOException {
    write(ENTRY.encode(entry));
  }

  private void write(byte[] entry) throws IOException {
    ByteBuffer framed = ByteBuffer.allocate(Integer.BYTES + entry.length);
    framed.putInt(entry.length).put(entry).flip();
    if (channel.position() + framed.capacity() > maxBytes) {
      throw new IOException(
          "its record has reached %d MB, the most that a run may have".formatted(maxBytes >> 20));
    }
    while (framed.hasRemaining()) {
      channel.write(framed);
    }
  }

  /** Reads a file from the beginning, and ignores a truncated last entry. */
  static final class Reader {
    private final ByteBuffer buffer;
    final Incarnation incarnation;

    Reader(Path file) throws IOException {
      this.buffer = ByteBuffer.wrap(Files.readAllBytes(file));
      this.incarnation =
          Incarnation.CODEC.decode(
              nextBlock().orElseThrow(() -> new IOException(file + " holds nothing")));
    }

    Optional<Entry> nextEntry() throws IOException {
      Optional<byte[]> block = nextBlock();
      return block.isEmpty() ? Optional.empty() : Optional.of(ENTRY.decode(block.get()));
    }

    private Optional<byte[]> nextBlock() {
      int available = buffer.remaining() - Integer.BYTES;
      int length = available < 0 ? -1 : buffer.getInt(buffer.position());
      if (length < 0 || length > available) {
        return Optional.empty();
      }
      byte[] bytes = new byte[length];
      buffer.position(buffer.position() + Integer.BYTES).get(bytes);
      return Optional.of(bytes);
    }
  }
}
