package paxoslab.visualizer.view;

import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import paxoslab.visualizer.branch.Tale;
import paxoslab.visualizer.playback.ProofPoint;

/** Beside the picture of one of two runs: how it goes, and how it ends. */
final class TaleView extends VBox {
  private final Label hint;

  /**
   * An empty one.
   *
   * @param key the key that shows its run where only one has room
   * @param show does that
   */
  TaleView(String key, Runnable show) {
    hint = Styles.text("Show this run (" + key + ")", "hint");
    setOnMouseClicked(e -> show.run());
  }

  /** The height of its words, if it has so much width. */
  double needs(double width) {
    return computePrefHeight(width);
  }

  void tell(Tale tale) {
    getStyleClass().setAll("tale", "above", tale.broken() ? "wrong" : "kept");
    Label given = Styles.text(tale.given(), "second");
    Styles.shown(given, !tale.given().isEmpty());
    getChildren().setAll(Styles.text(tale.title(), "heading"), given);
    if (!tale.verdict().isEmpty()) {
      Label verdict = Styles.text(tale.verdict(), "verdict");
      verdict.setGraphic((tale.broken() ? Icon.WRONG : Icon.RIGHT).node());
      getChildren().add(verdict);
    }
    for (ProofPoint step : tale.steps()) {
      boolean proves = tale.broken() && !tale.harmless().contains(step.index());
      Node line = Styles.step(step.number(), step.words());
      getChildren().add(proves ? Styles.styled(line, "proves") : line);
    }
    getChildren().add(hint);
  }

  /**
   * Says whose picture stands beside it.
   *
   * @param alone true if only one of the two runs has room
   * @param drawn true if its own run is drawn
   */
  void stand(boolean alone, boolean drawn) {
    Styles.shown(hint, !drawn);
    // Without its picture, the proof of a mistake only repeats the verdict.
    lookupAll(".step")
        .forEach(step -> Styles.shown(step, drawn || !getStyleClass().contains("wrong")));
    setPrefHeight(alone ? USE_COMPUTED_SIZE : 0);
    getStyleClass().removeAll("drawn", "aside");
    getStyleClass().addAll(alone ? List.of(drawn ? "drawn" : "aside") : List.of());
  }
}
