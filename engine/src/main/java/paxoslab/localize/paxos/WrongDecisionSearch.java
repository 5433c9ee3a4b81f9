package paxoslab.localize.paxos;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntPredicate;
import paxoslab.api.ChooseArgs;
import paxoslab.host.IsolatedPeer.Turn;
import paxoslab.host.Stimulus;
import paxoslab.localize.replay.FailedRun;
import paxoslab.localize.replay.PeerReplay;
import paxoslab.rules.Cause;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent.DeliverReply;
import paxoslab.trace.TraceEvent.StatusIs;
import paxoslab.wire.Location;
import paxoslab.wire.Messages;

/**
 * Finds the line that recorded a wrong decision. The trace has only the line of {@code status} that
 * returned it.
 */
public final class WrongDecisionSearch {
  private final FailedRun run;
  private final StatusIs status;
  private final PeerReplay peer;
  private final int turn;

  private WrongDecisionSearch(FailedRun run, StatusIs status) {
    this.run = run;
    this.status = status;
    peer = run.blamedNodeReplay();
    turn = peer.turnStartedBy(status.cause());
  }

  /** Empty unless the violation is a status of CHOSEN that one line brings about. */
  public static Optional<Finding> explain(FailedRun run) {
    return run.violatingEvent instanceof StatusIs status && status.isChosen()
        ? new WrongDecisionSearch(run, status).search()
        : Optional.empty();
  }

  private Optional<Finding> search() {
    IntPredicate isWrongAfter = lines -> endsWrong(peer.turnsUpTo(turn, lines));
    if (turn < 0 || isWrongAfter.test(0) || !isWrongAfter.test(PeerReplay.ALL_LINES)) {
      return Optional.empty();
    }
    Location line = peer.lineThatChanges(turn, isWrongAfter);
    if (line == null) {
      return Optional.empty();
    }
    String reason = "status(%d) returns that value after this line".formatted(status.seq());
    if (instanceOfReply().equals(Optional.of(status.seq()))) {
      return Optional.of(run.withRelatedLine(line, reason).lineRanAt(status.id()));
    }
    // A handler, or the work on another instance, may be correct, so status remains the first line
    // to read.
    Finding withRequest =
        withEvidence(run.finding, status.cause()).withNote(line.withoutMethod(), reason);
    return Optional.of(blameRestart(withRequest));
  }

  /** The instance of the reply after which the status was wrong; empty after any other input. */
  private Optional<Integer> instanceOfReply() {
    return run.index
        .event(status.cause())
        .filter(DeliverReply.class::isInstance)
        .flatMap(run.index::request)
        .map(request -> Messages.seq(request.msg()));
  }

  /** Replays the peer's requests with and without its crashes, to see whether those matter. */
  private Finding blameRestart(Finding finding) {
    List<Turn> withCrashes = new ArrayList<>();
    int restartTurn = -1;
    List<Turn> turns = peer.turnsUpTo(turn);
    for (int i = 0; i < turns.size(); i++) {
      Stimulus stimulus = turns.get(i).stimulus();
      if (stimulus instanceof Stimulus.Restart) {
        restartTurn = i;
      }
      // A restart renumbers calls and timers, so their ends wouldn't fit both replays.
      if (restartTurn < 0 || !endsWait(stimulus)) {
        withCrashes.add(turns.get(i));
      }
    }
    // A decision that such a reply completed arrives as a choose instead.
    instanceOfReply()
        .map(seq -> new ChooseArgs(seq, Objects.requireNonNull(status.value())))
        .map(choose -> new Stimulus.Deliver(PeerReplay.PROBE_DELIVERY_ID, choose))
        .ifPresent(delivery -> withCrashes.add(new Turn(status.t(), delivery)));
    List<Turn> withoutCrashes = new ArrayList<>(withCrashes);
    withoutCrashes.removeIf(input ->
        input.stimulus() instanceof Stimulus.Crash || input.stimulus() instanceof Stimulus.Restart);
    if (restartTurn < 0
        || !endsWrong(withCrashes)
        || endsWrong(withoutCrashes)
        || peer.replayUntilFault(withoutCrashes).size() < withoutCrashes.size()) {
      return finding;
    }
    return withEvidence(finding, peer.inputOf(restartTurn).event())
        .followedBy(
            "That would not have happened without %s's restart"
                .formatted(run.index.name(status.peer())))
        .because(Cause.RESTORED_WRONG);
  }

  private static boolean endsWait(Stimulus stimulus) {
    return stimulus instanceof Stimulus.ReplyArrived
        || stimulus instanceof Stimulus.NoReply
        || stimulus instanceof Stimulus.TimerFired;
  }

  private static Finding withEvidence(Finding finding, int event) {
    return finding.shownBy(FailedRun.mergeEventIds(finding.evidence(), event), finding.where());
  }

  private boolean endsWrong(List<Turn> turns) {
    return peer.statusAfter(turns, status.seq())
        .filter(reported -> Objects.equals(reported.value(), status.value()))
        .isPresent();
  }
}
