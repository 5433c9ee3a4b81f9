package paxoslab.visualizer.view.start;

import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.Toggle;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.ToggleGroup;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import paxoslab.config.ProjectRoot;
import paxoslab.explore.LiveRun;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Rules;
import paxoslab.visualizer.branch.DisabledRule;
import paxoslab.visualizer.cluster.live.LiveSession;
import paxoslab.visualizer.view.run.RunTitles;
import paxoslab.visualizer.view.whatif.Branches;
import paxoslab.visualizer.view.widgets.Icon;
import paxoslab.visualizer.view.widgets.Styles;

/**
 * The start page. The last test run's failures and the recent runs come first, then the live
 * cluster and the course's labs in order, beside the selected lab's runs.
 */
public final class StartView extends BorderPane {
  private static final int MAX_FAILURES = 2;
  private static final int MAX_RECENT = 3;

  /** The window's width in em, so that the font grows with a large window. */
  private static final int LETTERS = 85;

  private final RunCards cards;
  private final ClusterPage clusterPage;
  private final VBox menu = Styles.styled(new VBox(), "labs");
  private final ToggleGroup entries = new ToggleGroup();
  private final ScrollPane page = new ScrollPane(new VBox());
  private final HBox own = Styles.styled(new HBox(), "own", "below");
  private final VBox recentRuns = new VBox(2, Styles.label("Continue", "heading"));
  private final ToggleButton clusters;
  private boolean remoteHasChosen;

  /**
   * Creates the page.
   *
   * @param output the folder with the traces of failed tests
   * @param recent the runs opened last, the latest first
   * @param cluster starts a live cluster
   * @param background draws the thumbnails, which takes longer than showing the titles
   */
  public StartView(
      Path gallery,
      Path output,
      List<Path> recent,
      Consumer<Path> open,
      Branches live,
      Consumer<LiveSession.Setup> cluster,
      Executor background) {
    cards = new RunCards(open, background);
    clusterPage = new ClusterPage(cluster, background);
    List<FailedTest> failures = FailedTest.in(output, MAX_FAILURES);
    addFailures(failures);
    List<Path> failed = failures.stream().map(FailedTest::trace).map(Chapters::normal).toList();
    Predicate<Path> elsewhere = run -> Chapters.holds(run, gallery) || failed.contains(run);
    recent(recent.stream().filter(elsewhere.negate()).limit(MAX_RECENT).toList());
    if (!failures.isEmpty()) {
      setTop(own);
    } else if (!own.getChildren().isEmpty()) {
      putBelow();
    }

    menu.getChildren().add(Styles.label("Try it yourself", "group"));
    clusters = entry(Icon.CLUSTER.node(), "Run a live cluster", clusterPage::build);
    if (Chapters.teachPaxos()) {
      addManualEntries(live);
    }
    Map<String, List<Path>> labs = Chapters.in(gallery);
    labs(labs, Chapters.current(labs, recent, failures));
    ScrollPane side = new ScrollPane(menu);
    side.setFitToHeight(true);
    setLeft(side);
    setCenter(page);

    getStyleClass().add("start");
    styleProperty().bind(widthProperty().map(StartView::letters));
  }

  private static String letters(Number width) {
    return "-fx-font-size: " + Math.max(14, Math.min(20, width.intValue() / LETTERS)) + "px;";
  }

  /** At the top, the list of recent runs would move the menu from one visit to the next. */
  private void putBelow() {
    own.getStyleClass().setAll("own", "above");
    setBottom(own);
  }

  /** Offers a live cluster that is still open, before the saved runs. */
  public void offerOpenCluster(String title, Runnable show) {
    Button back = Styles.button(Icon.CLUSTER, title + " (still open)", "Return to it", show, "row");
    recentRuns.getChildren().add(1, back);
    if (recentRuns.getParent() == null) {
      own.getChildren().add(recentRuns);
    }
    if (getTop() == null) {
      putBelow();
    }
  }

  /** Turns to the page that starts a live cluster. */
  public void showClusters() {
    clusters.setSelected(true);
  }

  /** Focuses the card that most users will want first. */
  @Override
  public void requestFocus() {
    Node failure = lookup(".mistake");
    Node first = failure != null ? failure : page.getContent().lookup(".card");
    (first != null ? first : page).requestFocus();
  }

  /**
   * Lets a presenter's remote choose and open a card; false for other keys.
   *
   * @param coversRun true if F5 should return to an open run, unless the remote has chosen a card
   */
  public boolean press(KeyEvent key, boolean coversRun) {
    if (key.getCode() == KeyCode.PAGE_DOWN || key.getCode() == KeyCode.PAGE_UP) {
      remoteHasChosen = true;
      moveFocus(key.getCode() == KeyCode.PAGE_DOWN ? 1 : -1);
      return true;
    } else if (key.getCode() == KeyCode.F5 && (remoteHasChosen || !coversRun)) {
      List<Node> all = pageCards();
      Node focused = getScene().getFocusOwner();
      boolean isCard = focused != null && focused.getStyleClass().contains("card");
      if (isCard || !all.isEmpty()) {
        KeyEvent enter =
            new KeyEvent(KeyEvent.KEY_PRESSED, "", "", KeyCode.ENTER, false, false, false, false);
        (isCard ? focused : all.get(0)).fireEvent(enter);
      }
      return true;
    }
    return false;
  }

  private List<Node> pageCards() {
    applyCss();
    if (page.getContent().lookup(".cards") instanceof Cards grid) {
      return grid.getChildren().stream().filter(card -> !card.isDisabled()).toList();
    }
    return List.of();
  }

  /** Moves to the next or previous card, and past the last one to the next page of the menu. */
  private void moveFocus(int direction) {
    List<Node> all = pageCards();
    int place = all.indexOf(getScene().getFocusOwner());
    int next = place < 0 ? 0 : place + direction;
    if (next < 0 || next >= all.size()) {
      List<Toggle> pages = entries.getToggles();
      int other =
          Math.floorMod(pages.indexOf(entries.getSelectedToggle()) + direction, pages.size());
      choose((ToggleButton) pages.get(other));
      all = pageCards();
      next = direction > 0 ? 0 : all.size() - 1;
    }
    if (!all.isEmpty()) {
      all.get(next).requestFocus();
      page.setVvalue((double) next / Math.max(1, all.size() - 1));
    }
  }

  // ---- the user's own runs ----

  private void addFailures(List<FailedTest> all) {
    if (all.isEmpty()) {
      return;
    }
    HBox row = Styles.styled(new HBox(), "mistakes");
    all.stream().map(cards::of).forEach(row.getChildren()::add);

    VBox found = new VBox(6, Styles.label("Your latest failed runs", "heading"), row);
    own.getChildren().add(Styles.growing(found));
  }

  /** Lists the recent runs by title, adding the file name where two titles are equal. */
  private void recent(List<Path> latest) {
    List<String> titles = latest.stream().map(RunTitles::of).toList();
    for (Path trace : latest) {
      String title = titles.get(latest.indexOf(trace));
      String file = Collections.frequency(titles, title) > 1 ? trace.getFileName() + "  " : "";
      Runnable open = () -> cards.open().accept(trace);
      recentRuns
          .getChildren()
          .add(Styles.button(Icon.PLAY, file + title, "Open " + trace, open, "row"));
    }
    if (!latest.isEmpty()) {
      own.getChildren().add(recentRuns);
    }
  }

  // ---- the course ----

  private void labs(Map<String, List<Path>> labs, String current) {
    if (labs.isEmpty()) {
      page.setContent(Cards.page("No runs yet", "Open a trace with Ctrl+O, or drop one here."));
      return;
    }
    menu.getChildren().add(Styles.label("The labs of the course", "group"));
    int above = entries.getToggles().size();
    labs.forEach(
        (title, runs) -> {
          String number = String.valueOf(entries.getToggles().size() - above + 1);
          ToggleButton entry = entry(Styles.label(number, "number"), title, () -> lab(title, runs));
          entry.setSelected(title.equals(current));
        });
  }

  private Node lab(String title, List<Path> runs) {
    String count = runs.size() == 1 ? "A short lecture" : runs.size() + " short lectures";
    String words = count + ". Click one, or choose with Page Down and start with F5.";
    VBox page = Cards.page(title, words, new Cards(cards.of(runs)));
    clusterPage.button(title, runs).ifPresent(live -> Cards.putBesideTitle(page, live));
    return page;
  }

  private void addManualEntries(Branches live) {
    entry(Icon.PLAY.node(), "Play by hand", () -> newPeers(live));
    List<DisabledRule> rules = DisabledRule.all(ProjectRoot.ofProcess());
    if (!rules.isEmpty()) {
      entry(Icon.BRANCH.node(), "Switch off a rule", () -> without(rules, live));
    }
  }

  /** Adds a menu entry, whose page is built when it is selected. */
  private ToggleButton entry(Node sign, String title, Supplier<Node> content) {
    ToggleButton entry = new ToggleButton(title, sign);
    entry.setMnemonicParsing(false);
    entry.setToggleGroup(entries);
    entry.setMinHeight(USE_PREF_SIZE);
    entry.setOnAction(e -> choose(entry));
    entry.selectedProperty().addListener((o, was, is) -> turn(is, content));
    menu.getChildren().add(entry);
    return entry;
  }

  /**
   * Keeps the entry selected on a second click, and moves the focus so that Enter and Page Down
   * work on its page.
   */
  private void choose(ToggleButton entry) {
    entry.setSelected(true);
    page.applyCss();
    Objects.requireNonNullElse(page.getContent().lookup(".card"), entry).requestFocus();
  }

  private void turn(boolean selected, Supplier<Node> content) {
    if (selected) {
      page.setContent(content.get());
      page.setVvalue(0);
    }
  }

  // ---- runs that begin without a trace ----

  /** The page that starts a manual run of new peers. */
  private static Node newPeers(Branches live) {
    ChoiceBox<Integer> peers =
        choice("How many peers", IntStream.rangeClosed(1, LiveRun.MOST_PEERS).boxed().toList());
    peers.setValue(3);
    Map<String, String> solutions = Branches.solutions();
    ChoiceBox<String> solution = choice("Whose peers", solutions.keySet());
    solution.setId("live-solution");
    Supplier<String> whose = () -> solutions.getOrDefault(solution.getValue(), Branches.USUAL);
    Runnable begin = () -> live.begin(whose.get(), peers.getValue());
    String does = "Start with new peers, and deliver each message yourself";
    Button start = Styles.button(null, "Start ▸", does, begin, "primary");
    start.setId("start-live");
    HBox row =
        new HBox(new Label("Play with"), peers, new Label("peers that run"), solution, start);
    String words =
        "You are the network between real peers, and decide whether each message arrives, is lost"
            + " or is late. Try to get two different values chosen: with correct peers, nobody can.";
    return Cards.page("Play Paxos by hand", words, Styles.styled(row, "how"));
  }

  static <T> ChoiceBox<T> choice(String name, Collection<T> offered) {
    ChoiceBox<T> choice = new ChoiceBox<>();
    choice.getItems().setAll(offered);
    choice.getSelectionModel().select(0);
    choice.setAccessibleText(name);
    return choice;
  }

  /** The page that starts two clusters, one of which lacks a rule. */
  private static Node without(List<DisabledRule> rules, Branches live) {
    return Cards.page(
        "Switch off a rule",
        "Two clusters get the same messages, but one lacks the rule that you choose here."
            + " Page Down shows how that cluster chooses two values, and then compares both.",
        new Cards(rules.stream().map(rule -> card(rule, live)).toList()));
  }

  private static Node card(DisabledRule without, Branches live) {
    RuleEntry rule = Rules.find(without.rule()).orElseThrow();
    VBox words =
        new VBox(Styles.text(rule.title(), "name"), Styles.text(rule.sentence(), "second"));
    VBox card = new VBox(Styles.growing(words), Styles.label("Switch it off ▸", "strong"));
    return Styles.clickable(
        card, "Switch off: " + rule.title(), () -> live.without(rule.id()), "card", "rule-card");
  }
}
