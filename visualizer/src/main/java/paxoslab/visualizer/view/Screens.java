package paxoslab.visualizer.view;

import java.util.OptionalInt;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import paxoslab.visualizer.playback.narration.Quiz;
import paxoslab.visualizer.view.cluster.ClusterView;
import paxoslab.visualizer.view.debugger.DebuggerPane;
import paxoslab.visualizer.view.run.RunScreen;
import paxoslab.visualizer.view.whatif.Branches;
import paxoslab.visualizer.view.widgets.Notice;
import paxoslab.visualizer.view.widgets.Styles;

/** Switches between the screens: desk, slides, what-if and start page. */
final class Screens extends StackPane {
  final DeskView desk;
  final SlideView slide;

  final HelpPane help = new HelpPane();
  private final Region blank = Styles.styled(new Region(), "blank");
  private final SlideControls controls;
  private final PlaybackController player;
  private final Notice notice;
  private final Branches branches;
  private final Runnable switched;
  final Spotlight spotlight;
  private boolean presents;

  /** True if opening a lecture switched to the slides, whatever was shown before. */
  private boolean lectures;

  /**
   * Creates the screens, with the desk in front.
   *
   * @param switched runs after each switch of screen
   */
  Screens(
      PlaybackController player,
      Lecture lecture,
      Notice notice,
      Settings settings,
      DebuggerPane.Opener debuggers,
      Branches branches,
      SlideControls controls,
      Runnable switched) {
    this.player = player;
    this.notice = notice;
    this.branches = branches;
    this.controls = controls;
    this.switched = switched;
    this.slide = new SlideView(player, lecture);
    this.desk = new DeskView(player, lecture, notice, settings, debuggers);
    this.spotlight = new Spotlight(player, desk.lanes, slide);
    getChildren().setAll(desk, controls, help, blank);
    blank.setVisible(false);
    blank.setOnMouseClicked(e -> blank(false));
    addEventFilter(
        MouseEvent.MOUSE_MOVED,
        e -> {
          if (wantsAll()) {
            controls.reveal();
          }
        });
  }

  /** Called when another file is opened. Leaves presentation mode if a lecture had started it. */
  void opened() {
    presents &= !lectures;
    lectures = false;
  }

  void show(RunScreen run) {
    desk.show(run);
    slide.show(run);
    spotlight.off();
  }

  // ---- switching ----

  Node shown() {
    return getChildren().get(0);
  }

  /** Shows a screen. */
  void put(Node screen) {
    blank.setVisible(isBlank() && presents);
    controls.setVisible(false);
    // JavaFX would match every node of the same screen against the style sheets again.
    if (shown() != screen) {
      getChildren().set(0, screen);
    }
    switched.run();
  }

  /** Returns to the slides when presenting, and otherwise to the desk. */
  void back() {
    put(presents ? slide : desk);
  }

  /** True if {@link #back} leads to the slides. */
  boolean presents() {
    return presents;
  }

  boolean showsWhatIf() {
    return shown() == branches.screen();
  }

  /** Switches between slides and desk. A what-if stays, and only changes its size. */
  void togglePresent() {
    presents = !presents;
    lectures = false;
    slide.quiz(false);
    if (showsWhatIf()) {
      put(shown());
    } else {
      put(presents ? slide : desk);
    }
  }

  /** True while a presentation uses the whole window, without controls. */
  boolean wantsAll() {
    return presents && (showsWhatIf() || shown() == slide);
  }

  /** The next event with a quiz question, wrapping around; empty if there is none. */
  OptionalInt question() {
    return new Quiz(player.run().timeline()).next(player.index());
  }

  /** Starts a quiz at the next question, hiding what follows, or ends the quiz. */
  void toggleQuiz() {
    boolean asks = !(presents && slide.question() != null);
    OptionalInt next = question();
    if (asks && next.isEmpty()) {
      notice.say("There is nothing to guess in this run.");
      return;
    } else if (asks) {
      player.goTo(next.getAsInt());
      presents = true;
      lectures = false;
      back();
    }
    slide.quiz(asks);
  }

  /** Shows a newly opened lecture as slides. */
  void lecture() {
    if (!presents) {
      togglePresent();
      lectures = true;
      controls.reveal();
    }
  }

  /** Covers the screen with black, or uncovers it. */
  void blank(boolean on) {
    blank.setVisible(on);
    if (on) {
      player.pause();
      notice.say("");
    }
  }

  boolean isBlank() {
    return blank.isVisible();
  }

  void toggleHelp() {
    help.forCluster(shown() instanceof ClusterView);
    help.setVisible(!help.isVisible());
  }

  /** Gives the focus to the current screen. */
  @Override
  public void requestFocus() {
    // Nodes in a split or scroll pane join the scene only now, and can't get the focus before.
    if (!showsWhatIf() && shown() != slide) {
      applyCss();
    }
    shown().requestFocus();
  }

  // ---- display options ----

  /** Runs an action on the {@link DeskView}, if that screen is shown. */
  void atDesk(Consumer<DeskView> action) {
    if (shown() == desk) {
      action.accept(desk);
    }
  }

  void search() {
    if (!presents && !showsWhatIf()) {
      desk.search();
    }
  }

  /** Zooms out if negative and in if positive. Zero resets to a legible step width. */
  void zoom(int by) {
    if (showsWhatIf()) {
      branches.zoom(by);
    } else {
      desk.lanes.zoom(by);
    }
  }

  void offerWhatIf(boolean works) {
    slide.offerWhatIf(works);
    controls.offerWhatIf(works);
  }

  void moved() {
    if (showsWhatIf()) {
      branches.redraw(SlideView.share(this));
    } else if (presents) {
      if (!controls.isHover()) {
        controls.setVisible(false); // Uncover the slide when a key is used.
      }
      slide.repaint();
    } else {
      desk.moved();
    }
  }
}
