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
  static final int MIN_LENGTH = 512;

  private static final int MAX_BYTES = 8 << 20;

  /** A string and its Latin-1 encoding. */
  private record Entry(WeakReference<String> text, byte[] bytes) {}

  private final Deque<Entry> entries = new ArrayDeque<>();
  private int totalBytes;

  /** Decodes Latin-1 bytes, and reuses the string of an earlier call if it is still cached. */
  String intern(byte[] bytes) {
    for (Entry entry : entries) {
      String text = entry.text.get();
      if (text != null && Arrays.equals(entry.bytes, bytes)) {
        return text;
      }
    }
    String text = new String(bytes, StandardCharsets.ISO_8859_1);
    entries.addFirst(new Entry(new WeakReference<>(text), bytes));
    totalBytes += bytes.length;
    while (totalBytes > MAX_BYTES) {
      totalBytes -= entries.removeLast().bytes.length;
    }
    return text;
  }
}
