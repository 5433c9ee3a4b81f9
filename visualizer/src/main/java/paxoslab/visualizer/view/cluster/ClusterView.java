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
import paxoslab.visualizer.cluster.Moment;
import paxoslab.visualizer.cluster.live.ClusterAdvice;
import paxoslab.visualizer.cluster.live.ClusterCommands;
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
import paxoslab.visualizer.view.widgets.KeyEvents;
import paxoslab.visualizer.view.widgets.Styles;

/**
 * The screen of the cluster view: the ring of one {@link ClusterPlayer}, with its caption and
 * commands.
 */
public final class ClusterView extends BorderPane {
  /** After a stall, the run continues where it was instead of jumping ahead. */
  private static final double LONGEST_FRAME_SECONDS = 0.2;

  private static final String AT_VIOLATION =
      "Press D for the code and its variables, K for %s, or ← to go back.";

  private static final String AT_STUB =
      "The servers run your code. Until it is written, a recorded run shows what it should do.";

  private final ClusterPlayer player;
  private final ClusterCommands commands;
  private final OpenCards cards;
  private final FieldReader fields;
  private final RingPointer pointer;
  private final ClusterWindow window;
  private final TextMeasure measure = CanvasPainter.measure();
  private final CanvasView ring = new CanvasView("The servers and their messages");
  private final HeadlinePane headline = new HeadlinePane();
  private final KeyButtons keys = new KeyButtons(this::requestFocus);
  private final Label caveat = Styles.text("", "caveat");
  private final @Nullable CommandBar commandBar;

  private final AnimationTimer frames =
      new AnimationTimer() {
        private long last;

        @Override
        public void start() {
          last = 0;
          super.start();
        }

        @Override
        public void handle(long nanos) {
          double seconds = last == 0 ? 0 : (nanos - last) / 1e9;
          last = nanos;
          player.tick(Math.min(seconds, LONGEST_FRAME_SECONDS) * window.speed());
        }
      };

  private boolean animating;
  private boolean inspects;

  /** What the headline shows, which needs no new layout in every frame. */
  private List<Object> headlineInputs = List.of();

  /** The moment of the open question from whose slide this view was started; else null. */
  private @Nullable Moment question;

  public ClusterView(ClusterPlayer player, ClusterWindow window) {
    this.player = player;
    this.window = window;
    this.commands = new ClusterCommands(player);
    this.cards = new OpenCards(player, commands);
    this.fields = new FieldReader(player, run -> window.debugger(run, player));
    this.pointer = new RingPointer(player, commands, cards, this::update);
    this.commandBar =
        player.session().isEmpty() ? null : new CommandBar(player, commands, cards, keys, window);
    getStyleClass().add("cluster");
    setTop(new VBox(caveat, headline));
    caveat.setMaxWidth(Double.MAX_VALUE);
    caveat("");
    setCenter(ring);
    setBottom(commandBar);
    ring.setFocusTraversable(true);
    pointer.listenTo(ring);
    ring.paint(this::draw);
    widthProperty().addListener((o, was, is) -> Platform.runLater(this::update));
    // Pause when another screen replaces this one.
    parentProperty().addListener((o, was, is) -> player.pause());
    update();
  }

  public ClusterPlayer player() {
    return player;
  }

  /** Says above the ring, and for good, how this run differs from the slide that it continues. */
  public void caveat(String text) {
    caveat.setText(text);
    Styles.shown(caveat, !text.isEmpty());
  }

  public String caveat() {
    return caveat.getText();
  }

  public void openCard(int lane) {
    pointer.select(lane);
    update();
  }

  /** Hides the headlines while the playhead stays where it is. */
  public void keepQuestionOpen() {
    question = player.now();
    update();
  }

  public Playback playback() {
    return new RingPlayback(player);
  }

  /** Shows the player's present state. */
  public void update() {
    if (animating != player.isPlaying()) {
      animating = player.isPlaying();
      if (animating) {
        frames.start();
      } else {
        frames.stop();
      }
    }
    showCaption();
    if (commandBar != null) {
      commandBar.update();
    }
    ring.repaint();
  }

  private void showCaption() {
    Slide caption =
        player
            .currentStep()
            .filter(step -> step.code() != null)
            .map(Step::text)
            .orElseGet(() -> drawing(ring.frame()).caption(player.run().violation()));
    String advice = advice();
    List<Object> inputs = List.of(caption, advice, getWidth());
    if (!inputs.equals(headlineInputs)) {
      headlineInputs = inputs;
      player.cursor().ifPresent(cursor -> headline.reserveSentence(cursor.steps(), this));
      headline.say(caption, advice);
    }
  }

  private ClusterDrawing drawing(DrawingOptions frame) {
    ClusterDrawing drawing =
        new ClusterDrawing(player.run().timeline(), player.now(), frame, measure);
    player.currentStep().ifPresent(drawing::describe);
    if (player.now().equals(question)) {
      drawing.keepQuestionOpen();
    }
    return drawing;
  }

  private Drawing draw(DrawingOptions frame) {
    Snippet code = player.currentStep().map(Step::code).orElse(null);
    if (code != null) {
      pointer.targets = null;
      return CodeDrawing.of(code, frame, measure);
    }
    ClusterDrawing drawing = drawing(frame);
    // A recorded run may name anybody's code, which runs only once the user asks for a card.
    inspects |= player.session().isPresent() || !cards.isEmpty();
    if (inspects) {
      drawing.inspect(fields.fields(), cards.cards(), pointer.line());
    }
    Drawing drawn = drawing.drawWithoutCaption(overlay());
    pointer.targets = drawing.targets();
    return drawn;
  }

  private ClusterDrawing.Overlay overlay() {
    int message = commands.message().map(flight -> flight.arrow().start()).orElse(-1);
    return new ClusterDrawing.Overlay(
        player.takesCommands() ? commands.server() : -1, message, player.run().violation());
  }

  /** Suggests what to do next. */
  private String advice() {
    if (player.takesCommands()) {
      return new ClusterAdvice(player, commands).line();
    } else if (player.isAtStub()) {
      return AT_STUB;
    } else if (player.isAtViolation()) {
      return AT_VIOLATION.formatted(window.returnsToSlide() ? "the slide" : "the diagram");
    }
    return "Click a server or a message to see its fields.";
  }

  /** Leaves for the diagram, at the same event. */
  public void showDiagram() {
    player.pause();
    player.whenComputed(() -> window.showDiagram(player.now().index(), false));
  }

  /** Leaves for the debugger. */
  public void showCode() {
    player.pause();
    player.whenComputed(() -> window.showDiagram(debugged(), true));
  }

  /** The selected server's latest event, or the present one if none is selected. */
  private int debugged() {
    int now = player.now().index();
    int lane = player.takesCommands() ? commands.server() : -1;
    Timeline run = player.run().timeline();
    for (int index = now; index >= 0 && lane >= 0; index--) {
      if (run.lane(index) == lane) {
        return index;
      }
    }
    return now;
  }

  /** Runs a key's action; false if it has none on this screen. */
  public boolean press(KeyEvent key) {
    if (commandBar != null && commandBar.press(key)) {
      update();
      return true;
    } else if (pressOnCards(key)) {
      update();
      return true;
    } else if (KeyEvents.hasControl(key) || key.isAltDown()) {
      return false;
    }
    switch (key.getCode()) {
      case SPACE -> playback().playOrPause();
      case LEFT -> step(false, key.isShiftDown());
      case RIGHT -> step(true, key.isShiftDown());
      case PAGE_UP -> player.turnPage(false);
      case PAGE_DOWN -> player.turnPage(true);
      case HOME -> playback().seek(0);
      case END -> playback().seek(1);
      case PLUS, ADD, EQUALS, CLOSE_BRACKET -> window.changeSpeed(1);
      case MINUS, SUBTRACT, OPEN_BRACKET -> window.changeSpeed(-1);
      case V -> player.goTo(player.run().violation() == null ? player.micros() : player.seen());
      case K -> showDiagram();
      case D -> showCode();
      case M -> window.say(commands.selectNextMessage());
      case O -> window.runs().resume();
      case F5, P -> window.toggleFullScreen();
      default -> {
        return false;
      }
    }
    return true;
  }

  private void step(boolean forwards, boolean byEvent) {
    if (byEvent) {
      player.pause();
      player.whenComputed(() -> player.goToEvent(player.now().index() + (forwards ? 1 : -1)));
    } else {
      player.step(forwards);
    }
  }

  private boolean pressOnCards(KeyEvent key) {
    if (key.getCode() == KeyCode.ENTER && key.getTarget() == ring) {
      cards.openOrKeep(player.takesCommands() ? commands.server() : commands.firstRunning());
      return true;
    } else if (key.getCode() == KeyCode.ESCAPE
        && (!cards.isEmpty() || commands.message().isPresent())
        && !window.showsKeys()) {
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
