package paxoslab.util;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.commons.io.ByteOrderMark.UTF_16BE;
import static org.apache.commons.io.ByteOrderMark.UTF_16LE;
import static org.apache.commons.io.ByteOrderMark.UTF_32BE;
import static org.apache.commons.io.ByteOrderMark.UTF_32LE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.io.Charsets;
import org.apache.commons.io.function.Uncheck;
import org.apache.commons.io.input.BOMInputStream;

/** Decodes a file as UTF-8, or as its byte-order mark says. It never guesses an encoding. */
public final class TextDecoder {
  /** From here on, 256 characters in a row are letters. */
  private static final int LATIN_EXTENDED = 0x100;

  /** Dashes and quotation marks begin here. */
  private static final int GENERAL_PUNCTUATION = 0x2000;

  private TextDecoder() {}

  /** Returns the text without its mark, and throws if the bytes are in another encoding. */
  public static String decodeStrictly(byte[] bytes) throws CharacterCodingException {
    return withoutMark(charsetOf(bytes).newDecoder().decode(ByteBuffer.wrap(bytes)).toString());
  }

  /** Reads a file with {@link #decode}. */
  public static String read(Path file) throws IOException {
    return decode(Files.readAllBytes(file));
  }

  /**
   * Decodes a file that must never be rejected for its encoding, such as a source. An undecodable
   * byte always becomes the same character, so a name in a code page compiles, and stays the same
   * name in all files. A decoder's own replacement won't do, because it is the same for all bytes:
   * two such names, or the labels {@code 'ä'} and {@code 'ö'}, would become duplicates.
   */
  public static String decode(byte[] bytes) {
    CharsetDecoder decoder = charsetOf(bytes).newDecoder();
    ByteBuffer in = ByteBuffer.wrap(bytes);
    CharBuffer out = CharBuffer.allocate(bytes.length);
    for (CoderResult result = decoder.decode(in, out, true);
        result.isError();
        result = decoder.decode(in, out, true)) {
      for (int i = 0; i < result.length(); i++) {
        out.put(standIn(in.get()));
      }
    }
    return withoutMark(out.flip().toString());
  }

  /** The byte's letter or punctuation in Windows-1252, or else a letter of its own. */
  private static char standIn(byte undecodable) {
    char western = new String(new byte[] {undecodable}, Charset.forName("windows-1252")).charAt(0);
    boolean isKept =
        Character.isLetter(western) || (western >= GENERAL_PUNCTUATION && western != '\uFFFD');
    return isKept ? western : (char) (LATIN_EXTENDED + Byte.toUnsignedInt(undecodable));
  }

  private static Charset charsetOf(byte[] bytes) {
    String marked =
        Uncheck.get(() ->
            BOMInputStream.builder()
                .setByteArray(bytes)
                .setByteOrderMarks(UTF_16LE, UTF_16BE, UTF_32LE, UTF_32BE)
                .get()
                .getBOMCharsetName());
    return Charsets.toCharset(marked, UTF_8);
  }

  private static String withoutMark(String text) {
    return text.startsWith("\uFEFF") ? text.substring(1) : text;
  }
}
