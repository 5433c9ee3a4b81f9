package paxoslab.visualizer.view;

import java.util.AbstractList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import javafx.application.Platform;
import javafx.collections.FXCollections;
import javafx.scene.control.IndexedCell;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.Tooltip;
import javafx.scene.control.skin.VirtualFlow;
import javafx.scene.layout.BorderPane;
import org.jspecify.annotations.Nullable;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.Captions;
import paxoslab.visualizer.steps.StepCursor;
import paxoslab.visualizer.steps.Steps;
import paxoslab.visualizer.view.run.OpenRun;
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

  private static final double VERTICAL_PADDING = 8;

  /** Below this screen height, the diagram needs most of the room. */
  static final double LOW_SCREEN_HEIGHT = 540;

  /** From this screen height on, the list has taller rows and one more of them. */
  private static final double TALL_SCREEN_HEIGHT = 800;

  /** The number of rows by which the pane grows during a search, including the search bar. */
  private static final int EXTRA_SEARCH_ROWS = 4;

  /** What the rows stand for. */
  private sealed interface Listing {}

  private record AllEvents() implements Listing {}

  /** The events that a search has found, in ascending order. */
  private record Matches(List<Integer> events) implements Listing {}

  private record RunSteps(Steps steps) implements Listing {}

  final EventSearchBar searchBar;
  private final ListView<Entry> list = new ListView<>();
  private final IntConsumer goToEvent;
  private OpenRun run = OpenRun.NONE;
  private Listing listing = new AllEvents();

  /**
   * True while this class selects a row itself, so that the selection doesn't move the playhead.
   */
  private boolean isFollowingPlayhead;

  private int playheadRow;

  /** The captions of later steps would give away the answer to a lecture's question. */
  private int lastReadableStep;

  /**
   * Creates an empty list.
   *
   * @param goToEvent moves the playhead to an event index
   * @param settings stores the user's saved filters
   */
  EventList(IntConsumer goToEvent, Runnable onSearchClosed, Settings settings) {
    this.goToEvent = goToEvent;
    Runnable closeSearch =
        () -> {
          setTop(null);
          onSearchClosed.run();
        };
    searchBar = new EventSearchBar(goToEvent, this::listSearchResult, closeSearch, settings);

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
    searchBar.show(newRun);
  }

  void openSearch() {
    setTop(searchBar);
    listSearchResult();
    searchBar.focus();
  }

  /** True while the search is open. */
  boolean isSearchOpen() {
    return getTop() != null;
  }

  private void listSearchResult() {
    searchBar.matches().ifPresentOrElse(this::listMatches, this::listAllEvents);
  }

  private void onRowSelected(@Nullable Entry entry) {
    if (!isFollowingPlayhead && entry != null) {
      entry.onSelect.run();
    }
  }

  private void listAllEvents() {
    listing = new AllEvents();
    setEventRows(run.timeline().size(), IntUnaryOperator.identity());
    followEvents();
  }

  private void listMatches(List<Integer> events) {
    listing = new Matches(events);
    setEventRows(events.size(), events::get);
    followEvents();
  }

  private void setEventRows(int size, IntUnaryOperator eventOfRow) {
    Timeline timeline = run.timeline();
    setRows(
        "Events",
        size,
        row -> {
          int event = eventOfRow.applyAsInt(row);
          return new Entry(
              String.valueOf(event),
              () -> new Captions(timeline).at(event),
              () -> goToEvent.accept(event));
        });
  }

  private void listSteps(Steps steps, IntConsumer goToStep) {
    listing = new RunSteps(steps);
    setRows(
        "Steps",
        steps.size(),
        row ->
            new Entry(
                steps.listLabel(row), () -> stepCaption(steps, row), () -> goToStep.accept(row)));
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
    switch (listing) {
      case AllEvents _ -> select(Math.max(0, run.index()));
      case Matches(List<Integer> events) -> select(rowAtOrBefore(run.index(), events));
      case RunSteps _ -> listAllEvents();
    }
  }

  /** Lists the cursor's steps and selects the current one. */
  void follow(StepCursor cursor, IntConsumer goToStep) {
    Steps steps = cursor.steps();
    int question = nextQuestion(cursor).orElse(steps.size());
    boolean isListed = listing instanceof RunSteps(Steps listed) && listed == steps;
    if (!isListed) {
      listSteps(steps, goToStep);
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

  /** The row of an event or, if it isn't listed, of the last one before it. */
  private static int rowAtOrBefore(int event, List<Integer> events) {
    int row = Collections.binarySearch(events, event);
    int insertionPoint = -row - 1;
    return row >= 0 ? row : Math.max(0, insertionPoint - 1);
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
   * A row, labelled with its step number or event id. Copying the row puts its {@code toString()}
   * on the clipboard.
   */
  private record Entry(String label, Supplier<String> caption, Runnable onSelect) {

    @Override
    public String toString() {
      return (label + "  " + caption.get()).strip();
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
