package paxoslab.localize.paxos;

import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import paxoslab.api.AcceptArgs;
import paxoslab.api.PrepareArgs;
import paxoslab.api.PrepareReply;
import paxoslab.api.Request;
import paxoslab.diagnose.EventText;
import paxoslab.diagnose.TraceIndex;
import paxoslab.host.IsolatedPeer;
import paxoslab.host.Stimulus;
import paxoslab.localize.replay.FailedRun;
import paxoslab.localize.replay.PeerReplay;
import paxoslab.localize.replay.PeerReplay.ReplyProbe;
import paxoslab.rules.Cause;
import paxoslab.rules.Rules;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.PeerAnswer;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.VirtualTime;
import paxoslab.wire.Location;
import paxoslab.wire.Messages;

/**
 * Finds where a Paxos peer lost state, such as a promise, an accepted proposal or a decision. The
 * violation appears only when the peer later gives a wrong reply or result, often from correct
 * code.
 *
 * <p>A <i>turn</i> is the peer's handling of one input. For a wrong reply, the peer is replayed
 * alone up to an earlier turn, and is sent the same request there as a <i>probe</i>. One binary
 * search finds the first turn after which the probe gets the wrong reply, and another finds the
 * line within that turn. The search may also show that the state was never stored, or that it
 * expired with time.
 *
 * <p>For a wrong result of {@code status}, {@code min} or {@code max}, {@link LostResultSearch}
 * finds the loss. In both cases, this class adds its description to the violation.
 */
public final class LostStateSearch {
  private final FailedRun run;
  private final Finding finding;
  private final TraceIndex index;
  private final PeerReplay peer;

  /**
   * The point at which a peer's reply became wrong.
   *
   * @param turn the index among the peer's turns
   * @param line the line that made it wrong, or null
   * @param proved true if the reply was correct in a replay that changed only that line
   * @param cause how the peer lost the state
   * @param keptMicros how long it kept the state, if only time made it wrong; else 0
   */
  record Loss(int turn, @Nullable Location line, boolean proved, Cause cause, long keptMicros) {
    /**
     * A loss at a line. It isn't proved to be the bug, because the line may have been given wrong
     * data.
     */
    static Loss atLine(int turn, @Nullable Location line) {
      return new Loss(turn, line, /* proved= */ false, Cause.STATE_LOST, /* keptMicros= */ 0);
    }
  }

  public LostStateSearch(FailedRun run) {
    this.run = run;
    this.finding = run.finding;
    this.index = run.index;
    this.peer = run.blamedNodeReplay();
  }

  // ---- a reply to a request ----

  /**
   * Returns the violation with the point of loss, if an acceptor lost a promise or an acceptance.
   */
  public Optional<Finding> explainWrongReply() {
    return run.violatingEvent instanceof Reply reply
        ? findLossBehindReply(reply).map(this::withLoss)
        : Optional.empty();
  }

  private Optional<Loss> findLossBehindReply(Reply wrongReply) {
    ReplyProbe probe = probeFor(wrongReply).orElse(null);
    Reply earlierVote = isWrongRejection() ? null : contradictedVote(wrongReply).orElse(null);
    int replyTurn = peer.turnStartedBy(wrongReply.cause());
    // Search from the vote that the reply contradicts, or else from the peer's creation.
    int firstTurn = earlierVote == null ? 0 : peer.turnBefore(earlierVote.id());
    if (probe == null || firstTurn < 0 || firstTurn >= replyTurn) {
      return Optional.empty();
    }
    IntPredicate wrongAfter = turn -> peer.replyMatches(probe, turn, PeerReplay.ALL_LINES);
    if (wrongAfter.test(firstTurn)) {
      // The state is missing right after the vote, so the peer may never have stored it.
      return earlierVote != null && freshPeerKeepsVote(earlierVote, probe)
          ? Optional.of(
              new Loss(
                  firstTurn,
                  earlierVote.at(),
                  /* proved= */ false,
                  Cause.STATE_UNSTORED,
                  /* keptMicros= */ 0))
          : Optional.empty();
    }
    int lossTurn =
        wrongAfter.test(replyTurn - 1)
            ? PeerReplay.firstWrong(firstTurn, replyTurn - 1, wrongAfter)
            : replyTurn;
    // Send the probe at the time of that turn, but without running the turn.
    boolean expiredBeforeTurn =
        peer.replyMatches(probe, peer.turnsUpTo(lossTurn - 1), peer.inputOf(lossTurn).nowMicros());
    if (expiredBeforeTurn) {
      return Optional.of(findExpiry(probe, firstTurn, lossTurn));
    } else if (lossTurn == replyTurn) {
      return Optional.empty(); // No earlier turn lost the state.
    } else if (isWrongRejection() && handlesBallotOfSameInstance(lossTurn, wrongReply)) {
      return Optional.empty(); // The violation already says what the peer had promised.
    }
    Location line =
        peer.lineThatChanges(lossTurn, lines -> peer.replyMatches(probe, lossTurn, lines));
    return Optional.of(Loss.atLine(lossTurn, line));
  }

  /**
   * Finds the moment, in the idle time before {@code lossTurn}, at which the state from {@code
   * storedTurn} expired.
   */
  private Loss findExpiry(ReplyProbe probe, int storedTurn, int lossTurn) {
    List<IsolatedPeer.Turn> before = peer.turnsUpTo(lossTurn - 1);
    long idleSince = peer.inputOf(lossTurn - 1).nowMicros();
    int idleMicros =
        (int) Math.min(Integer.MAX_VALUE, peer.inputOf(lossTurn).nowMicros() - idleSince);
    int microsToExpiry =
        PeerReplay.firstWrong(
            0, idleMicros, micros -> peer.replyMatches(probe, before, idleSince + micros));
    long keptMicros = idleSince + microsToExpiry - peer.inputOf(storedTurn).nowMicros();
    // If the acceptor should have rejected, look for the condition that checked the time.
    boolean shouldHaveRejected = !run.isAbout(Rules.PROMISE_HONEST) && !isWrongRejection();
    Location line =
        shouldHaveRejected
            ? new WrongConditionSearch(run)
                .lineOfWrongReply()
                .map(Location::withoutMethod)
                .orElse(null)
            : null;
    return new Loss(storedTurn, line, /* proved= */ line != null, Cause.STATE_EXPIRED, keptMicros);
  }

  /**
   * True if a fresh peer answers the probe correctly after a prepare and the request of this vote.
   * Then the code that replies works, and the bug is in how the original peer handled the vote.
   */
  private boolean freshPeerKeepsVote(Reply earlierVote, ReplyProbe probe) {
    Request<?> request = index.request(earlierVote).orElseThrow().msg();
    List<IsolatedPeer.Turn> turns = peer.turnsUpTo(0); // Turn 0 creates the peer.
    PrepareArgs prepare = new PrepareArgs(Messages.seq(request), Messages.ballot(request));
    int prepareDeliveryId = PeerReplay.PROBE_DELIVERY_ID - 2;
    int voteDeliveryId = PeerReplay.PROBE_DELIVERY_ID - 1;
    long nowMicros = 0;
    turns.add(new IsolatedPeer.Turn(nowMicros, new Stimulus.Deliver(prepareDeliveryId, prepare)));
    turns.add(new IsolatedPeer.Turn(nowMicros, new Stimulus.Deliver(voteDeliveryId, request)));
    return !peer.replyMatches(probe, turns, nowMicros);
  }

  /**
   * True if the peer handled an accept in the turn of the loss, and reports that ballot when it is
   * sent a higher prepare.
   */
  private boolean storedAcceptance(Loss loss) {
    if (!(peer.inputOf(loss.turn()).stimulus() instanceof Stimulus.Deliver request)
        || !(request.request() instanceof AcceptArgs accept)) {
      return false;
    }
    Request<?> next = new PrepareArgs(accept.seq(), accept.n() + 1);
    return peer.replyMatches(
        new ReplyProbe(
            next, reply -> reply instanceof PrepareReply promise && promise.na() == accept.n()),
        loss.turn(),
        PeerReplay.ALL_LINES);
  }

  /**
   * The acceptor's earlier reply that the violating one contradicts. It is among the violation's
   * key events, its marks.
   */
  private Optional<Reply> contradictedVote(Reply wrongReply) {
    return finding.marks().stream()
        .flatMap(id -> index.event(id).stream())
        .filter(Reply.class::isInstance)
        .map(Reply.class::cast)
        .filter(earlier -> earlier.id() < wrongReply.id() && earlier.peer() == wrongReply.peer())
        .findFirst();
  }

  /** True if the violation is that an acceptor rejected a ballot without a reason. */
  private boolean isWrongRejection() {
    return run.isAbout(Rules.REFUSES_FRESH_BALLOT);
  }

  /** True if a peer handles a ballot of the same instance in this turn. */
  private boolean handlesBallotOfSameInstance(int turn, Reply wrongReply) {
    Request<?> rejected = index.request(wrongReply).orElseThrow().msg();
    return peer.inputOf(turn).stimulus() instanceof Stimulus.Deliver handled
        && Messages.ballot(handled.request()) >= 0
        && Messages.seq(handled.request()) == Messages.seq(rejected);
  }

  /**
   * Builds a probe that repeats the request of the wrong reply, and matches replies that are wrong
   * in the same way.
   */
  private Optional<ReplyProbe> probeFor(Reply wrongReply) {
    Request<?> request = index.request(wrongReply).map(TraceEvent.Send::msg).orElse(null);
    Predicate<Record> isOk = Messages::isYes;
    if (request == null) {
      return Optional.empty();
    } else if (run.isAbout(Rules.PROMISE_HONEST)) {
      // The promise didn't report what the acceptor had accepted.
      return contradictedVote(wrongReply)
          .flatMap(index::request)
          .map(
              accepted -> new ReplyProbe(request, reply -> omitsAcceptance(reply, accepted.msg())));
    } else if (run.isAbout(Rules.PROMISE_KEPT) || run.isAbout(Rules.PROMISE_RISES)) {
      // The acceptor replied ok to a ballot that its promise ruled out.
      return Optional.of(new ReplyProbe(request, isOk));
    } else if (isWrongRejection()) {
      return Optional.of(new ReplyProbe(request, isOk.negate()));
    }
    return Optional.empty();
  }

  /**
   * True for a promise that reports a ballot below this accept's, or that ballot with another
   * value.
   */
  private static boolean omitsAcceptance(Record reply, Request<?> accepted) {
    int acceptedBallot = Messages.ballot(accepted);
    return reply instanceof PrepareReply promise
        && promise.ok()
        && (promise.na() < acceptedBallot
            || (promise.na() == acceptedBallot
                && accepted instanceof AcceptArgs accept
                && !accept.v().equals(promise.va())));
  }

  // ---- a result of status, max or min ----

  /** Returns the violation with the point of loss, if the peer contradicts an earlier result. */
  public Optional<Finding> explainWrongResult() {
    return run.violatingEvent instanceof PeerAnswer result
        ? new LostResultSearch(run).find(result).map(this::withLoss)
        : Optional.empty();
  }

  // ---- the report's text ----

  /**
   * Two descriptions of a loss: a sentence to append to the violation's text, and a caption for a
   * diagram.
   */
  private record LossText(String sentence, String caption) {}

  /**
   * Returns the violation with the loss added as a step of its diagram, as a sentence, and as
   * highlighted evidence. The loss's line, if known, replaces the violation's. A wrong rejection
   * keeps its cause.
   */
  private Finding withLoss(Loss loss) {
    int trigger = peer.inputOf(loss.turn()).event();
    int event = immediateReplyTo(trigger).orElse(trigger);
    LossText text = describe(loss, trigger, event);
    // Mark only the promise, its loss and the wrong reply. Nothing between them matters.
    List<Integer> marks =
        finding.marks().stream().filter(id -> id < event || id == finding.at()).toList();
    boolean hasLine = loss.line() != null;
    Finding explained =
        finding
            .withSteps(
                new Finding.Step(event, text.caption()).blamed(isWrongRejection() && hasLine))
            .followedBy(text.sentence())
            .shownBy(
                FailedRun.mergeEventIds(finding.evidence(), event),
                hasLine ? loss.line() : finding.where())
            .marking(FailedRun.mergeEventIds(marks, event))
            .because(isWrongRejection() ? finding.cause() : loss.cause());
    if (explained.blamed().isPresent()) {
      // Reports take the line from a blamed step if there is one, so give it the same line.
      explained = explained.blaming(explained.where());
    }
    if (loss.cause() != Cause.STATE_EXPIRED) {
      // The loss happened at this event. Its number is an aside, which diagrams omit.
      explained = hasLine ? explained.lineRanAt(event) : explained;
      explained = explained.withAside(eventReference(event));
    }
    explained = explained.withNote(loss.line(), lineReason(loss));
    return loss.proved() ? explained.proved() : explained;
  }

  /** A replay sees only replies and results, so it can't tell what became of the state itself. */
  private String lineReason(Loss loss) {
    String output =
        run.violatingEvent instanceof Reply ? "the reply to that request" : "the result";
    return switch (loss.cause()) {
      case STATE_UNSTORED -> "voted here, but a request right after it gets the wrong reply";
      case STATE_EXPIRED -> "the reply changes with time, and depends on this condition";
      default -> output + " changes after this line";
    };
  }

  private LossText describe(Loss loss, int trigger, int event) {
    String when =
        index
            .event(trigger)
            .map(new EventText(index)::when)
            .orElse("when the simulator queried it");
    String name = index.name(finding.peer());
    if (loss.cause() == Cause.STATE_EXPIRED) {
      String kept = " kept that state for only %s".formatted(VirtualTime.format(loss.keptMicros()));
      return new LossText("It" + kept, name + kept);
    } else if (loss.cause() == Cause.STATE_UNSTORED && storedAcceptance(loss)) {
      String caption =
          "Accepting a ballot also promises that ballot, and %s had not stored that promise"
              .formatted(name);
      return new LossText(caption + eventReference(event), caption);
    } else if (loss.cause() == Cause.STATE_UNSTORED) {
      return new LossText(
          "It would have replied the same right after event %d".formatted(event),
          "%s would have given the wrong reply right after this step".formatted(name));
    } else if (isWrongRejection()) {
      return new LossText(
          "%s would have rejected that request from event %d on, %s".formatted(name, event, when),
          "%s would have rejected that request from this step on, %s".formatted(name, when));
    }
    return describeLowerPromise(event)
        .map(fall -> new LossText(fall + eventReference(event), fall))
        .orElse(
            new LossText(
                "It lost that state " + when + eventReference(event),
                "%s lost that state %s".formatted(name, when)));
  }

  /** Describes the event if the acceptor promises a lower ballot there than in its earlier vote. */
  private Optional<String> describeLowerPromise(int event) {
    if (!(run.violatingEvent instanceof Reply wrongReply)
        || !(index.event(event).orElse(null) instanceof Reply reply && Messages.isYes(reply.msg()))
        || !(index.request(reply).orElseThrow().msg() instanceof PrepareArgs lower)) {
      return Optional.empty();
    }
    return contradictedVote(wrongReply)
        .flatMap(index::request)
        .map(TraceEvent.Send::msg)
        .filter(vote -> Messages.seq(vote) == lower.seq() && Messages.ballot(vote) > lower.n())
        .map(vote ->
            "%s's promise fell from %d to %d"
                .formatted(index.name(reply.from()), Messages.ballot(vote), lower.n()));
  }

  private static String eventReference(int event) {
    return " (event %d)".formatted(event);
  }

  /**
   * The id of the reply that follows a delivery or a sync, if it was sent in the same turn. The
   * report has one row for both, under that id.
   */
  private Optional<Integer> immediateReplyTo(int delivery) {
    boolean isSync = index.event(delivery).orElse(null) instanceof TraceEvent.Disk;
    return (isSync
            ? index
                .eventsBefore(finding.at(), Reply.class)
                .filter(reply -> reply.id() > delivery && reply.peer() == finding.peer())
                .findFirst()
            : index.replyToDelivery(delivery))
        .map(TraceEvent::id)
        .filter(id -> id < finding.at() && peer.turnBefore(id) == peer.turnStartedBy(delivery));
  }
}
