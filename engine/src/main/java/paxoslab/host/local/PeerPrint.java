package paxoslab.host.local;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** A peer's {@code System.out} or {@code System.err}: passes its text to the trace. */
final class PeerPrint extends PrintStream {
  private final NodeExecutor node;

  PeerPrint(NodeExecutor node) {
    super(new TraceStream(node), false, StandardCharsets.UTF_8);
    this.node = node;
  }

  /** Avoids encoding a line only to drop it. */
  @Override
  public void println(@Nullable String line) {
    if (!node.output.discardIfPolled()) {
      super.println(line);
    }
  }

  @Override
  public void println(@Nullable Object value) {
    println(String.valueOf(value));
  }

  /** The process's own output. */
  static PrintStream processOutput() {
    return System.out;
  }

  /** Unlike the JDK's version, holds no lock while it formats arguments, whose code may wait. */
  @Override
  public PrintStream format(String format, Object... args) {
    print(String.format(format, args));
    return this;
  }

  @Override
  public PrintStream format(Locale locale, String format, Object... args) {
    print(String.format(locale, format, args));
    return this;
  }

  /** Receives whole characters: a PrintStream encodes each text at once. */
  private static final class TraceStream extends OutputStream {
    private final NodeExecutor node;

    TraceStream(NodeExecutor node) {
      this.node = node;
    }

    @Override
    public void write(int b) {
      write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) {
      // Nobody needs the output of a peer that is being unwound.
      if (!node.isHalted() && !node.muted && !node.output.discardIfPolled()) {
        node.output.print(new String(bytes, from, length, StandardCharsets.UTF_8));
      }
    }
  }
}
