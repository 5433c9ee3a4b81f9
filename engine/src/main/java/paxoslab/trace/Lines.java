package paxoslab.trace;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/**
 * Reads the lines of a text file, gzipped or not, in UTF-8 or UTF-16, with or without a byte-order
 * mark. It detects the format from the content, not from the file name.
 */
final class Lines {
  /** Far above ten values of 1 MB; a file without line ends must not fill the memory. */
  static final int LONGEST = 64 << 20;

  private static final int GZIP = 0x1f8b;

  private final String file;
  private final InputStream in;
  private final byte[] buffer = new byte[1 << 16];
  private int from;
  private int to;
  private boolean ended;
  private boolean afterReturn;
  private boolean compressedCut;
  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
  private int number;

  Lines(String file, InputStream raw) throws IOException {
    this.file = file;
    this.in = plain(new BufferedInputStream(raw));
  }

  private InputStream plain(BufferedInputStream start) throws IOException {
    try {
      BufferedInputStream text =
          firstTwo(start) == GZIP
              ? new BufferedInputStream(new Unpacked(new GZIPInputStream(start, buffer.length)))
              : start;
      // JSON begins with a bracket, so UTF-16 shows without a byte-order mark too.
      return switch (firstTwo(text)) {
        case 0xfeff, 0xfffe -> toUtf8(text, StandardCharsets.UTF_16);
        case '{' << 8 -> toUtf8(text, StandardCharsets.UTF_16LE);
        case '{' -> toUtf8(text, StandardCharsets.UTF_16BE);
        default -> text;
      };
    } catch (EOFException e) {
      compressedCut = true;
      return InputStream.nullInputStream();
    } catch (ZipException e) {
      throw damaged(e);
    }
  }

  /**
   * Treats truncated compressed data as the end of the stream. An exception would discard the
   * buffered data, which is the whole of a small file.
   */
  private final class Unpacked extends FilterInputStream {
    Unpacked(InputStream in) {
      super(in);
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
      try {
        return compressedCut ? -1 : super.read(into, offset, length);
      } catch (EOFException e) {
        compressedCut = true;
        return -1;
      }
    }
  }

  private static int firstTwo(BufferedInputStream in) throws IOException {
    in.mark(2);
    int two = in.read() << 8 | in.read();
    in.reset();
    return two;
  }

  private static InputStream toUtf8(InputStream in, Charset charset) throws IOException {
    String text = new String(in.readAllBytes(), charset);
    return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
  }

  private TraceFormatException damaged(ZipException e) {
    return error(1, "the compressed data is damaged here: " + e.getMessage());
  }

  private TraceFormatException error(int column, String problem) {
    return new TraceFormatException(file, Math.max(1, number), column, problem);
  }

  /** The next line that isn't blank; null at the end. */
  @Nullable TextLine next() throws IOException {
    while (from < to || fill()) {
      if (afterReturn && buffer[from] == '\n') {
        // CR LF is one line end.
        afterReturn = false;
        from++;
        continue;
      }
      number++;
      String text = line();
      if (!text.isBlank()) {
        return new TextLine(file, number, text);
      }
    }
    return null;
  }

  int number() {
    return number;
  }

  /** True if compressed data ended before its end mark. */
  boolean isCompressedCut() {
    return compressedCut;
  }

  private String line() throws IOException {
    bytes.reset();
    do {
      int end = from;
      while (end < to && buffer[end] != '\n' && buffer[end] != '\r') {
        end++;
      }
      bytes.write(buffer, from, end - from);
      from = end + 1;
      afterReturn = end < to && buffer[end] == '\r';
      if (end < to) {
        return text();
      } else if (bytes.size() > LONGEST) {
        throw error(1, "the line is longer than 64 MB: this is no file of JSON Lines");
      }
    } while (fill());
    return text();
  }

  private boolean fill() throws IOException {
    if (ended) {
      return false;
    }
    from = 0;
    to = 0;
    try {
      to = in.read(buffer);
    } catch (ZipException e) {
      throw damaged(e);
    }
    ended = to <= 0;
    return !ended;
  }

  private String text() throws TraceFormatException {
    String text = bytes.toString(StandardCharsets.UTF_8);
    if (text.indexOf('\ufffd') >= 0) {
      requireUtf8();
    }
    return number == 1 && text.startsWith("\ufeff") ? text.substring(1) : text;
  }

  private void requireUtf8() throws TraceFormatException {
    ByteBuffer read = ByteBuffer.wrap(bytes.toByteArray());
    CharBuffer text = CharBuffer.allocate(read.remaining());
    // A character that the end of the file cuts in two isn't an encoding error.
    if (StandardCharsets.UTF_8.newDecoder().decode(read, text, !ended).isError()) {
      String found = Integer.toHexString(read.get() & 0xff);
      throw error(
          text.position() + 1,
          "expected UTF-8, found the byte 0x" + found + "; save the file as UTF-8");
    }
  }
}
