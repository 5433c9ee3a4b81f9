package paxoslab.guard;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.UnsupportedEncodingException;
import java.io.Writer;
import java.nio.charset.Charset;
import java.util.Locale;

/**
 * Replaces the JDK's streams that read the default charset or line separator. They are subclasses,
 * because the JDK calls their methods too, as in {@code "" + bytes} or {@code
 * printStackTrace(out)}.
 */
public final class PortableStreams {
  private PortableStreams() {}

  /** Decodes its content as UTF-8. */
  public static class Bytes extends ByteArrayOutputStream {
    public Bytes() {}

    public Bytes(int size) {
      super(size);
    }

    @Override
    public synchronized String toString() {
      return toString(UTF_8);
    }
  }

  /** Ends lines with a line feed. */
  public static class Buffered extends BufferedWriter {
    public Buffered(Writer out) {
      super(out);
    }

    public Buffered(Writer out, int size) {
      super(out, size);
    }

    @Override
    public void newLine() throws IOException {
      write('\n');
    }
  }

  /** Writes UTF-8, and ends lines with a line feed. */
  public static class TextPrinter extends PrintWriter {
    private final boolean flushesLines;

    public TextPrinter(Writer out) {
      this(out, false);
    }

    public TextPrinter(Writer out, boolean autoFlush) {
      super(out, autoFlush);
      flushesLines = autoFlush;
    }

    public TextPrinter(OutputStream out) {
      this(out, false);
    }

    public TextPrinter(OutputStream out, boolean autoFlush) {
      this(out, autoFlush, UTF_8);
    }

    public TextPrinter(OutputStream out, boolean autoFlush, Charset charset) {
      super(out, autoFlush, charset);
      flushesLines = autoFlush;
    }

    @Override
    public void println() {
      write('\n');
      if (flushesLines) {
        flush();
      }
    }

    @Override
    public PrintWriter format(String format, Object... args) {
      return super.format(PortableText.withLineFeeds(format), args);
    }

    @Override
    public PrintWriter format(Locale locale, String format, Object... args) {
      return super.format(locale, PortableText.withLineFeeds(format), args);
    }
  }

  /** The same for a PrintStream, whose other println methods don't call {@code println()}. */
  public static class BytePrinter extends PrintStream {
    public BytePrinter(OutputStream out) {
      this(out, false);
    }

    public BytePrinter(OutputStream out, boolean autoFlush) {
      super(out, autoFlush, UTF_8);
    }

    public BytePrinter(OutputStream out, boolean autoFlush, Charset charset) {
      super(out, autoFlush, charset);
    }

    public BytePrinter(OutputStream out, boolean autoFlush, String charset)
        throws UnsupportedEncodingException {
      super(out, autoFlush, charset);
    }

    @Override
    public void println() {
      print('\n');
    }

    @Override
    public void println(boolean value) {
      print(value);
      println();
    }

    @Override
    public void println(char value) {
      print(value);
      println();
    }

    @Override
    public void println(int value) {
      print(value);
      println();
    }

    @Override
    public void println(long value) {
      print(value);
      println();
    }

    @Override
    public void println(float value) {
      print(value);
      println();
    }

    @Override
    public void println(double value) {
      print(value);
      println();
    }

    @Override
    public void println(char[] value) {
      print(value);
      println();
    }

    @Override
    public void println(String value) {
      print(value);
      println();
    }

    @Override
    public void println(Object value) {
      print(value);
      println();
    }

    @Override
    public PrintStream format(String format, Object... args) {
      return super.format(PortableText.withLineFeeds(format), args);
    }

    @Override
    public PrintStream format(Locale locale, String format, Object... args) {
      return super.format(locale, PortableText.withLineFeeds(format), args);
    }
  }
}
