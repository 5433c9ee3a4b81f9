package paxoslab.trace;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.io.function.Uncheck;
import paxoslab.util.files.WholeFile;

/** Writes trace files. A file appears under its name only when it is complete. */
public final class TraceWriter implements TraceSink {
  /** The size limit of a trace. The reference solutions stay far below it. */
  public static final long MOST_BYTES = 500_000_000;

  /** A compressed file holds at most this multiple of its limit, which bounds the time for gzip. */
  private static final int MOST_COMPRESSION = 50;

  /** Nearly all traces are shorter, and measuring one takes as long as writing it. */
  private static final long UNMEASURED_BYTES = 20_000_000;

  /** Each event has at least its type, id and time. */
  private static final long MIN_EVENT_BYTES = 25;

  private static final int BUFFER_CHARS = 1 << 16;

  private final Writer out;
  private final LineEncoder encoder = LineEncoder.full();

  private TraceWriter(Writer out) {
    this.out = out;
  }

  /**
   * Writes a trace, abbreviated if it exceeds {@link #MOST_BYTES}; replaces an earlier file.
   *
   * @param file compressed with gzip if its name ends in {@code .gz}
   * @throws IOException naming the file and the reason
   */
  public static void write(Path file, Trace trace) throws IOException {
    if (!writeWithin(file, trace, MOST_BYTES)) {
      throw new IOException(
          "cannot write trace %s: it exceeds %d MB even without its events; replay the run by its seed"
              .formatted(file, MOST_BYTES / 1_000_000));
    }
  }

  /**
   * The same with a lower limit. No more than the limit is ever written.
   *
   * @param mostBytes the limit on the file's size, after compression
   * @return false, with nothing written, if even the abbreviated trace is too large
   */
  public static boolean writeWithin(Path file, Trace trace, long mostBytes) throws IOException {
    long limit = Math.min(mostBytes, MOST_BYTES);
    boolean isTried = !isCompressed(file) && mayFit(trace, UNMEASURED_BYTES);
    if (isTried && writeIfShort(file, trace, Math.min(limit, UNMEASURED_BYTES))) {
      return true;
    }
    boolean isTooLong = isTried && limit <= UNMEASURED_BYTES;
    Optional<Trace> stored =
        TruncatedTrace.shortenToFit(
            trace, limit, it -> !(isTooLong && it == trace) && fits(file, it, limit));
    if (stored.isPresent()) {
      write(file, sink -> sink.accept(stored.get()));
    }
    return stored.isPresent();
  }

  private static boolean writeIfShort(Path file, Trace trace, long limit) throws IOException {
    try {
      write(file, sink -> sink.accept(trace), bytes -> new SizeCheck(bytes, limit, true));
      return true;
    } catch (IOException e) {
      if (e.getCause() instanceof TooLargeException) {
        return false;
      }
      throw e;
    }
  }

  private static boolean fits(Path file, Trace trace, long limit) {
    if (!isCompressed(file)) {
      return fits(trace, false, limit);
    }
    return fits(trace, false, Math.min(MOST_BYTES, MOST_COMPRESSION * limit))
        && fits(trace, true, limit);
  }

  /** False if the number of events alone shows that their text is too long. */
  private static boolean mayFit(Trace trace, long limit) {
    return trace.events().size() * MIN_EVENT_BYTES <= limit;
  }

  private static boolean fits(Trace trace, boolean compressed, long limit) {
    if (!compressed && !mayFit(trace, limit)) {
      return false;
    }
    OutputStream check = new SizeCheck(OutputStream.nullOutputStream(), limit, !compressed);
    try (Writer out = writer(check, compressed)) {
      new TraceWriter(out).accept(trace);
    } catch (IOException | UncheckedIOException tooLarge) {
      return false; // Only the size check can fail here.
    }
    return true;
  }

  private static final class TooLargeException extends IOException {
    private static final long serialVersionUID = 1L;
  }

  /** Passes bytes on, and fails as soon as there are too many, or too many for a reader's line. */
  private static final class SizeCheck extends OutputStream {
    private final OutputStream out;
    private final boolean isText;
    private long left;
    private int line;

    SizeCheck(OutputStream out, long limit, boolean isText) {
      this.out = out;
      this.left = limit;
      this.isText = isText;
    }

    @Override
    public void write(int one) throws IOException {
      write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      int lineEnd = offset + length;
      while (isText && lineEnd > offset && bytes[lineEnd - 1] != '\n') {
        lineEnd--;
      }
      left -= length;
      if (left < 0 || line + length > JsonLines.MAX_LINE_BYTES) {
        throw new TooLargeException();
      }
      line = lineEnd > offset ? offset + length - lineEnd : line + length;
      out.write(bytes, offset, length);
    }
  }

  private static boolean isCompressed(Path file) {
    return file.toString().endsWith(".gz");
  }

  /** Writes line by line, so that a generated run needs little memory. No size limit applies. */
  public static void write(Path file, Consumer<TraceSink> run) throws IOException {
    write(file, run, UnaryOperator.identity());
  }

  private static void write(Path file, Consumer<TraceSink> run, UnaryOperator<OutputStream> check)
      throws IOException {
    try {
      WholeFile.write(
          file,
          bytes -> {
            try (Writer out = writer(check.apply(bytes), isCompressed(file))) {
              run.accept(new TraceWriter(out));
            }
          });
    } catch (UncheckedIOException e) {
      throw failure(file, Objects.requireNonNull(e.getCause()));
    } catch (IOException e) {
      throw failure(file, e);
    }
  }

  private static Writer writer(OutputStream bytes, boolean compressed) throws IOException {
    OutputStream stream = compressed ? new GZIPOutputStream(bytes, BUFFER_CHARS) : bytes;
    return new BufferedWriter(new OutputStreamWriter(stream, StandardCharsets.UTF_8), BUFFER_CHARS);
  }

  private static IOException failure(Path file, IOException cause) {
    boolean named = cause instanceof FileSystemException;
    String kind = named ? cause.getClass().getSimpleName().replace("Exception", "") + ": " : "";
    return new IOException("cannot write trace " + file + ": " + kind + cause.getMessage(), cause);
  }

  @Override
  public void header(Header header) {
    line(encoder.header(header));
  }

  @Override
  public void choice(Choice choice) {
    line(encoder.choice(choice));
  }

  @Override
  public void event(TraceEvent event) {
    // Only the comparable form leaves events out, and a file is never in that form.
    line(Objects.requireNonNull(encoder.event(event)));
  }

  @Override
  public void finding(Finding finding) {
    line(encoder.finding(finding));
  }

  private void line(StringBuilder line) {
    Uncheck.run(() -> out.append(line.append('\n')));
  }

  /** An event's line in a trace file. */
  public static String line(TraceEvent event) {
    return String.valueOf(LineEncoder.full().event(event));
  }
}
