package paxoslab.student;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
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

/**
 * The attempt at consensus with which the first lecture begins. It has no ballots and no phase 1:
 * an acceptor keeps the first value that it hears of, and a majority of the acceptors chooses.
 */
abstract class FirstValuePeer implements Paxos {
  /** The messages of Paxos need a ballot, so all have the same. */
  private static final int NO_BALLOT = 0;

  private final List<String> peers;
  private final List<String> acceptors;
  private final Env env;
  private final Map<Integer, Object> accepted = new HashMap<>();
  private final Map<Integer, Object> chosen = new HashMap<>();
  private int max = -1;

  FirstValuePeer(List<String> peers, List<String> acceptors, Env env) {
    this.peers = peers;
    this.acceptors = acceptors;
    this.env = env;
  }

  @Override
  public void start(int seq, Object value) {
    max = Math.max(max, seq);
    Set<String> votes = new HashSet<>();
    for (String acceptor : acceptors) {
      env.call(acceptor, new AcceptArgs(seq, NO_BALLOT, value))
          .thenAccept(
              reply -> {
                if (reply.ok() && votes.add(acceptor) && votes.size() == acceptors.size() / 2 + 1) {
                  peers.forEach(peer -> env.call(peer, new ChooseArgs(seq, value)));
                }
              });
    }
  }

  @Override
  public AcceptReply accept(AcceptArgs args) {
    max = Math.max(max, args.seq());
    accepted.putIfAbsent(args.seq(), args.v());
    return new AcceptReply(accepted.get(args.seq()).equals(args.v()), NO_BALLOT);
  }

  @Override
  public ChooseReply choose(ChooseArgs args) {
    max = Math.max(max, args.seq());
    chosen.put(args.seq(), args.v());
    return new ChooseReply(true);
  }

  @Override
  public Status status(int seq) {
    return new Status(chosen.containsKey(seq) ? Fate.CHOSEN : Fate.PENDING, chosen.get(seq));
  }

  @Override
  public int max() {
    return max;
  }

  @Override
  public int min() {
    return 0;
  }

  @Override
  public void done(int seq) {}

  @Override
  public void kill() {}

  @Override
  public PrepareReply prepare(PrepareArgs args) {
    throw new UnsupportedOperationException("this protocol has no phase 1");
  }

  @Override
  public SeqReply updateDoneSeqs(SeqArgs args) {
    throw new UnsupportedOperationException("this protocol forgets nothing");
  }
}
