package paxoslab.visualizer.branch;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import paxoslab.explore.LiveRun;
import paxoslab.trace.Choice;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Timeline;

/**
 * The difference between a what-if branch and its parent. It is either a fate for one message, such
 * as its loss, or the next step of a manual run, in which the user decides everything.
 *
 * @param subject describes the message, as in {@code accept 4 "a" from p1 to p0}, or the step
 * @param spoken the subject as a lecturer would say it
 * @param messageId the id of the message's Send or Reply event; {@link TraceEvent#NONE} if the
 *     change concerns no single message
 * @param lastSharedEvent the index of the last unchanged event
 * @param choices the edits to the simulator's choices, by key. Zero removes a choice. There are no
 *     edits if the message already has this fate.
 */
public record WhatIfChange(
    Kind kind,
    String subject,
    String spoken,
    int messageId,
    int lastSharedEvent,
    Map<String, Long> choices) {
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
    /** In a manual run, the user calls or kills a peer, or changes the network. */
    STEP,
    /** In a manual run, virtual time passes. */
    WAIT
  }

  /** A description of the change, such as {@code drop accept 4 "a" from p1 to p0}. */
  public String text() {
    return text(subject);
  }

  String text(String description) {
    return switch (kind) {
      case DELIVER -> "deliver " + description;
      case DROP -> "drop " + description;
      case DELAY -> "delay " + description + " by 1 s";
      case TWICE -> "deliver " + description + " twice";
      case SOONER -> "deliver " + description + " sooner";
      case STEP, WAIT -> description;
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
  public String shortcutKey() {
    return "" + (kind.ordinal() + 1);
  }

  /** True if this is what happened in the run, so that nothing changes. */
  public boolean isUnchanged() {
    return choices.isEmpty() && messageId != TraceEvent.NONE;
  }

  /** A change at the end of a manual run. */
  static WhatIfChange atEndOf(
      Branch run, Kind kind, String description, String spoken, Map<String, Long> choices) {
    return new WhatIfChange(
        kind, description, spoken, TraceEvent.NONE, run.timeline().size() - 1, choices);
  }

  /** In a manual run, delivers several messages one microsecond apart. */
  public static WhatIfChange deliverAll(Branch run, List<InFlightMessage> messages) {
    Map<String, Long> edits = new LinkedHashMap<>();
    for (InFlightMessage inFlight : messages) {
      int extraMicros = messages.indexOf(inFlight);
      WhatIfChange delivery = inFlight.fates().getFirst();
      // A delivery's only nonzero edit is the message's latency.
      delivery
          .choices()
          .forEach((key, value) -> edits.put(key, value == 0 ? 0 : value + extraMicros));
    }
    String text =
        messages.size() == 1 ? messages.getFirst().text() : "all " + messages.size() + " messages";
    return atEndOf(
        run, Kind.DELIVER, text, messages.size() == 1 ? messages.getFirst().spoken() : text, edits);
  }

  /** A copy that also advances a manual run to a virtual time in microseconds. */
  WhatIfChange advancingTo(long micros) {
    Choice time = LiveRun.endChoice(micros);
    Map<String, Long> edits = new LinkedHashMap<>(choices);
    edits.put(time.key(), time.value());
    return new WhatIfChange(kind, subject, spoken, messageId, lastSharedEvent, edits);
  }

  /** A run's choices with this change applied. */
  Map<String, Long> applyTo(Trace run) {
    Map<String, Long> values = run.choiceValues();
    values.putAll(choices);
    values.values().removeIf(value -> value == 0);
    return values;
  }

  /**
   * The changed message's send in a branch; {@link TraceEvent#NONE} if its trace is cut earlier.
   */
  public int sendIn(Timeline branch) {
    return branch.has(messageId) ? messageId : TraceEvent.NONE;
  }
}
