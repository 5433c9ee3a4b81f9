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

/** A swarm's steps, each of which a shrunk run may omit. Times are microseconds. */
public record SwarmNetwork(World world, Supervisor supervisor, ScriptPlayer player) {
  /** The time in which servers that were away meet the others again. */
  private static final long TO_REJOIN = 700_000;

  /** Longer than a usual heartbeat interval. */
  private static final long TO_OBSERVE = 250_000;

  /** A keyed choice with this probability. It is false in a trace that doesn't have it. */
  boolean chooses(String name, double share) {
    return world.choices().drawn("swarm/" + name, u -> u < share ? 1 : 0) != 0;
  }

  /**
   * True for one of each {@code period} consecutive seeds, so that a test's default seeds can't
   * miss it.
   */
  boolean isTurn(int period, int turn) {
    return Math.floorMod(supervisor.header().seed(), period) == turn;
  }

  /** The draws of the part with this name. */
  SwarmRandom random(String name) {
    return SwarmRandom.of(supervisor.header().seed(), name);
  }

  List<Integer> servers() {
    return IntStream.range(0, world.peers()).boxed().toList();
  }

  List<TraceEvent> events() {
    player.catchUp();
    return supervisor.events();
  }

  void channel(Channel channel) {
    player.channel(channel, false);
  }

  void rule(Rule rule) {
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
    runUntil(() -> false, micros);
  }

  void runUntil(BooleanSupplier condition, long atMostMicros) {
    player.step("run", () -> world.runUntil(condition, atMostMicros));
  }

  /** The time that is left until then. */
  long until(long time) {
    return Math.max(0, time - world.now());
  }

  /** Lets the servers meet again after a fault. */
  void settle() {
    run(TO_REJOIN);
  }

  /** Waits a little, and returns the types of request that these servers have sent meanwhile. */
  Set<String> observeTypes(List<Integer> senders) {
    int start = events().size();
    run(TO_OBSERVE);
    return RunIndex.all(events().subList(start, events().size()), TraceEvent.Send.class)
        .filter(send -> senders.contains(send.from()))
        .map(send -> Messages.name(send.msg()))
        .collect(Collectors.toSet());
  }

  /** Notes which servers must make progress from now on. */
  void noteHealed(List<Integer> healed) {
    player.catchUp();
    if (!player.isSkipping()) {
      String names = healed.stream().map(supervisor::name).collect(Collectors.joining(" "));
      world.note("the faults end for " + names + ", which must make progress");
    }
  }
}
