package paxoslab.junit.swarm;

import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import paxoslab.scenario.ScriptPlayer;
import paxoslab.scenario.Supervisor;
import paxoslab.sim.Channel;
import paxoslab.sim.Rule;
import paxoslab.sim.World;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Messages;

/**
 * Controls the network and the virtual time for a swarm test. Each action goes through the {@link
 * ScriptPlayer}, so that shrinking a failed run can omit it. Times are in microseconds.
 */
public record SwarmNetwork(World world, Supervisor supervisor, ScriptPlayer player) {
  /** The time that reconnected servers get to rejoin the others. */
  private static final long REJOIN_TIME = 700_000;

  /** Longer than a usual heartbeat interval. */
  private static final long OBSERVATION_TIME = 250_000;

  /**
   * Returns true with this probability, and records the choice under its name. A replay returns the
   * recorded choice, or false if the trace has none.
   */
  boolean chooses(String name, double probability) {
    return world.choices().drawn("swarm/" + name, u -> u < probability ? 1 : 0) != 0;
  }

  /**
   * Returns true for exactly one of every {@code period} consecutive seeds. Unlike a random choice,
   * it can't be false for all of them by chance.
   */
  boolean isTurn(int period, int turn) {
    return Math.floorMod(supervisor.header().seed(), period) == turn;
  }

  /** Returns a generator that depends only on the run's seed and this name. */
  SwarmRandom random(String name) {
    return SwarmRandom.of(supervisor.header().seed(), name);
  }

  List<Integer> servers() {
    return IntStream.range(0, world.peers()).boxed().toList();
  }

  List<TraceEvent> events() {
    player.runDeferredStarts();
    return supervisor.events();
  }

  void setChannel(Channel channel) {
    player.setChannel(channel);
  }

  void addRule(Rule rule) {
    player.step("rule", () -> world.rule(rule));
    player.stopDeferringStarts();
  }

  void clearRules() {
    player.step("clear-rules", world::clearRules);
  }

  void partition(List<List<Integer>> sides) {
    String text =
        sides.stream()
            .filter(side -> !side.isEmpty())
            .map(side -> side.stream().sorted().map(String::valueOf))
            .map(side -> side.collect(Collectors.joining(" ")))
            .collect(Collectors.joining(" | "));
    player.step("partition", () -> world.partition(text));
  }

  void heal() {
    player.step("heal", world::heal);
  }

  void pause(int server, long micros) {
    player.step("pause/" + server, () -> world.pause(server, micros));
  }

  void run(long micros) {
    player.step("run", () -> world.run(micros));
  }

  void runUntil(BooleanSupplier condition, long atMostMicros) {
    player.step("run", () -> world.runUntil(condition, atMostMicros));
  }

  /** Returns the time that is left until the given time, or 0 if it has passed. */
  long timeUntil(long time) {
    return Math.max(0, time - world.now());
  }

  /** Gives reconnected servers time to rejoin the others. */
  void settle() {
    run(REJOIN_TIME);
  }

  /** Waits a little, and returns the types of request that these servers have sent meanwhile. */
  Set<String> observeTypes(List<Integer> senders) {
    int start = events().size();
    run(OBSERVATION_TIME);
    return RunIndex.eventsOfType(events().subList(start, events().size()), TraceEvent.Send.class)
        .filter(send -> senders.contains(send.from()))
        .map(send -> Messages.name(send.msg()))
        .collect(Collectors.toSet());
  }

  /** Notes which servers must make progress from now on. */
  void noteHealed(List<Integer> healed) {
    player.runDeferredStarts();
    if (!player.isSkipping()) {
      String names = healed.stream().map(supervisor::name).collect(Collectors.joining(" "));
      world.note("the faults end for " + names + ", which must make progress");
    }
  }
}
