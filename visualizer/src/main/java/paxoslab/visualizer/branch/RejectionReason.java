package paxoslab.visualizer.branch;

import java.util.List;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ServerLog;
import paxoslab.visualizer.playback.state.ServerTable;

/**
 * The reason why a request is rejected, as far as the servers' state shows it.
 *
 * @param clause a clause such as {@code , as it has promised 5}; "" if the reason is unknown
 */
record RejectionReason(Reason reason, String clause) {
  private static final RejectionReason UNKNOWN = new RejectionReason(Reason.UNKNOWN, "");

  enum Reason {
    UNKNOWN,
    PROMISED,
    LATER_TERM,
    OWN_VOTE,
    OTHER_VOTE,
    LOG_DIFFERS,
    LOG_LACKS
  }

  /** The reason for a delivered request's rejection. {@code instance} is its Paxos instance. */
  static RejectionReason of(Arrow asks, int instance, Timeline run) {
    int at = asks.end();
    Roles.Role now = Roles.of(run).at(at, asks.to());
    if (run.isPaxosAlone()) {
      int promised = Acceptors.of(run).at(at, instance, asks.to()).np();
      return promised < 0
          ? UNKNOWN
          : new RejectionReason(Reason.PROMISED, ", as it has promised " + promised);
    } else if (run.isClient(asks.from())) {
      return UNKNOWN;
    } else if (now.number() > Roles.of(run).numberOf(asks.start(), run)) {
      return new RejectionReason(
          Reason.LATER_TERM,
          ", as it has reached %s %d by then".formatted(now.time(), now.number()));
    }
    ServerTable table = ServerTable.of(run);
    boolean election = table.asksForVote(asks.start());
    String vote = election ? table.at(at, asks.to(), table.heads().size() - 1) : "";
    if (vote.equals(run.laneName(asks.to()))) {
      return new RejectionReason(Reason.OWN_VOTE, ", as it has voted for itself");
    } else if (run.laneNames().contains(vote)) {
      return new RejectionReason(Reason.OTHER_VOTE, ", as it has voted for " + vote);
    } else if (table.isLogInferred(asks.from()) || table.isLogInferred(asks.to())) {
      return UNKNOWN;
    }
    List<ServerLog.Entry> own = table.log().at(asks.start(), asks.from());
    List<ServerLog.Entry> its = table.log().at(at, asks.to());
    String asker = run.laneName(asks.from());
    if (!election && !own.equals(its)) {
      return new RejectionReason(Reason.LOG_DIFFERS, ", as its log differs from " + asker + "'s");
    }
    return its.stream()
        .filter(entry -> !own.contains(entry))
        .map(entry -> ", as %s's log lacks \"%s\"".formatted(asker, entry.text()))
        .map(words -> new RejectionReason(Reason.LOG_LACKS, words))
        .findFirst()
        .orElse(UNKNOWN);
  }
}
