package paxoslab.visualizer.playback.narration;

import java.util.Optional;
import paxoslab.api.PrepareReply;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Findings;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Replies;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.LogHistory;
import paxoslab.visualizer.playback.state.ReconstructedDisks;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.visualizer.playback.state.ValueLabel;

/** Writes the short label that a diagram shows beside an event in the proof of a violation. */
public final class EventLabels {

  private static final int MAX_VALUE_LENGTH = 10;

  private EventLabels() {}

  /** A label of about two words, such as {@code promises 4}; empty if the event needs more. */
  public static String shortLabel(TraceEvent event, Timeline timeline) {
    if (event instanceof TraceEvent.Reply reply && Replies.isAcceptorReply(reply.msg())) {
      return acceptorReplyLabel(reply, timeline);
    } else if (event instanceof TraceEvent.StatusIs result
        && result.isChosen()
        && !timeline.hasClients()) {
      return "reports " + ValueLabel.format(result.value(), MAX_VALUE_LENGTH, timeline);
    } else if (event instanceof TraceEvent.Done done) {
      return "done " + done.seq();
    }
    // A buggy server's request needn't match its state, so infer no action from it.
    boolean isRequestOfFailedRun =
        event instanceof TraceEvent.Send
            && timeline.trace().failure().isPresent()
            && LectureStops.of(timeline).notes().isEmpty();
    String label =
        labelFromViolation(event.id(), timeline)
            .orElseGet(
                () -> isRequestOfFailedRun ? "" : ServerTable.of(timeline).actionLabel(event.id()));
    if (event instanceof TraceEvent.Reply reply && timeline.trace().failure().isPresent()) {
      return label.isEmpty() && !Replies.isOk(reply.msg()) ? "rejects" : label;
    } else if (event instanceof TraceEvent.Disk disk) {
      String writeLabel =
          label.isEmpty() && disk.op() == TraceEvent.DiskOp.WRITE ? "writes to disk" : label;
      return ReconstructedDisks.of(timeline).isUndone(event) ? "not on disk yet" : writeLabel;
    }
    if (event instanceof TraceEvent.Kill) {
      LogHistory.Update update = ServerTable.of(timeline).log().updateAt(event.id(), event.peer());
      return update.action() == LogHistory.Action.LOSES ? "crashes, " + update.label() : "";
    }
    return label;
  }

  /**
   * The last label that the main violation's proof gives to an event in the same diagram column.
   * Empty if the run has lecture notes, which supply their own labels.
   */
  private static Optional<String> labelFromViolation(int index, Timeline run) {
    if (!LectureStops.of(run).notes().isEmpty()) {
      return Optional.empty();
    }
    return Findings.mainViolation(run.trace()).stream()
        .flatMap(finding ->
            finding.steps().stream()
                .filter(step -> !step.label().isEmpty() && run.has(step.event()))
                .filter(step ->
                    run.column(new ProofSteps(finding, run).placeOf(step)) == run.column(index)))
        .map(Finding.Step::label)
        .reduce((_, later) -> later);
  }

  /** Labels an acceptor's reply. The value that a promise reports is shown only if it is wrong. */
  private static String acceptorReplyLabel(TraceEvent.Reply reply, Timeline timeline) {
    int ballot = MessageLabel.requestBallot(reply, timeline);
    if (!(reply.msg() instanceof PrepareReply promise) || !promise.ok()) {
      return (Replies.isOk(reply.msg()) ? "accepts " : "rejects ") + ballot;
    }
    String value =
        promise.va() == null ? "" : ValueLabel.format(promise.va(), MAX_VALUE_LENGTH, timeline);
    if (Acceptors.isLoss(reply, timeline)) {
      return "promises " + ballot + ", forgets " + value;
    } else if (!Acceptors.isDishonest(reply, timeline)) {
      return "promises " + ballot;
    }
    String reports = promise.na() < 0 ? value : (promise.na() + " " + value).strip();
    return "promises " + ballot + ", reports " + (reports.isEmpty() ? "nothing" : reports);
  }
}
