package paxoslab.visualizer.view;

import java.util.OptionalInt;
import java.util.Set;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.view.run.LanesView;
import paxoslab.visualizer.view.run.RunScreen;
import paxoslab.visualizer.view.start.StartView;
import paxoslab.visualizer.view.widgets.KeyEvents;

/** Handles keys, buttons and clicks in the diagram. */
record Controls(LabPane window, RunFiles files) {
  /** These keys type nothing, so they also work while a text field has the focus. */
  private static final Set<KeyCode> REMOTE =
      Set.of(KeyCode.PAGE_DOWN, KeyCode.PAGE_UP, KeyCode.F5, KeyCode.F11);

  void onKey(KeyEvent key) {
    if (window.screens.isBlank() && !key.getCode().isModifierKey()) {
      // As in slide shows, the key that brings the screen back does nothing else.
      window.screens.blank(false);
      key.consume();
      return;
    }
    boolean remote = REMOTE.contains(key.getCode());
    // A focused box handles Enter itself.
    boolean presses = key.getCode() == KeyCode.ENTER && key.getTarget() instanceof HBox;
    boolean inTree =
        window.focusRing.isOn()
            && key.getTarget() instanceof KeyEvents.Taker list
            && list.takes(key);
    if (presses || inTree || (!remote && key.getTarget() instanceof TextInputControl)) {
      return;
    }
    if (window.screen() instanceof StartView start && start.press(key, window.canLeaveStart())) {
      key.consume();
    } else if (blanks(key)
        || window.cluster.press(key)
        || window.branches.press(key)
        || Keys.press(key, window)) {
      key.consume();
    }
  }

  /** Blanks the screen if the key is a remote's blank button; Shift+B keeps B's other meanings. */
  private boolean blanks(KeyEvent key) {
    boolean dot = key.getCode() == KeyCode.PERIOD || ".".equals(key.getText());
    boolean b = key.getCode() == KeyCode.B && !key.isShiftDown();
    if (window.screens.wantsAll() && !KeyEvents.hasControl(key) && (dot || b)) {
      window.screens.blank(true);
    }
    return window.screens.isBlank();
  }

  /** Starts presenting; unlike P, it never stops. The ring only toggles full screen. */
  void present() {
    if (window.cluster.isShown()) {
      window.toggleFullScreen();
    } else if (window.starts()) {
      window.toggleStart();
    }
    if (window.watches() && !window.screens.wantsAll()) {
      window.screens.togglePresent();
      if (window.player.isAtStorysEnd()) {
        window.player.toEnd(false);
      }
    }
  }

  // ---- clicks in the diagram ----

  /**
   * Goes to the event at a point and highlights its causes. A click elsewhere clears the highlight.
   */
  void click(double x, double y) {
    LanesView lanes = window.screens.desk.lanes;
    OptionalInt event = lanes.eventAt(x, y);
    window.screens.spotlight.off();
    if (event.isPresent()) {
      lanes.holding(event.getAsInt(), window.player::goTo);
      window.screens.spotlight.toggleCauses();
    }
    window.focus();
  }

  // ---- navigation ----

  /** An arrow key's move. In a what-if, that is by one event. */
  void step(int by) {
    if (window.screens.showsWhatIf()) {
      window.player.step(by > 0);
    } else {
      walk(by > 0);
    }
  }

  /** Goes to the next or the previous step, and from the last one to the course's next lecture. */
  void walk(boolean forwards) {
    SlideView slide = window.screens.slide;
    // As in slide shows, a key during an animation only ends it.
    if (window.branches.walk(forwards) || (forwards && slide.finish())) {
      return;
    }
    int before = slide.shown();
    if (!window.player.step(forwards)) {
      window.lecture.turn(forwards);
    } else if (forwards) {
      slide.playFrom(before);
    }
  }

  /** Jumps from an event of a client's operation to its instance, or back. */
  void jump() {
    RunScreen run = window.run();
    int other = Operations.of(run.timeline()).counterpart(run.index());
    if (other >= 0) {
      window.player.goTo(other);
    }
  }

  void showDiagram() {
    if (window.cluster.isShown()) {
      window.cluster.view().showDiagram();
    } else {
      window.branches.leave();
      window.screens.desk.uncoverDiagram();
    }
  }

  /** Opens or closes the debugger. From a slide it never opens, because a class is watching. */
  void toggleCode() {
    if (window.cluster.isShown()) {
      window.cluster.view().showCode();
    } else if (window.branches.isOn() && !window.presents()) {
      window.branches.leave();
      window.screens.desk.showCode();
    } else {
      window.screens.atDesk(DeskView::toggleCode);
    }
  }

  void toggleWhatIf() {
    if (window.cluster.isShown() && window.cluster.player().session().isEmpty()) {
      showDiagram();
    }
    if (window.watches()) {
      window.player.pause();
      window.branches.toggle();
    }
  }

  /** Resumes a manual run, or shows how to start one. */
  void playByHand() {
    if (!window.cluster.continueOpenRun()
        && !window.branches.resume(window.starts())
        && !window.starts()) {
      window.toggleStart();
    }
  }

  void chooseFile() {
    files.ask().ifPresent(window::open);
  }
}
