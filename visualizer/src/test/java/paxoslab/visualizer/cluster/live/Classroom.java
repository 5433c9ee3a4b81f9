package paxoslab.visualizer.cluster.live;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import paxoslab.config.ProjectRoot;
import paxoslab.trace.Trace;
import paxoslab.visualizer.cluster.ClusterHeadlines;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.NodeState;
import paxoslab.visualizer.playback.protocol.Protocol;

/** A live cluster without a window. Its background work runs only when a test says so. */
final class Classroom implements ClusterPlayer.Host {
  static final Path ROOT = ProjectRoot.ofProcess();

  final ClusterPlayer player;
  final ClusterCommands commands;
  final List<String> problems = new ArrayList<>();
  final Queue<Runnable> jobs = new ArrayDeque<>();

  Classroom(String lab) {
    this(reference(lab));
  }

  Classroom(LiveSession session) {
    player = new ClusterPlayer(PreparedRun.of(session.run(0), ROOT), session, ROOT, this);
    commands = new ClusterCommands(player);
    player.goTo(0);
    compute();
  }

  static LiveSession reference(String lab) {
    return LiveSession.start(new LiveSession.Setup(lab, null, "reference", null), ROOT);
  }

  void compute() {
    while (!jobs.isEmpty()) {
      jobs.remove().run();
    }
    assertThat(problems).isEmpty();
  }

  /** Expects that a command was given, and computes it. */
  void give(String obstacle) {
    assertThat(obstacle).isEmpty();
    compute();
  }

  void request() {
    give(commands.request(session().defaultRequest(player.micros())));
  }

  void stepUntil(BooleanSupplier condition) {
    for (int step = 0; step < 200 && !condition.getAsBoolean(); step++) {
      player.step(true);
      compute();
    }
    assertThat(condition.getAsBoolean()).as("after %s", news()).isTrue();
  }

  void passMillis(int millis) {
    player.goTo(player.micros() + 1_000.0 * millis);
    compute();
  }

  NodeState node(int lane) {
    return Protocol.of(timeline()).node(player.now().index(), lane);
  }

  /** Waits for a leader, and returns it. */
  int leader() {
    stepUntil(() -> node(commands.selectedServer()).leads());
    return commands.selectedServer();
  }

  LiveSession session() {
    return player.session().orElseThrow();
  }

  Timeline timeline() {
    return player.run().timeline();
  }

  /** The run as it would be saved. */
  Trace saved() {
    return session().run((long) player.watchedUntil());
  }

  /** The headlines so far. */
  List<String> news() {
    return ClusterHeadlines.findAll(timeline()).stream()
        .filter(item -> item.index() <= player.now().index())
        .map(ClusterHeadlines.Item::text)
        .toList();
  }

  @Override
  public Executor background() {
    return jobs::add;
  }

  @Override
  public Executor foreground() {
    return Runnable::run;
  }

  @Override
  public void changed() {}

  @Override
  public void say(String problem) {
    if (!problem.isEmpty()) {
      problems.add(problem);
    }
  }
}
