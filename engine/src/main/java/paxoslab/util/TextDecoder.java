package paxoslab.util;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.UnsupportedCharsetException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.apache.commons.io.IOUtils;
import org.mozilla.universalchardet.ReaderFactory;

/** Decodes a file that a person has saved, in whatever encoding their editor chose. */
public final class TextDecoder {
  private TextDecoder() {}

  public static String read(Path file) throws IOException {
    return decode(Files.readAllBytes(file));
  }

  /** Returns the text without its byte-order mark. Bytes that aren't text become U+FFFD. */
  public static String decode(byte[] bytes) {
    // Valid UTF-8 needs no guess. The detector would take it for Thai if its only character beyond
    // ASCII is, for example, an o with an umlaut or a section sign.
    String utf8 = new String(bytes, UTF_8);
    if (Arrays.equals(utf8.getBytes(UTF_8), bytes)) {
      return utf8.startsWith("\uFEFF") ? utf8.substring(1) : utf8;
    }
    try {
      return IOUtils.toString(ReaderFactory.createBufferedReader(bytes, UTF_8));
    } catch (UnsupportedCharsetException e) {
      return utf8; // Binary data can look like one of three encodings that Java lacks.
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
