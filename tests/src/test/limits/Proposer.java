package paxoslab.student;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import paxoslab.api.AcceptArgs;
import paxoslab.api.ChooseArgs;
import paxoslab.api.Env;
import paxoslab.api.PrepareArgs;
import paxoslab.api.PrepareReply;
import paxoslab.api.Request;

/** Proposes in one instance. It calls its own acceptor first, and as a Java method (3.1). */
final class Proposer {
  private final PaxosPeer peer;
  private final Instance instance;
  private final int me;
  private final Env env;
  private final List<String> others;

  /** The highest ballot that a reply has reported. */
  private int highestBallot = -1;

  Proposer(PaxosPeer peer, Instance instance, List<String> peers, int me, Env env) {
    this.peer = peer;
    this.instance = instance;
    this.me = me;
    this.env = env;
    others = new ArrayList<>(peers);
    Collections.rotate(others, -me);
    others.remove(0);
  }

  /** Returns true if one of this proposer's rounds has decided the instance. */
  boolean propose() {
    while (peer.needsDecision(instance)) {
      if (runRound()) {
        return true;
      }
      int longest = (int) Limits.BACKOFF.toMillis();
      env.sleep(Duration.ofMillis(env.random().nextInt(longest / 3, longest)));
    }
    return false;
  }

  /** 4.4: a lost choose needn't be sent again soon. This task waits for as long as it may (7). */
  void announce(Duration pause) {
    List<String> unaware = new ArrayList<>(others);
    sendChoose(unaware);
    env.sleep(pause);
    if (instance.seq >= peer.min() && !pause.isZero()) {
      sendChoose(unaware);
    }
  }

  private void sendChoose(List<String> unaware) {
    for (String address : List.copyOf(unaware)) {
      env.call(address, new ChooseArgs(instance.seq, instance.decision))
          .thenRun(() -> unaware.remove(address));
    }
  }

  private boolean runRound() {
    int size = others.size() + 1;
    // Its own promise is durable before anybody hears of the ballot, so no ballot is used twice.
    int ballot = (Math.max(highestBallot, instance.promised) / size + 1) * size + me;
    PrepareArgs prepare = new PrepareArgs(instance.seq, ballot);
    List<PrepareReply> promises =
        ask(prepare, peer.prepare(prepare), reply -> isOk(reply.ok(), reply.n()));
    if (promises.isEmpty()) {
      return false;
    }
    PrepareReply latest = Collections.max(promises, Comparator.comparingInt(PrepareReply::na));
    Object value = latest.na() < 0 ? instance.proposal : latest.va();
    AcceptArgs accept = new AcceptArgs(instance.seq, ballot, value);
    if (ask(accept, peer.accept(accept), reply -> isOk(reply.ok(), reply.n())).isEmpty()) {
      return false;
    }
    peer.choose(new ChooseArgs(instance.seq, value));
    return true;
  }

  private boolean isOk(boolean ok, int ballot) {
    if (ballot != PaxosPeer.FORGOTTEN_BALLOT) {
      highestBallot = Math.max(highestBallot, ballot);
    }
    return ok;
  }

  /** Returns the ok replies of a majority, or none if the round must end. */
  private <R> List<R> ask(Request<R> request, R ownReply, Predicate<R> isOk) {
    if (!isOk.test(ownReply) || !peer.needsDecision(instance)) {
      return List.of();
    }
    Votes<R> votes = new Votes<>(request, isOk);
    votes.count(ownReply);
    int needed = votes.majority - 1;
    votes.ask(others.subList(0, needed));
    env.spawn(
        () -> {
          env.sleep(Limits.ASK_OTHERS);
          if (!votes.outcome.isDone() && peer.needsDecision(instance)) {
            votes.ask(others.subList(needed, others.size()));
          } else {
            votes.outcome.complete(List.of());
          }
        });
    List<R> oks = env.await(votes.outcome);
    return peer.needsDecision(instance) ? oks : List.of();
  }

  /** Counts the replies of one phase. */
  private final class Votes<R> {
    final int majority = (others.size() + 1) / 2 + 1;
    final CompletableFuture<List<R>> outcome = new CompletableFuture<>();
    private final Request<R> request;
    private final Predicate<R> isOk;
    private final List<R> oks = new ArrayList<>();
    private int possible = others.size() + 1;

    Votes(Request<R> request, Predicate<R> isOk) {
      this.request = request;
      this.isOk = isOk;
    }

    void ask(List<String> addresses) {
      addresses.forEach(to -> env.call(to, request).whenComplete((reply, timeout) -> count(reply)));
    }

    /** The reply is null after a timeout. */
    void count(R reply) {
      if (reply != null && isOk.test(reply)) {
        oks.add(reply);
      } else {
        possible--;
      }
      if (oks.size() >= majority || possible < majority) {
        outcome.complete(possible < majority ? List.of() : List.copyOf(oks));
      }
    }
  }
}
