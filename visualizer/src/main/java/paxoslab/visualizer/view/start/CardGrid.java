package paxoslab.visualizer.view.start;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.ChoiceBox;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import paxoslab.visualizer.view.widgets.Styles;

/**
 * A grid of the start page's cards, with helpers for building its pages. The fewer cards there are,
 * the more room each gets.
 */
final class CardGrid extends GridPane {
  /** Up to this many cards get a row each. */
  static final int MAX_FULL_WIDTH_CARDS = 2;

  private static final double MIN_WIDTH_FOR_THREE_COLUMNS = 800;

  CardGrid(List<? extends Node> cards) {
    getStyleClass().add("cards");
    getChildren().setAll(cards);
    arrange(MIN_WIDTH_FOR_THREE_COLUMNS);
    widthProperty().addListener((_, _, _) -> arrange(getWidth()));
  }

  /** A section of the start page, with a title, a description and content. */
  static VBox page(String title, String description, Node... content) {
    VBox page =
        new VBox(
            new VBox(Styles.label(title, "title"), Styles.wrappingLabel(description, "second")));
    page.getChildren().addAll(content);
    return Styles.styled(page, "page");
  }

  /** Puts a control to the right of a {@linkplain #page page}'s title. */
  static void putBesideTitle(VBox page, Region control) {
    control.setMinWidth(USE_PREF_SIZE);
    HBox top = new HBox(16, page.getChildren().remove(0), Styles.spacer(), control);
    top.setAlignment(Pos.CENTER_LEFT);
    page.getChildren().add(0, top);
  }

  /** Creates a drop-down list whose first option is selected. */
  static <T> ChoiceBox<T> choiceBox(String accessibleName, Collection<T> options) {
    ChoiceBox<T> choice = new ChoiceBox<>();
    choice.getItems().setAll(options);
    choice.getSelectionModel().select(0);
    choice.setAccessibleText(accessibleName);
    return choice;
  }

  /** Places the cards in up to three columns. Exactly four cards form a square. */
  private void arrange(double width) {
    int count = getChildren().size();
    int columns = 3;
    if (count <= MAX_FULL_WIDTH_CARDS) {
      columns = 1;
    } else if (count == 4 || width < MIN_WIDTH_FOR_THREE_COLUMNS) {
      columns = 2;
    }
    ColumnConstraints column = new ColumnConstraints();
    column.setPercentWidth(100.0 / columns);
    getColumnConstraints().setAll(Collections.nCopies(columns, column));
    for (int i = 0; i < count; i++) {
      setConstraints(getChildren().get(i), i % columns, i / columns);
    }
  }
}
