package paxoslab.visualizer.view;

import java.util.function.Consumer;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.stage.Stage;
import paxoslab.visualizer.view.cluster.ClusterView;
import paxoslab.visualizer.view.debugger.DebuggerPane;
import paxoslab.visualizer.view.run.OpenRun;
import paxoslab.visualizer.view.run.OverviewControl;
import paxoslab.visualizer.view.start.StartView;
import paxoslab.visualizer.view.whatif.WhatIfController;
import paxoslab.visualizer.view.widgets.Styles;
import paxoslab.visualizer.view.widgets.Toast;
import paxoslab.visualizer.view.widgets.ZoomCommand;

/**
 * The centre of the window, which shows one screen at a time. The screen is the first child of this
 * pane. The other children are overlays: a presentation's mouse controls, the list of shortcuts,
 * and a black cover that blanks the projector.
 *
 * <p>The open run has two main screens: {@link SlideView} in presentation mode, and {@link
 * DeskView} otherwise. Callers can {@linkplain #switchTo show} another screen in their place, and
 * {@linkplain #showMainScreen return} later. Those others are the start page, the cluster view, and
 * the what-if screen, where the user changes what happens to a message.
 */
final class ScreenSwitcher extends StackPane {
  final DeskView desk;
  final SlideView slide;

  final HelpPane help = new HelpPane();
  private final Region blackCover = Styles.styled(new Region(), "blank");
  private final SlideControls slideControls;
  private final Toast notice;
  private final WhatIfController whatIfs;
  private final Runnable onSwitched;
  final Spotlight spotlight;

  /** It stays while another screen temporarily replaces the slides. */
  private Presentation presentation = Presentation.OFF;

  enum Presentation {
    OFF,
    /** A lecture has opened as slides, which end when another run is opened. */
    LECTURE,
    /** The user has asked for a presentation. */
    FULL_SCREEN
  }

  /** True if the window didn't fill the screen before the presentation. */
  private boolean enlargedWindow;

  /**
   * Creates the screens, with the desk in front.
   *
   * @param onSwitched runs after each switch of screen
   */
  ScreenSwitcher(
      PlaybackController player,
      LectureController lecture,
      Toast notice,
      Settings settings,
      DebuggerPane.Opener debuggers,
      WhatIfController whatIfs,
      SlideControls slideControls,
      Runnable onSwitched) {
    this.notice = notice;
    this.whatIfs = whatIfs;
    this.slideControls = slideControls;
    this.onSwitched = onSwitched;
    this.slide = new SlideView(player, lecture);
    this.desk = new DeskView(player, lecture, notice, settings, debuggers);
    this.spotlight = new Spotlight(player, desk.diagram, slide);
    getChildren().setAll(desk, slideControls, help, blackCover);
    slideControls.minHeightProperty().bind(slide.header.heightProperty());
    blackCover.setVisible(false);
    blackCover.setOnMouseClicked(_ -> unblank());
    addEventFilter(
        MouseEvent.MOUSE_MOVED,
        _ -> {
          if (current() == slide) {
            slideControls.reveal(Pos.TOP_LEFT); // Covers only the run's title.

          } else if (isPresentationMode() && showsWhatIf()) {
            slideControls.reveal(Pos.BOTTOM_RIGHT);
          }
        });
  }

  /** Called when another run is opened. Leaves presentation mode if a lecture had started it. */
  void onRunOpened() {
    if (presentation == Presentation.LECTURE) {
      presentation = Presentation.OFF;
    }
  }

  /** Loads a run into both main screens, without switching screens. */
  void show(OpenRun run) {
    desk.show(run);
    slide.show(run);
    spotlight.clear();
  }

  // ---- switching ----

  Node current() {
    return getChildren().getFirst();
  }

  /** Replaces the current screen. */
  void switchTo(Node screen) {
    if (screen instanceof ClusterView && current() instanceof StartView) {
      onRunOpened();
    }
    blackCover.setVisible(isBlank() && isPresentationMode());
    slideControls.setVisible(false);
    // Setting the same screen again would make JavaFX restyle all of its nodes.
    if (current() != screen) {
      getChildren().set(0, screen);
    }
    onSwitched.run();
  }

  /** Returns to the slides when presenting, and otherwise to the desk. */
  void showMainScreen() {
    switchTo(isPresentationMode() ? slide : desk);
  }

  /** True if {@link #showMainScreen} leads to the slides. */
  boolean isPresentationMode() {
    return presentation != Presentation.OFF;
  }

  boolean showsWhatIf() {
    return current() == whatIfs.screen();
  }

  /** Switches between the desk and the slides. Any other screen stays. */
  void setPresentation(Presentation next) {
    presentation = next;
    if (getScene().getWindow() instanceof Stage stage) {
      if (next == Presentation.FULL_SCREEN) {
        enlargedWindow |= !stage.isFullScreen();
        stage.setFullScreen(true);
      } else if (enlargedWindow) {
        enlargedWindow = false;
        stage.setFullScreen(false);
      }
    }
    if (current() == desk || current() == slide) {
      showMainScreen();
    } else {
      switchTo(current());
    }
  }

  /**
   * True while slides, a what-if or a cluster are being presented, so that the window hides its
   * toolbars.
   */
  boolean isPresenting() {
    return isPresentationMode() && !(current() instanceof StartView);
  }

  /** Covers the screen with black. */
  void blank() {
    blackCover.setVisible(true);
    notice.clear();
  }

  void unblank() {
    blackCover.setVisible(false);
  }

  boolean isBlank() {
    return blackCover.isVisible();
  }

  void toggleHelp() {
    help.setKeys(keysOfScreen());
    help.setVisible(!help.isVisible());
  }

  private String keysOfScreen() {
    if (current() instanceof ClusterView) {
      return HelpPane.CLUSTER_KEYS;
    } else if (showsWhatIf()) {
      return HelpPane.WHAT_IF_KEYS;
    }
    return current() == slide ? HelpPane.SLIDE_KEYS : HelpPane.DESK_KEYS;
  }

  /** Gives the focus to the current screen. */
  @Override
  public void requestFocus() {
    // The content of a split or scroll pane joins the scene only when CSS is applied, and can't
    // take the focus before that.
    if (!showsWhatIf() && current() != slide) {
      applyCss();
    }
    current().requestFocus();
  }

  // ---- display options ----

  /** Runs an action on the {@link DeskView}, if that screen is shown. */
  void ifDeskShown(Consumer<DeskView> action) {
    if (current() == desk) {
      action.accept(desk);
    }
  }

  /** The overview of the main screen. */
  OverviewControl overview() {
    return isPresentationMode() ? slide.overview : desk.diagram.overview;
  }

  void openSearch() {
    if (!isPresentationMode() && !showsWhatIf()) {
      desk.openSearch();
    }
  }

  void zoom(ZoomCommand command) {
    if (showsWhatIf()) {
      whatIfs.zoom(command);
    } else {
      desk.diagram.zoom(command);
    }
  }

  void offerWhatIf(boolean available) {
    slide.header.offersWhatIf = available;
    Styles.setShown(slideControls.whatIf, available);
  }

  /** Updates the current screen after the playhead has moved. */
  void update() {
    Styles.setShown(slideControls.detail, !showsWhatIf());
    slideControls.detail.update();
    if (showsWhatIf()) {
      whatIfs.setScreenScale(SlideView.screenScale(this));
    } else if (isPresentationMode()) {
      if (!slideControls.isHover()) {
        slideControls.setVisible(false); // Uncover the slide when a key is used.
      }
      slide.repaint();
    } else {
      desk.update();
    }
  }
}
