package paxoslab.junit.swarm;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import paxoslab.sim.Choices;
import paxoslab.sim.Message;
import paxoslab.sim.Rule;
import paxoslab.sim.Verdict;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Messages;

/**
 * A fault of a swarm test that makes an exchange between two replica groups, such as a shard
 * transfer, outlast several reconfigurations.
 *
 * <p>The caller is cut off from its own group as it sends the request, so it can't act on the
 * reply. By the time it rejoins and a duplicate of the request arrives, its group is in a later
 * exchange of the same type, and must not confuse the two. Times are in microseconds.
 */
record HeldReplyFault(SwarmNetwork network, SwarmFaults faults, SwarmWorkload workload) {
  private static final int MAX_WAIT_FOR_REQUEST = 1_500_000;
  private static final int HOLD_TIME = 2_500_000;

  /** The time in which the caller catches up with its group, and acts on the reply. */
  private static final int CATCH_UP_TIME = 1_200_000;

  void run(SwarmRandom random) {
    network.settle();
    Exchange exchange = new Exchange(pollType());
    network.addRule(exchange);
    int client = random.pick(faults.connectedClients());
    workload.reconfigure(client, random.fork());
    network.runUntil(() -> exchange.heldRequest != null, MAX_WAIT_FOR_REQUEST);
    network.run(exchange.heldRequest == null ? 0 : HOLD_TIME + CATCH_UP_TIME);
    workload.read(client, random.fork());
  }

  /**
   * The most frequent type of request between groups, assumed to be polling; null if there is none.
   */
  private @Nullable String pollType() {
    Map<String, Integer> counts = new TreeMap<>();
    RunIndex.eventsOfType(network.events(), TraceEvent.Send.class)
        .filter(send -> isBetweenGroups(send.from(), send.to()))
        .forEach(send -> counts.merge(Messages.name(send.msg()), 1, Integer::sum));
    return counts.isEmpty()
        ? null
        : Collections.max(counts.entrySet(), Map.Entry.comparingByValue()).getKey();
  }

  private boolean isBetweenGroups(int from, int to) {
    return Math.max(from, to) < network.world().peers() && !isInOneGroup(from, to);
  }

  private boolean isInOneGroup(int first, int second) {
    return faults.groups().stream().anyMatch(group -> group.containsAll(List.of(first, second)));
  }

  /**
   * Applies the fault to the first request between groups that is not a poll. The caller's group
   * can finish that exchange, but its later requests of the same type are lost.
   */
  private final class Exchange implements Rule {
    private final @Nullable String pollType;
    private @Nullable Message heldRequest;
    private long heldUntil;

    Exchange(@Nullable String pollType) {
      this.pollType = pollType;
    }

    @Override
    public Verdict judge(Message m, Choices choices) {
      if (m.reply() || !isBetweenGroups(m.from(), m.to())) {
        return choices.happensIf("drop-link", m, isCut(m)) ? Verdict.DROP : Verdict.PASS;
      }
      if (heldRequest == null && !m.type().equals(pollType)) {
        heldRequest = m;
        heldUntil = network.world().now() + HOLD_TIME;
        boolean duplicated = choices.happensIf("duplicate-late", m, true);
        return duplicated ? new Verdict.Duplicate(HOLD_TIME) : Verdict.PASS;
      }
      boolean isLater =
          heldRequest != null
              && m.type().equals(heldRequest.type())
              && isInOneGroup(m.from(), heldRequest.from())
              && !m.request().equals(heldRequest.request());
      return choices.happensIf("drop-later", m, isLater) ? Verdict.DROP : Verdict.PASS;
    }

    private boolean isCut(Message m) {
      return heldRequest != null
          && network.world().now() < heldUntil
          && (m.from() == heldRequest.from() || m.to() == heldRequest.from())
          && isInOneGroup(m.from(), m.to());
    }
  }
}
