package paxoslab.visualizer.steps;

import java.util.List;
import org.jspecify.annotations.Nullable;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.playback.narration.Slide;
import paxoslab.visualizer.playback.source.Snippet;

/**
 * What one key press shows in a replay or lecture: a text and a diagram. Events are given by index.
 *
 * @param index the current event
 * @param shown the last event that is drawn, which may be later if the step answers a question
 * @param events the events that the text is about
 * @param diagram the content of the space-time diagram
 * @param code the source lines that replace the diagram after a violation; otherwise null
 * @param claims the data from which the caption of a Paxos phase is made
 */
public record Step(
    int index,
    int shown,
    List<Integer> events,
    Slide text,
    Content diagram,
    @Nullable Snippet code,
    List<Claim> claims) {
  public Step(int index, int shown, List<Integer> events, Slide text, Content diagram) {
    this(index, shown, events, text, diagram, /* code= */ null, List.of());
  }

  /** The same moment with another text. */
  public Step saying(Slide otherText, @Nullable Snippet otherCode) {
    return new Step(index, shown, events, otherText, diagram, otherCode, List.of());
  }

  /** True for the first step of a whole run. */
  public boolean isOverview() {
    return diagram.equals(Content.Run.OVERVIEW);
  }

  /** True for a chapter's slide, whose event is the chapter's last. */
  public boolean isChapter() {
    return diagram.equals(Content.Run.CHAPTER);
  }

  /** True for a slide that a lecture's note has drawn, unlike an annotated picture. */
  public boolean isLectureSlide() {
    return diagram instanceof Content.Lecture;
  }

  /** True while its question waits for an answer. */
  public boolean asks() {
    return text.kind() == Slide.Kind.QUESTION;
  }
}
