package paxoslab.visualizer.image;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.IntConsumer;
import javax.imageio.ImageIO;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.TraceEvent;
import paxoslab.util.files.WholeFile;
import paxoslab.visualizer.cluster.ClusterDrawing;
import paxoslab.visualizer.cluster.PlaybackMoment;
import paxoslab.visualizer.cluster.RunAnimation;
import paxoslab.visualizer.cluster.ViolationText;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.visualizer.steps.Steps;

/**
 * Exports the cluster view of a run, which shows the nodes in a ring with messages moving between
 * them, as an image or an animation. It needs no display.
 */
public record ClusterExporter(
    Timeline run, @Nullable ViolationText violation, SnapshotOptions options) {
  public static final Set<ExportKind> KINDS =
      Set.of(ExportKind.PNG, ExportKind.SVG, ExportKind.GIF);

  private static final int FRAME_MILLIS = 80;
  private static final int LAST_FRAME_MILLIS = 2_500;
  private static final int MAX_SECONDS = 90;

  /**
   * Atomically writes a file of one of the {@link #KINDS}.
   *
   * @param percent receives an animation's progress
   * @throws IllegalArgumentException if the options select no events, or too many
   */
  public void write(ExportKind kind, Path file, IntConsumer percent) throws IOException {
    PlaybackMoment still =
        RunAnimation.of(run).atEvent(eventOrDefault(options.at(), run.violationOrLastIndex()));
    switch (kind) {
      case PNG -> WholeFile.write(file, out -> ImageIO.write(frame(still, 0).paint(), "png", out));
      case SVG ->
          WholeFile.write(file, SvgPainter.paint(draw(still, SvgPainter.measure()), run.title()));
      case GIF -> WholeFile.write(file, out -> GifWriter.write(frames(), out, percent));
      default -> throw new IllegalArgumentException("the cluster view can't be written as " + kind);
    }
  }

  private int eventOrDefault(int eventId, int defaultEvent) {
    return eventId == TraceEvent.NONE ? defaultEvent : run.nearestEvent(eventId);
  }

  private List<GifWriter.Frame> frames() {
    RunAnimation motion = RunAnimation.of(run);
    int last = eventOrDefault(options.range().until(), run.violationOrLastIndex());
    double startSecond = motion.secondsAt(eventOrDefault(options.range().from(), 0));
    double secondsAtNormalSpeed = motion.secondsAt(last) - startSecond;
    double seconds = secondsAtNormalSpeed * options.frameMillis() / SnapshotOptions.FRAME_MILLIS;
    if (seconds > MAX_SECONDS) {
      throw new IllegalArgumentException(
          "the animation would last %.0f s; choose at most %d s with --from and --until"
              .formatted(seconds, MAX_SECONDS));
    }
    int count = (int) (seconds * 1_000 / FRAME_MILLIS);
    List<GifWriter.Frame> frames = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      frames.add(
          frame(motion.atSecond(startSecond + secondsAtNormalSpeed * i / count), FRAME_MILLIS));
    }
    frames.add(frame(motion.atEvent(last), LAST_FRAME_MILLIS));
    return frames;
  }

  private GifWriter.Frame frame(PlaybackMoment moment, int millis) {
    return new GifWriter.Frame(() -> draw(moment, ImagePainter.measure()), millis);
  }

  private Drawing draw(PlaybackMoment moment, TextMeasure measure) {
    DrawingOptions frame =
        new DrawingOptions(options.width(), options.height(), options.theme(), 1);
    ClusterDrawing drawing = new ClusterDrawing(run, moment, frame, measure);
    LectureStops stops = LectureStops.of(run);
    Integer noted = stops.notes().floorKey(moment.index());
    if (noted != null) {
      // A lecturer's note is the caption until the next one.
      Steps slides = Steps.of(run, stops, RunSources.NONE);
      drawing.showStep(slides.get(slides.firstStepFrom(noted + 1) - 1));
    }
    stops
        .annotationAt(moment.index())
        .ifPresent(place -> {
          Steps talk = Steps.talk(run, stops, RunSources.NONE);
          drawing.showStep(talk.get(talk.slideOf(place).orElseThrow()));
        });
    return drawing.draw(ClusterDrawing.Overlay.of(violation));
  }
}
