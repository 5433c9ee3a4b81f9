package paxoslab.localize.paxos;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import paxoslab.diagnose.TraceIndex;
import paxoslab.host.Effect;
import paxoslab.localize.replay.FailedRun;
import paxoslab.localize.replay.PeerReplay;
import paxoslab.rules.Cause;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.Location;

/**
 * Finds the condition at which a Paxos peer stopped although it still had to send a request. It
 * replays the peer's last turns (its handling of one input each) with one condition inverted at a
 * time, until the peer sends a request of the missing type.
 */
public final class MissingRequest {
  private final Finding finding;
  private final TraceIndex index;
  private final PeerReplay peer;
  private final List<Class<?>> missingTypes;

  /**
   * Prepares a search for a peer that stopped too early.
   *
   * @param missingTypes the request types that it still has to send
   */
  public MissingRequest(FailedRun run, Class<?>... missingTypes) {
    this.finding = run.finding;
    this.index = run.index;
    this.peer = run.blamedNodeReplay();
    this.missingTypes = List.of(missingTypes);
  }

  /**
   * Returns the line at which the peer stopped. If it never sent a prepare, the turn of the start
   * call is searched. Otherwise the turns after its last request are, latest first.
   */
  public Optional<Location> line() {
    int lastSendingTurn = lastSendingTurn();
    int startTurn = peer.turnStartedBy(finding.at());
    IntStream turns =
        finding.hasCause(Cause.NO_PREPARE)
            ? IntStream.of(startTurn).filter(turn -> turn >= 0)
            : IntStream.range(lastSendingTurn + 1, peer.turnCount())
                .map(i -> lastSendingTurn + peer.turnCount() - i)
                .filter(this::mayResume)
                .limit(WrongConditionSearch.MAX_TURNS);
    return turns
        .mapToObj(this::lineThatStops)
        .flatMap(Optional::stream)
        .findFirst()
        .or(() -> lineAfterPause(lastSendingTurn));
  }

  /**
   * Handles a peer that has no retry loop. Returns the line at which a task woke from a sleep that
   * followed a timeout, and then neither sent a request nor slept again.
   */
  private Optional<Location> lineAfterPause(int lastSendingTurn) {
    return IntStream.range(lastSendingTurn + 1, peer.turnCount())
        .filter(turn ->
            index
                .event(peer.inputOf(turn).event())
                .filter(TraceEvent.Timer.class::isInstance)
                .flatMap(timer -> index.event(timer.cause()))
                .filter(timeout -> timeout instanceof TraceEvent.Timeout && hasMissingType(timeout))
                .isPresent())
        .filter(turn -> isIdle(peer.lastTurnEffects(peer.turnsUpTo(turn))))
        .mapToObj(turn -> Optional.ofNullable(peer.lineAfterWait(turn)))
        .flatMap(Optional::stream)
        .reduce((_, later) -> later);
  }

  private boolean hasMissingType(TraceEvent timeout) {
    return index
        .request(timeout)
        .filter(send -> missingTypes.contains(send.msg().getClass()))
        .isPresent();
  }

  private static boolean isIdle(List<Effect> effects) {
    return effects.stream()
        .noneMatch(
            event -> event instanceof Effect.SetTimer || event instanceof Effect.SendRequest);
  }

  /** The last turn in which the peer sent a request of these types. */
  private int lastSendingTurn() {
    return index
        .eventsBefore(finding.at() + 1, Send.class)
        .filter(
            send -> send.from() == finding.peer() && missingTypes.contains(send.msg().getClass()))
        .reduce((_, later) -> later)
        .map(send -> peer.turnStartedBy(send.cause()))
        .orElse(peer.turnCount());
  }

  /** True if a task of the peer may resume in this turn, after a reply, a timeout or a timer. */
  private boolean mayResume(int turn) {
    return index
        .event(peer.inputOf(turn).event())
        .filter(event ->
            event instanceof TraceEvent.Timer
                || event instanceof TraceEvent.DeliverReply
                || event instanceof TraceEvent.Timeout)
        .isPresent();
  }

  private Optional<Location> lineThatStops(int turn) {
    // An inversion also counts if it makes the peer sleep and then send the request.
    boolean originallySetsTimer = setsTimer(peer.lastTurnEffects(peer.turnsUpTo(turn)));
    return peer.inversions()
        .invertEachCondition(turn, turn)
        .filter(trial ->
            PeerReplay.sendsAnyOf(missingTypes, trial.effects())
                || (!originallySetsTimer
                    && setsTimer(trial.effects())
                    && PeerReplay.sendsAnyOf(
                        missingTypes, peer.inversions().fireTimersAfter(trial))))
        .reduce((_, later) -> later)
        .map(trial -> trial.location().at());
  }

  private static boolean setsTimer(List<Effect> effects) {
    return effects.stream().anyMatch(Effect.SetTimer.class::isInstance);
  }
}
