package paxoslab.visualizer.branch;

import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.explore.LiveRun;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.LaneOrder;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.narration.Milestone;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.selection.EventSelection;

/**
 * A run in a {@link WhatIf} tree. It is either the root, or a run that differs from its parent by
 * one {@link WhatIfChange}, such as a different fate (lost, late, duplicated) for one message.
 *
 * <p>The root is either a recorded run or a manual run, in which the user decides every step. A
 * branch is normally simulated on demand. In a <em>prerecorded</em> tree, the peers' code is
 * missing, so the branches come from traces that were saved with a lecture.
 */
public final class Branch {
  /** With more fates, there is no room for a label as long as {@code It arrives, as it ran}. */
  private static final int MAX_FATES_WITH_LONG_LABEL = 4;

  private final int number;
  private final @Nullable Branch parent;
  private final @Nullable WhatIfChange change;
  private final Timeline timeline;
  private final MessageChoices messageChoices;

  /**
   * If the peers' code is missing, the user can change only these messages, whose other fates were
   * recorded in advance. Null if the code is available.
   */
  private final @Nullable List<InFlightMessage> prerecordedMessages;

  static Branch root(Trace trace) {
    return new Branch(
        /* number= */ 0,
        /* parent= */ null,
        /* change= */ null,
        trace,
        /* prerecordedMessages= */ null);
  }

  /** A root in which only the given messages can be changed. */
  static Branch prerecordedRoot(Trace trace, List<InFlightMessage> messages) {
    return new Branch(/* number= */ 0, /* parent= */ null, /* change= */ null, trace, messages);
  }

  /** Creates a child of this run. A prerecorded child allows no further change. */
  Branch child(int childNumber, WhatIfChange difference, Trace trace) {
    return new Branch(childNumber, this, difference, trace, isPrerecorded() ? List.of() : null);
  }

  private Branch(
      int number,
      @Nullable Branch parent,
      @Nullable WhatIfChange change,
      Trace trace,
      @Nullable List<InFlightMessage> prerecordedMessages) {
    this.prerecordedMessages = prerecordedMessages;
    this.number = number;
    this.parent = parent;
    this.change = change;
    this.timeline = new Timeline(trace);
    if (parent != null) {
      LaneOrder.inherit(timeline, parent.timeline);
    }
    this.messageChoices = new MessageChoices(timeline);
  }

  /** 0 for the root. Other branches are numbered in order of creation. */
  public int number() {
    return number;
  }

  /** The run that this one diverges from; empty for the root. */
  public Optional<Branch> parent() {
    return Optional.ofNullable(parent);
  }

  /** The in-flight message that a change applies to. */
  public InFlightMessage message(WhatIfChange fate) {
    return optionsAt(fate.lastSharedEvent()).waiting().stream()
        .filter(message -> message.sendId() == fate.messageId())
        .findFirst()
        .orElseThrow();
  }

  /** The label of a fate in the user's list of options, such as {@code It is lost}. */
  public String fateLabel(WhatIfChange option) {
    String label = "It " + option.fate();
    if (!option.isUnchanged()) {
      return label;
    }
    boolean isReceived = timeline.arrows().leaving(option.messageId()).anyMatch(Arrow::isHeard);
    // Don't claim that a message arrives if nobody receives it in this run.
    if (option.kind() == WhatIfChange.Kind.DELIVER
        && (!isReceived || message(option).fates().size() > MAX_FATES_WITH_LONG_LABEL)) {
      return unchangedLabel();
    }
    return label + (number == 0 ? ", as it ran" : ", as before");
  }

  /** The short label of the option that leaves this run as it is. */
  String unchangedLabel() {
    return number == 0 ? "As it ran" : "Before this choice";
  }

  /** The number of changes between the root and this branch. */
  public int depth() {
    return parent == null ? 0 : parent.depth() + 1;
  }

  /** A description of the change, such as {@code drop accept 4 "a" from p1 to p0}. */
  public String title() {
    if (change != null) {
      return change.text();
    }
    return isManual() ? "nothing has happened" : "as it ran";
  }

  /** The change from the parent; null for the root. */
  public @Nullable WhatIfChange change() {
    return change;
  }

  public Timeline timeline() {
    return timeline;
  }

  public Trace trace() {
    return timeline.trace();
  }

  /**
   * True for a manual run, which starts with new peers and in which the user decides every step.
   */
  public boolean isManual() {
    return trace().header().scenario().equals(LiveRun.SCENARIO);
  }

  /** True if only the choices that were recorded in advance can be made. */
  public boolean isPrerecorded() {
    return prerecordedMessages != null;
  }

  /** The index of the last event that playback treats as a step. */
  public int lastStep() {
    int last = Math.max(0, timeline.size() - 1);
    while (last > 0 && !timeline.isStep(last)) {
      last--;
    }
    return last;
  }

  /**
   * The user's options after the step that contains an event. A manual run ignores the index,
   * because it can continue only at its end.
   */
  public WhatIfOptions optionsAt(int index) {
    if (prerecordedMessages != null) {
      return new WhatIfOptions(
          messageChoices.optionsAt(index).waiting().stream()
              .filter(prerecordedMessages::contains)
              .toList(),
          List.of());
    }
    return isManual()
        ? messageChoices.optionsAtManualEnd(LiveRun.now(trace()))
        : messageChoices.optionsAt(index);
  }

  /**
   * True if a message's delivery leads to the run's violation, or else to a milestone such as a
   * chosen value or a new leader. Changing such a message teaches more than changing one that only
   * reports a result. A client's messages count only if there is a single server.
   */
  public boolean outcomeDependsOn(InFlightMessage message) {
    BitSet causes = timeline.cached(Branch.class, this::findOutcomeCauses);
    boolean isBetweenServers =
        !timeline.isClient(message.from()) && !timeline.isClient(message.to());
    return (isBetweenServers || timeline.peerLanes().size() == 1)
        && timeline
            .arrows()
            .leaving(message.sendId())
            .anyMatch(arrow -> arrow.isHeard() && causes.get(arrow.end()));
  }

  /** The indexes of the events that lead to the violation, or else to the milestones. */
  private BitSet findOutcomeCauses() {
    List<Integer> all =
        Protocol.of(timeline).milestones(/* defaultInstance= */ 0).stream()
            .map(Milestone::index)
            .toList();
    List<Integer> withoutResults =
        all.stream().filter(i -> !(timeline.event(i) instanceof TraceEvent.Result)).toList();
    List<Integer> milestones = withoutResults.isEmpty() ? all : withoutResults;
    Set<Integer> proof = Evidence.of(timeline).events();
    return EventSelection.of(timeline).withCausesAndReplies(proof.isEmpty() ? milestones : proof);
  }

  /** The send indexes of the messages that the user delayed, latest change first. */
  public List<Integer> delayedSends() {
    return Stream.iterate(this, run -> run.change != null, run -> run.parent().orElseThrow())
        .flatMap(run -> Stream.ofNullable(run.change))
        .filter(ancestorChange -> ancestorChange.kind() == WhatIfChange.Kind.DELAY)
        .map(WhatIfChange::messageId)
        .toList();
  }
}
