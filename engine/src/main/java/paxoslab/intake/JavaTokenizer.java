package paxoslab.intake;

import java.util.HexFormat;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Splits a Java source, which need not compile, into tokens. A token is a word (an identifier, a
 * keyword or a run of digits) or a single other character. White space, comments, and string and
 * character literals are skipped.
 */
final class JavaTokenizer {
  /**
   * Matches a Unicode escape, with its digits in group 1. It also matches any other backslash and
   * the character after it, so that the second of two backslashes can't begin an escape.
   */
  private static final Pattern ESCAPE =
      Pattern.compile("\\\\(?:u+([0-9a-fA-F]{4})|.)", Pattern.DOTALL);

  private static final String TEXT_BLOCK_QUOTES = "\"\"\"";
  private static final char BYTE_ORDER_MARK = '\uFEFF';

  private final String code;

  /** The index in {@link #code} of the next character to read. */
  private int position;

  private int line = 1;

  JavaTokenizer(String source) {
    code = replaceUnicodeEscapes(source);
  }

  /**
   * Replaces Unicode escapes before tokenizing, as a compiler does (Java Language Specification,
   * 3.3), because they can hide a line break or the keyword {@code package}.
   */
  private static String replaceUnicodeEscapes(String source) {
    if (!source.contains("\\u")) {
      return source;
    }
    return ESCAPE.matcher(source).replaceAll(escape -> Matcher.quoteReplacement(decode(escape)));
  }

  private static String decode(MatchResult escape) {
    String digits = escape.group(1);
    return digits == null ? escape.group() : Character.toString(HexFormat.fromHexDigits(digits));
  }

  static boolean isWord(String token) {
    return Character.isJavaIdentifierPart(token.charAt(0));
  }

  /** The line of the token that was returned last, counted from 1. */
  int line() {
    return line;
  }

  /** Returns the next token, or null at the end of the source. */
  @Nullable String next() {
    while (position < code.length()) {
      char c = code.charAt(position);
      if (Character.isWhitespace(c) || c == BYTE_ORDER_MARK) {
        advance();
      } else if (code.startsWith("//", position)) {
        skipLineComment();
      } else if (code.startsWith("/*", position)) {
        skipBlockComment();
      } else if (code.startsWith(TEXT_BLOCK_QUOTES, position)) {
        skipLiteral(TEXT_BLOCK_QUOTES);
      } else if (c == '"' || c == '\'') {
        skipLiteral(String.valueOf(c));
      } else {
        return readToken();
      }
    }
    return null;
  }

  private String readToken() {
    int start = position++;
    if (Character.isJavaIdentifierPart(code.charAt(start))) {
      while (position < code.length() && Character.isJavaIdentifierPart(code.charAt(position))) {
        position++;
      }
    }
    return code.substring(start, position);
  }

  private void skipLineComment() {
    while (position < code.length()
        && code.charAt(position) != '\n'
        && code.charAt(position) != '\r') {
      position++;
    }
  }

  private void skipBlockComment() {
    skipDelimiter("/*");
    while (position < code.length() && !code.startsWith("*/", position)) {
      advance();
    }
    skipDelimiter("*/");
  }

  private void skipLiteral(String quotes) {
    boolean isTextBlock = quotes.equals(TEXT_BLOCK_QUOTES);
    skipDelimiter(quotes);
    while (position < code.length() && !code.startsWith(quotes, position)) {
      if (code.charAt(position) == '\\' && position + 1 < code.length()) {
        advance();
      } else if (!isTextBlock && code.charAt(position) == '\n') {
        // An unterminated literal ends with its line.
        return;
      }
      advance();
    }
    skipDelimiter(quotes);
  }

  private void skipDelimiter(String delimiter) {
    position = Math.min(code.length(), position + delimiter.length());
  }

  /** Skips one character, and counts it if it is a line break. */
  private void advance() {
    if (code.charAt(position++) == '\n') {
      line++;
    }
  }
}
