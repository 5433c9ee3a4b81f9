package paxoslab.student;

import java.time.Duration;
import java.util.List;
import paxoslab.api.*;

/** A correct peer. Each combination of freedoms generates its own {@code Style}. */
public class PaxosPeer implements Paxos {
  private final List<String> peers;
  private final int me;
  private final Env env;
  private final State state;
  private final Acceptor acceptor;
  private final DoneSender doneSender;

  public PaxosPeer(List<String> peers, int me, Env env) {
    this.peers = peers;
    this.me = me;
    this.env = env;
    state = new State(peers.size(), me, env);
    acceptor = new Acceptor(state, env);
    doneSender = new DoneSender(peers, me, env);
  }

  @Override
  public void start(int seq, Object value) {
    Instance instance = state.instance(seq);
    if (!instance.isPending()) {
      return;
    }
    if (instance.proposal == null) {
      instance.proposal = value;
      env.spawn(new Proposer(peers, me, env, this, state, instance));
    } else if (Style.PROPOSES_LATEST_VALUE) {
      instance.proposal = value;
    }
  }

  @Override
  public Status status(int seq) {
    if (seq < min()) {
      return new Status(Fate.FORGOTTEN, null);
    }
    Object value = state.decision(seq);
    return new Status(value == null ? Fate.PENDING : Fate.CHOSEN, value);
  }

  @Override
  public void done(int seq) {
    state.raiseDone(me, seq);
    doneSender.raise(seq);
  }

  @Override
  public int max() {
    return state.max();
  }

  @Override
  public int min() {
    return state.min();
  }

  @Override
  public void kill() {}

  @Override
  public PrepareReply prepare(PrepareArgs args) {
    return acceptor.prepare(args);
  }

  @Override
  public AcceptReply accept(AcceptArgs args) {
    return acceptor.accept(args);
  }

  @Override
  public ChooseReply choose(ChooseArgs args) {
    if (Style.PAUSES_BEFORE_LEARNING) {
      env.sleep(Duration.ofMillis(1));
    }
    Instance instance = state.instance(args.seq());
    doneSender.decided();
    if (instance.forgotten) {
      return new ChooseReply(false);
    }
    boolean unwanted = args.seq() <= state.done(me) && instance.proposal == null;
    if (!(Style.IGNORES_CHOOSE_AFTER_DONE && unwanted)) {
      state.decide(instance, args.v());
    }
    if (Style.SYNCS_DECISIONS) {
      state.sync();
    }
    return new ChooseReply(true);
  }

  @Override
  public SeqReply updateDoneSeqs(SeqArgs args) {
    state.raiseDone(args.sender(), args.seq());
    state.sync();
    return new SeqReply(true);
  }
}
