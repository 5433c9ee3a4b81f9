package paxoslab.visualizer.view.cluster;

import java.util.List;
import javafx.animation.AnimationTimer;
import javafx.application.Platform;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import paxoslab.visualizer.cluster.ClusterDrawing;
import paxoslab.visualizer.cluster.PlaybackMoment;
import paxoslab.visualizer.cluster.live.ClusterCommands;
import paxoslab.visualizer.cluster.live.ClusterHints;
import paxoslab.visualizer.cluster.live.ClusterPlayer;
import paxoslab.visualizer.cluster.live.FieldReader;
import paxoslab.visualizer.cluster.live.OpenCards;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.drawing.panes.CodeDrawing;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.Slide;
import paxoslab.visualizer.playback.source.Snippet;
import paxoslab.visualizer.steps.Step;
import paxoslab.visualizer.view.run.HeadlinePane;
import paxoslab.visualizer.view.run.Playback;
import paxoslab.visualizer.view.widgets.CanvasPainter;
import paxoslab.visualizer.view.widgets.CanvasView;
import paxoslab.visualizer.view.widgets.KeyPresses;
import paxoslab.visualizer.view.widgets.Styles;

/**
 * The screen that draws a run's servers as a ring, with messages moving between them, below a
 * caption. A click on a server or message opens a <i>card</i> that lists its fields.
 *
 * <p>The run is either recorded, or <i>live</i>. A live run has a session and a {@link CommandBar},
 * with which the user sends requests and injects faults. A {@link ClusterPlayer} holds the run and
 * the current moment. While it plays, a timer advances it in every frame, and the window then calls
 * {@link #update} to redraw this view.
 */
public final class ClusterView extends BorderPane {
  /**
   * Limits how far one frame advances, so that the run doesn't jump ahead after the UI has stalled.
   */
  private static final double MAX_FRAME_SECONDS = 0.2;

  private static final String VIOLATION_HINT =
      "Press D for the code and its variables, K for %s, or ← to go back.";

  /** Shown when a live run stops at a method that the student hasn't implemented. */
  private static final String STUB_HINT =
      "The servers run your code. Until it is written, a recorded run shows what it should do.";

  private final ClusterPlayer player;
  private final ClusterCommands commands;
  private final OpenCards cards;
  private final FieldReader fieldReader;
  private final RingPointer pointer;
  private final ClusterWindow window;
  private final TextMeasure measure = CanvasPainter.measure();
  private final CanvasView ring = new CanvasView("The servers and their messages");
  private final HeadlinePane headline = new HeadlinePane();

  private final Label caveatLabel = Styles.wrappingLabel("", "caveat");

  /** Null for a recorded run. */
  private final @Nullable CommandBar commandBar;

  private final AnimationTimer frameTimer =
      new AnimationTimer() {
        private long lastFrameNanos;

        @Override
        public void start() {
          lastFrameNanos = 0;
          super.start();
        }

        @Override
        public void handle(long nanos) {
          double seconds = lastFrameNanos == 0 ? 0 : (nanos - lastFrameNanos) / 1e9;
          lastFrameNanos = nanos;
          player.tick(Math.min(seconds, MAX_FRAME_SECONDS) * window.speed());
        }
      };

  private boolean animating;

  /** True once the servers' fields may be read, which requires executing the run's code. */
  private boolean readsFields;

  /**
   * The values that the headline was last built from, so that it isn't laid out again in every
   * frame.
   */
  private List<Object> headlineInputs = List.of();

  /**
   * If this view was opened from a lecture's unanswered question, the moment of that question; else
   * null.
   */
  private @Nullable PlaybackMoment openQuestionMoment;

  public ClusterView(ClusterPlayer player, ClusterWindow window) {
    this.player = player;
    this.window = window;
    this.commands = new ClusterCommands(player);
    this.cards = new OpenCards(player, commands);
    this.fieldReader = new FieldReader(player, run -> window.debugger(run, player));
    this.pointer = new RingPointer(player, commands, cards, this::update);
    this.commandBar =
        player.session().isEmpty()
            ? null
            : new CommandBar(player, commands, cards, this::requestFocus, window);
    getStyleClass().add("cluster");
    setTop(new VBox(caveatLabel, headline));
    caveatLabel.setMaxWidth(Double.MAX_VALUE);
    Styles.setShown(caveatLabel, false);
    setCenter(ring);
    setBottom(commandBar);
    ring.setFocusTraversable(true);
    pointer.listenTo(ring);
    ring.setPainter(this::draw);
    layoutBoundsProperty().addListener((_, _, _) -> Platform.runLater(this::update));
    // Pause when another screen replaces this one.
    parentProperty().addListener((_, _, _) -> player.pause());
    update();
  }

  public ClusterPlayer player() {
    return player;
  }

  /**
   * Shows a permanent banner that says how this run differs from the lecture's slide that it
   * continues. An empty text hides it.
   */
  public void setCaveat(String text) {
    caveatLabel.setText(text);
    Styles.setShown(caveatLabel, !text.isEmpty());
  }

  public String caveat() {
    return caveatLabel.getText();
  }

  public void openCard(int lane) {
    pointer.select(lane);
    update();
  }

  /**
   * Hides the descriptions of events at the current moment, because they could give away the answer
   * to a lecture's question.
   */
  public void keepQuestionOpen() {
    openQuestionMoment = player.now();
    update();
  }

  public Playback playback() {
    return new RingPlayback(player);
  }

  /**
   * Redraws the view for the player's current state, and starts or stops the frame timer to match
   * it.
   */
  public void update() {
    if (animating != player.isPlaying()) {
      animating = player.isPlaying();
      if (animating) {
        frameTimer.start();
      } else {
        frameTimer.stop();
      }
    }
    showCaption();
    if (commandBar != null) {
      commandBar.update();
    }
    ring.repaint();
  }

  private void showCaption() {
    // A step that shows source code instead of the ring has its own caption.
    Slide caption =
        player
            .currentStep()
            .filter(step -> step.code() != null)
            .map(Step::text)
            .orElseGet(() -> createDrawing(ring.frame()).caption(player.run().violation()));
    String hint = hint();
    List<Object> inputs = List.of(caption, hint, getLayoutBounds());
    if (!inputs.equals(headlineInputs)) {
      headlineInputs = inputs;
      window.styleHeadline(headline);
      player.cursor().ifPresent(cursor -> headline.reserveSentenceHeight(cursor.steps(), this));
      headline.showText(caption, hint);
    }
  }

  private ClusterDrawing createDrawing(DrawingOptions frame) {
    ClusterDrawing drawing =
        new ClusterDrawing(player.run().timeline(), player.now(), frame, measure);
    player.currentStep().ifPresent(drawing::showStep);
    if (player.now().equals(openQuestionMoment)) {
      drawing.keepQuestionOpen();
    }
    return drawing;
  }

  private Drawing draw(DrawingOptions frame) {
    Snippet code = player.currentStep().map(Step::code).orElse(null);
    if (code != null) {
      pointer.targets = null;
      return CodeDrawing.render(code, frame, measure);
    }
    ClusterDrawing drawing = createDrawing(frame);
    // A recorded run may refer to untrusted code, so don't execute it until the user opens a card.
    readsFields |= player.session().isPresent() || !cards.isEmpty();
    if (readsFields) {
      drawing.withInspection(fieldReader.fields(), cards.cards(), pointer.line());
    }
    Drawing drawn = drawing.drawWithoutCaption(overlay());
    pointer.targets = drawing.targets();
    return drawn;
  }

  private ClusterDrawing.Overlay overlay() {
    int selectedSendIndex =
        commands.selectedMessage().map(flight -> flight.arrow().start()).orElse(-1);
    return new ClusterDrawing.Overlay(
        selectedServer(), selectedSendIndex, player.run().violation());
  }

  /**
   * Returns the index of the server that commands apply to, or -1 while no command can be given.
   */
  private int selectedServer() {
    return player.takesCommands() ? commands.selectedServer() : -1;
  }

  /** Suggests what to do next. */
  private String hint() {
    if (player.takesCommands()) {
      return new ClusterHints(player, commands).line();
    } else if (player.isAtStub()) {
      return STUB_HINT;
    } else if (player.isAtViolation()) {
      return VIOLATION_HINT.formatted(window.returnsToSlide() ? "the slide" : "the diagram");
    }
    return "Click a server or a message to see its fields.";
  }

  /**
   * Switches to the space-time diagram at the same event, or back to the slide that this view came
   * from.
   */
  public void showDiagram() {
    player.pause();
    player.whenComputed(() -> window.showDiagram(player.now().index(), /* debugger= */ false));
  }

  /** Switches to the debugger. */
  public void showDebugger() {
    player.pause();
    player.whenComputed(() -> window.showDiagram(eventToDebug(), /* debugger= */ true));
  }

  /** Returns the index of the selected server's latest event, or else that of the current event. */
  private int eventToDebug() {
    int now = player.now().index();
    int lane = selectedServer();
    Timeline run = player.run().timeline();
    for (int index = now; index >= 0 && lane >= 0; index--) {
      if (run.lane(index) == lane) {
        return index;
      }
    }
    return now;
  }

  /** Runs a key's action; false if it has none on this screen. */
  public boolean handleKey(KeyEvent key) {
    if ((commandBar != null && commandBar.handleKey(key)) || handleCardKey(key)) {
      update();
      return true;
    } else if (KeyPresses.hasControl(key) || key.isAltDown()) {
      return false;
    }
    switch (key.getCode()) {
      case SPACE -> playback().playOrPause();
      case LEFT, RIGHT -> player.step(key.getCode() == KeyCode.RIGHT);
      case PAGE_UP, PAGE_DOWN -> player.turnPage(key.getCode() == KeyCode.PAGE_DOWN);
      case HOME -> playback().seek(0);
      case END -> playback().seek(1);
      case PLUS, ADD, EQUALS, CLOSE_BRACKET -> window.changeSpeed(1);
      case MINUS, SUBTRACT, OPEN_BRACKET -> window.changeSpeed(-1);
      case V -> goToViolation();
      case K -> showDiagram();
      case D -> showDebugger();
      case M -> window.say(commands.selectNextMessage());
      case L -> window.runs().resume();
      default -> {
        return false;
      }
    }
    return true;
  }

  /**
   * Jumps to the latest time watched, because a violation ends its run. Without one, the time stays
   * the same.
   */
  private void goToViolation() {
    player.goTo(player.run().violation() == null ? player.micros() : player.watchedUntil());
  }

  /**
   * Handles Enter, which opens a server's card or keeps it open, and Esc, which closes all cards.
   */
  private boolean handleCardKey(KeyEvent key) {
    if (key.getCode() == KeyCode.ENTER && key.getTarget() == ring) {
      cards.openOrPin(player.takesCommands() ? commands.selectedServer() : commands.firstRunning());
      return true;
    } else if (key.getCode() == KeyCode.ESCAPE
        && (!cards.isEmpty() || commands.selectedMessage().isPresent())
        && !window.isHelpShown()) {
      commands.deselectMessage();
      cards.closeAll();
      return true;
    }
    return false;
  }

  @Override
  public void requestFocus() {
    ring.requestFocus();
  }
}
