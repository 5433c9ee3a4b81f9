package paxoslab.visualizer.steps;

import java.util.List;
import org.jspecify.annotations.Nullable;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.playback.narration.Slide;
import paxoslab.visualizer.playback.source.Snippet;

/**
 * What one press of a key shows.
 *
 * @param index the event at which the playhead stands
 * @param shown the last event that has happened; an answer may lie after its question's event
 * @param events the events that the text is about
 * @param diagram the content of the space-time diagram
 * @param code the student's lines that replace the diagram, at the end of a failure; else null
 */
public record Step(
    int index,
    int shown,
    List<Integer> events,
    Slide text,
    Content diagram,
    @Nullable Snippet code) {
  /** True while its question waits for an answer. */
  public boolean asks() {
    return text.kind() == Slide.Kind.QUESTION;
  }
}
