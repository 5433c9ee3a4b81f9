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
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * Reads a file of JSON Lines, such as a trace: one object a line. Errors name the file, line and
 * column. A file is opened once, so it may be a pipe. Not thread-safe.
 *
 * <pre>{@code
 * try (JsonLines lines = JsonLines.open(file)) {
 *   while (lines.next()) {
 *     sum += lines.line().whole("count");
 *   }
 * }
 * }</pre>
 */
public final class JsonLines implements Closeable {
  private static final int DEEPEST = 1000;

  private final String file;
  private final InputStream in;
  private final Lines lines;
  private JsonValue line;
  private boolean again;
  private boolean cut;

  JsonLines(String file, InputStream in) throws IOException {
    this.file = file;
    this.in = in;
    lines = new Lines(file, in);
    line = new JsonValue(new TextLine(file, 1, ""), "", 0, JsonToken.BEGIN_OBJECT, List.of());
  }

  public static JsonLines open(Path file) throws IOException {
    return open(file, bytes -> {});
  }

  /** Opens a file, and periodically reports how many bytes of the file have been read. */
  static JsonLines open(Path file, LongConsumer listener) throws IOException {
    if (Files.isDirectory(file)) {
      throw new IOException(file + " is a directory; name a file in it");
    }
    if (!Files.exists(file)) {
      throw new FileNotFoundException("no such file: " + file);
    }
    // The stream of Files.newInputStream fails on pipes, where it asks for its position.
    InputStream in = new CountingStream(new FileInputStream(file.toFile()), listener);
    try {
      return new JsonLines(file.toString(), in);
    } catch (IOException e) {
      in.close();
      throw e;
    }
  }

  private static final class CountingStream extends FilterInputStream {
    private final LongConsumer listener;
    private long count;

    CountingStream(InputStream in, LongConsumer listener) {
      super(in);
      this.listener = listener;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
      int read = super.read(bytes, offset, length);
      count += Math.max(0, read);
      listener.accept(count);
      return read;
    }
  }

  /**
   * The format that the file names: the string {@code format} of its first line, which {@link
   * #next} then yields again.
   *
   * @return empty if the first line is an object without that string
   */
  public Optional<String> format() throws IOException {
    first();
    again = true;
    return line.isString("format") ? Optional.of(line.string("format")) : Optional.empty();
  }

  /** Goes to the first line, which must be there. */
  JsonValue first() throws IOException {
    if (!next()) {
      throw new TraceFormatException(file, Math.max(1, lines.number()), 1, "the file is empty");
    }
    return line;
  }

  /**
   * Goes to the next line that isn't blank.
   *
   * @throws TraceFormatException if the line is not a complete object, or the file is truncated
   */
  public boolean next() throws IOException {
    if (again) {
      again = false;
      return true;
    }
    TextLine text = lines.next();
    if (text != null) {
      line = parse(text);
    } else if (lines.isCompressedCut()) {
      cut = true;
      throw new TraceFormatException(
          file, lines.number() + 1, 1, "the file is cut short: its compressed data ends too soon");
    }
    return text != null;
  }

  private JsonValue parse(TextLine text) throws IOException {
    try {
      return parse(text, new StringReader(text.text()));
    } catch (MalformedJsonException | EOFException e) {
      throw malformed(text);
    }
  }

  private static JsonValue parse(TextLine text, Reader characters) throws IOException {
    JsonReader json = new JsonReader(characters);
    json.setNestingLimit(DEEPEST);
    JsonValue value = JsonValue.read(text, "", 0, json);
    // If something follows, the parser fails here.
    boolean ended = json.peek() == JsonToken.END_DOCUMENT;
    if (ended && value.type() == JsonToken.BEGIN_OBJECT) {
      return value;
    }
    throw text.error(text.column(0), "expected an object, found " + JsonValue.words(value.type()));
  }

  /** Parses a line again, one character at a time, to find the column of the error. */
  private TraceFormatException malformed(TextLine text) throws IOException {
    OneByOne characters = new OneByOne(text.text());
    String problem = "";
    try {
      parse(text, characters);
    } catch (MalformedJsonException | EOFException e) {
      problem = problem(String.valueOf(e.getMessage()));
    }
    if (characters.ended) {
      cut = isLast();
      return text.error(
          text.text().length() + 1,
          (cut ? "the file is cut short: " : "") + "the line ends before its object does");
    }
    char last = text.text().charAt(characters.count - 1);
    String found =
        last > ' ' && last < 0x7f ? "'" + last + "'" : String.format("U+%04x", (int) last);
    return text.error(characters.count, "expected JSON, found " + found + problem);
  }

  /** The parser's message, without its location and its advice to programmers. */
  private static String problem(String message) {
    int end = message.indexOf(" at line ");
    return end < 0 || message.startsWith("Use ") ? "" : " (" + message.substring(0, end) + ')';
  }

  private boolean isLast() throws IOException {
    try {
      return lines.next() == null;
    } catch (TraceFormatException e) {
      // What follows is damaged too, but it is there.
      return false;
    }
  }

  /** Gives a parser no more characters than it needs. */
  private static final class OneByOne extends StringReader {
    private int count;
    private boolean ended;

    OneByOne(String text) {
      super(text);
    }

    @Override
    public int read(char[] buffer, int offset, int length) throws IOException {
      int read = super.read(buffer, offset, 1);
      ended |= read < 0;
      count += Math.max(0, read);
      return read;
    }
  }

  String file() {
    return file;
  }

  public JsonValue line() {
    return line;
  }

  /**
   * True if {@link #next} failed because the file is truncated; all earlier lines were complete.
   */
  boolean isCutShort() {
    return cut;
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
