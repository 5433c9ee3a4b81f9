package raft;

import static paxoslab.graded.Durations.millis;
import static paxoslab.graded.Durations.seconds;

import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import paxoslab.junit.Service;
import raft.api.EntriesArgs;
import raft.api.VoteArgs;
import raft.api.VoteReply;
import raft.api.Writer;

/**
 * Actions that several Raft tests share, such as waiting for a leader. A test can't inspect the
 * servers, so the current leader and term are inferred from the AppendEntries requests sent so far.
 */
public final class Steps {
  /** Outlasts a timeout of ten minutes, even one that is checked only once a minute. */
  public static final Duration SILENCE = Duration.ofMinutes(12);

  /** About twenty elections. With random timeouts one succeeds, even if timers are coarse. */
  private static final int MAX_ELECTION_MILLIS = 10_000;

  private static final int MAX_APPEND_MILLIS = 5_000;

  private static final int POLL_MILLIS = 20;

  private Steps() {}

  public static void runUntil(Service<Writer> raft, int maxMillis, BooleanSupplier done) {
    for (int waited = 0; waited < maxMillis && !done.getAsBoolean(); waited += POLL_MILLIS) {
      raft.run(millis(POLL_MILLIS));
    }
  }

  /**
   * Waits for a leader in a term above this one, and returns its index. If there is none in time,
   * fails the test and says how far the elections got.
   */
  public static int leaderAfter(int term, Service<Writer> raft) {
    runUntil(raft, MAX_ELECTION_MILLIS, () -> term(raft) > term);
    int requestedTerm =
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
                term == 0 && requestOfHighestTerm(raft).isEmpty() ? "" : " in a term above " + term,
                requestedTerm > term
                    ? "votes were requested for term %d, and %s".formatted(requestedTerm, votes)
                    : noElection));
    return leader(raft);
  }

  /** Waits for the first leader, and returns its index. */
  public static int firstLeader(Service<Writer> raft) {
    return leaderAfter(0, raft);
  }

  /** The server that leads in the latest term. */
  public static int leader(Service<Writer> raft) {
    return raft.node(requestOfHighestTerm(raft).map(EntriesArgs::leaderId).orElse("s0"));
  }

  /** The latest term that has a leader; 0 if there has been none. */
  public static int term(Service<Writer> raft) {
    return requestOfHighestTerm(raft).map(EntriesArgs::term).orElse(0);
  }

  private static Optional<EntriesArgs> requestOfHighestTerm(Service<Writer> raft) {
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

  /**
   * Makes each client start one write for each number from first to last, without waiting. Client
   * c0 writes a1, a2 and so on, and c1 writes b1, b2 and so on.
   */
  public static void write(Service<Writer> raft, int first, int last) {
    for (int number = first; number <= last; number++) {
      for (int client = 0; client < raft.clients(); client++) {
        String text = "%c%d".formatted('a' + client, number);
        raft.client(client).ask(c -> c.write(text));
      }
    }
  }

  /** Starts a write, and waits until a leader sends its entry. */
  public static void writeToLog(Service<Writer> raft, int client, String word) {
    raft.client(client).ask(c -> c.write(word));
    runUntil(
        raft,
        MAX_APPEND_MILLIS,
        () ->
            raft.latest(
                    EntriesArgs.class,
                    sent -> sent.entries().stream().anyMatch(entry -> entry.word().equals(word)))
                .isPresent());
  }

  /** Partitions these servers from the other servers and from all clients. */
  public static void cutOff(Service<Writer> raft, int... servers) {
    cutOff(raft, "", servers);
  }

  /** Partitions these servers and the named clients, such as {@code "c0 c1"}, from the rest. */
  public static void cutOff(Service<Writer> raft, String clients, int... servers) {
    String isolatedServers = names(raft, IntStream.of(servers));
    String otherServers =
        names(
            raft,
            IntStream.range(0, raft.servers())
                .filter(server -> IntStream.of(servers).noneMatch(isolated -> isolated == server)));
    String otherClients =
        IntStream.range(0, raft.clients())
            .mapToObj(client -> "c" + client)
            .filter(client -> !clients.contains(client))
            .collect(Collectors.joining(" "));
    raft.partition("%s %s | %s %s".formatted(isolatedServers, clients, otherServers, otherClients));
  }

  private static String names(Service<Writer> raft, IntStream servers) {
    return servers.mapToObj(raft::name).collect(Collectors.joining(" "));
  }

  /** Lets {@link #SILENCE} pass, or less if the nodes send very many messages. */
  public static void waitInSilence(Service<Writer> raft) {
    raft.runBetween(seconds(10), SILENCE);
  }
}
