package paxoslab.visualizer.image;

import java.awt.image.BufferedImage;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;
import javax.imageio.ImageIO;
import paxoslab.trace.ShivizLog;
import paxoslab.trace.TraceEvent;
import paxoslab.util.files.WholeFile;
import paxoslab.visualizer.chapters.RunChapters;
import paxoslab.visualizer.drawing.Diagram;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.image.EventRange.Excerpt;
import paxoslab.visualizer.overview.RunOverview;
import paxoslab.visualizer.playback.Findings;
import paxoslab.visualizer.playback.GroupLanes;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;
import paxoslab.visualizer.playback.file.NotePlace;
import paxoslab.visualizer.playback.narration.Slide;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.visualizer.steps.Step;
import paxoslab.visualizer.steps.Steps;

/**
 * Writes a run for eyes or programs that are not the lab's; needs no screen.
 *
 * @param timeline of a run with notes a picture shows a stop: the last one, or that at the event
 */
public record RunExporter(Timeline timeline, SnapshotOptions options) {

  private static final int MOST_FRAMES = 300;
  private static final int MOST_PAGES = 1_000;

  // The heights that an image needs at scale 1: around the lanes, for each, and for an object.
  private static final double MARGINS_HEIGHT = 200;
  private static final double LANE_HEIGHT = 42;
  private static final double OBJECT_HEIGHT = 92;

  /** Idle clients are hidden, which usually leaves this many. */
  private static final int USUAL_CLIENTS = 2;

  /** Mermaid refuses longer texts unless it is set up to take them. */
  private static final int MERMAID_TEXT = 50_000;

  /**
   * Writes a file, which is either complete or, if writing fails, what it was before.
   *
   * @param code the sources that were played: a page shows the line of each event
   * @param percent is told how much of an animation or a page is done
   * @return which events it shows, if there are too many for all, in a line
   * @throws IOException if the file cannot be written
   * @throws IllegalArgumentException if the run has no events, or the options choose none
   */
  public Optional<String> write(RunSources code, ExportKind kind, Path file, IntConsumer percent)
      throws IOException {
    if (timeline.size() == 0) {
      throw new IllegalArgumentException("the trace holds no events; there is nothing to show");
    }

    switch (kind) {
      case PNG -> WholeFile.write(file, out -> ImageIO.write(image(), "png", out));
      case SVG -> WholeFile.write(file, svg());
      case GIF -> {
        ExportedSteps shown = talk(code, MOST_FRAMES, "a GIF");
        WholeFile.write(file, out -> GifWriter.write(frames(shown), out, percent));
        return shown.truncationNotice();
      }
      case PDF -> {
        ExportedSteps shown = talk(code, MOST_PAGES, "a PDF");
        WholeFile.write(file, out -> PdfWriter.write(timeline.title(), pages(shown), out, percent));
        return shown.truncationNotice();
      }
      case HTML -> {
        HtmlExporter page = HtmlExporter.of(timeline, code, options);
        WholeFile.write(file, page.page(LectureLinks.NONE, percent));
        return page.truncationNotice();
      }
      case MMD -> {
        Excerpt shown = forMermaid(timeline.size());
        WholeFile.write(file, new MermaidExporter(timeline).text(shown));
        return shown.truncationNotice("the diagram has room for");
      }
      case SHIVIZ -> WholeFile.write(file, this::shiviz);
    }
    return Optional.empty();
  }

  /** The page of a lecture that is part of a site. */
  public String page(LectureLinks links) throws IOException {
    return HtmlExporter.of(timeline, RunSources.NONE, options).page(links, percent -> {});
  }

  /** The sentence or question of each slide of that page, if the run is a lecture. */
  public List<String> slideTexts() {
    return HtmlExporter.of(timeline, RunSources.NONE, options).slideTexts();
  }

  private void shiviz(OutputStream out) throws IOException {
    Writer log = new BufferedWriter(new OutputStreamWriter(out, StandardCharsets.UTF_8));
    ShivizLog.write(timeline.trace(), log);
    log.flush();
  }

  BufferedImage image() {
    return ImagePainter.paint(drawing(ImagePainter.measure()));
  }

  String svg() {
    return SvgPainter.paint(drawing(SvgPainter.measure()), timeline.title());
  }

  /** The slides as they are presented, or else the steps in the range that the options name. */
  private ExportedSteps talk(RunSources sources, int maxSlides, String exportName) {
    RunSources code = sources.withoutReference();
    Steps slides = Steps.talk(timeline, LectureStops.of(timeline), code);
    return ExportedSteps.select(slides, timeline, code, options, maxSlides, exportName);
  }

  /** The selected steps, or else the range's first event, and then a word on any that don't fit. */
  private List<Step> slides(ExportedSteps shown) {
    List<Step> steps = new ArrayList<>(shown.numbers().stream().map(shown.steps()::get).toList());
    if (steps.isEmpty()) {
      steps.add(shown.steps().atEvent(options.range().excerpt(timeline, 1, options.at()).first()));
    }
    if (shown.omission().isPresent()) {
      Step last = steps.getLast();
      Slide notice = Slide.of(Wording.asHeadline(shown.omission().get()));
      steps.add(last.saying(notice, last.code()));
    }
    return steps;
  }

  private List<PdfWriter.Page> pages(ExportedSteps shown) {
    SlidePainter painter =
        new SlidePainter(timeline, shown.steps(), frame(), ImagePainter.measure());
    return slides(shown).stream()
        .map(slide -> new PdfWriter.Page(slide.text().sentence(), () -> painter.draw(slide)))
        .toList();
  }

  /** One frame for each step; a violation and the last step are shown three times as long. */
  private List<GifWriter.Frame> frames(ExportedSteps shown) {
    List<Step> steps = slides(shown);
    if (shown.numbers().size() > 1 && steps.get(0).diagram() instanceof Content.Reveal start) {
      // Previews show only the first frame, so the violation replaces the empty lanes of the start.
      steps.set(0, shown.steps().atEvent(start.verdict()));
    }
    SlidePainter painter =
        new SlidePainter(timeline, shown.steps(), frame(), ImagePainter.measure());
    List<GifWriter.Frame> frames = new ArrayList<>();
    for (Step step : steps) {
      boolean lingers =
          frames.size() == steps.size() - 1
              || step.code() != null
              || (!frames.isEmpty() && step.text().violation() != null);
      int millis = options.frameMillis() * (lingers ? 3 : 1);
      frames.add(new GifWriter.Frame(() -> painter.draw(step), millis));
    }
    return frames;
  }

  /** At most so many events, and as many as Mermaid takes. */
  private Excerpt forMermaid(int most) {
    Excerpt shown = options.range().excerpt(timeline, most, options.at());
    int length = new MermaidExporter(timeline).text(shown).length();
    long fewer = (long) (shown.end() - shown.first()) * MERMAID_TEXT / length * 95 / 100;
    return length <= MERMAID_TEXT || most == 1 ? shown : forMermaid((int) Math.max(1, fewer));
  }

  private Drawing drawing(TextMeasure measure) {
    DrawingOptions size = frame();
    Diagram diagram = new Diagram(timeline, measure);
    LectureStops stops = LectureStops.of(timeline);
    boolean asked = options.at() != TraceEvent.NONE;
    int stop = asked || stops.notes().isEmpty() ? options.at() : stops.notes().lastKey();
    Optional<NotePlace> annotated = stops.annotationAt(options.at());
    if (annotated.isPresent() && !stops.notes().containsKey(stop)) {
      Steps talk = Steps.talk(timeline, stops, RunSources.NONE);
      return new SlidePainter(timeline, talk, size, measure)
          .draw(talk.get(talk.slideOf(annotated.get()).orElseThrow()));
    } else if (stops.notes().containsKey(stop)) {
      Steps slides = Steps.of(timeline, stops, RunSources.NONE);
      int number = slides.firstStepFrom(stop);
      // An event that the user names shows its question, and the last stop its answer.
      number += !asked && slides.get(number).asks() ? 1 : 0;
      return new SlidePainter(timeline, slides, size, measure).draw(slides.get(number));
    } else if (!asked && timeline.trace().findings().isEmpty()) {
      return diagram.drawOverview(size, Slide.of(RunOverview.of(timeline).summary()));
    } else if (timeline.trace().findings().isEmpty()
        && (GroupLanes.areUsed(timeline) || !RunChapters.of(timeline).isEmpty())) {
      return slideAt(timeline.nearestEvent(options.at()), measure);
    }
    int end = Math.max(0, timeline.size() - 1);
    int usual = Findings.mainViolation(timeline.trace()).map(timeline::eventOf).orElse(end);
    return diagram.draw(size, asked ? timeline.nearestEvent(options.at()) : usual);
  }

  /** The chapter that ends at an event, or else that event among the steps around it. */
  private Drawing slideAt(int event, TextMeasure measure) {
    Steps talk = Steps.talk(timeline, LectureStops.NONE, RunSources.NONE);
    Step slide =
        RunChapters.of(timeline)
            .containing(event)
            .filter(chapter -> chapter.span().last() == event)
            .map(chapter -> talk.get(chapter.number()))
            .orElseGet(() -> talk.atEvent(event));
    return new SlidePainter(timeline, talk, frame(), measure).draw(slide);
  }

  /** The type of a slide of the same size, as far as the lanes fit. */
  private DrawingOptions frame() {
    int servers =
        GroupLanes.areUsed(timeline)
            ? timeline.trace().header().groups().size()
            : timeline.peerLanes().size();
    int lanes = Math.min(timeline.laneNames().size(), servers + USUAL_CLIENTS);
    double neededHeight =
        MARGINS_HEIGHT + lanes * LANE_HEIGHT + (timeline.hasClients() ? OBJECT_HEIGHT : 0);
    double screenScale =
        Math.min(
            (double) options.width() / SnapshotOptions.DEFAULT.width(),
            (double) options.height() / SnapshotOptions.DEFAULT.height());
    double scale = Math.min(DrawingOptions.SLIDE * screenScale, options.height() / neededHeight);
    return new DrawingOptions(
        options.width(), options.height(), options.theme(), Math.max(1, scale));
  }
}
