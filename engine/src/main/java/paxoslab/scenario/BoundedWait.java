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
import paxoslab.rules.RuleWordings;
import paxoslab.rules.Severity;
import paxoslab.sim.Channel;
import paxoslab.sim.World;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.VirtualTime;

/**
 * Runs the simulation until a condition holds, and fails the test if that takes too long.
 *
 * <p>On a lossy network, even correct code can miss any time limit. So the wait then continues on a
 * reliable network, and only warns if the condition is met there.
 *
 * @param partial true if steps of the test are omitted, so the condition need not hold
 * @param testMayBeWrong true if a timeout may be caused by a bug in the test itself
 * @param lossyChannel the channel, if it is {@linkplain paxoslab.junit.LessonNetwork#lossyChannel
 *     lossy}; else null
 */
record BoundedWait(
    World world,
    Supervisor supervisor,
    boolean partial,
    boolean testMayBeWrong,
    @Nullable Channel lossyChannel) {
  /** The most events in one wait. A decision takes far fewer, and they run within seconds. */
  private static final int MAX_EVENTS = 200_000;

  void until(WaitCondition awaited, Duration bound, RuleEntry rule) {
    long startTime = world.now();
    int firstEvent = world.nextEvent();
    long loadBefore = run(awaited, bound);
    if (lossyChannel != null && !awaited.getAsBoolean()) {
      Finding warning = slowProgressWarning(awaited, waited(awaited, startTime), rule);
      world.channel(Channel.reliable());
      loadBefore = run(awaited, Collections.min(List.of(bound, Bounds.USUAL.decide())));
      world.channel(lossyChannel);
      if (awaited.getAsBoolean()) {
        supervisor.findings().add(warning);
      }
    }
    if (!awaited.getAsBoolean() && !partial) {
      boolean tooManyEvents = supervisor.load() - loadBefore > MAX_EVENTS;
      if (testMayBeWrong && noPeerReachedMajority(supervisor.events(), firstEvent, world.peers())) {
        Finding cutOff =
            supervisor.unexpected(
                "no-majority",
                awaited.missing(),
                "but no node's messages reached a majority while the test waited");
        throw new LessonFailed(
            cutOff.saying(cutOff.text() + ": heal the network first, or wait for less"));
      }
      supervisor.missed(rule, waited(awaited, startTime), awaited, firstEvent, tooManyEvents);
    }
  }

  private Duration waited(WaitCondition awaited, long startTime) {
    return Duration.ofMillis((world.now() - Math.max(startTime, awaited.since())) / 1_000);
  }

  /**
   * Runs until the condition holds, the bound expires, or there have been too many events. The
   * bound starts over whenever {@link WaitCondition#since} advances.
   *
   * @return the {@linkplain Supervisor#load number of counted events} before the wait
   */
  private long run(WaitCondition awaited, Duration bound) {
    long startTime = world.now();
    long loadBefore = supervisor.load();
    BooleanSupplier shouldStop =
        () -> awaited.getAsBoolean() || supervisor.load() - loadBefore > MAX_EVENTS;
    long boundStart = startTime;
    do {
      world.runUntil(shouldStop, boundStart + MICROSECONDS.convert(bound) - world.now());
      supervisor.check();
      boundStart = Math.max(startTime, awaited.since());
    } while (!shouldStop.getAsBoolean() && world.now() < boundStart + MICROSECONDS.convert(bound));
    return loadBefore;
  }

  private Finding slowProgressWarning(WaitCondition awaited, Duration waited, RuleEntry rule) {
    String text =
        "%s after %s on a lossy network.%s The wait ended once the network was reliable."
            .formatted(
                awaited.missing(),
                VirtualTime.format(MICROSECONDS.convert(waited)),
                StalledOperation.find(
                        supervisor.events(), awaited.node(), supervisor.header(), world.now())
                    .map(stalled -> " Its recent calls: " + stalled.outcomes() + ".")
                    .orElse(""));
    RuleEntry warning =
        RuleEntry.ofLab(
            Severity.ADVICE,
            rule.id(),
            RuleWordings.SLOW_PROGRESS,
            "required by the test",
            "How long does a retry take, and which work does it repeat?");
    return supervisor.finding(rule, text).asAdvice().by(warning);
  }

  /**
   * True if peers sent requests, but none of them reached a majority, itself included.
   *
   * @param from the first event to look at
   */
  private static boolean noPeerReachedMajority(List<TraceEvent> events, int from, int peers) {
    Map<Integer, BitSet> recipients = new HashMap<>();
    Map<Integer, BitSet> responders = new HashMap<>();
    for (TraceEvent event : events.subList(from, events.size())) {
      if (event instanceof TraceEvent.Send send) {
        recipients.computeIfAbsent(send.from(), _ -> new BitSet()).set(send.to());
      } else if (event instanceof TraceEvent.DeliverReply reply) {
        responders.computeIfAbsent(reply.to(), _ -> new BitSet()).set(reply.from());
      }
    }
    return recipients.values().stream().anyMatch(others -> 2 * others.cardinality() > peers)
        && recipients.keySet().stream()
            .allMatch(peer -> {
              BitSet group = responders.getOrDefault(peer, new BitSet());
              group.set(peer);
              return 2 * group.cardinality() <= peers;
            });
  }
}
