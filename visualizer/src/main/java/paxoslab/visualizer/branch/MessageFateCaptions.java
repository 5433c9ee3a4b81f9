package paxoslab.visualizer.branch;

import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import paxoslab.api.PrepareReply;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.branch.WhatIfChange.Kind;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.MessageLabel;
import paxoslab.visualizer.playback.narration.Milestone;
import paxoslab.visualizer.playback.selection.EventSelection;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.visualizer.playback.state.ValueLabel;

/**
 * Describes what became of the <em>target</em> of a what-if, the message whose fate the user has
 * changed. An example is "The late message comes: p1 rejects it, having promised 5".
 *
 * <p>Usually the arrival of a delayed or duplicated target is a numbered step of the diagram. If it
 * is irrelevant to the outcome, the diagram omits it, and only a sentence mentions it.
 */
final class MessageFateCaptions {
  private final PathToMilestone path;
  private final Timeline run;

  /** The run that {@link #run} is compared with. */
  private final Timeline otherRun;

  MessageFateCaptions(PathToMilestone path, Timeline otherRun) {
    this.path = path;
    this.run = path.run();
    this.otherRun = otherRun;
  }

  /** The target, and its duplicate if it has one. */
  List<Arrow> targetCopies() {
    Arrow target = path.target();
    return target == null ? List.of() : run.arrows().leaving(target.start()).toList();
  }

  /**
   * The caption for the event at which one of {@link #targetCopies} ends; empty if it gets no step.
   */
  Optional<String> stepCaption(Arrow message) {
    if (isDelayedOrDuplicatedByUser(message)) {
      return isOmittedFromDiagram(message)
          ? Optional.empty()
          : Optional.of(describeArrival(message));
    } else if (run.trace().failure().isEmpty()
        && !message.copy()
        && path.rejection(message).isPresent()) {
      return Optional.of(describeRejection(message, "it"));
    }
    return Optional.empty();
  }

  /** A sentence on the target, for a diagram that shows the proof of a violation instead. */
  Optional<String> describeBesideProof() {
    Arrow target = path.target();
    if (path.fate() == Kind.DELAY && target != null && target.end() < 0) {
      return Optional.of("The rule is violated before the late message arrives.");
    }
    return omittedCopy()
        .map(message -> describeArrival(message) + ".")
        .or(() ->
            path.retransmission()
                .map(retry -> run.laneName(retry.from()) + " sends its request again."));
  }

  /**
   * Appends a step for a delayed target that arrives after all steps of a summary. It doesn't if
   * the message changes its receiver's state, because the table beside the diagram wouldn't show
   * that.
   */
  RunSummary appendLateArrival(RunSummary summary) {
    Arrow late = omittedCopy().orElse(null);
    if (late == null || late.copy() || summary.events().stream().anyMatch(i -> i >= late.end())) {
      return summary;
    }
    boolean changesState = late.isHeard() && path.rejection(late).isEmpty() && hasEffect(late);
    return changesState ? summary : summary.withLastStep(describeArrival(late));
  }

  private Optional<Arrow> omittedCopy() {
    return targetCopies().stream()
        .filter(this::isDelayedOrDuplicatedByUser)
        .filter(this::isOmittedFromDiagram)
        .findFirst();
  }

  /** A message that is still in flight at the end of the run doesn't count. */
  private boolean isDelayedOrDuplicatedByUser(Arrow message) {
    return message.end() >= 0 && path.fate() == (message.copy() ? Kind.TWICE : Kind.DELAY);
  }

  /**
   * True for a harmless duplicate that would crowd a proof, and for most messages that arrive after
   * the milestone being compared.
   */
  private boolean isOmittedFromDiagram(Arrow message) {
    if (message.copy()) {
      return run.trace().failure().isPresent() && !run.isPaxosAlone() && !hasEffect(message);
    }
    // Paxos draws a late arrival, unless a hidden bug makes the acceptors' state a guess by then.
    boolean hasHiddenBug =
        otherRun.trace().failure().isPresent() && run.trace().failure().isEmpty();
    if (message.isHeard() && run.isPaxosAlone() && !hasHiddenBug) {
      return false;
    }
    Milestone goal = path.goal();
    return goal != null && goal.index() < message.end();
  }

  /**
   * True if the receiver stores or sends something new, immediately or after waiting for its disk.
   */
  private boolean hasEffect(Arrow message) {
    int arrival = message.end();
    if (message.copy() && run.isPaxosAlone()) {
      IntFunction<Object> stateAfter = i -> Acceptors.of(run).at(i, path.instance(), message.to());
      return !stateAfter.apply(arrival - 1).equals(stateAfter.apply(run.lastOfStep(arrival)));
    }
    // An arrival that the whole run's diagram shows counts as an effect. But if the servers have
    // logs, a duplicate counts only if it causes an action in their table.
    boolean isInFullDiagram = EventSelection.of(run).forWholeRun().get(arrival);
    if (isInFullDiagram && (!message.copy() || ServerTable.of(run).log().isEmpty())) {
      return true;
    }
    return IntStream.range(arrival, run.size())
        .filter(i -> i == arrival || Origins.trigger(run, i) == arrival)
        .anyMatch(i -> !ServerTable.of(run).actionLabel(i).isEmpty());
  }

  /**
   * Says that the receiver rejects a request, and names its promise or later term if it has one.
   */
  String describeRejection(Arrow request, String requestName) {
    String rejects = run.laneName(request.to()) + " rejects " + requestName;
    if (run.isPaxosAlone()) {
      int promised = Acceptors.of(run).at(request.end(), path.instance(), request.to()).np();
      return promised > 0 ? rejects + ", having promised " + promised : rejects;
    }
    Roles.Role role = Roles.of(run).at(request.end(), request.to());
    int requestTerm = Roles.of(run).epochOfMessage(request.start(), run);
    return requestTerm >= 0 && role.epoch() > requestTerm
        ? rejects + ", having reached " + role.epochName() + " " + role.epoch()
        : rejects;
  }

  /** Describes the arrival or loss of a delayed or duplicated message. */
  private String describeArrival(Arrow message) {
    String receiver = run.laneName(message.to());
    String subject = message.copy() ? "The duplicate " : "The late message ";
    if (message.isLost()) {
      return subject + "can't reach " + receiver + " any more";
    } else if (!message.isHeard()) {
      boolean hasCrashed = run.killedAt(message.to()) < message.end();
      return subject
          + "comes when "
          + receiver
          + (hasCrashed ? " has crashed" : " no longer waits for it");
    } else if (path.rejection(message).isPresent()) {
      return subject + "comes: " + describeRejection(message, "it");
    }
    String reaches = subject + "reaches " + receiver;
    TraceEvent.Reply reply = run.answer(message.end()).orElse(null);
    if (!hasEffect(message)) {
      return reaches + ", and changes nothing";
    } else if (reply != null && message.copy()) {
      // A trace shows the reply, but not whether the server executed the request again.
      return reaches + ", which replies " + MessageLabel.of(reply.msg(), run).text();
    } else if (reply != null && run.isPaxosAlone()) {
      return "At last, " + describePaxosReply(receiver, reply.id());
    }
    return reaches;
  }

  private String describePaxosReply(String acceptor, int replyIndex) {
    if (run.carries(replyIndex) instanceof PrepareReply promise) {
      String value = promise.va() == null ? "nothing accepted" : ValueLabel.of(promise.va(), run);
      return "%s promises ballot %d and reports %s"
          .formatted(acceptor, run.matter().ballot(replyIndex), value);
    }
    return ManualRunCaptions.describeEvent(run, replyIndex);
  }
}
