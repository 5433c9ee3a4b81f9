package paxoslab.visualizer.drawing;

import java.util.Set;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.EventLabels;
import paxoslab.visualizer.playback.narration.MessageLabel;
import paxoslab.visualizer.playback.narration.Milestone;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.visualizer.playback.state.ValueLabel;

/**
 * The short label beside an event's symbol, such as {@code learns "x"} or {@code retry}. Numbered
 * events and those that a lecture points to get one, and the text of most others is empty.
 *
 * <p>A <i>what-if</i> reruns a test after the user has chosen to drop, delay or duplicate one
 * message. The diagrams that compare the outcomes have their own rules for labels.
 */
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

  private static final StepLabel NONE = plain("");

  private static StepLabel plain(String text) {
    return new StepLabel(Kind.OTHER, text);
  }

  /** Returns an event's label. A text that the what-if or a violation supplies takes precedence. */
  static StepLabel at(int index, Plan plan) {
    String supplied = plan.whatIfSteps().labels().getOrDefault(index, plan.told().get(index));
    return supplied != null ? plain(supplied) : derive(index, plan);
  }

  private static StepLabel derive(int index, Plan plan) {
    Timeline timeline = plan.timeline();

    TraceEvent event = timeline.event(index);
    // In a Paxos run, a call already has a label beside its symbol.
    boolean isPaxosCall = event instanceof TraceEvent.PeerCall;
    boolean numbered = plan.evidence().contains(index);
    // A proof keeps its usual labels in a comparison, unless it can show two chosen values instead.
    boolean provesFailure =
        plan.proof().events().contains(index) && timeline.trace().failure().isPresent();
    if (plan.isOutcome() && numbered && (!provesFailure || Milestone.choosesTwice(timeline))) {
      return inComparison(index, plan);
    }
    boolean hasBox = new VoteMarks(plan).shownBy(index) != null;
    boolean hasOwnLabel = isPaxosCall || event instanceof TraceEvent.Result;
    boolean showsLabel =
        plan.isSlide()
            ? plan.cited().contains(index) && !hasOwnLabel
            : numbered && (plan.hasDisc(index) || (!plan.isWordedProof() && !hasBox));
    // The box says how an acceptor replies.
    if (!showsLabel || (hasBox && event instanceof TraceEvent.Reply)) {
      return NONE;
    }
    String text = EventLabels.shortLabel(event, timeline);
    if (!text.isEmpty()) {
      return plain(plan.isBeforeThrow(index) ? text + ", then throws" : text);
    }
    // Label a numbered reply with what the server did when it received the request.
    boolean isNumberedReply = !plan.isSlide() && event instanceof TraceEvent.Reply;
    int requestArrival = isNumberedReply ? Origins.trigger(timeline, index) : -1;
    return requestArrival < 0 ? NONE : plain(ServerTable.of(timeline).actionLabel(requestArrival));
  }

  /**
   * Labels a numbered event in the outcome of a what-if, where a full caption appears beside the
   * diagram.
   */
  private static StepLabel inComparison(int index, Plan plan) {
    Timeline timeline = plan.timeline();

    TraceEvent event = timeline.event(index);
    Arrow chosenArrow = plan.ending(index).orElse(null);
    boolean rejected =
        timeline.arrows().ending(index).anyMatch(arrow -> arrow.refusal(timeline).isPresent());
    if (chosenArrow != null && (chosenArrow.copy() || chosenArrow.isDelayed(timeline))) {
      String text =
          (chosenArrow.copy() ? "duplicate" : "1 s late") + (rejected ? ", rejected" : "");
      return new StepLabel(chosenArrow.copy() ? Kind.OTHER : Kind.LATE, text);
    } else if (rejected && (chosenArrow != null || timeline.phase(index) == Phase.OTHER)) {
      return plain("rejects");
    } else if (event instanceof TraceEvent.StatusIs learned && learned.isChosen()) {
      String verb = timeline.matter().isJustLearned(index) ? "learns " : "knows ";
      return plain(verb + ValueLabel.of(learned.value(), timeline));
    } else if (event instanceof TraceEvent.Call
        || (plan.focus().isEmpty() && event instanceof TraceEvent.Result)) {
      return NONE; // These events have their own labels.
    }
    // When a run is compared with one that obeys a rule, the step that breaks the rule is
    // labelled with that action, even if it also makes a value chosen.
    Set<Integer> wrong = plan.isManual() ? plan.whatIfSteps().wrong() : Set.of();
    boolean precedesAnotherWrongStep =
        wrong.contains(index) && wrong.stream().anyMatch(later -> later > index);
    if (precedesAnotherWrongStep || !(event instanceof TraceEvent.Reply)) {
      return forSentMessage(index, plan);
    }
    return Milestone.decisions(timeline, Acceptors.of(timeline).instance(index)).stream()
        .filter(decision -> decision.index() == index)
        .map(chosen -> plain(chosen.sentence()))
        .findFirst()
        .orElseGet(() -> forSentMessage(index, plan));
  }

  /**
   * Names the message that an event sends if that is informative, and otherwise describes the
   * event.
   */
  private static StepLabel forSentMessage(int index, Plan plan) {
    Timeline timeline = plan.timeline();
    TraceEvent event = timeline.event(index);
    Record sent = timeline.carries(index);
    boolean becomesLeader = Roles.of(timeline).leadershipStarts(timeline).anyMatch(i -> i == index);
    boolean isServerRequest =
        event instanceof TraceEvent.Send && !timeline.isClient(timeline.lane(index));
    boolean isAfterDivergence =
        plan.content() instanceof Content.WhatIf whatIf && index >= whatIf.layout().divergence();
    boolean namesMessage =
        (isServerRequest && !becomesLeader)
            || (plan.focus().isEmpty() && timeline.bringsValue(index) && isAfterDivergence);
    if (sent == null || !namesMessage) {
      return plain(EventLabels.shortLabel(event, timeline));
    }
    int message = plan.chosenMessage();
    int request = message < 0 ? -1 : timeline.matter().requestIndex(message);
    boolean isRetry =
        sent.equals(timeline.carries(request))
            && isAfterDivergence
            && isServerRequest
            && timeline.lane(request) == timeline.lane(index);
    return isRetry
        ? new StepLabel(Kind.RETRY, "retry")
        : new StepLabel(Kind.MESSAGE, MessageLabel.of(sent, timeline).text());
  }
}
