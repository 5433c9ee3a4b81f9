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
import paxoslab.api.SeqArgs;
import paxoslab.diagnose.EventText;
import paxoslab.diagnose.TraceIndex;
import paxoslab.host.Effect;
import paxoslab.host.IsolatedPeer;
import paxoslab.host.Stimulus;
import paxoslab.localize.replay.FailedRun;
import paxoslab.localize.replay.PeerReplay;
import paxoslab.localize.replay.PeerReplay.Question;
import paxoslab.rules.Cause;
import paxoslab.rules.Rules;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Result;
import paxoslab.trace.VirtualTime;
import paxoslab.wire.Messages;
import paxoslab.wire.Place;

/**
 * Finds where a peer lost the state that its wrong reply lacks. The reply itself may come from
 * correct code, long after the loss.
 *
 * <p>The peer is replayed alone up to an earlier point, and gets the same request there. One binary
 * search finds the {@linkplain paxoslab.host.Host turn} after which its reply is wrong, and another
 * finds the line within that turn.
 */
public final class LostState {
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
   * @param kept how long it kept the state, in microseconds, if only time made it wrong; else 0
   */
  private record Loss(int turn, @Nullable String line, boolean proved, Cause cause, long kept) {
    /** The reply is correct before this line and wrong after it, but its input may be the cause. */
    static Loss by(int turn, @Nullable String line) {
      return new Loss(turn, line, false, Cause.STATE_LOST, 0);
    }
  }

  public LostState(FailedRun run) {
    this.run = run;
    this.finding = run.finding;
    this.index = run.index;
    this.peer = run.peer();
  }

  // ---- a reply to a request ----

  /**
   * Returns the violation with the point of loss, if an acceptor lost a promise or an acceptance.
   */
  public Optional<Finding> ofVote() {
    return run.shows instanceof Reply reply ? ofReply(reply).map(this::withLoss) : Optional.empty();
  }

  private Optional<Loss> ofReply(Reply reply) {
    Question question = question(reply).orElse(null);
    Reply bound = isRefusal() ? null : binding(reply).orElse(null);
    int last = peer.turn(reply.cause()) - 1;
    int first = bound == null ? 0 : peer.turn(bound.cause());
    if (question == null || first < 0 || first > last) {
      return Optional.empty();
    }
    IntPredicate wrongAfter = turn -> peer.repliesAsExpected(question, turn, PeerReplay.ALL);
    if (wrongAfter.test(first)) {
      return bound == null || !isRightElsewhere(bound, question)
          ? Optional.empty()
          : Optional.of(new Loss(first, bound.at(), false, Cause.STATE_UNSTORED, 0));
    }
    // If it is correct after all earlier turns, the loss is in the replying turn, or due to time.
    int turn = wrongAfter.test(last) ? PeerReplay.firstWrong(first, last, wrongAfter) : last + 1;
    if (peer.repliesAsExpected(question, peer.upTo(turn - 1), peer.heard(turn).nowMicros())) {
      return Optional.of(expired(question, first, turn));
    } else if (turn > last) {
      return Optional.empty();
    }
    if (isRefusal() && isBallotOfItsOwn(turn, reply)) {
      return Optional.empty(); // The violation already says what it had promised.
    }
    String line = peer.lineThatChanges(turn, most -> peer.repliesAsExpected(question, turn, most));
    return Optional.of(Loss.by(turn, line));
  }

  /** Locates a loss that no earlier stimulus explains, and that only the passage of time caused. */
  private Loss expired(Question question, int first, int turn) {
    List<IsolatedPeer.Turn> before = peer.upTo(turn - 1);
    long from = peer.heard(turn - 1).nowMicros();
    int pause = (int) Math.min(PeerReplay.ALL, peer.heard(turn).nowMicros() - from);
    int passed =
        PeerReplay.firstWrong(
            0, pause, after -> peer.repliesAsExpected(question, before, from + after));
    // The condition that checks the time lets the acceptor vote instead of reject.
    boolean answers = !run.rule.equals(Rules.PROMISE_HONEST.id()) && !isRefusal();
    String line =
        (answers ? new WrongCondition(run).answer() : Optional.<String>empty())
            .map(Place::withoutMethod)
            .orElse(null);
    return new Loss(
        first,
        line,
        line != null,
        Cause.STATE_EXPIRED,
        from + passed - peer.heard(first).nowMicros());
  }

  /**
   * True if a fresh peer replies correctly after giving the same vote. Then the bug is in the
   * handling of that vote, not in the code that gives the wrong reply.
   */
  private boolean isRightElsewhere(Reply bound, Question question) {
    Request<?> request = index.request(bound).orElseThrow().msg();
    List<IsolatedPeer.Turn> turns = peer.upTo(0);
    PrepareArgs first = new PrepareArgs(Messages.seq(request), Messages.ballot(request));
    turns.add(new IsolatedPeer.Turn(0, new Stimulus.Deliver(PeerReplay.ALL - 2, first)));
    turns.add(new IsolatedPeer.Turn(0, new Stimulus.Deliver(PeerReplay.ALL - 1, request)));
    return !peer.repliesAsExpected(question, turns, 0);
  }

  /** True if the peer reports the proposal that it accepted in this turn to the next prepare. */
  private boolean storedAcceptance(Loss loss) {
    if (!(peer.heard(loss.turn()).stimulus() instanceof Stimulus.Deliver request)
        || !(request.request() instanceof AcceptArgs accept)) {
      return false;
    }
    Request<?> next = new PrepareArgs(accept.seq(), accept.n() + 1);
    return peer.repliesAsExpected(
        new Question(next, reply -> reply instanceof PrepareReply p && p.na() == accept.n()),
        loss.turn(),
        PeerReplay.ALL);
  }

  /** The acceptor's earlier reply that the violating one contradicts. */
  private Optional<Reply> binding(Reply shows) {
    return finding.marks().stream()
        .flatMap(id -> index.event(id).stream())
        .filter(Reply.class::isInstance)
        .map(Reply.class::cast)
        .filter(earlier -> earlier.id() < shows.id() && earlier.peer() == shows.peer())
        .findFirst();
  }

  private boolean isRefusal() {
    return run.rule.equals(Rules.REFUSES_FRESH_BALLOT.id());
  }

  /** True if a peer handles a ballot of the same instance in this turn. */
  private boolean isBallotOfItsOwn(int turn, Reply shows) {
    Request<?> refused = index.request(shows).orElseThrow().msg();
    return peer.heard(turn).stimulus() instanceof Stimulus.Deliver handled
        && Messages.ballot(handled.request()) >= 0
        && Messages.seq(handled.request()) == Messages.seq(refused);
  }

  private Optional<Question> question(Reply shows) {
    Request<?> request = index.request(shows).map(TraceEvent.Send::msg).orElse(null);
    Predicate<Record> yes = Messages::isYes;
    if (request == null) {
      return Optional.empty();
    } else if (run.rule.equals(Rules.PROMISE_HONEST.id())) {
      return binding(shows)
          .flatMap(index::request)
          .map(accepted -> new Question(request, reply -> hides(reply, accepted.msg())));
    } else if (run.rule.equals(Rules.PROMISE_KEPT.id())
        || run.rule.equals(Rules.PROMISE_RISES.id())) {
      return Optional.of(new Question(request, yes));
    } else if (isRefusal()) {
      return Optional.of(new Question(request, yes.negate()));
    }
    return Optional.empty();
  }

  /**
   * True for a promise that reports a ballot below this accept's, or that ballot with another
   * value.
   */
  private static boolean hides(Record reply, Request<?> accepted) {
    int owed = Messages.ballot(accepted);
    return reply instanceof PrepareReply p
        && p.ok()
        && (p.na() < owed
            || (p.na() == owed && accepted instanceof AcceptArgs a && !a.v().equals(p.va())));
  }

  // ---- a result of status, max or min ----

  /** Returns the violation with the point of loss, if the peer contradicts an earlier result. */
  public Optional<Finding> ofAnswer() {
    return run.shows instanceof Result result && binds(result)
        ? ofResult(result).map(this::withLoss)
        : Optional.empty();
  }

  /** Searches only for the line. The turn is known, because the result was correct before it. */
  private Optional<Loss> ofResult(Result result) {
    int turn = peer.turn(result.cause());
    if (turn < 0 || result.isStores() || isForgotten(result)) {
      return Optional.empty();
    }
    int higher = higherDone(turn, result);
    if (higher >= 0) {
      IntPredicate removed =
          most ->
              peer.last(peer.upTo(turn, higher, most)).stream()
                  .anyMatch(effect -> isSame(effect, result));
      if (!removed.test(0) && removed.test(PeerReplay.ALL)) {
        String line = peer.lineThatChanges(higher, removed);
        return Optional.of(Loss.by(higher, line));
      }
    }
    IntPredicate wrong =
        most ->
            peer.last(peer.upTo(turn, most)).stream().anyMatch(effect -> isSame(effect, result));
    if (wrong.test(0) || !wrong.test(PeerReplay.ALL)) {
      return Optional.empty();
    }
    // Forgetting is correct, so blame no line in it: max() must not depend on it.
    boolean forgets =
        run.rule.equals(Rules.MAX_LAW.id())
            && peer.last(peer.upTo(turn)).stream()
                .anyMatch(e -> e instanceof Effect.NumberIs n && n.op().equals("min"));
    return Optional.of(Loss.by(turn, forgets ? null : peer.lineThatChanges(turn, wrong)));
  }

  /**
   * If the result followed a done that doesn't cover the instance, returns the turn of an earlier
   * done that does; else -1. That earlier done removed the instance, and FORGOTTEN hid the loss.
   */
  private int higherDone(int turn, Result status) {
    Integer now = done(turn);
    if (!status.op().equals("status") || now == null || now >= status.seq()) {
      return -1;
    }
    for (int earlier = 0; earlier < turn; earlier++) {
      Integer done = done(earlier);
      if (done != null && done >= status.seq()) {
        return earlier;
      }
    }
    return -1;
  }

  /** The done number that a turn delivers, from the application or from a peer; else null. */
  private @Nullable Integer done(int turn) {
    Stimulus heard = peer.heard(turn).stimulus();
    if (heard instanceof Stimulus.Done called) {
      return called.seq();
    }
    if (heard instanceof Stimulus.Deliver delivery
        && delivery.request() instanceof SeqArgs update) {
      return update.seq();
    }
    return null;
  }

  /** True for the status of an instance that the peer was right to forget. */
  private boolean isForgotten(Result result) {
    return result.op().equals("status")
        && index
            .before(result.id(), Result.class)
            .anyMatch(
                min ->
                    min.op().equals("min")
                        && min.peer() == result.peer()
                        && min.number() > result.seq());
  }

  /** True if the result contradicts an earlier result of the same method. */
  private boolean binds(Result result) {
    return finding.marks().stream()
        .flatMap(id -> index.event(id).stream())
        .anyMatch(e -> e instanceof Result r && r.id() < result.id() && r.op().equals(result.op()));
  }

  private static boolean isSame(Effect effect, Result result) {
    return effect instanceof Effect.StatusIs s
        ? result.op().equals("status") && s.seq() == result.seq() && s.fate() == result.fate()
        : effect instanceof Effect.NumberIs n
            && n.op().equals(result.op())
            && n.number() == result.number();
  }

  // ---- the report's text ----

  private Finding withLoss(Loss loss) {
    int began = peer.heard(loss.turn()).event();
    int event = answerTo(began).orElse(began);
    String when =
        index.event(began).map(new EventText(index)::when).orElse("when the simulator queried it");
    String name = index.name(finding.peer());
    Cause cause = loss.cause();
    String aside = " (event %d)".formatted(event);
    String text = "It lost that state " + when + aside;
    String step = "%s lost that state %s".formatted(name, when);
    if (cause == Cause.STATE_EXPIRED) {
      String kept = " kept that state for only %s".formatted(VirtualTime.of(loss.kept()));
      text = "It" + kept;
      step = name + kept;
    } else if (cause == Cause.STATE_UNSTORED && storedAcceptance(loss)) {
      step =
          "Accepting a ballot also promises that ballot, and %s had not stored that promise"
              .formatted(name);
      text = step + aside;
    } else if (cause == Cause.STATE_UNSTORED) {
      text = "In a replay, it already replies this way right after event %d".formatted(event);
      step = "In a replay, %s already gives the wrong reply right after this step".formatted(name);
    } else if (isRefusal()) {

      text =
          "In a replay, %s begins to reject that request at event %d, %s"
              .formatted(name, event, when);
      step = "In a replay, %s begins to reject that request at this step, %s".formatted(name, when);
    }
    // Mark only the promise, its loss and the wrong reply. Nothing between them matters.
    List<Integer> marks =
        finding.marks().stream().filter(id -> id < event || id == finding.at()).toList();
    Finding explained =
        finding
            .withSteps(new Finding.Step(event, step).blamed(isRefusal() && loss.line() != null))
            .followedBy(text)
            .shownBy(
                FailedRun.with(finding.evidence(), event),
                loss.line() == null ? finding.where() : loss.line())
            .marking(FailedRun.with(marks, event))
            .because(isRefusal() ? finding.cause() : cause.id());
    explained = explained.blamed().isPresent() ? explained.blaming(explained.where()) : explained;
    if (cause != Cause.STATE_EXPIRED) {
      // If the loss has no line, the violation keeps the wrong reply's line.
      explained = (loss.line() == null ? explained : explained.lineRanAt(event)).withAside(aside);
    }
    return loss.proved() ? explained.proved() : explained;
  }

  /** The reply of a handler that didn't wait. A report shows it in one row with its request. */
  private Optional<Integer> answerTo(int delivery) {
    return index
        .answer(delivery)
        .map(TraceEvent::id)
        .filter(id -> id < finding.at() && peer.turnBefore(id) == peer.turn(delivery));
  }
}
