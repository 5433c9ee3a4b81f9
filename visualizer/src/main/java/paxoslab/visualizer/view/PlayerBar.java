package paxoslab.visualizer.view;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.layout.HBox;
import paxoslab.visualizer.steps.StepCursor;
import paxoslab.visualizer.view.run.RunScreen;
import paxoslab.visualizer.view.widgets.CanvasView;
import paxoslab.visualizer.view.widgets.Icon;
import paxoslab.visualizer.view.widgets.Styles;

/** The controls below a run, and the run in small, which moves when it is dragged. */
final class PlayerBar extends HBox {
  private static final List<String> SPEEDS = List.of("0.5×", "1×", "2×", "4×", "8×");
  private static final double NARROW = 700;

  private final Button play;
  private final CanvasView track = Styles.growing(new CanvasView("The whole run"));
  private final Label place = Styles.label("", "quiet");
  private final ComboBox<String> speed = new ComboBox<>();
  private final MenuButton instance = new MenuButton();
  private final PlaybackController player;
  private final Runnable focusRun;

  PlayerBar(PlaybackController player, Runnable focusRun) {
    this.player = player;
    this.focusRun = focusRun;
    getStyleClass().addAll("above", "bar", "player-bar");
    play = button(Icon.PLAY, "Play", "Play or pause (Space)", player::playOrPause);
    play.getStyleClass().add("now");
    track.setOnMousePressed(
        e -> player.goTo(player.run().overview().indexAt(track.frame(), e.getX())));
    track.setOnMouseDragged(track.getOnMousePressed());
    // The track must keep its length while it is dragged.
    place.setStyle("-fx-min-width: 15em; -fx-alignment: center-right;");
    speed.getItems().addAll(SPEEDS);
    speed.setValue("1×");
    speed.setAccessibleText("Speed");

    speed.setMinWidth(USE_PREF_SIZE);
    speed.setOnAction(e -> player.speed(Double.parseDouble(speed.getValue().replace("×", ""))));
    instance.setMinWidth(USE_PREF_SIZE);
    instance.setOnShowing(e -> listInstances());
    Styles.tooltip(instance, "Follow another instance (Up, Down)");
    Button first = button(Icon.FIRST, "", "First step (Home)", () -> player.toEnd(false));
    Button back = button(Icon.BACK, "", "Previous step (Left)", () -> player.step(false));
    Button next = button(Icon.NEXT, "", "Next step (Right)", () -> player.step(true));
    Button last = button(Icon.LAST, "", "Last step (End)", () -> player.toEnd(true));
    getChildren().addAll(first, back, play, next, last, track, instance, place, speed);
    widthProperty().addListener((o, was, is) -> Styles.shown(speed, is.doubleValue() >= NARROW));
  }

  void changeSpeed(int by) {
    int now = SPEEDS.indexOf(speed.getValue());
    speed.setValue(SPEEDS.get(Math.max(0, Math.min(SPEEDS.size() - 1, now + by))));
  }

  private Button button(Icon icon, String text, String name, Runnable action) {
    Button button = Styles.button(icon, text, name, action);
    // After a click the keys move the run again; whoever came by Tab stays on the button.
    button.setOnMouseClicked(e -> focusRun.run());
    return button;
  }

  /** Shows where the run is, and the indexes of the events that have notes. */
  void moved(Set<Integer> notes) {
    RunScreen now = player.run();
    boolean playing = player.playing();

    int size = now.timeline().size();
    track.paint(frame -> now.overview().draw(frame, now.index(), notes));
    boolean atEnd = player.isAtEnd();
    play.setText(playing ? "Pause" : atEnd && size > 1 ? "Again" : "Play");
    play.setGraphic((playing ? Icon.PAUSE : Icon.PLAY).node());

    String id = now.playhead().event().map(e -> "event " + e.id()).orElse("");
    String event = size > 0 ? id + " of " + now.timeline().event(size - 1).id() : "";
    StepCursor cursor = player.cursor();
    String step = "step %d of %d · ".formatted(cursor.number() + 1, cursor.steps().size());
    place.setText(cursor.isOnStep() && size > 0 ? step + id : event);
    int followed = cursor.steps().instance(cursor.number());
    instance.setText(followed < 0 ? "↑↓ instances" : "↑↓ instance " + followed);
    Styles.shown(instance, !cursor.steps().instances().isEmpty());
  }

  private void listInstances() {
    instance.getItems().clear();
    Set<Integer> listed = new HashSet<>();
    player
        .cursor()
        .steps()
        .instances()
        .forEach(
            (step, seq) -> {
              if (seq >= 0 && listed.add(seq)) {
                instance
                    .getItems()
                    .add(
                        Styles.item(
                            "instance " + seq,
                            () -> {
                              player.goToStep(step);
                              focusRun.run();
                            }));
              }
            });
  }
}
