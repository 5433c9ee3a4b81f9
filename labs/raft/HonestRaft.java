package raft;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import paxoslab.junit.HonestServer;
import paxoslab.junit.Service;
import paxoslab.lab.ServerLogs.Place;
import raft.api.Answered;
import raft.api.EntriesArgs;
import raft.api.EntriesReply;
import raft.api.Entry;
import raft.api.Snapshot;
import raft.api.SnapshotArgs;
import raft.api.SnapshotReply;
import raft.api.VoteArgs;
import raft.api.VoteReply;
import raft.api.WriteArgs;
import raft.api.WriteReply;
import raft.api.Writer;
import raft.invariants.RaftLaws;

/**
 * A correct Raft server that a test controls, and runs beside the student's server. It sends any
 * message that figure 2 of the paper allows, including unusual ones such as the whole log again, or
 * an old commit index.
 *
 * <p>It has no timers and no disk. The simulator calls {@link #answer} for each request, and the
 * test calls {@link #act} whenever this server should campaign or replicate. Unlike a real server,
 * it can look up the run's earlier messages with {@link Service#latest}. It sends with {@code
 * raft.say(from, to, request, onReply)}. An entry's {@code word} is its command, which is empty for
 * a read.
 */
public final class HonestRaft implements HonestServer {
  private static final String NO_VOTE = "";

  private final Service<Writer> raft;
  private final int me;
  private final String name;

  private int term;
  private String votedFor = NO_VOTE;

  /**
   * Whether it repeats its vote requests in one term, instead of starting a new term. The servers
   * with even numbers do, so that tests cover both.
   */
  private final boolean retriesInSameTerm;

  private boolean isLeader;
  private List<Entry> log = List.of();
  private int commitIndex;

  /** How much of its log each other server is known to have. */
  private final Map<Integer, Integer> matchIndexes = new HashMap<>();

  private boolean sendsSnapshots;

  /** Remembers that {@link #mayCommitBeyondEntries} has become true. */
  private boolean hasSeenCommitBeyondEntries;

  /** Creates a server that sends only entries, and no snapshots. */
  public HonestRaft(Service<Writer> raft, int me) {
    this.raft = raft;
    this.me = me;
    this.name = raft.name(me);
    this.retriesInSameTerm = me % 2 == 0;
  }

  /** Creates a server that also sends snapshots, of any committed prefix of its log. */
  public static HonestRaft withSnapshots(Service<Writer> raft, int me) {
    HonestRaft server = new HonestRaft(raft, me);
    server.sendsSnapshots = true;
    return server;
  }

  /** Scripts all servers except the student's, and returns them. */
  public static List<HonestRaft> beside(int student, Service<Writer> raft) {
    List<HonestRaft> scripted = new ArrayList<>();
    for (int server = 0; server < raft.servers(); server++) {
      if (server != student) {
        HonestRaft other = new HonestRaft(raft, server);
        raft.play(server, other::answer);
        scripted.add(other);
      }
    }
    return scripted;
  }

  @Override
  public @Nullable Record answer(Record request) {
    if (request instanceof VoteArgs vote) {
      return handleVoteRequest(vote);
    } else if (request instanceof EntriesArgs args) {
      adoptTerm(args.term());
      return new EntriesReply(term, args.term() == term && appendEntries(args));
    } else if (request instanceof SnapshotArgs args) {
      return handleSnapshot(args);
    }
    return request instanceof WriteArgs write ? handleWrite(write) : null;
  }

  private VoteReply handleVoteRequest(VoteArgs vote) {
    adoptTerm(vote.term());
    Place candidateEnd = new Place(vote.lastLogIndex(), vote.lastLogTerm());
    boolean granted =
        vote.term() == term
            && Set.of(NO_VOTE, vote.candidateId()).contains(votedFor)
            && !candidateEnd.isBehind(place(log.size()));
    if (granted) {
      votedFor = vote.candidateId();
    }
    return new VoteReply(term, granted);
  }

  /**
   * This server keeps its whole log, so it treats a snapshot as AppendEntries with all the entries
   * that the snapshot covers.
   */
  private SnapshotReply handleSnapshot(SnapshotArgs args) {
    adoptTerm(args.term());
    if (args.term() == term) {
      Snapshot snapshot = args.snapshot();
      List<Entry> covered =
          entriesUpTo(new Place(snapshot.lastIncludedIndex(), snapshot.lastIncludedTerm()));
      appendEntries(
          new EntriesArgs(
              term,
              args.leaderId(),
              /* prevLogIndex= */ 0,
              /* prevLogTerm= */ 0,
              covered,
              /* leaderCommit= */ covered.size()));
    }
    return new SnapshotReply(term);
  }

  private void adoptTerm(int seenTerm) {
    if (seenTerm > term) {
      term = seenTerm;
      votedFor = NO_VOTE;
      isLeader = false;
    }
  }

  /** The index and term of an entry in this server's log. */
  private Place place(int index) {
    return new Place(index, index == 0 ? 0 : log.get(index - 1).term());
  }

  /** Stores a leader's entries, or returns false if the log lacks the previous entry. */
  private boolean appendEntries(EntriesArgs args) {
    int prevLogIndex = args.prevLogIndex();
    if (prevLogIndex < 0
        || prevLogIndex > log.size()
        || place(prevLogIndex).term() != args.prevLogTerm()) {
      return false;
    }
    List<Entry> leaderLog = new ArrayList<>(log.subList(0, prevLogIndex));
    leaderLog.addAll(args.entries());
    boolean hasAllEntries =
        leaderLog.size() <= log.size() && log.subList(0, leaderLog.size()).equals(leaderLog);
    log = hasAllEntries ? log : List.copyOf(leaderLog);
    commitIndex = Math.max(commitIndex, Math.min(args.leaderCommit(), leaderLog.size()));
    return true;
  }

  /**
   * Rebuilds a log up to this entry, from back to front, out of the run's AppendEntries requests.
   */
  private List<Entry> entriesUpTo(Place last) {
    List<Entry> entries = new ArrayList<>();
    Place end = last;
    while (end.index() > 0) {
      Place wanted = end;
      // Find a request that carried this entry. Element 0 of places() is only the previous entry.
      EntriesArgs sent =
          raft.latest(EntriesArgs.class, args -> RaftLaws.piece(args).places().indexOf(wanted) > 0)
              .orElse(null);
      if (sent == null) {
        return List.of(); // An invariant reports such a snapshot.
      }
      entries.addAll(0, sent.entries().subList(0, end.index() - sent.prevLogIndex()));
      end = new Place(sent.prevLogIndex(), sent.prevLogTerm());
    }
    return entries;
  }

  @Override
  public void act(Random random) {
    if (isLeader) {
      // Act as if the latest request of a client had also reached this server.
      raft.latest(WriteArgs.class).ifPresent(this::handleWrite);
      otherServers().forEach(other -> sendRandomRequest(other, random));
    } else {
      requestVotes(random);
    }
  }

  private List<Integer> otherServers() {
    return IntStream.range(0, raft.servers()).filter(other -> other != me).boxed().toList();
  }

  /**
   * Requests votes, again in the same term or in a later one. It may jump to another candidate's
   * term, as a server would that had timed out several times while it was partitioned.
   */
  private void requestVotes(Random random) {
    int lastRequestedTerm = raft.latest(VoteArgs.class).map(VoteArgs::term).orElse(0);
    if (!votedFor.equals(name) || !retriesInSameTerm) {
      adoptTerm(lastRequestedTerm > term && random.nextBoolean() ? lastRequestedTerm : term + 1);
    }
    votedFor = name;
    Set<Integer> votes = new HashSet<>(Set.of(me));
    VoteArgs vote = new VoteArgs(term, name, log.size(), place(log.size()).term());
    for (int other : otherServers()) {
      raft.say(
          me,
          other,
          vote,
          answer -> {
            VoteReply reply = (VoteReply) answer;
            adoptTerm(reply.term());
            if (reply.ok() && vote.term() == term && votes.add(other) && !isLeader) {
              isLeader = votes.size() >= raft.majority();
              if (isLeader) {
                matchIndexes.clear();
                otherServers().forEach(follower -> sendRandomRequest(follower, random));
              }
            }
          });
    }
  }

  /**
   * Sends a random range of the log with a valid but possibly old commit index, or sometimes a
   * snapshot.
   */
  private void sendRandomRequest(int follower, Random random) {
    if (sendsSnapshots && commitIndex > 0 && random.nextInt(4) == 0) {
      sendSnapshot(follower, random.nextBoolean() ? commitIndex : 1 + random.nextInt(commitIndex));
      return;
    }
    int matchIndex = matchIndexes.getOrDefault(follower, 0);
    int prevLogIndex = random.nextBoolean() ? matchIndex : random.nextInt(log.size() + 1);
    int lastIndex =
        random.nextBoolean()
            ? log.size()
            : prevLogIndex + random.nextInt(log.size() - prevLogIndex + 1);
    // An old commit index makes a later snapshot new to a follower that already has its entries.
    boolean sendsOldCommitIndex = random.nextInt(4) < (sendsSnapshots ? 3 : 1);
    int leaderCommit = sendsOldCommitIndex ? random.nextInt(commitIndex + 1) : commitIndex;
    if (!mayCommitBeyondEntries()) {
      leaderCommit = Math.min(leaderCommit, lastIndex);
    }
    List<Entry> entries = log.subList(prevLogIndex, lastIndex);
    EntriesArgs args =
        new EntriesArgs(
            term, name, prevLogIndex, place(prevLogIndex).term(), entries, leaderCommit);
    raft.say(
        me,
        follower,
        args,
        answer -> {
          EntriesReply reply = (EntriesReply) answer;
          adoptTerm(reply.term());
          if (reply.ok() && args.term() == term) {
            matchIndexes.merge(follower, lastIndex, Math::max);
            advanceCommitIndex(lastIndex);
          }
        });
  }

  /** If this server leads, brings a follower up to date with one request. */
  public void sendWholeLog(int follower) {
    if (isLeader) {
      raft.say(
          me,
          follower,
          new EntriesArgs(
              term, name, /* prevLogIndex= */ 0, /* prevLogTerm= */ 0, log, commitIndex));
    }
  }

  private void sendSnapshot(int follower, int last) {
    SnapshotArgs args = new SnapshotArgs(term, name, snapshotUpTo(last));
    raft.say(
        me,
        follower,
        args,
        answer -> {
          adoptTerm(((SnapshotReply) answer).term());
          if (args.term() == term) {
            matchIndexes.merge(follower, last, Math::max);
          }
        });
  }

  private Snapshot snapshotUpTo(int last) {
    return snapshotOf(log.subList(0, last));
  }

  /** The snapshot that replaces these first entries of a log. */
  public static Snapshot snapshotOf(List<Entry> entries) {
    Set<List<Integer>> executed = new HashSet<>();
    Map<Integer, Answered> duplicateTable = new TreeMap<>();
    String text = "";
    for (Entry entry : entries) {
      if (executed.add(List.of(entry.clientId(), entry.opId()))) {
        text += entry.word();
        // A delayed duplicate of an old read must not replace the client's later result.
        duplicateTable.merge(
            entry.clientId(),
            new Answered(entry.clientId(), entry.opId(), text),
            (old, next) -> next.opId() < old.opId() && entry.word().isEmpty() ? old : next);
      }
    }
    int lastTerm = entries.isEmpty() ? 0 : entries.getLast().term();
    return new Snapshot(entries.size(), lastTerm, text, List.copyOf(duplicateTable.values()));
  }

  /**
   * Whether the student's leader has ever sent a commit index beyond its message's last entry. If
   * it never does, its followers may safely commit up to the end of their logs, so this server must
   * not send one either.
   */
  private boolean mayCommitBeyondEntries() {
    hasSeenCommitBeyondEntries =
        hasSeenCommitBeyondEntries
            || raft.latest(
                    EntriesArgs.class,
                    sent -> sent.leaderCommit() > sent.prevLogIndex() + sent.entries().size())
                .isPresent();
    return hasSeenCommitBeyondEntries;
  }

  private void advanceCommitIndex(int index) {
    long copies =
        matchIndexes.values().stream().filter(matchIndex -> matchIndex >= index).count() + 1;
    if (copies >= raft.majority() && place(index).term() == term) {
      commitIndex = Math.max(commitIndex, index);
    }
  }

  /** Rejects a write until its entry is committed, and relies on the client to retry. */
  private WriteReply handleWrite(WriteArgs write) {
    if (!isLeader) {
      return new WriteReply(false, "");
    }
    for (Answered result : snapshotUpTo(commitIndex).answered()) {
      if (result.clientId() == write.clientId() && result.opId() == write.opId()) {
        return new WriteReply(true, result.text());
      }
    }
    if (log.stream()
        .noneMatch(entry -> entry.clientId() == write.clientId() && entry.opId() == write.opId())) {
      log = new ArrayList<>(log);
      log.add(new Entry(term, write.word(), write.clientId(), write.opId()));
    }
    return new WriteReply(false, "");
  }
}
