package paxoslab.visualizer.drawing;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Labels;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.layout.DiagramSizes;
import paxoslab.visualizer.drawing.layout.VoteBox;
import paxoslab.visualizer.image.ImagePainter;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.MessageLabel;
import paxoslab.visualizer.steps.Step;

/** Compares the diagrams of steps with each other, and with the trace's times and operations. */
final class StepPictureAudit {
  /** The room that a presentation at 1280 by 720 leaves for the diagram. */
  private static final DrawingOptions SLIDE = new DrawingOptions(1280, 520, Theme.DARK, 1.3);

  /** In pixels, how far a bar may lie from its call and its result. */
  private static final double BAR_TOLERANCE = 12;

  /** In pixels, the space that two labels need between them. */
  private static final double LABEL_GAP = 8;

  private final Timeline run;
  private final Diagram diagram;
  private final List<String> problems = new ArrayList<>();
  private final List<Interval> operations = new ArrayList<>();

  /** An operation, by the indexes of its events. A pending one ends after the run. */
  private record Interval(int client, int call, int result) {
    boolean overlaps(Interval other) {
      return call < other.result && other.call < result;
    }
  }

  StepPictureAudit(Timeline run) {
    this.run = run;
    this.diagram = new Diagram(run, ImagePainter.measure());
    Map<Integer, Integer> calls = new HashMap<>();
    for (int index = 0; index < run.size(); index++) {
      if (run.event(index) instanceof TraceEvent.Invoke call) {
        calls.put(call.peer(), index);
      } else if (run.event(index) instanceof TraceEvent.Return result) {
        operations.add(new Interval(result.peer(), calls.remove(result.peer()), index));
      }
    }
    calls.forEach((client, call) -> operations.add(new Interval(client, call, run.size())));
  }

  List<String> problems(List<Step> steps) {

    DiagramLayout previous = null;
    List<Labels.Written> finalLabels =
        steps.isEmpty() ? List.of() : checkAmongSteps(steps.getLast()).labels();
    for (Step step : steps) {
      DiagramLayout layout = checkAmongSteps(step);
      if (previous != null) {
        checkOnlyAdds(step, previous, layout);
        // A label that has no room in the final diagram appears only during its own step.
        require(
            layout
                .labels()
                .containsAll(
                    previous.labels().stream()
                        .filter(finalLabels::contains)
                        .filter(label ->
                            !run.isPaxosAlone()
                                || !label
                                    .text()
                                    .matches(
                                        "(#\\d+ )?(prepare|accept|choose|done|(.* )?(has|have)|duplicate)\\b.*"))
                        .filter(label -> !label.text().endsWith("omitted"))
                        .filter(label -> !isReplaced(label, layout))
                        .toList()),
            "label moves",
            step);
      }
      previous = step.diagram() instanceof Content.Reveal ? layout : null;
    }
    return problems;
  }

  /** A label that must be written may take the place of an optional one, for its own step. */
  private static boolean isReplaced(Labels.Written label, DiagramLayout layout) {
    return layout.labels().stream()
        .anyMatch(other ->
            (!other.text().equals(label.text())
                    || other.meant().distance(label.meant()) > 3 * LABEL_GAP)
                && other.box().grown(LABEL_GAP).overlaps(label.box()));
  }

  /**
   * Checks a step. For a verdict, it returns the diagram that the steps before it have revealed.
   */
  private DiagramLayout checkAmongSteps(Step step) {
    DiagramLayout layout = check(step);
    return step.diagram().equals(Content.Run.PROOF)
        ? check(
            new Step(
                step.index(), step.shown(), step.events(), step.text(), FailureDiagrams.story(run)))
        : layout;
  }

  /** Checks one step by itself, and returns its diagram. */
  DiagramLayout check(Step step) {
    DiagramLayout layout = diagram.layOutSlide(SLIDE, step.shown(), step.diagram(), true, null);
    checkVisible(step, layout);
    checkLabels(step, layout);
    checkBars(step, layout);
    new BoxAudit(run, layout, run.size() == 0 ? 0 : run.lastOfStep(step.shown()))
        .problems()
        .forEach(problem -> require(false, problem, step));
    if (run.isPaxosAlone()
        && step.diagram() instanceof Content.Stepwise content
        && content.instance() >= 0) {
      new ClaimAudit(run, step, layout)
          .problems()
          .forEach(problem -> require(false, problem, step));
    }
    checkTimes(step, layout);
    checkCurrentTime(step, layout);
    new GeometryAudit(layout).problems().forEach(problem -> require(false, problem, step));
    TextAudit.problems(layout.drawing()).forEach(problem -> require(false, problem, step));
    return layout;
  }

  private void require(boolean holds, String problem, Step step) {
    if (!holds) {
      problems.add("%s: at %d, %s".formatted(problem, step.index(), step.text().sentence()));
    }
  }

  private void checkVisible(Step step, DiagramLayout layout) {
    if (step.diagram() instanceof Content.Stepwise content) {
      require(
          !layout.view().dense() && step.events().stream().allMatch(layout.view()::shows),
          "out of sight",
          step);
      require(
          content instanceof Content.Replay
              || layout.drawing().marks().stream()
                  .noneMatch(mark -> mark.ink() == SLIDE.theme().violation()),
          "red before the verdict",
          step);
      for (Arrow arrow : content.current().arrows()) {
        require(
            arrow.loopback()
                || layout.routes().stream()
                    .anyMatch(route -> route.arrow().start() == arrow.start()),
            "arrow missing",
            step);
      }
    }
  }

  /** On a page, each message of the step has its label, or a client's bar that names it. */
  private void checkLabels(Step step, DiagramLayout layout) {
    if (step.diagram() instanceof Content.Replay page && !run.isPaxosAlone()) {
      for (Arrow arrow : page.current().arrows()) {
        require(
            arrow.isOfClient(run)
                || layout.labels().stream()
                    .anyMatch(label -> names(label.text(), MessageLabel.of(arrow, run))),
            "label missing",
            step);
      }
    }
  }

  /** Where a long text has no room at its arrow, its beginning will do. */
  private static boolean names(String label, MessageLabel message) {
    String beginning = label.replaceFirst("…\"?$", "");
    return label.contains(message.text())
        || label.equals(message.brief())
        || message.text().startsWith(beginning)
        || message.name().startsWith(beginning);
  }

  private void checkOnlyAdds(Step step, DiagramLayout previous, DiagramLayout layout) {
    require(layout.boxes().entrySet().containsAll(previous.boxes().entrySet()), "box moves", step);
    require(
        run.isPaxosAlone() || layout.routes().containsAll(previous.routes()), "arrow moves", step);

    require(discs(layout).containsAll(discs(previous)), "disc moves", step);
    if (step.text().violation() != null) {
      require(
          run.isPaxosAlone() || previous.routes().containsAll(layout.routes()),
          "verdict adds an arrow",
          step);
      require(discs(previous).containsAll(discs(layout)), "verdict adds a disc", step);
    }
  }

  private static List<Point> discs(DiagramLayout layout) {
    return layout.drawing().marks(Mark.Disc.class).stream()
        .filter(disc -> disc.radius() >= VoteBox.HEIGHT / 2 * SLIDE.scale())
        .map(Mark.Disc::centre)
        .toList();
  }

  private void checkBars(Step step, DiagramLayout layout) {
    double height = DiagramSizes.BAR_HEIGHT * SLIDE.scale();
    List<Mark.Box> bars =
        layout.drawing().marks(Mark.Box.class).stream()
            .filter(box ->
                box.height() == height && box.width() > 0 && !operationsAt(box, layout).isEmpty())
            .toList();
    for (Mark.Box first : bars) {
      for (Mark.Box second : bars) {
        if (first != second && first.x() <= second.x() && second.x() < first.x() + first.width()) {
          List<Interval> others = operationsAt(second, layout);
          require(
              first.y() != second.y()
                  && operationsAt(first, layout).stream()
                      .anyMatch(operation -> others.stream().anyMatch(operation::overlaps)),
              "bars overlap",
              step);
        }
      }
    }
  }

  /** The operations that a bar may stand for. */
  private List<Interval> operationsAt(Mark.Box bar, DiagramLayout layout) {
    double inside = bar.x() + Math.min(bar.width() / 2, 2 * BAR_TOLERANCE);
    return operations.stream()
        .filter(operation ->
            Math.abs(layout.y(operation.client).orElse(-1) - bar.y() - bar.height() / 2) < 1)
        .filter(operation ->
            layout.x(operation.call) - BAR_TOLERANCE <= bar.x() + bar.width() / 2
                && inside <= layout.x(operation.result) + BAR_TOLERANCE)
        .toList();
  }

  /** An event right above the beginning of a time label happened at that time. */
  private void checkTimes(Step step, DiagramLayout layout) {
    for (Mark.Words label : layout.drawing().marks(Mark.Words.class)) {
      if (label.left().y() > layout.view().area().bottom()
          && label.text().matches("[\\d.,]+ m?s")) {
        // A label at the right edge is shifted left of its tick.
        double right = label.left().x() + ImagePainter.measure().width(label.text(), label.font());
        if (right >= layout.right() - 1) {
          continue;
        }
        double tick = label.left().x() + 10 * SLIDE.scale();
        for (int index : step.events()) {
          require(
              Math.abs(layout.x(index) - tick) > 1
                  || TextAudit.isTime(label.text(), run.time(index)),
              "wrong time",
              step);
        }
      }
    }
  }

  private void checkCurrentTime(Step step, DiagramLayout layout) {
    if (step.diagram() instanceof Content.Stepwise
        && step.events().contains(step.shown())
        && run.lane(step.shown()) >= 0) {

      require(
          layout.drawing().marks(Mark.Words.class).stream()
              .anyMatch(label -> TextAudit.isTime(label.text(), run.time(step.shown()))),
          "current time missing",
          step);
    }
  }
}
