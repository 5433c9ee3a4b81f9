package raft.invariants;

import static java.util.Objects.requireNonNull;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import raft.api.EntriesArgs;
import raft.api.VoteArgs;

/**
 * Detects a leader that stops sending heartbeats to a follower. This only explains a failed run,
 * because a correct leader may wait for a lost reply before it sends the next message, or give up
 * without a majority.
 */
final class Heartbeats {
  /** Milliseconds: the shortest election timeout, less some time for the disk. */
  private static final int TIMEOUT = 290;

  /** Milliseconds since its last message during which a leader still counts as active. */
  private static final int ACTIVE_MILLIS = 1_000;

  /** Milliseconds: a longer pause is a bug, and an older one doesn't explain the failure. */
  private static final int LONG = 3_000;

  /** The latest term that a server has led. */
  private static final class Leader {
    private final int term;
    private final Map<String, Moment> sent = new TreeMap<>();
    private final Map<String, Moment> answered = new TreeMap<>();

    Leader(int term) {
      this.term = term;
    }

    boolean waitsFor(String follower) {
      Moment answer = answered.get(follower);
      return answer == null || !answer.follows(requireNonNull(sent.get(follower)));
    }
  }

  /** A follower started an election because its leader had sent it nothing. */
  private record Pause(String text, Moment last, Moment stood) {}

  /** The leaders that know of no later term. */
  private final Map<String, Leader> leaders = new TreeMap<>();

  private @Nullable Pause latest;

  private Heartbeats() {}

  static Law law() {
    Heartbeats all = new Heartbeats();
    return Law.of(
            "heartbeats",
            "A leader sends each other server a message ten times a second, even if some don't reply.")
        .from("Raft, figure 2, Leaders rule 1")
        .shows("term", "vote")
        .asks(
            "What makes {p} send its next heartbeat to a server, and what can delay or prevent that?")
        .sends(EntriesArgs.class, (now, args) -> all.sends(now, args.term()))
        .receives(EntriesArgs.class, (now, args) -> all.learns(now, args.term()))
        .receives(VoteArgs.class, (now, vote) -> all.learns(now, vote.term()))
        .receivesAnswer(
            EntriesArgs.class,
            (now, args, reply) -> {
              all.learns(now, reply.term());
              Leader its = all.leaders.get(now.node());
              if (its != null) {
                its.answered.put(now.other(), now);
              }
            })
        .sends(VoteArgs.class, (now, vote) -> all.onCandidacy(now, vote.term()))
        .restarts(now -> all.leaders.remove(now.node()))
        .stalls(all::stalled);
  }

  private void sends(Moment now, int term) {
    learns(now, term);
    leaders.computeIfAbsent(now.node(), any -> new Leader(term)).sent.put(now.other(), now);
  }

  private void learns(Moment now, int term) {
    leaders.computeIfPresent(now.node(), (node, its) -> term > its.term ? null : its);
  }

  private void onCandidacy(Moment now, int term) {
    learns(now, term);
    leaders.values().stream().filter(its -> its.term + 1 == term).forEach(its -> misses(now, its));
  }

  /** Checks whether a follower started its election because the leader needlessly went silent. */
  private void misses(Moment now, Leader its) {
    Optional<String> awaited =
        its.sent.entrySet().stream()
            .filter(
                call -> its.waitsFor(call.getKey()) && now.millisSince(call.getValue()) >= TIMEOUT)
            .map(Map.Entry::getKey)
            .findFirst();
    Moment last = its.sent.get(now.node());
    long followers =
        its.answered.values().stream().filter(at -> now.millisSince(at) < ACTIVE_MILLIS).count();
    if (last == null) {
      last = awaited.map(its.sent::get).orElse(null);
    } else if (its.waitsFor(now.node()) || followers + 1 < now.majority()) {
      return;
    }
    if (last != null && !last.isDown() && now.millisSince(last) >= TIMEOUT) {
      String waits = awaited.map(", and its last call to %s got no reply"::formatted).orElse("");
      String text =
          "%s sent %s no heartbeat for %d ms%s. Then %2$s asked for votes, although %1$s led term %d."
              .formatted(last.node(), now.node(), now.millisSince(last), waits, its.term);
      if (latest != null
          && latest.stood().node().equals(now.node())
          && latest.last().node().equals(last.node())
          && now.millisSince(latest.stood()) == 0) {
        return; // Another request of the same election.
      }
      latest =
          new Pause(
              text,
              last.cause(
                      "{p} leads term %d, and then sends %s no heartbeat for %d ms",
                      its.term, now.node(), now.millisSince(last))
                  .label("no heartbeat to %s for %d ms", now.node(), now.millisSince(last))
                  .at(".sleep()", ".await()"),
              now.step(
                      "{p} asks for votes %d ms later; a heartbeat is due every 100 ms",
                      now.millisSince(last))
                  .label("asks for votes"));
    }
  }

  private void stalled(Moment end) {
    for (Leader its : leaders.values()) {
      if (its.sent.values().stream().anyMatch(at -> end.millisSince(at) < ACTIVE_MILLIS)) {
        its.sent.values().stream()
            .filter(last -> !last.isDown() && end.millisSince(last) > LONG)
            .forEach(
                last ->
                    last.breaksByItself(
                        "%s has sent %s no heartbeat for %d ms, although it went on sending as the leader of term %d.%s"
                            .formatted(
                                last.node(),
                                last.other(),
                                end.millisSince(last),
                                its.term,
                                its.waitsFor(last.other()) ? " The last one got no reply." : "")));
      }
    }
    if (latest != null && end.millisSince(latest.stood()) < LONG) {
      latest.last().breaks(latest.text(), latest.stood());
    }
  }
}
