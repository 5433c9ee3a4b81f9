package paxoslab.visualizer.view.debugger;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.geometry.Insets;
import javafx.scene.Cursor;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.SelectionMode;
import javafx.scene.control.Tooltip;
import javafx.scene.control.skin.VirtualFlow;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.HBox;
import javafx.util.Duration;
import org.jspecify.annotations.Nullable;
import paxoslab.visualizer.view.widgets.KeyEvents;
import paxoslab.visualizer.view.widgets.Styles;

/** Shows rows. One that is cut off shows its full text under the mouse. */
class RowList extends ListView<Row> implements KeyEvents.Taker {
  private static final double INDENT = 14;
  private static final double SCROLL_BAR = 12;

  /** Pixels that stay visible above the row that the list scrolls to; rows may be much taller. */
  private static final double ABOVE = 42;

  /** The share of the width at which the notes begin if they have room; 1 aligns them right. */
  private final double notesColumn;

  RowList(String id, String name, double notesColumn) {
    this.notesColumn = notesColumn;
    setId(id);
    setAccessibleText(name);
    getStyleClass().add("rows");
    getSelectionModel().setSelectionMode(SelectionMode.MULTIPLE);
    setCellFactory(view -> new RowCell());
    widthProperty().addListener((o, was, is) -> refresh());
    addEventFilter(KeyEvent.KEY_PRESSED, this::activate);
  }

  /** In a tree, Right and Left open and close a row. */
  @Override
  public boolean takes(KeyEvent key) {
    boolean sideways = key.getCode() == KeyCode.RIGHT || key.getCode() == KeyCode.LEFT;
    return sideways && getItems().stream().anyMatch(row -> row.toggle() != null);
  }

  /** Enter does what a click on a row does, and Shift+Enter what one on its arrow does. */
  private void activate(KeyEvent key) {
    int index = getFocusModel().getFocusedIndex();
    Row row = getFocusModel().getFocusedItem();
    Runnable action = row == null ? null : action(row, key);
    if (takes(key)) {
      key.consume();
    }
    if (action != null) {
      key.consume();
      action.run();
      getSelectionModel().clearAndSelect(Math.min(index, getItems().size() - 1));
    }
  }

  private static @Nullable Runnable action(Row row, KeyEvent key) {
    return switch (key.getCode()) {
      case ENTER -> key.isShiftDown() ? row.toggle() : row.action();
      case RIGHT -> row.is("open") ? null : row.toggle();
      case LEFT -> row.is("open") ? row.toggle() : null;
      default -> null;
    };
  }

  /**
   * Replaces the rows, and keeps the scroll position. A clicked row stays selected, for copying.
   */
  final void show(List<Row> rows) {
    int index = getSelectionModel().getSelectedIndex();
    String selected = String.valueOf(getSelectionModel().getSelectedItem());
    getSelectionModel().clearSelection();
    getItems().setAll(rows);
    if (index >= 0 && index < rows.size() && rows.get(index).toString().equals(selected)) {
      getSelectionModel().select(index);
    }
  }

  /** The first row with the first of these styles that any row has. */
  final OptionalInt first(String... styles) {
    return Stream.of(styles)
        .flatMapToInt(
            style ->
                IntStream.range(0, getItems().size())
                    .filter(i -> getItems().get(i).is(style))
                    .limit(1))
        .findFirst();
  }

  /** Scrolls a row to near the top. */
  final void raise(int row) {
    scrollBelow(row, ABOVE);
  }

  /** Scrolls a row to the middle, so that the rows that led to it are visible. */
  final void centre(int row) {
    scrollBelow(row, Math.max(ABOVE, getHeight() / 2));
  }

  private void scrollBelow(int row, double pixels) {
    // The list only estimates the heights of rows that it hasn't shown, so it takes two attempts.
    for (int attempt = 0; attempt < 2; attempt++) {
      scrollTo(row);
      layout();
    }
    if (lookup(".virtual-flow") instanceof VirtualFlow<?> flow
        && flow.getVisibleCell(row) != null) {
      flow.scrollPixels(Math.min(0, flow.getVisibleCell(row).getLayoutY() - pixels));
    }
  }

  /** Like {@link #raise}, but only if the row is hidden. */
  final void reveal(int row) {
    boolean visible =
        lookup(".virtual-flow") instanceof VirtualFlow<?> flow
            && flow.getFirstVisibleCell() != null
            && flow.getLastVisibleCell() != null
            && flow.getFirstVisibleCell().getIndex() <= Math.max(0, row - 1)
            && row < flow.getLastVisibleCell().getIndex();
    if (!visible) {
      raise(row);
    }
  }

  private final class RowCell extends ListCell<Row> {
    private final Label arrow = Styles.label("", "arrow-sign");
    private final Label head = Styles.label("", "head");
    private final SpanFlow spans = Styles.growing(new SpanFlow(notesColumn));
    private final HBox box = new HBox(arrow, head, spans);
    private final List<String> plain = List.copyOf(getStyleClass());

    RowCell() {

      setPrefWidth(0);
      setOnMouseClicked(e -> click(e, Row::action));
      arrow.setOnMouseClicked(e -> click(e, Row::toggle));
      setOnMouseEntered(e -> setTooltip(spans.isCutOff() ? fullText() : null));
    }

    private Tooltip fullText() {
      Tooltip full = new Tooltip();
      full.textProperty().bind(accessibleTextProperty());
      full.setWrapText(true);
      full.setMaxWidth(720);
      full.setShowDuration(Duration.INDEFINITE);
      return full;
    }

    /** A click with Shift or Ctrl only selects. */
    private void click(MouseEvent mouse, Function<Row, @Nullable Runnable> what) {
      Runnable action = getItem() == null ? null : what.apply(getItem());
      if (action != null
          && mouse.getButton() == MouseButton.PRIMARY
          && !mouse.isShiftDown()
          && !mouse.isControlDown()
          && !mouse.isMetaDown()) {
        mouse.consume();
        action.run();
      }
    }

    @Override
    protected void updateItem(@Nullable Row row, boolean empty) {
      super.updateItem(row, empty);
      List<String> styles = new ArrayList<>(plain);
      if (empty || row == null) {
        if (!styles.equals(getStyleClass())) {
          getStyleClass().setAll(styles);
        }
        setGraphic(null);
        return;
      }
      styles.addAll(List.of(row.style().split(" ")));
      if (!styles.equals(getStyleClass())) {
        getStyleClass().setAll(styles);
      }
      setCursor(row.action() == null ? null : Cursor.HAND);
      String sign = row.is("open") ? "▾" : "▸";
      arrow.setText(row.toggle() == null ? "" : sign);
      head.setText(row.head());
      Styles.shown(head, !row.head().isEmpty());
      spans.show(row);
      box.setPadding(new Insets(0, 4, 0, INDENT * row.depth()));
      box.setPrefWidth(Math.max(0, RowList.this.getWidth() - SCROLL_BAR));
      setAccessibleText(row.toString());
      setGraphic(box);
    }

    @Override
    protected double computePrefHeight(double width) {
      return getGraphic() == null
          ? super.computePrefHeight(width)
          : box.prefHeight(box.getPrefWidth());
    }
  }
}
