package paxoslab.visualizer.view;

import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import paxoslab.visualizer.branch.Tale;
import paxoslab.visualizer.playback.ProofPoint;

/** Beside the picture of one of two runs: how it goes, and how it ends. */
final class TaleView extends VBox {
  /** The height of its words, if it has so much width. */
  double needs(double width) {
    return computePrefHeight(width);
  }

  /** How a run ends, with a sign; a tick at a hidden mistake would say that the code is right. */
  static Label verdict(Tale tale, String words) {
    Label verdict = Styles.text(Styles.unbroken(words), "verdict");
    verdict.setGraphic((tale.broken() || tale.isHidden() ? Icon.WRONG : Icon.RIGHT).node());
    return verdict;
  }

  void tell(Tale tale) {
    getStyleClass().setAll("tale", "above", tale.broken() ? "wrong" : "kept");
    Label given = Styles.text(tale.given(), "second");
    Styles.shown(given, !tale.given().isEmpty());
    getChildren().setAll(Styles.text(tale.title(), "heading"));
    if (!tale.verdict().isEmpty()) {
      getChildren().add(verdict(tale, tale.verdict()));
    }
    for (ProofPoint step : tale.steps()) {
      HBox line = Styles.step("" + step.number(), step.words());
      Styles.toggle(line, "proves", tale.wrong().contains(step.index()));
      getChildren().add(line);
    }
    getChildren().add(given);
  }
}
