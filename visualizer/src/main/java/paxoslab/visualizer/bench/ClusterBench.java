package paxoslab.visualizer.bench;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import paxoslab.bench.Figure;
import paxoslab.bench.Stopwatch;
import paxoslab.bench.Workload;
import paxoslab.child.SandboxPolicy;
import paxoslab.cli.run.Debuggers;
import paxoslab.config.ProjectRoot;
import paxoslab.debug.DebugException;
import paxoslab.explore.LiveScript;
import paxoslab.explore.LiveStep;
import paxoslab.trace.Choice;
import paxoslab.visualizer.cluster.ClusterDrawing;
import paxoslab.visualizer.cluster.NodeCard;
import paxoslab.visualizer.cluster.PlaybackMoment;
import paxoslab.visualizer.cluster.RunFields;
import paxoslab.visualizer.cluster.live.LiveSession;
import paxoslab.visualizer.cluster.live.PreparedRun;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.image.ImagePainter;

/**
 * Benchmarks the live cluster view with five Raft servers, one minute and ten minutes into a
 * lecture. It times recomputing the run after a command, reading the servers' fields, and painting
 * a frame without a screen. Each frame has three open cards, the panels that show a server's
 * fields.
 */
public final class ClusterBench implements Workload {
  private static final int SERVERS = 5;
  private static final DrawingOptions FRAME = new DrawingOptions(1280, 584, Theme.DARK, 1);

  /**
   * The lecturer gives a command every half virtual second, which is about ten seconds on screen.
   */
  private static final long COMMAND_INTERVAL_MICROS = 500_000;

  /** In virtual microseconds; more than ten minutes on the screen. */
  private static final long LECTURE_MICROS = 50_000_000;

  /** The frames are spread over this many screen seconds. */
  private static final double MEASURED_SECONDS = 30;

  @Override
  public String name() {
    return "the cluster view";
  }

  @Override
  public List<Figure> measure(boolean quick) {
    Path root = ProjectRoot.ofProcess();
    LiveSession session = lecture(root);
    PreparedRun fullRun = PreparedRun.of(session.run(LECTURE_MICROS), root);
    if (fullRun.violation() != null) {
      throw new IllegalStateException("the reference failed: " + fullRun.violation().headline());
    }
    List<Figure> figures = new ArrayList<>();
    for (int minutes : new int[] {1, 10}) {
      long until = (long) fullRun.motion().atSecond(60.0 * minutes).micros();
      Stopwatch commandWatch = new Stopwatch();
      PreparedRun run = PreparedRun.of(session.run(until), root);
      double commandSeconds = commandWatch.cpuSeconds();
      String when = " in minute " + minutes;
      figures.add(commandWatch.figure("a cluster command" + when, commandSeconds, "CPU-s", "2"));
      Stopwatch fieldsWatch = new Stopwatch();
      RunFields fields = readFields(run, root);
      figures.add(
          fieldsWatch.figure("the cards' fields" + when, fieldsWatch.cpuSeconds(), "CPU-s", "4"));
      figures.add(
          measureFrames(run, fields, 60.0 * minutes, quick ? 60 : 300, "a cluster frame" + when));
    }
    return figures;
  }

  /**
   * Builds a session of client requests, during which the servers take turns to crash and restart.
   */
  private static LiveSession lecture(Path root) {
    LiveSession start =
        LiveSession.start(new LiveSession.Setup("raft", SERVERS, "reference", null), root);
    Map<String, Long> choices = new HashMap<>();
    for (int i = 1; i * COMMAND_INTERVAL_MICROS < LECTURE_MICROS; i++) {
      int server = i / 6 % SERVERS;
      LiveStep step =
          switch (i % 6) {
            case 2 -> LiveStep.crash(server);
            case 5 -> LiveStep.restart(server);
            default -> LiveStep.request(SERVERS + i % 2, "write w" + i);
          };
      Choice choice =
          LiveScript.fromChoices(choices, start.cluster().nodes())
              .stepChoice(step, i * COMMAND_INTERVAL_MICROS);
      choices.put(choice.key(), choice.value());
    }
    return start.with(choices);
  }

  private static RunFields readFields(PreparedRun run, Path root) {
    try {
      return RunFields.read(
          run.timeline(), Debuggers.open(run.timeline().trace(), null, SandboxPolicy.of(root)));
    } catch (DebugException e) {
      throw new IllegalStateException("the reference's fields can't be read", e);
    }
  }

  private static NodeCard card(int lane) {
    List<NodeCard.Button> buttons = List.of(new NodeCard.Button("Crash", () -> {}));
    return new NodeCard(lane, buttons, buttons, 0, Set.of(), _ -> {}, _ -> {});
  }

  /** Times the second round only, because a real window is warmed up. */
  private static Figure measureFrames(
      PreparedRun run, RunFields fields, double lastSecond, int count, String label) {
    TextMeasure measure = ImagePainter.measure().remembering();
    List<NodeCard> cards = List.of(card(0), card(1), card(2));
    Stopwatch watch = new Stopwatch();
    for (int round = 0; round < 2; round++) {
      watch = new Stopwatch();
      for (int i = 0; i < count; i++) {
        PlaybackMoment moment = run.motion().atSecond(lastSecond - MEASURED_SECONDS * i / count);
        ClusterDrawing frame = new ClusterDrawing(run.timeline(), moment, FRAME, measure);
        ImagePainter.paint(
            frame.withInspection(fields, cards, null).draw(ClusterDrawing.Overlay.of(null)));
      }
    }
    return watch.figure(label, watch.cpuSeconds() * 1e3 / count, "CPU-ms", "16");
  }
}
