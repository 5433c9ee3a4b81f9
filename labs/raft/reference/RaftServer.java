package raft.reference;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import paxoslab.api.Env;
import raft.api.EntriesArgs;
import raft.api.EntriesReply;
import raft.api.Entry;
import raft.api.Raft;
import raft.api.VoteArgs;
import raft.api.VoteReply;
import raft.api.WriteArgs;
import raft.api.WriteReply;

/**
 * The reference server, with the names from figure 2 of the Raft paper. Each handler builds its
 * reply first and then waits for the disk, because the reply must still hold after a crash.
 */
public class RaftServer implements Raft {
  private enum Role {
    FOLLOWER,
    CANDIDATE,
    LEADER
  }

  /** The persistent state. It is one record, because a single write is atomic in a crash. */
  private record Kept(int currentTerm, String votedFor, List<Entry> log) {}

  private static final Duration HEARTBEAT = Duration.ofMillis(100);
  private static final int SHORTEST_TIMEOUT = 300;

  private final List<String> servers;
  private final String me;
  private final Env env;

  private int currentTerm;
  private String votedFor;
  private final List<Entry> log;
  private int writes;
  private int syncedWrites;

  private Role role = Role.FOLLOWER;
  private Duration electionDeadline = Duration.ZERO;
  private final Map<String, Integer> nextIndex = new HashMap<>();
  private final Map<String, Integer> matchIndex = new HashMap<>();

  private int commitIndex;
  private final SharedText text = new SharedText();
  private CompletableFuture<Void> news = new CompletableFuture<>();

  public RaftServer(List<String> servers, int me, Env env) {
    this.servers = servers;
    this.me = servers.get(me);
    this.env = env;
    Kept kept = env.disk().read("raft", new Kept(0, "", List.of()));
    currentTerm = kept.currentTerm();
    votedFor = kept.votedFor();
    log = new ArrayList<>(kept.log());
    resetElectionTimer();
    env.spawn(this::watchElectionTimer);
  }

  private void keep() {
    env.disk().write("raft", new Kept(currentTerm, votedFor, log));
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

  /** Indexes begin at 1; index 0 has term 0. */
  private int termAt(int index) {
    return index == 0 ? 0 : log.get(index - 1).term();
  }

  private boolean hasEntry(int index, int term) {
    return index <= log.size() && termAt(index) == term;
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
    VoteArgs args = new VoteArgs(currentTerm, me, log.size(), termAt(log.size()));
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
    int lastTerm = termAt(log.size());
    boolean upToDate =
        args.lastLogTerm() > lastTerm
            || (args.lastLogTerm() == lastTerm && args.lastLogIndex() >= log.size());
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
      nextIndex.put(server, log.size() + 1);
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
    List<Entry> entries = List.copyOf(log.subList(prev, log.size()));
    EntriesArgs args = new EntriesArgs(currentTerm, me, prev, termAt(prev), entries, commitIndex);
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

  /** Records that a server has persisted the log up to this index, and commits if possible. */
  private void stored(String server, int index) {
    matchIndex.merge(server, index, Math::max);
    nextIndex.put(server, matchIndex.get(server) + 1);
    List<Integer> sorted = matchIndex.values().stream().sorted().toList();
    int onMajority = sorted.get(servers.size() - majority());
    if (termAt(onMajority) == currentTerm) {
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
      ok = hasEntry(args.prevLogIndex(), args.prevLogTerm());
    }
    if (ok) {
      int index = args.prevLogIndex();
      for (Entry entry : args.entries()) {
        index++;
        if (!hasEntry(index, entry.term())) {
          log.subList(index - 1, log.size()).clear();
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

  // The state machine.

  private void commit(int index) {
    while (commitIndex < index) {
      text.apply(log.get(commitIndex++));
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
      int index = log.size();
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
