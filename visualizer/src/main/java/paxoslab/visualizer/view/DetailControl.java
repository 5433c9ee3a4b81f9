package paxoslab.visualizer.view;

import static paxoslab.visualizer.view.widgets.MoveDirection.BACKWARDS;
import static paxoslab.visualizer.view.widgets.MoveDirection.FORWARDS;

import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import paxoslab.visualizer.view.widgets.Icon;
import paxoslab.visualizer.view.widgets.MoveDirection;
import paxoslab.visualizer.view.widgets.Styles;

/** Names the current {@link Detail}, between the buttons for less and more. */
final class DetailControl extends HBox {
  private final PlaybackController player;
  private final Label level = Styles.label("", "quiet");
  private final Button less;
  private final Button more;

  DetailControl(PlaybackController player) {
    this.player = player;
    less = button(Icon.REMOVE, "Less detail (Shift+E)", BACKWARDS);
    more = button(Icon.ADD, "More detail (E)", FORWARDS);
    getChildren().addAll(less, level, more);
    getStyleClass().add("detail-control");
    setMinWidth(USE_PREF_SIZE);
  }

  private Button button(Icon icon, String description, MoveDirection direction) {
    Button button = Styles.button(icon, "", description, () -> player.changeDetail(direction));
    // It is disabled at the last level, and would pass the focus on to its neighbour.
    button.setFocusTraversable(false);
    return button;
  }

  void update() {
    level.setText("Detail: " + player.detailLabel());
    less.setDisable(!player.canChangeDetail(BACKWARDS));
    more.setDisable(!player.canChangeDetail(FORWARDS));
  }
}
