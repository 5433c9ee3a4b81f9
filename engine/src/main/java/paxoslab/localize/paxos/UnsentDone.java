package paxoslab.localize.paxos;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import paxoslab.api.SeqArgs;
import paxoslab.host.Effect;
import paxoslab.host.IsolatedPeer;
import paxoslab.host.Stimulus;
import paxoslab.localize.replay.FailedRun;
import paxoslab.localize.replay.InversionSearch;
import paxoslab.localize.replay.PeerReplay;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Location;

/**
 * Finds out why a Paxos peer doesn't report a call of {@code done} to the other peers. Replays of
 * the peer alone show the condition that keeps the call from sending. They also make the same call
 * earlier: if it is reported then, the line that puts an end to this has changed the peer's state.
 */
public final class UnsentDone {
  private final FailedRun run;
  private final PeerReplay peer;
  private final int doneTurn;
  private final Stimulus.Done done;

  /** The number of peers that the call was reported to in the run. */
  private final long informedPeers;

  private UnsentDone(FailedRun run, int doneTurn, Stimulus.Done done) {
    this.run = run;
    this.peer = run.blamedNodeReplay();
    this.doneTurn = doneTurn;
    this.done = done;
    this.informedPeers = countReceivers(peer.lastTurnEffects(peer.turnsUpTo(doneTurn)));
  }

  /** The violation with its lines; empty if no replay reports the call, or a server made it. */
  public static Optional<Finding> explain(FailedRun run) {
    PeerReplay peer = run.blamedNodeReplay();
    int turn = peer.turnStartedBy(run.finding.at());
    return turn >= 0 && peer.inputOf(turn).stimulus() instanceof Stimulus.Done done
        ? new UnsentDone(run, turn, done).search()
        : Optional.empty();
  }

  private Optional<Finding> search() {
    String reason = "this condition kept done(%d) from sending".formatted(done.seq());
    Optional<Location> condition =
        peer.inversions()
            .invertEachCondition(doneTurn, doneTurn)
            .filter(trial -> informsMorePeers(trial.effects()))
            .map(InversionSearch.Trial::location)
            // A deeper condition only computes a result for the one that decides.
            .min(Comparator.comparingInt(location -> location.stack().size()))
            .map(Effect.Located::at);
    return blameEarlierChange()
        .map(change -> change.withNote(condition.map(Location::withoutMethod).orElse(null), reason))
        .or(() -> condition.map(line -> run.withRelatedLine(line, reason)));
  }

  private Optional<Finding> blameEarlierChange() {
    if (!isReportedAfter(0, PeerReplay.ALL_LINES)) {
      return Optional.empty();
    }
    int turn =
        PeerReplay.firstWrong(
            0, doneTurn - 1, earlier -> !isReportedAfter(earlier, PeerReplay.ALL_LINES));
    int event = peer.inputOf(turn).event();
    if (event == TraceEvent.NONE || isReportedAfter(turn, PeerReplay.ALL_LINES)) {
      return Optional.empty();
    }
    String reason =
        "done(%d) would have been reported before this line ran at event %d, but not after it"
            .formatted(done.seq(), event);
    List<Integer> evidence = FailedRun.mergeEventIds(run.finding.evidence(), event);
    return Optional.ofNullable(peer.lineThatChanges(turn, lines -> !isReportedAfter(turn, lines)))
        .map(line -> run.withRelatedLine(line, reason).lineRanAt(event))
        .map(blamed -> blamed.shownBy(evidence, blamed.where()));
  }

  /** True if the call reaches more peers when it comes after so many lines of an earlier turn. */
  private boolean isReportedAfter(int turn, int lines) {
    List<IsolatedPeer.Turn> turns = peer.turnsUpTo(turn, lines);
    turns.add(new IsolatedPeer.Turn(peer.inputOf(turn).nowMicros(), done));
    return informsMorePeers(peer.lastTurnEffects(turns));
  }

  private boolean informsMorePeers(List<Effect> effects) {
    return countReceivers(effects) > informedPeers;
  }

  private long countReceivers(List<Effect> effects) {
    return effects.stream()
        .<Integer>mapMulti((effect, receivers) -> {
          if (effect instanceof Effect.SendRequest sent
              && sent.to() != peer.node()
              && sent.request() instanceof SeqArgs report
              && report.seq() >= done.seq()) {
            receivers.accept(sent.to());
          }
        })
        .distinct()
        .count();
  }
}
