package paxoslab.trace;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongConsumer;

/**
 * Reads traces, whole or line by line in constant memory. It names the file and line of the first
 * problem. A file that was cut short is no error: it is read as far as it goes, with a warning.
 * Unknown fields are skipped. If the file's ids have gaps, the events are renumbered ({@link
 * Renumbering}).
 */
public final class TraceReader {
  /** The format that the header of a trace names. */
  public static final String FORMAT = LineEncoder.FORMAT;

  private final TraceSink sink;
  private final Header header;
  private final EventDecoder decoder;
  private final StoredIds ids = new StoredIds();
  private final Renumbering renumbering = new Renumbering(ids);
  private int lastId = TraceEvent.NONE;
  private long lastTime;
  private boolean findings;

  private TraceReader(TraceSink sink, Header header) {
    this.sink = sink;
    this.header = header;
    this.decoder = new EventDecoder(header);
  }

  /**
   * A trace from a file.
   *
   * @param trace as much as the file holds
   * @param warnings what the user should know, one sentence each; empty if the file is whole
   */
  public record Result(Trace trace, List<String> warnings) {
    public Result {
      warnings = List.copyOf(warnings);
    }

    /** True if the file has lost its end, as opposed to being abbreviated by its writer. */
    public boolean isCutShort() {
      return warnings.size() > trace.header().omitted().notice().stream().count();
    }
  }

  /**
   * Reads a whole trace.
   *
   * @throws TraceFormatException if the file is not a trace that this lab can read
   * @throws IOException if there is no such file, or it can't be read
   */
  public static Result read(Path file) throws IOException {
    try (JsonLines lines = JsonLines.open(file)) {
      return read(lines);
    }
  }

  /** Reads only the header, however long the file is. */
  public static Header header(Path file) throws IOException {
    try (JsonLines lines = JsonLines.open(file)) {
      return HeaderDecoder.readHeader(lines.readFirstLine());
    }
  }

  /** Reads a whole trace from a file that was opened, and leaves it open. */
  public static Result read(JsonLines lines) throws IOException {
    TraceCollector collector = new TraceCollector();
    List<String> warnings = readAll(lines, collector);
    return new Result(collector.trace(), warnings);
  }

  /**
   * Reads a trace line by line; memory doesn't grow with the file.
   *
   * @param bytes is told from time to time how many bytes of the file have been read
   * @return the warnings, as in {@link Result}
   * @throws TraceFormatException if the file is not a trace that this lab can read; the lines
   *     before have gone to the sink
   * @throws IOException if there is no such file, or it can't be read
   */
  public static List<String> read(Path file, TraceSink sink, LongConsumer bytes)
      throws IOException {
    try (JsonLines lines = JsonLines.open(file, bytes)) {
      return readAll(lines, sink);
    }
  }

  /**
   * The same from a stream, which stays open.
   *
   * @param name the stream's name in messages
   */
  @SuppressWarnings("resource") // the stream is the caller's
  public static List<String> read(String name, InputStream in, TraceSink sink) throws IOException {
    return readAll(new JsonLines(name, in), sink);
  }

  private static List<String> readAll(JsonLines lines, TraceSink sink) throws IOException {
    Header header = HeaderDecoder.readHeader(lines.readFirstLine());
    sink.header(header);
    TraceReader reader = new TraceReader(sink, header);
    sink.storedIds(reader.ids);
    List<String> warnings = new ArrayList<>();
    header.omitted().notice().ifPresent(notice -> warnings.add(lines.file() + ": " + notice));
    try {
      while (lines.next()) {
        reader.line(lines.line());
      }
    } catch (TraceFormatException e) {
      if (!lines.isTruncated()) {
        throw e;
      }
      int last = reader.lastId;
      String read = last == TraceEvent.NONE ? "no event" : "as far as event " + last;
      warnings.add(e.file() + " is cut short: it ends in line " + e.line() + "; read " + read);
    }
    return warnings;
  }

  private void line(JsonValue line) throws TraceFormatException {
    JsonValue kind = line.get("kind");
    switch (kind.string()) {
      case "choice" -> {
        if (lastId != TraceEvent.NONE || findings) {
          throw kind.error("a choice comes before the first event");
        }
        sink.choice(new Choice(line.string("key"), line.longValue("value")));
      }
      case "finding" -> {
        findings = true;
        Finding finding = FindingDecoder.readFinding(line, header);
        if (ids.hasGaps()) {
          renumbering.rewriteFinding(line);
          finding = FindingDecoder.readFinding(line, header);
        }
        sink.finding(
            line.has("facts")
                ? finding
                : TextOnlyFindings.inferFactsAndSummary(finding, header, run()));
      }
      default -> event(kind, line);
    }
  }

  /** The events so far, if the sink keeps them. */
  private RunIndex run() {
    return new RunIndex(sink instanceof TraceCollector all ? all.events() : List.of());
  }

  private void event(JsonValue kind, JsonValue line) throws TraceFormatException {
    RecordType type = RecordType.EVENTS.get(kind.string());
    if (type == null) {
      Set<String> known = new TreeSet<>(RecordType.EVENTS.keySet());
      known.addAll(List.of("choice", "finding"));
      throw kind.notOneOfError(known);
    } else if (findings) {
      throw kind.error("an event comes before the first finding");
    }
    int id = line.get("id").intValue();
    if (id <= lastId) {
      String bound = lastId == TraceEvent.NONE ? "0 or more" : "an id above " + lastId;
      throw line.error("id", "expected " + bound + ", found " + id);
    }
    long t = line.longValue("t");
    if (t < lastTime) {
      throw line.error("t", "time never falls: expected " + lastTime + " or more, found " + t);
    }
    TraceEvent stored = decoder.readEvent(line, type, id, t);
    lastId = id;
    lastTime = t;
    int position = ids.count();
    if (id == position) {
      ids.add(id);
      sink.event(stored);
    } else if (stored.send() == TraceEvent.NONE || ids.hasEvent(stored.send())) {
      // An event about a message that the file lacks can't be represented, and is left out.
      ids.add(id);
      renumbering.rewriteEvent(line);
      sink.event(decoder.readEvent(line, type, position, t));
    }
  }
}
