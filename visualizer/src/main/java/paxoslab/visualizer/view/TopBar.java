package paxoslab.visualizer.view;

import java.util.List;
import java.util.Optional;
import javafx.scene.control.Button;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.layout.HBox;
import paxoslab.explore.LiveRun;
import paxoslab.trace.Header;
import paxoslab.util.Phrases;
import paxoslab.visualizer.cluster.live.ClusterPlayer;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.view.run.RunTitles;
import paxoslab.visualizer.view.start.CourseLectures;
import paxoslab.visualizer.view.widgets.Icon;
import paxoslab.visualizer.view.widgets.Styles;

/** The top bar of all screens, with the run's title, its views and its commands. */
final class TopBar extends HBox {
  private static final double MIN_WIDTH_FOR_LABELS = 1100;

  private final Label title = Styles.label("", "strong");
  private final Label subtitle = Styles.label("", "quiet");
  private final LabPane window;
  private final Button galleryButton;
  private final Button resumeButton;
  private final Button diagramButton;
  private final Button codeButton;
  private final Button whatIfButton;
  private final Button clusterButton;
  private final Button presentButton;
  private final String course;

  /** The title outside of a test's named scenarios. */
  private String runTitle = "";

  /** Creates the bar, which shows the course's name while no run is open. */
  TopBar(LabPane window, String course) {
    this.window = window;
    this.course = course;
    WindowCommands controls = window.controls;
    ScreenSwitcher screens = window.screens;
    Button openButton =
        Styles.button(Icon.OPEN, "Open", "Open a trace (Ctrl+O)", controls.files()::chooseTrace);
    String presentTooltip = "Present to a class (F5)";
    presentButton = Styles.button(Icon.PRESENT, "Present", presentTooltip, controls::present);
    String whatIfTooltip = "What if another message came next? (W)";
    whatIfButton = Styles.button(Icon.BRANCH, "What if…", whatIfTooltip, controls::toggleWhatIf);
    String clusterTooltip = "The servers and their messages at this moment (K)";
    clusterButton = Styles.button(Icon.CLUSTER, "Cluster", clusterTooltip, this::showCluster);
    diagramButton =
        Styles.button(
            Icon.DIAGRAM,
            "Diagram",
            "The space-time diagram (K from the cluster, Esc from a what-if)",
            controls::showDiagram);
    codeButton =
        Styles.button(
            Icon.CODE,
            "Code",
            "Show or hide the lines that ran, and the variables (D)",
            controls::toggleDebugger);
    resumeButton =
        Styles.textButton(
            "Take control", "Continue this run (L)", window.cluster.liveRuns::resume, "framed");
    screens.desk.debugging.addListener((_, _, _) -> update());
    String galleryTooltip = "The gallery, and the runs opened last (G)";
    galleryButton = Styles.button(Icon.GALLERY, "Gallery", galleryTooltip, window::toggleStart);
    Button theme = Styles.button(Icon.THEME, "", "Dark or light (T)", window::otherTheme);
    MenuButton more = createMoreMenu(window, controls, screens);
    getChildren()
        .addAll(
            galleryButton,
            title,
            subtitle,
            Styles.spacer(),
            resumeButton,
            diagramButton,
            clusterButton,
            whatIfButton,
            codeButton,
            presentButton,
            openButton,
            theme,
            more);
    getStyleClass().addAll("below", "bar", "top-bar");
    widthProperty()
        .addListener((_, _, newValue) ->
            adaptToWidth(newValue.doubleValue() >= MIN_WIDTH_FOR_LABELS, openButton));
  }

  private void showCluster() {
    if (!window.cluster.isShown()) {
      window.branches.leave();
      window.cluster.showOpenRun();
    }
  }

  /** Shows only icons if the window is too narrow for labels. */
  private void adaptToWidth(boolean wide, Button openButton) {
    ContentDisplay display = wide ? ContentDisplay.LEFT : ContentDisplay.GRAPHIC_ONLY;
    List.of(
            galleryButton,
            openButton,
            diagramButton,
            clusterButton,
            whatIfButton,
            codeButton,
            presentButton)
        .forEach(button -> button.setContentDisplay(display));
    updateTitle();
  }

  /** A menu with the commands of the keyboard shortcuts. */
  private MenuButton createMoreMenu(
      LabPane window, WindowCommands controls, ScreenSwitcher screens) {
    MenuButton menu = new MenuButton("", Icon.MORE.node());
    menu.setAccessibleText("More");
    Styles.setTooltip(menu, "More");
    List<MenuItem> itemsNeedingViolation =
        List.of(
            Styles.menuItem(
                "Next violation (V)",
                () -> window.player.move(playhead -> playhead.toFinding(true))),
            Styles.menuItem("The violated rule (U)", screens.desk::showRule),
            Styles.menuItem(
                "Export the violation as a page", controls.files()::exportViolationPage));
    List<MenuItem> itemsNeedingRun =
        List.of(
            Styles.menuItem("Note on this slide (Ctrl+N)", new NoteTargets(window)::openEditor),
            Styles.menuItem("Search the events (/)", screens::openSearch),
            Styles.menuItem(
                "Export as slides, an image or a page (Ctrl+E)", controls.files()::export));
    menu.setOnShowing(_ -> {
      boolean hasViolation =
          window.showsRun() && !window.run().timeline().findingIndexes().isEmpty();
      itemsNeedingViolation.forEach(item -> item.setVisible(hasViolation));
      itemsNeedingRun.forEach(item -> item.setDisable(!window.showsRun()));
      // The cluster view takes notes too.
      itemsNeedingRun.getFirst().setDisable(!window.showsRun() && !window.cluster.isShown());
    });
    if (CourseLectures.teachesPaxos()) {
      menu.getItems().add(Styles.menuItem("Play by hand (L)", controls::resumeInteractiveRun));
      menu.getItems().add(new SeparatorMenuItem());
    }
    menu.getItems().addAll(itemsNeedingRun);
    menu.getItems().addAll(itemsNeedingViolation);
    menu.getItems().add(new SeparatorMenuItem());
    menu.getItems().add(Styles.menuItem("Keys (?)", screens::toggleHelp));
    return menu;
  }

  /**
   * Shows the run's title, or the course's name if no run is shown. Shows the buttons that apply,
   * and highlights that of the current view.
   */
  void update() {
    ClusterPlayer clusterPlayer = window.cluster.isShown() ? window.cluster.player() : null;
    boolean hasRun = clusterPlayer != null || window.showsRun();
    boolean isLive = clusterPlayer != null && clusterPlayer.session().isPresent();
    Header header =
        (clusterPlayer == null ? window.run().timeline() : clusterPlayer.run().timeline())
            .trace()
            .header();
    String origin =
        isLive && header.solution() != null
            ? header.solution().replace("skeleton", "your code")
            : "seed " + header.seed();
    runTitle = hasRun ? RunTitles.withId(header) : course;
    updateTitle();
    subtitle.setText(hasRun ? origin + ", " + describeNodes(header) : "");

    List.of(diagramButton, clusterButton, presentButton)
        .forEach(button -> Styles.setShown(button, hasRun));
    Styles.setShown(
        resumeButton, clusterPlayer != null && window.cluster.liveRuns.canResume(clusterPlayer));
    Styles.setShown(codeButton, isLive || (hasRun && window.screens.desk.canDebug()));
    boolean isManualRun = header.scenario().equals(LiveRun.SCENARIO);
    Styles.setShown(whatIfButton, hasRun && !isLive && (isManualRun || window.offersWhatIf));
    whatIfButton.setText(isManualRun ? "By hand" : "What if…");
    diagramButton.setText(
        clusterPlayer != null && window.cluster.returnsToSlide() ? "Slide" : "Diagram");

    boolean atDesk = window.screen() == window.screens.desk;
    Styles.setStyleClass(diagramButton, "now", atDesk);
    Styles.setStyleClass(clusterButton, "now", clusterPlayer != null);
    Styles.setStyleClass(whatIfButton, "now", window.screens.showsWhatIf());
    Styles.setStyleClass(codeButton, "now", atDesk && window.screens.desk.debugging.get());
  }

  /** Names the scenario at the diagram's playhead instead of the test, because both don't fit. */
  void updateTitle() {
    Timeline run = window.run().timeline();
    Optional<String> scenario =
        window.showsRun() ? run.scenarioAt(window.index()) : Optional.empty();
    String testId = run.trace().header().scenario();
    title.setText(scenario.map(name -> testId + " › " + name).orElse(runTitle));
    Styles.setShown(subtitle, getWidth() >= MIN_WIDTH_FOR_LABELS && scenario.isEmpty());
  }

  private static String describeNodes(Header header) {
    int clients = header.nodes().size() - header.peers();
    String withClients =
        Phrases.count(header.peers(), "server") + ", " + Phrases.count(clients, "client");
    return clients == 0 ? header.peers() + " peers" : withClients;
  }
}
