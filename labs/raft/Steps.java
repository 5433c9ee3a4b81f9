package raft;

import static paxoslab.graded.Durations.millis;

import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import paxoslab.junit.Service;
import raft.api.EntriesArgs;
import raft.api.VoteArgs;
import raft.api.VoteReply;
import raft.api.Writer;

/** Steps that several tests share, and queries for the current leader and term. */
public final class Steps {
  /** About twenty elections. With random timeouts one succeeds, even if timers are coarse. */
  private static final int TO_ELECT_MILLIS = 10_000;

  private static final int TO_LOG_MILLIS = 5_000;

  private static final int STEP_MILLIS = 20;

  private Steps() {}

  static void runUntil(Service<Writer> raft, int most, BooleanSupplier done) {
    for (int waited = 0; waited < most && !done.getAsBoolean(); waited += STEP_MILLIS) {
      raft.run(millis(STEP_MILLIS));
    }
  }

  /** Waits for a leader in a term above this one, and returns its index. */
  public static int leaderAfter(int term, Service<Writer> raft) {
    runUntil(raft, TO_ELECT_MILLIS, () -> term(raft) > term);
    int stood =
        raft.latest(VoteArgs.class, vote -> vote.term() > term).map(VoteArgs::term).orElse(0);
    raft.expect(
        raft.requests() > 0,
        "no server has requested a vote; which task of RaftServer does that after the election timeout?");
    String votes =
        raft.latest(VoteReply.class, reply -> reply.ok() && reply.term() > term)
            .map(reply -> "a vote was granted in term " + reply.term())
            .orElse("no vote was granted in a term above " + term);
    String noElection =
        term == 0 && raft.latest(VoteArgs.class, vote -> vote.term() == 0).isPresent()
            ? "votes were requested for term 0, but for no later term"
            : "no server has requested a vote in a term above " + term;
    raft.expect(
        term(raft) > term,
        "no server sent a heartbeat%s within 10 s: %s"
            .formatted(
                term == 0 && newest(raft).isEmpty() ? "" : " in a term above " + term,
                stood > term
                    ? "votes were requested for term %d, and %s".formatted(stood, votes)
                    : noElection));
    return leader(raft);
  }

  /** Waits for the first leader, and returns its index. */
  public static int firstLeader(Service<Writer> raft) {
    return leaderAfter(0, raft);
  }

  /** The server that leads in the latest term. */
  public static int leader(Service<Writer> raft) {
    return raft.node(newest(raft).map(EntriesArgs::leaderId).orElse("s0"));
  }

  /** The latest term that has a leader; 0 if there has been none. */
  public static int term(Service<Writer> raft) {
    return newest(raft).map(EntriesArgs::term).orElse(0);
  }

  private static Optional<EntriesArgs> newest(Service<Writer> raft) {
    Optional<EntriesArgs> newest = raft.latest(EntriesArgs.class);
    while (newest.isPresent()) {
      int term = newest.get().term();
      Optional<EntriesArgs> newer = raft.latest(EntriesArgs.class, sent -> sent.term() > term);
      if (newer.isEmpty()) {
        return newest;
      }
      newest = newer;
    }
    return newest;
  }

  /** Starts writes such as a1 and a2 at each client, without waiting for them. */
  public static void write(Service<Writer> raft, int first, int last) {
    for (int word = first; word <= last; word++) {
      for (int client = 0; client < raft.clients(); client++) {
        String text = "%c%d".formatted('a' + client, word);
        raft.client(client).ask(c -> c.write(text));
      }
    }
  }

  /** Starts a write, and waits until a leader sends its entry. */
  public static void writeToLog(Service<Writer> raft, int client, String word) {
    raft.client(client).ask(c -> c.write(word));
    runUntil(
        raft,
        TO_LOG_MILLIS,
        () ->
            raft.latest(
                    EntriesArgs.class,
                    sent -> sent.entries().stream().anyMatch(entry -> entry.word().equals(word)))
                .isPresent());
  }

  /** Partitions these servers and the named clients from the rest. */
  public static void cutOff(Service<Writer> raft, String clients, int... servers) {
    String some = names(raft, IntStream.of(servers));
    String rest =
        names(
            raft,
            IntStream.range(0, raft.servers())
                .filter(server -> IntStream.of(servers).noneMatch(one -> one == server)));
    String others =
        IntStream.range(0, raft.clients())
            .mapToObj(client -> "c" + client)
            .filter(client -> !clients.contains(client))
            .collect(Collectors.joining(" "));
    raft.partition("%s %s | %s %s".formatted(some, clients, rest, others));
  }

  private static String names(Service<Writer> raft, IntStream servers) {
    return servers.mapToObj(raft::name).collect(Collectors.joining(" "));
  }
}
