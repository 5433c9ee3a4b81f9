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
 * Holds one exchange between two groups across several reconfigurations. The caller is cut off from
 * its group as it sends the request, so it can't act on the reply. When it returns, and a duplicate
 * of the request arrives, the group is in a later exchange of that type. Times are microseconds.
 */
final class HeldReply {
  private static final int UNTIL_EXCHANGE = 1_500_000;
  private static final int HOLD = 2_500_000;

  /** The time in which the caller catches up with its group, and acts on the reply. */
  private static final int AFTER_HOLD = 1_200_000;

  private final SwarmNetwork network;
  private final SwarmFaults faults;
  private final SwarmWorkload workload;

  HeldReply(SwarmNetwork network, SwarmFaults faults, SwarmWorkload workload) {
    this.network = network;
    this.faults = faults;
    this.workload = workload;
  }

  void play(SwarmRandom random) {
    network.settle();
    Exchange exchange = new Exchange(pollType());
    network.rule(exchange);
    int client = random.one(faults.connectedClients());
    workload.reconfigure(client, random.fork());
    network.runUntil(() -> exchange.held != null, UNTIL_EXCHANGE);
    network.run(exchange.held == null ? 0 : HOLD + AFTER_HOLD);
    workload.read(client, random.fork());
  }

  /** The most frequent type of request between groups, which is how they poll; "" if none. */
  private String pollType() {
    Map<String, Integer> counts = new TreeMap<>(Map.of("", 0));
    RunIndex.all(network.events(), TraceEvent.Send.class)
        .filter(send -> isBetweenGroups(send.from(), send.to()))
        .forEach(send -> counts.merge(Messages.name(send.msg()), 1, Integer::sum));
    return Collections.max(counts.entrySet(), Map.Entry.comparingByValue()).getKey();
  }

  private boolean isBetweenGroups(int from, int to) {
    return Math.max(from, to) < network.world().peers() && !isInOneGroup(from, to);
  }

  private boolean isInOneGroup(int one, int other) {
    return faults.groups().stream().anyMatch(group -> group.containsAll(List.of(one, other)));
  }

  /** Lets the caller's group finish the held exchange, but not the next one of its type. */
  private final class Exchange implements Rule {
    private final String pollType;
    private @Nullable Message held;
    private long heldUntil;

    Exchange(String pollType) {
      this.pollType = pollType;
    }

    @Override
    public Verdict judge(Message m, Choices choices) {
      if (m.reply() || !isBetweenGroups(m.from(), m.to())) {
        return choices.happensIf("drop-link", m, isCut(m)) ? Verdict.DROP : Verdict.PASS;
      }
      if (held == null && !m.type().equals(pollType)) {
        held = m;
        heldUntil = network.world().now() + HOLD;
        boolean duplicated = choices.happensIf("duplicate-late", m, true);
        return duplicated ? new Verdict.Duplicate(HOLD) : Verdict.PASS;
      }
      boolean isLater =
          held != null
              && m.type().equals(held.type())
              && isInOneGroup(m.from(), held.from())
              && !m.request().equals(held.request());
      return choices.happensIf("drop-later", m, isLater) ? Verdict.DROP : Verdict.PASS;
    }

    private boolean isCut(Message m) {
      return held != null
          && network.world().now() < heldUntil
          && (m.from() == held.from() || m.to() == held.from())
          && isInOneGroup(m.from(), m.to());
    }
  }
}
