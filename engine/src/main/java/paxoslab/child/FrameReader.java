package paxoslab.child;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decodes one untrusted frame. Any malformed byte causes a {@link BrokenFrameException}, and memory
 * is allocated only for bytes that have arrived.
 */
final class FrameReader {
  /**
   * The limit on a frame's parts: its strings, list items and nested values. A correct peer sends
   * far fewer.
   */
  private static final int MAX_PARTS = 2_000_000;

  /** Leaves room for the most deeply nested value that a host allows, in a message in an effect. */
  private static final int MAX_NESTING = 70;

  private final ByteBuffer bytes;
  private final @Nullable StringInterner interner;
  final int kind;
  final long token;
  private int partsLeft = MAX_PARTS;
  private int nesting;

  private FrameReader(byte[] frame, @Nullable StringInterner interner) throws BrokenFrameException {
    this.bytes = ByteBuffer.wrap(frame);
    this.interner = interner;
    this.kind = u8();
    this.token = i64();
  }

  /** Reads a frame body from memory, without a header. */
  FrameReader(byte[] body) {
    this.bytes = ByteBuffer.wrap(body);
    this.interner = null;
    this.kind = 0;
    this.token = 0;
  }

  /**
   * Waits for a frame.
   *
   * @param maxBytes its maximum length
   * @param interner reuses strings that were read before; null to create new ones
   * @throws EOFException if the stream ends before the frame does
   */
  static FrameReader read(InputStream in, int maxBytes, @Nullable StringInterner interner)
      throws IOException {
    int length = ByteBuffer.wrap(readExactly(in, Frame.LENGTH_BYTES)).getInt();
    if (length < 0 || length > maxBytes) {
      throw new BrokenFrameException("a frame of " + Integer.toUnsignedString(length) + " bytes");
    }
    return new FrameReader(readExactly(in, length), interner);
  }

  private static byte[] readExactly(InputStream in, int length) throws IOException {
    byte[] bytes = in.readNBytes(length);
    if (bytes.length < length) {
      throw new EOFException();
    }
    return bytes;
  }

  /** Lifts the limit on parts for a frame from the parent, which may hold a node's whole run. */
  FrameReader fromParent() {
    partsLeft = Integer.MAX_VALUE;
    return this;
  }

  int size() {
    return bytes.capacity();
  }

  void requireEnd() throws BrokenFrameException {
    if (bytes.hasRemaining()) {
      throw new BrokenFrameException(bytes.remaining() + " bytes after the end of a frame");
    }
  }

  int u8() throws BrokenFrameException {
    requireRemaining(1);
    return bytes.get() & 0xFF;
  }

  boolean bool() throws BrokenFrameException {
    int value = u8();
    if (value > 1) {
      throw new BrokenFrameException("a boolean of " + value);
    }
    return value == 1;
  }

  int i32() throws BrokenFrameException {
    requireRemaining(Integer.BYTES);
    return bytes.getInt();
  }

  long i64() throws BrokenFrameException {
    requireRemaining(Long.BYTES);
    return bytes.getLong();
  }

  byte[] blob() throws BrokenFrameException {
    return bytes(i32());
  }

  private byte[] bytes(int length) throws BrokenFrameException {
    requireRemaining(length);
    byte[] copy = new byte[length];
    bytes.get(copy);
    return copy;
  }

  String text() throws BrokenFrameException {
    return text(Integer.MAX_VALUE);
  }

  String text(int maxLength) throws BrokenFrameException {
    countPart();
    boolean twoBytesPerChar = bool();
    int length = i32();
    if (length < 0 || length > maxLength) {
      throw new BrokenFrameException("a text of " + length + " characters");
    } else if (twoBytesPerChar) {
      requireRemaining((long) Character.BYTES * length);
      char[] chars = new char[length];
      bytes.asCharBuffer().get(chars);
      bytes.position(bytes.position() + Character.BYTES * length);
      return new String(chars);
    }
    byte[] latin1 = bytes(length);
    return interner != null && length >= StringInterner.MIN_LENGTH
        ? interner.intern(latin1)
        : new String(latin1, StandardCharsets.ISO_8859_1);
  }

  /** Reads an index, and returns that element of the list. */
  <T> T oneOf(List<T> choices, String typeName) throws BrokenFrameException {
    int index = u8();
    if (index >= choices.size()) {
      throw new BrokenFrameException("a " + typeName + " of unknown kind " + index);
    }
    return choices.get(index);
  }

  /** Reads a recursive structure, and limits its depth. */
  <T> T nested(String typeName, Codec.FrameDecoder<T> decoder) throws BrokenFrameException {
    countPart();
    if (++nesting > MAX_NESTING) {
      throw new BrokenFrameException("a " + typeName + " nested too deeply");
    }
    T value = decoder.decode(this);
    nesting--;
    return value;
  }

  <T> List<T> list(Codec.FrameDecoder<T> decoder) throws BrokenFrameException {
    int length = i32();
    // Each item takes a byte at least.
    requireRemaining(length);
    List<T> items = new ArrayList<>(Math.min(length, 1_000));
    for (int i = 0; i < length; i++) {
      countPart();
      items.add(decoder.decode(this));
    }
    return items;
  }

  /** Limits the number of parts, because a decoded part takes far more memory than its bytes. */
  private void countPart() throws BrokenFrameException {
    if (--partsLeft < 0) {
      throw new BrokenFrameException("a frame of more than " + MAX_PARTS + " parts");
    }
  }

  private void requireRemaining(long byteCount) throws BrokenFrameException {
    if (byteCount < 0 || byteCount > bytes.remaining()) {
      throw new BrokenFrameException("a frame that ends too early");
    }
  }
}
