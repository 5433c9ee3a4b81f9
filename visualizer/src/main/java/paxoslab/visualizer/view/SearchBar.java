package paxoslab.visualizer.view;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import javafx.application.Platform;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import org.jspecify.annotations.Nullable;
import paxoslab.visualizer.playback.EventQuery;
import paxoslab.visualizer.playback.Playhead;
import paxoslab.visualizer.playback.Timeline;

/** Finds events, and keeps filters. */
final class SearchBar extends HBox {
  /** To look through so many events may take longer than somebody who types would wait. */
  private static final int LONG = 50_000;

  private static final List<String> USUAL =
      List.of("finding", "dropped", "kind:reject", "kind:timeout", "kind:choose");

  private final TextField field = new TextField();
  final Label outcome = new Label();
  private final MenuButton filters = new MenuButton("Filters");
  private final IntConsumer goTo;
  private final Runnable end;
  private final Settings settings;
  private final Consumer<@Nullable EventQuery> filter;
  private Playhead playhead = RunScreen.NONE.playhead();

  /** The result of the present text; null while that is being looked for, or if it asks nothing. */
  private @Nullable EventQuery found;

  /** Looks through a long run. */
  private final Playing background = new Playing("search", outcome::setText);

  /**
   * The wish of whoever pressed Enter during a search: 1 for the next event, -1 for the previous.
   */
  private int goes;

  /**
   * A bar without a run.
   *
   * @param end is run when the search ends
   * @param filter is told what to list, or null for all
   */
  SearchBar(
      IntConsumer goTo, Runnable end, Settings settings, Consumer<@Nullable EventQuery> filter) {
    this.goTo = goTo;
    this.end = end;
    this.settings = settings;
    this.filter = filter;
    getStyleClass().addAll("bar", "search-bar");
    field.setId("search");
    field.setPromptText("peer:p2 kind:promise n>=20 dropped, or words");
    field.setAccessibleText("Search events");
    outcome.setMinWidth(USE_PREF_SIZE);
    filters.setAccessibleText("Saved filters");
    filters.setMinWidth(USE_PREF_SIZE);
    filters.setOnShowing(e -> fillFilters());
    getChildren().addAll(Styles.growing(field), outcome, filters);
    field.textProperty().addListener((o, was, is) -> query());
    field.addEventFilter(KeyEvent.KEY_PRESSED, this::onKey);
  }

  void show(Playhead newPlayhead) {
    playhead = newPlayhead;
    query();
  }

  void open() {
    // After the key that asked for it was typed.
    Platform.runLater(
        () -> {
          field.requestFocus();
          field.selectAll();
        });
  }

  private void fillFilters() {
    List<String> all = new ArrayList<>(USUAL);
    all.addAll(settings.filters());
    filters.getItems().clear();
    for (String text : all) {
      filters.getItems().add(Styles.plainItem(text, () -> field.setText(text)));
    }
    MenuItem save =
        Styles.item("Save this filter", () -> settings.addFilter(field.getText().strip()));
    save.setDisable(field.getText().isBlank());
    MenuItem clear = Styles.item("Show all events", field::clear);
    filters.getItems().addAll(new SeparatorMenuItem(), clear, save);
  }

  private void onKey(KeyEvent key) {
    if (key.getCode() == KeyCode.ENTER) {
      goes = key.isShiftDown() ? -1 : 1;
      goOn();
      key.consume();
    } else if (key.getCode() == KeyCode.ESCAPE) {
      field.clear();
      end.run();
      key.consume();
    }
  }

  /** Goes where Enter asked to, once it is known what the text finds. */
  private void goOn() {
    if (found != null && goes != 0) {
      int to = goes > 0 ? found.next(playhead.index()) : found.previous(playhead.index());
      goes = 0;
      if (to >= 0) {
        goTo.accept(to);
      }
    }
  }

  /** Looks for what the text asks for; in a long run while the window goes on. */
  private void query() {
    background.forget();
    found = null;
    goes = 0;
    if (field.getText().isBlank()) {
      outcome.setText("");
      filter.accept(null);
      return;
    }
    Timeline timeline = playhead.timeline();
    String text = field.getText();
    if (timeline.size() < LONG) {
      search(text, timeline).run();
    } else {
      background.play("…", () -> search(text, timeline), Runnable::run);
    }
  }

  /** Searches, and returns what shows the result. */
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
    filter.accept(query);
    goOn();
  }
}
