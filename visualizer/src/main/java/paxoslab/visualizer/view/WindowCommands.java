package paxoslab.visualizer.view;

import java.util.OptionalInt;
import java.util.Set;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.view.ScreenSwitcher.Presentation;
import paxoslab.visualizer.view.run.LanesView;
import paxoslab.visualizer.view.run.OpenRun;
import paxoslab.visualizer.view.start.StartView;
import paxoslab.visualizer.view.widgets.KeyPresses;
import paxoslab.visualizer.view.widgets.MoveDirection;

/**
 * Routes the main window's key presses to the right screen, and implements the commands that keys,
 * buttons and clicks share.
 */
record WindowCommands(LabPane window, RunFiles files) {
  /**
   * The keys of a presenter's remote control. They type nothing, so they also work while a text
   * field has the focus.
   */
  private static final Set<KeyCode> REMOTE_CONTROL_KEYS =
      Set.of(KeyCode.PAGE_DOWN, KeyCode.PAGE_UP, KeyCode.F5);

  void onKey(KeyEvent key) {
    if (window.screens.isBlank() && !key.getCode().isModifierKey()) {
      // As in slide shows, the key that brings the screen back does nothing else.
      window.screens.unblank();
      key.consume();
      return;
    }
    if (belongsToFocusedControl(key)) {
      return;
    }
    if (window.screen() instanceof StartView start
        && start.handleKey(key, window.canLeaveStart())) {
      if (key.getCode() == KeyCode.F5) {
        window.screens.setPresentation(Presentation.FULL_SCREEN);
      }
      key.consume();
    } else if (handleBlankKey(key)
        || window.cluster.handleKey(key)
        || window.branches.handleKey(key)
        || KeyBindings.handleKey(key, window)) {
      key.consume();
    }
  }

  private boolean belongsToFocusedControl(KeyEvent key) {
    boolean pressesClickableBox = key.getCode() == KeyCode.ENTER && key.getTarget() instanceof HBox;
    boolean navigatesList =
        window.focusRing.isOn()
            && key.getTarget() instanceof KeyPresses.KeyClaimer list
            && list.claims(key);
    boolean editsText =
        key.getTarget() instanceof TextInputControl && !REMOTE_CONTROL_KEYS.contains(key.getCode());
    return pressesClickableBox || navigatesList || editsText;
  }

  /**
   * Blanks a presentation on "." or B, the keys of a remote's blank button. Returns true if the
   * screen is now blank.
   */
  private boolean handleBlankKey(KeyEvent key) {
    boolean isPeriod = key.getCode() == KeyCode.PERIOD || ".".equals(key.getText());
    boolean isPlainB = key.getCode() == KeyCode.B && !key.isShiftDown();
    if (window.screens.isPresenting() && !KeyPresses.hasControl(key) && (isPeriod || isPlainB)) {
      window.screens.blank();
      if (window.playback().isPlaying()) {
        window.playback().playOrPause();
      }
    }
    return window.screens.isBlank();
  }

  /** Presents the current screen, or the run behind the start page. */
  void present() {
    if (window.starts()) {
      window.toggleStart();
    }
    boolean leavesDesk = window.screen() == window.screens.desk;
    window.screens.setPresentation(Presentation.FULL_SCREEN);
    if (leavesDesk && window.player.isAtViolationStep()) {
      window.player.goToStart();
    }
  }

  // ---- clicks in the diagram ----

  /**
   * Goes to the event at a point and highlights its causes, or opens the Paxos instance of a cell
   * in a store's log, or the chapter that is shown. A click elsewhere clears the highlight.
   */
  void clickDiagram(double x, double y) {
    LanesView lanes = window.screens.desk.diagram;
    OptionalInt event = lanes.eventAt(x, y);
    OptionalInt instance = lanes.instanceAt(x, y);
    window.screens.spotlight.clear();
    if (window.player.cursor().current().isChapter() && !lanes.showsLanes()) {
      window.player.changeDetail(MoveDirection.FORWARDS);
    } else if (instance.isPresent()) {
      window.player.openInstance(instance.getAsInt());
    } else if (event.isPresent()) {
      lanes.goToKeepingPosition(event.getAsInt(), window.player::goTo);
      window.screens.spotlight.toggleCauses();
    }
    window.focus();
  }

  // ---- navigation ----

  /** Goes to the first step. If that is the overview, ends a zoom that would hide it. */
  void goToStart() {
    window.player.goToStart();
    if (!window.screens.showsWhatIf() && window.player.cursor().current().isOverview()) {
      window.screens.desk.diagram.zoomTo(1);
    }
  }

  /**
   * Handles the left or right arrow key: moves by one event in a what-if, and otherwise by one
   * step.
   */
  void handleArrowKey(MoveDirection direction) {
    if (window.screens.showsWhatIf()) {
      window.player.step(direction);
    } else {
      turnPage(direction);
    }
  }

  /**
   * Goes to the next or previous step. Past either end of a lecture, opens the adjacent lecture.
   */
  void turnPage(MoveDirection direction) {
    if (window.branches.turnPage(direction)) {
      return;
    }
    SlideView slide = window.screens.slide;
    // As in slide shows, a key during an animation only ends it.
    if (direction.isForwards() && slide.finishAnimation()) {
      return;
    }
    int previousIndex = slide.lastVisibleIndex();
    if (!window.player.step(direction)) {
      window.lecture.openAdjacent(direction);
    } else if (direction.isForwards()) {
      slide.animateFrom(previousIndex);
    }
  }

  /**
   * Jumps from an event of a client's operation to the Paxos instance that holds the operation, or
   * back.
   */
  void jumpToCounterpart() {
    OpenRun run = window.run();
    int counterpartIndex = Operations.of(run.timeline()).counterpart(run.index());
    if (counterpartIndex >= 0) {
      window.player.goTo(counterpartIndex);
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
  void toggleDebugger() {
    if (window.cluster.isShown()) {
      window.cluster.view().showDebugger();
    } else if (window.branches.isShown() && !window.isPresenting()) {
      window.branches.leave();
      window.screens.desk.showDebugger();
    } else {
      window.screens.ifDeskShown(DeskView::toggleDebugger);
    }
  }

  void toggleWhatIf() {
    if (window.cluster.isShown() && window.cluster.player().session().isEmpty()) {
      showDiagram();
    }
    if (window.showsRun()) {
      window.player.pause();
      window.branches.toggle();
    }
  }

  /**
   * Resumes a live cluster or a manual run. If there is neither, shows the start page, which can
   * begin one.
   */
  void resumeInteractiveRun() {
    // The start page covers the open trace, which is then ignored.
    boolean resumed =
        window.cluster.continueOpenRun()
            || (!window.starts() && window.branches.resumeSavedManualRun())
            || window.branches.resumeLastManualRun();
    if (!resumed && !window.starts()) {
      window.toggleStart();
    }
  }
}
