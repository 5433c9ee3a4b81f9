package paxoslab.student.raft;

import java.time.Duration;
import java.util.*;
import java.util.concurrent.CompletableFuture;
import paxoslab.api.Env;
import paxoslab.api.StateMachine;
import raft.api.*;

/**
 * Figure 2 literally: no no-op, nextIndex falls by one, the whole state in one record, a sync in
 * every handler.
 */
public class RaftServer implements Raft {
  record State(int term, String votedFor, Snapshot snapshot, List<Entry> log) {}

  private static final int BATCH = 100000;
  private static final boolean RETRY_AT_ONCE = false;
  private static final boolean STICKY = false;
  private static final int EVERY = 20;

  static final class Text implements StateMachine<String, String, String> {
    private String text = "";

    @Override
    public String apply(String word) {
      return text += word;
    }

    @Override
    public String save() {
      return text;
    }

    @Override
    public void restore(String saved) {
      text = saved;
    }
  }

  private final List<String> servers;
  private final int me;
  private final Env env;
  private final StateMachine<String, String, String> machine;
  private int term, commit, applied;
  private String votedFor;
  private Snapshot snapshot = Snapshot.NONE;
  private List<Entry> log;
  private boolean leader, candidate;
  private int[] next, match;
  private Duration deadline, heard = Duration.ofSeconds(-1);
  private final TreeMap<Integer, Answered> answered = new TreeMap<>();
  private final TreeMap<Integer, CompletableFuture<Void>> waiting = new TreeMap<>();

  public RaftServer(List<String> servers, int me, Env env) {
    this(servers, me, new Text(), env);
  }

  public RaftServer(
      List<String> servers, int me, StateMachine<String, String, String> machine, Env env) {
    this.servers = servers;
    this.me = me;
    this.env = env;
    this.machine = machine;
    State s = env.disk().read("state", new State(0, "", Snapshot.NONE, List.of()));
    term = s.term();
    votedFor = s.votedFor();
    log = new ArrayList<>(s.log());
    if (s.snapshot().lastIncludedIndex() > 0) load(s.snapshot());
    resetTimer();
    env.spawn(
        () -> {
          while (true) {
            env.sleep(Duration.ofMillis(10));
            if (!leader && env.now().compareTo(deadline) >= 0) {
              resetTimer();
              env.spawn(this::elect);
            }
          }
        });
  }

  private void load(Snapshot s) {
    snapshot = s;
    applied = s.lastIncludedIndex();
    commit = Math.max(commit, applied);
    machine.restore(s.text());
    answered.clear();
    for (Answered a : s.answered()) answered.put(a.clientId(), a);
  }

  private void resetTimer() {
    deadline = env.now().plusMillis(300 + env.random().nextInt(300));
  }

  private int base() {
    return snapshot.lastIncludedIndex();
  }

  private int last() {
    return base() + log.size();
  }

  private int termAt(int i) {
    return i == base() ? snapshot.lastIncludedTerm() : log.get(i - base() - 1).term();
  }

  private void save() {
    env.disk().write("state", new State(term, votedFor, snapshot, new ArrayList<>(log)));
  }

  private void persist() {
    save();
    env.disk().sync();
  }

  private void see(int t) {
    if (t <= term) return;
    term = t;
    votedFor = "";
    if (leader) resetTimer();
    leader = candidate = false;
    save();
    wake(Integer.MAX_VALUE);
  }

  private void wake(int upTo) {
    while (!waiting.isEmpty() && waiting.firstKey() <= upTo)
      waiting.pollFirstEntry().getValue().complete(null);
  }

  private void elect() {
    if (leader) return;
    int t = ++term;
    votedFor = servers.get(me);
    candidate = true;
    persist();
    if (term != t || !candidate) return;
    int[] votes = {1};
    for (int i = 0; i < servers.size(); i++) {
      if (i == me) continue;
      env.call(servers.get(i), new VoteArgs(t, servers.get(me), last(), termAt(last())))
          .thenAccept(
              r -> {
                see(r.term());
                if (term == t && candidate && r.ok() && ++votes[0] > servers.size() / 2) lead(t);
              });
    }
  }

  private void lead(int t) {
    candidate = false;
    leader = true;
    next = new int[servers.size()];
    match = new int[servers.size()];
    Arrays.fill(next, last() + 1);
    env.spawn(
        () -> {
          while (leader && term == t) {
            broadcast();
            env.sleep(Duration.ofMillis(100));
          }
        });
  }

  private void broadcast() {
    for (int i = 0; i < servers.size(); i++) if (i != me) send(i);
  }

  private void send(int i) {
    int t = term, prev = next[i] - 1;
    if (prev < base()) {
      int upTo = base();
      env.call(servers.get(i), new SnapshotArgs(t, servers.get(me), snapshot))
          .thenAccept(
              r -> {
                see(r.term());
                if (leader && term == t) matched(i, upTo);
              });
      return;
    }
    List<Entry> entries =
        new ArrayList<>(log.subList(prev - base(), Math.min(log.size(), prev - base() + BATCH)));
    int upTo = prev + entries.size();
    env.call(
            servers.get(i),
            new EntriesArgs(t, servers.get(me), prev, termAt(prev), entries, commit))
        .thenAccept(
            r -> {
              see(r.term());
              if (!leader || term != t) return;
              if (r.ok()) {
                matched(i, upTo);
              } else if (next[i] == prev + 1 && prev > match[i]) {
                next[i]--;
                if (RETRY_AT_ONCE) send(i);
              }
            });
  }

  private void matched(int i, int upTo) {
    boolean news = upTo >= next[i];
    match[i] = Math.max(match[i], upTo);
    next[i] = Math.max(next[i], match[i] + 1);
    advance();
    if (news && RETRY_AT_ONCE && BATCH == 1 && next[i] <= last()) send(i);
  }

  private void advance() {
    int[] sorted = match.clone();
    Arrays.sort(sorted);
    int n = sorted[(servers.size() - 1) / 2];
    if (n > commit && termAt(n) == term) commit = n;
    apply();
  }

  private void apply() {
    while (applied < commit) {
      Entry e = log.get(applied++ - base());
      Answered a = answered.get(e.clientId());
      if (a == null || a.opId() < e.opId())
        answered.put(e.clientId(), new Answered(e.clientId(), e.opId(), machine.apply(e.word())));
    }
    if (applied - base() >= EVERY) {
      Snapshot s =
          new Snapshot(
              applied, termAt(applied), machine.save(), new ArrayList<>(answered.values()));
      log = new ArrayList<>(log.subList(applied - base(), log.size()));
      snapshot = s;
      save();
      env.spawn(() -> env.disk().sync());
    }
    wake(applied);
  }

  @Override
  public VoteReply requestVote(VoteArgs a) {
    if (STICKY && !leader && env.now().minus(heard).toMillis() < 300) {
      VoteReply no = new VoteReply(term, false);
      persist();
      return no;
    }
    see(a.term());
    boolean fresh =
        a.lastLogTerm() > termAt(last())
            || a.lastLogTerm() == termAt(last()) && a.lastLogIndex() >= last();
    boolean ok =
        a.term() == term && fresh && (votedFor.isEmpty() || votedFor.equals(a.candidateId()));
    if (ok) {
      votedFor = a.candidateId();
      resetTimer();
    }
    VoteReply reply = new VoteReply(term, ok);
    persist();
    return reply;
  }

  @Override
  public EntriesReply appendEntries(EntriesArgs a) {
    see(a.term());
    boolean ok = false;
    if (a.term() == term) {
      candidate = false;
      resetTimer();
      heard = env.now();
      ok =
          a.prevLogIndex() < base()
              || a.prevLogIndex() <= last() && termAt(a.prevLogIndex()) == a.prevLogTerm();
    }
    if (ok) {
      int index = a.prevLogIndex();
      for (Entry e : a.entries()) {
        if (++index <= base()) continue;
        if (index <= last() && termAt(index) != e.term())
          log.subList(index - base() - 1, log.size()).clear();
        if (index > last()) log.add(e);
      }
      commit = Math.max(commit, Math.min(a.leaderCommit(), index));
      apply();
    }
    EntriesReply reply = new EntriesReply(term, ok);
    persist();
    return reply;
  }

  @Override
  public SnapshotReply installSnapshot(SnapshotArgs a) {
    see(a.term());
    if (a.term() == term) {
      candidate = false;
      resetTimer();
      heard = env.now();
      Snapshot s = a.snapshot();
      int at = s.lastIncludedIndex();
      if (at > applied) {
        log =
            at <= last() && termAt(at) == s.lastIncludedTerm()
                ? new ArrayList<>(log.subList(at - base(), log.size()))
                : new ArrayList<>();
        load(s);
      }
    }
    SnapshotReply reply = new SnapshotReply(term);
    persist();
    return reply;
  }

  @Override
  public WriteReply write(WriteArgs a) {
    if (!leader) return new WriteReply(false, "");
    int t = term;
    log.add(new Entry(t, a.word(), a.clientId(), a.opId()));
    int index = last();
    persist();
    if (leader && term == t) {
      match[me] = Math.max(match[me], index);
      advance();
      broadcast();
      if (applied < index)
        env.await(waiting.computeIfAbsent(index, i -> new CompletableFuture<>()));
    }
    Answered r = answered.get(a.clientId());
    return r != null && r.opId() == a.opId()
        ? new WriteReply(true, r.text())
        : new WriteReply(false, "");
  }
}
