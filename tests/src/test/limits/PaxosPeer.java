package paxoslab.student;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import paxoslab.api.AcceptArgs;
import paxoslab.api.AcceptReply;
import paxoslab.api.ChooseArgs;
import paxoslab.api.ChooseReply;
import paxoslab.api.Env;
import paxoslab.api.Fate;
import paxoslab.api.Paxos;
import paxoslab.api.PrepareArgs;
import paxoslab.api.PrepareReply;
import paxoslab.api.SeqArgs;
import paxoslab.api.SeqReply;
import paxoslab.api.Status;

/** A peer that does as little as the handout requires, and as late as {@link Limits} allows. */
public final class PaxosPeer implements Paxos {
  /** 4.5: the reply for a forgotten instance may have any ballot. */
  static final int FORGOTTEN_BALLOT = Integer.MAX_VALUE;

  /** Each waiting task needs a thread, and a computer may allow only 2,048. */
  private static final int MAX_LINGERING_TASKS = 100;

  private final List<String> peers;
  private final int me;
  private final Env env;
  private final Storage storage;
  private final DoneNumbers doneNumbers;
  private final TreeMap<Integer, Instance> instances = new TreeMap<>();
  private int max = -1;
  private int lingeringTasks;

  /** 15.2: deletions that a crash has undone may wait until min() next rises. */
  private boolean mustRepeatDeletions;

  public PaxosPeer(List<String> peers, int me, Env env) {
    this.peers = peers;
    this.me = me;
    this.env = env;
    storage = new Storage(env);
    doneNumbers = new DoneNumbers(peers, me, env, storage);
    mustRepeatDeletions = Limits.PART.restarts() && !env.disk().names().isEmpty();
  }

  private Instance instance(int seq) {
    max = Math.max(max, seq);
    return instances.computeIfAbsent(seq, storage::load);
  }

  /** 4.5: after done, a peer may stop proposing, ignore choose and report PENDING. */
  boolean needsDecision(Instance instance) {
    return instance.seq > doneNumbers.of(me) && instance.decision == null;
  }

  @Override
  public void start(int seq, Object value) {
    if (seq >= min() && instance(seq).proposal == null) {
      Instance instance = instance(seq);
      instance.proposal = value;
      env.spawn(() -> propose(instance));
    }
  }

  private void propose(Instance instance) {
    Proposer proposer = new Proposer(this, instance, peers, me, env);
    if (proposer.propose()) {
      if (instance.decision.equals(instance.proposal)) {
        storage.deleteLater(min());
      }
      lingeringTasks++;
      proposer.announce(lingeringTasks <= MAX_LINGERING_TASKS ? Limits.PART.linger : Duration.ZERO);
      lingeringTasks--;
    }
  }

  @Override
  public PrepareReply prepare(PrepareArgs args) {
    if (args.seq() < min()) {
      return new PrepareReply(false, FORGOTTEN_BALLOT, -1, null);
    }
    Instance instance = instance(args.seq());
    if (instance.prepareReplies.containsKey(args.n())) {
      // 4.6: a duplicate may get the first reply, even after a higher promise.
      return env.await(instance.prepareReplies.get(args.n()));
    } else if (args.n() <= instance.promised) {
      return new PrepareReply(false, instance.promised, -1, null);
    }
    CompletableFuture<PrepareReply> reply = new CompletableFuture<>();
    instance.prepareReplies.put(args.n(), reply);
    Instance.Vote vote = instance.vote;
    storage.promise(instance, args.n());
    boolean ok = confirm(instance, args.n());
    reply.complete(new PrepareReply(ok, instance.promised, vote.ballot(), vote.value()));
    return reply.join();
  }

  @Override
  public AcceptReply accept(AcceptArgs args) {
    if (args.seq() < min()) {
      return new AcceptReply(false, FORGOTTEN_BALLOT);
    }
    Instance instance = instance(args.seq());
    if (instance.acceptReplies.containsKey(args.n())) {
      return env.await(instance.acceptReplies.get(args.n()));
    } else if (args.n() < instance.promised) {
      return new AcceptReply(false, instance.promised);
    }
    CompletableFuture<AcceptReply> reply = new CompletableFuture<>();
    instance.acceptReplies.put(args.n(), reply);
    storage.accept(instance, new Instance.Vote(args.n(), args.v()));
    boolean ok = confirm(instance, args.n());
    reply.complete(new AcceptReply(ok, instance.promised));
    return reply.join();
  }

  /** Waits after a vote. 4.6: the handler may reject if a higher ballot is promised meanwhile. */
  private boolean confirm(Instance instance, int ballot) {
    env.sleep(Limits.VOTE);
    storage.sync();
    return instance.promised == ballot && instance.seq >= min();
  }

  @Override
  public ChooseReply choose(ChooseArgs args) {
    doneNumbers.decided();
    if (args.seq() >= min() && needsDecision(instance(args.seq()))) {
      instance(args.seq()).decision = args.v();
    }
    return new ChooseReply(args.seq() > doneNumbers.of(me));
  }

  @Override
  public void done(int seq) {
    raiseDoneNumber(me, seq);
  }

  @Override
  public SeqReply updateDoneSeqs(SeqArgs args) {
    raiseDoneNumber(args.sender(), args.seq());
    if (args.seq() == doneNumbers.of(args.sender())) {
      storage.sync(); // 15.2: only the highest number must be durable before its reply.
    }
    return new SeqReply(true);
  }

  private void raiseDoneNumber(int peer, int seq) {
    int before = min();
    doneNumbers.raise(peer, seq);
    int min = min();
    if (min == before) {
      return;
    } else if (mustRepeatDeletions) {
      mustRepeatDeletions = false;
      storage.deleteBelow(min);
    }
    env.spawn(
        () -> {
          env.sleep(Limits.PART.discard);
          Map<Integer, Instance> forgotten = instances.headMap(min);
          forgotten.values().forEach(Instance::discard);
          forgotten.clear();
        });
  }

  @Override
  public Status status(int seq) {
    if (seq < min()) {
      return new Status(Fate.FORGOTTEN, null);
    }
    Object decision = instances.containsKey(seq) ? instances.get(seq).decision : null;
    return new Status(decision == null ? Fate.PENDING : Fate.CHOSEN, decision);
  }

  @Override
  public int max() {
    return max;
  }

  @Override
  public int min() {
    return doneNumbers.min();
  }

  @Override
  public void kill() {}
}
