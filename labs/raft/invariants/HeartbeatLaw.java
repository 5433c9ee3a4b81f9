package raft.invariants;

import static java.util.Objects.requireNonNull;
import static paxoslab.lab.ViolationMessage.headline;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import paxoslab.lab.ViolationMessage;
import raft.api.EntriesArgs;
import raft.api.VoteArgs;

/**
 * Detects a leader that stops sending heartbeats to a follower. This only explains a failed run,
 * because a correct leader may wait for a lost reply before it sends the next message, or give up
 * without a majority.
 *
 * <p>A {@link Moment} is one event at one node, which its texts call {@code {p}}. {@code breaks}
 * reports it as a violation. {@code a.follows(b)} means that b came before a or, if a is a reply,
 * before its request arrived. {@code at(...)} helps the report find the student's line.
 */
final class HeartbeatLaw {
  /** Milliseconds: the shortest election timeout, less some time for the disk. */
  private static final int MIN_TIMEOUT_MILLIS = 290;

  /** Milliseconds since its last message during which a leader still counts as active. */
  private static final int ACTIVE_MILLIS = 1_000;

  /** A leader that sends a follower nothing for longer than this has a bug. */
  private static final int MAX_SILENCE_MILLIS = 3_000;

  /** An election explains a failure only if it began this shortly before the end of the run. */
  private static final int RECENT_MILLIS = 3_000;

  /** A leader's term, and the last request and reply that it exchanged with each follower. */
  private static final class Leader {
    private final int term;
    private final Map<String, Moment> lastRequests = new TreeMap<>();
    private final Map<String, Moment> lastReplies = new TreeMap<>();

    Leader(int term) {
      this.term = term;
    }

    boolean waitsFor(String follower) {
      Moment reply = lastReplies.get(follower);
      return reply == null || !reply.follows(requireNonNull(lastRequests.get(follower)));
    }
  }

  /** A follower started an election because its leader had sent it nothing. */
  private record Silence(ViolationMessage message, Moment lastRequest, Moment election) {}

  /** The leaders that know of no later term. */
  private final Map<String, Leader> leaders = new TreeMap<>();

  private @Nullable Silence latestSilence;

  private HeartbeatLaw() {}

  static Law law() {
    HeartbeatLaw checker = new HeartbeatLaw();
    return Law.of(
            "heartbeats",
            "A leader sends each other server a message ten times a second, even if some don't reply.")
        .notAboutSafety()
        .from("Raft, figure 2, Leaders rule 1")
        .shows("term", "vote")
        .asks(
            "What makes {p} send its next heartbeat to a server, and what can delay or prevent that?")
        .sends(EntriesArgs.class, (now, args) -> checker.recordRequest(now, args.term()))
        .receives(EntriesArgs.class, (now, args) -> checker.recordTermSeen(now, args.term()))
        .receives(VoteArgs.class, (now, vote) -> checker.recordTermSeen(now, vote.term()))
        .receivesAnswer(
            EntriesArgs.class,
            (now, _, reply) -> {
              checker.recordTermSeen(now, reply.term());
              Leader leader = checker.leaders.get(now.node());
              if (leader != null) {
                leader.lastReplies.put(now.other(), now);
              }
            })
        .sends(VoteArgs.class, (now, vote) -> checker.onCandidacy(now, vote.term()))
        .restarts(now -> checker.leaders.remove(now.node()))
        .stalls(checker::explainStall);
  }

  private void recordRequest(Moment now, int term) {
    recordTermSeen(now, term);
    leaders.computeIfAbsent(now.node(), _ -> new Leader(term)).lastRequests.put(now.other(), now);
  }

  private void recordTermSeen(Moment now, int term) {
    leaders.computeIfPresent(now.node(), (_, leader) -> term > leader.term ? null : leader);
  }

  private void onCandidacy(Moment now, int term) {
    recordTermSeen(now, term);
    for (Leader leader : leaders.values()) {
      if (leader.term + 1 == term) {
        checkSilence(now, leader);
      }
    }
  }

  /** Checks whether a follower started its election because the leader needlessly went silent. */
  private void checkSilence(Moment now, Leader leader) {
    // A server that has long owed the leader a reply, and so may be blocking it.
    Optional<String> unresponsive =
        leader.lastRequests.entrySet().stream()
            .filter(call ->
                leader.waitsFor(call.getKey())
                    && now.millisSince(call.getValue()) >= MIN_TIMEOUT_MILLIS)
            .map(Map.Entry::getKey)
            .findFirst();
    Moment lastRequest = leader.lastRequests.get(now.node());
    long activeFollowers =
        leader.lastReplies.values().stream()
            .filter(reply -> now.millisSince(reply) < ACTIVE_MILLIS)
            .count();
    if (lastRequest == null) {
      // The leader never got as far as this follower, so the silence began with the blocked call.
      lastRequest = unresponsive.map(leader.lastRequests::get).orElse(null);
    } else if (leader.waitsFor(now.node()) || activeFollowers + 1 < now.majority()) {
      return;
    }
    if (lastRequest != null
        && !lastRequest.isDown()
        && now.millisSince(lastRequest) >= MIN_TIMEOUT_MILLIS
        && !isAlreadyRecorded(now, lastRequest.node())) {
      latestSilence = describeSilence(now, lastRequest, leader.term, unresponsive.orElse(null));
    }
  }

  /** Whether another vote request of the same election has recorded this leader's silence. */
  private boolean isAlreadyRecorded(Moment now, String leader) {
    return latestSilence != null
        && latestSilence.election().node().equals(now.node())
        && latestSilence.lastRequest().node().equals(leader)
        && now.millisSince(latestSilence.election()) == 0;
  }

  private static Silence describeSilence(
      Moment now, Moment lastRequest, int term, @Nullable String unresponsive) {
    long millis = now.millisSince(lastRequest);
    ViolationMessage message =
        headline("%s sent %s no heartbeat for %d ms", lastRequest.node(), now.node(), millis);
    if (unresponsive != null) {
      message = message.clause("and its last call to %s got no reply", unresponsive);
    }
    return new Silence(
        message.sentence(
            "Then %s asked for votes, although %s led term %d",
            now.node(), lastRequest.node(), term),
        lastRequest
            .cause(
                "{p} leads term %d, and then sends %s no heartbeat for %d ms",
                term, now.node(), millis)
            .label("no heartbeat to %s for %d ms", now.node(), millis)
            .at(".sleep()", ".await()"),
        now.step("{p} asks for votes %d ms later; a heartbeat is due every 100 ms", millis)
            .label("asks for votes"));
  }

  private void explainStall(Moment end) {
    for (Leader leader : leaders.values()) {
      boolean isActive =
          leader.lastRequests.values().stream()
              .anyMatch(request -> end.millisSince(request) < ACTIVE_MILLIS);
      if (isActive) {
        reportNeglectedFollowers(end, leader);
      }
    }
    if (latestSilence != null && end.millisSince(latestSilence.election()) < RECENT_MILLIS) {
      latestSilence.lastRequest().breaks(latestSilence.message(), latestSilence.election());
    }
  }

  private static void reportNeglectedFollowers(Moment end, Leader leader) {
    for (Moment request : leader.lastRequests.values()) {
      if (!request.isDown() && end.millisSince(request) > MAX_SILENCE_MILLIS) {
        request.breaksByItself(
            headline(
                    "%s has sent %s no heartbeat for %d ms",
                    request.node(), request.other(), end.millisSince(request))
                .clause("although it went on sending as the leader of term %d", leader.term)
                .sentence(
                    "%s", leader.waitsFor(request.other()) ? "The last one got no reply" : ""));
      }
    }
  }
}
