package paxoslab.visualizer.view.debugger;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.geometry.Insets;
import javafx.scene.Cursor;
import javafx.scene.Node;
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
import paxoslab.visualizer.view.debugger.Row.Span;
import paxoslab.visualizer.view.widgets.Styles;

/** Shows rows. One that is cut off shows its full text under the mouse. */
class RowList extends ListView<Row> {
  private static final double INDENT = 14;
  private static final double SCROLL_BAR = 12;

  /** Rows that stay visible above the one that the list scrolls to. */
  private static final int ABOVE = 2;

  /** The share of the width that the notes get, if they form a column; else 0. */
  private final double notesShare;

  /** The height of a row of one line, once one has been measured. */
  private double lineHeight = USE_COMPUTED_SIZE;

  RowList(String id, String name, double notesShare) {
    this.notesShare = notesShare;
    setId(id);
    setAccessibleText(name);
    getStyleClass().add("rows");
    getSelectionModel().setSelectionMode(SelectionMode.MULTIPLE);
    setCellFactory(view -> new RowCell());
    widthProperty().addListener((o, was, is) -> measureAgain());
    addEventFilter(KeyEvent.KEY_PRESSED, this::activate);
  }

  /** In a window of another size, letters may have another size too. */
  private void measureAgain() {
    lineHeight = USE_COMPUTED_SIZE;
    setFixedCellSize(USE_COMPUTED_SIZE);
    refresh();
  }

  /** Enter does what a click on a row does, and Shift+Enter what one on its arrow does. */
  private void activate(KeyEvent key) {
    int index = getFocusModel().getFocusedIndex();
    Row row = getFocusModel().getFocusedItem();
    Runnable action = row == null ? null : key.isShiftDown() ? row.toggle() : row.action();
    if (key.getCode() == KeyCode.ENTER && action != null) {
      key.consume();
      action.run();
      getSelectionModel().clearAndSelect(Math.min(index, getItems().size() - 1));
    }
  }

  /**
   * Replaces the rows, and keeps the scroll position. A clicked row stays selected, for copying.
   */
  final void show(List<Row> rows) {
    int index = getSelectionModel().getSelectedIndex();
    String selected = String.valueOf(getSelectionModel().getSelectedItem());
    getSelectionModel().clearSelection();
    // Without a fixed height, the list styles and measures rows that are out of sight.
    boolean wraps = rows.stream().anyMatch(row -> row.is("wraps"));
    setFixedCellSize(wraps ? USE_COMPUTED_SIZE : lineHeight);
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
    // Scrolling measures and styles many rows, even if the list is there already.
    if (row > ABOVE || flow().filter(flow -> flow.getPosition() == 0).isEmpty()) {
      scrollTo(Math.max(0, row - ABOVE));
    }
  }

  private Optional<VirtualFlow<?>> flow() {
    return lookup(".virtual-flow") instanceof VirtualFlow<?> flow
        ? Optional.of(flow)
        : Optional.empty();
  }

  /** The same, if the row is hidden. */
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
    private final HBox body = Styles.growing(Styles.styled(new HBox(), "body"));
    private final HBox notes = Styles.styled(new HBox(), "notes");
    private final HBox box = new HBox(arrow, head, body, notes);

    private final List<String> plain = List.copyOf(getStyleClass());

    RowCell() {

      body.setMinWidth(0);
      body.setPrefWidth(0);
      setPrefWidth(0);
      setOnMouseClicked(e -> click(e, Row::action));
      arrow.setOnMouseClicked(e -> click(e, Row::toggle));
      setOnMouseEntered(e -> setTooltip(isCutOff() ? fullText() : null));
    }

    private Tooltip fullText() {
      Tooltip full = new Tooltip();
      full.textProperty().bind(accessibleTextProperty());
      full.setWrapText(true);
      full.setMaxWidth(720);
      full.setShowDuration(Duration.INDEFINITE);
      return full;
    }

    private boolean isCutOff() {
      return Stream.of(box, body, notes)
          .flatMap(part -> part.getChildren().stream())
          .anyMatch(
              node ->
                  node instanceof Label label
                      && !label.isWrapText()
                      && label.prefWidth(-1) > label.getWidth() + 1);
    }

    /** A click with Shift or Ctrl only selects. */
    private void click(MouseEvent mouse, Function<Row, @Nullable Runnable> what) {
      Runnable action = getItem() == null ? null : what.apply(getItem());
      if (action != null
          && mouse.getButton() == MouseButton.PRIMARY
          && !mouse.isShiftDown()
          && !mouse.isShortcutDown()) {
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
      arrow.setText(row.toggle() == null ? "" : row.is("open") ? "▾" : "▸");
      head.setText(row.head());
      Styles.shown(head, !row.head().isEmpty());
      fill(body, row.body(), row.is("wraps"));
      fill(notes, row.notes(), false);
      double width = Math.max(0, RowList.this.getWidth() - SCROLL_BAR);
      boolean column = notesShare > 0 && !row.notes().isEmpty();
      notes.setPrefWidth(column ? notesShare * width : USE_COMPUTED_SIZE);
      notes.setMinWidth(column ? USE_PREF_SIZE : 0);
      notes.setMaxWidth(Math.max(notesShare, 0.4) * width);
      box.setPadding(new Insets(0, 0, 0, INDENT * row.depth()));
      box.setPrefWidth(width);
      setAccessibleText(row.toString());
      setGraphic(box);
    }

    /** Reuses the labels, because styling new ones would make each step slow. */
    private void fill(HBox column, List<Span> spans, boolean wraps) {
      List<Node> labels = column.getChildren();
      while (labels.size() < spans.size()) {
        labels.add(new Label());
      }
      for (int i = 0; i < labels.size(); i++) {
        Label label = (Label) labels.get(i);
        Styles.shown(label, i < spans.size());
        if (i < spans.size()) {
          label.setText(spans.get(i).text());
          label.setWrapText(wraps);
          if (!label.getStyleClass().contains(spans.get(i).style())) {
            label.getStyleClass().setAll("label", spans.get(i).style());
          }
        }
      }
    }

    @Override
    protected double computePrefHeight(double width) {
      if (getGraphic() == null || getFixedCellSize() > 0) {
        return super.computePrefHeight(width);
      }
      double height = box.prefHeight(box.getPrefWidth());
      if (!getItem().is("wraps") && (getItem().is("line") || getItem().is("variable"))) {
        lineHeight = snapSizeY(height);
      }
      return height;
    }
  }
}
