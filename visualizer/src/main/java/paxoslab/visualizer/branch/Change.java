package paxoslab.visualizer.branch;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import paxoslab.explore.LiveRun;
import paxoslab.trace.Choice;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;

/**
 * A different fate for one message, or the next step of a live run.
 *
 * @param kind the fate or step
 * @param subject the message, such as {@code accept 4 "a" from p1 to p0}, or the step
 * @param spoken the same as a lecturer would say it
 * @param message the id of the message's Send or Reply; none if the change concerns no single
 *     message
 * @param after the index of the last unchanged event
 * @param choices the overridden choices, where zero removes one; empty if the run already went this
 *     way
 */
public record Change(
    Kind kind, String subject, String spoken, int message, int after, Map<String, Long> choices) {
  public enum Kind {
    /** The message arrives before any other. */
    DELIVER,
    /** The message is lost. */
    DROP,
    /** The message arrives a second later. */
    DELAY,
    /** The message arrives twice. */
    TWICE,
    /** The message overtakes others that arrived first in the recorded run. */
    SOONER,
    /** In a live run, the user calls or kills a peer. */
    STEP,
    /** In a live run, virtual time passes. */
    WAIT
  }

  /** A description of the change, such as {@code drop accept 4 "a" from p1 to p0}. */
  public String text() {
    return text(subject);
  }

  String text(String words) {
    return switch (kind) {
      case DELIVER -> "deliver " + words;
      case DROP -> "drop " + words;
      case DELAY -> "delay " + words + " by 1 s";
      case TWICE -> "deliver " + words + " twice";
      case SOONER -> "deliver " + words + " sooner";
      case STEP, WAIT -> words;
    };
  }

  /** The fate of its message, such as {@code is lost}; empty if it concerns no message. */
  public String fate() {
    return switch (kind) {
      case DELIVER -> "arrives";
      case DROP -> "is lost";
      case DELAY -> "is 1 s late";
      case TWICE -> "comes twice";
      case SOONER -> "arrives sooner";
      case STEP, WAIT -> "";
    };
  }

  /** The "If ..., " clause that starts the sentence about the outcome. */
  public String condition() {
    return "If " + spoken + " " + fate() + ", ";
  }

  /** The keyboard key that selects this change. */
  public String key() {
    return "" + (kind.ordinal() + 1);
  }

  /** True if this is what happened in the run, so that nothing changes. */
  public boolean isUnchanged() {
    return choices.isEmpty() && message != TraceEvent.NONE;
  }

  /** A change at the end of a manual run. */
  static Change of(Branch run, Kind kind, String words, String spoken, Map<String, Long> choices) {
    return new Change(kind, words, spoken, TraceEvent.NONE, run.timeline().size() - 1, choices);
  }

  /** In a manual run, delivers several messages one microsecond apart. */
  public static Change together(Branch run, List<InFlight> some) {
    Map<String, Long> edits = new LinkedHashMap<>();
    for (InFlight one : some) {
      int wait = some.indexOf(one);
      one.fates().get(0).choices().forEach((key, t) -> edits.put(key, t == 0 ? 0 : t + wait));
    }
    String text = some.size() == 1 ? some.get(0).text() : "all " + some.size() + " messages";
    return of(run, Kind.DELIVER, text, some.size() == 1 ? some.get(0).spoken() : text, edits);
  }

  /** A copy that also advances a manual run to a virtual time in microseconds. */
  Change until(long micros) {
    Choice time = LiveRun.until(micros);
    Map<String, Long> edits = new LinkedHashMap<>(choices);
    edits.put(time.key(), time.value());
    return new Change(kind, subject, spoken, message, after, edits);
  }

  /** A run's choices with this change applied. */
  Map<String, Long> in(Trace run) {
    Map<String, Long> values = run.choiceValues();
    values.putAll(choices);
    values.values().removeIf(value -> value == 0);
    return values;
  }
}
