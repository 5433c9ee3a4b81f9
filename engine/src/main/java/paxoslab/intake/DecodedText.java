package paxoslab.intake;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * The text of a file, decoded from whatever encoding an editor saved it in.
 *
 * @param note how it was read, if not as plain UTF-8; else empty
 * @param guessed true if the encoding was guessed, so that characters may be wrong
 */
public record DecodedText(String text, String note, boolean guessed) {
  /** The encoding of old editors on Windows; a superset of Latin-1's printable characters. */
  private static final Charset WINDOWS = Charset.forName("windows-1252");

  private static final String MARK = "\uFEFF";

  /** Decodes a file as UTF-8 or UTF-16, or else as Windows-1252, which never fails. */
  public static DecodedText of(byte[] bytes) {
    Charset wide = wide(bytes);
    if (wide != null) {
      String text = new String(bytes, wide);
      return new DecodedText(unmarked(text), "read as UTF-16; save it as UTF-8", false);
    }
    ByteBuffer in = ByteBuffer.wrap(bytes);
    CharBuffer out = CharBuffer.allocate(bytes.length);
    CharsetDecoder decoder =
        StandardCharsets.UTF_8
            .newDecoder()
            .onMalformedInput(CodingErrorAction.REPORT)
            .onUnmappableCharacter(CodingErrorAction.REPORT);
    CoderResult result = decoder.decode(in, out, true);
    if (result.isError()) {
      String note =
          "not UTF-8 in line %d, so read as Windows-1252; save it as UTF-8"
              .formatted(1 + lines(in));
      // An editor may have kept UTF-8's byte-order mark, which decodes as these three characters.
      return new DecodedText(
          new String(bytes, WINDOWS).replaceFirst("^\u00EF\u00BB\u00BF", ""), note, true);
    }
    String text = out.flip().toString();
    return text.startsWith(MARK)
        ? new DecodedText(unmarked(text), "begins with a byte-order mark, which was skipped", false)
        : new DecodedText(text, "", false);
  }

  /** The note if the encoding was guessed, so that characters may be wrong; else empty. */
  public String doubt() {
    return guessed ? note : "";
  }

  private static String unmarked(String text) {
    return text.startsWith(MARK) ? text.substring(1) : text;
  }

  /**
   * Detects UTF-16 by its byte-order mark or by zero bytes in the first two characters; else null.
   */
  private static @Nullable Charset wide(byte[] bytes) {
    if (bytes.length < 4) {
      return null;
    }
    int first = (bytes[0] & 0xff) << 8 | (bytes[1] & 0xff);
    boolean little = first == 0xfffe || (bytes[0] != 0 && bytes[1] == 0 && bytes[3] == 0);
    boolean big = first == 0xfeff || (bytes[0] == 0 && bytes[1] != 0 && bytes[2] == 0);
    if (little) {
      return StandardCharsets.UTF_16LE;
    }
    return big ? StandardCharsets.UTF_16BE : null;
  }

  /** The number of lines that end before the buffer's position. */
  private static int lines(ByteBuffer in) {
    int ends = 0;
    for (int i = 0; i < in.position(); i++) {
      if (in.get(i) == '\n') {
        ends++;
      }
    }
    return ends;
  }
}
