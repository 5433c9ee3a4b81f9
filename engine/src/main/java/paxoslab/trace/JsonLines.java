package paxoslab.trace;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.TypeAdapter;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.MalformedJsonException;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.LineNumberReader;
import java.io.PushbackInputStream;
import java.io.StringReader;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.apache.commons.io.input.ProxyInputStream;
import org.apache.commons.io.input.ProxyReader;
import org.jspecify.annotations.Nullable;

/**
 * Reads a file in the JSON Lines format, such as a trace, in which each line is one JSON object.
 * Errors name the file and line, and distinguish a truncated file from a malformed one. The file is
 * opened only once, so it may be a pipe. This class is not thread-safe.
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
  /**
   * The limit on a line's bytes, so that a file without line ends can't fill the memory. It leaves
   * ample room for ten values of 1 MB.
   */
  static final int MAX_LINE_BYTES = 64 << 20;

  /** The readers' buffers hold less than this beyond the current line. */
  private static final int MAX_READ_AHEAD_BYTES = 1 << 16;

  private static final int MAX_NESTING = 1000;
  private static final int MARK_BYTES = 3;

  /** Replaces undecodable bytes. JSON never contains it, whereas it may contain U+FFFD. */
  private static final String UNDECODABLE = "\0";

  /**
   * Keeps a reader's default strictness. JsonParser would be lenient, or else so strict that it
   * rejects a lone surrogate, which a trace may hold.
   */
  private static final TypeAdapter<JsonElement> PARSER = new Gson().getAdapter(JsonElement.class);

  private final String file;
  private final LineNumberReader lines;

  /** The current line, or an empty object before the first one is read. */
  private JsonValue line;

  private long bytesOfLine;

  /**
   * True if {@link #format} has read ahead, so that {@link #next} must stay on the current line
   * once.
   */
  private boolean hasReadAhead;

  private boolean isTruncated;
  private boolean isGzipTruncated;

  JsonLines(String file, InputStream in) throws IOException {
    this.file = file;
    line = new JsonValue(file, /* line= */ 1, /* name= */ "", new JsonObject());
    try {
      // Commons IO's BOMInputStream would load forty classes at each start.
      PushbackInputStream bytes =
          new PushbackInputStream(new LineBytes(decompress(in)), MARK_BYTES);
      String mark = peek(bytes);
      bytes.skipNBytes(mark.equals("efbbbf") ? MARK_BYTES : 0);
      Charset charset =
          mark.matches("(fffe|feff).*") ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
      CharsetDecoder decoder =
          charset.newDecoder().onMalformedInput(CodingErrorAction.REPLACE).replaceWith(UNDECODABLE);
      lines = new LineNumberReader(new InputStreamReader(bytes, decoder));
    } catch (EOFException _) {
      throw gzipTruncated(1);
    } catch (ZipException e) {
      throw gzipDamaged(1, e);
    }
  }

  private static InputStream decompress(InputStream file) throws IOException {
    PushbackInputStream in = new PushbackInputStream(new BufferedInputStream(file), MARK_BYTES);
    return peek(in).startsWith("1f8b") ? new GZIPInputStream(in) : in;
  }

  /** The first bytes in hexadecimal, which may be gzip's signature or a byte order mark. */
  private static String peek(PushbackInputStream in) throws IOException {
    byte[] start = in.readNBytes(MARK_BYTES);
    in.unread(start);
    return HexFormat.of().formatHex(start);
  }

  /** Limits the length of a line, and ends where truncated compressed data ends. */
  private final class LineBytes extends ProxyInputStream {
    LineBytes(InputStream in) {
      super(in);
    }

    @Override
    protected void afterRead(int count) throws TraceFormatException {
      bytesOfLine += count;
      if (bytesOfLine > MAX_LINE_BYTES + MAX_READ_AHEAD_BYTES) {
        throw new TraceFormatException(
            file,
            lines.getLineNumber() + 1,
            "the line is longer than 64 MB: this is no file of JSON Lines");
      }
    }

    /** An exception would discard what the readers have buffered, which is all of a small file. */
    @Override
    protected void handleIOException(IOException e) throws IOException {
      if (!(e instanceof EOFException)) {
        throw e;
      }
      isGzipTruncated = true;
    }
  }

  public static JsonLines open(Path file) throws IOException {
    return open(file, _ -> {});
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
    InputStream in =
        new ProxyInputStream(new FileInputStream(file.toFile())) {
          private long totalBytes;

          @Override
          protected void afterRead(int count) {
            totalBytes += Math.max(0, count);
            progressListener.accept(totalBytes);
          }
        };
    try {
      return new JsonLines(file.toString(), in);
    } catch (IOException e) {
      in.close();
      throw e;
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
      throw new TraceFormatException(file, 1, "the file is empty");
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
    String text = nextText();
    if (text != null) {
      int number = lines.getLineNumber();
      line = new JsonValue(file, number, /* name= */ "", parse(text, number)).requireObject();
    } else if (isGzipTruncated) {
      throw gzipTruncated(lines.getLineNumber() + 1);
    }
    return text != null;
  }

  /** The next line that isn't blank; null at the end. */
  private @Nullable String nextText() throws IOException {
    try {
      String text;
      do {
        bytesOfLine = 0;
        text = lines.readLine();
      } while (text != null && text.isBlank());
      return text;
    } catch (ZipException e) {
      throw gzipDamaged(lines.getLineNumber() + 1, e);
    }
  }

  private JsonElement parse(String text, int number) throws IOException {
    // The end of a truncated file may cut a character in two.
    String decoded = text.endsWith(UNDECODABLE) ? text.substring(0, text.length() - 1) : text;
    if (decoded.contains(UNDECODABLE)) {
      throw new TraceFormatException(file, number, "the line is not UTF-8; save the file as UTF-8");
    }
    LineCharacters characters = new LineCharacters(decoded);
    JsonReader json = new JsonReader(characters);
    json.setNestingLimit(MAX_NESTING);
    try {
      JsonElement value = PARSER.read(json);
      var unused = json.peek(); // It throws if more text follows the value.
      return value;
    } catch (MalformedJsonException | EOFException _) {
      if (!characters.reachedEnd) {
        throw new TraceFormatException(
            file,
            number,
            "the JSON is malformed, or nested over %d levels, near column %d"
                .formatted(MAX_NESTING, json.getCharacterOffset() + 1));
      }
      isTruncated = nextText() == null;
      throw new TraceFormatException(
          file,
          number,
          (isTruncated ? "the file is cut short: " : "") + "the line ends before its object does");
    }
  }

  /** Notes whether the parser has asked for more than the line has. */
  private static final class LineCharacters extends ProxyReader {
    private boolean reachedEnd;

    LineCharacters(String text) {
      super(new StringReader(text));
    }

    @Override
    protected void afterRead(int count) {
      reachedEnd = count < 0;
    }
  }

  private TraceFormatException gzipTruncated(int number) {
    isTruncated = true;
    return new TraceFormatException(
        file, number, "the file is cut short: its compressed data ends too soon");
  }

  private TraceFormatException gzipDamaged(int number, ZipException e) {
    return new TraceFormatException(
        file, number, "the compressed data is damaged here: " + e.getMessage());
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
    lines.close();
  }
}
