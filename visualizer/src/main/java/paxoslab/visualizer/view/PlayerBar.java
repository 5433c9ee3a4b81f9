package paxoslab.visualizer.view;

import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import paxoslab.visualizer.view.run.Playback;
import paxoslab.visualizer.view.run.SliderTrack;
import paxoslab.visualizer.view.widgets.CanvasPainter;
import paxoslab.visualizer.view.widgets.CanvasView;
import paxoslab.visualizer.view.widgets.Icon;
import paxoslab.visualizer.view.widgets.Styles;

/** The player below the diagram, the ring and a what-if. */
final class PlayerBar extends HBox {
  private static final List<String> SPEEDS =
      List.of("0.25×", "0.5×", "1×", "2×", "4×", "8×", "16×");
  private static final double NARROW = 900;

  private final Button first;
  private final Button play;
  private final CanvasView track = Styles.growing(new CanvasView("The steps of the run"));
  private final Label place = Styles.label("", "quiet");
  private final ComboBox<String> speed = new ComboBox<>();

  private final DetailControl detail;
  private final PlaybackController player;
  private final Runnable focusRun;
  private final Node playIcon = Icon.PLAY.node();
  private final Node pauseIcon = Icon.PAUSE.node();

  /** That of the screen that is shown. */
  private Playback playback;

  PlayerBar(PlaybackController player, Runnable goToStart, Runnable focusRun) {
    this.player = player;
    this.playback = player;
    this.focusRun = focusRun;
    getStyleClass().addAll("above", "bar", "player-bar");
    play = button(Icon.PLAY, "Play", "Play or pause (Space)", () -> playback.playOrPause());
    play.getStyleClass().add("now");
    track.setOnMousePressed(e -> playback.seek(SliderTrack.positionAt(e.getX(), track.getWidth())));
    track.setPrefWidth(0);
    track.setOnMouseDragged(track.getOnMousePressed());
    // The track must keep its length while it is dragged.
    place.setStyle("-fx-min-width: 13em; -fx-alignment: center-right;");
    speed.getItems().addAll(SPEEDS);
    speed.setValue("1×");
    speed.setAccessibleText("Speed");

    speed.setMinWidth(USE_PREF_SIZE);
    speed.valueProperty().addListener((o, was, is) -> player.setSpeed(speed()));
    Runnable rewind =
        () -> {
          if (startsWithOverview()) {
            goToStart.run();
          } else {
            playback.seek(0);
          }
        };
    first = button(Icon.FIRST, "", "The overview or the first step (Home)", rewind);
    Button back = button(Icon.BACK, "", "Previous step (Left)", () -> playback.stepOnce(false));
    Button next = button(Icon.NEXT, "", "Next step (Right)", () -> playback.stepOnce(true));
    Button last = button(Icon.LAST, "", "Last step (End)", () -> playback.seek(1));
    detail = new DetailControl(player);
    getChildren().addAll(first, back, play, next, last, track, place, detail, speed);
    widthProperty()
        .addListener((o, was, is) ->
            List.of(place, speed).forEach(extra -> Styles.setShown(extra, getWidth() >= NARROW)));
  }

  /** The factor by which playing is faster than usual. */
  double speed() {
    return Double.parseDouble(speed.getValue().replace("×", ""));
  }

  void changeSpeed(int by) {
    int now = SPEEDS.indexOf(speed.getValue());
    speed.setValue(SPEEDS.get(Math.clamp((long) now + by, 0, SPEEDS.size() - 1)));
  }

  private Button button(Icon icon, String text, String name, Runnable action) {
    Button button = Styles.button(icon, text, name, action);
    // After a click the keys move the run again; whoever came by Tab stays on the button.
    button.setOnMouseClicked(e -> focusRun.run());
    return button;
  }

  /** Shows where a screen is, and controls it from now on. */
  void show(Playback shown) {
    playback = shown;
    SliderTrack slider = shown.track();
    track.setPainter(frame -> slider.draw(frame, CanvasPainter.measure()));
    boolean hasOverview = startsWithOverview();
    first.setText(hasOverview ? "Overview" : "");
    Styles.setStyleClass(first, "framed", hasOverview);
    place.setText(slider.label());
    Styles.setShown(detail, shown == player);
    detail.update();
    play.setText(shown.isPlaying() ? "Pause" : "Play");
    play.setGraphic(shown.isPlaying() ? pauseIcon : playIcon);
  }

  private boolean startsWithOverview() {
    return playback == player && player.cursor().steps().get(0).isOverview();
  }
}
