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
 * A scripted Raft server that tests run beside the student's. It sends any message that figure 2 of
 * the paper allows, including unusual ones such as the whole log again, or an old commit index.
 */
public final class HonestRaft implements HonestServer {
  private final Service<Writer> raft;
  private final int me;
  private final String name;

  private int term;
  private String votedFor = "";

  /** Whether it repeats its vote requests in one term, instead of starting a new term. */
  private final boolean patient;

  private boolean leads;
  private boolean commitsBeyond;
  private List<Entry> log = List.of();
  private int committed;

  /** How much of its log each other server is known to have. */
  private final Map<Integer, Integer> stored = new HashMap<>();

  private boolean sendsSnapshots;

  /** Creates a server that sends only entries, and no snapshots. */
  public HonestRaft(Service<Writer> raft, int me) {
    this.raft = raft;
    this.me = me;
    this.name = raft.name(me);
    this.patient = me % 2 == 0;
  }

  /** Creates a server that also sends snapshots, of any committed prefix of its log. */
  public static HonestRaft withSnapshots(Service<Writer> raft, int me) {
    HonestRaft server = new HonestRaft(raft, me);
    server.sendsSnapshots = true;
    return server;
  }

  /** Scripts all servers except the student's, and returns them. */
  public static List<HonestRaft> beside(int student, Service<Writer> raft) {
    List<HonestRaft> all = new ArrayList<>();
    for (int server = 0; server < raft.servers(); server++) {
      if (server != student) {
        HonestRaft other = new HonestRaft(raft, server);
        raft.play(server, other::answer);
        all.add(other);
      }
    }
    return all;
  }

  @Override
  public @Nullable Record answer(Record request) {
    if (request instanceof VoteArgs vote) {
      learn(vote.term());
      boolean ok =
          vote.term() == term
              && Set.of("", vote.candidateId()).contains(votedFor)
              && !new Place(vote.lastLogIndex(), vote.lastLogTerm()).isBehind(place(log.size()));
      votedFor = ok ? vote.candidateId() : votedFor;
      return new VoteReply(term, ok);
    } else if (request instanceof EntriesArgs args) {
      learn(args.term());
      return new EntriesReply(term, args.term() == term && follows(args));
    } else if (request instanceof SnapshotArgs args) {
      learn(args.term());
      if (args.term() == term) {
        Snapshot snapshot = args.snapshot();
        List<Entry> all =
            entriesUpTo(new Place(snapshot.lastIncludedIndex(), snapshot.lastIncludedTerm()));
        follows(new EntriesArgs(term, args.leaderId(), 0, 0, all, all.size()));
      }
      return new SnapshotReply(term);
    }
    return request instanceof WriteArgs write ? write(write) : null;
  }

  private void learn(int other) {
    if (other > term) {
      term = other;
      votedFor = "";
      leads = false;
    }
  }

  private Place place(int index) {
    return new Place(index, index == 0 ? 0 : log.get(index - 1).term());
  }

  private boolean follows(EntriesArgs args) {
    int before = args.prevLogIndex();
    if (before < 0 || before > log.size() || place(before).term() != args.prevLogTerm()) {
      return false;
    }
    List<Entry> leaders = new ArrayList<>(log.subList(0, before));
    leaders.addAll(args.entries());
    boolean known = leaders.size() <= log.size() && log.subList(0, leaders.size()).equals(leaders);
    log = known ? log : List.copyOf(leaders);
    committed = Math.max(committed, Math.min(args.leaderCommit(), leaders.size()));
    return true;
  }

  /** Looks up the entries of a snapshot in the run, because this server keeps its whole log. */
  private List<Entry> entriesUpTo(Place last) {
    List<Entry> all = new ArrayList<>();
    Place end = last;
    while (end.index() > 0) {
      Place wanted = end;
      EntriesArgs sent =
          raft.latest(EntriesArgs.class, args -> RaftLaws.piece(args).places().indexOf(wanted) > 0)
              .orElse(null);
      if (sent == null) {
        return List.of(); // An invariant reports such a snapshot.
      }
      all.addAll(0, sent.entries().subList(0, end.index() - sent.prevLogIndex()));
      end = new Place(sent.prevLogIndex(), sent.prevLogTerm());
    }
    return all;
  }

  @Override
  public void act(Random random) {
    if (leads) {
      // The client may have asked this server as well.
      raft.latest(WriteArgs.class).ifPresent(this::write);
      others().forEach(other -> send(other, random));
    } else {
      requestVotes(random);
    }
  }

  private List<Integer> others() {
    return IntStream.range(0, raft.servers()).filter(other -> other != me).boxed().toList();
  }

  /**
   * Requests votes, again in the same term or in a later one. It may jump to another candidate's
   * term, as a server would that had timed out several times while it was partitioned.
   */
  private void requestVotes(Random random) {
    int latest = raft.latest(VoteArgs.class).map(VoteArgs::term).orElse(0);
    if (!votedFor.equals(name) || !patient) {
      learn(latest > term && random.nextBoolean() ? latest : term + 1);
    }
    votedFor = name;
    Set<Integer> votes = new HashSet<>(Set.of(me));
    VoteArgs vote = new VoteArgs(term, name, log.size(), place(log.size()).term());
    for (int other : others()) {
      raft.say(
          me,
          other,
          vote,
          answer -> {
            VoteReply reply = (VoteReply) answer;
            learn(reply.term());
            if (reply.ok() && vote.term() == term && votes.add(other) && !leads) {
              leads = votes.size() >= raft.majority();
              if (leads) {
                stored.clear();
                others().forEach(follower -> send(follower, random));
              }
            }
          });
    }
  }

  private void send(int other, Random random) {
    if (sendsSnapshots && committed > 0 && random.nextInt(4) == 0) {
      sendSnapshot(other, random.nextBoolean() ? committed : 1 + random.nextInt(committed));
      return;
    }
    int known = stored.getOrDefault(other, 0);
    int after = random.nextBoolean() ? known : random.nextInt(log.size() + 1);
    int end = random.nextBoolean() ? log.size() : after + random.nextInt(log.size() - after + 1);
    // A low commit index makes a later snapshot new to a follower that already has its entries.
    int lowOfFour = sendsSnapshots ? 3 : 1;
    int leaderCommit = random.nextInt(4) < lowOfFour ? random.nextInt(committed + 1) : committed;
    if (!commitsBeyond()) {
      leaderCommit = Math.min(leaderCommit, end);
    }
    List<Entry> entries = log.subList(after, end);
    EntriesArgs args =
        new EntriesArgs(term, name, after, place(after).term(), entries, leaderCommit);
    raft.say(
        me,
        other,
        args,
        answer -> {
          EntriesReply reply = (EntriesReply) answer;
          learn(reply.term());
          if (reply.ok() && args.term() == term) {
            stored.merge(other, end, Math::max);
            commit(end);
          }
        });
  }

  /** If this server leads, brings a follower up to date with one request. */
  public void sendWholeLog(int follower) {
    if (leads) {
      raft.say(me, follower, new EntriesArgs(term, name, 0, 0, log, committed));
    }
  }

  private void sendSnapshot(int other, int last) {
    SnapshotArgs args = new SnapshotArgs(term, name, after(last));
    raft.say(
        me,
        other,
        args,
        answer -> {
          learn(((SnapshotReply) answer).term());
          if (args.term() == term) {
            stored.merge(other, last, Math::max);
          }
        });
  }

  /** The state after the entries up to an index. */
  private Snapshot after(int last) {
    return snapshotOf(log.subList(0, last));
  }

  /** The snapshot that replaces these first entries of a log. */
  public static Snapshot snapshotOf(List<Entry> entries) {
    Set<List<Integer>> done = new HashSet<>();
    Map<Integer, Answered> latest = new TreeMap<>();
    String text = "";
    for (Entry entry : entries) {
      if (done.add(List.of(entry.clientId(), entry.opId()))) {
        text += entry.word();
        latest.merge(
            entry.clientId(),
            new Answered(entry.clientId(), entry.opId(), text),
            (old, its) -> its.opId() < old.opId() && entry.word().isEmpty() ? old : its);
      }
    }
    int lastTerm = entries.isEmpty() ? 0 : entries.get(entries.size() - 1).term();
    return new Snapshot(entries.size(), lastTerm, text, List.copyOf(latest.values()));
  }

  /**
   * Whether the student's leader has ever sent a commit index beyond its message's last entry. If
   * it never does, its followers may safely commit up to the end of their logs, so this server must
   * not send one either.
   */
  private boolean commitsBeyond() {
    commitsBeyond =
        commitsBeyond
            || raft.latest(
                    EntriesArgs.class,
                    sent -> sent.leaderCommit() > sent.prevLogIndex() + sent.entries().size())
                .isPresent();
    return commitsBeyond;
  }

  private void commit(int index) {
    long have = stored.values().stream().filter(its -> its >= index).count() + 1;
    if (have >= raft.majority() && place(index).term() == term) {
      committed = Math.max(committed, index);
    }
  }

  /** Rejects a write until its entry is committed, and relies on the client to retry. */
  private WriteReply write(WriteArgs write) {
    if (!leads) {
      return new WriteReply(false, "");
    }
    for (Answered its : after(committed).answered()) {
      if (its.clientId() == write.clientId() && its.opId() == write.opId()) {
        return new WriteReply(true, its.text());
      }
    }
    if (log.stream().noneMatch(e -> e.clientId() == write.clientId() && e.opId() == write.opId())) {
      log = new ArrayList<>(log);
      log.add(new Entry(term, write.word(), write.clientId(), write.opId()));
    }
    return new WriteReply(false, "");
  }
}
