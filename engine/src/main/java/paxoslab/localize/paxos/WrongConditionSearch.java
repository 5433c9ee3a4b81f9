package paxoslab.localize.paxos;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.api.AcceptArgs;
import paxoslab.api.AcceptReply;
import paxoslab.api.ChooseArgs;
import paxoslab.api.PrepareArgs;
import paxoslab.api.PrepareReply;
import paxoslab.api.Request;
import paxoslab.diagnose.TraceIndex;
import paxoslab.host.Effect;
import paxoslab.host.Stimulus;
import paxoslab.localize.replay.FailedRun;
import paxoslab.localize.replay.PeerReplay;
import paxoslab.rules.Cause;
import paxoslab.rules.HostRules;
import paxoslab.rules.Rules;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.Location;
import paxoslab.wire.Messages;

/**
 * Finds the wrong condition in a Paxos peer's code. The line that sends a violating message is
 * usually correct: the bug is in an earlier comparison, such as one that checks a ballot or counts
 * a reply.
 *
 * <p>A <i>turn</i> is the peer's handling of one input. The peer is replayed alone, each time with
 * a different condition of a suspect turn inverted. A condition whose inversion makes the peer
 * behave correctly is the line to report. Each public method handles one kind of violation: it
 * selects the suspect turns, and defines correct behaviour by the peer's outputs ({@link Effect}s).
 *
 * <p>A search takes the turn in which to invert, and the last turn to replay. The "InFirstMethod"
 * variant tries only conditions in the same method as the turn's first one. With {@code
 * Located::at} that is the innermost method, and with {@code Located::entry} the one that the
 * simulator called.
 */
public final class WrongConditionSearch {
  /** The most {@linkplain paxoslab.host.Host turns} that are tried. */
  static final int MAX_TURNS = 8;

  static final List<Class<?>> PROPOSER_REQUESTS = List.of(PrepareArgs.class, AcceptArgs.class);

  private final FailedRun run;
  private final Finding finding;
  private final TraceIndex index;
  private final PeerReplay peer;
  private final TraceEvent violatingEvent;

  /** The turn in which the violation appears, or -1. */
  private final int violationTurn;

  public WrongConditionSearch(FailedRun run) {
    this.run = run;
    this.finding = run.finding;
    this.index = run.index;
    this.peer = run.blamedNodeReplay();
    this.violatingEvent = run.violatingEvent;
    this.violationTurn = peer.turnStartedBy(violatingEvent.cause());
  }

  // ---- a wrong reply ----

  /**
   * Finds the condition that made an acceptor reply ok when it had to reject, or made a learner
   * ignore a choose message, which announces a decision.
   */
  public Optional<Location> lineOfWrongReply() {
    boolean isChoose = finding.violates(Rules.CHOOSE_BELIEVED);
    Predicate<List<Effect>> isCorrect = isChoose ? this::knowsTheDecision : this::rejectsForPromise;
    return violationTurn < 0
        ? Optional.empty()
        : peer.inversions().lastFixingCondition(violationTurn, violationTurn, isCorrect);
  }

  /**
   * True if the acceptor rejects, and reports a promise at least as high as the request's ballot.
   * Any other rejection would mean that an unrelated condition was inverted.
   */
  private boolean rejectsForPromise(List<Effect> effects) {
    int requestBallot =
        index.request(violatingEvent).map(send -> Messages.ballot(send.msg())).orElse(0);
    List<Record> replies =
        effects.stream()
            .filter(Effect.SendReply.class::isInstance)
            .map(effect -> ((Effect.SendReply) effect).reply())
            .toList();
    return !replies.isEmpty()
        && replies.stream().noneMatch(Messages::isYes)
        && replies.stream()
            .mapToInt(WrongConditionSearch::reportedBallot)
            .allMatch(n -> n >= requestBallot);
  }

  private static int reportedBallot(Record reply) {
    if (reply instanceof PrepareReply prepare) {
      return prepare.n();
    }
    return reply instanceof AcceptReply accept ? accept.n() : -1;
  }

  private boolean knowsTheDecision(List<Effect> effects) {
    return effects.stream()
        .anyMatch(effect ->
            effect instanceof Effect.StatusIs status
                && status.seq() == seq()
                && status.value() != null);
  }

  // ---- an unjustified request ----

  /** The condition at which the proposer misread the promise whose value it had to adopt. */
  public Optional<Location> lineOfWrongAdoption() {
    return responseTurns(highestAcceptedFirst())
        .limit(MAX_TURNS)
        .flatMap(turn -> lineThatSelectsValue(turn).stream())
        .findFirst();
  }

  /**
   * A condition that changes the accept's value, but not its time. Sending it earlier, with fewer
   * promises, would give the right value only by chance.
   */
  private Optional<Location> lineThatSelectsValue(int turn) {
    List<Location> lines =
        peer.inversions()
            .invertEachCondition(turn, violationTurn)
            .filter(trial -> proposesRequiredValue(trial.effects()))
            .filter(trial -> proposesRequiredValue(peer.lastTurnEffects(trial.turns())))
            .flatMap(trial -> Stream.ofNullable(trial.location().at()))
            .toList();
    return lines.stream()
        .filter(line -> line.methodOrLine().equals(lines.getFirst().methodOrLine()))
        .reduce((_, later) -> later);
  }

  /** Blames the condition that let the proposer count a rejection or a timeout as a vote. */
  public Optional<Finding> explainMiscount() {
    if (violatingEvent instanceof TraceEvent.Reply) {
      // An acceptor's later reply exposed the violation, so no proposer's turn can be tested.
      return Optional.empty();
    }
    // An inverted condition may try to read a missing reply, so ignore exceptions.
    Predicate<List<Effect>> isCorrect = effects -> avoidsViolation(withoutException(effects));
    return responseTurns(Comparator.comparing(this::deliversVote))
        .filter(this::isCountedAsVote)
        .limit(MAX_TURNS)
        .flatMap(turn ->
            searchResponseHandler(turn, isCorrect)
                .map(line -> describeMiscount(turn, line))
                .stream())
        .findFirst();
  }

  /** Searches the first method of a turn, which is the one that reads the reply. */
  private Optional<Location> searchResponseHandler(int turn, Predicate<List<Effect>> isCorrect) {
    return peer.inversions()
        .lastFixingConditionInFirstMethod(turn, violationTurn, Effect.Located::at, isCorrect);
  }

  /** The condition that let the latest start launch another proposer for the same instance. */
  public Optional<Location> lineOfRivalProposer() {
    List<Integer> starts = startTurns(peer.turnCount() - 1);
    int latest = starts.isEmpty() ? 0 : starts.getLast();
    return peer.inversions()
        .lastFixingConditionInFirstMethod(
            latest,
            latest,
            Effect.Located::entry,
            effects -> !PeerReplay.sendsAnyOf(PROPOSER_REQUESTS, effects));
  }

  /**
   * The condition that let a second start of an instance launch a second proposer; empty if the
   * wrong request is also sent without it.
   */
  public Optional<Location> lineOfSecondStart() {
    List<Integer> starts = startTurns(violationTurn);
    return starts.size() < 2
        ? Optional.empty()
        : peer.inversions()
            .lastFixingConditionInFirstMethod(
                starts.getLast(), violationTurn, Effect.Located::entry, this::avoidsConflict);
  }

  /**
   * True if the peer avoids the violation. For two values in one ballot, it is enough that its
   * accepts with that ballot agree.
   */
  private boolean avoidsConflict(List<Effect> effects) {
    if (avoidsViolation(effects)) {
      return true;
    }
    return violatingEvent instanceof Send send
        && send.msg() instanceof AcceptArgs wrong
        && finding.violates(Rules.ONE_VALUE_PER_BALLOT)
        && acceptsWithSameBallot(wrong, effects).allMatch(accept -> accept.v().equals(wrong.v()));
  }

  /**
   * The accept requests in these effects that have the same instance and ballot as the given one.
   */
  private static Stream<AcceptArgs> acceptsWithSameBallot(
      AcceptArgs original, List<Effect> effects) {
    return effects.stream()
        .flatMap(effect ->
            effect instanceof Effect.SendRequest sent && sent.request() instanceof AcceptArgs accept
                ? Stream.of(accept)
                : Stream.empty())
        .filter(accept -> accept.seq() == original.seq() && accept.n() == original.n());
  }

  /** The turns in which the application starts the instance. */
  private List<Integer> startTurns(int lastTurn) {
    return IntStream.rangeClosed(0, lastTurn)
        .filter(turn ->
            peer.inputOf(turn).stimulus() instanceof Stimulus.Start start && start.seq() == seq())
        .boxed()
        .toList();
  }

  /**
   * Returns the violation with the rejection or timeout of this turn, and the line that counted it
   * as a vote.
   */
  private Finding describeMiscount(int turn, Location line) {
    TraceEvent response = triggerOf(turn).orElseThrow();
    String acceptor = index.name(index.request(response).orElseThrow().to());
    String template =
        response instanceof TraceEvent.Timeout
            ? "%s Its call to %s had timed out (event %d); in a replay with a rejection instead, it"
                + " doesn't take this step."
            : "%s It had received a rejection from %s (event %d); in a replay without that reply,"
                + " it doesn't take this step.";
    // Drop any earlier guess that a vote for another request was counted; the replay disproves it.
    String violationText = finding.hasCause(Cause.MISCOUNTED) ? finding.symptom() : finding.text();
    // Replace the text. Diagrams omit the "aside", which is the event's number.
    return run.withProvedLine(line)
        .saying(template.formatted(violationText, acceptor, response.id()))
        .withAside(" (event %d)".formatted(response.id()))
        .lineRanAt(response.id())
        .because(Cause.NO_COUNTED);
  }

  /**
   * The turns in which the proposer got a reply or a timeout for the phase before the violation.
   *
   * @param order puts the likeliest causes first; among equals, the latest turn comes first
   */
  private Stream<Integer> responseTurns(Comparator<Integer> order) {
    return IntStream.rangeClosed(0, violationTurn)
        .map(i -> violationTurn - i)
        .filter(turn -> requestAnsweredIn(turn).filter(this::isOfPrecedingPhase).isPresent())
        .boxed()
        .sorted(order);
  }

  private Optional<TraceEvent> triggerOf(int turn) {
    return index.event(peer.inputOf(turn).event());
  }

  /** The request whose reply or timeout began a turn. */
  private Optional<Request<?>> requestAnsweredIn(int turn) {
    return triggerOf(turn)
        .filter(event ->
            event instanceof TraceEvent.DeliverReply || event instanceof TraceEvent.Timeout)
        .flatMap(index::request)
        .map(Send::msg);
  }

  /**
   * True if the violating action relied on the replies to this request. An accept relies on its
   * ballot's prepares, and a decision on the instance's accepts.
   */
  private boolean isOfPrecedingPhase(Request<?> request) {
    if (violatingEvent instanceof Send send && send.msg() instanceof AcceptArgs wrong) {
      return request instanceof PrepareArgs prepare
          && prepare.seq() == wrong.seq()
          && prepare.n() == wrong.n();
    }
    return request instanceof AcceptArgs accept && accept.seq() == seq();
  }

  /** The instance that the violation concerns, or NONE. */
  private int seq() {
    return violatingEvent instanceof TraceEvent.StatusIs status
        ? status.seq()
        : index
            .request(violatingEvent)
            .map(send -> Messages.seq(send.msg()))
            .orElse(TraceEvent.NONE);
  }

  private Optional<Record> replyIn(int turn) {
    return triggerOf(turn).flatMap(index::reply).map(TraceEvent.Reply::msg);
  }

  private Comparator<Integer> highestAcceptedFirst() {
    return Comparator.comparing(turn -> -reportedAcceptedBallot(turn));
  }

  /** The accepted ballot that the promise arriving in this turn reports, or NONE. */
  private int reportedAcceptedBallot(int turn) {
    return replyIn(turn)
        .filter(reply -> reply instanceof PrepareReply promise && promise.ok())
        .map(reply -> ((PrepareReply) reply).na())
        .orElse(TraceEvent.NONE);
  }

  private boolean deliversVote(int turn) {
    return replyIn(turn).filter(Messages::isYes).isPresent();
  }

  /**
   * True if the peer counted a rejection or a timeout as a vote: swapping one for the other makes
   * it behave correctly.
   */
  private boolean isCountedAsVote(int turn) {
    if (deliversVote(turn)) {
      return false;
    }
    Stimulus original = peer.inputOf(turn).stimulus();
    Stimulus swapped;
    if (original instanceof Stimulus.ReplyArrived arrival) {
      swapped = new Stimulus.NoReply(arrival.call());
    } else {
      Request<?> request = requestAnsweredIn(turn).orElseThrow();
      Record rejection =
          request instanceof PrepareArgs prepare
              ? new PrepareReply(
                  /* ok= */ false, prepare.n() + 1, /* na= */ TraceEvent.NONE, /* va= */ null)
              : new AcceptReply(/* ok= */ false, Messages.ballot(request) + 1);
      swapped = new Stimulus.ReplyArrived(((Stimulus.NoReply) original).call(), rejection);
    }
    return avoidsViolation(peer.replayWithStimulus(swapped, turn, violationTurn));
  }

  /**
   * True if the proposer now sends the value of the highest accepted proposal among its promises.
   */
  private boolean proposesRequiredValue(List<Effect> effects) {
    AcceptArgs wrong = (AcceptArgs) ((Send) violatingEvent).msg();
    Object requiredValue =
        responseTurns(highestAcceptedFirst())
            .findFirst()
            .flatMap(this::replyIn)
            .map(reply -> reply instanceof PrepareReply promise ? promise.va() : null)
            .orElse(null);
    return acceptsWithSameBallot(wrong, effects)
        .anyMatch(accept -> accept.v().equals(requiredValue));
  }

  private boolean avoidsViolation(List<Effect> effects) {
    return effects.stream().noneMatch(this::isWrongAction);
  }

  private static List<Effect> withoutException(List<Effect> effects) {
    return effects.stream()
        .filter(effect ->
            !(effect instanceof Effect.Fault fault
                && fault.rule().equals(HostRules.EXCEPTION_ESCAPED)))
        .toList();
  }

  /** True if the peer treats the instance as decided, sends the violating request, or fails. */
  private boolean isWrongAction(Effect effect) {
    if (effect instanceof Effect.StatusIs status) {
      return status.seq() == seq() && status.value() != null;
    }
    if (!(effect instanceof Effect.SendRequest sent)) {
      return effect instanceof Effect.Fault;
    }
    if (sent.request() instanceof ChooseArgs choose) {
      return choose.seq() == seq();
    }
    return violatingEvent instanceof Send send && sent.request().equals(send.msg());
  }
}
