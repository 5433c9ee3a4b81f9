package paxoslab.visualizer.view.start;

import java.util.Collections;
import java.util.List;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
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

  /** Puts a control to the right of a {@linkplain #page page}'s title. */
  static void putBesideTitle(VBox page, Region control) {
    control.setMinWidth(USE_PREF_SIZE);
    HBox top = new HBox(16, page.getChildren().remove(0), Styles.space(), control);
    top.setAlignment(Pos.CENTER_LEFT);
    page.getChildren().add(0, top);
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
