package paxoslab.visualizer.image;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.ShivizLog;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.WholeFile;
import paxoslab.visualizer.drawing.Diagram;
import paxoslab.visualizer.drawing.Drawing;
import paxoslab.visualizer.drawing.DrawingOptions;
import paxoslab.visualizer.drawing.TextMeasure;
import paxoslab.visualizer.image.EventRange.Excerpt;
import paxoslab.visualizer.playback.Code;
import paxoslab.visualizer.playback.Evidence;
import paxoslab.visualizer.playback.Notes;
import paxoslab.visualizer.playback.Stops;
import paxoslab.visualizer.playback.Timeline;

/** Writes a run for eyes or programs that are not the lab's; needs no screen. */
public final class RunExporter {
  /** A page of so many steps takes a browser some tens of megabytes. */
  private static final int MOST_STEPS = 1_000;

  /** Nobody watches many more frames, each of which takes a second. */
  private static final int FEW = 30;

  private static final int MOST_FRAMES = 300;

  /** So much larger are the words of a lecture, in which everything has its place. */
  private static final double FOR_A_CLASS = 1.2;

  /** With less of a picture's height for each lane, large words would belong to two of them. */
  private static final double LANE = 110;

  /** Mermaid refuses longer texts unless it is set up to take them. */
  private static final int MERMAID_TEXT = 50_000;

  private RunExporter() {}

  /**
   * Writes a file, which is either complete or, if writing fails, what it was before.
   *
   * @param code the sources that were played: a page shows the line of each event
   * @param percent is told how much of an animation or a page is done
   * @return which events it shows, if there are too many for all, in a line
   * @throws IOException if the file cannot be written
   * @throws IllegalArgumentException if the run has no events, or the options choose none
   */
  public static Optional<String> write(
      Trace trace,
      Code code,
      ExportKind kind,
      Path file,
      SnapshotOptions options,
      IntConsumer percent)
      throws IOException {
    if (trace.events().isEmpty()) {
      throw new IllegalArgumentException("the trace holds no events; there is nothing to show");
    }
    Timeline timeline = new Timeline(trace, options.notes());
    switch (kind) {
      case PNG -> WholeFile.write(file, out -> ImageIO.write(image(trace, options), "png", out));
      case SVG -> WholeFile.write(file, svg(trace, options));
      case GIF -> {
        Excerpt shown = options.range().excerpt(timeline, MOST_FRAMES, options.at(), "a GIF");
        WholeFile.write(file, out -> frames(timeline, shown.indexes(), options, out, percent));
        return shown.leftOut();
      }
      case HTML -> {
        return html(timeline, code, file, options, percent);
      }
      case MMD -> {
        return mermaid(timeline, file, options);
      }
      case SHIVIZ -> {
        StringBuilder log = new StringBuilder();
        ShivizLog.write(trace, log);
        WholeFile.write(file, log.toString());
      }
    }
    return Optional.empty();
  }

  /**
   * Writes one page that tells how the run broke a rule.
   *
   * @param notes those on the run; null for none
   * @param code the sources that were played; the staff's are left out
   * @param trace the run's file, as a command names it; null if it is in none
   * @throws IOException if the file cannot be written
   * @throws IllegalArgumentException if the run breaks no rule
   */
  public static void story(
      Trace run, @Nullable Notes notes, Code code, @Nullable String trace, Path file)
      throws IOException {
    WholeFile.write(file, StoryPage.text(new Timeline(run, notes), code, trace));
  }

  public static BufferedImage image(Trace trace, SnapshotOptions options) {
    return ImagePainter.paint(drawing(trace, options, ImagePainter.measure()));
  }

  static String svg(Trace trace, SnapshotOptions options) {
    Header header = trace.header();
    String title = (header.scenario() + " " + header.title()).strip();
    return SvgPainter.paint(drawing(trace, options, SvgPainter.measure()), title);
  }

  /**
   * The steps that changed something, or if they are many and lead to a broken rule, those that
   * prove it; the last frame is shown three times as long as the others.
   */
  private static void frames(
      Timeline timeline,
      List<Integer> indexes,
      SnapshotOptions options,
      OutputStream out,
      IntConsumer percent)
      throws IOException {
    DrawingOptions size = frame(options);
    Diagram diagram = new Diagram(timeline, ImagePainter.measure());
    // The last picture has all colours.
    int last = indexes.get(indexes.size() - 1);
    List<Integer> steps = steps(timeline, indexes, timeline.selection().all());
    Finding broken = Evidence.main(timeline.trace()).orElse(null);
    if (steps.size() > FEW && broken != null && indexes.contains(timeline.indexOf(broken))) {
      Set<Integer> proof = Evidence.of(timeline).numbers().keySet();
      steps = steps(timeline, indexes, timeline.selection().only(proof));
    }
    BufferedImage begin = ImagePainter.paint(diagram.draw(size, steps.get(0)));
    BufferedImage end = ImagePainter.paint(diagram.draw(size, last));
    try (GifWriter gif = new GifWriter(out, begin, end)) {
      for (int i = 0; i < steps.size(); i++) {
        int shown = i == steps.size() - 1 ? 3 * options.frameMillis() : options.frameMillis();
        gif.frame(ImagePainter.paint(diagram.draw(size, steps.get(i))), shown);
        percent.accept(100 * (i + 1) / steps.size());
      }
    }
  }

  /** The last event of each step that is shown, and the last of all. */
  private static List<Integer> steps(Timeline timeline, List<Integer> indexes, BitSet shown) {
    int last = indexes.get(indexes.size() - 1);
    BitSet ends = new BitSet();
    shown.stream().map(timeline::lastOfStep).forEach(ends::set);
    return indexes.stream().filter(i -> i == last || ends.get(i)).toList();
  }

  /** All events, or as many as Mermaid takes. */
  private static Optional<String> mermaid(Timeline timeline, Path file, SnapshotOptions options)
      throws IOException {
    int most = timeline.size();
    while (true) {
      Excerpt shown = options.range().excerpt(timeline, most, options.at(), "Mermaid");
      String diagram = new MermaidExporter(timeline).text(shown);
      if (diagram.length() <= MERMAID_TEXT || most == 1) {
        WholeFile.write(file, diagram);
        return shown.leftOut();
      }
      int events = shown.end() - shown.first();
      most = Math.max(1, (int) ((long) events * MERMAID_TEXT / diagram.length() * 95 / 100));
    }
  }

  private static Optional<String> html(
      Timeline timeline, Code code, Path file, SnapshotOptions options, IntConsumer percent)
      throws IOException {
    Excerpt shown = options.range().excerpt(timeline, MOST_STEPS, options.at(), "a page");
    // It opens where a lecture begins, or else where a rule breaks.
    int first =
        Stream.concat(
                Stops.of(timeline).notes().keySet().stream(),
                Evidence.main(timeline.trace()).map(timeline::indexOf).stream())
            .filter(index -> index >= shown.first() && index < shown.end())
            .findFirst()
            .orElse(shown.focus());
    int at = options.at() == TraceEvent.NONE ? timeline.event(first).id() : options.at();
    HtmlExporter page = new HtmlExporter(timeline, code, shown, options);
    WholeFile.write(file, page.page(at, options.theme(), percent));
    return shown.leftOut();
  }

  private static Drawing drawing(Trace trace, SnapshotOptions options, TextMeasure measure) {
    Timeline timeline = new Timeline(trace, options.notes());
    Diagram diagram = new Diagram(timeline, measure);
    Stops stops = Stops.of(timeline);
    boolean asked = options.at() != TraceEvent.NONE;
    int stop =
        asked || stops.notes().isEmpty() ? timeline.indexOf(options.at()) : stops.notes().lastKey();
    if (stops.notes().containsKey(stop)) {
      DrawingOptions size = frame(options);
      double high = size.height() / size.scale() / timeline.laneNames().size();
      boolean crowded = timeline.parts().isEmpty() && high < LANE;
      return diagram.drawStop(crowded ? size : size.scaled(FOR_A_CLASS), stops, stop, asked);
    }
    int usual =
        Evidence.main(trace).map(timeline::indexOf).orElse(Math.max(0, timeline.size() - 1));
    return diagram.draw(frame(options), asked ? timeline.indexAtOrBefore(options.at()) : usual);
  }

  private static DrawingOptions frame(SnapshotOptions options) {
    return DrawingOptions.of(options.width(), options.height(), options.theme());
  }
}
