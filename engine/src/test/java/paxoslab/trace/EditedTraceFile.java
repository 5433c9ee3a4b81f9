package paxoslab.trace;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Predicate;

/** Writes trace files from which a user has deleted some lines, so that their ids have gaps. */
public final class EditedTraceFile {
  private EditedTraceFile() {}

  /** Writes a trace with all its violations, but only with the events that are {@code kept}. */
  public static Path write(Path file, Trace trace, Predicate<TraceEvent> kept) throws IOException {
    LineEncoder encoder = LineEncoder.full();
    StringBuilder text = new StringBuilder(encoder.header(trace.header())).append('\n');
    trace.events().stream()
        .filter(kept)
        .forEach(event -> text.append(encoder.event(event)).append('\n'));
    trace.findings().forEach(finding -> text.append(encoder.finding(finding)).append('\n'));
    return Files.writeString(file, text);
  }
}
