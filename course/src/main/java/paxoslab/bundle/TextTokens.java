package paxoslab.bundle;

import java.util.Arrays;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/**
 * Splits a text into words with their line numbers, for detecting copied source code. Punctuation,
 * layout, case and comment marks don't count, so that a copy stays a copy even if it was
 * reformatted or commented out; package and import lines are left out, because they are alike
 * everywhere.
 *
 * <p>A bundle has millions of words, so they are kept as offsets and hashes, not as strings.
 */
final class TextTokens {
  private static final Pattern PACKAGE_OR_IMPORT =
      Pattern.compile("\\s*(?:package|import(?:\\s+static)?)\\s+[\\w.]+(?:\\.\\*)?;\\s*");

  /** Setting this bit makes an ASCII letter lower case. */
  private static final int LOWER_CASE = 0x20;

  private final String text;

  // For each of the first `size` words: its offset in the text, its hash, and its line number.
  private int[] starts = new int[64];
  private int[] hashes = new int[64];
  private int[] lines = new int[64];
  private int size;

  TextTokens(String text) {
    this.text = text;
    int line = 1;
    int lineStart = 0;
    int firstWordOfLine = 0;
    for (int at = 0; at <= text.length(); at++) {
      int start = at;
      int hash = 0;
      char c;
      while (isInWord(c = at < text.length() ? text.charAt(at) : '\n')) {
        hash = 31 * hash + (c | LOWER_CASE);
        at++;
      }
      if (start < at) {
        add(start, hash, line);
      }
      if (c == '\n' || (c == '\r' && !text.startsWith("\n", at + 1))) {
        if (firstWordOfLine < size && isPackageOrImport(starts[firstWordOfLine], lineStart, at)) {
          // Discard this line's words.
          size = firstWordOfLine;
        }
        line++;
        lineStart = at + 1;
        firstWordOfLine = size;
      }
    }
  }

  private boolean isPackageOrImport(int firstWord, int start, int end) {
    return (text.startsWith("package", firstWord) || text.startsWith("import", firstWord))
        && PACKAGE_OR_IMPORT.matcher(text).region(start, end).matches();
  }

  private void add(int start, int hash, int line) {
    if (size == starts.length) {
      starts = Arrays.copyOf(starts, 2 * size);
      hashes = Arrays.copyOf(hashes, 2 * size);
      lines = Arrays.copyOf(lines, 2 * size);
    }
    starts[size] = start;
    hashes[size] = hash;
    lines[size++] = line;
  }

  private static boolean isInWord(char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_';
  }

  int size() {
    return size;
  }

  /** The line of a word, from 1. */
  int line(int word) {
    return lines[word];
  }

  /** Some consecutive words, in lower case and with single spaces. */
  String phrase(int from, int length) {
    StringJoiner run = new StringJoiner(" ");
    for (int word = from; word < from + length; word++) {
      int end = starts[word];
      while (end < text.length() && isInWord(text.charAt(end))) {
        end++;
      }
      run.add(text.substring(starts[word], end));
    }
    return run.toString().toLowerCase(Locale.ROOT);
  }

  /** A hash of consecutive words, which is equal whenever {@link #phrase} gives equal strings. */
  int hash(int from, int length) {
    int hash = 0;
    for (int word = from; word < from + length; word++) {
      hash = 1_000_003 * hash + hashes[word];
    }
    return hash;
  }
}
