package paxoslab.visualizer.view.whatif;

import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import paxoslab.visualizer.branch.RunSummary;
import paxoslab.visualizer.playback.narration.ProofPoint;
import paxoslab.visualizer.view.run.Boxes;
import paxoslab.visualizer.view.widgets.Styles;

/** Shows one compared run's steps and verdict beside its diagram. */
final class RunSummaryView extends VBox {
  /** The height that the text needs at the given width. */
  double needs(double width) {
    return computePrefHeight(width);
  }

  void tell(RunSummary tale) {
    getStyleClass().setAll("tale", "above", tale.broken() ? "wrong" : "kept");
    Label given = Styles.text(tale.given(), "second");
    Styles.shown(given, !tale.given().isEmpty());
    getChildren().setAll(Styles.text(tale.title(), "heading"));
    if (!tale.verdict().isEmpty()) {
      getChildren().add(Boxes.verdict(tale, tale.verdict()));
    }
    for (ProofPoint step : tale.steps()) {
      HBox line = Styles.step("" + step.number(), step.words());
      Styles.toggle(line, "proves", tale.wrong().contains(step.index()));
      getChildren().add(line);
    }
    getChildren().add(given);
  }
}
