package paxoslab.visualizer.view.run;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import paxoslab.trace.Header;
import paxoslab.visualizer.playback.file.TraceFile;

/** Formats the titles of runs. */
public final class RunTitles {
  private RunTitles() {}

  /** A run's title with its test's id; without a title, its scenario. */
  public static String withId(Header header) {
    boolean showsScenario = header.scenario().matches("[A-Z]\\d+") || header.title().isBlank();
    return showsScenario ? (header.scenario() + " " + header.title()).strip() : header.title();
  }

  /** A run's title without the id. */
  public static String withoutId(Header header) {
    return header.title().isBlank() ? header.scenario() : header.title();
  }

  /** The title in a trace's header, or the file name if it can't be read. */
  public static String read(Path trace) {
    return header(trace).map(RunTitles::withoutId).orElseGet(() -> trace.getFileName().toString());
  }

  /** A trace's header; empty if it can't be read, which opening the trace reports. */
  public static Optional<Header> header(Path trace) {
    try {
      return Optional.of(TraceFile.header(trace));
    } catch (IOException _) {
      return Optional.empty();
    }
  }
}
