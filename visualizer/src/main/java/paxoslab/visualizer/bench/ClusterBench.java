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
import paxoslab.cli.run.Debuggers;
import paxoslab.config.ProjectRoot;
import paxoslab.debug.DebugException;
import paxoslab.explore.LiveScript;
import paxoslab.explore.LiveStep;
import paxoslab.trace.Choice;
import paxoslab.visualizer.cluster.Card;
import paxoslab.visualizer.cluster.ClusterDrawing;
import paxoslab.visualizer.cluster.Moment;
import paxoslab.visualizer.cluster.RunFields;
import paxoslab.visualizer.cluster.live.LiveSession;
import paxoslab.visualizer.cluster.live.PreparedRun;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.image.ImagePainter;

/**
 * Measures the cluster view with five Raft servers, in the first minute of a class and after ten. A
 * frame has three open cards. It is built and then painted in software, without a screen.
 */
public final class ClusterBench implements Workload {
  private static final int SERVERS = 5;
  private static final DrawingOptions FRAME = new DrawingOptions(1280, 584, Theme.DARK, 1);

  /**
   * The lecturer gives a command every half virtual second, which is about ten seconds on screen.
   */
  private static final long BETWEEN_COMMANDS = 500_000;

  /** In virtual microseconds; more than ten minutes on the screen. */
  private static final long WHOLE_CLASS = 50_000_000;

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
    PreparedRun whole = PreparedRun.of(session.run(WHOLE_CLASS), root);
    if (whole.violation() != null) {
      throw new IllegalStateException("the reference failed: " + whole.violation().headline());
    }
    List<Figure> figures = new ArrayList<>();
    for (int minutes : new int[] {1, 10}) {
      long until = (long) whole.motion().atSecond(60.0 * minutes).micros();
      Stopwatch command = new Stopwatch();
      PreparedRun run = PreparedRun.of(session.run(until), root);
      double recomputing = command.cpuSeconds();
      String when = " in minute " + minutes;
      figures.add(command.figure("a cluster command" + when, recomputing, "CPU-s", "2"));
      Stopwatch reading = new Stopwatch();
      RunFields fields = fields(run, root);
      figures.add(reading.figure("the cards' fields" + when, reading.cpuSeconds(), "CPU-s", "4"));
      figures.add(frames(run, fields, 60.0 * minutes, quick ? 60 : 300, "a cluster frame" + when));
    }
    return figures;
  }

  /** Requests, and now and then a crash and a restart of each server in turn. */
  private static LiveSession lecture(Path root) {
    LiveSession start =
        LiveSession.start(new LiveSession.Setup("raft", SERVERS, "reference", null), root);
    Map<String, Long> choices = new HashMap<>();
    for (int i = 1; i * BETWEEN_COMMANDS < WHOLE_CLASS; i++) {
      int server = i / 6 % SERVERS;
      LiveStep step =
          switch (i % 6) {
            case 2 -> LiveStep.crash(server);
            case 5 -> LiveStep.restart(server);
            default -> LiveStep.request(SERVERS + i % 2, "write w" + i);
          };
      Choice choice =
          LiveScript.of(choices, start.cluster().nodes()).next(step, i * BETWEEN_COMMANDS);
      choices.put(choice.key(), choice.value());
    }
    return new LiveSession(start.cluster(), start.solution(), choices);
  }

  private static RunFields fields(PreparedRun run, Path root) {
    try {
      return RunFields.read(run.timeline(), Debuggers.open(run.timeline().trace(), null, root));
    } catch (DebugException e) {
      throw new IllegalStateException("the reference's fields can't be read", e);
    }
  }

  private static Card card(int lane) {
    List<Card.Button> buttons = List.of(new Card.Button("Crash", () -> {}));
    return new Card(lane, buttons, buttons, 0, Set.of(), row -> {}, path -> {});
  }

  /** Times the second round only, because a real window is warmed up. */
  private static Figure frames(
      PreparedRun run, RunFields fields, double lastSecond, int count, String what) {
    TextMeasure measure = ImagePainter.measure().remembering();
    List<Card> cards = List.of(card(0), card(1), card(2));
    Stopwatch watch = new Stopwatch();
    for (int round = 0; round < 2; round++) {
      watch = new Stopwatch();
      for (int i = 0; i < count; i++) {
        Moment moment = run.motion().atSecond(lastSecond - MEASURED_SECONDS * i / count);
        ClusterDrawing frame = new ClusterDrawing(run.timeline(), moment, FRAME, measure);
        ImagePainter.paint(
            frame.inspect(fields, cards, null).draw(ClusterDrawing.Overlay.of(null)));
      }
    }
    return watch.figure(what, watch.cpuSeconds() * 1e3 / count, "CPU-ms", "16");
  }
}
