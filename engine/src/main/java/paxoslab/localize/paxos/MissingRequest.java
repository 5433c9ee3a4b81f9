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

/** Finds the condition at which a peer stopped although it still had to send a request. */
public final class MissingRequest {
  private final Finding finding;
  private final TraceIndex index;
  private final PeerReplay peer;
  private final List<Class<?>> owed;

  /**
   * Prepares a search for a peer that stopped too early.
   *
   * @param owed the request types that it still has to send
   */
  public MissingRequest(FailedRun run, Class<?>... owed) {
    this.finding = run.finding;
    this.index = run.index;
    this.peer = run.peer();
    this.owed = List.of(owed);
  }

  /**
   * Searches for the {@linkplain paxoslab.host.Host turn} in which the peer could have continued,
   * latest first.
   */
  public Optional<String> line() {
    int latest = latest();
    int started = peer.turn(finding.at());
    IntStream turns =
        Cause.NO_PREPARE.id().equals(finding.cause())
            ? IntStream.of(started).filter(turn -> turn >= 0)
            : IntStream.range(latest + 1, peer.turns())
                .map(i -> latest + peer.turns() - i)
                .filter(this::mayResume)
                .limit(WrongCondition.MOST_TURNS);
    return turns
        .mapToObj(this::lineThatStops)
        .flatMap(Optional::stream)
        .findFirst()
        .or(this::lineAfterPause);
  }

  /**
   * The line at which a task resumed after pausing for a lost request, and then ended without any
   * condition stopping it.
   */
  private Optional<String> lineAfterPause() {
    return IntStream.range(0, peer.turns())
        .filter(
            turn ->
                index
                    .event(peer.heard(turn).event())
                    .filter(TraceEvent.Timer.class::isInstance)
                    .flatMap(timer -> index.event(timer.cause()))
                    .filter(lost -> lost instanceof TraceEvent.Timeout && isOwed(lost))
                    .isPresent())
        .filter(turn -> isIdle(peer.last(peer.upTo(turn))))
        .mapToObj(turn -> Optional.ofNullable(peer.lineAfterWait(turn)))
        .flatMap(Optional::stream)
        .reduce((earlier, later) -> later);
  }

  private boolean isOwed(TraceEvent lost) {
    return index.request(lost).filter(send -> owed.contains(send.msg().getClass())).isPresent();
  }

  private static boolean isIdle(List<Effect> effects) {
    return effects.stream()
        .noneMatch(e -> e instanceof Effect.SetTimer || e instanceof Effect.SendRequest);
  }

  /** The last turn in which the peer sent a request of these types. */
  private int latest() {
    return index
        .before(finding.at() + 1, Send.class)
        .filter(send -> send.from() == finding.peer() && owed.contains(send.msg().getClass()))
        .reduce((earlier, later) -> later)
        .map(send -> peer.turn(send.cause()))
        .orElse(peer.turns());
  }

  /** True if a task of the peer may resume in this turn, after a reply, a timeout or a timer. */
  private boolean mayResume(int turn) {
    return index
        .event(peer.heard(turn).event())
        .filter(
            e ->
                e instanceof TraceEvent.Timer
                    || e instanceof TraceEvent.DeliverReply
                    || e instanceof TraceEvent.Timeout)
        .isPresent();
  }

  private Optional<String> lineThatStops(int turn) {
    // A peer that pauses will try again.
    boolean pauses = pauses(peer.last(peer.upTo(turn)));
    return peer.conditions(turn, turn)
        .filter(
            trial ->
                PeerReplay.sends(owed, trial.effects())
                    || (!pauses
                        && pauses(trial.effects())
                        && PeerReplay.sends(owed, peer.afterPauses(trial))))
        .reduce((earlier, later) -> later)
        .map(trial -> trial.here().at());
  }

  private static boolean pauses(List<Effect> effects) {
    return effects.stream().anyMatch(Effect.SetTimer.class::isInstance);
  }
}
