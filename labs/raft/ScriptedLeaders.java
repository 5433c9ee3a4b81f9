package raft;

import static paxoslab.graded.Durations.millis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import paxoslab.junit.CrashPoint;
import paxoslab.junit.Service;
import raft.api.EntriesArgs;
import raft.api.EntriesReply;
import raft.api.Entry;
import raft.api.VoteArgs;
import raft.api.VoteReply;
import raft.api.Writer;

/**
 * Controls s1 to s4 of five servers, to give s0, which runs the student's code, exactly the log
 * that a test needs. They ignore the requests of s0. As the leader, s2 commits entries without s0.
 * As a stale leader, s1 sends entries to s0 alone, so they are never committed. s3 and s4 provide
 * the majority for each election. {@code raft.play} replaces a server by a function, and {@code
 * raft.say(from, to, request)} sends a request in its name.
 */
public final class ScriptedLeaders {
  /** The client of all entries, which takes no part in the test. */
  private static final int CLIENT = 9;

  private static final int STUDENT = 0;
  private static final int STALE_LEADER = 1;
  private static final int LEADER = 2;
  private static final List<Integer> VOTERS = List.of(3, 4);

  private final Service<Writer> raft;
  private final List<Entry> committed = new ArrayList<>();
  private int term;
  private int lastOpId;

  /** The number of committed entries that s0 has acknowledged. */
  private int acknowledged;

  /**
   * The only request that the scripted servers answer: the latest that one of them sent to the
   * others.
   */
  private @Nullable Record expectedRequest;

  public ScriptedLeaders(Service<Writer> raft) {
    this.raft = raft;
    for (int server = 1; server < raft.servers(); server++) {
      raft.play(server, this::answer);
    }
  }

  private @Nullable Record answer(Record request) {
    if (!request.equals(expectedRequest)) {
      return null;
    }
    return request instanceof VoteArgs ? new VoteReply(term, true) : new EntriesReply(term, true);
  }

  public int term() {
    return term;
  }

  public String leader() {
    return raft.name(LEADER);
  }

  public List<Entry> committed() {
    return List.copyOf(committed);
  }

  /** Begins a term above all others. It skips one, because s0 may be just starting an election. */
  public int nextTerm() {
    term = Math.max(term, candidacy()) + 2;
    return term;
  }

  /** The latest term in which s0 has requested votes, or 0. */
  public int candidacy() {
    return raft.latest(VoteArgs.class, vote -> raft.name(STUDENT).equals(vote.candidateId()))
        .map(VoteArgs::term)
        .orElse(0);
  }

  /** The request of a candidate that has all committed entries. */
  public VoteArgs voteRequest(int candidate, int inTerm) {
    return new VoteArgs(inTerm, raft.name(candidate), committed.size(), termAt(committed.size()));
  }

  /** s2 wins a new term and commits this many entries, all without s0. */
  public void commit(int entries) {
    sendToScripted(LEADER, VOTERS, voteRequest(LEADER, nextTerm()));
    EntriesArgs request =
        entriesRequest(LEADER, committed.size(), newEntries(entries), committed.size());
    sendToScripted(LEADER, List.of(STALE_LEADER, 3, 4), request);
    committed.addAll(request.entries());
  }

  /** s1 wins a new term, and gives s0 this many entries that will never be committed. */
  public void appendStale(int entries) {
    sendToScripted(STALE_LEADER, VOTERS, voteRequest(STALE_LEADER, nextTerm()));
    callStudent(
        STALE_LEADER,
        entriesRequest(STALE_LEADER, committed.size(), newEntries(entries), acknowledged));
  }

  /** The leader's request with the entries that s0 has not acknowledged. */
  public EntriesArgs missingEntries(int leaderCommit) {
    List<Entry> missing = List.copyOf(committed.subList(acknowledged, committed.size()));
    return entriesRequest(LEADER, acknowledged, missing, leaderCommit);
  }

  /** Sends s0 the missing entries, without telling it that they are committed. */
  public void replicate() {
    EntriesArgs request = missingEntries(acknowledged);
    raft.expect(
        callStudent(LEADER, request) instanceof EntriesReply reply && reply.ok(),
        "s0 did not accept AppendEntries of the latest term, %d, although it had acknowledged all entries up to prevLogIndex %d"
            .formatted(term, acknowledged),
        "When does a follower accept entries, and which log does it rebuild from its disk after a crash between two writes?");
    acknowledged = committed.size();
  }

  /** Sends s0 a request of the leader and a duplicate, without waiting. */
  public void sendTwice(Record request) {
    raft.say(LEADER, STUDENT, request);
    raft.say(LEADER, STUDENT, request);
  }

  /**
   * Repeats a request of the leader in rounds, and crashes s0 after a different disk write in each.
   * It does so with and without a retry after the restart. At the end of each round, s0 must accept
   * the entries of a new term.
   *
   * @param atMost the time after the request within which the writes of s0 count
   * @param prepare sets up the logs for one round, and returns the request
   */
  public void crashAtEachWrite(Duration atMost, Supplier<Record> prepare) {
    for (boolean retries : List.of(false, true)) {
      CrashPoint.each(
          raft,
          point -> {
            Record request = prepare.get();
            point.crashDuring(STUDENT, atMost, () -> sendTwice(request));
            if (retries) {
              // A server that finds half of the work done may skip the rest.
              deliver(request);
              raft.crash(STUDENT);
              raft.restart(STUDENT);
            }
            awaitCandidacy();
            commit(1);
            replicate();
          });
    }
  }

  /** Sends s0 a request of the leader, and waits for the reply. */
  public void deliver(Record request) {
    callStudent(LEADER, request);
  }

  /** Asks s0 for its vote, and waits for the reply. */
  public void requestVote(int candidate, int inTerm) {
    callStudent(candidate, voteRequest(candidate, inTerm));
  }

  /** Waits for s0's election timeout, because RequestVote shows the invariants how its log ends. */
  private void awaitCandidacy() {
    int before = candidacy();
    raft.run(millis(150));
    Steps.runUntil(raft, 2_000, () -> candidacy() > before);
  }

  private List<Entry> newEntries(int count) {
    List<Entry> entries = new ArrayList<>();
    while (entries.size() < count) {
      String letter = Character.toString('a' + lastOpId % 26);
      entries.add(new Entry(term, letter, CLIENT, ++lastOpId));
    }
    return entries;
  }

  private EntriesArgs entriesRequest(
      int leader, int prevLogIndex, List<Entry> entries, int leaderCommit) {
    return new EntriesArgs(
        term, raft.name(leader), prevLogIndex, termAt(prevLogIndex), entries, leaderCommit);
  }

  private int termAt(int index) {
    return index == 0 ? 0 : committed.get(index - 1).term();
  }

  private void sendToScripted(int from, List<Integer> others, Record request) {
    expectedRequest = request;
    others.forEach(other -> raft.say(from, other, request));
    raft.run(millis(5));
  }

  /** Sends a request to s0, and returns its reply, or null if none arrives within 500 ms. */
  private @Nullable Record callStudent(int from, Record request) {
    List<Record> replies = new ArrayList<>();
    raft.say(from, STUDENT, request, replies::add);
    Steps.runUntil(raft, 500, () -> !replies.isEmpty());
    return replies.isEmpty() ? null : replies.getFirst();
  }
}
