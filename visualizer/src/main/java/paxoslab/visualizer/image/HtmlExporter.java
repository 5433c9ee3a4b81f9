package paxoslab.visualizer.image;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import paxoslab.trace.Header;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.image.EventRange.Excerpt;
import paxoslab.visualizer.playback.Findings;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.SavedPage;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.visualizer.playback.state.ShardHistory;

/**
 * Writes a self-contained page that replays a run in a browser, by its steps or by single events.
 *
 * @param shown the single events to include
 * @param options the page's proportions, and the event and theme at which it opens
 */
record HtmlExporter(
    Timeline timeline,
    RunSources code,
    ExportedSteps steps,
    Excerpt shown,
    SnapshotOptions options) {
  /** A page with more steps or events takes a browser tens of megabytes. */
  private static final int LIMIT = 1_000;

  private static final Pattern PLACE = Pattern.compile("@[A-Z]+@");

  private static final Gson GSON = new GsonBuilder().disableHtmlEscaping().create();

  private static final double WIDE = 840;
  private static final double LEAST = 540;

  /** A lecture has its text above the diagram, which takes the whole width. */
  private static final double LECTURE = 1200;

  private static final double LECTURE_HEIGHT = 470;

  private static final double NARROW = 358;
  private static final double TALL = 620;

  /** A small phone also has room for a slide's question and its choices. */
  private static final double SLIDE = 400;

  /** The number of lanes that fit the default diagram. More get a larger one, with smaller text. */
  private static final double LANES = 6;

  private static final double MOST = 1.2;
  private static final double LARGE_LABELS = 1.25;

  static HtmlExporter of(Timeline run, RunSources sources, SnapshotOptions options) {
    RunSources code = sources.withoutReference();
    return new HtmlExporter(
        run,
        code,
        ExportedSteps.of(run, code, options, LIMIT, "a page"),
        options.range().excerpt(run, LIMIT, options.at(), "a page"),
        options);
  }

  /** A notice on the steps or events that the page has no room for. */
  Optional<String> leftOut() {
    return steps.leftOut().or(() -> shown.leftOut().map(notice -> notice + "; no step is missing"));
  }

  /** The page's HTML. {@code percent} receives the progress. */
  String page(LectureLinks links, IntConsumer percent) throws IOException {
    boolean lecture = steps.steps().isLecture();
    // The size of the diagram beside the text. A narrow page uses a separate diagram.
    boolean grouped = lecture && ShardHistory.of(timeline).isPresent();
    double more = grouped ? 1 : Math.max(1, Math.min(MOST, timeline.laneNames().size() / LANES));
    // Only a student's lines need a column beside the diagram.
    boolean fullWidth = lecture || !code.isStudents();
    double width = (fullWidth ? LECTURE : WIDE) * more;
    double height =
        Math.max(fullWidth ? LECTURE_HEIGHT : LEAST, WIDE * options.height() / options.width())
            * more;
    double scale = fullWidth && !lecture && timeline.laneNames().size() < LANES ? LARGE_LABELS : 1;
    String runKind = fullWidth ? "run" : "run with-code";

    DrawingOptions wide = new DrawingOptions(width, height, Theme.DARK, scale);
    DrawingOptions narrow = new DrawingOptions(NARROW, lecture ? SLIDE : TALL, Theme.DARK, 1);
    PageParts parts = new PageParts(wide, narrow);
    PageFrames frames = new PageFrames(timeline, steps.steps(), code, parts);
    frames.add(steps.numbers(), shown.indexes(), percent);
    List<PageWhatIfs.Offer> whatIfs = lecture ? PageWhatIfs.of(timeline, parts) : List.of();
    Header header = timeline.trace().header();
    // The id and the seed let a student repeat a test, and mean nothing to a class.
    boolean titled = lecture && !header.title().isBlank();
    String title = titled ? header.title() : timeline.title() + ", seed " + header.seed();
    Map<String, String> texts =
        Map.ofEntries(
            Map.entry("@TITLE@", SvgPainter.escaped(title)),
            Map.entry("@THEME@", options.theme().name()),
            Map.entry("@WIDE@", Math.round(width) + " " + Math.round(height)),
            Map.entry("@NARROW@", Math.round(NARROW) + " " + Math.round(narrow.height())),
            Map.entry("@MENU@", lecture ? "Contents" : "Help"),
            Map.entry("@CONTENTS@", links.contents()),
            Map.entry("@STYLE@", resource("replay.css")),
            Map.entry("@SCRIPT@", resource("replay.js")),
            Map.entry("@KIND@", lecture ? "lecture" : runKind),
            Map.entry("@FACES@", SvgPainter.FACES),
            Map.entry("@INKS@", parts.inks.style(".dark{%s}.light{%s}\n")),
            // No student's text may close the script element.
            Map.entry(
                "@PAGE@", GSON.toJson(data(parts, frames, whatIfs, links)).replace("<", "\\u003c")),
            Map.entry("@TRACE@", SavedPage.element(timeline.trace(), code.isStudents())));
    return filled("replay.html", texts);
  }

  /** The data for the page's script. */
  private Map<String, Object> data(
      PageParts parts, PageFrames frames, List<PageWhatIfs.Offer> whatIfs, LectureLinks links) {
    List<Integer> indexes = frames.all.stream().map(step -> timeline.indexOf(step.id())).toList();
    Map<String, Object> page = new LinkedHashMap<>();
    page.put("marks", parts.marks.keySet());
    page.put("words", parts.words.keySet());
    page.put("steps", frames.all);
    page.put("whatIfs", whatIfs);
    page.put("slides", frames.slides);
    page.put("proof", frames.slides.isEmpty() ? proof(frames) : Map.of());
    page.put(
        "findings",
        timeline.findingIndexes().stream()
            .map(index -> landing(index, frames).orElse(indexes.indexOf(index)))
            .filter(i -> i >= 0)
            .toList());
    page.put("first", first(frames, indexes));
    page.put("stops", frames.stops.values());
    page.put("stepCount", steps.steps().size());
    page.put("previous", links.previous());
    page.put("next", links.next());
    page.put("nextLabel", links.nextLabel());
    return page;
  }

  /**
   * The frame at which the page opens: the chosen event's, else a story's violation, else the first
   * step.
   */
  private int first(PageFrames frames, List<Integer> indexes) {
    if (options.at() != TraceEvent.NONE) {
      int index = timeline.indexAtOrBefore(options.at());
      return landing(index, frames).orElse(Math.max(0, indexes.indexOf(index)));
    }
    Optional<Integer> violation =
        steps.steps().isLecture()
            ? Optional.empty()
            : Findings.main(timeline.trace())
                .flatMap(found -> landing(timeline.indexOf(found), frames));
    return violation.orElse(frames.stops.isEmpty() ? 0 : frames.stops.firstEntry().getValue());
  }

  private Optional<Integer> landing(int index, PageFrames frames) {
    return Optional.ofNullable(frames.stops.get(steps.steps().landing(index).orElse(-1)));
  }

  /** The frame of the step that shows each numbered point of the run's main violation. */
  private Map<Integer, Integer> proof(PageFrames frames) {
    Map<Integer, Integer> proof = new TreeMap<>();
    Evidence.of(timeline)
        .steps()
        .forEach(
            (number, index) -> {
              Integer frame = frames.stops.get(steps.steps().following(index));
              if (frame != null) {
                proof.put(number, frame);
              }
            });
    return proof;
  }

  /** Fills a template in a single pass, because a run's text may contain a placeholder's name. */
  static String filled(String template, Map<String, String> texts) {
    String source = resource(template);
    StringBuilder page = new StringBuilder();
    int end = 0;
    for (Matcher place = PLACE.matcher(source); place.find(); end = place.end()) {
      page.append(source, end, place.start()).append(texts.getOrDefault(place.group(), ""));
    }
    return page.append(source, end, source.length()).toString();
  }

  static String resource(String name) {
    try (InputStream in = HtmlExporter.class.getResourceAsStream(name)) {
      return new String(Objects.requireNonNull(in, name).readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
