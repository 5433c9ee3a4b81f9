package paxoslab.visualizer.view.start;

import java.util.Collections;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.VBox;
import paxoslab.visualizer.view.widgets.Styles;

/** A grid of cards. The fewer there are, the more room each gets. */
final class Cards extends GridPane {
  /** Up to this many cards get a row each. */
  static final int FEW = 2;

  /** A narrower page has room for two cards in a row, and not for three. */
  private static final double NARROW = 800;

  Cards(List<? extends Node> cards) {
    getStyleClass().add("cards");
    getChildren().setAll(cards);
    arrange(NARROW);
    widthProperty().addListener((o, was, is) -> arrange(getWidth()));
  }

  /** A section of the start page, with a title, a description and content. */
  static VBox page(String title, String words, Node... content) {
    VBox page = new VBox(new VBox(Styles.label(title, "title"), Styles.text(words, "second")));
    page.getChildren().addAll(content);
    return Styles.styled(page, "page");
  }

  /** Four cards make a square. */
  private void arrange(double width) {
    int count = getChildren().size();
    int columns = 3;
    if (count <= FEW) {
      columns = 1;
    } else if (count == 4 || width < NARROW) {
      columns = 2;
    }
    ColumnConstraints share = new ColumnConstraints();
    share.setPercentWidth(100.0 / columns);
    getColumnConstraints().setAll(Collections.nCopies(columns, share));
    for (int i = 0; i < count; i++) {
      setConstraints(getChildren().get(i), i % columns, i / columns);
    }
  }
}
