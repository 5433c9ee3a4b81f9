package paxoslab.child;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.function.BiConsumer;

/** Encodes one frame at a time, in a reusable buffer. Integers are big-endian. */
final class FrameWriter {
  private static final int FIRST_BYTES = 512;
  private static final int KEPT_BYTES = 1 << 20;

  private final int mostBytes;
  private ByteBuffer bytes = ByteBuffer.allocate(FIRST_BYTES);

  /** The text, message or list to be written is longer than a frame may be. */
  static final class TooLongException extends RuntimeException {}

  FrameWriter(int mostBytes) {
    this.mostBytes = mostBytes;
  }

  /** Begins a frame, and forgets the previous one. */
  FrameWriter begin(int kind, long token) {
    if (bytes.capacity() > KEPT_BYTES) {
      bytes = ByteBuffer.allocate(FIRST_BYTES);
    }
    bytes.clear().position(Frame.LENGTH_BYTES);
    return u8(kind).i64(token);
  }

  FrameWriter u8(int value) {
    room(1).put((byte) value);
    return this;
  }

  FrameWriter bool(boolean value) {
    return u8(value ? 1 : 0);
  }

  FrameWriter i32(int value) {
    room(Integer.BYTES).putInt(value);
    return this;
  }

  FrameWriter i64(long value) {
    room(Long.BYTES).putLong(value);
    return this;
  }

  FrameWriter blob(byte[] value) {
    i32(value.length);
    room(value.length).put(value);
    return this;
  }

  /**
   * A string with its characters unchanged, even half a surrogate pair. One byte a character if
   * that is enough, else two.
   */
  FrameWriter text(String text) {
    char[] chars = text.toCharArray();
    boolean wide = false;
    for (int i = 0; i < chars.length && !wide; i++) {
      wide = chars[i] > 0xFF;
    }
    if (!wide) {
      return bool(false).blob(text.getBytes(StandardCharsets.ISO_8859_1));
    }
    bool(true).i32(chars.length);
    ByteBuffer rest = room((long) Character.BYTES * chars.length);
    rest.asCharBuffer().put(chars);
    rest.position(rest.position() + Character.BYTES * chars.length);
    return this;
  }

  <T> FrameWriter list(Collection<T> items, BiConsumer<FrameWriter, T> how) {
    i32(items.size());
    for (T item : items) {
      how.accept(this, item);
    }
    return this;
  }

  /** The bytes written since {@link #begin}, without the frame's head. */
  byte[] body() {
    return Arrays.copyOfRange(bytes.array(), Frame.LENGTH_BYTES + 1 + Long.BYTES, bytes.position());
  }

  void writeTo(OutputStream out) throws IOException {
    bytes.putInt(0, bytes.position() - Frame.LENGTH_BYTES);
    out.write(bytes.array(), 0, bytes.position());
    out.flush();
  }

  private ByteBuffer room(long more) {
    long needed = bytes.position() + more;
    if (needed > (long) mostBytes + Frame.LENGTH_BYTES) {
      throw new TooLongException();
    }
    if (needed > bytes.capacity()) {
      long larger = Math.max(needed, Math.min(2L * bytes.capacity(), mostBytes));
      bytes = ByteBuffer.allocate((int) larger).put(bytes.flip());
    }
    return bytes;
  }
}
