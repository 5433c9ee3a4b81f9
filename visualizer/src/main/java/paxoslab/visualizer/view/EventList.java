package paxoslab.visualizer.view;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import javafx.application.Platform;
import javafx.collections.FXCollections;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.control.TextField;
import javafx.scene.control.skin.VirtualFlow;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import org.jspecify.annotations.Nullable;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.Captions;
import paxoslab.visualizer.playback.selection.EventQuery;
import paxoslab.visualizer.steps.StepCursor;
import paxoslab.visualizer.steps.Steps;
import paxoslab.visualizer.view.run.RunScreen;
import paxoslab.visualizer.view.widgets.BackgroundRunner;
import paxoslab.visualizer.view.widgets.Styles;

/** Lists the steps of a run or, below a search field with saved filters, its events. */
final class EventList extends BorderPane {
  private static final double EDGE = 8;

  /** A higher screen has larger letters, and room for another row. */
  private static final double HIGH = 800;

  /** The further rows that a search gets, including the input line. */
  private static final int SEARCH_ROWS = 4;

  /** From this many events on, a search runs in the background so that typing stays responsive. */
  private static final int LONG = 50_000;

  private static final List<String> USUAL =
      List.of("finding", "dropped", "kind:reject", "kind:timeout", "kind:choose");

  private final TextField field = new TextField();
  final Label outcome = new Label();
  private final MenuButton filters = new MenuButton("Filters");
  private final HBox bar = new HBox(Styles.growing(field), outcome, filters);
  private final ListView<Entry> list = new ListView<>();
  private final IntConsumer goTo;
  private RunScreen run = RunScreen.NONE;

  /** The steps in the list; null while it has events. */
  private @Nullable Steps listed;

  /** The indexes of the events in the list; null for all. */
  private @Nullable List<Integer> matches;

  private boolean following;

  /** The row of the playhead. */
  private int current;

  /** The result of the current query; null while it is running, or if it is empty. */
  private @Nullable EventQuery found;

  /** Searches long runs. */
  private final BackgroundRunner background =
      new BackgroundRunner("search", outcome::setText, outcome::setText);

  /** The pending jump from Enter during a search: 1 for the next match, -1 for the previous. */
  private int pendingJump;

  /**
   * Creates an empty list.
   *
   * @param closed runs when a search ends
   */
  EventList(IntConsumer goTo, Runnable closed, Settings settings) {
    this.goTo = goTo;
    bar.getStyleClass().addAll("bar", "search-bar");
    field.setId("search");
    field.setPromptText("peer:p2 kind:promise n>=20 dropped, or words");
    field.setAccessibleText("Search events");
    outcome.setMinWidth(USE_PREF_SIZE);
    filters.setAccessibleText("Saved filters");
    filters.setMinWidth(USE_PREF_SIZE);
    filters.setOnShowing(e -> fillFilters(settings));
    field.textProperty().addListener((o, was, is) -> query());
    field.addEventFilter(KeyEvent.KEY_PRESSED, key -> onKey(key, closed));

    fitTo(0);
    list.setCellFactory(view -> new EventCell());
    list.getSelectionModel().selectedItemProperty().addListener((o, was, is) -> selected(is));
    list.heightProperty().addListener((o, was, is) -> Platform.runLater(this::scrollToCurrent));
    setCenter(list);
    getStyleClass().add("events");
  }

  /** Chooses the number and the height of the rows for a screen's height. */
  void fitTo(double screenHeight) {
    int rows = (screenHeight < HIGH ? 4 : 5) + (searches() ? SEARCH_ROWS : 0);
    // Without a fixed size, scrolling measures all rows above.
    list.setFixedCellSize(screenHeight < HIGH ? 24 : 30);
    setPrefHeight(rows * list.getFixedCellSize() + EDGE);
  }

  void show(RunScreen newRun) {
    run = newRun;
    filter(null);
    query();
  }

  // ---- the search ----

  void search() {
    setTop(bar);
    filter(found);
    // Defer, so that the key that opened the search isn't typed into the field.
    Platform.runLater(field::requestFocus);
  }

  /** True while the search is open. */
  boolean searches() {
    return getTop() != null;
  }

  private void fillFilters(Settings settings) {
    List<String> all = new ArrayList<>(USUAL);
    all.addAll(settings.filters());
    filters.getItems().clear();
    all.forEach(text -> filters.getItems().add(Styles.plainItem(text, () -> field.setText(text))));
    MenuItem save =
        Styles.item("Save this filter", () -> settings.addFilter(field.getText().strip()));
    save.setDisable(field.getText().isBlank());
    MenuItem clear = Styles.item("Show all events", field::clear);
    filters.getItems().addAll(new SeparatorMenuItem(), clear, save);
  }

  private void onKey(KeyEvent key, Runnable closed) {
    if (key.getCode() == KeyCode.ENTER) {
      pendingJump = key.isShiftDown() ? -1 : 1;
      performPendingJump();
      key.consume();
    } else if (key.getCode() == KeyCode.ESCAPE) {
      field.clear();
      setTop(null);
      closed.run();
      key.consume();
    }
  }

  /** Performs the pending jump once the result is known. */
  private void performPendingJump() {
    if (found != null && pendingJump != 0) {
      int to = pendingJump > 0 ? found.next(run.index()) : found.previous(run.index());
      pendingJump = 0;
      if (to >= 0) {
        goTo.accept(to);
      }
    }
  }

  /** Runs the query, in the background for a long run. */
  private void query() {
    background.forget();
    found = null;
    pendingJump = 0;
    if (field.getText().isBlank()) {
      outcome.setText("");
      filter(null);
      return;
    }
    Timeline timeline = run.timeline();
    String text = field.getText();
    if (timeline.size() < LONG) {
      search(text, timeline).run();
    } else {
      background.submit("…", () -> search(text, timeline), Runnable::run);
    }
  }

  /** Searches, and returns the action that shows the result. */
  private Runnable search(String text, Timeline timeline) {
    try {
      EventQuery query = EventQuery.parse(text, timeline);
      return () -> found(query);
    } catch (IllegalArgumentException e) {
      return () -> outcome.setText(e.getMessage());
    }
  }

  private void found(EventQuery query) {
    found = query;
    int events = query.matches().size();
    outcome.setText(String.format(Locale.ROOT, "%,d event%s", events, events == 1 ? "" : "s"));
    filter(query);
    performPendingJump();
  }

  // ---- the list ----

  private void selected(@Nullable Entry entry) {
    if (!following && entry != null) {
      entry.open.run();
    }
  }

  private void filter(@Nullable EventQuery query) {
    List<Integer> indexes = query == null ? null : query.matches();
    Timeline timeline = run.timeline();
    matches = indexes;
    listed = null;
    fill(
        "Events",
        indexes == null ? timeline.size() : indexes.size(),
        row -> {
          int index = indexes == null ? row : indexes.get(row);
          return new Entry(
              timeline.event(index).id(),
              () -> new Captions(timeline).at(index),
              () -> goTo.accept(index));
        });
    followEvent();
  }

  /** Makes rows only when the list asks for them, because a run may have 200,000. */
  private void fill(String name, int size, IntFunction<Entry> rows) {
    Map<Integer, Entry> made = new HashMap<>();
    list.getSelectionModel().clearSelection();
    list.setAccessibleText(name);
    list.setItems(
        FXCollections.observableList(
            new AbstractList<>() {
              @Override
              public Entry get(int row) {
                return made.computeIfAbsent(row, rows::apply);
              }

              @Override
              public int size() {
                return size;
              }
            }));
  }

  /** Selects the current step, or during a search the current event. */
  void follow(StepCursor cursor, IntConsumer goToStep) {
    if (searches()) {
      followEvent();
      return;
    }
    Steps steps = cursor.steps();
    if (steps != listed) {
      listed = steps;
      fill(
          "Steps",
          steps.size(),
          row ->
              new Entry(
                  row + 1, () -> steps.get(row).text().sentence(), () -> goToStep.accept(row)));
    }
    select(cursor.number());
    if (!cursor.isOnStep()) {
      list.getSelectionModel().clearSelection();
    }
  }

  /** Selects the current event or, if it isn't listed, the last one before it. */
  private void followEvent() {
    int place = matches == null ? run.index() : Collections.binarySearch(matches, run.index());
    select(place >= 0 ? place : Math.max(0, -place - 2));
  }

  private void select(int row) {
    following = true;
    list.getSelectionModel().select(row);
    following = false;
    current = row;
    Platform.runLater(this::scrollToCurrent);
  }

  /** Scrolls only if the row is out of sight, so that a clicked row stays under the mouse. */
  private void scrollToCurrent() {
    if (list.lookup(".virtual-flow") instanceof VirtualFlow<?> flow) {
      double visible = list.getHeight() / list.getFixedCellSize();
      double hidden = list.getItems().size() - visible;
      if (hidden > 0) {
        double top =
            Math.max(
                current + 1 - visible, Math.min(current, Math.rint(flow.getPosition() * hidden)));
        flow.setPosition(Math.min(1, top / hidden));
      }
    }
  }

  /** A step or an event; its string is what gets copied. */
  private record Entry(int id, Supplier<String> caption, Runnable open) {
    @Override
    public String toString() {
      return id + "  " + caption.get();
    }
  }

  private static final class EventCell extends ListCell<Entry> {
    private final Label id = Styles.label("", "quiet");

    @Override
    protected void updateItem(@Nullable Entry entry, boolean empty) {
      super.updateItem(entry, empty);
      id.setText(entry == null ? "" : String.valueOf(entry.id()));
      setGraphic(id);
      setText(entry == null ? "" : entry.caption.get());
    }
  }
}
