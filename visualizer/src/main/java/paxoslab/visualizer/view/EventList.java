package paxoslab.visualizer.view;

import java.util.Collections;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import javafx.application.Platform;
import javafx.collections.FXCollections;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.layout.BorderPane;
import org.jspecify.annotations.Nullable;
import paxoslab.visualizer.playback.EventQuery;

/** All events in words, or those that a search finds. */
final class EventList extends BorderPane {
  private static final double ROW = 28;
  private static final double EDGE = 9;

  /** So many rows has a search, with the line to write in: none is cut in half. */
  private static final int FOUND = 7;

  private final ListView<Integer> list = new ListView<>();
  private final SearchBar search;
  private RunScreen run = RunScreen.NONE;
  private boolean following;

  /**
   * An empty list.
   *
   * @param home gets the focus when a search ends
   */
  EventList(IntConsumer goTo, Node home, Settings settings) {
    search = new SearchBar(goTo, () -> endSearch(home), settings, this::filter);
    // Else it measures the rows above to know how far to scroll.
    list.setFixedCellSize(ROW);
    list.setAccessibleText("Events");
    list.setCellFactory(view -> new EventCell());
    list.getSelectionModel()
        .selectedItemProperty()
        .addListener(
            (o, was, is) -> {
              if (!following && is != null) {
                goTo.accept(is);
              }
            });
    setCenter(list);
    getStyleClass().addAll("above", "events");
    setPrefHeight(FOUND * ROW + EDGE);
  }

  void search() {
    setTop(search);
    search.open();
  }

  /** True while only what a search finds is listed. */
  boolean searches() {
    return getTop() != null;
  }

  private void endSearch(Node home) {
    setTop(null);
    home.requestFocus();
  }

  void show(RunScreen newRun) {
    run = newRun;
    search.show(newRun.playhead());
    filter(null);
  }

  private void filter(@Nullable EventQuery query) {
    following = true;
    IntStream all = IntStream.range(0, run.timeline().size());
    List<Integer> shown = query == null ? all.boxed().toList() : query.matches();
    list.setItems(FXCollections.observableList(shown));
    following = false;
    follow();
  }

  /** Marks the present event; if it isn't listed, the last one before it. */
  void follow() {
    if (list.getItems().isEmpty()) {
      return;
    }
    int place = Collections.binarySearch(list.getItems(), run.index());
    int row = place >= 0 ? place : Math.max(0, -place - 2);
    following = true;
    list.getSelectionModel().select(row);
    following = false;
    // The list knows how high it is after the next layout.
    Platform.runLater(() -> list.scrollTo(Math.max(0, row - (int) (list.getHeight() / ROW) + 1)));
  }

  private final class EventCell extends ListCell<Integer> {
    private final Label id = Styles.label("", "quiet");

    @Override
    protected void updateItem(@Nullable Integer index, boolean empty) {
      super.updateItem(index, empty);
      id.setText(index == null ? "" : String.valueOf(run.timeline().event(index).id()));
      setGraphic(id);
      setText(index == null ? "" : run.captions().at(index));
    }
  }
}
