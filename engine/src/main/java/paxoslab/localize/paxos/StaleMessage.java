package paxoslab.localize.paxos;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import paxoslab.api.ChooseArgs;
import paxoslab.diagnose.TraceIndex;
import paxoslab.host.Effect;
import paxoslab.host.Stimulus;
import paxoslab.localize.replay.FailedRun;
import paxoslab.localize.replay.PeerReplay;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.DeliverReply;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.Location;
import paxoslab.wire.Messages;

/**
 * Finds the line at which a Paxos peer misused a stale message. It may have counted a late vote for
 * the current round, or let an old done number (the argument of another peer's {@code done} call)
 * replace a newer one. The consequence appears much later.
 *
 * <p>The peer is replayed alone without the message, or with the handling of the message (its
 * <i>turn</i>) cut short. If it then behaves correctly, that turn is the cause.
 */
public final class StaleMessage {
  private static final Comparator<Send> LATEST_BALLOT =
      Comparator.<Send>comparingInt(send -> Messages.ballot(send.msg()))
          .thenComparingInt(TraceEvent::id);

  private final FailedRun run;
  private final Finding finding;
  private final TraceIndex index;
  private final PeerReplay peer;
  private final TraceEvent violatingEvent;

  public StaleMessage(FailedRun run) {
    this.run = run;
    this.finding = run.finding;
    this.index = run.index;
    this.peer = run.blamedNodeReplay();
    this.violatingEvent = run.violatingEvent;
  }

  // ---- votes ----

  /** The line at which a vote from another round or phase entered the current one. */
  public Optional<Location> lineOfVote() {
    int lastTurn = peer.turnStartedBy(violatingEvent.cause());
    if (lastTurn < 0) {
      return Optional.empty();
    }
    for (int turn : staleVoteTurns()) {
      if (turn >= 0
          && turn <= lastTurn
          && peer.inputOf(turn).stimulus() instanceof Stimulus.ReplyArrived vote
          && peer.replayWithStimulus(new Stimulus.NoReply(vote.call()), turn, lastTurn).stream()
              .noneMatch(this::repeatsViolation)) {
        return Optional.ofNullable(peer.firstLine(turn));
      }
    }
    return Optional.empty();
  }

  /** The turns of the votes in the evidence, except those for the latest request. */
  private List<Integer> staleVoteTurns() {
    List<DeliverReply> votes =
        finding.evidence().stream()
            .flatMap(id -> index.event(id).stream())
            .filter(DeliverReply.class::isInstance)
            .map(DeliverReply.class::cast)
            .filter(vote -> vote.to() == violatingEvent.peer())
            .toList();
    Optional<Send> latest =
        votes.stream().flatMap(vote -> index.request(vote).stream()).max(LATEST_BALLOT);
    return votes.stream()
        .filter(vote ->
            index
                .request(vote)
                .map(Send::msg)
                .filter(request -> !isSame(request, latest))
                .isPresent())
        .map(vote -> peer.turnStartedBy(vote.id()))
        .sorted(Comparator.reverseOrder())
        .toList();
  }

  private static boolean isSame(Object request, Optional<Send> latest) {
    return latest.map(Send::msg).filter(request::equals).isPresent();
  }

  private boolean repeatsViolation(Effect effect) {
    if (effect instanceof Effect.StatusIs status) {
      return violatingEvent instanceof TraceEvent.StatusIs wrong
          && status.seq() == wrong.seq()
          && status.fate() == wrong.fate();
    }
    return effect instanceof Effect.SendRequest sent
        && violatingEvent instanceof Send wrong
        && (sent.request().equals(wrong.msg())
            || (sent.request() instanceof ChooseArgs choose
                && choose.seq() == Messages.seq(wrong.msg())));
  }

  // ---- done numbers ----

  /** Blames the line at which an older done number replaced the latest. */
  public Optional<Finding> explainOverwrittenDone() {
    int lastTurn = peer.turnCount() - 1;
    int min = lastOf(minAfterEachTurn(peer.replay(peer.turnsUpTo(lastTurn))));
    int turn = peer.turnStartedBy(finding.at());
    IntPredicate staysLow =
        lines ->
            lastOf(minAfterEachTurn(peer.replay(peer.turnsUpTo(lastTurn, turn, lines)))) <= min;
    return turn < 0 || staysLow.test(0)
        ? Optional.empty()
        : Optional.ofNullable(peer.lineThatChanges(turn, staysLow))
            .map(line ->
                run.withRelatedLine(line, "handled the lower done number, and min() then stays low")
                    .lineRanAt(finding.at()));
  }

  /** Blames the line that last raised min, or else the one that received the last done number. */
  public Optional<Finding> explainUnusedDone() {
    int lastTurn = peer.turnCount() - 1;
    List<Integer> mins = minAfterEachTurn(peer.replay(peer.turnsUpTo(lastTurn)));
    int min = mins.get(lastTurn);
    int arrivalTurn =
        finding.evidence().contains(finding.at()) ? peer.turnStartedBy(finding.at()) : -1;
    int riseTurn =
        IntStream.rangeClosed(1, lastTurn).filter(t -> mins.get(t - 1) < min).max().orElse(-1);
    int turn = riseTurn < 0 ? arrivalTurn : riseTurn;
    if (turn < 0) {
      return Optional.empty();
    }
    IntPredicate hasRisen =
        lines -> lastOf(minAfterEachTurn(peer.replay(peer.turnsUpTo(riseTurn, lines)))) >= min;
    Location line = riseTurn < 0 ? peer.firstLine(turn) : peer.lineThatChanges(turn, hasRisen);
    return Optional.ofNullable(line)
        .map(place ->
            run.withRelatedLine(
                place, riseTurn < 0 ? "received the last done number" : "last raised min()"))
        .map(found -> turn == arrivalTurn ? found.lineRanAt(finding.at()) : found);
  }

  private static int lastOf(List<Integer> mins) {
    return mins.getLast();
  }

  /** The result of min() after each turn. */
  private static List<Integer> minAfterEachTurn(List<List<Effect>> turns) {
    List<Integer> mins = new ArrayList<>();
    int min = 0;
    for (List<Effect> turn : turns) {
      for (Effect effect : turn) {
        min = effect instanceof Effect.MinIs n ? n.number() : min;
      }
      mins.add(min);
    }
    return mins;
  }
}
