package paxoslab.visualizer.view;

import javafx.scene.control.Label;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import paxoslab.visualizer.branch.Tale;

/** A run's picture; and where it is one of two, beside it how it goes and how it ends. */
final class ToldRun extends BorderPane {
  /** The words take this share of the width. */
  private static final double WORDS = 0.28;

  final LanesView lanes = new LanesView();
  private final VBox words = new VBox();

  ToldRun() {
    setCenter(lanes);
    setLeft(words);
    words.prefWidthProperty().bind(widthProperty().multiply(WORDS));
    words.setMinSize(0, 0);
    setMinHeight(0);
    setPrefHeight(0);
    VBox.setVgrow(this, Priority.ALWAYS);
  }

  /** The height of its words, if it has so much width. */
  double needs(double width) {
    return words.prefHeight(WORDS * width);
  }

  void tell(Tale tale) {
    Styles.shown(words, !tale.equals(Tale.NONE));
    getStyleClass().setAll(words.isVisible() ? "above" : "alone");
    words.getStyleClass().setAll("tale", tale.broken() ? "wrong" : "kept");
    Label given = Styles.text(tale.given(), "second");
    Styles.shown(given, !tale.given().isEmpty());
    words.getChildren().setAll(new VBox(Styles.text(tale.title(), "heading"), given));
    if (!tale.verdict().isEmpty()) {
      Label verdict = Styles.text(tale.verdict(), "verdict");
      verdict.setGraphic((tale.broken() ? Icon.WRONG : Icon.RIGHT).node());
      words.getChildren().add(verdict);
    }
    tale.steps().forEach(step -> words.getChildren().add(Styles.step(step.number(), step.words())));
  }
}
