package paxoslab.check.paxos;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import paxoslab.api.AcceptArgs;
import paxoslab.api.ChooseArgs;
import paxoslab.api.Fate;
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
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Restart;
import paxoslab.trace.TraceEvent.Result;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.TraceEvent.Timeout;
import paxoslab.trace.TraceEvent.Timer;
import paxoslab.wire.Value;

/**
 * Checks the invariants of Paxos for one group of peers.
 *
 * <p>Each check is called by name for the events that it needs, in the order of {@link Rules#ALL},
 * because a run has many events and most checks care about few.
 */
public final class PaxosChecks {
  private final List<RuleEntry> rules = new ArrayList<>();
  private final BallotBook book;

  private final BallotFresh fresh;
  private final BallotUnique unique;
  private final OneValuePerBallot oneValue;
  private final PromiseRises rises;
  private final PromiseHonest honest;
  private final PromiseKept kept;
  private final RefusesFreshBallot refuses;
  private final QuorumBeforeAccept quorum;
  private final ValueAdopted adopted;
  private final ValueProposed proposed;
  private final OneChoice oneChoice;
  private final ChooseEarned earned;
  private final ChooseBelieved believed;
  private final Agreement agreement;
  private final Stable stable;
  private final QuietWhenDone quiet;
  private final ResendsDecidedForever resends;
  private final RoundsAfterDecision lateRounds;
  private final MinBound minBound;
  private final MinMonotone minMonotone;
  private final DoneHonest doneHonest;
  private final MaxLaw maxLaw;
  private final ForgottenStays stays;
  private final SendsForgotten sendsForgotten;

  /**
   * Checks for one run.
   *
   * @param book sees each event before these checks do
   * @param sink gets each violation when it shows, at most one per rule and instance
   */
  public PaxosChecks(BallotBook book, Consumer<Finding> sink) {
    this.book = book;
    Monitor.Run shared = new Monitor.Run(book, sink, rules);
    fresh = new BallotFresh(shared);
    unique = new BallotUnique(shared);
    oneValue = new OneValuePerBallot(shared);
    rises = new PromiseRises(shared);
    honest = new PromiseHonest(shared);
    kept = new PromiseKept(shared);
    refuses = new RefusesFreshBallot(shared);
    quorum = new QuorumBeforeAccept(shared);
    adopted = new ValueAdopted(shared);
    proposed = new ValueProposed(shared);
    oneChoice = new OneChoice(shared);
    earned = new ChooseEarned(shared);
    believed = new ChooseBelieved(shared);
    agreement = new Agreement(shared);
    stable = new Stable(shared);
    quiet = new QuietWhenDone(shared);
    resends = new ResendsDecidedForever(shared);
    lateRounds = new RoundsAfterDecision(shared);
    minBound = new MinBound(shared);
    minMonotone = new MinMonotone(shared);
    doneHonest = new DoneHonest(shared);
    maxLaw = new MaxLaw(shared);
    stays = new ForgottenStays(shared);
    sendsForgotten = new SendsForgotten(shared);
  }

  public List<RuleEntry> rules() {
    return List.copyOf(rules);
  }

  public void on(TraceEvent event) {
    Handling handling = book.handling();
    if (event instanceof Send send) {
      sent(send, book.round());
    } else if (event instanceof Deliver deliver) {
      before(deliver.to());
      if (handling != null) {
        delivered(deliver, handling);
      }
    } else if (event instanceof Reply && handling != null) {
      replied(handling);
    } else if (event instanceof DeliverReply got && handling != null) {
      received(got, handling);
    } else if (event instanceof Call call) {
      called(call);
    } else if (event instanceof Result result) {
      answered(result);
    } else if (event instanceof Timer timer) {
      before(timer.peer());
    } else if (event instanceof Timeout timeout) {
      before(timeout.peer());
      quiet.disturb(timeout);
    } else {
      if (event instanceof Restart restart && !restart.memory()) {
        minMonotone.restarted(restart.peer());
        maxLaw.restarted(restart.peer());
        stays.restarted(restart.peer());
      }
      quiet.happened(event);
    }
  }

  /**
   * Called before a peer's next stimulus, when the results of its previous {@linkplain
   * paxoslab.host.Host turn} are complete.
   */
  private void before(int peer) {
    believed.before(peer);
    maxLaw.before(peer);
    stays.before(peer);
  }

  private void sent(Send send, @Nullable Round round) {
    if (send.msg() instanceof PrepareArgs) {
      if (round != null) {
        fresh.prepares(send, round);
        unique.sent(send, round);
      }
      quiet.sent(send);
      if (round != null) {
        lateRounds.prepares(send, round);
      }
      stays.sent(send, "prepare");
    } else if (send.msg() instanceof AcceptArgs accept) {
      if (round != null) {
        accepts(send, accept, round);
      }
      quiet.sent(send);
      stays.sent(send, "accept");
      sendsForgotten.sent(send, "accept");
    } else if (send.msg() instanceof ChooseArgs choose) {
      InstanceRecord instance = book.instance(choose.seq());
      if (instance != null && choose.v() instanceof Value value) {
        earned.decided(send, "sends choose", value, instance);
      }
      quiet.sent(send);
      if (instance != null) {
        resends.chooses(send, choose);
      }
      stays.sent(send, "choose");
      sendsForgotten.sent(send, "choose");
    } else if (send.msg() instanceof SeqArgs news) {
      quiet.sent(send);
      doneHonest.sent(send, news);
    }
  }

  private void accepts(Send send, AcceptArgs accept, Round round) {
    unique.sent(send, round);
    oneValue.accepts(send, accept, round.instance);
    if (round.firstAccept == send.id()) {
      quorum.firstAccept(send, round);
      adopted.firstAccept(send, accept, round);
    }
    proposed.accepts(send, accept, round.instance);
  }

  private void delivered(Deliver deliver, Handling handling) {
    stable.told(deliver);
    quiet.delivered(handling.send, deliver);
    if (!(handling.send.msg() instanceof SeqArgs)) {
      maxLaw.knows(deliver.to(), handling.seq(), deliver.id());
    }
  }

  private void replied(Handling handling) {
    if (handling.send.msg() instanceof SeqArgs) {
      return;
    }
    if (handling.forgotten()) {
      // Checked first, because a vote in a forgotten instance causes the other violations.
      stays.replied(handling);
    }
    if (handling.instance != null && !handling.repeatsAnswer) {
      if (handling.isRefusal()) {
        refuses.refused(handling);
      } else if (handling.reply().msg() instanceof PrepareReply promise) {
        rises.promised(handling);
        honest.promised(handling, promise);
        earned.promised(handling);
      } else if (handling.send.msg() instanceof AcceptArgs accept) {
        kept.accepted(handling);
        oneChoice.accepted(handling, accept);
      }
    }
    if (!handling.forgotten()) {
      if (handling.send.msg() instanceof ChooseArgs) {
        believed.handled(handling);
      }
      maxLaw.owes(handling.peer(), handling.seq(), handling.reply().id());
    }
  }

  private void received(DeliverReply got, Handling answer) {
    before(got.to());
    if (answer.isRefusal()) {
      fresh.refused(answer, got);
    }
    stable.told(got);
    quiet.received(answer, got);
  }

  private void called(Call call) {
    quiet.disturb(call);
    if (call.isStores()) {
      return;
    }
    if (call.cause() == TraceEvent.NONE) {
      before(call.peer()); // Otherwise the call is part of a turn whose results are still to come.
    }
    stable.told(call);
    if (call.op().equals("done")) {
      doneHonest.called(call);
    } else {
      maxLaw.started(call);
      stays.started(call);
    }
  }

  private void answered(Result result) {
    quiet.disturb(result);
    switch (result.op()) {
      case "status" -> status(result, book.instance(result.seq()));
      case "min" -> {
        minBound.answered(result);
        minMonotone.answered(result);
      }
      case "max" -> maxLaw.answered(result);
      default -> {} // A client's operation is complete.
    }
  }

  private void status(Result status, @Nullable InstanceRecord instance) {
    boolean chosen = status.fate() == Fate.CHOSEN;
    if (chosen && instance != null) {
      proposed.chosen(status, instance);
      Value value = status.value();
      // A peer that reports another decision than it received is left to ChooseBelieved.
      if (value != null && ChooseBelieved.contradicted(book, status) == null) {
        earned.decided(status, "reports CHOSEN", value, instance);
      }
    }
    believed.answered(status);
    if (instance != null) {
      if (chosen) {
        agreement.chosen(status, instance);
      }
      stable.answered(status, instance);
    }
    maxLaw.asked(status);
    stays.answered(status);
  }

  /** Reports peers that still ignore a decision when all turns are complete. */
  public void settled() {
    for (int peer = 0; peer < book.peers(); peer++) {
      believed.before(peer);
    }
  }

  /** Reports violations that only a missing event shows. Call it once, after the last event. */
  public void end() {
    for (int peer = 0; peer < book.peers(); peer++) {
      stays.before(peer);
    }
  }
}
