package paxoslab.visualizer.bench;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import paxoslab.bench.Figure;
import paxoslab.bench.Stopwatch;
import paxoslab.bench.Workload;
import paxoslab.config.ProjectRoot;
import paxoslab.visualizer.drawing.Diagram;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.image.ExportKind;
import paxoslab.visualizer.image.ImagePainter;
import paxoslab.visualizer.image.RunExporter;
import paxoslab.visualizer.image.SnapshotOptions;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.Notes;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.visualizer.steps.Step;
import paxoslab.visualizer.steps.Steps;

/** Measures the visualizer headlessly on the longest run that a test can record. */
public final class WindowBench implements Workload {
  private static final Path RUN = Path.of("docs", "gallery", "05-duel.jsonl");
  private static final Path SLOWEST_PAGE =
      Path.of("labs", "snapshots", "gallery", "late-snapshot.jsonl");
  private static final int EVENTS = 200_000;
  private static final int EVENTS_QUICK = 50_000;
  private static final int SAMPLED_STEPS = 40;

  private static final DrawingOptions DEFAULT_ZOOM = new DrawingOptions(1280, 720, Theme.DARK, 1);

  @Override
  public String name() {
    return "the window";
  }

  @Override
  public List<Figure> measure(boolean quick) throws IOException {
    int events = quick ? EVENTS_QUICK : EVENTS;
    Path trace = Files.createTempFile("long", ".jsonl");
    trace.toFile().deleteOnExit();
    Files.write(trace, repeatRun(ProjectRoot.ofProcess().resolve(RUN), events));
    Stopwatch opening = new Stopwatch();
    Timeline run = new Timeline(TraceFile.open(trace).trace());
    Diagram diagram = new Diagram(run, ImagePainter.measure());
    Steps.talk(run, LectureStops.NONE, RunSources.NONE).get(0); // The overview is part of opening.
    String label = String.format("opening %,d events", events);
    Figure opened = opening.figure(label, opening.cpuSeconds(), "CPU-s", "2");
    Steps steps = Steps.byChapter(run, RunSources.NONE);
    return List.of(
        opened,
        measureFrames(steps, diagram, DEFAULT_ZOOM, "a frame"),
        measureFrames(steps, diagram, DEFAULT_ZOOM.zoomed(0), "a frame with the whole run"),
        measureExport());
  }

  /**
   * Times an HTML export. Loading the run's lab isn't timed, because a lab is compiled only once.
   */
  private static Figure measureExport() throws IOException {
    Path file = ProjectRoot.ofProcess().resolve(SLOWEST_PAGE);
    RunSources code = RunSources.find(TraceFile.header(file));
    Path page = Files.createTempFile("run", ".html");
    page.toFile().deleteOnExit();
    Stopwatch watch = new Stopwatch();
    TraceFile recorded = TraceFile.open(file);
    Timeline run = new Timeline(recorded.trace(), Notes.of(file, recorded));
    new RunExporter(run, SnapshotOptions.DEFAULT).write(code, ExportKind.HTML, page, _ -> {});
    return watch.figure("exporting the slowest gallery run", watch.cpuSeconds(), "CPU-s", "5");
  }

  /** The lines of a trace that repeats a recorded run, each time with new instances. */
  private static List<String> repeatRun(Path run, int events) throws IOException {
    List<String> lines = Files.readAllLines(run);
    Stream<JsonObject> json =
        lines.stream().map(line -> JsonParser.parseString(line).getAsJsonObject());
    List<JsonObject> recorded = json.filter(event -> event.has("id")).toList();
    long durationMicros = recorded.getLast().get("t").getAsLong() + 1;
    List<String> all = new ArrayList<>(List.of(lines.getFirst()));
    for (int i = 0; i < events; i++) {
      JsonObject event = recorded.get(i % recorded.size()).deepCopy();
      int round = i / recorded.size();
      List.of("id", "cause", "send", "rpc")
          .forEach(id -> addToField(event, id, round * recorded.size()));
      addToField(event, "seq", round);
      addToField(event, "t", round * durationMicros);
      all.add(event.toString());
    }
    return all;
  }

  private static void addToField(JsonObject event, String field, long amount) {
    if (event.has(field)) {
      event.addProperty(field, event.get(field).getAsLong() + amount);
    }
  }

  /** Times the second round only, because a real window is warmed up. */
  private static Figure measureFrames(
      Steps steps, Diagram diagram, DrawingOptions frame, String label) {
    Stopwatch watch = new Stopwatch();
    for (int round = 0; round < 2; round++) {
      watch = new Stopwatch();
      for (int i = 0; i < SAMPLED_STEPS; i++) {
        Step step = steps.get(steps.size() * i / SAMPLED_STEPS);
        int at = step.index();
        Drawing lanes =
            diagram.drawLanes(
                frame, at, frame.equals(DEFAULT_ZOOM) ? step.diagram() : Content.Run.WHOLE);
        ImagePainter.paint(lanes);
      }
    }
    return watch.figure(label, watch.cpuSeconds() * 1e3 / SAMPLED_STEPS, "CPU-ms", "20");
  }
}
