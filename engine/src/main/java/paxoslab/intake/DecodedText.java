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
 * @param note tells the user how the file was decoded; empty for plain UTF-8
 * @param guessed true if the encoding was guessed, so that characters may be wrong
 */
public record DecodedText(String text, String note, boolean guessed) {
  /** The encoding of old editors on Windows; a superset of Latin-1's printable characters. */
  private static final Charset WINDOWS_1252 = Charset.forName("windows-1252");

  private static final String BYTE_ORDER_MARK = "\uFEFF";

  /** Decodes a file as UTF-8 or UTF-16, or else as Windows-1252, which never fails. */
  public static DecodedText decode(byte[] bytes) {
    Charset utf16 = detectUtf16(bytes);
    if (utf16 != null) {
      String text = new String(bytes, utf16);
      return new DecodedText(withoutByteOrderMark(text), "read as UTF-16; save it as UTF-8", false);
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
              .formatted(1 + countLineEnds(in));
      // An editor may have kept UTF-8's byte-order mark, which decodes as these three characters.
      return new DecodedText(
          new String(bytes, WINDOWS_1252).replaceFirst("^\u00EF\u00BB\u00BF", ""), note, true);
    }
    String text = out.flip().toString();
    return text.startsWith(BYTE_ORDER_MARK)
        ? new DecodedText(
            withoutByteOrderMark(text), "begins with a byte-order mark, which was skipped", false)
        : new DecodedText(text, "", false);
  }

  /** Returns the note if the encoding was guessed, and an empty string otherwise. */
  public String encodingWarning() {
    return guessed ? note : "";
  }

  private static String withoutByteOrderMark(String text) {
    return text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text;
  }

  /**
   * Detects UTF-16 by its byte-order mark, or by zero bytes in the first two characters. Returns
   * null for any other encoding.
   */
  private static @Nullable Charset detectUtf16(byte[] bytes) {
    if (bytes.length < 4) {
      return null;
    }
    int firstTwoBytes = (bytes[0] & 0xff) << 8 | (bytes[1] & 0xff);
    boolean isLittleEndian =
        firstTwoBytes == 0xfffe || (bytes[0] != 0 && bytes[1] == 0 && bytes[3] == 0);
    boolean isBigEndian =
        firstTwoBytes == 0xfeff || (bytes[0] == 0 && bytes[1] != 0 && bytes[2] == 0);
    if (isLittleEndian) {
      return StandardCharsets.UTF_16LE;
    }
    return isBigEndian ? StandardCharsets.UTF_16BE : null;
  }

  /** The number of lines that end before the buffer's position. */
  private static int countLineEnds(ByteBuffer in) {
    int ends = 0;
    for (int i = 0; i < in.position(); i++) {
      if (in.get(i) == '\n') {
        ends++;
      }
    }
    return ends;
  }
}
