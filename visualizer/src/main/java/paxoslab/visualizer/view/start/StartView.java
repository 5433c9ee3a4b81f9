package paxoslab.visualizer.view.start;

import static paxoslab.visualizer.view.widgets.MoveDirection.BACKWARDS;
import static paxoslab.visualizer.view.widgets.MoveDirection.FORWARDS;

import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.Toggle;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.ToggleGroup;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import paxoslab.config.ProjectRoot;
import paxoslab.visualizer.branch.DisabledRule;
import paxoslab.visualizer.cluster.live.LiveSession;
import paxoslab.visualizer.view.run.RunTitles;
import paxoslab.visualizer.view.whatif.WhatIfController;
import paxoslab.visualizer.view.widgets.GrowingRow;
import paxoslab.visualizer.view.widgets.Icon;
import paxoslab.visualizer.view.widgets.MoveDirection;
import paxoslab.visualizer.view.widgets.Styles;

/**
 * The start screen, on which the user picks something to open. A menu on the left selects a page on
 * the right. The first menu entries start interactive runs. The others are the course's labs, whose
 * pages have a card for each recorded lecture.
 *
 * <p>A further pane lists the user's own runs: failed tests and recently opened traces. It is at
 * the bottom, so that the lectures and the menu keep their places.
 *
 * <p>A presenter's remote control can operate the screen: Page Up and Page Down move between cards,
 * and F5 opens one.
 */
public final class StartView extends BorderPane {
  private static final int MAX_FAILURES = 2;
  private static final int MAX_RECENT = 3;

  /** The window's width in em, so that the font grows with a large window. */
  private static final int WIDTH_EM = 85;

  private static final int MIN_FONT_SIZE = 14;
  private static final int MAX_FONT_SIZE = 20;

  private final RunCards runCards;
  private final ClusterPage clusterPage;
  private final VBox menu = Styles.styled(new VBox(), "labs");
  private final ToggleGroup menuEntries = new ToggleGroup();
  private final ScrollPane page = new ScrollPane(new VBox());
  private final HBox userRunsPane = Styles.styled(new GrowingRow(), "own", "above");
  private final VBox recentRuns = new VBox(2, Styles.label("Continue", "heading"));
  private final ToggleButton clusterEntry;

  /** True once Page Up or Page Down has been used to move between cards. */
  private boolean remoteHasChosen;

  /**
   * Creates the screen.
   *
   * @param gallery the folder with the recorded lectures
   * @param output the folder with the traces of failed tests; null to list none, because a class is
   *     watching
   * @param recent the runs opened last, the latest first
   * @param startCluster starts a live cluster
   * @param background draws the thumbnails, which takes longer than showing the titles
   */
  public StartView(
      Path gallery,
      @Nullable Path output,
      List<Path> recent,
      Consumer<Path> open,
      WhatIfController manualRuns,
      Consumer<LiveSession.Setup> startCluster,
      Executor background) {
    runCards = new RunCards(open, background);
    clusterPage = new ClusterPage(startCluster, background);
    List<FailedTest> failures =
        output == null ? List.of() : FailedTest.readAll(output, MAX_FAILURES);
    addFailures(failures);
    List<Path> failedTraces =
        failures.stream().map(FailedTest::trace).map(CourseLectures::normalize).toList();
    Predicate<Path> isListedElsewhere =
        run -> CourseLectures.contains(run, gallery) || failedTraces.contains(run);
    addRecentRuns(recent.stream().filter(isListedElsewhere.negate()).limit(MAX_RECENT).toList());
    if (!userRunsPane.getChildren().isEmpty()) {
      setBottom(userRunsPane);
    }

    menu.getChildren().add(Styles.label("Try it yourself", "group"));
    clusterEntry = addMenuEntry(Icon.CLUSTER.node(), "Run a live cluster", clusterPage::build);
    if (CourseLectures.teachesPaxos()) {
      addManualEntries(manualRuns);
    }
    Map<String, List<Path>> labs = CourseLectures.byLab(gallery);
    addLabEntries(labs, CourseLectures.currentLabTitle(labs, recent, failures).orElse(null));
    ScrollPane side = new ScrollPane(menu);
    side.setFitToHeight(true);
    setLeft(side);
    setCenter(page);

    getStyleClass().add("start");
    styleProperty().bind(widthProperty().map(StartView::fontStyle));
  }

  private static String fontStyle(Number width) {
    int size = Math.clamp(width.intValue() / WIDTH_EM, MIN_FONT_SIZE, MAX_FONT_SIZE);
    return "-fx-font-size: " + size + "px;";
  }

  /** Adds a button above the recent runs that returns to a live cluster which is still open. */
  public void offerOpenCluster(String title, Runnable show) {
    Button back = Styles.button(Icon.CLUSTER, title + " (still open)", "Return to it", show, "row");
    recentRuns.getChildren().add(1, back); // Below the heading.
    if (recentRuns.getParent() == null) {
      userRunsPane.getChildren().add(recentRuns);
    }
    setBottom(userRunsPane);
  }

  /** Turns to the page that starts a live cluster. */
  public void showClusters() {
    clusterEntry.setSelected(true);
  }

  /** Focuses the first failed test, or else the first card of the page. */
  @Override
  public void requestFocus() {
    Node failure = lookup(".mistake");
    Node first = failure != null ? failure : page.getContent().lookup(".card");
    (first != null ? first : page).requestFocus();
  }

  /**
   * Handles the keys of a presenter's remote control, and returns false for other keys.
   *
   * @param coversRun true if a run is open behind this screen. F5 is then left to the caller, which
   *     presents that run, unless the remote has chosen a card
   */
  public boolean handleKey(KeyEvent key, boolean coversRun) {
    if (key.getCode() == KeyCode.PAGE_DOWN || key.getCode() == KeyCode.PAGE_UP) {
      remoteHasChosen = true;
      moveFocus(key.getCode() == KeyCode.PAGE_DOWN ? FORWARDS : BACKWARDS);
      return true;
    } else if (key.getCode() == KeyCode.F5 && (remoteHasChosen || !coversRun)) {
      openFocusedOrFirstCard();
      return true;
    }
    return false;
  }

  private void openFocusedOrFirstCard() {
    List<Node> cards = pageCards();
    if (!cards.isEmpty()) {
      int focusedIndex = cards.indexOf(getScene().getFocusOwner());
      KeyEvent plainEnter =
          new KeyEvent(KeyEvent.KEY_PRESSED, "", "", KeyCode.ENTER, false, false, false, false);
      cards.get(Math.max(0, focusedIndex)).fireEvent(plainEnter);
    }
  }

  private List<Node> pageCards() {
    applyCss();
    if (page.getContent().lookup(".cards") instanceof CardGrid grid) {
      return grid.getChildren().stream().filter(card -> !card.isDisabled()).toList();
    }
    return List.of();
  }

  /**
   * Focuses the next or previous card. Past either end of the page, continues on the adjacent page
   * of the menu.
   */
  private void moveFocus(MoveDirection direction) {
    List<Node> cards = pageCards();
    int focusedIndex = cards.indexOf(getScene().getFocusOwner());
    int nextIndex = focusedIndex < 0 ? 0 : focusedIndex + direction.sign();
    if (nextIndex < 0 || nextIndex >= cards.size()) {
      List<Toggle> pages = menuEntries.getToggles();
      int adjacentPage =
          Math.floorMod(
              pages.indexOf(menuEntries.getSelectedToggle()) + direction.sign(), pages.size());
      selectEntry((ToggleButton) pages.get(adjacentPage));
      cards = pageCards();
      nextIndex = direction.isForwards() ? 0 : cards.size() - 1;
    }
    if (!cards.isEmpty()) {
      cards.get(nextIndex).requestFocus();
      page.setVvalue((double) nextIndex / Math.max(1, cards.size() - 1));
    }
  }

  // ---- the user's own runs ----

  private void addFailures(List<FailedTest> failures) {
    if (failures.isEmpty()) {
      return;
    }
    HBox row = Styles.styled(new GrowingRow(), "mistakes");
    failures.stream().map(runCards::failureCard).forEach(row.getChildren()::add);

    userRunsPane.getStyleClass().add("failed");
    VBox section = new VBox(6, Styles.label("Your latest failed runs", "heading"), row);
    userRunsPane.getChildren().add(Styles.growing(section));
  }

  /** Lists the recent runs by title, adding the file name where two titles are equal. */
  private void addRecentRuns(List<Path> traces) {
    List<String> titles = traces.stream().map(RunTitles::read).toList();
    for (Path trace : traces) {
      String title = titles.get(traces.indexOf(trace));
      String filePrefix =
          Collections.frequency(titles, title) > 1 ? trace.getFileName() + "  " : "";
      Runnable open = () -> runCards.open().accept(trace);
      Button button = Styles.button(Icon.PLAY, filePrefix + title, "Open " + trace, open, "row");
      button.setMinWidth(0);
      button.setWrapText(true);
      button.setMinHeight(USE_PREF_SIZE);
      recentRuns.getChildren().add(button);
    }
    if (!traces.isEmpty()) {
      userRunsPane.getChildren().add(recentRuns);
    }
  }

  // ---- the menu ----

  /** Adds a numbered entry for each lab, given the lectures by lab title. */
  private void addLabEntries(Map<String, List<Path>> labs, @Nullable String selectedTitle) {
    if (labs.isEmpty()) {
      page.setContent(CardGrid.page("No runs yet", "Open a trace with Ctrl+O, or drop one here."));
      return;
    }
    menu.getChildren().add(Styles.label("The labs of the course", "group"));
    int entriesAbove = menuEntries.getToggles().size();
    labs.forEach((title, runs) -> {
      String number = String.valueOf(menuEntries.getToggles().size() - entriesAbove + 1);
      ToggleButton entry =
          addMenuEntry(Styles.label(number, "number"), title, () -> labPage(title, runs));
      entry.setSelected(title.equals(selectedTitle));
    });
  }

  private Node labPage(String title, List<Path> runs) {
    String count = runs.size() == 1 ? "A short lecture" : runs.size() + " short lectures";
    String description = count + ". Click one, or choose with Page Down and start with F5.";
    VBox labPage = CardGrid.page(title, description, new CardGrid(runCards.lectureCards(runs)));
    clusterPage.button(title, runs).ifPresent(button -> CardGrid.putBesideTitle(labPage, button));
    return labPage;
  }

  private void addManualEntries(WhatIfController manualRuns) {
    addMenuEntry(Icon.PLAY.node(), "Play by hand", () -> ManualRunPages.newRunPage(manualRuns));
    List<DisabledRule> rules = DisabledRule.all(ProjectRoot.ofProcess());
    if (!rules.isEmpty()) {
      addMenuEntry(
          Icon.BRANCH.node(),
          "Switch off a rule",
          () -> ManualRunPages.disableRulePage(rules, manualRuns));
    }
  }

  /** Adds a menu entry, whose page is built when it is selected. */
  private ToggleButton addMenuEntry(Node icon, String title, Supplier<Node> content) {
    ToggleButton entry = new ToggleButton(title, icon);
    entry.setMnemonicParsing(false);
    entry.setToggleGroup(menuEntries);
    entry.setMinHeight(USE_PREF_SIZE);
    entry.setOnAction(_ -> selectEntry(entry));
    entry
        .selectedProperty()
        .addListener((_, _, isSelected) -> {
          if (isSelected) {
            page.setContent(content.get());
            page.setVvalue(0);
          }
        });
    menu.getChildren().add(entry);
    return entry;
  }

  /**
   * Selects an entry, even if a second click has just toggled it off. Moves the focus to its page,
   * so that Enter and Page Down work there.
   */
  private void selectEntry(ToggleButton entry) {
    entry.setSelected(true);
    page.applyCss();
    Objects.requireNonNullElse(page.getContent().lookup(".card"), entry).requestFocus();
  }
}
