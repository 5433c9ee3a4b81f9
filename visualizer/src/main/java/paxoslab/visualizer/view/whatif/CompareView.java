package paxoslab.visualizer.view.whatif;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javafx.scene.Node;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.Finding;
import paxoslab.visualizer.branch.RunSummary;
import paxoslab.visualizer.branch.WhatIfChange;
import paxoslab.visualizer.branch.WhatIfDiagram;
import paxoslab.visualizer.branch.WhatIfOutcome;
import paxoslab.visualizer.cluster.WhatIfRing;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.layout.Axis;
import paxoslab.visualizer.drawing.layout.BallotAxis;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.layout.WhatIfLayout;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.FirstDifference;
import paxoslab.visualizer.playback.narration.Slide;
import paxoslab.visualizer.view.run.BoxPane;
import paxoslab.visualizer.view.run.HeadlinePane;
import paxoslab.visualizer.view.run.LanesView;
import paxoslab.visualizer.view.run.OpenRun;
import paxoslab.visualizer.view.widgets.CanvasPainter;
import paxoslab.visualizer.view.widgets.CanvasView;
import paxoslab.visualizer.view.widgets.Styles;

/**
 * Lays out the what-if screen, on which the user decides what happens to messages. It has a
 * headline with the options, a diagram, a row of boxes and a toolbar. {@link QuestionScreen} and
 * {@link OutcomeScreen} supply the content.
 *
 * <p>The open run may have a <i>baseline</i> to be compared with: the run without the user's last
 * choice or, if its peers ignore a rule of Paxos, a correct cluster that gets the same messages.
 * Normally only the lower of two diagrams is visible. When two clusters are compared, the baseline
 * appears in the upper one, and each diagram has a summary on its left.
 */
final class CompareView extends BorderPane {
  private static final int MIN_SUMMARY_FONT_SIZE = 11;

  /** How much the summaries' font may grow for each pixel of the screen's width. */
  private static final double MAX_FONT_GROWTH_PER_PIXEL = 1 / 120.0;

  private static final double SUMMARY_WIDTH_FRACTION = 0.3;
  private static final int NO_MARKED_MESSAGE = -1;

  final HeadlinePane headline = new HeadlinePane();
  private final RunSummaryView upperSummary = new RunSummaryView();
  private final RunSummaryView lowerSummary = new RunSummaryView();
  private final VBox summaries = new VBox(upperSummary, lowerSummary);
  final LanesView upperDiagram = new LanesView();
  final LanesView lowerDiagram = new LanesView();

  /** The row below the diagram, with captions of numbered events or the cards of ballots. */
  final BoxPane bottomBoxes = Styles.styled(new BoxPane(), "steps");

  private final CanvasView ring =
      Styles.styled(new CanvasView("The servers and their messages"), "what-if-ring");

  private final VBox diagrams = new VBox(upperDiagram, lowerDiagram, ring, bottomBoxes);

  /**
   * True if the ring replaces the lower diagram, because the what-if continues a slide with one.
   */
  boolean drawsRing;

  /** True if the headline reports a violation. */
  private boolean showsViolation;

  Texts texts = new Texts("", "");

  private OpenRun run = OpenRun.NONE;

  /** Null unless there is a baseline that differs from the open run. */
  private @Nullable OpenRun baselineRun;

  /** The index of the first event at which the open run and its baseline differ. */
  private int divergenceIndex;

  /** The headline, and a summary of each run. The upper run is hidden if it has no summary. */
  record Texts(String heading, String detail, RunSummary upper, RunSummary lower) {
    Texts(String heading, String detail) {
      this(heading, detail, RunSummary.NONE, RunSummary.NONE);
    }

    boolean hasSummaries() {
      return !lower.equals(RunSummary.NONE);
    }
  }

  /** Creates an empty screen, with the tools at the bottom. */
  CompareView(Node tools) {
    getStyleClass().add("compare");
    setTop(headline);
    setLeft(summaries);
    setCenter(diagrams);
    setBottom(tools);
    bottomBoxes.styleProperty().bind(headline.styleProperty());
    summaries.prefWidthProperty().bind(widthProperty().multiply(SUMMARY_WIDTH_FRACTION));
    for (Region half : List.of(upperSummary, lowerSummary, upperDiagram, lowerDiagram, ring)) {
      half.setMinSize(0, 0);
      half.setPrefHeight(0);
      VBox.setVgrow(half, Priority.ALWAYS);
    }
    // Both diagrams always have the same zoom.
    lowerDiagram.setZoomListener(upperDiagram::zoomTo);
    upperDiagram.setZoomListener(lowerDiagram::zoomTo);
    diagrams.layoutBoundsProperty().addListener((_, _, _) -> fitSummaryFont());
  }

  @Override
  public void requestFocus() {
    (drawsRing ? ring : lowerDiagram).requestFocus();
  }

  /** Gives the summaries the largest font that fits. */
  private void fitSummaryFont() {
    if (!summaries.isVisible()) {
      return;
    }
    double availableHeight = diagrams.getHeight() / (upperSummary.isVisible() ? 2 : 1);
    double availableWidth = SUMMARY_WIDTH_FRACTION * getWidth();
    int maxSize = MIN_SUMMARY_FONT_SIZE + (int) (getWidth() * MAX_FONT_GROWTH_PER_PIXEL);
    for (int size = maxSize; size >= MIN_SUMMARY_FONT_SIZE; size--) {
      summaries.setStyle("-fx-font-size: " + size + "px;");
      summaries.applyCss();
      double neededHeight =
          Math.max(upperSummary.heightFor(availableWidth), lowerSummary.heightFor(availableWidth));
      if (neededHeight <= availableHeight) {
        break;
      }
    }
  }

  /** Returns the baseline, or the open run if there is no different one. */
  OpenRun baseline() {
    return baselineRun == null ? run : baselineRun;
  }

  /** Sets the runs that the drawing methods use. */
  void setRuns(OpenRun open, @Nullable OpenRun baseline) {
    run = open;
    FirstDifference difference =
        FirstDifference.of((baseline == null ? open : baseline).timeline(), open.timeline());
    divergenceIndex = difference.index();
    baselineRun = difference.runsAreEqual() ? null : baseline;
  }

  /** Shows the headline and summaries, with boxes for the choices or the proof steps. */
  void showTexts(Texts newTexts, @Nullable Finding violation, List<Node> boxes) {
    texts = newTexts;
    this.showsViolation = violation != null;
    headline.showText(
        new Slide(
            newTexts.heading(),
            Slide.Kind.STATEMENT,
            violation,
            /* boxes= */ List.of(),
            /* correctChoice= */ 0),
        newTexts.detail());
    headline.boxes.show(boxes);
    bottomBoxes.show(List.of());
    Styles.setStyleClass(this, "result", false);
    upperSummary.show(newTexts.upper());
    lowerSummary.show(newTexts.lower());
    Styles.setShown(summaries, newTexts.hasSummaries());
    Styles.setShown(upperSummary, baselineRun != null && !newTexts.upper().equals(RunSummary.NONE));
    Styles.setStyleClass(diagrams, "two", summaries.isVisible());
    Styles.setShown(upperDiagram, upperSummary.isVisible());
    Styles.setShown(lowerDiagram, !drawsRing);
    Styles.setShown(ring, drawsRing);
    fitSummaryFont();
  }

  /**
   * Draws the open run alone, up to the playhead.
   *
   * @param sendIndex the send index of the message whose fate is or was chosen
   * @param choice says whether that fate is still being asked, and whether the run is manual
   */
  void draw(int sendIndex, WhatIfLayout.Choice choice) {
    if (drawsRing) {
      show(
          WhatIfRing.question(
              run.timeline(), run.index(), choice.asks() ? sendIndex : NO_MARKED_MESSAGE));
      return;
    }
    WhatIfDiagram diagram =
        WhatIfDiagram.upTo(run.timeline(), run.index(), sendIndex, choice, showsViolation);
    lowerDiagram.showUpTo(run, diagram.last(), diagram.content());
  }

  private void show(WhatIfRing picture) {
    ring.setPainter(frame -> picture.draw(frame, CanvasPainter.measure()));
  }

  /** The legend of the lanes. The ring labels its messages itself. */
  Drawing legend(DrawingOptions frame) {
    return drawsRing
        ? new Drawing(frame.width(), frame.height(), frame.theme().ground(), List.of())
        : lowerDiagram.legend(frame);
  }

  /** Draws two clusters that get the same messages, each with its captioned steps. */
  void drawClusters(WhatIfLayout.Choice choice) {
    Axis lowerAxis = axis(run.timeline(), texts.lower(), texts.upper());
    Axis upperAxis = axis(baseline().timeline(), texts.upper(), texts.lower());
    double length = Math.max(lowerAxis.length(), upperAxis.length());
    drawCluster(lowerDiagram, run, texts.lower(), lowerAxis.withLength(length), choice);
    drawCluster(upperDiagram, baseline(), texts.upper(), upperAxis.withLength(length), choice);
  }

  private void drawCluster(
      LanesView diagramView,
      OpenRun clusterRun,
      RunSummary summary,
      Axis axis,
      WhatIfLayout.Choice choice) {
    WhatIfLayout.Steps captionedSteps =
        new WhatIfLayout.Steps(summary.buggyEvents(), /* labels= */ Map.of());

    diagramView.showUpTo(
        clusterRun,
        clusterRun.timeline().size() - 1,
        new Content.WhatIf(
            WhatIfDiagram.manualRunEvents(clusterRun.timeline()),
            summary.events(),
            new WhatIfLayout(
                axis,
                /* middle= */ 0,
                NO_MARKED_MESSAGE,
                choice,
                WhatIfDiagram.divergentStepStart(run.timeline(), divergenceIndex),
                captionedSteps)));
  }

  /** Draws the run that a what-if choice leads to, or the run without it, with its steps. */
  void drawOutcome(WhatIfChange change, WhatIfOutcome outcome, boolean withoutChoice) {
    WhatIfDiagram diagram =
        WhatIfDiagram.outcome(
            baseline().timeline(), run.timeline(), change, outcome, withoutChoice);
    OpenRun shown = withoutChoice ? baseline() : run;
    if (drawsRing) {
      List<Integer> numbered = outcome.summary(withoutChoice).events();
      show(
          WhatIfRing.outcome(
              shown.timeline(), diagram.last(), change.sendIn(shown.timeline()), numbered));
    } else {
      lowerDiagram.showUpTo(shown, diagram.last(), diagram.content());
    }
    bottomBoxes.show(BoxPane.forSummary(outcome.summary(withoutChoice)));
    Styles.setStyleClass(this, "result", true);
  }

  /**
   * Computes a cluster's horizontal axis, with room for its numbered events. Before the divergence,
   * it also leaves room for those of the other cluster, so that both diagrams line up.
   */
  private Axis axis(Timeline timeline, RunSummary summary, RunSummary otherSummary) {
    Set<Integer> marked = new HashSet<>(summary.events());
    otherSummary.events().stream().filter(index -> index < divergenceIndex).forEach(marked::add);
    return BallotAxis.of(WhatIfDiagram.manualRunEvents(timeline), marked, List.of(), timeline);
  }
}
