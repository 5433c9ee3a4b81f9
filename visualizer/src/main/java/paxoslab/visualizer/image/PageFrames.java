package paxoslab.visualizer.image;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import paxoslab.visualizer.cluster.MessageTarget;
import paxoslab.visualizer.cluster.RingSlide;
import paxoslab.visualizer.drawing.Diagram;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.Note;
import paxoslab.visualizer.playback.narration.Captions;
import paxoslab.visualizer.playback.narration.Slide;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.visualizer.playback.source.Snippet;
import paxoslab.visualizer.steps.Step;
import paxoslab.visualizer.steps.Steps;

/**
 * Draws and describes the frames of a page: one for each step, and for each event between steps.
 */
final class PageFrames {
  /** Frames a second on the ring. Each frame adds about two kilobytes to the page. */
  private static final int RING_RATE = 12;

  /** A diagram's layout may jump, so it changes too slowly to flicker. */
  private static final int DIAGRAM_RATE = 3;

  private static final int DIAGRAM_FRAMES = 6;

  /**
   * A frame as {@code replay.js} reads it. Texts are positions in {@link PageParts#words}, and each
   * list has an entry for the wide and for the narrow picture.
   *
   * @param id the event's id
   * @param slide the number of the lecture's slide, from 1; 0 between two slides
   * @param number the number of the step, or of the next one for a single event
   * @param instance the Paxos instance that the step follows, or -1
   * @param code the source lines that replace the picture, or ""
   * @param question the question that the slide answers, or ""
   * @param description the picture's text alternative
   * @param messages the buttons that cover the messages; empty in a diagram
   * @param film the animation from the slide before
   */
  record Frame(
      int id,
      int slide,
      int number,
      int instance,
      Slide.Kind kind,
      int code,
      int question,
      int head,
      int side,
      int description,
      List<List<Integer>> drawings,
      List<Integer> messages,
      @Nullable Film film) {}

  record Film(int rate, List<List<List<Integer>>> frames) {}

  final List<Frame> all = new ArrayList<>();

  /** By the number of a step, the position of its frame. */
  final NavigableMap<Integer, Integer> stops = new TreeMap<>();

  /** The sentence or question of each slide. */
  final List<String> slides = new ArrayList<>();

  private final PageParts parts;

  private final TextMeasure measure = SvgPainter.measure();
  private final Timeline timeline;
  private final RunSources code;
  private final LectureStops notes;
  private final Diagram diagram;
  private final Steps steps;

  /** The last event that the latest slide showed; -1 before the first slide. */
  private int lastShown = -1;

  PageFrames(Timeline timeline, Steps steps, RunSources code, PageParts parts) {
    this.timeline = timeline;
    this.code = code;
    this.parts = parts;
    this.notes = LectureStops.of(timeline);
    this.diagram = new Diagram(timeline, measure);
    this.steps = steps;
  }

  /** Adds the frames of steps and of single events, in the order of the events. */
  void add(List<Integer> numbers, List<Integer> events, IntConsumer percent) {
    Map<Integer, List<Integer>> byEvent = new TreeMap<>();
    events.forEach(index -> byEvent.put(index, new ArrayList<>()));
    numbers.forEach(
        number ->
            byEvent.computeIfAbsent(steps.index(number), any -> new ArrayList<>()).add(number));
    int done = 0;
    for (Map.Entry<Integer, List<Integer>> event : byEvent.entrySet()) {
      int index = event.getKey();
      if (event.getValue().isEmpty()) {
        add(single(index), steps.following(index), false);
      }
      for (int number : event.getValue()) {
        stops.put(number, all.size());
        add(steps.get(number), number, true);
      }
      percent.accept(100 * ++done / byEvent.size());
    }
  }

  /** A lecture keeps its diagram between two slides, because those frames make its animations. */
  private Step single(int index) {
    if (!steps.isLecture()) {
      return steps.atEvent(index);
    }
    return new Step(
        index,
        index,
        List.of(index),
        Slide.at(timeline, index, null, false),
        Content.Lecture.at(null, false, notes, timeline),
        null);
  }

  private void add(Step step, int number, boolean isStop) {
    int index = step.index();
    Slide text = step.text();
    boolean lecture = steps.isLecture();
    boolean slide = lecture && isStop;
    RingSlide ring = new RingSlide(timeline, notes, index, step.asks());
    boolean onRing = lecture && notes.view(index) == Note.View.CLUSTER;
    String description = isStop ? text.sentence() : new Captions(timeline).at(index);
    Snippet lines = step.code();
    Film film = null;
    if (slide) {
      description =
          onRing
              ? ring.description()
              : diagram.layOut(parts.wide, step.shown(), step.diagram()).description();
      if (lastShown >= 0) {
        film = onRing ? ringFilm(ring) : diagramFilm();
      }
      lastShown = step.shown();
      if (text.kind() != Slide.Kind.ANSWER) {
        slides.add(text.sentence());
      }
    }
    all.add(
        new Frame(
            timeline.event(index).id(),
            slide ? slides.size() : 0,
            number,
            steps.instance(number),
            text.kind(),
            parts.word(lines == null ? "" : PageText.code(lines, "ran")),
            parts.word(text.question()),
            parts.word(
                lecture
                    ? PageText.sentence(text)
                    : "<div>"
                        + PageText.sentence(text)
                        + "</div>"
                        + PageText.boxes(text, timeline)),
            parts.word(side(step, slide)),
            parts.word(description),
            onRing ? parts.drawBoth(frame -> ring.draw(frame, measure)) : diagrams(step, isStop),
            onRing ? List.of(messages(ring, parts.wide), messages(ring, parts.narrow)) : List.of(),
            film == null || film.frames.isEmpty() ? null : film));
  }

  /** A lecture asks its own questions, and its slides explain the rule. */
  private String side(Step step, boolean slide) {
    String side =
        steps.isLecture()
            ? PageText.boxes(step.text(), timeline)
            : PageText.question(timeline, step.index());
    if (!slide) {
      side += PageText.rule(timeline, step.index());
    }
    if (step.text().kind() == Slide.Kind.STATEMENT && step.code() == null) {
      side += PageText.line(timeline, code, step.index());
    }
    return side + step.text().link().map(PageText::link).orElse("");
  }

  private List<List<Integer>> diagrams(Step step, boolean isStop) {
    if (step.code() != null) {
      return List.of(List.of(), List.of());
    }
    boolean between = !all.isEmpty() && !isStop && !notes.notes().containsKey(step.index() - 1);
    if (between && diagram.isUnchanged(parts.wide, step.index(), step.diagram())) {
      return all.get(all.size() - 1).drawings;
    }
    return parts.drawBoth(diagram, step.shown(), step.diagram());
  }

  private Film ringFilm(RingSlide ring) {
    List<List<List<Integer>>> frames = new ArrayList<>();
    for (int i = 0; i < ring.secondsFrom(lastShown) * RING_RATE; i++) {
      double second = (double) i / RING_RATE;
      frames.add(parts.drawBoth(frame -> ring.drawOnTheWay(frame, measure, lastShown, second)));
    }
    return new Film(RING_RATE, frames);
  }

  /** An even sample of the pictures since the last slide, however many events lie between. */
  private Film diagramFilm() {
    int from = timeline.event(lastShown).id();
    List<List<List<Integer>>> since =
        all.stream().filter(step -> step.id > from).map(Frame::drawings).distinct().toList();
    int count = Math.min(DIAGRAM_FRAMES, since.size());
    return new Film(
        DIAGRAM_RATE,
        IntStream.range(0, count).mapToObj(i -> since.get(i * since.size() / count)).toList());
  }

  private int messages(RingSlide ring, DrawingOptions frame) {
    StringBuilder buttons = new StringBuilder();
    for (MessageTarget message : ring.messages(frame, measure)) {
      buttons.append(PageText.button(message, parts.word(PageText.fields(message))));
    }
    return parts.word(buttons.toString());
  }
}
