package paxoslab.visualizer.view;

import static paxoslab.visualizer.view.widgets.MoveDirection.BACKWARDS;
import static paxoslab.visualizer.view.widgets.MoveDirection.FORWARDS;

import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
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
import paxoslab.util.Phrases;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.selection.EventQuery;
import paxoslab.visualizer.view.run.OpenRun;
import paxoslab.visualizer.view.widgets.BackgroundRunner;
import paxoslab.visualizer.view.widgets.MoveDirection;
import paxoslab.visualizer.view.widgets.Styles;

/**
 * The search bar above the {@link EventList}. It runs the query while the user types, offers saved
 * filters, and jumps to the next match on Enter.
 */
final class EventSearchBar extends HBox {
  /** From this many events on, a search runs in the background so that typing stays responsive. */
  private static final int MIN_EVENTS_FOR_BACKGROUND = 50_000;

  private static final List<String> BUILT_IN_FILTERS =
      List.of("finding", "dropped", "kind:reject", "kind:timeout", "kind:choose");

  private final TextField searchField = new TextField();

  /** Shows the number of matches, or why the query is invalid. */
  final Label status = new Label();

  private final MenuButton filterMenu = new MenuButton("Filters");
  private final IntConsumer goToEvent;
  private final Runnable onResultChanged;
  private OpenRun run = OpenRun.NONE;

  /** The result of the current query; null if the query is empty, invalid or still running. */
  private @Nullable EventQuery searchResult;

  private final BackgroundRunner searchRunner =
      new BackgroundRunner("search", status::setText, status::setText);

  /**
   * The direction of a jump to a match, if the user pressed Enter before the result was known; else
   * null.
   */
  private @Nullable MoveDirection pendingJump;

  /**
   * Creates an empty search bar.
   *
   * @param goToEvent moves the playhead
   * @param onResultChanged runs when a query has its {@link #matches}, or has become empty
   * @param onEscape closes the search
   * @param settings stores the user's saved filters
   */
  EventSearchBar(
      IntConsumer goToEvent, Runnable onResultChanged, Runnable onEscape, Settings settings) {
    this.goToEvent = goToEvent;
    this.onResultChanged = onResultChanged;
    getChildren().addAll(Styles.growing(searchField), status, filterMenu);
    getStyleClass().addAll("bar", "search-bar");
    searchField.setId("search");
    searchField.setPromptText("peer:p2 kind:promise n>=20 dropped, or words");
    searchField.setAccessibleText("Search events");
    status.setMinWidth(USE_PREF_SIZE);
    filterMenu.setAccessibleText("Saved filters");
    filterMenu.setMinWidth(USE_PREF_SIZE);
    filterMenu.setOnShowing(_ -> fillFilterMenu(settings));
    searchField.textProperty().addListener((_, _, _) -> runQuery());
    searchField.addEventFilter(KeyEvent.KEY_PRESSED, key -> onSearchKey(key, onEscape));
  }

  /** Runs the query on another run. */
  void show(OpenRun newRun) {
    run = newRun;
    runQuery();
  }

  void focus() {
    // Defer, so that the key that opened the search isn't typed into the field.
    Platform.runLater(searchField::requestFocus);
  }

  /**
   * The matching events in ascending order; empty if the query is blank, invalid or still running.
   */
  Optional<List<Integer>> matches() {
    return Optional.ofNullable(searchResult).map(EventQuery::matches);
  }

  private void fillFilterMenu(Settings settings) {
    filterMenu.getItems().clear();
    Stream.concat(BUILT_IN_FILTERS.stream(), settings.filters().stream())
        .map(text -> Styles.verbatimMenuItem(text, () -> searchField.setText(text)))
        .forEach(filterMenu.getItems()::add);
    MenuItem save =
        Styles.menuItem(
            "Save this filter", () -> settings.addFilter(searchField.getText().strip()));
    save.setDisable(searchField.getText().isBlank());
    MenuItem clear = Styles.menuItem("Show all events", searchField::clear);
    filterMenu.getItems().addAll(new SeparatorMenuItem(), clear, save);
  }

  private void onSearchKey(KeyEvent key, Runnable onEscape) {
    if (key.getCode() == KeyCode.ENTER) {
      pendingJump = key.isShiftDown() ? BACKWARDS : FORWARDS;
      performPendingJump();
      key.consume();
    } else if (key.getCode() == KeyCode.ESCAPE) {
      searchField.clear();

      onEscape.run();
      key.consume();
    }
  }

  /**
   * Jumps to the next or previous match, if the user has asked for that and the result is known.
   */
  private void performPendingJump() {
    if (searchResult != null && pendingJump != null) {
      int matchIndex =
          pendingJump.isForwards()
              ? searchResult.next(run.index())
              : searchResult.previous(run.index());
      pendingJump = null;
      if (matchIndex >= 0) {
        goToEvent.accept(matchIndex);
      }
    }
  }

  /** Runs the query, in the background for a long run. */
  private void runQuery() {
    searchRunner.discardAll();
    searchResult = null;
    pendingJump = null;
    if (searchField.getText().isBlank()) {
      status.setText("");
      onResultChanged.run();
      return;
    }
    Timeline timeline = run.timeline();
    String text = searchField.getText();
    if (timeline.size() < MIN_EVENTS_FOR_BACKGROUND) {
      evaluate(text, timeline).run();
    } else {
      searchRunner.submit("…", () -> evaluate(text, timeline), Runnable::run);
    }
  }

  /**
   * Evaluates a query on any thread, and returns an action that shows the result or error on the UI
   * thread.
   */
  private Runnable evaluate(String text, Timeline timeline) {
    try {
      EventQuery query = EventQuery.parse(text, timeline);
      return () -> showResult(query);
    } catch (IllegalArgumentException e) {
      return () -> status.setText(e.getMessage());
    }
  }

  private void showResult(EventQuery query) {
    searchResult = query;
    int events = query.matches().size();
    status.setText(Phrases.count(events, "event"));
    onResultChanged.run();
    performPendingJump();
  }
}
