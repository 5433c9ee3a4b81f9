package paxoslab.visualizer.steps;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.GroupLanes;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.MessageLabel;
import paxoslab.visualizer.playback.state.LogHistory;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.visualizer.playback.state.ShardHistory;

/**
 * Finds the reason for a server's rejection in a lab with leaders or shards. A reply doesn't state
 * it, so a reason is a fact about the server that the trace shows, and that the protocol rejects
 * for.
 */
record RejectionReasons(Timeline run) {
  /**
   * A clause such as {@code it had reached term 6}; empty if the trace shows no reason.
   *
   * @param isSingle false if the clause is also about other servers with the same reason
   */
  Optional<String> of(Arrow reply, boolean isSingle) {
    String subject = isSingle ? "it" : "each";
    String owner = isSingle ? "its log" : "their logs";
    if (run.isClient(reply.to())) {
      return GroupLanes.areUsed(run) ? otherOwner(reply) : otherLeader(reply);
    }
    Roles roles = Roles.of(run);
    Arrow request = StepCauses.requestOf(reply, run);
    int asked = roles.epochOfMessage(request.start(), run);
    int reached = roles.epochOfMessage(reply.start(), run);
    if (asked < 0 || reached < asked) {
      return Optional.empty();
    } else if (reached > asked) {
      return Optional.of(subject + " had reached " + roles.epochName() + " " + reached);
    }
    ServerTable table = ServerTable.ofReplication(run);
    if (table.log().hasSlots()) {
      return Optional.empty();
    }
    List<LogHistory.Entry> senderLog = table.log().at(request.start(), request.from());
    List<LogHistory.Entry> ownLog = table.log().at(reply.start(), reply.from());
    if (table.asksForVote(request.start())) {
      boolean isKnown = !run.isScripted(request.start(), request.from());
      return otherVote(reply, asked)
          .map(candidate -> subject + " had voted for " + candidate)
          .or(() ->
              Optional.of(owner + (isSingle ? " was" : " were") + " newer")
                  .filter(_ -> isKnown && isNewer(ownLog, senderLog)));
    }
    List<Integer> sent = table.log().positionsSentAt(request.start(), run);
    boolean extendsLog =
        !sent.isEmpty() || MessageLabel.of(request, run).kind() == MessageLabel.Kind.HEARTBEAT;
    int preceding = sent.isEmpty() ? senderLog.size() : sent.getFirst();
    boolean isKnown = !run.isScripted(reply.start(), reply.from());
    return Optional.of(owner + " didn't match")
        .filter(_ -> isKnown && extendsLog && lacks(ownLog, senderLog, preceding - 1));
  }

  private static boolean lacks(
      List<LogHistory.Entry> log, List<LogHistory.Entry> other, int position) {
    if (position < 0 || position >= log.size()) {
      return position >= 0;
    }
    LogHistory.Entry entry = log.get(position);
    LogHistory.Entry expected = other.get(position);
    return !entry.isHole() && !expected.isHole() && entry.epoch() != expected.epoch();
  }

  /** Raft's comparison: by the last entry's term, and then by length. */
  private static boolean isNewer(List<LogHistory.Entry> log, List<LogHistory.Entry> other) {
    if (log.isEmpty() || other.isEmpty()) {
      return !log.isEmpty();
    } else if (log.getLast().isHole() || other.getLast().isHole()) {
      return false;
    }
    int order = Integer.compare(log.getLast().epoch(), other.getLast().epoch());
    return order > 0 || (order == 0 && log.size() > other.size());
  }

  /** The other candidate for which the sender of a reply has voted in an epoch. */
  private Optional<String> otherVote(Arrow reply, int epoch) {
    ServerTable table = ServerTable.ofReplication(run);
    Roles roles = Roles.of(run);
    for (int index = reply.start();
        index >= 0 && roles.at(index, reply.from()).epoch() == epoch;
        index--) {
      if (run.lane(index) != reply.from()
          || run.carries(index) == null
          || roles.epochOfMessage(index, run) != epoch) {
        continue;
      } else if (table.asksForVote(index)) {
        return Optional.of("itself");
      } else if (table.isVote(index)
          && run.event(index) instanceof TraceEvent.Reply vote
          && vote.to() != reply.to()) {
        return Optional.of(vote.to() == reply.from() ? "itself" : run.laneName(vote.to()));
      }
    }
    return Optional.empty();
  }

  /** A group may also reject a key that it owns, while that is locked or on its way out. */
  private Optional<String> otherOwner(Arrow reply) {
    ShardHistory shards = ShardHistory.ofGroups(run);
    if (GroupLanes.kindOf(run.group(reply.from()).orElseThrow(), run).isPresent()) {
      return Optional.empty();
    }
    int group = shards.groupOf(reply.from());
    int arrival = StepCauses.requestOf(reply, run).end();
    List<Integer> needed =
        Operations.of(run).at(reply.start()).stream()
            .flatMap(operation -> operation.objects().stream())
            .map(shards::shardOf)
            .toList();
    boolean ownsAny =
        shards.holdings(group).stream()
            .filter(holding -> holding.start() <= reply.start() && arrival <= holding.end())
            .anyMatch(holding -> !Collections.disjoint(holding.shards(), needed));
    return needed.isEmpty() || ownsAny
        ? Optional.empty()
        : Optional.of("it didn't own " + shards.describe(needed));
  }

  /** A service has other reasons too, and a scripted server may lead without a role. */
  private Optional<String> otherLeader(Arrow reply) {
    Roles roles = Roles.of(run);
    int index = reply.start();
    if (run.baseLab().isPresent()
        || roles.epochName().isEmpty()
        || run.isScripted(index, reply.from())
        || roles.at(index, reply.from()).leads()) {
      return Optional.empty();
    }
    Optional<Integer> leader =
        run.peerLanes().stream()
            .filter(lane -> roles.at(index, lane).leads())
            .max(Comparator.comparingInt(lane -> roles.at(index, lane).epoch()));
    if (!ServerTable.of(run).hasElections()) {
      return leader.map(lane -> roles.at(index, lane).describe(run.laneName(lane)));
    }
    boolean hasScripted = run.peerLanes().stream().anyMatch(lane -> run.isScripted(index, lane));
    return Optional.of(
        leader
            .map(lane -> "the leader is " + run.laneName(lane))
            .orElse(hasScripted ? "it isn't the leader" : "there is no leader"));
  }
}
