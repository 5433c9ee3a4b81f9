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
import paxoslab.visualizer.drawing.Diagram;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.drawing.layout.ViewFilter;
import paxoslab.visualizer.image.EventRange.Excerpt;
import paxoslab.visualizer.playback.Findings;
import paxoslab.visualizer.playback.Stops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;
import paxoslab.visualizer.playback.file.Notes.Note;
import paxoslab.visualizer.playback.file.SavedPage;
import paxoslab.visualizer.playback.narration.Captions;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.narration.Slide;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.source.Code;

/**
 * Writes a page that replays a run in a browser: the same drawings that the window shows, one for
 * each event, and nothing that must be loaded.
 *
 * <p>From one event to the next most marks stay, so each mark is written once, and each drawing is
 * a list of numbers.
 */
final class HtmlExporter {
  private static final Pattern PLACE = Pattern.compile("@[A-Z]+@");

  /** Writes angle brackets as escapes, so that no text of a student can end the script. */
  private static final Gson GSON = new Gson();

  private static final double WIDE = 840;
  private static final double LEAST = 540;

  /** A lecture has its words above the picture, which takes the whole width. */
  private static final double LECTURE = 1320;

  private static final double NARROW = 358;
  private static final double TALL = 620;

  /** So many lanes have room in the usual picture. More get a larger one, with smaller letters. */
  private static final double LANES = 6;

  private static final double MOST = 1.2;

  private final Timeline timeline;
  private final Code code;
  private final Excerpt shown;
  private final SnapshotOptions options;
  private final Stops stops;

  /** By step its event. One at which a lecture asks has two steps: the question, and the answer. */
  private final List<Integer> indexes = new ArrayList<>();

  /** The steps that ask. */
  private final List<Integer> asks = new ArrayList<>();

  private final Map<String, Integer> marks = new LinkedHashMap<>();

  /**
   * The number of each mark's element. Most marks recur, and a lookup is faster than writing one.
   */
  private final Map<Mark, Integer> numbers = new HashMap<>();

  private final PageInks inks = new PageInks();

  /**
   * Prepares a page.
   *
   * @param code the sources that were played
   * @param shown the events that it shows, one step each
   * @param options its proportions, and the event and theme at which it opens
   */
  HtmlExporter(Timeline timeline, Code code, Excerpt shown, SnapshotOptions options) {
    // The staff's code is in no page that a student may get.
    this.code = code.staffs() ? Code.NONE : code;
    this.timeline = timeline;
    this.shown = shown;
    this.options = options;
    this.stops = Stops.of(timeline);
    for (int index : shown.indexes()) {
      Note note = stops.notes().get(index);
      if (note != null && !note.ask().isEmpty()) {
        asks.add(indexes.size());
        indexes.add(index);
      }
      indexes.add(index);
    }
  }

  /** The page's text; {@code percent} is told how much of it is done. */
  String page(IntConsumer percent) throws IOException {
    List<List<Integer>> lanes = new ArrayList<>();
    List<List<Integer>> columns = new ArrayList<>();
    Map<String, Integer> words = new LinkedHashMap<>();
    List<Integer> heads = new ArrayList<>();
    List<Integer> sides = new ArrayList<>();
    boolean lecture = !stops.notes().isEmpty();
    Diagram diagram = new Diagram(timeline, SvgPainter.measure());
    // The size of the picture beside the words; a narrow page has another one.
    double more = Math.max(1, Math.min(MOST, timeline.laneNames().size() / LANES));
    double width = (lecture ? LECTURE : WIDE) * more;
    double height = Math.max(LEAST, WIDE * options.height() / options.width()) * more;
    // A lecture shows nothing that comes later, as that would answer its questions.
    ViewFilter usual = lecture ? ViewFilter.ALL.lecture(stops, null, timeline) : ViewFilter.ALL;
    for (int step = 0; step < indexes.size(); step++) {
      int index = indexes.get(step);
      Note note = stops.notes().get(index);
      boolean waits = asks.contains(step);
      int present = Stops.shown(note, index, waits, timeline);
      ViewFilter look =
          note == null ? usual : ViewFilter.ALL.asking(waits).lecture(stops, note, timeline);
      boolean between = step > 0 && note == null && !stops.notes().containsKey(index - 1);
      if (between
          && diagram.isUnchanged(new DrawingOptions(width, height, Theme.DARK, 1), index, look)) {
        lanes.add(lanes.get(step - 1));
        columns.add(columns.get(step - 1));
      } else {
        lanes.add(numbers(width, height, frame -> diagram.drawLanes(frame, present, look)));
        columns.add(numbers(NARROW, TALL, frame -> diagram.drawColumns(frame, present, look)));
      }
      Slide slide = Slide.at(timeline, index, note, waits);
      String head = PageWords.head(slide);
      boolean tells = slide.kind() == Slide.Kind.TELLS;
      String side = tells ? PageWords.side(timeline, code, index) : PageWords.choices(slide);
      heads.add(words.computeIfAbsent(head, any -> words.size()));
      sides.add(words.computeIfAbsent(side, any -> words.size()));
      percent.accept(100 * heads.size() / indexes.size());
    }
    List<Integer> ids = indexes.stream().map(i -> timeline.event(i).id()).toList();
    List<Integer> findings =
        timeline.findingIndexes().stream().map(indexes::indexOf).filter(i -> i >= 0).toList();
    IntPredicate isStop = step -> stops.notes().containsKey(indexes.get(step));
    // The data for the page's script, most of it by step. Marks and words that many steps share
    // stand once, and steps, heads and sides have their numbers.
    Map<String, Object> page = new LinkedHashMap<>();
    page.put("marks", marks.keySet());
    page.put("steps", List.of(lanes, columns));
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

  /** The id of the event at which it opens: where a lecture begins, or else where a rule breaks. */
  private int first() {
    List<Integer> wanted = new ArrayList<>(stops.notes().keySet());
    Findings.main(timeline.trace()).map(timeline::indexOf).ifPresent(wanted::add);
    int usual = wanted.stream().filter(indexes::contains).findFirst().orElse(shown.focus());
    return options.at() == TraceEvent.NONE ? timeline.event(usual).id() : options.at();
  }

  /** The phase of the message that arrives at an event, or nothing. */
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

  /** By step: the numbers of what proves the finding that the run is about. */
  private Map<Integer, Integer> proof() {
    Map<Integer, Integer> proof = new LinkedHashMap<>();
    Map<Integer, Integer> numbers = Evidence.of(timeline).numbers();
    numbers.forEach((index, number) -> proof.put(indexes.indexOf(index), number));
    proof.entrySet().removeIf(step -> step.getKey() < 0 || step.getValue() == 0);
    return proof;
  }

  /** Most marks stay from one event to the next, so each is written once, and has a number. */
  private List<Integer> numbers(
      double wide, double high, Function<DrawingOptions, Drawing> picture) {
    Drawing drawing = inks.draw(theme -> picture.apply(new DrawingOptions(wide, high, theme, 1)));
    return drawing.marks().stream()
        .map(mark -> numbers.computeIfAbsent(mark, this::number))
        .toList();
  }

  private int number(Mark mark) {
    return marks.computeIfAbsent(PageInks.element(mark), any -> marks.size());
  }

  /** A page with its texts, all at once: a text of the run may hold the name of another place. */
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
