package multipaxos.tests;

import static multipaxos.tests.MultipaxosSteps.runUntil;
import static paxoslab.graded.Durations.millis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import multipaxos.api.AcceptArgs;
import multipaxos.api.AcceptReply;
import multipaxos.api.Appender;
import multipaxos.api.Command;
import multipaxos.api.Entry;
import multipaxos.api.HeartbeatArgs;
import multipaxos.api.HeartbeatReply;
import multipaxos.api.PrepareArgs;
import multipaxos.api.PrepareReply;
import multipaxos.api.Snapshot;
import multipaxos.api.SnapshotArgs;
import multipaxos.api.SnapshotReply;
import org.jspecify.annotations.Nullable;
import paxoslab.junit.Service;

/**
 * Scripts s1 and s2 of three servers. They take turns as leader, form a majority, and ignore the
 * requests of s0, which runs the student's code. {@code paxos.play} replaces a server by a
 * function, and {@code paxos.say(from, to, request)} sends a request in its name.
 */
public final class ScriptedPaxosLeaders {
  private static final int SERVERS = 3;
  private static final int STUDENT = 0;
  private static final int FIRST_SLOT = 1;

  /** The client of all entries, which takes no part in the test. */
  public static final int CLIENT = 9;

  private static final Duration CALL_TIMEOUT = millis(500);
  private static final int NO_REPLY = Integer.MIN_VALUE;

  public static final String ACCEPT_QUESTION =
      "Which ballots may an acceptor accept, and what does it reply then?";

  private final Service<Appender> paxos;

  /** The requests that s1 and s2 have sent each other. They answer no others. */
  private final Set<Record> scriptedRequests = new HashSet<>();

  private int highestBallot;

  public ScriptedPaxosLeaders(Service<Appender> paxos) {
    this.paxos = paxos;
    paxos.play(1, this::answer);
    paxos.play(2, this::answer);
  }

  public static Entry entry(int slot, int opId, String text) {
    return new Entry(slot, new Command(CLIENT, opId, text));
  }

  private @Nullable Record answer(Record request) {
    if (!scriptedRequests.contains(request)) {
      return null;
    }
    return request instanceof AcceptArgs accept
        ? new AcceptReply(true, accept.ballot())
        : new PrepareReply(true, ((PrepareArgs) request).ballot(), List.of(), Snapshot.NONE);
  }

  /** Runs phase 1 without s0, and returns the ballot. */
  public int leadWithoutStudent(int server) {
    // A ballot is round * SERVERS + server. This one is two rounds above the highest.
    highestBallot = (highestBallot / SERVERS + 2) * SERVERS + server;
    sendToOtherScripted(server, new PrepareArgs(highestBallot, FIRST_SLOT));
    return highestBallot;
  }

  /** Tries higher and higher ballots until s0 promises one, and returns that ballot. */
  public int prepare(int server) {
    for (int attempt = 0; attempt < 20; attempt++) {
      PrepareArgs request = new PrepareArgs(leadWithoutStudent(server), FIRST_SLOT);
      Optional<PrepareReply> reply = callStudent(server, request, PrepareReply.class);
      if (reply.filter(PrepareReply::ok).isPresent()) {
        return highestBallot;
      }
      highestBallot = Math.max(highestBallot, reply.map(PrepareReply::ballot).orElse(0));
      paxos.run(millis(100));
    }
    paxos.expect(
        false,
        "s0 promised none of 20 ballots, each higher than those in its earlier replies to prepares");
    return highestBallot;
  }

  /** Sends s0 one prepare of a new ballot, for the slots from this one on. s0 may reject it. */
  public void prepareFrom(int server, int slot) {
    callStudent(server, new PrepareArgs(leadWithoutStudent(server), slot), PrepareReply.class);
  }

  /** Sends s0 a delayed or duplicated prepare of a ballot that has already begun. */
  public void prepareLate(int ballot) {
    callStudent(owner(ballot), new PrepareArgs(ballot, FIRST_SLOT), PrepareReply.class);
  }

  /** Two prepares or accepts reach s0 at the same time, in this order. Waits for one reply. */
  public void sendConcurrently(Record first, Record second) {
    List<Record> replies = new ArrayList<>();
    paxos.say(sender(first), STUDENT, first, replies::add);
    paxos.say(sender(second), STUDENT, second, replies::add);
    runUntil(paxos, CALL_TIMEOUT, () -> !replies.isEmpty());
  }

  private static int sender(Record request) {
    int ballot =
        request instanceof AcceptArgs accept ? accept.ballot() : ((PrepareArgs) request).ballot();
    return owner(ballot);
  }

  private static int owner(int ballot) {
    return ballot % SERVERS;
  }

  /**
   * Makes a server the leader of s0, and returns its ballot. Retries a few times if s0 rejects the
   * heartbeat, because s0 may have started its own election.
   */
  public int lead(int server) {
    int ballot = prepare(server);
    for (int attempt = 0; attempt < 3 && !tryHeartbeat(ballot); attempt++) {
      ballot = prepare(server);
    }
    return ballot;
  }

  /** Sends s0 a heartbeat, and returns whether it replied ok. */
  private boolean tryHeartbeat(int ballot) {
    return heartbeat(ballot, List.of()).filter(HeartbeatReply::ok).isPresent();
  }

  /** Sends entries to s0 only, and returns its reply. */
  public Optional<AcceptReply> sendAccept(int ballot, Entry... entries) {
    return callStudent(owner(ballot), new AcceptArgs(ballot, List.of(entries)), AcceptReply.class);
  }

  /** The current leader sends entries to s0, which has to accept them. */
  public void propose(int ballot, Entry... entries) {
    heartbeat(ballot, List.of());
    Optional<AcceptReply> reply = sendAccept(ballot, entries);
    paxos.expect(reply.isPresent(), "s0 did not reply to an accept within 500 ms");
    paxos.expect(
        reply.filter(AcceptReply::ok).isPresent(),
        "s0 rejected an accept of ballot %d, which it had promised; its reply names ballot %d"
            .formatted(ballot, reply.map(AcceptReply::ballot).orElse(0)),
        ACCEPT_QUESTION);
  }

  /** The scripted servers choose entries without s0. */
  public void choose(int ballot, List<Entry> entries) {
    sendToOtherScripted(owner(ballot), new AcceptArgs(ballot, entries));
  }

  /**
   * Announces chosen entries, and expects s0 to report exactly this last executed slot within a
   * second.
   */
  public void announce(int ballot, List<Entry> chosen, int expectedSlot) {
    Optional<HeartbeatReply> first = heartbeat(ballot, chosen);
    int executed = first.map(HeartbeatReply::executed).orElse(NO_REPLY);
    for (int beat = 0; beat < 10 && executed < expectedSlot; beat++) {
      paxos.run(millis(100));
      executed = heartbeat(ballot, List.of()).map(HeartbeatReply::executed).orElse(NO_REPLY);
    }
    paxos.expect(executed != NO_REPLY, "s0 did not reply to a heartbeat within 500 ms");
    // If s0 is at the wrong slot, report a rejected announcement first, because that explains it.
    paxos.expect(
        executed == expectedSlot || first.map(HeartbeatReply::ok).orElse(true),
        "s0 rejected a heartbeat of ballot %d, which it had promised; its reply names ballot %d"
            .formatted(ballot, first.map(HeartbeatReply::ballot).orElse(0)));
    paxos.expect(
        executed == expectedSlot,
        "s0 reports %d as its last executed slot, but it was told that %s chosen%s"
            .formatted(
                executed,
                expectedSlot == 1 ? "slot 1 is" : "slots 1 to " + expectedSlot + " are",
                executed > expectedSlot
                    ? ", and not that slot %d is".formatted(expectedSlot + 1)
                    : ""),
        "When does a replica execute a chosen command, and what does it do with a command or a snapshot that arrives out of order?");
  }

  public Optional<HeartbeatReply> heartbeat(int ballot, List<Entry> chosen) {
    HeartbeatArgs request = new HeartbeatArgs(ballot, paxos.name(owner(ballot)), chosen);
    return callStudent(owner(ballot), request, HeartbeatReply.class);
  }

  public void install(int server, Snapshot snapshot) {
    callStudent(server, new SnapshotArgs(snapshot), SnapshotReply.class);
  }

  private void sendToOtherScripted(int server, Record request) {
    scriptedRequests.add(request);
    int otherScripted = 3 - server; // s1 for s2, and s2 for s1
    paxos.say(server, otherScripted, request);
    paxos.run(millis(2));
  }

  /**
   * Sends a request to s0, and returns its reply, if any. It returns within a millisecond of that
   * reply, so that the test can crash s0 before an unfinished sync ends.
   */
  private <R> Optional<R> callStudent(int server, Record request, Class<R> type) {
    List<Record> replies = new ArrayList<>();
    paxos.say(server, STUDENT, request, replies::add);
    runUntil(paxos, CALL_TIMEOUT, () -> !replies.isEmpty());
    return replies.stream().findFirst().map(type::cast);
  }
}
