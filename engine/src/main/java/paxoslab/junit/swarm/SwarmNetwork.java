package paxoslab.junit.swarm;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import paxoslab.scenario.ScriptPlayer;
import paxoslab.scenario.Supervisor;
import paxoslab.sim.Channel;
import paxoslab.sim.Rule;
import paxoslab.sim.World;
import paxoslab.trace.TraceEvent;

/** A swarm's steps, each of which a shrunk run may omit. Times are microseconds. */
public record SwarmNetwork(World world, Supervisor supervisor, ScriptPlayer player) {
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

  /** Notes which servers must make progress from now on. */
  void noteHealed(List<Integer> healed) {
    player.catchUp();
    if (!player.isSkipping()) {
      String names = healed.stream().map(supervisor::name).collect(Collectors.joining(" "));
      world.note("the faults end for " + names + ", which must make progress");
    }
  }
}
