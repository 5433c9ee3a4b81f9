package paxoslab.visualizer.image;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import paxoslab.course.grading.DiagramMaker;
import paxoslab.trace.Trace;
import paxoslab.visualizer.drawing.Diagram;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.playback.Findings;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.source.RunSources;

/** Draws runs for the grade pages. */
public final class SvgDiagrams implements DiagramMaker {
  private static final int MIN_WIDTH = 1100;
  private static final int MAX_WIDTH = 2200;
  private static final int PIXELS_PER_EVENT = 36;
  private static final int MAX_HEIGHT = 900;
  private static final int LANE_HEIGHT = 90;
  private static final int MARGINS = 240;

  @Override
  public String svg(Trace trace) {
    int width =
        Math.max(MIN_WIDTH, Math.min(MAX_WIDTH, 400 + trace.events().size() * PIXELS_PER_EVENT));
    int neededHeight = MARGINS + trace.header().nodes().size() * LANE_HEIGHT;
    int height = Math.max(DrawingOptions.MIN_HEIGHT, Math.min(MAX_HEIGHT, neededHeight));
    Timeline run = new Timeline(trace);
    int index = Findings.mainViolation(trace).map(run::eventOf).orElse(Math.max(0, run.size() - 1));
    Drawing diagram =
        new Diagram(run, SvgPainter.measure())
            .draw(DrawingOptions.of(width, height, Theme.LIGHT), index);
    return SvgPainter.paint(diagram, run.title());
  }

  @Override
  public Optional<String> story(Trace trace, Map<String, String> sources) {
    Map<String, List<String>> lines = new TreeMap<>();
    sources.forEach((name, text) -> lines.put(name, text.lines().toList()));
    return ViolationPage.renderFragment(trace, new RunSources(lines, false, false));
  }
}
