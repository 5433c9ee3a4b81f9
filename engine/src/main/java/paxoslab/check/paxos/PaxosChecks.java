package paxoslab.check.paxos;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import paxoslab.api.AcceptArgs;
import paxoslab.api.ChooseArgs;
import paxoslab.api.PrepareArgs;
import paxoslab.api.PrepareReply;
import paxoslab.api.SeqArgs;
import paxoslab.check.ballots.BallotBook;
import paxoslab.check.ballots.Handling;
import paxoslab.check.ballots.InstanceRecord;
import paxoslab.check.ballots.Round;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Rules;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Call;
import paxoslab.trace.TraceEvent.Deliver;
import paxoslab.trace.TraceEvent.DeliverReply;
import paxoslab.trace.TraceEvent.Done;
import paxoslab.trace.TraceEvent.MaxIs;
import paxoslab.trace.TraceEvent.MinIs;
import paxoslab.trace.TraceEvent.PeerCall;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Restart;
import paxoslab.trace.TraceEvent.Result;
import paxoslab.trace.TraceEvent.Return;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.TraceEvent.Start;
import paxoslab.trace.TraceEvent.StatusIs;
import paxoslab.trace.TraceEvent.Timeout;
import paxoslab.trace.TraceEvent.Timer;
import paxoslab.wire.Value;

/**
 * Checks the invariants of Paxos for one group of peers, by passing each event of a run to the
 * {@link Monitor}s that need it. Each monitor checks one rule. They share a {@link BallotBook},
 * which reconstructs the promises, votes and rounds of each instance from the events.
 *
 * <p>The monitors are called individually, in the order of {@link Rules#ALL}, because a run has
 * many events and most monitors need few of them. A monitor's methods are named for what the peer
 * did, such as {@code promised}. Some only keep records for later checks:
 *
 * <ul>
 *   <li>{@code stable.told} notes a peer's latest input.
 *   <li>{@code quietWhenDone.disturb} notes an event that may justify further messages.
 *   <li>{@code maxLaw.knows} notes an instance that a peer's {@code max()} may include, and {@code
 *       maxLaw.owes} one that it must include.
 * </ul>
 *
 * <p>Besides prepares and accepts, peers send a {@link ChooseArgs} to announce a decision, and a
 * {@link SeqArgs} to announce which instances their application is done with. An instance that all
 * peers have forgotten has no record in the book, so most checks skip it.
 */
public final class PaxosChecks {
  /** The rules that are checked. Each monitor adds its own when it is constructed. */
  private final List<RuleEntry> rules = new ArrayList<>();

  private final BallotBook book;

  private final BallotFresh ballotFresh;
  private final BallotUnique ballotUnique;
  private final OneValuePerBallot oneValuePerBallot;
  private final PromiseRises promiseRises;
  private final PromiseHonest promiseHonest;
  private final PromiseKept promiseKept;
  private final RefusesFreshBallot refusesFreshBallot;
  private final ReplyFields replyFields;
  private final QuorumBeforeAccept quorumBeforeAccept;
  private final ValueAdopted valueAdopted;
  private final ValueProposed valueProposed;
  private final OneChoice oneChoice;
  private final ChooseEarned chooseEarned;
  private final ChooseBelieved chooseBelieved;
  private final Agreement agreement;
  private final Stable stable;
  private final QuietWhenDone quietWhenDone;
  private final ResendsDecidedForever resendsDecided;
  private final RoundsAfterDecision roundsAfterDecision;
  private final MinBound minBound;
  private final MinMonotone minMonotone;
  private final DoneHonest doneHonest;
  private final MaxLaw maxLaw;
  private final ForgottenStays forgottenStays;
  private final SendsForgotten sendsForgotten;

  /**
   * Creates the checks for one run.
   *
   * @param book sees each event before these checks do
   * @param sink receives each violation as soon as it is detected, at most one per rule and
   *     instance
   */
  public PaxosChecks(BallotBook book, Consumer<Finding> sink) {
    this.book = book;
    Monitor.Run shared = new Monitor.Run(book, sink, rules);
    ballotFresh = new BallotFresh(shared);
    ballotUnique = new BallotUnique(shared);
    oneValuePerBallot = new OneValuePerBallot(shared);
    promiseRises = new PromiseRises(shared);
    promiseHonest = new PromiseHonest(shared);
    promiseKept = new PromiseKept(shared);
    refusesFreshBallot = new RefusesFreshBallot(shared);
    replyFields = new ReplyFields(shared);
    quorumBeforeAccept = new QuorumBeforeAccept(shared);
    valueAdopted = new ValueAdopted(shared);
    valueProposed = new ValueProposed(shared);
    oneChoice = new OneChoice(shared);
    chooseEarned = new ChooseEarned(shared);
    chooseBelieved = new ChooseBelieved(shared);
    agreement = new Agreement(shared);
    stable = new Stable(shared);
    quietWhenDone = new QuietWhenDone(shared);
    resendsDecided = new ResendsDecidedForever(shared);
    roundsAfterDecision = new RoundsAfterDecision(shared);
    minBound = new MinBound(shared);
    minMonotone = new MinMonotone(shared);
    doneHonest = new DoneHonest(shared);
    maxLaw = new MaxLaw(shared);
    forgottenStays = new ForgottenStays(shared);
    sendsForgotten = new SendsForgotten(shared);
  }

  public List<RuleEntry> rules() {
    return List.copyOf(rules);
  }

  /** Checks the run's next event. */
  public void on(TraceEvent event) {
    // For a delivery or reply, the handling holds the request and the acceptor's prior state.
    Handling handling = book.handling();
    if (event instanceof Send send) {
      onSend(send, book.round());
    } else if (event instanceof Deliver deliver) {
      checkPreviousTurn(deliver.to());
      if (handling != null) {
        onDeliver(deliver, handling);
      }
    } else if (event instanceof Reply && handling != null) {
      onReply(handling);
    } else if (event instanceof DeliverReply delivery && handling != null) {
      onDeliverReply(delivery, handling);
    } else if (event instanceof Call call) {
      onCall(call);
    } else if (event instanceof Result result) {
      onResult(result);
    } else if (event instanceof Timer timer) {
      checkPreviousTurn(timer.peer());
    } else if (event instanceof Timeout timeout) {
      checkPreviousTurn(timeout.peer());
      quietWhenDone.disturb(timeout);
    } else {
      if (event instanceof Restart restart && !restart.memory()) {
        // The peer has lost its memory.
        minMonotone.restarted(restart.peer());
        maxLaw.restarted(restart.peer());
        forgottenStays.restarted(restart.peer());
      }
      quietWhenDone.happened(event);
    }
  }

  /**
   * Runs the checks that need all results of a peer's previous <em>turn</em>, which is its reaction
   * to one message, timer or call. A turn is known to be complete when the next one begins.
   */
  private void checkPreviousTurn(int peer) {
    chooseBelieved.before(peer);
    maxLaw.before(peer);
    forgottenStays.before(peer);
  }

  private void onSend(Send send, @Nullable Round round) {
    if (send.msg() instanceof PrepareArgs) {
      if (round != null) {
        ballotFresh.prepares(send, round);
        ballotUnique.sent(send, round);
      }
      quietWhenDone.sent(send);
      if (round != null) {
        roundsAfterDecision.prepares(send, round);
      }
      forgottenStays.sent(send, "prepare");
    } else if (send.msg() instanceof AcceptArgs accept) {
      if (round != null) {
        onAcceptSent(send, accept, round);
      }
      quietWhenDone.sent(send);
      forgottenStays.sent(send, "accept");
      sendsForgotten.sent(send, "accept");
    } else if (send.msg() instanceof ChooseArgs choose) {
      InstanceRecord instance = book.instance(choose.seq());
      if (instance != null && choose.v() instanceof Value value) {
        chooseEarned.decided(send, "sends choose", value, instance);
      }
      quietWhenDone.sent(send);
      if (instance != null) {
        resendsDecided.chooses(send, choose);
      }
      forgottenStays.sent(send, "choose");
      sendsForgotten.sent(send, "choose");
    } else if (send.msg() instanceof SeqArgs doneMessage) {
      quietWhenDone.sent(send);
      doneHonest.sent(send, doneMessage);
    }
  }

  private void onAcceptSent(Send send, AcceptArgs accept, Round round) {
    ballotUnique.sent(send, round);
    oneValuePerBallot.accepts(send, accept, round.instance);
    if (round.firstAccept == send.id()) {
      quorumBeforeAccept.firstAccept(send, round);
      valueAdopted.firstAccept(send, accept, round);
    }
    valueProposed.accepts(send, accept, round.instance);
  }

  private void onDeliver(Deliver deliver, Handling handling) {
    stable.told(deliver);
    quietWhenDone.delivered(handling.send, deliver);
    if (!(handling.send.msg() instanceof SeqArgs)) {
      maxLaw.knows(deliver.to(), handling.seq(), deliver.id());
    }
  }

  private void onReply(Handling handling) {
    replyFields.replied(handling);
    if (handling.send.msg() instanceof SeqArgs) {
      return;
    }
    if (handling.forgotten()) {
      // Checked first, because a vote in a forgotten instance causes the other violations.
      forgottenStays.replied(handling);
    }
    // A peer may repeat its earlier reply to a duplicate request, whatever it has promised since.
    if (handling.instance != null && !handling.repeatsAnswer) {
      if (handling.isRefusal()) {
        refusesFreshBallot.refused(handling);
      } else if (handling.reply().msg() instanceof PrepareReply promise) {
        promiseRises.promised(handling);
        promiseHonest.promised(handling, promise);
        replyFields.promised(handling, promise);
        chooseEarned.promised(handling);
      } else if (handling.send.msg() instanceof AcceptArgs accept) {
        promiseKept.accepted(handling);
        oneChoice.accepted(handling, accept);
      }
    }
    if (!handling.forgotten()) {
      if (handling.send.msg() instanceof ChooseArgs) {
        chooseBelieved.handled(handling);
      }
      maxLaw.owes(handling.peer(), handling.seq(), handling.reply().id());
    }
  }

  private void onDeliverReply(DeliverReply delivery, Handling handling) {
    checkPreviousTurn(delivery.to());
    if (handling.isRefusal()) {
      ballotFresh.refused(handling, delivery);
    }
    stable.told(delivery);
    quietWhenDone.received(handling, delivery);
    resendsDecided.received(handling);
  }

  /** Handles an application's call of {@code start} or {@code done}. */
  private void onCall(Call call) {
    quietWhenDone.disturb(call);
    if (!(call instanceof PeerCall peerCall)) {
      return;
    }
    // A call with a cause happens within a turn, whose results are still to come.
    if (call.cause() == TraceEvent.NONE) {
      checkPreviousTurn(call.peer());
    }
    stable.told(call);
    switch (peerCall) {
      case Done done -> doneHonest.called(done);
      case Start start -> {
        maxLaw.started(start);
        forgottenStays.started(start);
      }
    }
  }

  private void onResult(Result result) {
    quietWhenDone.disturb(result);
    switch (result) {
      case StatusIs status -> onStatus(status, book.instance(status.seq()));
      case MinIs min -> {
        minBound.answered(min);
        minMonotone.answered(min);
      }
      case MaxIs max -> maxLaw.answered(max);
      case Return _ -> {}
    }
  }

  private void onStatus(StatusIs status, @Nullable InstanceRecord instance) {
    boolean chosen = status.isChosen();
    if (chosen && instance != null) {
      valueProposed.chosen(status, instance);
      Value value = status.value();
      // If the peer reports a different decision than it received, ChooseBelieved reports that.
      if (value != null && ChooseBelieved.contradicted(book, status) == null) {
        chooseEarned.decided(status, "reports CHOSEN", value, instance);
      }
    }
    chooseBelieved.answered(status);
    if (instance != null) {
      if (chosen) {
        agreement.chosen(status, instance);
      }
      stable.answered(status, instance);
    }
    maxLaw.asked(status);
    forgottenStays.answered(status);
  }

  /** Reports peers that still ignore a decision when all turns are complete. */
  public void settled() {
    for (int peer = 0; peer < book.peers(); peer++) {
      chooseBelieved.before(peer);
    }
  }

  /** Reports violations that only a missing event shows. Call it once, after the last event. */
  public void end() {
    for (int peer = 0; peer < book.peers(); peer++) {
      forgottenStays.before(peer);
    }
  }
}
