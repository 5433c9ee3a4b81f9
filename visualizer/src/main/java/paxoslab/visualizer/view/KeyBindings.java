package paxoslab.visualizer.view;

import static paxoslab.visualizer.view.widgets.MoveDirection.BACKWARDS;
import static paxoslab.visualizer.view.widgets.MoveDirection.FORWARDS;

import javafx.scene.control.ButtonBase;
import javafx.scene.control.Control;
import javafx.scene.control.MenuButton;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import org.jspecify.annotations.Nullable;
import paxoslab.visualizer.view.run.OverviewControl;
import paxoslab.visualizer.view.widgets.CopySupport;
import paxoslab.visualizer.view.widgets.KeyPresses;
import paxoslab.visualizer.view.widgets.MoveDirection;
import paxoslab.visualizer.view.widgets.ZoomCommand;

/**
 * Maps the visualizer's keyboard shortcuts to actions. Each lookup method returns null for a key
 * that has no action.
 *
 * <p>The help lists no letter with two meanings in the diagram and the cluster.
 */
final class KeyBindings {

  private KeyBindings() {}

  /** Runs a key's action; false if it has none. */
  static boolean handleKey(KeyEvent key, LabPane window) {
    Runnable plainAction = window.showsRun() ? actionInRun(key, window) : globalAction(key, window);
    Runnable action = KeyPresses.hasControl(key) ? controlAction(key, window) : plainAction;
    if (action != null) {
      action.run();
    }
    return action != null;
  }

  private static @Nullable Runnable controlAction(KeyEvent key, LabPane window) {
    return switch (key.getCode()) {
      case O -> window.controls.files()::chooseTrace;
      case E -> window.controls.files()::export;
      case R -> window::reload;
      case N ->
          window.showsRun() || window.cluster.isShown()
              ? new NoteTargets(window)::openEditor
              : null;
      case C -> () -> CopySupport.copySelectionOr(window.screens.current());
      default -> null;
    };
  }

  /** Looks up the keys that also work while no run is shown. */
  private static @Nullable Runnable globalAction(KeyEvent key, LabPane window) {
    if (types(key, "?", KeyCode.SLASH, /* shift= */ true)) {
      return window.screens::toggleHelp;
    }
    return switch (key.getCode()) {
      case ENTER -> key.getTarget() instanceof ButtonBase button ? button::fire : null;
      case L -> window.controls::resumeInteractiveRun;
      case W -> window.controls::toggleWhatIf;
      case G -> window::toggleStart;
      case T -> window::otherTheme;
      case ESCAPE -> window::escape;
      case F1 -> window.screens::toggleHelp;
      case F5 -> window.controls::present;
      default -> null;
    };
  }

  /**
   * Looks up a key while a run is shown: first by the character that it types, and then by its key
   * code.
   */
  private static @Nullable Runnable actionInRun(KeyEvent key, LabPane window) {
    if (types(key, "/", KeyCode.SLASH, /* shift= */ false)) {
      return window.screens::openSearch;
    } else if (types(key, "[", KeyCode.OPEN_BRACKET, /* shift= */ false)) {
      return () -> window.bar.changeSpeed(-1);
    } else if (types(key, "]", KeyCode.CLOSE_BRACKET, /* shift= */ false)) {
      return () -> window.bar.changeSpeed(1);
    }
    int digit = KeyPresses.digit(key);
    return digit > 0
        ? () -> window.screens.slide.chooseAnswer(digit)
        : keyCodeActionInRun(key, window);
  }

  private static @Nullable Runnable keyCodeActionInRun(KeyEvent key, LabPane window) {
    boolean shift = key.isShiftDown();
    MoveDirection direction = shift ? BACKWARDS : FORWARDS;
    WindowCommands controls = window.controls;
    ScreenSwitcher screens = window.screens;
    PlaybackController player = window.player;

    return switch (key.getCode()) {
      case RIGHT -> () -> controls.handleArrowKey(FORWARDS);
      case LEFT -> () -> controls.handleArrowKey(BACKWARDS);
      case DOWN, UP -> controlUsesArrows(key, window) ? null : verticalAction(key, window);
      case HOME -> controls::goToStart;
      case END -> player::goToEnd;
      case PAGE_DOWN -> () -> controls.turnPage(FORWARDS);
      case PAGE_UP -> () -> controls.turnPage(BACKWARDS);
      case PLUS, ADD, EQUALS -> () -> screens.zoom(ZoomCommand.IN);
      case MINUS, SUBTRACT -> () -> screens.zoom(ZoomCommand.OUT);
      case DIGIT0, NUMPAD0 -> () -> screens.zoom(ZoomCommand.RESET);
      // Space plays wherever the focus is; a button that has it is pressed with Enter.
      case SPACE -> window.playback()::playOrPause;
      case V -> () -> player.move(playhead -> playhead.toFinding(!shift));
      case N -> () -> window.lecture.goToAdjacentNote(direction);
      case F -> screens.spotlight::toggleCauses;

      case D -> controls::toggleDebugger;
      case E -> screens.showsWhatIf() ? null : () -> player.changeDetail(direction);
      case ENTER ->
          key.getTarget() instanceof ButtonBase
                  || screens.showsWhatIf()
                  || !player.cursor().current().isChapter()
              ? globalAction(key, window)
              : () -> player.changeDetail(FORWARDS);
      case U -> () -> screens.ifDeskShown(DeskView::showRule);
      case K -> window.cluster.slideClusters::showCluster;
      case O -> controls::jumpToCounterpart;
      default -> globalAction(key, window);
    };
  }

  /**
   * A button keeps the focus after a click, but needs the arrows only for Tab users or its menu.
   */
  private static boolean controlUsesArrows(KeyEvent key, LabPane window) {
    if (key.getTarget() instanceof ButtonBase button) {
      return window.focusRing.isOn() || (button instanceof MenuButton menu && menu.isShowing());
    }
    return key.getTarget() instanceof Control;
  }

  /** Up and Down scroll a long overview, and otherwise move between chapters or Paxos instances. */
  private static @Nullable Runnable verticalAction(KeyEvent key, LabPane window) {
    MoveDirection direction = MoveDirection.forwardsIf(key.getCode() == KeyCode.DOWN);
    OverviewControl overview = window.screens.overview();
    if (!window.screens.showsWhatIf() && overview.canScroll()) {
      return () -> overview.scrollPage(direction);
    }
    return window.player.cursor().steps().sectionStarts().isEmpty()
        ? null
        : () -> window.player.stepBySection(direction);
  }

  /**
   * True if the key types a character, which needs Shift on some keyboards but not on others.
   *
   * @param code its key on an American keyboard, for toolkits that report no character
   * @param shift whether it needs Shift there
   */
  private static boolean types(KeyEvent key, String character, KeyCode code, boolean shift) {
    return character.equals(key.getText()) || (key.getCode() == code && key.isShiftDown() == shift);
  }
}
