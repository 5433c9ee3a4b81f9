package paxoslab.visualizer.playback.file;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.zip.GZIPInputStream;
import paxoslab.os.HeldFiles;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceWriter;

/**
 * Embeds a trace in an exported web page and extracts it, so that the visualizer can open the page.
 */
public final class SavedPage {
  private static final String BEGIN = "<template id=\"trace\">";
  private static final String END = "</template>";

  /** A longer run would make the page too large to be posted. */
  private static final int MAX_EVENTS = 20_000;

  /** Limits the page's size for a run with long values, in compressed bytes. */
  private static final int MAX_BYTES = 2_000_000;

  private SavedPage() {}

  /**
   * The HTML element that embeds a run. Empty for a long run, and for a run whose sources are
   * unavailable or are the reference solution's, because students may receive the page.
   *
   * @param hasStudentSources true if the sources are available and are a student's
   */
  public static String element(Trace run, boolean hasStudentSources) throws IOException {
    boolean mayShare = hasStudentSources || run.header().solution() == null;
    if (run.events().size() > MAX_EVENTS || !mayShare) {
      return "";
    }
    Path file = Files.createTempFile("page", ".jsonl.gz");
    try {
      if (!TraceWriter.writeWithin(file, run, MAX_BYTES)) {
        return "";
      }
      return BEGIN + Base64.getEncoder().encodeToString(Files.readAllBytes(file)) + END + "\n";
    } finally {
      HeldFiles.delete(file);
    }
  }

  /**
   * Opens the trace embedded in a page.
   *
   * @throws IOException if the page has no trace
   */
  static InputStream open(Path page) throws IOException {
    // A browser or an editor may have changed the encoding and the line breaks.
    String text = Files.readString(page, StandardCharsets.ISO_8859_1);
    int begin = text.lastIndexOf(BEGIN);
    int end = text.indexOf(END, Math.max(0, begin));
    if (begin < 0 || end < 0) {
      throw new IOException(
          page + " holds no trace; open the .jsonl file from which the page was written");
    }
    byte[] trace = Base64.getMimeDecoder().decode(text.substring(begin + BEGIN.length(), end));
    return new GZIPInputStream(new ByteArrayInputStream(trace));
  }
}
