package paxoslab.visualizer.view;

import java.util.List;
import javafx.scene.control.Button;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.layout.HBox;
import paxoslab.explore.LiveRun;
import paxoslab.trace.Header;
import paxoslab.visualizer.cluster.live.ClusterPlayer;
import paxoslab.visualizer.view.run.RunTitles;
import paxoslab.visualizer.view.start.Chapters;
import paxoslab.visualizer.view.widgets.Icon;
import paxoslab.visualizer.view.widgets.Styles;

/** The top bar of all screens, with the run's title, its views and its commands. */
final class TopBar extends HBox {
  private static final double NARROW = 1100;

  private final Label title = Styles.label("", "strong");
  private final Label about = Styles.label("", "quiet");
  private final LabPane window;
  private final Button resume;
  private final Button diagram;
  private final Button code;
  private final Button whatIf;
  private final Button cluster;
  private final Button present;
  private final String course;

  /** Creates the bar, which shows the course's name while no run is open. */
  TopBar(LabPane window, String course) {
    this.window = window;
    this.course = course;
    Controls controls = window.controls;
    Screens screens = window.screens;
    Button open = Styles.button(Icon.OPEN, "Open", "Open a trace (Ctrl+O)", controls::chooseFile);
    String forClass = "Present to a class (F5)";
    present = Styles.button(Icon.PRESENT, "Present", forClass, controls::present);
    String another = "What if another message came next? (W)";
    whatIf = Styles.button(Icon.BRANCH, "What if…", another, controls::toggleWhatIf);
    String ring = "The servers and their messages at this moment (K)";
    cluster = Styles.button(Icon.CLUSTER, "Cluster", ring, this::showCluster);
    diagram =
        Styles.button(
            Icon.DIAGRAM,
            "Diagram",
            "The space-time diagram (K from the cluster, Esc from a what-if)",
            controls::showDiagram);
    code =
        Styles.button(
            Icon.CODE,
            "Code",
            "Show or hide the lines that ran, and the variables (D)",
            controls::toggleCode);
    resume =
        Styles.button(
            null, "Take control", "Continue this run (O)", window.cluster.runs::resume, "framed");
    screens.desk.debugging.addListener((o, was, is) -> update());
    String gallery = "The gallery, and the runs opened last (G)";
    Button home = Styles.button(Icon.HOME, "", gallery, window::toggleStart);
    Button theme = Styles.button(Icon.THEME, "", "Dark or light (T)", window::otherTheme);
    MenuButton more = more(window, controls, screens);
    getChildren()
        .addAll(
            home,
            title,
            about,
            Styles.space(),
            resume,
            diagram,
            cluster,
            whatIf,
            code,
            present,
            open,
            theme,
            more);
    getStyleClass().addAll("below", "bar", "top-bar");
    widthProperty().addListener((o, was, is) -> fit(is.doubleValue() >= NARROW, open));
  }

  private void showCluster() {
    if (!window.cluster.isShown()) {
      window.branches.leave();
      window.cluster.showOpenRun();
    }
  }

  /** Shows only icons if the window is too narrow for labels. */
  private void fit(boolean wide, Button open) {
    ContentDisplay display = wide ? ContentDisplay.LEFT : ContentDisplay.GRAPHIC_ONLY;
    List.of(open, diagram, cluster, whatIf, code, present)
        .forEach(button -> button.setContentDisplay(display));
    Styles.shown(about, wide);
  }

  /** A menu with the commands of the keyboard shortcuts. */
  private MenuButton more(LabPane window, Controls controls, Screens screens) {
    MenuButton menu = new MenuButton("", Icon.MORE.node());
    menu.setAccessibleText("More");
    Styles.tooltip(menu, "More");
    MenuItem story =
        Styles.item("Export the violation as a page", controls.files()::exportViolationPage);
    MenuItem quiz = Styles.item("Quiz (Q)", screens::toggleQuiz);
    List<MenuItem> ofRun =
        List.of(
            Styles.item("Note on this event (M)", window.notes::write),
            new SeparatorMenuItem(),
            Styles.item("Next violation (V)", () -> window.player.move(at -> at.toFinding(true))),
            Styles.item("The violated rule (R)", screens.desk::showRule),
            Styles.item("More or fewer events (E)", window.player::toggleAll),
            Styles.item("Search the events (/)", screens::search),
            new SeparatorMenuItem(),
            quiz,
            Styles.item("Export as an image or page (Ctrl+E)", controls.files()::export),
            story);
    menu.setOnShowing(
        e -> {
          ofRun.forEach(item -> item.setDisable(!window.watches()));
          story.setDisable(story.isDisable() || window.run().timeline().findingIndexes().isEmpty());
          quiz.setDisable(quiz.isDisable() || screens.question().isEmpty());
        });
    menu.getItems().add(Styles.item("Gallery and latest runs (G)", window::toggleStart));
    if (Chapters.teachPaxos()) {
      menu.getItems().add(Styles.item("Play by hand (L)", controls::playByHand));
    }
    menu.getItems().addAll(ofRun);
    menu.getItems().add(Styles.item("Full screen (F11)", window::toggleFullScreen));
    menu.getItems().add(Styles.item("Keys (?)", screens::toggleHelp));
    return menu;
  }

  /** Shows the run's title and marks its view, or shows the course's name on the start page. */
  void update() {
    ClusterPlayer ring = window.cluster.isShown() ? window.cluster.player() : null;
    boolean hasRun = ring != null || window.watches();
    boolean live = ring != null && ring.session().isPresent();
    Header header =
        (ring == null ? window.run().timeline() : ring.run().timeline()).trace().header();
    String origin =
        live && header.solution() != null
            ? header.solution().replace("skeleton", "your code")
            : "seed " + header.seed();
    title.setText(hasRun ? RunTitles.withId(header) : course);
    about.setText(hasRun ? origin + ", " + nodes(header) : "");

    List.of(diagram, cluster, present).forEach(button -> Styles.shown(button, hasRun));
    Styles.shown(resume, ring != null && window.cluster.runs.canResume(ring));
    Styles.shown(code, live || (hasRun && window.screens.desk.hasCode()));
    boolean byHand = header.scenario().equals(LiveRun.SCENARIO);
    Styles.shown(whatIf, hasRun && !live && (byHand || window.offersWhatIf));
    whatIf.setText(byHand ? "By hand" : "What if…");
    diagram.setText(ring != null && window.cluster.returnsToSlide() ? "Slide" : "Diagram");

    boolean atDesk = window.screen() == window.screens.desk;
    Styles.toggle(diagram, "now", atDesk);
    Styles.toggle(cluster, "now", ring != null);
    Styles.toggle(whatIf, "now", window.screens.showsWhatIf());
    Styles.toggle(code, "now", atDesk && window.screens.desk.debugging.get());
  }

  private static String nodes(Header header) {
    int clients = header.nodes().size() - header.peers();
    String servers = header.peers() + (header.peers() == 1 ? " server, " : " servers, ");
    String withClients = servers + clients + (clients == 1 ? " client" : " clients");
    return clients == 0 ? header.peers() + " peers" : withClients;
  }
}
