package paxoslab.bundle;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import paxoslab.util.TextDecoder;

/**
 * Decodes files as text, whatever their encoding and line endings. {@link LeakCheck} relies on this
 * to find copies of a solution in the files that students get.
 */
public final class FileTexts {
  /**
   * The markup that web pages, notebooks, terminal logs and numbered listings put between words.
   */
  private static final Pattern MARKUP =
      Pattern.compile(
          "(?m)<li\\b[^<>\\n]*><b>\\d+</b>"
              + "|</?[a-z][^<>\\n]*>|&#?\\w+;|\\\\(?:[nrt]|u\\p{XDigit}{4})|\\e\\[[\\d;]*m|^ *\\d+\\b");

  private FileTexts() {}

  /** Decodes text in any common encoding, and converts its line endings to line feeds. */
  static String decode(byte[] content) {
    // Dropping zeros makes ASCII text readable even in a stretch of UTF-16 or UTF-32 within the
    // file.
    return TextDecoder.decode(content).replace("\0", "").replace("\r\n", "\n").replace('\r', '\n');
  }

  public static String read(Path file) throws IOException {
    return decode(Files.readAllBytes(file));
  }

  /** All decodings of a file that could reveal copied source code; each keeps the line numbers. */
  static List<String> possibleDecodings(byte[] content) {
    // A shell may append text in another encoding, so the first bytes don't settle the encoding.
    String bytewise = new String(content, StandardCharsets.ISO_8859_1).replace("\0", "");
    String decoded = decode(content);
    boolean onlyUtf8 = Arrays.equals(decoded.getBytes(StandardCharsets.UTF_8), content);
    return Stream.of(decoded, onlyUtf8 ? decoded : bytewise)
        .distinct()
        .flatMap(text -> Stream.of(text, withoutMarkup(text), withoutEscapedMarkup(text)))
        .distinct()
        .toList();
  }

  /**
   * Removes markup that is embedded in JSON with Unicode escapes, as in the visualizer's exported
   * pages.
   */
  private static String withoutEscapedMarkup(String text) {
    if (!text.contains("\\u003c/")) {
      return text;
    }
    return withoutMarkup(
        text.replace("\\u003c", "<").replace("\\u003e", ">").replace("\\u0026", "&"));
  }

  /**
   * Replaces each match of {@link #MARKUP} with a space. Trying the pattern only where it can begin
   * is much faster than a search.
   */
  private static String withoutMarkup(String text) {
    Matcher markup = MARKUP.matcher(text).useAnchoringBounds(false).useTransparentBounds(true);
    StringBuilder plain = new StringBuilder();
    int copied = 0;
    char before = '\n';
    for (int at = 0; at < text.length(); at++) {
      char c = text.charAt(at);
      boolean mayBegin =
          c == '<'
              || c == '&'
              || c == '\\'
              || c == '\033'
              || ((c == ' ' || (c >= '0' && c <= '9')) && (before < ' ' || before > '~'));
      if (mayBegin && at >= copied && markup.region(at, text.length()).lookingAt()) {
        plain.append(text.substring(copied, at)).append(' ');
        copied = markup.end();
      }
      before = c;
    }
    return copied == 0 ? text : plain.append(text.substring(copied)).toString();
  }

  /** False for an image, a document or an archive, whose text can't be searched. */
  static boolean isText(byte[] content) {
    String text = decode(content);
    // Text has no use for these control characters; a PDF may lack them and still be unreadable.
    for (char c : text.toCharArray()) {
      if (c <= 0x07 || (c >= 0x0e && c <= 0x19)) {
        return false;
      }
    }
    return !text.startsWith("%PDF-");
  }
}
