package paxoslab.visualizer.view;

import javafx.scene.Node;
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

  void tell(Tale tale) {
    getStyleClass().setAll("tale", "above", tale.broken() ? "wrong" : "kept");
    Label given = Styles.text(tale.given(), "second");
    Styles.shown(given, !tale.given().isEmpty());
    getChildren().setAll(Styles.text(tale.title(), "heading"));
    String end = tale.verdict();
    int last = tale.outcome();
    int shared = Math.max(0, tale.shared());
    if (shared > 0) {
      HBox line = Styles.step("", "Same as above");
      line.getChildren().remove(0);
      for (ProofPoint step : tale.steps().subList(0, shared)) {
        Node disc = Styles.disc("" + step.number());
        Styles.toggle(disc, "proves", tale.wrong().contains(step.index()));
        line.getChildren().add(step.number() - 1, disc);
      }
      getChildren().add(line);
    }
    for (ProofPoint step : tale.steps().subList(shared, tale.steps().size())) {
      boolean outcome = step.index() == last;
      String words = outcome && tale.broken() ? end : step.words();
      HBox line = Styles.step(tale.signs().getOrDefault(step.index(), ""), words);
      Styles.toggle(line, "proves", tale.wrong().contains(step.index()));
      Styles.toggle(line, "outcome", outcome);
      getChildren().add(line);
    }
    if (!end.isEmpty() && last < 0) {
      // Above red steps, that no rule breaks would seem to speak of them.
      boolean hidden = end.equals(Tale.HIDDEN);
      Label verdict = Styles.text(end, "verdict");
      verdict.setGraphic(hidden ? null : (tale.broken() ? Icon.WRONG : Icon.RIGHT).node());
      getChildren().add(hidden ? getChildren().size() : 1, verdict);
    }
    getChildren().add(given);
  }
}
