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
import paxoslab.visualizer.branch.Change;
import paxoslab.visualizer.branch.RunSummary;
import paxoslab.visualizer.branch.WhatIfDiagram;
import paxoslab.visualizer.branch.WhatIfOutcome;
import paxoslab.visualizer.drawing.layout.Axis;
import paxoslab.visualizer.drawing.layout.Columns;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.layout.WhatIfLayout;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.FirstDifference;
import paxoslab.visualizer.playback.narration.Slide;
import paxoslab.visualizer.view.run.Boxes;
import paxoslab.visualizer.view.run.HeadlinePane;
import paxoslab.visualizer.view.run.LanesView;
import paxoslab.visualizer.view.run.RunScreen;
import paxoslab.visualizer.view.widgets.Styles;

/** The screen for a what-if or manual run, or for two clusters, one above the other. */
final class CompareView extends BorderPane {
  /**
   * The font size beside the diagrams: its minimum, and its maximum increase per pixel of width.
   */
  private static final int SMALLEST = 11;

  private static final double LARGER = 1 / 120.0;

  /** The summaries take this fraction of the width. */
  private static final double WORDS = 0.3;

  final HeadlinePane headline = new HeadlinePane();
  private final RunSummaryView above = new RunSummaryView();
  private final RunSummaryView below = new RunSummaryView();
  private final VBox summaries = new VBox(above, below);
  final LanesView upper = new LanesView();
  final LanesView lower = new LanesView();
  final Boxes steps = Styles.styled(new Boxes(), "steps");
  private final VBox runs = new VBox(upper, lower, steps);

  /** True if the headline reports a violation. */
  private boolean showsViolation;

  Texts texts = new Texts("", "");

  /** The run that is open, and the one above it; null unless the two differ. */
  private RunScreen run = RunScreen.NONE;

  private @Nullable RunScreen other;

  /** The index of the first event at which they differ. */
  private int divergence;

  /** The headline, and a summary of each run. The upper run is hidden if it has no summary. */
  record Texts(String heading, String detail, RunSummary upper, RunSummary lower) {
    Texts(String heading, String detail) {
      this(heading, detail, RunSummary.NONE, RunSummary.NONE);
    }
  }

  /** Creates an empty screen, with the tools at the bottom. */
  CompareView(Node tools) {
    getStyleClass().add("compare");
    setTop(headline);
    setLeft(summaries);
    setCenter(runs);
    setBottom(tools);
    steps.styleProperty().bind(headline.styleProperty());
    summaries.prefWidthProperty().bind(widthProperty().multiply(WORDS));
    for (Region half : List.of(above, below, upper, lower)) {
      half.setMinSize(0, 0);
      half.setPrefHeight(0);
      VBox.setVgrow(half, Priority.ALWAYS);
    }
    lower.whenZoomed(upper::zoomTo);
    upper.whenZoomed(lower::zoomTo);
    runs.layoutBoundsProperty().addListener((o, was, is) -> fit());
  }

  @Override
  public void requestFocus() {
    lower.requestFocus();
  }

  /** Gives the summaries the largest font that fits. */
  private void fit() {
    if (!summaries.isVisible()) {
      return;
    }
    double high = runs.getHeight() / (above.isVisible() ? 2 : 1);
    double wide = WORDS * getWidth();
    int size = SMALLEST + (int) (getWidth() * LARGER);
    do {
      summaries.setStyle("-fx-font-size: " + size + "px;");
      summaries.applyCss();
    } while (--size >= SMALLEST && Math.max(above.heightFor(wide), below.heightFor(wide)) > high);
  }

  /** The run above the open one, or the open run itself if they are the same. */
  RunScreen compared() {
    return other == null ? run : other;
  }

  /** Shows the run that is open, and above it the run to compare it with, if that differs. */
  void show(RunScreen open, @Nullable RunScreen compared) {
    run = open;
    FirstDifference difference =
        FirstDifference.of((compared == null ? open : compared).timeline(), open.timeline());
    divergence = difference.index();
    other = difference.same() ? null : compared;
  }

  /** Shows the headline and summaries, with boxes for the choices or the proof steps. */
  void showTexts(Texts words, @Nullable Finding broken, List<Node> boxes) {
    texts = words;
    this.showsViolation = broken != null;
    headline.say(
        new Slide(words.heading(), Slide.Kind.STATEMENT, broken, List.of(), 0), words.detail());
    headline.boxes.show(boxes);
    steps.show(List.of());
    Styles.toggle(this, "result", false);
    above.show(words.upper());
    below.show(words.lower());
    Styles.shown(summaries, !words.lower().equals(RunSummary.NONE));
    Styles.shown(above, other != null && !words.upper().equals(RunSummary.NONE));
    Styles.toggle(runs, "two", summaries.isVisible());
    Styles.shown(upper, above.isVisible());
    fit();
  }

  /**
   * Draws the open run alone, up to the playhead.
   *
   * @param message the send index of the message whose fate is or was chosen
   */
  void draw(int message, WhatIfLayout.Choice choice) {
    int steps = getScene().getWidth() < LanesView.HAND ? 12 : 14;
    WhatIfDiagram diagram =
        WhatIfDiagram.upTo(run.timeline(), run.index(), message, choice, steps, showsViolation);
    lower.strip(run, diagram.last(), diagram.content());
  }

  /** Draws two clusters that get the same messages, each with its captioned steps. */
  void drawClusters(WhatIfLayout.Choice choice) {
    Axis own = axis(run.timeline(), texts.lower(), texts.upper(), choice);
    Axis its = axis(compared().timeline(), texts.upper(), texts.lower(), choice);
    double length = Math.max(own.length(), its.length());
    drawCluster(lower, run, texts.lower(), own.until(length), choice);
    drawCluster(upper, compared(), texts.upper(), its.until(length), choice);
  }

  private void drawCluster(
      LanesView in, RunScreen of, RunSummary summary, Axis axis, WhatIfLayout.Choice choice) {
    WhatIfLayout.Steps steps = new WhatIfLayout.Steps(summary.wrong(), Map.of(), Map.of());

    in.strip(
        of,
        of.timeline().size() - 1,
        new Content.WhatIf(
            WhatIfDiagram.manualRunEvents(of.timeline()),
            summary.events(),
            new WhatIfLayout(
                axis, 0, -1, choice, WhatIfDiagram.fork(run.timeline(), divergence), steps)));
  }

  /** Draws the run that a what-if choice leads to, or the run without it, with its steps. */
  void drawOutcome(Change change, WhatIfOutcome outcome, boolean before) {
    WhatIfDiagram diagram =
        WhatIfDiagram.outcome(compared().timeline(), run.timeline(), change, outcome, before);
    lower.strip(before ? compared() : run, diagram.last(), diagram.content());
    steps.show(Boxes.of(outcome.summary(before)));
    Styles.toggle(this, "result", true);
  }

  /**
   * A cluster's axis, with room for its own numbers and, before the divergence, for the other's.
   */
  private Axis axis(Timeline of, RunSummary summary, RunSummary other, WhatIfLayout.Choice choice) {
    Set<Integer> marked = new HashSet<>(summary.events());
    other.events().stream().filter(index -> index < divergence).forEach(marked::add);
    return new Columns(of, WhatIfDiagram.manualRunEvents(of), marked, choice).axis();
  }

  /** Zooms both runs, so that they keep the same columns. */
  void zoom(int by) {
    lower.zoom(by);
  }
}
