package snapshots.reference;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import paxoslab.api.Env;
import paxoslab.api.StateMachine;
import raft.api.EntriesArgs;
import raft.api.EntriesReply;
import raft.api.Entry;
import raft.api.Raft;
import raft.api.Snapshot;
import raft.api.SnapshotArgs;
import raft.api.SnapshotReply;
import raft.api.VoteArgs;
import raft.api.VoteReply;
import raft.api.WriteArgs;
import raft.api.WriteReply;

/**
 * The reference server with snapshots, with the names from figures 2 and 13 of the Raft paper. Each
 * handler builds its reply first and then waits for the disk, because that reply must still hold if
 * the server crashes right after sending it.
 */
public class RaftServer implements Raft {
  private enum Role {
    FOLLOWER,
    CANDIDATE,
    LEADER
  }

  /** The persistent state. It is one record, because a single write is atomic in a crash. */
  private record Kept(int currentTerm, String votedFor, Snapshot snapshot, List<Entry> log) {}

  private static final Duration HEARTBEAT = Duration.ofMillis(100);
  private static final int SHORTEST_TIMEOUT = 300;

  private final List<String> servers;
  private final String me;
  private final Env env;

  private int currentTerm;
  private String votedFor;
  private final ShortLog log;
  private int writes;
  private int syncedWrites;

  private Role role = Role.FOLLOWER;
  private Duration electionDeadline = Duration.ZERO;
  private final Map<String, Integer> nextIndex = new HashMap<>();
  private final Map<String, Integer> matchIndex = new HashMap<>();

  private int commitIndex;
  private final SharedText text;
  private CompletableFuture<Void> news = new CompletableFuture<>();

  public RaftServer(List<String> servers, int me, Env env) {
    this(servers, me, new Text(), env);
  }

  /** Creates a server that replicates another lab's state machine. */
  public RaftServer(
      List<String> servers, int me, StateMachine<String, String, String> machine, Env env) {
    this.servers = servers;
    this.me = servers.get(me);
    this.env = env;
    Kept kept = env.disk().read("raft", new Kept(0, "", Snapshot.NONE, List.of()));
    currentTerm = kept.currentTerm();
    votedFor = kept.votedFor();
    log = new ShortLog(kept.snapshot(), kept.log());
    text = new SharedText(machine);
    text.restore(kept.snapshot());
    commitIndex = kept.snapshot().lastIncludedIndex();
    resetElectionTimer();
    env.spawn(this::watchElectionTimer);
  }

  private void keep() {
    env.disk().write("raft", new Kept(currentTerm, votedFor, log.snapshot(), log.entries()));
    writes++;
  }

  /** Waits until all writes before this call are durable. */
  private void awaitDisk() {
    if (syncedWrites < writes) {
      int before = writes;
      env.disk().sync();
      syncedWrites = Math.max(syncedWrites, before);
    }
  }

  private int majority() {
    return servers.size() / 2 + 1;
  }

  /** Steps down to follower if a message carries a later term. */
  private void observe(int term) {
    if (term > currentTerm) {
      currentTerm = term;
      votedFor = "";
      role = Role.FOLLOWER;
      keep();
      wakeWaiters();
    }
  }

  // Elections.

  private void resetElectionTimer() {
    int timeout = SHORTEST_TIMEOUT + env.random().nextInt(SHORTEST_TIMEOUT);
    electionDeadline = env.now().plusMillis(timeout);
  }

  private void watchElectionTimer() {
    while (true) {
      while (env.now().compareTo(electionDeadline) < 0) {
        env.sleep(electionDeadline.minus(env.now()));
      }
      if (role == Role.LEADER) {
        resetElectionTimer();
      } else {
        startElection();
      }
    }
  }

  private void startElection() {
    observe(currentTerm + 1);
    role = Role.CANDIDATE;
    votedFor = me;
    keep();
    resetElectionTimer();
    VoteArgs args = new VoteArgs(currentTerm, me, log.lastIndex(), log.termAt(log.lastIndex()));
    awaitDisk();
    int[] votes = {0};
    for (String server : servers) {
      env.call(server, args)
          .thenAccept(
              reply -> {
                observe(reply.term());
                boolean counts = role == Role.CANDIDATE && currentTerm == args.term();
                if (counts && reply.ok() && ++votes[0] >= majority()) {
                  becomeLeader();
                }
              });
    }
  }

  private List<String> others() {
    return servers.stream().filter(server -> !server.equals(me)).toList();
  }

  @Override
  public VoteReply requestVote(VoteArgs args) {
    observe(args.term());
    int lastTerm = log.termAt(log.lastIndex());
    boolean upToDate =
        args.lastLogTerm() > lastTerm
            || (args.lastLogTerm() == lastTerm && args.lastLogIndex() >= log.lastIndex());
    boolean free = votedFor.isEmpty() || votedFor.equals(args.candidateId());
    boolean ok = args.term() == currentTerm && free && upToDate;
    if (ok) {
      votedFor = args.candidateId();
      keep();
      resetElectionTimer();
    }
    VoteReply reply = new VoteReply(currentTerm, ok);
    awaitDisk();
    return reply;
  }

  private void becomeLeader() {
    role = Role.LEADER;
    for (String server : servers) {
      nextIndex.put(server, log.lastIndex() + 1);
      matchIndex.put(server, 0);
    }
    int term = currentTerm;
    env.spawn(
        () -> {
          while (currentTerm == term) {
            others().forEach(this::sendEntries);
            env.sleep(HEARTBEAT);
          }
        });
  }

  // The log.

  private void sendEntries(String follower) {
    int prev = nextIndex.get(follower) - 1;
    if (prev < log.snapshot().lastIncludedIndex()) {
      sendSnapshot(follower);
      return;
    }
    List<Entry> entries = log.after(prev);
    EntriesArgs args =
        new EntriesArgs(currentTerm, me, prev, log.termAt(prev), entries, commitIndex);
    env.call(follower, args)
        .thenAccept(
            reply -> {
              observe(reply.term());
              if (currentTerm != args.term()) {
                return; // The answer belongs to an earlier term of this leader, and to its log.
              }
              if (reply.ok()) {
                stored(follower, prev + entries.size());
              } else {
                nextIndex.put(follower, Math.max(matchIndex.get(follower) + 1, prev));
                sendEntries(follower);
              }
            });
  }

  private void sendSnapshot(String follower) {
    SnapshotArgs args = new SnapshotArgs(currentTerm, me, log.snapshot());
    env.call(follower, args)
        .thenAccept(
            reply -> {
              observe(reply.term());
              if (args.term() == currentTerm) {
                stored(follower, args.snapshot().lastIncludedIndex());
                sendEntries(follower);
              }
            });
  }

  /** Records that a server has persisted the log up to this index, and commits if possible. */
  private void stored(String server, int index) {
    matchIndex.merge(server, index, Math::max);
    nextIndex.put(server, matchIndex.get(server) + 1);
    List<Integer> sorted = matchIndex.values().stream().sorted().toList();
    int onMajority = sorted.get(servers.size() - majority());
    if (onMajority > commitIndex && log.termAt(onMajority) == currentTerm) {
      commit(onMajority);
    }
  }

  @Override
  public EntriesReply appendEntries(EntriesArgs args) {
    observe(args.term());
    boolean ok = false;
    if (args.term() == currentTerm) {
      role = Role.FOLLOWER;
      resetElectionTimer();
      ok = log.has(args.prevLogIndex(), args.prevLogTerm());
    }
    if (ok) {
      int index = args.prevLogIndex();
      for (Entry entry : args.entries()) {
        index++;
        if (!log.has(index, entry.term())) {
          log.deleteFrom(index);
          log.add(entry);
          keep();
        }
      }
      commit(Math.min(args.leaderCommit(), index));
    }
    EntriesReply reply = new EntriesReply(currentTerm, ok);
    awaitDisk();
    return reply;
  }

  @Override
  public SnapshotReply installSnapshot(SnapshotArgs args) {
    observe(args.term());
    if (currentTerm == args.term()) {
      resetElectionTimer();
      role = Role.FOLLOWER;
      if (args.snapshot().lastIncludedIndex() > commitIndex) {
        install(args.snapshot());
      }
    }
    SnapshotReply answer = new SnapshotReply(currentTerm);
    awaitDisk();
    return answer;
  }

  private void install(Snapshot snapshot) {
    text.restore(snapshot);
    commitIndex = snapshot.lastIncludedIndex();
    log.beginWith(snapshot);
    keep();
    wakeWaiters();
  }

  // The state machine.

  private void commit(int index) {
    while (commitIndex < index) {
      text.apply(log.get(++commitIndex));
    }
    if (commitIndex - log.snapshot().lastIncludedIndex() >= Snapshot.MOST_ENTRIES / 2) {
      log.beginWith(text.save(commitIndex, log.termAt(commitIndex)));
      keep();
    }
    wakeWaiters();
  }

  private void wakeWaiters() {
    CompletableFuture<Void> old = news;
    news = new CompletableFuture<>();
    old.complete(null);
  }

  @Override
  public WriteReply write(WriteArgs args) {
    int term = currentTerm;
    if (role == Role.LEADER && !text.hasDone(args.clientId(), args.opId())) {
      log.add(new Entry(term, args.word(), args.clientId(), args.opId()));
      int index = log.lastIndex();
      keep();
      others().forEach(this::sendEntries);
      awaitDisk();
      if (currentTerm == term) {
        stored(me, index);
      }
      while (currentTerm == term && !text.hasDone(args.clientId(), args.opId())) {
        env.await(news);
      }
    }
    return text.hasDone(args.clientId(), args.opId())
        ? new WriteReply(true, text.answer(args.clientId()))
        : new WriteReply(false, "");
  }
}
