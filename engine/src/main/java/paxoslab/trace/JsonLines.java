package paxoslab.trace;

import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.gson.stream.MalformedJsonException;
import java.io.Closeable;
import java.io.EOFException;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * Reads a file in the JSON Lines format, such as a trace, in which each line is one JSON object.
 * Errors name the file, line and column, and distinguish a truncated file from a malformed one. The
 * file is opened only once, so it may be a pipe. This class is not thread-safe.
 *
 * <pre>{@code
 * try (JsonLines lines = JsonLines.open(file)) {
 *   while (lines.next()) {
 *     sum += lines.line().longValue("count");
 *   }
 * }
 * }</pre>
 */
public final class JsonLines implements Closeable {
  private static final int MAX_NESTING = 1000;

  private final String file;
  private final InputStream in;
  private final TextLineReader lines;

  /** The current line, or an empty object before the first one is read. */
  private JsonValue line;

  /**
   * True if {@link #format} has read ahead, so that {@link #next} must stay on the current line
   * once.
   */
  private boolean hasReadAhead;

  private boolean isTruncated;

  JsonLines(String file, InputStream in) throws IOException {
    this.file = file;
    this.in = in;
    lines = new TextLineReader(file, in);
    line = JsonValue.emptyObject(new TextLine(file, 1, ""));
  }

  public static JsonLines open(Path file) throws IOException {
    return open(file, bytes -> {});
  }

  /** Opens a file, and periodically reports how many bytes of the file have been read. */
  static JsonLines open(Path file, LongConsumer progressListener) throws IOException {
    if (Files.isDirectory(file)) {
      throw new IOException(file + " is a directory; name a file in it");
    }
    if (!Files.exists(file)) {
      throw new FileNotFoundException("no such file: " + file);
    }
    // Files.newInputStream won't do, because its stream queries the position, which a pipe lacks.
    InputStream in = new CountingStream(new FileInputStream(file.toFile()), progressListener);
    try {
      return new JsonLines(file.toString(), in);
    } catch (IOException e) {
      in.close();
      throw e;
    }
  }

  /** Reports the total number of bytes after each read. */
  private static final class CountingStream extends FilterInputStream {
    private final LongConsumer progressListener;
    private long totalBytes;

    CountingStream(InputStream in, LongConsumer progressListener) {
      super(in);
      this.progressListener = progressListener;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
      int count = super.read(bytes, offset, length);
      totalBytes += Math.max(0, count);
      progressListener.accept(totalBytes);
      return count;
    }
  }

  /**
   * Returns the string field {@code format} of the first line, if it has one. Call this before
   * {@link #next}, which then still begins with the first line.
   */
  public Optional<String> format() throws IOException {
    readFirstLine();
    hasReadAhead = true;
    return line.isString("format") ? Optional.of(line.string("format")) : Optional.empty();
  }

  /** Reads the first line, and throws if the file is empty. */
  JsonValue readFirstLine() throws IOException {
    if (!next()) {
      throw new TraceFormatException(
          file, Math.max(1, lines.lineNumber()), /* column= */ 1, "the file is empty");
    }
    return line;
  }

  /**
   * Advances to the next line that isn't blank, and returns false at the end of the file.
   *
   * @throws TraceFormatException if the line is not a complete object, or the file is truncated
   */
  public boolean next() throws IOException {
    if (hasReadAhead) {
      hasReadAhead = false;
      return true;
    }
    TextLine text = lines.next();
    if (text != null) {
      line = parse(text);
    } else if (lines.isGzipTruncated()) {
      isTruncated = true;
      throw new TraceFormatException(
          file,
          lines.lineNumber() + 1,
          /* column= */ 1,
          "the file is cut short: its compressed data ends too soon");
    }
    return text != null;
  }

  private JsonValue parse(TextLine text) throws IOException {
    try {
      return parse(text, new StringReader(text.text()));
    } catch (MalformedJsonException | EOFException e) {
      throw locateSyntaxError(text);
    }
  }

  private static JsonValue parse(TextLine text, Reader characters) throws IOException {
    JsonReader json = new JsonReader(characters);
    json.setNestingLimit(MAX_NESTING);
    JsonValue value = JsonValue.readLine(text, json);
    // peek() throws if more text follows the value.
    boolean isFullyParsed = json.peek() == JsonToken.END_DOCUMENT;
    if (isFullyParsed && value.type() == JsonToken.BEGIN_OBJECT) {
      return value;
    }
    throw text.error(
        text.column(0), "expected an object, found " + JsonValue.describeType(value.type()));
  }

  /** Parses a line again, one character at a time, to find the column of the error. */
  private TraceFormatException locateSyntaxError(TextLine text) throws IOException {
    SingleCharacterReader characters = new SingleCharacterReader(text.text());
    Optional<String> detail = Optional.empty();
    try {
      parse(text, characters);
    } catch (MalformedJsonException | EOFException e) {
      detail = detailForUser(String.valueOf(e.getMessage()));
    }
    if (characters.reachedEnd) {
      isTruncated = nextReadFindsEnd();
      return text.error(
          text.text().length() + 1,
          (isTruncated ? "the file is cut short: " : "") + "the line ends before its object does");
    }
    int column = characters.charactersRead;
    String problem = "expected JSON, found " + describe(text.text().charAt(column - 1));
    return text.error(column, detail.isPresent() ? problem + " (" + detail.get() + ')' : problem);
  }

  private static String describe(char c) {
    boolean isVisibleAscii = c > ' ' && c <= '~';
    return isVisibleAscii ? "'" + c + "'" : String.format("U+%04x", (int) c);
  }

  /**
   * Returns Gson's message up to the location at its end; empty if it has no location, or only
   * advises programmers to use another setting.
   */
  private static Optional<String> detailForUser(String message) {
    int end = message.indexOf(" at line ");
    return end < 0 || message.startsWith("Use ")
        ? Optional.empty()
        : Optional.of(message.substring(0, end));
  }

  /** Consumes the next line, and returns true if there is none. */
  private boolean nextReadFindsEnd() throws IOException {
    try {
      return lines.next() == null;
    } catch (TraceFormatException e) {
      // Another line follows, although it can't be read.
      return false;
    }
  }

  /**
   * Supplies one character per read. The parser then can't buffer ahead, so the number of
   * characters read shows where it failed.
   */
  private static final class SingleCharacterReader extends StringReader {
    private int charactersRead;
    private boolean reachedEnd;

    SingleCharacterReader(String text) {
      super(text);
    }

    @Override
    public int read(char[] buffer, int offset, int length) throws IOException {
      int count = super.read(buffer, offset, 1);
      reachedEnd |= count < 0;
      charactersRead += Math.max(0, count);
      return count;
    }
  }

  String file() {
    return file;
  }

  /** The line to which {@link #next} has advanced. */
  public JsonValue line() {
    return line;
  }

  /**
   * True if {@link #next} failed because the file is truncated; all earlier lines were complete.
   */
  boolean isTruncated() {
    return isTruncated;
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
