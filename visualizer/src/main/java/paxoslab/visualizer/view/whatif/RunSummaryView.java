package paxoslab.visualizer.view.whatif;

import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import paxoslab.visualizer.branch.RunSummary;
import paxoslab.visualizer.playback.narration.ProofPoint;
import paxoslab.visualizer.view.run.BoxPane;
import paxoslab.visualizer.view.widgets.Styles;

/** Shows one compared run's steps and verdict beside its diagram. */
final class RunSummaryView extends VBox {
  /** The height that the text needs at the given width. */
  double heightFor(double width) {
    return computePrefHeight(width);
  }

  void show(RunSummary summary) {
    getStyleClass().setAll("tale", "above", summary.hasViolation() ? "wrong" : "kept");
    getChildren().setAll(Styles.wrappingLabel(summary.title(), "heading"));
    if (!summary.verdict().isEmpty()) {
      getChildren().add(BoxPane.verdictLabel(summary, summary.verdict()));
    }
    for (ProofPoint.Numbered step : summary.steps()) {
      HBox line = Styles.numberedLine("" + step.number(), step.caption());
      Styles.setStyleClass(line, "proves", summary.buggyEvents().contains(step.index()));
      getChildren().add(line);
    }
  }
}
