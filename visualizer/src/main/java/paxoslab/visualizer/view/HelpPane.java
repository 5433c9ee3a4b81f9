package paxoslab.visualizer.view;

import java.util.List;
import java.util.Locale;
import javafx.scene.control.Label;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/** The keys in groups, over the diagram; hidden until somebody asks for them, and by a click. */
final class HelpPane extends StackPane {
  private static final double LARGEST = 15;

  /** So many lines a column has with its headings, and so high is one, in sizes of its font. */
  private static final double LINES = 19;

  private static final double LINE = 1.75;

  private final HBox columns = Styles.styled(new HBox(), "over", "keys");

  HelpPane() {
    List<String> groups = List.of(Keys.LIST.strip().split("\\n\\n"));
    VBox left = new VBox();
    VBox right = new VBox();
    for (int i = 0; i < groups.size(); i++) {
      (i < 2 ? left : right).getChildren().add(group(groups.get(i).lines().toList()));
    }
    columns.getChildren().addAll(left, right);
    columns.setMaxSize(USE_PREF_SIZE, USE_PREF_SIZE);
    getChildren().add(columns);
    setVisible(false);
    setOnMouseClicked(e -> setVisible(false));
    // All keys are to be seen, in a small window too.
    heightProperty().addListener((o, was, is) -> fit());
  }

  private static GridPane group(List<String> lines) {
    GridPane group = new GridPane();
    group.add(Styles.label(lines.get(0), "strong"), 0, 0, 2, 1);
    for (int i = 1; i < lines.size(); i++) {
      String[] parts = lines.get(i).split(" {3,}", 2);
      Label key = Styles.label(parts[0], "code");
      key.setMinWidth(USE_PREF_SIZE);
      group.addRow(i, key, Styles.label(parts[1], "second"));
    }
    return group;
  }

  private void fit() {
    double size = Math.max(9, Math.min(LARGEST, (getHeight() - 60) / LINES / LINE));
    columns.setStyle(String.format(Locale.ROOT, "-fx-font-size: %.1fpx;", size));
  }
}
