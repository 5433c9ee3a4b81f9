package paxoslab.visualizer.image;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import paxoslab.trace.Header;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.chapters.RunChapters;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.image.EventRange.Excerpt;
import paxoslab.visualizer.playback.Findings;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;
import paxoslab.visualizer.playback.file.SavedPage;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.narration.Slide;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.visualizer.playback.state.ShardHistory;
import paxoslab.visualizer.steps.Steps;

/**
 * Builds a self-contained HTML page that replays a run in a browser.
 *
 * <p>The reader moves through the run by single events or by steps. A step is what one key press
 * shows, and may cover several events. A lecture is a run with an instructor's notes, and its steps
 * are slides.
 *
 * <p>The browser computes no diagrams. {@link PageFrames} renders every screen, or frame, in
 * advance, in a wide size for laptops and a narrow size for phones. This class chooses those sizes,
 * and fills the template {@code replay.html} with the frames as JSON and with {@code replay.js},
 * which switches between them.
 *
 * @param timeline the run
 * @param code the source code that the page may quote
 * @param exportedSteps the steps to include
 * @param events the single events to include
 * @param options the page's proportions, and the event and theme at which it opens
 */
record HtmlExporter(
    Timeline timeline,
    RunSources code,
    ExportedSteps exportedSteps,
    Excerpt events,
    SnapshotOptions options) {
  /** A page with more steps or events takes a browser tens of megabytes. */
  private static final int MAX_STEPS_OR_EVENTS = 1_000;

  private static final Gson GSON = new GsonBuilder().disableHtmlEscaping().create();

  // The size of the wide diagram in pixels.
  private static final double WIDE_WIDTH = 1200;
  private static final double MIN_WIDE_HEIGHT = 470;

  /** The part of the requested height that the page's texts and controls leave to the diagram. */
  private static final double DIAGRAM_FRACTION = 0.7;

  private static final double NARROW_WIDTH = 358;
  private static final double NARROW_HEIGHT = 620;

  /** A slide's diagram is shorter, so that its question and choices fit on a small phone too. */
  private static final double NARROW_SLIDE_HEIGHT = 400;

  /** The number of lanes, one per node, that fit the wide diagram without enlarging it. */
  private static final double DEFAULT_LANES = 6;

  private static final double MAX_ENLARGEMENT = 1.2;
  private static final double LARGE_LABEL_SCALE = 1.25;

  static HtmlExporter of(Timeline run, RunSources sources, SnapshotOptions options) {
    RunSources code = sources.withoutReference();
    LectureStops stops = LectureStops.of(run);
    // The page of a long run adds the chapters to its steps.
    boolean isTalk = !stops.notes().isEmpty() || RunChapters.of(run).isEmpty();
    return new HtmlExporter(
        run,
        code,
        ExportedSteps.select(
            isTalk ? Steps.talk(run, stops, code) : Steps.of(run, stops, code),
            run,
            code,
            options,
            MAX_STEPS_OR_EVENTS,
            "a page"),
        options.range().excerpt(run, MAX_STEPS_OR_EVENTS, options.at()),
        options);
  }

  /** A notice for the user if the run has more steps or events than fit on a page. */
  Optional<String> truncationNotice() {
    return exportedSteps
        .truncationNotice()
        .or(() -> events.truncationNotice("the page has all steps, but"));
  }

  /** The page's HTML. {@code percent} receives the progress. */
  String page(LectureLinks links, IntConsumer percent) throws IOException {
    boolean lecture = isLecture();
    // The frames are laid out in the dark theme, and PageParts adds the light theme's colours.
    DrawingOptions wide = wideDiagramOptions();
    DrawingOptions narrow =
        new DrawingOptions(
            NARROW_WIDTH,
            lecture ? NARROW_SLIDE_HEIGHT : NARROW_HEIGHT,
            Theme.DARK,
            /* scale= */ 1);
    PageParts parts = new PageParts(wide, narrow);
    PageFrames frames = new PageFrames(timeline, exportedSteps.steps(), code, parts);
    ExportedSteps wholeRun =
        hasChapters()
            ? ExportedSteps.select(
                Steps.all(timeline, code), timeline, code, options, MAX_STEPS_OR_EVENTS, "a page")
            : exportedSteps;
    List<List<PageOverview.Sheet>> overview = PageOverview.render(timeline, wholeRun, parts);
    List<Integer> singleEvents = new ArrayList<>(events.indexes());
    singleEvents.addAll(PageOverview.linkedEvents(overview, timeline, wholeRun));
    frames.add(exportedSteps.numbers(), singleEvents, percent);
    int lastEventFrame = frames.all.size() - 1;
    PageTalk talk =
        hasChapters()
            ? new PageTalk(timeline, code, frames, exportedSteps.steps(), wholeRun)
            : new PageTalk(frames);
    // A what-if shows how the run would continue if one message were lost, late or duplicated.
    List<PageWhatIfs.Offer> whatIfs = lecture ? PageWhatIfs.render(timeline, parts) : List.of();

    Map<String, Object> data = scriptData(parts, frames, whatIfs, links);
    data.put("overview", overview);
    data.put("lastEvent", lastEventFrame);
    data.put("talk", talk.slides);
    data.put("chapterSteps", talk.steps);
    data.put("wholeRun", talk.wholeRunFrames);
    Map<String, String> texts =
        Map.ofEntries(
            Map.entry("@TITLE@", SvgPainter.escape(title())),
            Map.entry("@OMITTED@", exportedSteps.omission().map(Wording::asHeadline).orElse("")),
            Map.entry("@EVENTS@", events.omission().orElse("")),
            Map.entry("@THEME@", options.theme().name()),
            Map.entry("@WIDE@", Math.round(wide.width()) + " " + Math.round(wide.height())),
            Map.entry("@NARROW@", Math.round(NARROW_WIDTH) + " " + Math.round(narrow.height())),
            Map.entry("@MENU@", lecture ? "Contents" : "Help"),
            Map.entry("@HEAD@", links.head()),
            Map.entry("@TOOLS@", links.tools()),
            Map.entry("@CONTENTS@", links.contents()),
            Map.entry("@STYLE@", PageTemplates.read("replay.css")),
            Map.entry("@SCRIPT@", PageTemplates.read("replay.js")),
            Map.entry("@KIND@", lecture ? "lecture" : "run"),
            Map.entry("@FACES@", SvgPainter.FONT_FAMILIES),
            Map.entry("@INKS@", parts.colours.style(".dark{%s}.light{%s}\n")),
            // Escape "<", so that a student's text can't close the script element.
            Map.entry("@PAGE@", GSON.toJson(data).replace("<", "\\u003c")),
            Map.entry("@TRACE@", SavedPage.element(timeline.trace(), code.isStudents())));
    return PageTemplates.fill("replay.html", texts);
  }

  /** The sentence or question of each slide of a lecture; none for another run. */
  List<String> slideTexts() {
    return exportedSteps.numbers().stream()
        .filter(_ -> isLecture())
        .map(number -> exportedSteps.steps().get(number).text())
        .filter(PageFrames::beginsSlide)
        .map(Slide::sentence)
        .toList();
  }

  private boolean isLecture() {
    return exportedSteps.steps().isLecture();
  }

  /** A user who names a range of events wants its steps. */
  private boolean hasChapters() {
    return !isLecture()
        && options.range().equals(EventRange.ALL)
        && !RunChapters.of(timeline).isEmpty();
  }

  private String title() {
    Header header = timeline.trace().header();
    if (isLecture() && !header.title().isBlank()) {
      return header.title();
    }
    // A student needs the test's id and the seed to repeat the run.
    return timeline.title() + ", seed " + header.seed();
  }

  private DrawingOptions wideDiagramOptions() {
    int lanes = timeline.laneNames().size();
    // Many lanes get a larger diagram, which the browser scales down to fit the page.
    boolean isShardLecture = isLecture() && ShardHistory.of(timeline).isPresent();
    double enlargement = isShardLecture ? 1 : Math.clamp(lanes / DEFAULT_LANES, 1, MAX_ENLARGEMENT);
    double height =
        Math.max(
            MIN_WIDE_HEIGHT, DIAGRAM_FRACTION * WIDE_WIDTH * options.height() / options.width());
    boolean hasLargeLabels = !isLecture() && lanes < DEFAULT_LANES;
    return new DrawingOptions(
        WIDE_WIDTH * enlargement,
        height * enlargement,
        Theme.DARK,
        hasLargeLabels ? LARGE_LABEL_SCALE : 1);
  }

  /**
   * The object that {@code replay.js} reads as {@code page}. Its entry {@code steps} lists all
   * frames, and other entries refer to a frame by its position in that list.
   */
  private Map<String, Object> scriptData(
      PageParts parts, PageFrames frames, List<PageWhatIfs.Offer> whatIfs, LectureLinks links) {
    List<Integer> eventByFrame = frames.all.stream().map(PageFrames.Frame::id).toList();
    Map<String, Object> page = new LinkedHashMap<>();
    page.put("marks", parts.shapeIds.keySet());
    page.put("words", parts.textIds.keySet());
    page.put("steps", frames.all);
    page.put("whatIfs", whatIfs);
    page.put("slides", frames.slideTitles);
    page.put("proof", frames.slideTitles.isEmpty() ? framesByProofPoint(frames) : Map.of());
    page.put("findings", violationFrames(frames, eventByFrame));
    page.put("first", openingFrame(frames, eventByFrame));
    page.put("stops", frames.frameByStep.values());

    page.put("previous", links.previous());
    page.put("next", links.next());
    page.put("nextLabel", links.nextLabel());
    return page;
  }

  /** The frames at which a rule is violated, except for violations outside the exported range. */
  private List<Integer> violationFrames(PageFrames frames, List<Integer> eventByFrame) {
    return timeline.findingIndexes().stream()
        .map(index -> stepFrameAt(index, frames).orElse(eventByFrame.indexOf(index)))
        .filter(frame -> frame >= 0)
        .toList();
  }

  /**
   * The frame at which the page opens. It shows the event that the user asked for, if any.
   * Otherwise a failed run opens at its violation, and a lecture or a passing run at its first
   * step.
   */
  private int openingFrame(PageFrames frames, List<Integer> eventByFrame) {
    if (options.at() != TraceEvent.NONE) {
      int index = timeline.nearestEvent(options.at());
      return stepFrameAt(index, frames).orElse(Math.max(0, eventByFrame.indexOf(index)));
    }
    int firstStepFrame =
        frames.frameByStep.isEmpty() ? 0 : frames.frameByStep.firstEntry().getValue();
    if (isLecture()) {
      return firstStepFrame;
    }
    return Findings.mainViolation(timeline.trace())
        .flatMap(violation -> stepFrameAt(timeline.eventOf(violation), frames))
        .orElse(firstStepFrame);
  }

  /** The frame of the step that a jump to an event leads to; empty if the page has no such step. */
  private Optional<Integer> stepFrameAt(int eventIndex, PageFrames frames) {
    int noStep = -1;
    int step = exportedSteps.steps().stepForJumpTo(eventIndex).orElse(noStep);
    return Optional.ofNullable(frames.frameByStep.get(step));
  }

  /**
   * The diagram numbers the events that prove the run's main violation. This maps each number to
   * the frame of the step that shows its event, so that the page can mark it on the slider.
   */
  private Map<Integer, Integer> framesByProofPoint(PageFrames frames) {
    Map<Integer, Integer> proof = new TreeMap<>();
    Evidence.of(timeline)
        .steps()
        .forEach((proofNumber, eventIndex) -> {
          Integer frame = frames.frameByStep.get(exportedSteps.steps().firstStepFrom(eventIndex));
          if (frame != null) {
            proof.put(proofNumber, frame);
          }
        });
    return proof;
  }
}
