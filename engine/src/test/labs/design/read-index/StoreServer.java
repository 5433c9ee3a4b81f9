package paxoslab.student.design;

import design.api.Replica;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import paxoslab.api.Env;
import paxoslab.api.Request;
import paxoslab.student.design.Messages.Ack;
import paxoslab.student.design.Messages.Entry;
import paxoslab.student.design.Messages.Extend;
import paxoslab.student.design.Messages.Granted;
import paxoslab.student.design.Messages.Install;
import paxoslab.student.design.Messages.Kind;
import paxoslab.student.design.Messages.Outcome;
import paxoslab.student.design.Messages.Submit;
import paxoslab.student.design.Messages.Vote;

/** Raft. A handler builds its reply and then syncs, because other tasks run during the sync. */
public class StoreServer implements Replica {
  private static final int HEARTBEAT_MILLIS = 100;

  private record Term(int number, int votedFor) {}

  /** Both are one-way messages. */
  record Probe(int term, int leader, String context) implements Request<Noted> {}

  record Confirm(int term, int from, String context) implements Request<Noted> {}

  record Noted() {}

  private record Read(Set<Integer> confirmedBy, CompletableFuture<Boolean> released) {}

  /** The reads that wait for a majority, oldest first. */
  private final Map<String, Read> reads = new LinkedHashMap<>();

  private int probes;
  private final List<String> servers;
  private final List<Integer> others;
  private final int me;
  private final Env env;
  private final Log log;
  private final int[] next;
  private final int[] match;
  private int term;
  private int votedFor;
  private int leader = -1;
  private Duration deadline;
  private CompletableFuture<Void> progress = new CompletableFuture<>();

  public StoreServer(List<String> servers, int me, Env env) {
    this.servers = servers;
    this.me = me;
    this.env = env;
    others = IntStream.range(0, servers.size()).filter(other -> other != me).boxed().toList();
    next = new int[servers.size()];
    match = new int[servers.size()];
    log = new Log(env);
    Term saved = env.disk().read("term", new Term(0, -1));
    term = saved.number();
    votedFor = saved.votedFor();
    postponeElection();
    env.spawn(this::watchLeader);
  }

  public Outcome submit(Submit command) {
    int own = term;
    if (command.kind() == Kind.GET && leads(own) && log.termAt(log.applied) == own) {
      return read(command);
    }
    if (leads(own) && !log.hasDone(command)) {
      log.merge(log.last(), List.of(new Entry(own, command)));
      int index = log.last();
      others.forEach(this::replicate);
      env.disk().sync();
      // The leader's own copy counts only now that it is durable.
      onAck(me, own, new Ack(true, own, index + 1));
      while (leads(own) && !log.hasDone(command)) {
        env.await(progress);
      }
    }
    boolean done = log.hasDone(command);
    return new Outcome(done, done ? log.resultFor(command.clientId()) : "", leader);
  }

  /** A get needs no entry: a majority confirms that this server still leads. */
  private Outcome read(Submit get) {
    String context = "probe " + ++probes;
    Read read =
        reads.computeIfAbsent(
            context, unused -> new Read(new HashSet<>(Set.of(me)), new CompletableFuture<>()));
    sendProbes(context);
    boolean ok = env.await(read.released());
    return new Outcome(ok, ok ? log.valueOf(get.key()) : "", leader);
  }

  private void sendProbes(String context) {
    others.forEach(other -> env.call(servers.get(other), new Probe(term, me, context)));
  }

  public Noted probe(Probe probe) {
    if (follows(probe.term(), probe.leader())) {
      env.call(servers.get(probe.leader()), new Confirm(term, me, probe.context()));
    }
    return new Noted();
  }

  /** A confirmed read also releases those that came before it. */
  public Noted confirm(Confirm confirm) {
    observe(confirm.term());
    Read read = reads.get(confirm.context());
    if (read != null && leads(confirm.term())) {
      read.confirmedBy().add(confirm.from());
      while (read.confirmedBy().size() >= majority() && !read.released().isDone()) {
        reads.remove(reads.keySet().iterator().next()).released().complete(true);
      }
    }
    return new Noted();
  }

  public Granted vote(Vote vote) {
    observe(vote.term());
    int lastTerm = log.termAt(log.last());
    boolean upToDate =
        vote.lastTerm() > lastTerm
            || (vote.lastTerm() == lastTerm && vote.lastIndex() >= log.last());
    boolean free = votedFor < 0 || votedFor == vote.candidate();
    Granted reply = new Granted(vote.term() == term && free && upToDate, term);
    if (reply.ok()) {
      enter(term, vote.candidate());
      postponeElection();
    }
    env.disk().sync();
    return reply;
  }

  public Ack extend(Extend extend) {
    Ack ack = follows(extend.term(), extend.leader()) ? merge(extend) : new Ack(false, term, 0);
    env.disk().sync();
    return ack;
  }

  /** Applied entries are committed, so they match the leader's without a comparison. */
  private Ack merge(Extend extend) {
    int after = extend.after();
    if (after > log.last()) {
      return new Ack(false, term, log.last() + 1);
    } else if (after > log.applied && log.termAt(after) != extend.afterTerm()) {
      int first = after;
      while (first - 1 > log.applied && log.termAt(first - 1) == log.termAt(after)) {
        first--;
      }
      return new Ack(false, term, first);
    }
    int end = after + extend.entries().size();
    log.merge(after, extend.entries());
    log.applyUpTo(Math.min(extend.commit(), end));
    return new Ack(true, term, end + 1);
  }

  public Ack install(Install install) {
    boolean current = follows(install.term(), install.leader());
    if (current) {
      log.install(install.snapshot());
    }
    Ack ack = new Ack(current, term, install.snapshot().index() + 1);
    env.disk().sync();
    return ack;
  }

  /** True if the sender leads the current term. */
  private boolean follows(int itsTerm, int sender) {
    observe(itsTerm);
    if (itsTerm == term) {
      leader = sender;
      postponeElection();
    }
    return itsTerm == term;
  }

  private void observe(int seen) {
    if (seen > term) {
      enter(seen, -1);
      leader = -1;
      List<Read> failed = List.copyOf(reads.values());
      reads.clear();
      failed.forEach(read -> read.released().complete(false));
      wakeSubmitters();
    }
  }

  private void enter(int number, int vote) {
    term = number;
    votedFor = vote;
    env.disk().write("term", new Term(term, votedFor));
  }

  private boolean leads(int own) {
    return leader == me && term == own;
  }

  private void postponeElection() {
    deadline = env.now().plusMillis(300 + env.random().nextInt(300));
  }

  /** Sends heartbeats as leader; otherwise starts an election when the leader is silent. */
  private void watchLeader() {
    while (true) {
      if (leader == me) {
        others.forEach(this::replicate);
        reads.keySet().stream().reduce((older, newer) -> newer).ifPresent(this::sendProbes);
        postponeElection();
      } else if (env.now().compareTo(deadline) >= 0) {
        campaign();
      }
      // A slow sync in campaign may have outlasted the new deadline.
      long left = Math.max(0, deadline.minus(env.now()).toMillis());
      env.sleep(Duration.ofMillis(Math.min(HEARTBEAT_MILLIS, left + 1)));
    }
  }

  private void campaign() {
    postponeElection();
    leader = -1;
    enter(term + 1, me);
    Vote vote = new Vote(term, me, log.last(), log.termAt(log.last()));
    env.disk().sync();
    Set<Integer> voters = new HashSet<>(Set.of(me));
    for (int other : others) {
      env.call(servers.get(other), vote).thenAccept(reply -> onVote(other, vote, reply, voters));
    }
  }

  private void onVote(int from, Vote vote, Granted reply, Set<Integer> voters) {
    observe(reply.term());
    if (reply.ok() && term == vote.term() && voters.add(from) && voters.size() == majority()) {
      leader = me;
      env.claim("the leader of term " + term, servers.get(me));
      Arrays.fill(next, log.last() + 1);
      Arrays.fill(match, 0);
      match[me] = log.last();
      others.forEach(this::replicate);
    }
  }

  private void replicate(int follower) {
    int own = term;
    int after = next[follower] - 1;
    Request<Ack> request =
        after < log.snapshot.index()
            ? new Install(own, me, log.snapshot)
            : new Extend(
                own, me, after, log.termAt(after), List.copyOf(log.after(after)), log.applied);
    env.call(servers.get(follower), request).thenAccept(ack -> onAck(follower, own, ack));
  }

  private void onAck(int from, int own, Ack ack) {
    observe(ack.term());
    if (!leads(own)) {
      return;
    }
    match[from] = Math.max(match[from], ack.ok() ? ack.next() - 1 : 0);
    next[from] = Math.max(match[from] + 1, ack.next());
    // The highest index that a majority has. An older term's entry commits with a later one.
    int stored = IntStream.of(match).sorted().toArray()[match.length - majority()];
    if (stored > log.applied && log.termAt(stored) == term) {
      log.applyUpTo(stored);
      wakeSubmitters();
    }
    if (!ack.ok()) {
      replicate(from);
    }
  }

  private int majority() {
    return servers.size() / 2 + 1;
  }

  private void wakeSubmitters() {
    CompletableFuture<Void> waiting = progress;
    progress = new CompletableFuture<>();
    waiting.complete(null);
  }
}
