package raft.invariants;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import raft.api.VoteArgs;

/** Detects a candidate that requests votes one at a time, or from too few servers. */
final class VoteRequests {
  /** A call to a dead server takes half a second. */
  private static final Duration ONE_BY_ONE = Duration.ofMillis(400);

  /** The requests of a server in the whole run. */
  private static final class Sent {
    private final Moment first;
    private Moment last;
    private final Set<String> others = new TreeSet<>();

    Sent(Moment first) {
      this.first = first;
      this.last = first;
    }
  }

  private final Map<String, Sent> sent = new TreeMap<>();

  /** By server and term: its first request to another server. */
  private final Map<List<Object>, Moment> first = new HashMap<>();

  private final Set<List<Object>> asked = new HashSet<>();

  private VoteRequests() {}

  static Law law() {
    VoteRequests all = new VoteRequests();
    return Law.of("asks-at-once", "A candidate requests all votes in parallel.")
        .from("Raft, section 5.2")
        .shows("term", "vote")
        .asks("What does {p} wait for between the vote requests of one election?")
        .sends(VoteArgs.class, all::asks)
        .stalls(end -> all.sent.values().forEach(VoteRequests::tooFew));
  }

  private void asks(Moment now, VoteArgs vote) {
    Sent its = sent.computeIfAbsent(now.node(), any -> new Sent(now));
    its.last = now;
    if (now.other().equals(now.node())
        || !asked.add(List.of(now.node(), vote.term(), now.other()))) {
      return;
    }
    its.others.add(now.other());
    Moment before = first.putIfAbsent(List.of(now.node(), vote.term()), now);
    if (before != null && now.time().minus(before.time()).compareTo(ONE_BY_ONE) > 0) {
      now.step("{p} doesn't ask {other} until %d ms later", now.millisSince(before))
          .breaks(
              "%s didn't ask %s for its vote in term %d until %d ms after it had asked %s."
                  .formatted(
                      now.node(),
                      now.other(),
                      vote.term(),
                      now.millisSince(before),
                      before.other()),
              before.cause("{p} asks {other} for its vote").label("asks {other}"));
    }
  }

  /** Requests at different times show that no crash or end of the run cut the election short. */
  private static void tooFew(Sent its) {
    Moment last = its.last;
    long millis = last.millisSince(its.first);
    if (last.isPlayed()
        || its.others.size() + 1 >= last.majority()
        || millis <= ONE_BY_ONE.toMillis()) {
      return;
    }
    String whom =
        its.others.isEmpty()
            ? "no other server"
            : "no other server than " + String.join(", ", its.others);
    last.step("%d ms later, {p} has asked %s", millis, whom)
        .label("asks %s", receiver(last))
        .asks("Which servers does {p} send its vote requests to?")
        .breaks(
            "%s asked %s for a vote in %d ms: it needs %d of %d votes, its own included."
                .formatted(last.node(), whom, millis, last.majority(), last.servers()),
            its.first
                .step("{p} asks %s for a vote", receiver(its.first))
                .label("asks %s", receiver(its.first)));
  }

  private static String receiver(Moment request) {
    return request.other().equals(request.node()) ? "itself" : request.other();
  }
}
