package paxoslab.visualizer.view;

import static paxoslab.visualizer.view.widgets.MoveDirection.BACKWARDS;
import static paxoslab.visualizer.view.widgets.MoveDirection.FORWARDS;

import java.util.AbstractList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.application.Platform;
import javafx.collections.FXCollections;
import javafx.scene.control.IndexedCell;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.control.TextField;
import javafx.scene.control.Tooltip;
import javafx.scene.control.skin.VirtualFlow;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import org.jspecify.annotations.Nullable;
import paxoslab.util.Phrases;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.Captions;
import paxoslab.visualizer.playback.selection.EventQuery;
import paxoslab.visualizer.steps.StepCursor;
import paxoslab.visualizer.steps.Steps;
import paxoslab.visualizer.view.run.OpenRun;
import paxoslab.visualizer.view.widgets.BackgroundRunner;
import paxoslab.visualizer.view.widgets.MoveDirection;
import paxoslab.visualizer.view.widgets.Styles;

/**
 * The list below the diagram. It normally shows the steps of the run, where a step is the group of
 * events that one key press reveals. While the search bar is open, it shows single events instead:
 * those that match the query, or all of them if the query is empty.
 *
 * <p>The selection and the playhead (the current event) follow each other: selecting a row moves
 * the playhead, and moving the playhead selects its row.
 */
final class EventList extends BorderPane {
  /** The overview of Paxos instances belongs to none of them, so its row has no number. */
  private static final int NO_NUMBER = -1;

  private static final double VERTICAL_PADDING = 8;

  /** Below this screen height, the diagram needs most of the room. */
  static final double LOW_SCREEN_HEIGHT = 540;

  /** From this screen height on, the list has taller rows and one more of them. */
  private static final double TALL_SCREEN_HEIGHT = 800;

  /** The number of rows by which the pane grows during a search, including the search bar. */
  private static final int EXTRA_SEARCH_ROWS = 4;

  /** From this many events on, a search runs in the background so that typing stays responsive. */
  private static final int MIN_EVENTS_FOR_BACKGROUND = 50_000;

  private static final List<String> BUILT_IN_FILTERS =
      List.of("finding", "dropped", "kind:reject", "kind:timeout", "kind:choose");

  private final TextField searchField = new TextField();

  /** Shows the number of matches, or why the query is invalid. */
  final Label searchStatus = new Label();

  private final MenuButton filterMenu = new MenuButton("Filters");
  private final HBox searchBar = new HBox(Styles.growing(searchField), searchStatus, filterMenu);
  private final ListView<Entry> list = new ListView<>();
  private final IntConsumer goToEvent;
  private OpenRun run = OpenRun.NONE;

  /** The steps in the list; null while it lists events. */
  private @Nullable Steps listedSteps;

  /**
   * The indexes of the events that a search lists, in ascending order; null if it lists all events.
   */
  private @Nullable List<Integer> listedEvents;

  /**
   * True while this class selects a row itself, so that the selection doesn't move the playhead.
   */
  private boolean isFollowingPlayhead;

  private int playheadRow;

  /** The captions of later steps would give away the answer to a lecture's question. */
  private int lastReadableStep;

  /** The result of the current query; null if the query is empty, invalid or still running. */
  private @Nullable EventQuery searchResult;

  private final BackgroundRunner searchRunner =
      new BackgroundRunner("search", searchStatus::setText, searchStatus::setText);

  /**
   * The direction of a jump to a match, if the user pressed Enter before the result was known; else
   * null.
   */
  private @Nullable MoveDirection pendingJump;

  /**
   * Creates an empty list.
   *
   * @param goToEvent moves the playhead to an event index
   * @param settings stores the user's saved filters
   */
  EventList(IntConsumer goToEvent, Runnable onSearchClosed, Settings settings) {
    this.goToEvent = goToEvent;
    searchBar.getStyleClass().addAll("bar", "search-bar");
    searchField.setId("search");
    searchField.setPromptText("peer:p2 kind:promise n>=20 dropped, or words");
    searchField.setAccessibleText("Search events");
    searchStatus.setMinWidth(USE_PREF_SIZE);
    filterMenu.setAccessibleText("Saved filters");
    filterMenu.setMinWidth(USE_PREF_SIZE);
    filterMenu.setOnShowing(_ -> fillFilterMenu(settings));
    searchField.textProperty().addListener((_, _, _) -> runQuery());
    searchField.addEventFilter(KeyEvent.KEY_PRESSED, key -> onSearchKey(key, onSearchClosed));

    fitTo(/* screenHeight= */ 0); // The smallest size, until the screen is laid out.
    list.setCellFactory(_ -> new EventCell());
    list.getSelectionModel()
        .selectedItemProperty()
        .addListener((_, _, newValue) -> onRowSelected(newValue));
    list.heightProperty().addListener((_, _, _) -> Platform.runLater(this::scrollToPlayhead));
    setCenter(list);
    getStyleClass().add("events");
  }

  /** Chooses the number and the height of the rows for a screen's height. */
  void fitTo(double screenHeight) {
    int rows = screenHeight < TALL_SCREEN_HEIGHT ? 4 : 5;
    if (screenHeight < LOW_SCREEN_HEIGHT) {
      rows = 2;
    }
    rows += isSearchOpen() ? EXTRA_SEARCH_ROWS : 0;
    // Without a fixed size, scrolling measures all rows above.
    list.setFixedCellSize(screenHeight < TALL_SCREEN_HEIGHT ? 24 : 30);
    setPrefHeight(rows * list.getFixedCellSize() + VERTICAL_PADDING);
  }

  void show(OpenRun newRun) {
    run = newRun;
    listAllEvents();
    runQuery();
  }

  // ---- the search ----

  void openSearch() {
    setTop(searchBar);
    listEvents(searchResult == null ? null : searchResult.matches());
    // Defer, so that the key that opened the search isn't typed into the field.
    Platform.runLater(searchField::requestFocus);
  }

  /** True while the search is open. */
  boolean isSearchOpen() {
    return getTop() != null;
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

  private void onSearchKey(KeyEvent key, Runnable onSearchClosed) {
    if (key.getCode() == KeyCode.ENTER) {
      pendingJump = key.isShiftDown() ? BACKWARDS : FORWARDS;
      performPendingJump();
      key.consume();
    } else if (key.getCode() == KeyCode.ESCAPE) {
      searchField.clear();
      setTop(null);
      onSearchClosed.run();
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
      searchStatus.setText("");
      listAllEvents();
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
      return () -> searchStatus.setText(e.getMessage());
    }
  }

  private void showResult(EventQuery query) {
    searchResult = query;
    int events = query.matches().size();
    searchStatus.setText(Phrases.count(events, "event"));
    listEvents(query.matches());
    performPendingJump();
  }

  // ---- the list ----

  private void onRowSelected(@Nullable Entry entry) {
    if (!isFollowingPlayhead && entry != null) {
      entry.onSelect.run();
    }
  }

  private void listAllEvents() {
    listEvents(/* indexes= */ null);
  }

  /** Lists the events with the given indexes, or all events if that is null. */
  private void listEvents(@Nullable List<Integer> indexes) {
    Timeline timeline = run.timeline();
    listedEvents = indexes;
    listedSteps = null;
    setRows(
        "Events",
        indexes == null ? timeline.size() : indexes.size(),
        row -> {
          int index = indexes == null ? row : indexes.get(row);
          return new Entry(
              index, () -> new Captions(timeline).at(index), () -> goToEvent.accept(index));
        });
    followEvent();
  }

  /**
   * Replaces the rows. Each is created only when the list asks for it, because a run may have
   * 200,000 events.
   */
  private void setRows(String accessibleName, int size, IntFunction<Entry> rowFactory) {
    Map<Integer, Entry> createdRows = new HashMap<>();
    list.getSelectionModel().clearSelection();
    list.setAccessibleText(accessibleName);
    list.setItems(
        FXCollections.observableList(
            new AbstractList<>() {
              @Override
              public Entry get(int row) {
                return createdRows.computeIfAbsent(row, rowFactory::apply);
              }

              @Override
              public int size() {
                return size;
              }
            }));
  }

  /** Lists single events, and selects the current one. */
  void followEvents() {
    if (listedSteps == null) {
      followEvent();
    } else {
      listAllEvents();
    }
  }

  /** Lists the cursor's steps and selects the current one. */
  void follow(StepCursor cursor, IntConsumer goToStep) {
    Steps steps = cursor.steps();
    int question = nextQuestion(cursor).orElse(steps.size());
    if (steps != listedSteps) {
      listedSteps = steps;
      int firstNumbered = steps.instances().isEmpty() ? 0 : steps.instances().firstKey();
      setRows(
          "Steps",
          steps.size(),
          row ->
              new Entry(
                  row < firstNumbered ? NO_NUMBER : row - steps.startOfInstance(row) + 1,
                  () -> stepCaption(steps, row),
                  () -> goToStep.accept(row)));
    }
    if (question != lastReadableStep) {
      lastReadableStep = question;
      list.refresh();
    }
    select(cursor.number());
    if (!cursor.isOnStep()) {
      list.getSelectionModel().clearSelection();
    }
  }

  /** The first step of a lecture, from the current one on, that asks a question. */
  static OptionalInt nextQuestion(StepCursor cursor) {
    Steps steps = cursor.steps();
    return steps.isLecture()
        ? IntStream.range(cursor.number(), steps.size())
            .filter(number -> steps.get(number).asks())
            .findFirst()
        : OptionalInt.empty();
  }

  private String stepCaption(Steps steps, int number) {
    return number > lastReadableStep
        ? "(hidden until step " + (lastReadableStep + 1) + " is answered)"
        : steps.get(number).text().sentence();
  }

  /** Selects the current event or, if it isn't listed, the last one before it. */
  private void followEvent() {
    int row =
        listedEvents == null ? run.index() : Collections.binarySearch(listedEvents, run.index());
    if (row < 0) {
      int insertionPoint = -row - 1;
      row = Math.max(0, insertionPoint - 1);
    }
    select(row);
  }

  private void select(int row) {
    isFollowingPlayhead = true;
    list.getSelectionModel().select(row);
    isFollowingPlayhead = false;
    playheadRow = row;
    Platform.runLater(this::scrollToPlayhead);
  }

  /** Scrolls only if the row is out of sight, so that a clicked row stays under the mouse. */
  private void scrollToPlayhead() {
    if (list.lookup(".virtual-flow") instanceof VirtualFlow<?> flow) {
      // New rows have no cells until they are laid out, and that layout would undo the scrolling.
      list.layout();
      IndexedCell<?> top = flow.getFirstVisibleCell();
      if (top != null) {
        int visibleRows = Math.max(1, (int) Math.round(list.getHeight() / list.getFixedCellSize()));
        list.scrollTo(
            Math.max(playheadRow + 1 - visibleRows, Math.min(playheadRow, top.getIndex())));
      }
    }
  }

  /**
   * A row, identified by its step number or event id. Copying the row puts its {@code toString()}
   * on the clipboard.
   */
  private record Entry(int id, Supplier<String> caption, Runnable onSelect) {
    String label() {
      return id == NO_NUMBER ? "" : String.valueOf(id);
    }

    @Override
    public String toString() {
      return (label() + "  " + caption.get()).strip();
    }
  }

  private static final class EventCell extends ListCell<Entry> {
    private static final double MAX_TOOLTIP_WIDTH = 600;

    private final Label id = Styles.label("", "quiet");
    private final Tooltip tooltip = new Tooltip();

    EventCell() {
      tooltip.textProperty().bind(textProperty());
      tooltip.setWrapText(true);
      tooltip.setMaxWidth(MAX_TOOLTIP_WIDTH);
    }

    @Override
    protected void updateItem(@Nullable Entry entry, boolean empty) {
      super.updateItem(entry, empty);
      id.setText(entry == null ? "" : entry.label());
      setGraphic(id);
      setText(entry == null ? "" : entry.caption.get());
      // A row has one line, which may be too short for its caption.
      setTooltip(entry == null ? null : tooltip);
    }
  }
}
