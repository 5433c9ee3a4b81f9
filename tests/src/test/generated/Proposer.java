package paxoslab.student;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import paxoslab.api.*;

/** The task that runs one instance's rounds. */
final class Proposer implements Runnable {
  private final List<String> peers;
  private final int me;
  private final Env env;
  private final Paxos self;
  private final State state;
  private final Instance instance;
  private final int majority;
  private int highest = -1;

  Proposer(List<String> peers, int me, Env env, Paxos self, State state, Instance instance) {
    this.peers = peers;
    this.me = me;
    this.env = env;
    this.self = self;
    this.state = state;
    this.instance = instance;
    majority = peers.size() / 2 + 1;
  }

  @Override
  public void run() {
    if (Style.DELAYS_FIRST_ROUND) {
      env.sleep(Duration.ofMillis(env.random().nextInt(50)));
    }
    int backoff = Style.BACKS_OFF_FOR_SECONDS ? 1_000 : 50;
    while (instance.isPending() && !round(nextBallot())) {
      env.sleep(Duration.ofMillis(1 + env.random().nextInt(backoff)));
      backoff = Math.min(2 * backoff, Style.BACKS_OFF_FOR_SECONDS ? 3_000 : 1_000);
    }
  }

  private int nextBallot() {
    int floor = Math.max(highest, state.ballotFloor);
    if (Style.BALLOTS_ABOVE_OWN_PROMISE) {
      floor = Math.max(floor, instance.promised);
    }
    int round = Math.floorDiv(floor, peers.size()) + 1;
    if (Style.BALLOTS_FROM_CLOCK) {
      round = Math.max(round, (int) (env.now().toMillis() / 10));
    }
    if (Style.BALLOTS_LEAP) {
      round += env.random().nextInt(1_000);
    }
    int shift = Style.BALLOTS_ROTATE_OWNERS ? instance.seq % peers.size() : 0;
    highest = round * peers.size() + (me + shift) % peers.size();
    if (Style.BALLOTS_SHARE_A_COUNTER) {
      state.ballotFloor = highest;
    }
    return highest;
  }

  /** True if the round ended with a decision. */
  private boolean round(int n) {
    // Otherwise the peer's own promise makes the ballot durable before any message has it.
    if (!(Style.CALLS_ITSELF_DIRECTLY
        && Style.ASKS_ITSELF_FIRST
        && Style.BALLOTS_ABOVE_OWN_PROMISE)) {
      state.reserve(n);
    }
    var prepare = new PrepareArgs(instance.seq, n);
    var promises = new Phase<>(n, prepare, reply -> reply);
    if (!promises.run(() -> self.prepare(prepare))) {
      return false;
    }
    if (Style.WAITS_FOR_MORE_PROMISES) {
      env.sleep(Duration.ofMillis(10));
    }
    if (isOver()) {
      return false;
    }
    PrepareReply best = Collections.max(promises.oks, Comparator.comparingInt(PrepareReply::na));
    Object value = best.na() < 0 ? instance.proposal : best.va();
    long votes = promises.oks.stream().filter(ok -> ok.na() >= 0 && ok.na() == best.na()).count();
    if (!(Style.LEARNS_FROM_PROMISES && votes >= majority)) {
      var accept = new AcceptArgs(instance.seq, n, value);
      var acceptances = new Phase<>(n, accept, r -> new PrepareReply(r.ok(), r.n(), -1, null));
      if (!acceptances.run(() -> self.accept(accept))) {
        return false;
      }
    }
    announce(new ChooseArgs(instance.seq, value));
    return true;
  }

  private boolean isOver() {
    return Style.FINISHES_ITS_ROUND ? instance.forgotten : !instance.isPending();
  }

  private void announce(ChooseArgs decision) {
    if (!Style.LEARNS_FROM_OWN_CHOOSE) {
      state.decide(instance, decision.v());
    }
    for (String peer : receivers(!Style.CALLS_ITSELF_DIRECTLY)) {
      announce(peer, decision, Style.RESENDS_CHOOSE ? 3 : 0);
    }
    if (Style.CALLS_ITSELF_DIRECTLY) {
      self.choose(decision);
    }
  }

  private void announce(String peer, ChooseArgs decision, int retries) {
    env.call(peer, decision)
        .whenComplete(
            (reply, timeout) -> {
              if (timeout != null && retries > 0 && !instance.forgotten) {
                announce(peer, decision, retries - 1);
              }
            });
  }

  private List<String> receivers(boolean withItself) {
    List<String> receivers = new ArrayList<>(peers);
    if (!withItself) {
      receivers.remove(me);
    }
    if (Style.ASKS_IN_RANDOM_ORDER) {
      Collections.shuffle(receivers, env.random());
    }
    return receivers;
  }

  /** Sends one request to the acceptors. The replies of both phases are counted in one form. */
  private final class Phase<R> {
    final List<PrepareReply> oks = new ArrayList<>();
    private final CompletableFuture<Boolean> outcome = new CompletableFuture<>();
    private final int n;
    private final Request<R> request;
    private final Function<R, PrepareReply> asVote;
    private int failures;

    Phase(int n, Request<R> request, Function<R, PrepareReply> asVote) {
      this.n = n;
      this.request = request;
      this.asVote = asVote;
    }

    /** True if a majority replied ok, and the round should continue. */
    boolean run(Supplier<R> ownHandler) {
      if (Style.ASKS_ITSELF_FIRST && !isOver()) {
        count(
            Style.CALLS_ITSELF_DIRECTLY
                ? ownHandler.get()
                : env.call(peers.get(me), request).await().orElse(null));
      }
      if (failures > 0 || isOver()) {
        return false;
      }
      List<String> receivers = receivers(!Style.ASKS_ITSELF_FIRST && !Style.CALLS_ITSELF_DIRECTLY);
      int first = receivers.size() - (Style.ASKS_A_MAJORITY_FIRST ? peers.size() - majority : 0);
      receivers.subList(0, first).forEach(peer -> ask(peer, Style.RESENDS_REQUESTS));
      if (Style.CALLS_ITSELF_DIRECTLY && !Style.ASKS_ITSELF_FIRST) {
        count(ownHandler.get());
      }
      if (Style.ASKS_A_MAJORITY_FIRST) {
        env.await(outcome.copy().completeOnTimeout(false, 30, TimeUnit.MILLISECONDS));
        if (isOver()) {
          return false;
        }
        receivers
            .subList(first, receivers.size())
            .forEach(peer -> ask(peer, Style.RESENDS_REQUESTS));
      }
      return env.await(outcome) && !isOver();
    }

    private void ask(String peer, boolean mayResend) {
      env.call(peer, request)
          .whenComplete(
              (reply, timeout) -> {
                if (timeout != null && mayResend && !outcome.isDone() && !isOver()) {
                  ask(peer, false);
                } else {
                  count(reply);
                }
              });
    }

    /** Counts a reply, or null for a timeout. */
    private void count(R reply) {
      PrepareReply vote =
          reply == null ? new PrepareReply(false, -1, -1, null) : asVote.apply(reply);
      highest = Math.max(highest, vote.n());
      if (Style.PROPOSES_REPORTED_VALUE && vote.va() != null && !instance.forgotten) {
        instance.proposal = vote.va();
      }
      if (vote.ok()) {
        oks.add(vote);
      } else {
        failures++;
      }
      if (oks.size() >= majority) {
        outcome.complete(true);
      } else if (failures > peers.size() - majority
          || (Style.STOPS_AT_FIRST_REJECTION && vote.n() > n)) {
        outcome.complete(false);
      }
    }
  }
}
