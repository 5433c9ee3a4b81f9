package paxoslab.visualizer.view;

import java.util.List;
import javafx.scene.control.Button;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.layout.HBox;
import org.jspecify.annotations.Nullable;
import paxoslab.explore.LiveRun;
import paxoslab.trace.Header;
import paxoslab.visualizer.view.run.RunTitles;
import paxoslab.visualizer.view.start.Chapters;
import paxoslab.visualizer.view.widgets.Icon;
import paxoslab.visualizer.view.widgets.Styles;

/** The top bar, with the open run's title and its commands. */
final class TopBar extends HBox {
  private static final double NARROW = 900;

  private final Label title = Styles.label("", "strong");
  private final Label about = Styles.label("", "quiet");
  private final Button whatIf;
  private final Button cluster;
  private final Button present;
  private final String course;

  /** Creates the bar, which shows the course's name while no run is open. */
  TopBar(LabPane window, String course) {
    this.course = course;
    Controls controls = window.controls;
    Screens screens = window.screens;
    Button open = Styles.button(Icon.OPEN, "Open", "Open a trace (Ctrl+O)", controls::chooseFile);
    String forClass = "Present to a class (F5)";
    present = Styles.button(Icon.PRESENT, "Present", forClass, controls::present);
    String another = "What if another message came next? (W)";
    whatIf = Styles.button(Icon.BRANCH, "What if…", another, controls::toggleWhatIf);
    String ring = "The servers and their messages at this moment (K)";
    cluster = Styles.button(Icon.CLUSTER, "Cluster", ring, window.cluster::showOpenRun);
    String gallery = "The gallery, and the runs opened last (G)";
    Button home = Styles.button(Icon.HOME, "", gallery, window::toggleStart);
    Button theme = Styles.button(Icon.THEME, "", "Dark or light (T)", window::otherTheme);
    MenuButton more = more(window, controls, screens);
    getChildren()
        .addAll(home, title, about, Styles.space(), open, cluster, whatIf, present, theme, more);
    getStyleClass().addAll("below", "bar", "top-bar");
    widthProperty().addListener((o, was, is) -> fit(is.doubleValue() >= NARROW, open));
  }

  /** Shows only icons if the window is too narrow for labels. */
  private void fit(boolean wide, Button open) {
    ContentDisplay display = wide ? ContentDisplay.LEFT : ContentDisplay.GRAPHIC_ONLY;
    List.of(open, cluster, whatIf, present).forEach(button -> button.setContentDisplay(display));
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

  /** Shows the run's title, or the course's name on the start page. */
  void show(@Nullable Header header, boolean branches) {
    title.setText(header == null ? course : RunTitles.withId(header));
    about.setText(header == null ? "" : "seed " + header.seed() + ", " + nodes(header));
    Styles.shown(present, header != null);
    Styles.shown(cluster, header != null);
    // A manual run needs no "what if".
    boolean byHand = header != null && header.scenario().equals(LiveRun.SCENARIO);
    Styles.shown(whatIf, header != null && !byHand && branches);
  }

  private static String nodes(Header header) {
    int clients = header.nodes().size() - header.peers();
    String servers = header.peers() + (header.peers() == 1 ? " server, " : " servers, ");
    String withClients = servers + clients + (clients == 1 ? " client" : " clients");
    return clients == 0 ? header.peers() + " peers" : withClients;
  }
}
