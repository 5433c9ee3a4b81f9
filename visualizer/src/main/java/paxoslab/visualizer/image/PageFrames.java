package paxoslab.visualizer.image;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import paxoslab.visualizer.cluster.ChapterSlide;
import paxoslab.visualizer.cluster.ClickableMessage;
import paxoslab.visualizer.cluster.RingSlide;
import paxoslab.visualizer.cluster.StepRing;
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
 * Renders the frames of an exported replay page. A frame is one screen, with its text and its
 * drawing.
 *
 * <p>Each {@link Step}, which is what one key press shows, gets a frame. So does each event between
 * steps, because the reader can also move by single events. The drawing is usually the space-time
 * diagram.
 *
 * <p>A lecture is a run with an instructor's notes, and its steps are called slides. A note may
 * replace the diagram by the ring, which shows the nodes in a circle with messages moving between
 * them. A slide may also have an animation that leads to it from the previous slide.
 *
 * <p>Most texts and shapes recur, so {@link PageParts} stores each once, and frames hold only their
 * ids.
 */
final class PageFrames {
  /** Each frame of a ring's animation adds about two kilobytes to the page. */
  private static final int RING_FRAMES_PER_SECOND = 12;

  /** This rate is low, because a diagram's layout may jump between frames, which would flicker. */
  private static final int DIAGRAM_FRAMES_PER_SECOND = 3;

  private static final int MAX_DIAGRAM_ANIMATION_FRAMES = 6;

  /**
   * A frame as {@code replay.js} reads it; the components' names are its JSON keys. A text id
   * refers to {@link PageParts#textIds}, and an absent text has the id of the empty string.
   *
   * @param id the event's id
   * @param slide the number of the lecture's slide, from 1; 0 if the frame isn't a slide
   * @param number the number of the step, or of the next step for a single event
   * @param place the text id of the step's position, such as "step 2 of 9"
   * @param instance the Paxos instance that the step follows, or -1
   * @param kind whether the text is a statement, a question or an answer
   * @param code the text id of the source lines that replace the drawing
   * @param question the text id of the question that the slide answers
   * @param head the text id of the heading
   * @param side the text id of the side panel
   * @param description the text id of the drawing's description for screen readers
   * @param drawings the shape ids of the wide drawing, then those of the narrow one for phones
   * @param messages the text ids of the buttons over the messages of the wide and the narrow ring;
   *     empty for a diagram
   * @param film the animation from the previous slide, if any
   */
  record Frame(
      int id,
      int slide,
      int number,
      int place,
      int instance,
      Slide.Kind kind,
      int code,
      int question,
      int head,
      int side,
      int description,
      List<List<Integer>> drawings,
      List<Integer> messages,
      @Nullable Animation film) {}

  /**
   * An animation between two slides.
   *
   * @param rate frames per second
   * @param frames the images in order, each in the format of {@link Frame#drawings}
   */
  record Animation(int rate, List<List<List<Integer>>> frames) {}

  private enum FrameType {
    STEP,
    /** An event between two steps. */
    SINGLE_EVENT,
    /** A chapter, or a step that isn't among the page's own. */
    APPENDED
  }

  /** The frames, in the order of their events, and then the appended ones. */
  final List<Frame> all = new ArrayList<>();

  /** Maps a step's number to the position of its frame in {@link #all}. */
  final NavigableMap<Integer, Integer> frameByStep = new TreeMap<>();

  /** The sentence or question of each slide. An answer counts as part of its question's slide. */
  final List<String> slideTitles = new ArrayList<>();

  private final PageParts parts;

  private final TextMeasure measure = SvgPainter.measure();
  private final Timeline timeline;
  private final RunSources code;
  private final LectureStops notes;
  private final Diagram diagram;
  private final Steps steps;

  /** The index of the last event that the previous slide showed; -1 before the first slide. */
  private int previousSlideEnd = -1;

  PageFrames(Timeline timeline, Steps steps, RunSources code, PageParts parts) {
    this.timeline = timeline;
    this.code = code;
    this.parts = parts;
    this.notes = LectureStops.of(timeline);
    this.diagram = new Diagram(timeline, measure);
    this.steps = steps;
  }

  /** Adds the frames of steps and of single events, and reports the progress to {@code percent}. */
  void add(List<Integer> stepNumbers, List<Integer> eventIndexes, IntConsumer percent) {
    Map<Integer, List<Integer>> stepsByEvent = new TreeMap<>();
    eventIndexes.forEach(index -> stepsByEvent.put(index, new ArrayList<>()));
    stepNumbers.forEach(number ->
        stepsByEvent.computeIfAbsent(steps.index(number), _ -> new ArrayList<>()).add(number));
    int done = 0;
    for (Map.Entry<Integer, List<Integer>> event : stepsByEvent.entrySet()) {
      int index = event.getKey();
      if (event.getValue().isEmpty()) {
        addFrame(singleEventStep(index), steps.firstStepFrom(index), FrameType.SINGLE_EVENT);
      }
      for (int number : event.getValue()) {
        frameByStep.put(number, all.size());
        addFrame(steps.get(number), number, FrameType.STEP);
      }
      percent.accept(100 * ++done / stepsByEvent.size());
    }
  }

  /** Adds a frame after those of the events, and returns its position. */
  int append(Step step) {
    addFrame(step, steps.firstStepFrom(step.index()), FrameType.APPENDED);
    return all.size() - 1;
  }

  /**
   * The content to show at an event between steps. In a lecture it uses the same kind of diagram as
   * the slides, because {@link #diagramAnimation} reuses these frames.
   */
  private Step singleEventStep(int index) {
    if (!steps.isLecture()) {
      return steps.atEvent(index);
    }
    return new Step(
        index,
        index,
        List.of(index),
        Slide.at(timeline, index, /* note= */ null, /* awaitsAnswer= */ false),
        Content.Lecture.withoutNote(notes, timeline));
  }

  private void addFrame(Step step, int stepNumber, FrameType type) {
    int index = step.index();
    int lastDrawnEvent = step.shown();
    Slide text = step.text();
    RingSlide ring = new RingSlide(timeline, notes, index, step.asks());
    boolean onRing = step.isLectureSlide() && notes.view(index) == Note.View.CLUSTER;
    String description =
        type == FrameType.SINGLE_EVENT ? new Captions(timeline).at(index) : text.sentence();
    if (step.isChapter()) {
      description += ". " + ChapterSlide.at(timeline, index).description();
    }
    Animation animation = null;
    if (isSlide(type) && !step.isLectureSlide()) {
      countSlide(text);
    } else if (isSlide(type)) {
      description =
          onRing
              ? ring.description()
              : diagram.layOut(parts.wide, lastDrawnEvent, step.diagram()).description();
      if (previousSlideEnd >= 0) {
        animation = onRing ? ringAnimation(ring) : diagramAnimation();
      }
      previousSlideEnd = lastDrawnEvent;
      countSlide(text);
    }
    all.add(
        new Frame(
            index,
            isSlide(type) ? slideTitles.size() : 0,
            stepNumber,
            parts.textId(type == FrameType.STEP ? steps.describePosition(stepNumber) : ""),
            steps.instance(stepNumber),
            text.kind(),
            parts.textId(codeHtml(step)),
            parts.textId(text.question()),
            parts.textId(headingHtml(text)),
            parts.textId(sidePanelHtml(step, type)),
            parts.textId(description),
            onRing ? parts.drawBoth(size -> ring.draw(size, measure)) : drawDiagrams(step, type),
            onRing
                ? List.of(messageButtons(ring, parts.wide), messageButtons(ring, parts.narrow))
                : List.of(),
            animation == null || animation.frames.isEmpty() ? null : animation));
  }

  static boolean beginsSlide(Slide text) {
    return text.kind() != Slide.Kind.ANSWER;
  }

  private void countSlide(Slide text) {
    if (beginsSlide(text)) {
      slideTitles.add(text.sentence());
    }
  }

  private boolean isSlide(FrameType type) {
    return steps.isLecture() && type == FrameType.STEP;
  }

  private static String codeHtml(Step step) {
    Snippet lines = step.code();
    return lines == null ? "" : PageText.code(lines, "ran");
  }

  private String headingHtml(Slide text) {
    String sentence = PageText.sentence(text);
    return steps.isLecture()
        ? sentence
        : "<div>" + sentence + "</div>" + PageText.pointsOrChoices(text, timeline);
  }

  /**
   * The side panel begins with a lecture's points or answer choices, or else with a question about
   * the violation. The violated rule, the event's source line and a link follow, where they apply.
   */
  private String sidePanelHtml(Step step, FrameType type) {
    // The rule and the source line could answer a question.
    if (!steps.isLecture() && (step.diagram().isRing() || step.asks())) {
      return "";
    }
    String html =
        steps.isLecture()
            ? PageText.pointsOrChoices(step.text(), timeline)
            : PageText.question(timeline, step.index());
    // A slide explains the rule in its own words.
    if (!isSlide(type)) {
      html += PageText.rule(timeline, step.index());
    }
    if (step.text().kind() == Slide.Kind.STATEMENT && step.code() == null && !step.isOverview()) {
      html += PageText.sourceLine(timeline, code, step.index());
    }
    return html + step.text().link().map(PageText::link).orElse("");
  }

  /**
   * Draws the wide and the narrow diagram. Both are empty if the step shows code or the overview.
   */
  private List<List<Integer>> drawDiagrams(Step step, FrameType type) {
    if (step.code() != null || step.isOverview()) {
      return List.of(List.of(), List.of());
    } else if (step.diagram().isRing()) {
      return parts.drawBoth(
          size -> StepRing.draw(timeline, step.index(), step.diagram(), size, measure));
    } else if (step.text().note() != null && talk().unfolds(step)) {
      return parts.drawBoth(
          new Diagram(timeline.unfolded(), measure), step.shown(), step.diagram());
    }
    // A diagram that was drawn for a note is specific to it, so the next event can't reuse it.
    boolean mayReusePrevious =
        !all.isEmpty()
            && type == FrameType.SINGLE_EVENT
            && !notes.notes().containsKey(step.index() - 1);
    if (mayReusePrevious && diagram.isUnchanged(parts.wide, step.index(), step.diagram())) {
      return all.getLast().drawings;
    }
    return parts.drawBoth(diagram, step.shown(), step.diagram());
  }

  private Steps talk() {
    return timeline.cached(
        List.of(PageFrames.class, code), () -> Steps.talk(timeline, notes, code));
  }

  private Animation ringAnimation(RingSlide ring) {
    List<List<List<Integer>>> frames = new ArrayList<>();
    for (int i = 0; i < ring.secondsFrom(previousSlideEnd) * RING_FRAMES_PER_SECOND; i++) {
      double second = (double) i / RING_FRAMES_PER_SECOND;
      frames.add(
          parts.drawBoth(size -> ring.drawAnimationFrame(size, measure, previousSlideEnd, second)));
    }
    return new Animation(RING_FRAMES_PER_SECOND, frames);
  }

  /**
   * Makes an animation from a few evenly spaced drawings of the frames since the previous slide.
   */
  private Animation diagramAnimation() {
    List<List<List<Integer>>> drawings =
        all.stream()
            .filter(frame -> frame.id > previousSlideEnd)
            .map(Frame::drawings)
            .distinct()
            .toList();
    int count = Math.min(MAX_DIAGRAM_ANIMATION_FRAMES, drawings.size());
    return new Animation(
        DIAGRAM_FRAMES_PER_SECOND,
        IntStream.range(0, count)
            .mapToObj(i -> drawings.get(i * drawings.size() / count))
            .toList());
  }

  /**
   * Stores a button for each message on the ring, which shows the message's fields when pressed.
   * Returns one text id for all buttons.
   */
  private int messageButtons(RingSlide ring, DrawingOptions size) {
    StringBuilder buttons = new StringBuilder();
    for (ClickableMessage message : ring.messages(size, measure)) {
      buttons.append(PageText.button(message, parts.textId(PageText.fields(message))));
    }
    return parts.textId(buttons.toString());
  }
}
