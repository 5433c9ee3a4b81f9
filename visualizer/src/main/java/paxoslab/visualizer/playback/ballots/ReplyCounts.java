package paxoslab.visualizer.playback.ballots;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.wire.Messages;

/** Counts the replies that a server has collected for one request, of Paxos or of any other lab. */
public final class ReplyCounts {
  private ReplyCounts() {}

  /** True for a reply that changes nothing, because a majority has agreed before it arrives. */
  public static boolean isSurplusReply(Timeline run, Arrow reply) {
    boolean arrives = reply.isHeard();
    int before = arrives ? reply.end() - 1 : run.size() - 1;
    Optional<TraceEvent.Send> request = run.matter().requestSend(reply.start());
    int votes = request.map(send -> positiveReplies(send, before, run).size()).orElse(0);
    boolean hasNoEffect =
        arrives ? run.isIdle(reply.end()) : Messages.isYes(run.carries(reply.start()));
    return reply.kind() == Arrow.Kind.REPLY && hasNoEffect && 2 * votes > run.peerLanes().size();
  }

  /**
   * The positive replies that the sender of a request has received by the event index {@code last},
   * one per server. Replies to all equal requests count, because a broadcast consists of separate
   * sends.
   */
  public static List<Arrow> positiveReplies(TraceEvent.Send request, int last, Timeline timeline) {
    Map<Integer, Arrow> byServer = new LinkedHashMap<>();
    int send = request.id();
    if (Messages.ballot(request.msg()) >= 0) {
      Proposers.of(timeline).received(send, last).forEach(vote -> byServer.put(vote.from(), vote));
      return List.copyOf(byServer.values());
    }
    for (Arrow reply : timeline.arrows()) {
      if (reply.start() > last) {
        break;
      }
      if (reply.kind() == Arrow.Kind.REPLY
          && reply.to() == request.from()
          && reply.isHeard()
          && reply.end() <= last
          && !reply.rejected()
          && request.msg().equals(timeline.matter().requestMessage(reply.start()))) {
        byServer.put(reply.from(), reply);
      }
    }
    return List.copyOf(byServer.values());
  }
}
