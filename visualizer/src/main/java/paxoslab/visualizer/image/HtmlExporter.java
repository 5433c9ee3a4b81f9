package paxoslab.visualizer.image;

import com.google.gson.Gson;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import paxoslab.trace.Header;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.cluster.RingSlide;
import paxoslab.visualizer.drawing.Diagram;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.drawing.layout.ViewFilter;
import paxoslab.visualizer.image.EventRange.Excerpt;
import paxoslab.visualizer.playback.Findings;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;
import paxoslab.visualizer.playback.file.Notes;
import paxoslab.visualizer.playback.file.Notes.Note;
import paxoslab.visualizer.playback.file.SavedPage;
import paxoslab.visualizer.playback.narration.Captions;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.narration.Slide;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.source.RunSources;

/**
 * Writes a self-contained page that replays a run in a browser, with the visualizer's drawing for
 * each event. A lecture on the ring also gets the animation that leads to each stop.
 *
 * <p>Most {@link Mark}s (drawn shapes and texts) stay the same from one event to the next, so each
 * mark is written once, and each drawing is a list of mark numbers.
 */
final class HtmlExporter {
  private static final Pattern PLACE = Pattern.compile("@[A-Z]+@");

  /** Escapes angle brackets, so that no student's text can close the script element. */
  private static final Gson GSON = new Gson();

  private static final double WIDE = 840;
  private static final double LEAST = 540;

  /** A lecture has its text above the diagram, which takes the whole width. */
  private static final double LECTURE = 1320;

  private static final double NARROW = 358;
  private static final double TALL = 620;

  /** The number of lanes that fit the default diagram. More get a larger one, with smaller text. */
  private static final double LANES = 6;

  private static final double MOST = 1.2;

  /** Frames a second. Each frame adds about two kilobytes to the page. */
  private static final int FRAME_RATE = 12;

  private final Timeline timeline;
  private final RunSources code;
  private final Excerpt shown;
  private final SnapshotOptions options;
  private final LectureStops stops;

  /**
   * The event index of each step. An event with a lecture question has two steps: the question and
   * the answer.
   */
  private final List<Integer> indexes = new ArrayList<>();

  /** The steps that ask a question. */
  private final List<Integer> asks = new ArrayList<>();

  private final Map<String, Integer> marks = new LinkedHashMap<>();

  /**
   * The number of each mark's element. Most marks recur, and a lookup is faster than writing one.
   */
  private final Map<Mark, Integer> numbers = new HashMap<>();

  private final PageColours inks = new PageColours();
  private final TextMeasure measure = SvgPainter.measure();

  /**
   * Prepares a page.
   *
   * @param code the sources of the run
   * @param shown the events to show, one step each
   * @param options the page's proportions, and the event and theme at which it opens
   */
  HtmlExporter(Timeline timeline, RunSources code, Excerpt shown, SnapshotOptions options) {
    // Never embed the reference solution's code, because students may get the page.
    this.code = code.isReference() ? RunSources.NONE : code;
    this.timeline = timeline;
    this.shown = shown;
    this.options = options;
    this.stops = LectureStops.of(timeline);
    for (int index : shown.indexes()) {
      Note note = stops.notes().get(index);
      if (note != null && !note.ask().isEmpty()) {
        asks.add(indexes.size());
        indexes.add(index);
      }
      indexes.add(index);
    }
  }

  /** The page's HTML. {@code percent} receives the progress. */
  String page(IntConsumer percent) throws IOException {
    List<List<Integer>> lanes = new ArrayList<>();
    List<List<Integer>> columns = new ArrayList<>();
    Map<String, Integer> words = new LinkedHashMap<>();
    List<Integer> heads = new ArrayList<>();
    List<Integer> sides = new ArrayList<>();
    boolean lecture = !stops.notes().isEmpty();
    Diagram diagram = new Diagram(timeline, measure);
    // The size of the diagram beside the text. A narrow page uses a separate diagram.
    double more = Math.max(1, Math.min(MOST, timeline.laneNames().size() / LANES));
    double width = (lecture ? LECTURE : WIDE) * more;
    double height = Math.max(LEAST, WIDE * options.height() / options.width()) * more;
    // A lecture shows nothing that comes later, as that would answer its questions.
    ViewFilter usual = lecture ? ViewFilter.ALL.lecture(stops, null, timeline) : ViewFilter.ALL;
    Map<Integer, List<List<List<Integer>>>> films = new LinkedHashMap<>();
    int lastStop = -1;
    for (int step = 0; step < indexes.size(); step++) {
      int index = indexes.get(step);
      Note note = stops.notes().get(index);
      boolean waits = asks.contains(step);
      int present = LectureStops.shown(note, index, waits, timeline);
      ViewFilter look =
          note == null ? usual : ViewFilter.ALL.asking(waits).lecture(stops, note, timeline);
      boolean between = step > 0 && note == null && !stops.notes().containsKey(index - 1);
      if (stops.view(index) == Notes.View.CLUSTER) {
        RingSlide ring = new RingSlide(timeline, stops, index, waits);
        lanes.add(numbers(width, height, frame -> ring.draw(frame, measure)));
        columns.add(numbers(NARROW, TALL, frame -> ring.draw(frame, measure)));
        if (note != null && lastStop >= 0 && ring.secondsFrom(lastStop) > 0) {
          films.put(
              step,
              List.of(film(ring, lastStop, width, height), film(ring, lastStop, NARROW, TALL)));
        }
      } else if (between
          && diagram.isUnchanged(new DrawingOptions(width, height, Theme.DARK, 1), index, look)) {
        lanes.add(lanes.get(step - 1));
        columns.add(columns.get(step - 1));
      } else {
        lanes.add(numbers(width, height, frame -> diagram.drawLanes(frame, present, look)));
        columns.add(numbers(NARROW, TALL, frame -> diagram.drawColumns(frame, present, look)));
      }
      lastStop = note == null ? lastStop : present;
      Slide slide = Slide.at(timeline, index, note, waits);
      String head = PageText.head(slide);
      boolean isStatement = slide.kind() == Slide.Kind.STATEMENT;
      String side = isStatement ? PageText.side(timeline, code, index) : PageText.choices(slide);
      heads.add(words.computeIfAbsent(head, any -> words.size()));
      sides.add(words.computeIfAbsent(side, any -> words.size()));
      percent.accept(100 * heads.size() / indexes.size());
    }
    List<Integer> ids = indexes.stream().map(i -> timeline.event(i).id()).toList();
    List<Integer> findings =
        timeline.findingIndexes().stream().map(indexes::indexOf).filter(i -> i >= 0).toList();
    IntPredicate isStop = step -> stops.notes().containsKey(indexes.get(step));
    // The data for the page's script, mostly by step. Shared marks and texts are stored once, and
    // steps, heads and sides refer to them by number.
    Map<String, Object> page = new LinkedHashMap<>();
    page.put("marks", marks.keySet());
    page.put("steps", List.of(lanes, columns));
    page.put("films", films);
    page.put("rate", FRAME_RATE);
    page.put("ids", ids);
    page.put("captions", indexes.stream().map(new Captions(timeline)::at).toList());
    page.put("ticks", indexes.stream().map(this::tick).toList());
    page.put("words", words.keySet());
    page.put("heads", heads);
    page.put("sides", sides);
    page.put("proof", proof());
    page.put("findings", findings);
    page.put("stops", IntStream.range(0, indexes.size()).filter(isStop).toArray());
    page.put("asks", asks);
    page.put("first", Math.max(0, ids.indexOf(first())));
    Header header = timeline.trace().header();
    // The id and the seed let a student repeat a test, and mean nothing to a class.
    boolean titled = lecture && !header.title().isBlank();
    String title = titled ? header.title() : timeline.title() + ", seed " + header.seed();
    var part = shown.leftOut().map(Wording::asHeadline).map(SvgPainter::escaped);
    Map<String, String> texts =
        Map.ofEntries(
            Map.entry("@TITLE@", SvgPainter.escaped(title)),
            Map.entry("@THEME@", options.theme().name()),
            Map.entry("@WIDTH@", String.valueOf(Math.round(width))),
            Map.entry("@HEIGHT@", String.valueOf(Math.round(height))),
            Map.entry("@NARROW@", String.valueOf(Math.round(NARROW))),
            Map.entry("@TALL@", String.valueOf(Math.round(TALL))),
            Map.entry("@KIND@", lecture ? "lecture" : "run"),
            Map.entry("@FACES@", SvgPainter.FACES),
            Map.entry("@INKS@", inks.style(".dark{%s}.light{%s}\n")),
            Map.entry("@PART@", part.map("<p class=\"part\">%s</p>"::formatted).orElse("")),
            Map.entry("@PAGE@", GSON.toJson(page)),
            Map.entry("@TRACE@", SavedPage.element(timeline.trace(), code.isStudents())));
    return filled("replay.html", texts);
  }

  /** The id of the event at which the page opens: a lecture's first stop, or else the violation. */
  private int first() {
    List<Integer> wanted = new ArrayList<>(stops.notes().keySet());
    Findings.main(timeline.trace()).map(timeline::indexOf).ifPresent(wanted::add);
    int usual = wanted.stream().filter(indexes::contains).findFirst().orElse(shown.focus());
    return options.at() == TraceEvent.NONE ? timeline.event(usual).id() : options.at();
  }

  /** The phase of the message that arrives at an event, or "". */
  private String tick(int index) {
    if (!(timeline.event(index) instanceof TraceEvent.Deliver)) {
      return "";
    }
    return timeline
        .arrows()
        .leaving(timeline.sent(index))
        .findFirst()
        .map(arrow -> Protocol.of(timeline).phase(arrow).name().toLowerCase(Locale.ROOT))
        .orElse("");
  }

  /** The proof numbers of the run's main violation, by step. */
  private Map<Integer, Integer> proof() {
    Map<Integer, Integer> proof = new LinkedHashMap<>();
    Map<Integer, Integer> numbers = Evidence.of(timeline).numbers();
    numbers.forEach((index, number) -> proof.put(indexes.indexOf(index), number));
    proof.entrySet().removeIf(step -> step.getKey() < 0 || step.getValue() == 0);
    return proof;
  }

  /** The frames of the animation to a slide from the one that showed an earlier event. */
  private List<List<Integer>> film(RingSlide ring, int from, double wide, double high) {
    List<List<Integer>> frames = new ArrayList<>();
    for (int i = 0; i < ring.secondsFrom(from) * FRAME_RATE; i++) {
      double second = (double) i / FRAME_RATE;
      frames.add(numbers(wide, high, frame -> ring.drawOnTheWay(frame, measure, from, second)));
    }
    return frames;
  }

  /** Draws a diagram and returns its mark numbers. Each distinct mark is stored once. */
  private List<Integer> numbers(
      double wide, double high, Function<DrawingOptions, Drawing> painter) {
    Drawing drawing = inks.draw(theme -> painter.apply(new DrawingOptions(wide, high, theme, 1)));
    return drawing.marks().stream()
        .map(mark -> numbers.computeIfAbsent(mark, this::number))
        .toList();
  }

  private int number(Mark mark) {
    return marks.computeIfAbsent(PageColours.element(mark), any -> marks.size());
  }

  /** Fills a template in a single pass, because a run's text may contain a placeholder's name. */
  static String filled(String template, Map<String, String> texts) {
    return PLACE
        .matcher(resource(template))
        .replaceAll(place -> Matcher.quoteReplacement(texts.getOrDefault(place.group(), "")));
  }

  static String resource(String name) {
    try (InputStream in = HtmlExporter.class.getResourceAsStream(name)) {
      return new String(Objects.requireNonNull(in, name).readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
