package paxoslab.visualizer.view.debugger;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.Function;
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
import paxoslab.debug.Position;
import paxoslab.visualizer.view.widgets.GrowingRow;
import paxoslab.visualizer.view.widgets.KeyPresses;
import paxoslab.visualizer.view.widgets.Styles;

/**
 * The base class of the debugger's lists. A subclass describes its content as {@link Row}s. This
 * class draws them, runs their actions on clicks and keys, and scrolls to them. A tree is a flat
 * list of indented rows, which the subclass rebuilds when a row is expanded. A row whose text is
 * cut off shows all of it in a tooltip.
 */
class RowList extends ListView<Row> implements KeyPresses.KeyClaimer {
  /** The value of {@link #notesColumn} that aligns the notes with the right edge. */
  static final double RIGHT_ALIGNED = 1;

  private static final double INDENT_PER_LEVEL = 14;
  private static final double SCROLL_BAR_WIDTH = 12;

  /** The pixels that stay visible above a row that the list scrolls to. */
  private static final double TOP_MARGIN = 42;

  /**
   * The fraction of the width at which a row's notes (its right column) begin, if they fit there.
   */
  private final double notesColumn;

  /** Shows the position that a clicked row leads to. */
  final Consumer<Position> goTo;

  RowList(String id, String accessibleName, double notesColumn, Consumer<Position> goTo) {
    this.goTo = goTo;
    this.notesColumn = notesColumn;
    setId(id);
    setAccessibleText(accessibleName);
    getStyleClass().add("rows");
    getSelectionModel().setSelectionMode(SelectionMode.MULTIPLE);
    setCellFactory(_ -> new RowCell());
    widthProperty().addListener((_, _, _) -> refresh());
    addEventFilter(KeyEvent.KEY_PRESSED, this::onKey);
  }

  /**
   * Claims Right and Left if any row can be expanded. Otherwise the window uses them to step
   * through the run.
   */
  @Override
  public boolean claims(KeyEvent key) {
    boolean sideways = key.getCode() == KeyCode.RIGHT || key.getCode() == KeyCode.LEFT;
    return sideways && getItems().stream().anyMatch(row -> row.toggle() != null);
  }

  /** Enter runs the focused row's action. Shift+Enter, Right and Left expand or collapse it. */
  private void onKey(KeyEvent key) {
    int index = getFocusModel().getFocusedIndex();
    Row row = getFocusModel().getFocusedItem();
    Runnable action = row == null ? null : actionForKey(row, key);
    if (claims(key)) {
      key.consume();
    }
    if (action != null) {
      key.consume();
      action.run();
      getSelectionModel().clearAndSelect(Math.min(index, getItems().size() - 1));
    }
  }

  private static @Nullable Runnable actionForKey(Row row, KeyEvent key) {
    return switch (key.getCode()) {
      case ENTER -> key.isShiftDown() ? row.toggle() : row.action();
      case RIGHT -> row.hasStyle("open") ? null : row.toggle();
      case LEFT -> row.hasStyle("open") ? row.toggle() : null;
      default -> null;
    };
  }

  /**
   * Replaces the rows, and keeps the scroll position. The selected row stays selected if its text
   * is unchanged, so that the user can copy it.
   */
  final void show(List<Row> rows) {
    int index = getSelectionModel().getSelectedIndex();
    String selectedText = String.valueOf(getSelectionModel().getSelectedItem());
    getSelectionModel().clearSelection();
    getItems().setAll(rows);
    if (index >= 0 && index < rows.size() && rows.get(index).toString().equals(selectedText)) {
      getSelectionModel().select(index);
    }
  }

  /** Tries the style classes in order, and returns the index of the first row that has one. */
  final OptionalInt firstRowWithStyle(String... styles) {
    for (String style : styles) {
      for (int i = 0; i < getItems().size(); i++) {
        if (getItems().get(i).hasStyle(style)) {
          return OptionalInt.of(i);
        }
      }
    }
    return OptionalInt.empty();
  }

  /** Scrolls a row to near the top. */
  final void scrollNearTop(int row) {
    scrollToOffset(row, TOP_MARGIN);
  }

  /** Scrolls a row to the middle, so that the rows that led to it are visible. */
  final void scrollToMiddle(int row) {
    scrollToOffset(row, Math.max(TOP_MARGIN, getHeight() / 2));
  }

  /** Scrolls so that a row begins the given number of pixels below the top edge. */
  private void scrollToOffset(int row, double pixels) {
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

  /** Like {@link #scrollNearTop}, but only if the row is out of sight or at an edge. */
  final void scrollIntoView(int row) {
    boolean visible =
        lookup(".virtual-flow") instanceof VirtualFlow<?> flow
            && flow.getFirstVisibleCell() != null
            && flow.getLastVisibleCell() != null
            && flow.getFirstVisibleCell().getIndex() <= Math.max(0, row - 1)
            && row < flow.getLastVisibleCell().getIndex();
    if (!visible) {
      scrollNearTop(row);
    }
  }

  /** Draws a row: an arrow if it can be expanded, its head, and then its body and notes. */
  private final class RowCell extends ListCell<Row> {
    private final Label arrow = Styles.label("", "arrow-sign");
    private final Label head = Styles.label("", "head");
    private final SpanFlow spans = Styles.growing(new SpanFlow(notesColumn));
    private final HBox box = new GrowingRow(arrow, head, spans);
    private final List<String> baseStyles = List.copyOf(getStyleClass());

    RowCell() {
      setPrefWidth(0);
      setOnMouseClicked(e -> onClick(e, Row::action));
      arrow.setOnMouseClicked(e -> onClick(e, Row::toggle));
      setOnMouseEntered(_ -> setTooltip(spans.isCutOff() ? fullTextTooltip() : null));
    }

    private Tooltip fullTextTooltip() {
      Tooltip tooltip = new Tooltip();
      tooltip.textProperty().bind(accessibleTextProperty());
      tooltip.setWrapText(true);
      tooltip.setMaxWidth(720);
      tooltip.setShowDuration(Duration.INDEFINITE);
      return tooltip;
    }

    /** A click with Shift or Ctrl only selects. */
    private void onClick(MouseEvent mouse, Function<Row, @Nullable Runnable> actionOfRow) {
      Runnable action = getItem() == null ? null : actionOfRow.apply(getItem());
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
      if (empty || row == null) {
        setStyleClasses(baseStyles);
        setGraphic(null);
        return;
      }
      List<String> styles = new ArrayList<>(baseStyles);
      styles.addAll(List.of(row.style().split(" ")));
      setStyleClasses(styles);
      setCursor(row.action() == null ? null : Cursor.HAND);
      String arrowSymbol = row.hasStyle("open") ? "▾" : "▸";
      arrow.setText(row.toggle() == null ? "" : arrowSymbol);
      head.setText(row.head());
      Styles.setShown(head, !row.head().isEmpty());
      spans.show(row);
      box.setPadding(new Insets(0, 4, 0, INDENT_PER_LEVEL * row.depth()));
      box.setPrefWidth(Math.max(0, RowList.this.getWidth() - SCROLL_BAR_WIDTH));
      setAccessibleText(row.toString());
      setGraphic(box);
    }

    /** Skips an unchanged list, because setting it would make JavaFX restyle the cell. */
    private void setStyleClasses(List<String> styles) {
      if (!styles.equals(getStyleClass())) {
        getStyleClass().setAll(styles);
      }
    }

    @Override
    protected double computePrefHeight(double width) {
      return getGraphic() == null
          ? super.computePrefHeight(width)
          : box.prefHeight(box.getPrefWidth());
    }
  }
}
