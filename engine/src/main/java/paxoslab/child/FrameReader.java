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
   * Far more parts of values and messages than a correct peer sends in one {@linkplain
   * paxoslab.host.Host turn}.
   */
  private static final int MAX_PARTS = 2_000_000;

  /** An effect with a message, and in that a value of the deepest nesting that a host allows. */
  private static final int MAX_NESTING = 70;

  private final ByteBuffer bytes;
  private final @Nullable StringInterner texts;
  final int kind;
  final long token;
  private int partsLeft = MAX_PARTS;
  private int nesting;

  private FrameReader(byte[] frame, @Nullable StringInterner texts) throws BrokenFrameException {
    this.bytes = ByteBuffer.wrap(frame);
    this.texts = texts;
    this.kind = u8();
    this.token = i64();
  }

  /** Reads a frame body from memory, without a header. */
  FrameReader(byte[] body) {
    this.bytes = ByteBuffer.wrap(body);
    this.texts = null;
    this.kind = 0;
    this.token = 0;
  }

  /**
   * Waits for a frame.
   *
   * @param mostBytes its maximum length
   * @param texts reuses strings that were read before; null to create new ones
   * @throws EOFException if the stream ends before it does
   */
  static FrameReader read(InputStream in, int mostBytes, @Nullable StringInterner texts)
      throws IOException {
    int length = ByteBuffer.wrap(exactly(in, Frame.LENGTH_BYTES)).getInt();
    if (length < 0 || length > mostBytes) {
      throw new BrokenFrameException("a frame of " + Integer.toUnsignedString(length) + " bytes");
    }
    return new FrameReader(exactly(in, length), texts);
  }

  private static byte[] exactly(InputStream in, int length) throws IOException {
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

  void end() throws BrokenFrameException {
    if (bytes.hasRemaining()) {
      throw new BrokenFrameException(bytes.remaining() + " bytes after the end of a frame");
    }
  }

  int u8() throws BrokenFrameException {
    need(1);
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
    need(Integer.BYTES);
    return bytes.getInt();
  }

  long i64() throws BrokenFrameException {
    need(Long.BYTES);
    return bytes.getLong();
  }

  byte[] blob() throws BrokenFrameException {
    return bytes(i32());
  }

  private byte[] bytes(int length) throws BrokenFrameException {
    need(length);
    byte[] copy = new byte[length];
    bytes.get(copy);
    return copy;
  }

  String text() throws BrokenFrameException {
    return text(Integer.MAX_VALUE);
  }

  String text(int most) throws BrokenFrameException {
    part();
    boolean wide = bool();
    int length = i32();
    if (length < 0 || length > most) {
      throw new BrokenFrameException("a text of " + length + " characters");
    } else if (wide) {
      need((long) Character.BYTES * length);
      char[] chars = new char[length];
      bytes.asCharBuffer().get(chars);
      bytes.position(bytes.position() + Character.BYTES * length);
      return new String(chars);
    }
    byte[] narrow = bytes(length);
    return texts != null && length >= StringInterner.LEAST_CHARACTERS
        ? texts.textOf(narrow)
        : new String(narrow, StandardCharsets.ISO_8859_1);
  }

  /** Reads an index, and returns that element of the list. */
  <T> T oneOf(List<T> all, String what) throws BrokenFrameException {
    int number = u8();
    if (number >= all.size()) {
      throw new BrokenFrameException("a " + what + " of unknown kind " + number);
    }
    return all.get(number);
  }

  /** Reads a recursive structure, and limits its depth. */
  <T> T nested(String what, Codec.Reading<T> how) throws BrokenFrameException {
    part();
    if (++nesting > MAX_NESTING) {
      throw new BrokenFrameException("a " + what + " nested too deeply");
    }
    T read = how.from(this);
    nesting--;
    return read;
  }

  <T> List<T> list(Codec.Reading<T> how) throws BrokenFrameException {
    int length = i32();
    // Each item takes a byte at least.
    need(length);
    List<T> items = new ArrayList<>(Math.min(length, 1_000));
    for (int i = 0; i < length; i++) {
      part();
      items.add(how.from(this));
    }
    return items;
  }

  /** Counts a part, which takes more memory here than bytes in the frame. */
  private void part() throws BrokenFrameException {
    if (--partsLeft < 0) {
      throw new BrokenFrameException("a frame of more than " + MAX_PARTS + " parts");
    }
  }

  private void need(long more) throws BrokenFrameException {
    if (more < 0 || more > bytes.remaining()) {
      throw new BrokenFrameException("a frame that ends too early");
    }
  }
}
