package paxoslab.visualizer.playback.narration;

import org.apache.commons.lang3.StringUtils;
import paxoslab.diagnose.EventText;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.state.ValueLabel;

/** One sentence for each event of a run, in the words of the report. */
public record Captions(Timeline timeline) {
  private static final int VALUE = 40;

  /** The sentence for the event at {@code index}; for an empty trace, that it is empty. */
  public String at(int index) {
    if (timeline.size() == 0) {
      return "This trace holds no events.";
    } else if (index == 0 && !timeline.isStep(0)) {
      return "Nothing has happened yet.";
    }
    TraceEvent event = timeline.event(index);
    if (event instanceof TraceEvent.Note note && note.peer() == TraceEvent.NONE) {
      return note.shown(timeline::laneName);
    }
    return clause(index) + ".";
  }

  /** The sentence of an event without its full stop. */
  public String clause(int index) {
    String text =
        new EventText(timeline.run(), value -> ValueLabel.format(value, VALUE, timeline))
            .sentence(timeline.event(index));
    // A peer's name has no capital letter.
    boolean named = timeline.laneNames().stream().anyMatch(text::startsWith);
    return named ? text : StringUtils.capitalize(text);
  }
}
