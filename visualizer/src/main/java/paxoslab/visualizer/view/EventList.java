package paxoslab.visualizer.view;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import javafx.application.Platform;
import javafx.collections.FXCollections;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import org.jspecify.annotations.Nullable;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.selection.EventQuery;
import paxoslab.visualizer.view.run.RunScreen;
import paxoslab.visualizer.view.widgets.BackgroundRunner;
import paxoslab.visualizer.view.widgets.Styles;

/** Lists the events with their captions, below a search field with saved filters. */
final class EventList extends BorderPane {
  private static final double ROW = 28;
  private static final double EDGE = 9;

  /** The height of a search in whole rows, including the input line. */
  private static final int FOUND = 7;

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
  private List<Integer> shown = List.of();
  private boolean following;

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
   * @param home gets the focus when a search ends
   */
  EventList(IntConsumer goTo, Node home, Settings settings) {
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
    field.addEventFilter(KeyEvent.KEY_PRESSED, key -> onKey(key, home));

    // Without a fixed size, scrolling measures all rows above.
    list.setFixedCellSize(ROW);
    list.setAccessibleText("Events");
    list.setCellFactory(view -> new EventCell());
    list.getSelectionModel().selectedItemProperty().addListener((o, was, is) -> selected(is));
    setCenter(list);
    getStyleClass().addAll("above", "events");
    setPrefHeight(FOUND * ROW + EDGE);
  }

  void show(RunScreen newRun) {
    run = newRun;
    filter(null);
    query();
  }

  // ---- the search ----

  void search() {
    setTop(bar);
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

  private void onKey(KeyEvent key, Node home) {
    if (key.getCode() == KeyCode.ENTER) {
      pendingJump = key.isShiftDown() ? -1 : 1;
      performPendingJump();
      key.consume();
    } else if (key.getCode() == KeyCode.ESCAPE) {
      field.clear();
      setTop(null);
      home.requestFocus();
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
      goTo.accept(entry.index);
    }
  }

  private void filter(@Nullable EventQuery query) {
    following = true;
    IntStream all = IntStream.range(0, run.timeline().size());
    shown = query == null ? all.boxed().toList() : query.matches();
    list.setItems(
        FXCollections.observableList(shown.stream().map(index -> new Entry(run, index)).toList()));
    following = false;
    follow();
  }

  /** Selects the current event or, if it isn't listed, the last one before it. */
  void follow() {
    if (list.getItems().isEmpty()) {
      return;
    }
    int place = Collections.binarySearch(shown, run.index());
    int row = place >= 0 ? place : Math.max(0, -place - 2);
    following = true;
    list.getSelectionModel().select(row);
    following = false;
    // The list's height is known only after the next layout.
    Platform.runLater(() -> list.scrollTo(Math.max(0, row - (int) (list.getHeight() / ROW) + 1)));
  }

  /** An event; its string is what gets copied. */
  private record Entry(RunScreen run, int index) {
    int id() {
      return run.timeline().event(index).id();
    }

    String caption() {
      return run.captions().at(index);
    }

    @Override
    public String toString() {
      return id() + "  " + caption();
    }
  }

  private static final class EventCell extends ListCell<Entry> {
    private final Label id = Styles.label("", "quiet");

    @Override
    protected void updateItem(@Nullable Entry entry, boolean empty) {
      super.updateItem(entry, empty);
      id.setText(entry == null ? "" : String.valueOf(entry.id()));
      setGraphic(id);
      setText(entry == null ? "" : entry.caption());
    }
  }
}
