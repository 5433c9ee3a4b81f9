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
  private static final int INITIAL_CAPACITY = 512;
  private static final int MAX_RETAINED_CAPACITY = 1 << 20;

  private final int maxBytes;
  private ByteBuffer bytes = ByteBuffer.allocate(INITIAL_CAPACITY);

  /** The text, message or list to be written is longer than a frame may be. */
  static final class TooLongException extends RuntimeException {}

  FrameWriter(int maxBytes) {
    this.maxBytes = maxBytes;
  }

  /** Begins a frame, and forgets the previous one. */
  FrameWriter begin(int kind, long token) {
    if (bytes.capacity() > MAX_RETAINED_CAPACITY) {
      bytes = ByteBuffer.allocate(INITIAL_CAPACITY);
    }
    bytes.clear().position(Frame.LENGTH_BYTES);
    return u8(kind).i64(token);
  }

  FrameWriter u8(int value) {
    reserve(1).put((byte) value);
    return this;
  }

  FrameWriter bool(boolean value) {
    return u8(value ? 1 : 0);
  }

  FrameWriter i32(int value) {
    reserve(Integer.BYTES).putInt(value);
    return this;
  }

  FrameWriter i64(long value) {
    reserve(Long.BYTES).putLong(value);
    return this;
  }

  FrameWriter blob(byte[] value) {
    i32(value.length);
    reserve(value.length).put(value);
    return this;
  }

  /**
   * Writes a string with one byte per character if that suffices, or else with two. Unlike UTF-8,
   * this preserves an unpaired surrogate.
   */
  FrameWriter text(String text) {
    char[] chars = text.toCharArray();
    boolean twoBytesPerChar = false;
    for (int i = 0; i < chars.length && !twoBytesPerChar; i++) {
      twoBytesPerChar = chars[i] > 0xFF;
    }
    if (!twoBytesPerChar) {
      return bool(false).blob(text.getBytes(StandardCharsets.ISO_8859_1));
    }
    bool(true).i32(chars.length);
    ByteBuffer buffer = reserve((long) Character.BYTES * chars.length);
    buffer.asCharBuffer().put(chars);
    buffer.position(buffer.position() + Character.BYTES * chars.length);
    return this;
  }

  <T> FrameWriter list(Collection<T> items, BiConsumer<FrameWriter, T> encoder) {
    i32(items.size());
    for (T item : items) {
      encoder.accept(this, item);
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

  private ByteBuffer reserve(long byteCount) {
    long needed = bytes.position() + byteCount;
    if (needed > (long) maxBytes + Frame.LENGTH_BYTES) {
      throw new TooLongException();
    }
    if (needed > bytes.capacity()) {
      long newCapacity = Math.max(needed, Math.min(2L * bytes.capacity(), maxBytes));
      bytes = ByteBuffer.allocate((int) newCapacity).put(bytes.flip());
    }
    return bytes;
  }
}
