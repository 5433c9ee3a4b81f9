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
final class TextLineReader {
  /**
   * The limit on a line's bytes, so that a file without line ends can't fill the memory. It leaves
   * ample room for ten values of 1 MB.
   */
  static final int MAX_LINE_BYTES = 64 << 20;

  private static final int GZIP_MAGIC = 0x1f8b;

  private final String file;
  private final InputStream in;
  private final byte[] buffer = new byte[1 << 16];

  // The buffer's unread bytes are those from position up to limit.
  private int position;
  private int limit;

  private boolean reachedEnd;
  private boolean afterCarriageReturn;
  private boolean isGzipTruncated;
  private final ByteArrayOutputStream lineBytes = new ByteArrayOutputStream();
  private int lineNumber;

  TextLineReader(String file, InputStream raw) throws IOException {
    this.file = file;
    this.in = openAsUtf8(new BufferedInputStream(raw));
  }

  /** Wraps the file's bytes in a stream that decompresses gzip and converts UTF-16, as needed. */
  private InputStream openAsUtf8(BufferedInputStream raw) throws IOException {
    try {
      BufferedInputStream text =
          peekTwoBytes(raw) == GZIP_MAGIC
              ? new BufferedInputStream(
                  new TruncationTolerantStream(new GZIPInputStream(raw, buffer.length)))
              : raw;
      // The text begins with a byte-order mark or a brace, and either reveals UTF-16.
      return switch (peekTwoBytes(text)) {
        case 0xfeff, 0xfffe -> toUtf8(text, StandardCharsets.UTF_16);
        case '{' << 8 -> toUtf8(text, StandardCharsets.UTF_16LE);
        case '{' -> toUtf8(text, StandardCharsets.UTF_16BE);
        default -> text;
      };
    } catch (EOFException e) {
      isGzipTruncated = true;
      return InputStream.nullInputStream();
    } catch (ZipException e) {
      throw damaged(e);
    }
  }

  /**
   * Treats truncated compressed data as the end of the stream. An exception would discard the
   * buffered data, which is the whole of a small file.
   */
  private final class TruncationTolerantStream extends FilterInputStream {
    TruncationTolerantStream(InputStream in) {
      super(in);
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
      try {
        return isGzipTruncated ? -1 : super.read(into, offset, length);
      } catch (EOFException e) {
        isGzipTruncated = true;
        return -1;
      }
    }
  }

  private static int peekTwoBytes(BufferedInputStream in) throws IOException {
    in.mark(2);
    int twoBytes = in.read() << 8 | in.read();
    in.reset();
    return twoBytes;
  }

  private static InputStream toUtf8(InputStream in, Charset charset) throws IOException {
    String text = new String(in.readAllBytes(), charset);
    return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
  }

  private TraceFormatException damaged(ZipException e) {
    return error(1, "the compressed data is damaged here: " + e.getMessage());
  }

  private TraceFormatException error(int column, String problem) {
    return new TraceFormatException(file, Math.max(1, lineNumber), column, problem);
  }

  /** The next line that isn't blank; null at the end. */
  @Nullable TextLine next() throws IOException {
    while (position < limit || fillBuffer()) {
      if (afterCarriageReturn && buffer[position] == '\n') {
        // CR LF is one line end.
        afterCarriageReturn = false;
        position++;
        continue;
      }
      lineNumber++;
      String text = readLine();
      if (!text.isBlank()) {
        return new TextLine(file, lineNumber, text);
      }
    }
    return null;
  }

  int lineNumber() {
    return lineNumber;
  }

  /** True if the file is gzipped, and its compressed data ended prematurely. */
  boolean isGzipTruncated() {
    return isGzipTruncated;
  }

  private String readLine() throws IOException {
    lineBytes.reset();
    do {
      int end = position;
      while (end < limit && buffer[end] != '\n' && buffer[end] != '\r') {
        end++;
      }
      lineBytes.write(buffer, position, end - position);
      position = end + 1;
      afterCarriageReturn = end < limit && buffer[end] == '\r';
      if (end < limit) {
        return decodeLine();
      } else if (lineBytes.size() > MAX_LINE_BYTES) {
        throw error(1, "the line is longer than 64 MB: this is no file of JSON Lines");
      }
    } while (fillBuffer());
    return decodeLine();
  }

  /** Reads the next bytes into the buffer, and returns false at the end of the file. */
  private boolean fillBuffer() throws IOException {
    if (reachedEnd) {
      return false;
    }
    position = 0;
    limit = 0;
    try {
      limit = in.read(buffer);
    } catch (ZipException e) {
      throw damaged(e);
    }
    reachedEnd = limit <= 0;
    return !reachedEnd;
  }

  private String decodeLine() throws TraceFormatException {
    String text = lineBytes.toString(StandardCharsets.UTF_8);
    if (text.indexOf('\ufffd') >= 0) {
      requireUtf8();
    }
    return lineNumber == 1 && text.startsWith("\ufeff") ? text.substring(1) : text;
  }

  /**
   * Throws if the line has invalid bytes, rather than a correctly encoded replacement character.
   */
  private void requireUtf8() throws TraceFormatException {
    ByteBuffer encoded = ByteBuffer.wrap(lineBytes.toByteArray());
    CharBuffer text = CharBuffer.allocate(encoded.remaining());
    // A character that the end of the file cuts in two isn't an encoding error.
    if (StandardCharsets.UTF_8.newDecoder().decode(encoded, text, !reachedEnd).isError()) {
      String found = Integer.toHexString(encoded.get() & 0xff);
      throw error(
          text.position() + 1,
          "expected UTF-8, found the byte 0x" + found + "; save the file as UTF-8");
    }
  }
}
