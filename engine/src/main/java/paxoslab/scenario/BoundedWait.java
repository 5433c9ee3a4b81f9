package paxoslab.scenario;

import static java.util.concurrent.TimeUnit.MICROSECONDS;

import java.time.Duration;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import paxoslab.diagnose.service.StalledOperation;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Rules;
import paxoslab.rules.Severity;
import paxoslab.sim.Channel;
import paxoslab.sim.World;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.VirtualTime;

/**
 * Runs the simulation until a condition holds, and fails the test if that takes too long.
 *
 * @param partial true if steps of the test are omitted, so the condition need not hold
 * @param untried true if a timeout may be caused by a bug in the test itself
 * @param lossy the channel, if it is {@linkplain paxoslab.junit.LessonNetwork#lossyChannel lossy};
 *     else null
 */
record BoundedWait(
    World world, Supervisor supervisor, boolean partial, boolean untried, @Nullable Channel lossy) {
  /** The limit of one wait: far beyond what a decision takes, and reached within seconds. */
  private static final int MAX_EVENTS = 200_000;

  void until(WaitCondition awaited, Duration bound, String rule) {
    long began = world.now();
    int first = world.nextEvent();
    long loadBefore = run(awaited, bound);
    if (lossy != null && !awaited.getAsBoolean()) {
      Finding slow = slow(awaited, waited(awaited, began), rule);
      world.channel(Channel.reliable());
      loadBefore = run(awaited, Collections.min(List.of(bound, Bounds.USUAL.decide())));
      world.channel(lossy);
      if (awaited.getAsBoolean()) {
        supervisor.findings().add(slow);
      }
    }
    if (!awaited.getAsBoolean() && !partial) {
      boolean busy = supervisor.load() - loadBefore > MAX_EVENTS;
      if (untried && reachNoMajority(supervisor.events(), first, world.peers())) {
        throw new LessonFailed(
            supervisor.finding(
                Rules.LESSON.id(),
                awaited.missing()
                    + ", but no node's messages reached a majority while the test waited: heal the"
                    + " network first, or wait for less"));
      }
      supervisor.missed(rule, waited(awaited, began), awaited, first, busy);
    }
  }

  private Duration waited(WaitCondition awaited, long began) {
    return Duration.ofMillis((world.now() - Math.max(began, awaited.since())) / 1_000);
  }

  /**
   * Runs until the condition holds, its oldest pending part has exceeded the bound, or there have
   * been too many events.
   *
   * @return the load at which it began
   */
  private long run(WaitCondition awaited, Duration bound) {
    long began = world.now();
    long loadBefore = supervisor.load();
    BooleanSupplier over =
        () -> awaited.getAsBoolean() || supervisor.load() - loadBefore > MAX_EVENTS;
    long from = began;
    do {
      world.runUntil(over, from + MICROSECONDS.convert(bound) - world.now());
      supervisor.check();
      from = Math.max(began, awaited.since());
    } while (!over.getAsBoolean() && world.now() < from + MICROSECONDS.convert(bound));
    return loadBefore;
  }

  private Finding slow(WaitCondition awaited, Duration waited, String rule) {

    String text =
        "%s after %s on a lossy network.%s The wait ended once the network was reliable."
            .formatted(
                awaited.missing(),
                VirtualTime.of(MICROSECONDS.convert(waited)),
                StalledOperation.of(
                        supervisor.events(), awaited.node(), supervisor.header(), world.now())
                    .map(stalled -> " Its recent calls: " + stalled.outcomes() + ".")
                    .orElse(""));
    RuleEntry warning =
        RuleEntry.ofLab(
            Severity.ADVICE,
            rule,
            "Lost messages should not delay progress for long.",
            "required by the test",
            "How long does a retry take, and which work does it repeat?");
    return supervisor.finding(rule, text).asAdvice().by(warning);
  }

  /**
   * True if peers sent requests, but none of them reached a majority, itself included.
   *
   * @param from the first event to look at
   */
  private static boolean reachNoMajority(List<TraceEvent> events, int from, int peers) {
    Map<Integer, BitSet> asked = new HashMap<>();
    Map<Integer, BitSet> reached = new HashMap<>();
    for (TraceEvent event : events.subList(from, events.size())) {
      if (event instanceof TraceEvent.Send send) {
        asked.computeIfAbsent(send.from(), peer -> new BitSet()).set(send.to());
      } else if (event instanceof TraceEvent.DeliverReply reply) {
        reached.computeIfAbsent(reply.to(), peer -> new BitSet()).set(reply.from());
      }
    }
    return asked.values().stream().anyMatch(others -> 2 * others.cardinality() > peers)
        && asked.keySet().stream()
            .allMatch(
                peer -> {
                  BitSet group = reached.getOrDefault(peer, new BitSet());
                  group.set(peer);
                  return 2 * group.cardinality() <= peers;
                });
  }
}
