package paxoslab.graded;

import static paxoslab.graded.Durations.millis;
import static paxoslab.graded.Durations.seconds;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import paxoslab.api.AcceptArgs;
import paxoslab.api.AcceptReply;
import paxoslab.api.ChooseArgs;
import paxoslab.api.ChooseReply;
import paxoslab.api.PrepareArgs;
import paxoslab.api.PrepareReply;
import paxoslab.api.SeqReply;
import paxoslab.junit.Cluster;
import paxoslab.junit.HonestServer;
import paxoslab.sim.Channel;
import paxoslab.sim.Message;
import paxoslab.sim.Verdict;

/**
 * Scripted peers that run beside the student's peer in a randomized test. They follow Paxos, but
 * contact only some acceptors, abandon rounds halfway, and resend old requests.
 */
public final class HonestPeers {
  /**
   * The step between a scripted peer's ballots. A solution may derive a ballot's proposer from its
   * remainder or its low bits. This step preserves both for five peers, and for ballots that have
   * room for 8, 10, 16, 20, 32 or 100.
   */
  private static final int BETWEEN_BALLOTS = 800;

  /** The next scripted ballot of p2 is negative as a byte and as a short. */
  private static final int FAR_BALLOT = 44 * BETWEEN_BALLOTS;

  private final Cluster cluster;

  /**
   * By instance and ballot: true if a scripted peer used the ballot first. The student's peer may
   * number its ballots in any way, so scripted peers avoid its ballots, and reject its prepares for
   * theirs.
   */
  private final Map<List<Integer>, Boolean> ballots = new HashMap<>();

  /**
   * The scripted peers' prepares, by identity, because the student's peer may send an equal one.
   */
  private final Set<Record> scriptedPrepares = Collections.newSetFromMap(new IdentityHashMap<>());

  private final List<Peer> peers = new ArrayList<>();

  /** The highest instance in which the student's peer has sent a prepare. */
  private int latest;

  /** Creates the scripted peers of one run. */
  public HonestPeers(Cluster cluster) {
    this.cluster = cluster;
    cluster.added("unique-ballots", () -> cluster.rule((m, choices) -> reserveBallot(m)));
  }

  /** A ballot is taken once it is sent, even if it reaches no scripted peer. */
  private Verdict reserveBallot(Message m) {
    if (m.is(PrepareArgs.class)) {
      ballots.putIfAbsent(List.of(m.seq(), m.ballot()), false);
    }
    return Verdict.PASS;
  }

  /** Creates the scripted peer with this index. */
  public HonestServer peer(int index) {
    Peer peer = new Peer(index);
    peers.add(peer);
    return peer;
  }

  /**
   * Runs message orders that random schedules seldom produce. B24, B26 and B27 have the first two,
   * but their timing is too fast for a proposer that calls one peer after another. The student's
   * peer is p0.
   */
  void playRareOrders() {
    cluster.clearRules();
    cluster.heal();
    cluster.channel(Channel.reliable());
    acceptArrivesAfterTheDecision(latest + 10);
    ownAcceptorKeepsAnOlderValue(latest + 11);
    cluster.added("missed-prepare", () -> olderAcceptFollowsANewerOne(latest + 12));
  }

  /** p0 accepts a ballot whose prepare it has missed, so it must reject the older one. */
  private void olderAcceptFollowsANewerOne(int seq) {
    cluster.clearRules();
    Round older = scripted(1).newRound(seq, 0);
    scripted(1).send(older, 0, 0, 2);
    Round newer = scripted(4).newRound(seq, 0);
    scripted(4).send(newer, 0, 2, 3);
    scripted(4).send(newer, 1, 0);
    scripted(1).send(older, 1, 0);
  }

  private void acceptArrivesAfterTheDecision(int seq) {
    Round older = scripted(1).newRound(seq, 0);
    scripted(1).send(older, 0, 0, 2);
    Round chosen = scripted(4).newRound(seq, 0);
    scripted(4).send(chosen, 0, 2, 3);
    scripted(4).send(chosen, 1, 2, 3);
    scripted(4).send(chosen, 2, 0);
    scripted(1).send(older, 1, 0);
  }

  private void ownAcceptorKeepsAnOlderValue(int seq) {
    Round older = scripted(1).newRound(seq, 0);
    scripted(1).send(older, 0, 0, 2);
    scripted(1).send(older, 1, 0);
    Round newer = scripted(2).newRound(seq, FAR_BALLOT);
    scripted(2).send(newer, 0, 3, 4);
    scripted(2).send(newer, 1, 3, 4);
    // A higher prepare reaches only p0, while p0 collects promises. So the others accept its
    // proposal, and its own acceptor doesn't.
    cluster.rule(MessageFilter.repliesTo(PrepareArgs.class).late(millis(100)));
    cluster.peer(0).start(seq, "too late");
    for (int poll = 0; poll < 60 && highestPromise(seq) == newer.prepare.n(); poll++) {
      cluster.run(millis(50));
    }
    scripted(4).send(scripted(4).newRound(seq, highestPromise(seq)), 0, 0);
    cluster.run(seconds(2));
  }

  private int highestPromise(int seq) {
    return peers.stream().mapToInt(peer -> peer.votes(seq).promised).max().orElseThrow();
  }

  private Peer scripted(int index) {
    return peers.stream().filter(peer -> peer.me == index).findFirst().orElseThrow();
  }

  /** What an acceptor has promised and accepted in one instance. */
  private static final class Votes {
    private int promised = -1;
    private int accepted = -1;
    private @Nullable Object value;
  }

  /** One ballot of a scripted proposer. */
  private static final class Round {
    private final PrepareArgs prepare;
    private final Set<Integer> promises = new HashSet<>();
    private final Set<Integer> accepts = new HashSet<>();
    private int highest = -1;
    private Object value;
    private boolean proposed;

    /** True if only the proposer itself accepts, false if it asks others. The checks allow both. */
    private boolean alone;

    Round(PrepareArgs prepare, Object value) {
      this.prepare = prepare;
      this.value = value;
    }
  }

  private final class Peer implements HonestServer {
    private final int me;
    private final Map<Integer, Votes> votes = new HashMap<>();
    private final List<Round> rounds = new ArrayList<>();

    /** By instance: the highest ballot that a rejection has reported. */
    private final Map<Integer, Integer> outbid = new HashMap<>();

    Peer(int me) {
      this.me = me;
    }

    private Votes votes(int seq) {
      return votes.computeIfAbsent(seq, any -> new Votes());
    }

    @Override
    @SuppressWarnings("NullAway") // A promise has no value if nothing was accepted.
    public Record answer(Record request) {
      if (request instanceof PrepareArgs prepare) {
        Votes its = votes(prepare.seq());
        boolean ok = mayUse(prepare) && prepare.n() > its.promised;
        its.promised = Math.max(its.promised, prepare.n());
        return new PrepareReply(ok, its.promised, ok ? its.accepted : -1, ok ? its.value : null);
      } else if (request instanceof AcceptArgs accept) {
        Votes its = votes(accept.seq());
        boolean ok = accept.n() >= its.promised;
        if (ok) {
          its.promised = accept.n();
          its.accepted = accept.n();
          its.value = accept.v();
        }
        return new AcceptReply(ok, its.promised);
      }
      return request instanceof ChooseArgs ? new ChooseReply(true) : new SeqReply(true);
    }

    private boolean mayUse(PrepareArgs prepare) {
      if (scriptedPrepares.contains(prepare)) {
        return true;
      }
      latest = Math.max(latest, prepare.seq());
      return !ballots.computeIfAbsent(List.of(prepare.seq(), prepare.n()), any -> false);
    }

    /** Also advances a random peer, so that acceptors end up with different values. */
    @Override
    public void act(Random random) {
      step(random);
      peers.get(random.nextInt(peers.size())).step(random);
    }

    /** Begins a round, or takes the next step of the latest round or of an earlier one. */
    private void step(Random random) {
      if (rounds.isEmpty() || random.nextInt(rounds.get(rounds.size() - 1).proposed ? 2 : 4) == 0) {
        begin(random);
      }
      boolean old = random.nextInt(4) == 0;
      Round round = rounds.get(old ? random.nextInt(rounds.size()) : rounds.size() - 1);
      int step = furthestStep(round);
      step = random.nextInt(4) == 0 ? random.nextInt(step + 1) : step;
      if (step == 0 || acceptsOwn(round)) {
        for (int to : receivers(round, step, random)) {
          sendTo(round, step, to);
        }
      }
    }

    // A student's learner may count an accept request as its sender's vote.
    private boolean acceptsOwn(Round round) {
      if (!round.proposed) {
        round.proposed = true;
        onReply(round, me, answer(request(round, 1)));
      }
      return round.accepts.contains(me);
    }

    private void sendTo(Round round, int step, int to) {
      cluster.say(me, to, request(round, step), reply -> onReply(round, to, reply));
    }

    /** Takes a step if the round has a majority for it, which it may lack in a shrunk run. */
    private void send(Round round, int step, int... receivers) {
      if (furthestStep(round) >= step && (step == 0 || acceptsOwn(round))) {
        for (int to : receivers) {
          sendTo(round, step, to);
        }
        cluster.run(millis(10));
      }
    }

    /**
     * Picks the receivers. A prepare reaches a bare majority, and an accept often no other peer, so
     * that the votes diverge.
     */
    private List<Integer> receivers(Round round, int step, Random random) {
      if (step == 1 && round.alone) {
        return List.of(me);
      }
      List<Integer> others = new ArrayList<>(IntStream.range(0, cluster.size()).boxed().toList());
      others.remove((Integer) me);
      Collections.shuffle(others, random);
      return others.subList(
          0, step == 0 ? cluster.majority() - 1 : 1 + random.nextInt(others.size()));
    }

    /** Begins a round in an instance that the student's peer is working on, or soon will. */
    private void begin(Random random) {
      int seq = Math.max(0, latest + (random.nextBoolean() ? 1 : random.nextInt(3) - 1));
      Round round = newRound(seq, outbid.getOrDefault(seq, -1));
      round.alone = random.nextBoolean();
    }

    /** Starts a round with a ballot above this one, and promises it. */
    private Round newRound(int seq, int outbidBy) {
      int above = Math.max(votes(seq).promised, outbidBy);
      int ballot = me;
      while (ballot <= above || ballots.putIfAbsent(List.of(seq, ballot), true) != null) {
        ballot += BETWEEN_BALLOTS;
      }
      Round round = new Round(new PrepareArgs(seq, ballot), "p%d's %d".formatted(me, ballot));
      cluster.peer(me).start(seq, round.value);
      scriptedPrepares.add(round.prepare);
      rounds.add(round);
      onReply(round, me, answer(round.prepare));
      return round;
    }

    /** The furthest step that the replies allow: 0 for prepare, 1 for accept, 2 for choose. */
    private int furthestStep(Round round) {
      int majority = cluster.majority();
      if (round.accepts.size() >= majority) {
        return 2;
      }
      return round.promises.size() >= majority ? 1 : 0;
    }

    private Record request(Round round, int step) {
      int seq = round.prepare.seq();
      return switch (step) {
        case 0 -> round.prepare;
        case 1 -> new AcceptArgs(seq, round.prepare.n(), round.value);
        default -> new ChooseArgs(seq, round.value);
      };
    }

    private void onReply(Round round, int from, Record reply) {
      if (reply instanceof PrepareReply promise && !promise.ok()) {
        outbid.merge(round.prepare.seq(), promise.n(), Math::max);
      } else if (reply instanceof PrepareReply promise && !round.proposed) {
        round.promises.add(from);
        if (promise.na() > round.highest && promise.va() != null) {
          round.highest = promise.na();
          round.value = promise.va();
        }
      } else if (reply instanceof AcceptReply accept && accept.ok()) {
        round.accepts.add(from);
      }
    }
  }
}
