package paxoslab.child;

import java.lang.ref.WeakReference;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;

/**
 * Reuses long strings that arrive repeatedly through the pipe, such as a one-megabyte value in each
 * message about it. Identical strings compare in constant time.
 *
 * <p>It keeps only the latest few, and references their strings weakly, because the host must not
 * affect whether a peer releases a value.
 */
final class StringInterner {
  /** The shortest string that is reused. Comparing a shorter one is faster than looking it up. */
  static final int LEAST_CHARACTERS = 512;

  private static final int MAX_BYTES = 8 << 20;

  /** A text, and its characters as one byte each. */
  private record Known(WeakReference<String> text, byte[] bytes) {}

  private final Deque<Known> known = new ArrayDeque<>();
  private int size;

  /** The string of these bytes: the previous one, if there was one. */
  String textOf(byte[] bytes) {
    for (Known one : known) {
      String text = one.text.get();
      if (text != null && Arrays.equals(one.bytes, bytes)) {
        return text;
      }
    }
    String text = new String(bytes, StandardCharsets.ISO_8859_1);
    known.addFirst(new Known(new WeakReference<>(text), bytes));
    size += bytes.length;
    while (size > MAX_BYTES) {
      size -= known.removeLast().bytes.length;
    }
    return text;
  }
}
