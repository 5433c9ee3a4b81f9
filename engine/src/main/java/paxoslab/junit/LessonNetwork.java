package paxoslab.junit;

import static java.util.concurrent.TimeUnit.MICROSECONDS;

import java.time.Duration;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import paxoslab.scenario.ScriptPlayer;
import paxoslab.scenario.Supervisor;
import paxoslab.sim.Channel;
import paxoslab.sim.Rule;
import paxoslab.sim.World;
import paxoslab.trace.Header;

/**
 * Controls the network and the virtual time of a test, in any lab. Steps take no virtual time; only
 * {@link #run} and the await methods let time pass.
 */
public abstract sealed class LessonNetwork permits Cluster, Service {
  private static final Pattern NAME = Pattern.compile("[^\\s|]*[^\\s|\\d][^\\s|]*");

  final World world;
  final Supervisor supervisor;

  final ScriptPlayer player;
  private final Random random;

  LessonNetwork(World world, Supervisor supervisor, ScriptPlayer player) {
    this.world = world;
    this.supervisor = supervisor;
    this.player = player;
    this.random = new Random(supervisor.header().seed() * 31 + 7);
  }

  /** Shares the network of another instance. */
  LessonNetwork(LessonNetwork same) {
    this.world = same.world;
    this.supervisor = same.supervisor;

    this.player = same.player;
    this.random = same.random;
  }

  /** More than half of the peers or servers. */
  public int majority() {
    return world.peers() / 2 + 1;
  }

  /**
   * Cuts the links between groups of nodes, given by name or index, such as {@code "p0 p2 | p1"} or
   * {@code "0 2 | 1"}. A client that is not named reaches all.
   */
  public void partition(String groups) {
    String indices = NAME.matcher(groups).replaceAll(name -> String.valueOf(node(name.group())));
    player.step("partition", () -> world.partition(indices));
  }

  /**
   * The index of a node by its name, such as {@code s0} or {@code c1}.
   *
   * @throws IllegalArgumentException if there is none
   */
  public int node(String name) {
    for (int node = 0; node < world.nodes(); node++) {
      if (supervisor.name(node).equals(name)) {
        return node;
      }
    }
    throw new IllegalArgumentException(
        "no node %s takes part; there are %s"
            .formatted(
                name,
                supervisor.header().nodes().stream()
                    .map(Header.Node::name)
                    .collect(Collectors.joining(", "))));
  }

  /** Ends all partitions, cuts, clogs and deafness. */
  public void heal() {
    player.step("heal", world::heal);
  }

  /** Cuts one direction of one link. */
  public void cut(int from, int to) {
    player.step("cut", () -> world.cut(from, to));
  }

  /** Holds back the messages in one direction of one link, until it is unclogged or healed. */
  public void clog(int from, int to) {
    player.step("clog", () -> world.clog(from, to));
  }

  /** Releases the messages that {@link #clog} held back. */
  public void unclog(int from, int to) {
    player.step("unclog", () -> world.unclog(from, to));
  }

  /** Sets how the network treats messages from now on. */
  public void channel(Channel channel) {
    player.channel(channel, false);
  }

  /**
   * Sets a channel that loses or delays messages at random. With bad luck, correct code can miss
   * any time limit there. So a wait that reaches its limit makes the network reliable and
   * continues: it fails if that doesn't help, and only warns otherwise.
   */
  public void lossyChannel(Channel channel) {
    player.channel(channel, true);
  }

  /** Sets a {@linkplain #lossyChannel lossy channel} whose faults each seed switches on or off. */
  public void swarm() {
    player.catchUp();
    lossyChannel(Channel.swarm(world.choices()));
  }

  /** Adds a network fault, which applies before those of the channel. */
  public void rule(Rule rule) {
    player.step("rule", () -> world.rule(rule));
    player.stopDeferringStarts();
  }

  /** Removes the faults that {@link #rule} added. */
  public void clearRules() {
    player.step("clear-rules", world::clearRules);
  }

  /**
   * Scripts this server or peer from now on, so that none of the student's code runs there.
   * Invariants check only the student's servers.
   *
   * @param answers maps a request to its reply, both records of the API; null sends no reply
   */
  public void play(int server, Function<Record, @Nullable Record> answers) {
    ScriptedServers its = played();
    // A shortened run must script the same servers, because the test still sends for them.
    player.always(() -> its.play(server, answers));
  }

  /** Sends a request from a {@linkplain #play scripted} server. */
  public void say(int from, int to, Record request) {
    say(from, to, request, answer -> {});
  }

  /**
   * As {@link #say(int, int, Record)}.
   *
   * @param listener gets the reply, if one arrives within half a second
   */
  public void say(int from, int to, Record request, Consumer<Record> listener) {
    ScriptedServers its = played();
    player.step(
        "say/" + from + '/' + to,
        () -> {
          supervisor.lastRead().isNextExchange();
          its.say(from, to, request, listener);
        });
  }

  abstract ScriptedServers played();

  /** Adds a note, which the visualizer shows as a caption. */
  public void note(String text) {
    player.catchUp();
    world.note(text);
  }

  /** The scenario's own random numbers: the same for the same seed. */
  public Random random() {
    return random;
  }

  /** Lets virtual time pass. */
  public void run(Duration time) {
    player.step("run", () -> world.run(MICROSECONDS.convert(time)));
  }

  /**
   * As {@link #run}, for a fault that should outlast every timeout. It ends early after 40,000
   * events, so that busy but correct code doesn't reach the simulator's limits.
   */
  public void runUpTo(Duration time) {
    player.runUpTo(time);
  }

  /**
   * Runs steps that a released test gained later. They are a recorded choice, {@code added/NAME},
   * so the test's older traces replay without them.
   */
  public void added(String name, Runnable steps) {
    player.catchUp();
    if (world.choices().drawn("added/" + name, any -> 1) != 0) {
      steps.run();
    }
  }

  /** Virtual time since the run began. */
  public Duration now() {
    supervisor.lastRead().isNothing();
    return Duration.ofNanos(world.now() * 1_000);
  }
}
