package paxoslab.visualizer.view.run;

import java.io.IOException;
import java.nio.file.Path;
import paxoslab.trace.Header;
import paxoslab.visualizer.playback.file.TraceFile;

/** The titles under which the window shows runs. */
public final class RunTitles {
  private RunTitles() {}

  /** The title of a run, with the id of its lesson; without a title that of its scenario. */
  public static String withId(Header header) {
    boolean named = header.scenario().matches("[A-Z]\\d+") || header.title().isBlank();
    return named ? (header.scenario() + " " + header.title()).strip() : header.title();
  }

  /** The same without the id. */
  public static String plain(Header header) {
    return header.title().isBlank() ? header.scenario() : header.title();
  }

  /** The title that the trace gives itself; its name if it can't be read. */
  public static String of(Path trace) {
    try {
      return plain(TraceFile.header(trace));
    } catch (IOException e) {
      return trace.getFileName().toString();
    }
  }
}
