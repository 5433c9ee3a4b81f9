package paxoslab.visualizer.view.cluster;

import java.util.Locale;
import javafx.animation.AnimationTimer;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.Header;
import paxoslab.visualizer.cluster.ClusterDrawing;
import paxoslab.visualizer.cluster.Moment;
import paxoslab.visualizer.cluster.TrackDrawing;
import paxoslab.visualizer.cluster.live.ClusterAdvice;
import paxoslab.visualizer.cluster.live.ClusterCommands;
import paxoslab.visualizer.cluster.live.ClusterPlayer;
import paxoslab.visualizer.cluster.live.FieldReader;
import paxoslab.visualizer.cluster.live.OpenCards;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.view.run.RunTitles;
import paxoslab.visualizer.view.widgets.CanvasPainter;
import paxoslab.visualizer.view.widgets.CanvasView;
import paxoslab.visualizer.view.widgets.Icon;
import paxoslab.visualizer.view.widgets.KeyEvents;
import paxoslab.visualizer.view.widgets.Styles;

/**
 * The screen of the cluster view: the ring of one {@link ClusterPlayer}, with controls above and
 * below.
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
  private final CanvasView track = Styles.growing(new CanvasView("The run so far"));
  private final KeyButtons keys = new KeyButtons(this::requestFocus);
  private final Label clock = Styles.label("", "clock");
  private final Label speed = Styles.label("", "quiet", "speed");
  private final Label caveat = Styles.text("", "caveat");
  private final Button play;
  private final Button debug;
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
          player.tick(Math.min(seconds, LONGEST_FRAME_SECONDS));
        }
      };

  private boolean animating;
  private boolean inspects;

  /** The moment of the open question from whose slide this view was started; else null. */
  private @Nullable Moment question;

  public ClusterView(ClusterPlayer player, ClusterWindow window) {
    this.player = player;
    this.window = window;
    this.commands = new ClusterCommands(player);
    this.cards = new OpenCards(player, commands);
    this.fields = new FieldReader(player, run -> window.debugger(run, player));
    this.pointer = new RingPointer(player, commands, cards, this::update);
    this.play = keys.button("Play", "Space", "Play or pause", this::playOrPause);
    this.debug = keys.button("Debug", "D", "The code and variables now", () -> diagram(true));
    this.commandBar =
        player.session().isEmpty() ? null : new CommandBar(player, commands, cards, keys, window);
    getStyleClass().add("cluster");
    setTop(new VBox(topBar(), caveat));
    caveat.setMaxWidth(Double.MAX_VALUE);
    caveat("");
    setCenter(ring);
    setBottom(commandBar == null ? playerBar() : new VBox(commandBar, playerBar()));
    ring.setFocusTraversable(true);
    pointer.listenTo(ring);
    ring.paint(this::draw);
    track.paint(frame -> track().draw(frame, player.now().micros()));
    track.setOnMousePressed(
        e -> {
          player.pause();
          player.goTo(track().microsAt(e.getX(), track.getWidth()));
        });
    track.setOnMouseDragged(track.getOnMousePressed());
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

  private HBox topBar() {
    Header header = player.run().timeline().trace().header();
    String code =
        header.solution() == null ? "" : header.solution().replace("skeleton", "your code");
    HBox bar =
        new HBox(
            Styles.button(Icon.HOME, "", "The start screen (G)", window::showStart),
            Styles.label(RunTitles.withId(header), "strong"),
            Styles.label(code, "quiet"),
            Styles.space());
    if (window.runs().canResume(player)) {
      bar.getChildren()
          .add(keys.button("Take control", "O", "Continue this run", window.runs()::resume));
    }
    bar.getChildren()
        .addAll(
            window.returnsToSlide()
                ? keys.button("Slide", "K", "Back to the lecture", () -> diagram(false))
                : keys.button("Diagram", "K", "The space-time diagram now", () -> diagram(false)),
            debug,
            Styles.button(Icon.PRESENT, "", "Full screen (F11)", window::toggleFullScreen),
            Styles.button(Icon.THEME, "", "Dark or light (T)", window::otherTheme),
            Styles.button(null, "?", "All keys (?)", window::showKeys));
    return Styles.styled(bar, "below", "bar", "top-bar");
  }

  private HBox playerBar() {
    play.getStyleClass().addAll("now", "play");
    HBox bar =
        new HBox(
            play,
            keys.button("Back", "←", "The previous step", () -> player.step(false)),
            keys.button("Step", "→", "The next step", () -> player.step(true)),
            track,
            clock,
            keys.button("Slower", "[", "Half the speed", () -> player.changeSpeed(false)),
            speed,
            keys.button("Faster", "]", "Double the speed", () -> player.changeSpeed(true)));
    return Styles.styled(bar, "bar", "cluster-bar");
  }

  private TrackDrawing track() {
    return new TrackDrawing(player.run().timeline(), player.seen());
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
    play.setText(player.isPlaying() ? "Pause" : "Play");
    play.setDisable(player.isAtViolation() && player.session().isPresent());
    Styles.toggle(debug, "urgent", player.isAtViolation() && !player.isAtStub());
    clock.setText(String.format(Locale.ROOT, "%,.1f ms", player.now().micros() / 1e3));
    double factor = player.speed();
    speed.setText(factor < 1 ? "1/" + Math.round(1 / factor) : Math.round(factor) + "×");
    if (commandBar != null) {
      commandBar.update();
    }
    ring.repaint();
    track.repaint();
  }

  private Drawing draw(DrawingOptions frame) {
    ClusterDrawing drawing =
        new ClusterDrawing(player.run().timeline(), player.now(), frame, measure);
    player.currentStep().ifPresent(drawing::describe);
    if (player.now().equals(question)) {
      drawing.keepQuestionOpen();
    }
    // A recorded run may name anybody's code, which runs only once the user asks for a card.
    inspects |= player.session().isPresent() || !cards.isEmpty();
    if (inspects) {
      drawing.inspect(fields.fields(), cards.cards(), pointer.line());
    }
    Drawing drawn = drawing.draw(overlay());
    pointer.targets = drawing.targets();
    return drawn;
  }

  private ClusterDrawing.Overlay overlay() {
    int message = commands.message().map(flight -> flight.arrow().start()).orElse(-1);
    if (!player.takesCommands()) {
      String next = "Click a server or a message to see its fields.";
      if (player.isAtViolation()) {
        String other = window.returnsToSlide() ? "the slide" : "the events that led here";
        next = player.isAtStub() ? AT_STUB : AT_VIOLATION.formatted(other);
      }
      return new ClusterDrawing.Overlay(-1, message, next, player.run().violation());
    }

    String advice = new ClusterAdvice(player, commands).line();
    return new ClusterDrawing.Overlay(commands.server(), message, advice, null);
  }

  private void playOrPause() {
    if (player.isPlaying()) {
      player.pause();
    } else {
      player.play();
    }
  }

  private void diagram(boolean debugger) {
    player.pause();
    player.whenComputed(
        () -> window.showDiagram(debugger ? debugged() : player.now().index(), debugger));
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
      case SPACE -> playOrPause();
      case LEFT -> step(false, key.isShiftDown());
      case RIGHT -> step(true, key.isShiftDown());
      case PAGE_UP -> player.turnPage(false);
      case PAGE_DOWN -> player.turnPage(true);
      case HOME -> player.toStart();
      case END -> player.goTo(player.seen());
      case PLUS, ADD, EQUALS, CLOSE_BRACKET -> player.changeSpeed(true);
      case MINUS, SUBTRACT, OPEN_BRACKET -> player.changeSpeed(false);
      case V -> player.goTo(player.run().violation() == null ? player.micros() : player.seen());
      case K -> diagram(false);
      case D -> diagram(true);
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
