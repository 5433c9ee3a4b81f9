package paxoslab.visualizer.view;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import javafx.application.Platform;
import javafx.geometry.Insets;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.FileTrouble;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.branch.Branch;
import paxoslab.visualizer.drawing.Theme;

/**
 * The window's content: one of its screens (desk, class, two runs), the controls below, and a line
 * for what went wrong.
 */
final class LabPane extends BorderPane {
  private static final double SMALL_WIDTH = 1000;
  private static final double SMALL_HEIGHT = 660;

  private final Settings settings;
  private final Path gallery;
  final Transport player = new Transport(this);
  final Lecture lecture = new Lecture(this);
  final NoteBar notes = new NoteBar(this);
  final Notice notice = new Notice();
  final Controls controls;
  private final TopBar top;
  final Opener opener;
  final Branches branches;
  final Screens screens;
  final PlayerBar bar;
  private RunScreen run = RunScreen.NONE;

  /** The run that was opened, of which others may be branches. */
  RunScreen recorded = RunScreen.NONE;

  /** The file of the run; null if it was never saved. */
  @Nullable Path file;

  LabPane(String course, Path gallery, Settings settings, Branches.Opener solutions) {
    this.gallery = gallery;
    this.settings = settings;
    controls = new Controls(this, new RunFiles(this, settings, gallery));
    opener = new Opener(this, new Background("trace reader"), Platform::runLater);
    branches = new Branches(solutions, this);
    screens = new Screens(this, settings);
    top = new TopBar(this, course);
    bar = new PlayerBar(this);
    getStylesheets().add(Styles.SHEET);
    getStyleClass().add("lab");
    setTop(top);
    setCenter(new StackPane(screens, notice));
    StackPane.setMargin(notice, new Insets(16, 24, 60, 24));
    setBottom(new VBox(notes, bar));
    addEventFilter(KeyEvent.KEY_PRESSED, controls::onKey);
    screens.desk.lanes.setOnMouseClicked(e -> controls.click(e.getX(), e.getY()));

    controls.files().openWhatIsDropped();
    layoutBoundsProperty().addListener((o, was, is) -> small());
    setStyle(Styles.of(theme()));
  }

  /** In a small window texts are smaller, in a large one larger. */
  private void small() {
    Styles.toggle(this, "small", getWidth() < SMALL_WIDTH || getHeight() < SMALL_HEIGHT);
    Styles.toggle(
        this, "large", getWidth() > 1.6 * SMALL_WIDTH && getHeight() > 1.4 * SMALL_HEIGHT);
  }

  // ---- what is open ----

  /** Opens a file; if it can't be read, says why, and what was open stays open. */
  void open(Path path) {
    opener.open(path, TraceEvent.NONE);
  }

  /** The run that follows this one in the lecture, if it is part of one. */
  Optional<Path> next() {
    return file == null ? Optional.empty() : Chapters.after(file, gallery);
  }

  /** The run that was shown last is this file's; {@code anywhere} if nobody said where to begin. */
  void opened(Path path, boolean anywhere) {
    file = path;
    lecture.answered.clear();
    lecture.open(path);
    // A lecture begins at its beginning, a search for a mistake where it shows.
    if (anywhere && !lecture.isEmpty()) {
      player.goTo(lecture.stops.notes().firstKey());
    }
    switched();
    if (!lecture.isEmpty() && Chapters.holds(path, gallery)) {
      screens.lecture();
    }
    try {
      settings.addRecent(path);
    } catch (IOException e) {
      say("the list of runs opened last can't be kept: " + FileTrouble.inWords(e));
    }
  }

  /** Shows a run, at the event where its playhead is. */
  void show(RunScreen opened) {
    file = null;
    branches.opened();
    screens.opened();
    recorded = opened;
    display(opened);
  }

  /** Shows a run that was played here, standing at an event. */
  void show(Branch branch, int index, boolean byHand) {
    if (byHand) {
      opener.stop();
      file = null;
      screens.opened();
    }
    if (branch.number() == 0 && file != null) {
      // As it was recorded, a run has its notes.
      display(recorded);
      lecture.open(file);
    } else {
      display(RunScreen.of(branch.timeline()));
    }
    player.goTo(index);
  }

  /** Shows a run, or a branch of the one that is open. */
  private void display(RunScreen opened) {
    player.pause();
    // A note that is being written is about an event of the run before.
    Styles.shown(notes, false);
    run = opened;
    lecture.close();
    screens.show(opened);
    say("");
  }

  int index() {
    return run.index();
  }

  RunScreen run() {
    return run;
  }

  // ---- the screens ----

  /** To be done after another screen is shown. */
  void switched() {
    boolean toClass = screens.wantsAll();
    Styles.shown(top, !toClass);
    top.show(watches() ? run.timeline().trace().header() : null);
    Styles.shown(bar, !toClass && watches() && !(branches.isOn() && branches.hasChosen()));
    Styles.toggle(this, "present", toClass);
    moved();
    focus();
  }

  void focus() {
    screens.requestFocus();
  }

  void moved() {
    if (lecture.waits() && player.playing()) {
      player.pause();
    }
    screens.moved();
    branches.moved();
    bar.moved();
  }

  /** Leaves what is over the run, or before it: the last of it first. */
  void escape() {
    if (screens.help.isVisible()) {
      screens.toggleHelp();
    } else if (opener.stop()) {
      return; // It says so itself.
    } else if (notice.label.getText().startsWith("Rule: ")) {
      say("");
    } else if (starts()) {
      toggleStart();
    } else if (screens.wantsAll() && (!branches.isOn() || branches.isByHand())) {
      screens.togglePresent();
    } else if (branches.isOn()) {
      branches.toggle();
    } else if (screens.compares()) {
      screens.back();
    } else {
      screens.spotlight.off();
    }
  }

  /** Shows what there is to open, or, if that is shown, the run again, if there is one. */
  void toggleStart() {
    if (!starts()) {
      player.pause();
      Background background = new Background("gallery");
      screens.put(new StartView(gallery, settings, this::open, branches, background));
    } else if (branches.hasChosen()) {
      screens.put(screens.compare); // Elsewhere a branch would pass for the recorded run.
    } else if (run != RunScreen.NONE) {
      screens.back();
    }
  }

  boolean starts() {
    return screens.shown() instanceof StartView;
  }

  /** True while a run is on the screen, whichever that is. */
  boolean watches() {
    return run != RunScreen.NONE && !starts();
  }

  void beside(RunScreen other) {
    player.pause();
    recorded = run;
    branches.opened();
    screens.compare.compare(run, other);
    screens.put(screens.compare);
  }

  Theme theme() {
    return settings.flag("light", false) ? Theme.LIGHT : Theme.DARK;
  }

  void otherTheme() {
    settings.set("light", theme().equals(Theme.DARK));
    setStyle(Styles.of(theme()));
    lookupAll(".picture").forEach(picture -> ((CanvasView) picture).repaint());
  }

  /** True if the desk spaces events by virtual time, and not by their order. */
  boolean byTime() {
    return settings.flag("time", false);
  }

  void toggleSpacing() {
    settings.set("time", !byTime());
    screens.desk.lanes.repaint();
  }

  /** Tells how far something is, or what went wrong; nothing if the text is empty. */
  void say(String text) {
    notice.say(text);
  }

  /** Writes down how the window is left, and a run by hand that is in no file. */
  void leave() {
    try {
      branches.keep(settings);
      settings.save();
    } catch (IOException e) {
      say("how the window was left can't be kept: " + FileTrouble.inWords(e));
    }
  }
}
