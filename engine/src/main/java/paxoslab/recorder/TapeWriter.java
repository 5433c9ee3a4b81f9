package paxoslab.recorder;

import java.nio.IntBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Writes a {@link Tape}. */
final class TapeWriter {
  /**
   * The capacity in ints, including texts, chosen so that a child JVM can send a tape in one frame.
   */
  private static final int MAX_WORDS = 8_000_000;

  /**
   * The capacity that each text uses besides its characters, because a frame also limits the number
   * of strings.
   */
  private static final int TEXT_OVERHEAD_WORDS = 8;

  private int[] words = new int[1 << 14];
  private int length;
  private final List<String> texts = new ArrayList<>();
  private final Map<String, Integer> textIndexes = new HashMap<>();
  private long textWords;

  TapeWriter op(Tape.Op op) {
    return add(op.ordinal());
  }

  TapeWriter add(int word) {
    if (length == words.length) {
      words = Arrays.copyOf(words, length + length / 2);
    }
    words[length++] = word;
    return this;
  }

  TapeWriter list(int[] values, int from, int to) {
    add(to - from);
    for (int i = from; i < to; i++) {
      add(values[i]);
    }
    return this;
  }

  TapeWriter list(int[] values) {
    return list(values, 0, values.length);
  }

  /** Returns the number of a text, adding the text if it is new. */
  int textIndex(String text) {
    Integer known = textIndexes.putIfAbsent(text, texts.size());
    if (known != null) {
      return known;
    }
    texts.add(text);
    textWords += TEXT_OVERHEAD_WORDS + text.length() / 2;
    return texts.size() - 1;
  }

  boolean isHalfFull() {
    return length + textWords > MAX_WORDS / 2;
  }

  boolean isFull() {
    return length + textWords > MAX_WORDS;
  }

  Tape tape() {
    return new Tape(IntBuffer.wrap(words, 0, length), List.copyOf(texts));
  }
}
