package raft.invariants;

import static paxoslab.lab.ViolationMessage.headline;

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
final class VoteRequestLaw {
  /**
   * The time within which an election's requests count as parallel. A candidate that waits for a
   * dead server loses 500 ms.
   */
  private static final Duration MAX_REQUEST_SPREAD = Duration.ofMillis(400);

  /**
   * A server's first and last vote request in the whole run, and the other servers that it has
   * asked.
   */
  private static final class RequestHistory {
    private final Moment first;
    private Moment last;
    private final Set<String> receivers = new TreeSet<>();

    RequestHistory(Moment first) {
      this.first = first;
      this.last = first;
    }
  }

  private final Map<String, RequestHistory> histories = new TreeMap<>();

  /** By server and term: its first request to another server. */
  private final Map<List<Object>, Moment> firstRequests = new HashMap<>();

  /** The candidate, term and receiver of each request so far, to recognize retries. */
  private final Set<List<Object>> sentRequests = new HashSet<>();

  private VoteRequestLaw() {}

  static Law law() {
    VoteRequestLaw checker = new VoteRequestLaw();
    return Law.of("asks-at-once", "A candidate requests all votes in parallel.")
        .notAboutSafety()
        .from("Raft, section 5.2")
        .shows("term", "vote")
        .asks("What does {p} wait for between the vote requests of one election?")
        .sends(VoteArgs.class, checker::checkParallel)
        .stalls(_ -> checker.histories.values().forEach(VoteRequestLaw::checkEnoughReceivers));
  }

  private void checkParallel(Moment now, VoteArgs vote) {
    RequestHistory history = histories.computeIfAbsent(now.node(), _ -> new RequestHistory(now));
    history.last = now;
    if (now.other().equals(now.node())
        || !sentRequests.add(List.of(now.node(), vote.term(), now.other()))) {
      return;
    }
    history.receivers.add(now.other());
    Moment firstRequest = firstRequests.putIfAbsent(List.of(now.node(), vote.term()), now);
    if (firstRequest != null
        && now.time().minus(firstRequest.time()).compareTo(MAX_REQUEST_SPREAD) > 0) {
      now.step("{p} doesn't ask {other} until %d ms later", now.millisSince(firstRequest))
          .breaks(
              "%s didn't ask %s for its vote in term %d until %d ms after it had asked %s."
                  .formatted(
                      now.node(),
                      now.other(),
                      vote.term(),
                      now.millisSince(firstRequest),
                      firstRequest.other()),
              firstRequest.cause("{p} asks {other} for its vote").label("asks {other}"));
    }
  }

  /**
   * After a test has failed, reports a server that never asked enough others for a majority. Its
   * requests must be spread over some time, because otherwise a crash or the end of the run may
   * have interrupted it.
   */
  private static void checkEnoughReceivers(RequestHistory history) {
    Moment last = history.last;
    long millis = last.millisSince(history.first);
    if (last.isPlayed()
        || history.receivers.size() + 1 >= last.majority()
        || millis <= MAX_REQUEST_SPREAD.toMillis()) {
      return;
    }
    String whom =
        history.receivers.isEmpty()
            ? "no other server"
            : "no other server than " + String.join(", ", history.receivers);
    last.step("%d ms later, {p} has asked %s", millis, whom)
        .label("asks %s", receiver(last))
        .asks("Which servers does {p} send its vote requests to?")
        .breaks(
            headline("%s asked %s for a vote in %d ms", last.node(), whom, millis)
                .detail(
                    "it needs %d of %d votes, its own included", last.majority(), last.servers()),
            history
                .first
                .step("{p} asks %s for a vote", receiver(history.first))
                .label("asks %s", receiver(history.first)));
  }

  private static String receiver(Moment request) {
    return request.other().equals(request.node()) ? "itself" : request.other();
  }
}
