package paxoslab.visualizer.playback.file;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import java.util.function.LongConsumer;
import paxoslab.trace.Header;
import paxoslab.trace.StoredIds;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceCollector;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceFormatException;
import paxoslab.trace.TraceReader;
import paxoslab.trace.TraceSink;

/**
 * A trace as far as its file can be read.
 *
 * @param problems what is wrong with the file, one line each naming file, line and reason; empty if
 *     it is whole
 * @param storedIds the ids that the events have in the file, and in the notes beside it
 */
public record TraceFile(Trace trace, List<String> problems, StoredIds storedIds) {
  /** A listener is told of every so many events. */
  private static final int STEP = 8_192;

  /**
   * Reads a trace; a file that is broken further down is read up to there.
   *
   * @throws IOException with one line naming file and reason, if not even the header can be read
   */
  public static TraceFile open(Path path) throws IOException {
    return open(path, (events, bytes) -> true);
  }

  /**
   * The same, for a long file that is read while something else goes on.
   *
   * @param listener is told how many events and bytes are read, in the thread that reads; it
   *     answers false to read no more
   * @throws CancellationException if the listener wants no more
   * @throws IOException as {@link #open(Path)}
   */
  public static TraceFile open(Path path, BiPredicate<Integer, Long> listener) throws IOException {
    AtomicLong bytes = new AtomicLong();
    TraceCollector collector =
        new TraceCollector() {
          @Override
          public void event(TraceEvent event) {
            super.event(event);
            if (size() % STEP == 0 && !listener.test(size(), bytes.get())) {
              throw new CancellationException("reading " + path + " was stopped");
            }
          }
        };
    List<String> problems;
    try {
      problems = read(path, collector, bytes::set);
    } catch (TraceFormatException e) {
      if (!collector.hasHeader()) {
        throw e;
      }
      problems = List.of(e.getMessage() + "; shown is what comes before");
    }
    return new TraceFile(collector.trace(), problems, collector.storedIds());
  }

  /**
   * The header of a trace alone, at once however long it is.
   *
   * @throws IOException as {@link #open(Path)}
   */
  public static Header header(Path path) throws IOException {
    TraceCollector sink =
        new TraceCollector() {
          @Override
          public void header(Header read) {
            super.header(read);
            throw new CancellationException();
          }
        };
    try {
      read(path, sink, bytes -> {});
    } catch (CancellationException e) {
      // That is how it stops.
    }
    return sink.trace().header();
  }

  /** Reads a trace, or the one inside a saved page. */
  private static List<String> read(Path path, TraceSink sink, LongConsumer bytes)
      throws IOException {
    if (!path.toString().matches("(?i).*\\.html?")) {
      return TraceReader.read(path, sink, bytes);
    }
    try (InputStream in = SavedPage.open(path)) {
      return TraceReader.read(path.toString(), in, sink);
    }
  }
}
