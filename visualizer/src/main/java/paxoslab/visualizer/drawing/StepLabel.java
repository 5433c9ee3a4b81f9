package paxoslab.visualizer.drawing;

import java.util.Set;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;
import paxoslab.visualizer.playback.narration.EventLabels;
import paxoslab.visualizer.playback.narration.MessageLabel;
import paxoslab.visualizer.playback.narration.Milestone;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.visualizer.playback.state.ValueLabel;

/** The short label beside an event's symbol. Its text is empty for most events. */
record StepLabel(Kind kind, String text) {
  /** What the label says about a message, so that the message's arrow needn't repeat it. */
  enum Kind {
    /** The label names the message sent at the event. */
    MESSAGE,
    /** The label marks a retry of the what-if's message. */
    RETRY,
    /** The label marks the late arrival of the what-if's message. */
    LATE,
    OTHER
  }

  private static StepLabel of(String text) {
    return new StepLabel(Kind.OTHER, text);
  }

  static StepLabel at(int index, Plan plan) {
    String given = plan.whatIfSteps().labels().getOrDefault(index, plan.told().get(index));
    return given != null ? of(given) : own(index, plan);
  }

  private static StepLabel own(int index, Plan plan) {
    Timeline timeline = plan.timeline();

    TraceEvent event = timeline.event(index);
    // In a Paxos run, a call already has a label beside its symbol.
    boolean call = event instanceof TraceEvent.Call called && !called.isStores();
    boolean numbered = plan.evidence().containsKey(index);
    // Two chosen values are more informative than the rule that an acceptor violates.
    boolean proves =
        plan.proof().numbers().containsKey(index) && timeline.trace().failure().isPresent();
    if (plan.isOutcome() && numbered && (!proves || Milestone.choosesTwice(timeline))) {
      return inComparison(index, plan);
    }
    boolean worded = call || event instanceof TraceEvent.Result;
    boolean showsLabel =
        plan.isSlide()
            ? plan.cited().contains(index) && !worded
            : numbered && (plan.hasDisc(index) || !plan.isWordedProof());
    String words = showsLabel ? EventLabels.inShort(event, timeline) : "";
    if (!words.isEmpty() && plan.isBeforeThrow(index)) {
      return of(words + ", then throws");
    }
    // A number at a reply stands for the step that it confirms.
    int asked =
        showsLabel && words.isEmpty() && !plan.isSlide() ? Origins.trigger(timeline, index) : -1;
    boolean confirms = event instanceof TraceEvent.Reply;
    return of(asked < 0 || !confirms ? words : ServerTable.of(timeline).actionLabel(asked));
  }

  /**
   * The label of a step that a comparison captions beside the diagram. It prefers the message sent
   * there.
   */
  private static StepLabel inComparison(int index, Plan plan) {
    Timeline timeline = plan.timeline();

    TraceEvent event = timeline.event(index);
    Arrow own = plan.ending(index).orElse(null);
    boolean rejected =
        timeline.arrows().ending(index).anyMatch(a -> a.refusal(timeline).isPresent());
    if (own != null && (own.copy() || own.isDelayed(timeline))) {
      String text = (own.copy() ? "duplicate" : "1 s late") + (rejected ? ", rejected" : "");
      return new StepLabel(own.copy() ? Kind.OTHER : Kind.LATE, text);
    } else if (rejected && (own != null || timeline.phase(index) == Phase.STORE)) {
      return of("rejects");
    } else if (event instanceof TraceEvent.Result learned && learned.isChosen()) {
      String verb = timeline.matter().isJustLearned(index) ? "learns " : "knows ";
      return of(verb + ValueLabel.of(learned.value(), Wording.LABEL_VALUE, timeline));
    } else if (event instanceof TraceEvent.Call
        || (plan.focus().isEmpty() && event instanceof TraceEvent.Result)) {
      return of(""); // These events have their own labels.
    }
    // Beside a cluster with the rule, the first violation matters more than the chosen value.
    Set<Integer> wrong = plan.isManual() ? plan.whatIfSteps().wrong() : Set.of();
    boolean offends = wrong.contains(index) && wrong.stream().anyMatch(later -> later > index);
    return Milestone.decisions(timeline, Acceptors.of(timeline).instance(index)).stream()
        .filter(one -> one.index() == index && event instanceof TraceEvent.Reply && !offends)
        .map(chosen -> of(chosen.sentence()))
        .findFirst()
        .orElseGet(() -> ofSending(index, plan));
  }

  private static StepLabel ofSending(int index, Plan plan) {
    Timeline timeline = plan.timeline();
    TraceEvent event = timeline.event(index);
    Record sent = timeline.carries(index);
    boolean leads = Roles.of(timeline).begins(timeline).anyMatch(i -> i == index);
    boolean asks = event instanceof TraceEvent.Send && !timeline.isClient(timeline.lane(index));
    boolean differs =
        plan.content() instanceof Content.WhatIf whatIf && index >= whatIf.layout().divergence();
    boolean namesMessage =
        (asks && !leads) || (plan.focus().isEmpty() && timeline.bringsValue(index) && differs);
    if (sent == null || !namesMessage) {
      return of(EventLabels.inShort(event, timeline));
    }
    int message = plan.chosenMessage();
    int request = message < 0 ? -1 : timeline.matter().sentAt(message);
    boolean same = sent.equals(timeline.carries(request));
    return same && differs && asks && timeline.lane(request) == timeline.lane(index)
        ? new StepLabel(Kind.RETRY, "retry")
        : new StepLabel(Kind.MESSAGE, MessageLabel.of(sent, timeline).text());
  }
}
