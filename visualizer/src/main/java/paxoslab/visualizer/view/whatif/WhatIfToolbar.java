package paxoslab.visualizer.view.whatif;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.application.Platform;
import javafx.geometry.Side;
import javafx.scene.control.Button;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import paxoslab.config.ProjectRoot;
import paxoslab.explore.LiveStep;
import paxoslab.rules.Rules;
import paxoslab.visualizer.branch.Branch;
import paxoslab.visualizer.branch.DisabledRule;
import paxoslab.visualizer.branch.InFlight;
import paxoslab.visualizer.branch.Moment;
import paxoslab.visualizer.playback.Cut;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.view.widgets.CanvasView;
import paxoslab.visualizer.view.widgets.KeyEvents;
import paxoslab.visualizer.view.widgets.Styles;

/**
 * The toolbar below a what-if or manual run, with all commands except a message's fates. A row for
 * the application's calls opens on request.
 */
final class WhatIfToolbar extends VBox {
  private static final String VALUES = "xyzuvwabc";

  private final Branches branches;
  private final Button back;
  private final Button undo;
  private final MenuButton another = Styles.styled(new MenuButton(), "framed");
  private final MenuButton rules = Styles.styled(new MenuButton("Another rule…"), "framed");

  final CanvasView legend = Styles.growing(new CanvasView("Legend"));

  private final ChoiceBox<String> peer = new ChoiceBox<>();
  private final ChoiceBox<String> call = new ChoiceBox<>();
  private final TextField instance = new TextField("0");
  private final TextField value = new TextField();
  private final HBox row;

  /** The run for which the row of calls was opened. */
  private @Nullable Branch opened;

  WhatIfToolbar(Branches branches) {
    this.branches = branches;
    back = button("Back to the run", "Esc", branches::toggle);
    undo = button("Undo", "Ctrl+Z", branches::undo);
    fillWhenOpened(another, this::inFlightItems);
    fillWhenOpened(rules, this::otherRules);
    MenuButton more = Styles.styled(new MenuButton("More"), "framed");
    more.setId("more-by-hand");
    fillWhenOpened(more, branches::offered);

    peer.setAccessibleText("Peer");
    peer.setStyle("-fx-pref-width: 5em;");
    call.getItems().setAll("start", "done");
    call.setAccessibleText("What its application calls");
    call.setValue("start");
    call.setOnAction(e -> value.setDisable(!call.getValue().equals("start")));
    instance.setAccessibleText("Instance");
    instance.setPrefColumnCount(3);
    instance.setOnAction(e -> step());
    value.setAccessibleText("Value");
    value.setId("value");
    value.setPrefColumnCount(8);
    value.setOnAction(e -> step());
    row = new HBox(peer, call, new Label("instance"), instance, new Label("value"), value);
    row.getChildren().add(button("Do it", "Enter", this::step));
    KeyEvents.on(row, KeyCode.ESCAPE, this::close);
    Styles.shown(row, false);
    HBox tools = new HBox(back, undo, another, rules, more, legend);
    getChildren().addAll(row, tools);
    getStyleClass().addAll("tools", "above");
  }

  private static void fillWhenOpened(MenuButton button, Supplier<List<MenuItem>> items) {
    button.setPopupSide(Side.TOP);
    button.setOnShowing(e -> button.getItems().setAll(items.get()));
    button.getItems().add(new MenuItem());
    // JavaFX places a menu before it knows its height, and so over its button.
    button.setOnShown(
        e -> {
          ContextMenu menu = button.getItems().get(0).getParentPopup();
          menu.setY(button.localToScreen(0, 0).getY() - menu.getHeight());
        });
  }

  private List<MenuItem> otherRules() {
    return DisabledRule.all(ProjectRoot.ofProcess()).stream()
        .map(one -> Rules.find(one.rule()).orElseThrow())
        .map(rule -> Styles.item(rule.title(), () -> branches.without(rule.id())))
        .toList();
  }

  private static Button button(String text, String key, Runnable action) {
    Button button = Styles.button(null, text, text + " (" + key + ")", action, "framed");
    button.setFocusTraversable(false);
    return button;
  }

  /**
   * Shows the commands that are available at a moment.
   *
   * @param asked the message that the user is being asked about; null for none
   */
  void show(Branch run, Moment moment, @Nullable InFlight asked) {
    boolean prepared = asked == null && !branches.now().upcoming().isEmpty();
    boolean continues = run.isManual() && run.trace().failure().isEmpty();
    // At a desk, the top bar leads back.
    Styles.shown(back, !run.isManual() && branches.window.presents());
    Styles.shown(rules, run.isManual() && branches.now().two() != null && !continues);
    undo.setText(run.isManual() ? "Undo" : "Choose again");
    Styles.shown(undo, run.parent().isPresent() || (asked == null && !run.isManual()));
    boolean more =
        moment.waiting().stream().anyMatch(m -> !m.equals(asked) && !m.isIrrelevantReply());
    Styles.shown(another, more);
    Styles.shown(row, row.isVisible() && continues && run == opened);
    another.setText(prepared ? "Choose yourself…" : "Other messages…");
  }

  /** A menu of the in-flight messages. Each item opens the prompt for its message. */
  List<MenuItem> inFlightItems() {
    List<MenuItem> items = new ArrayList<>();
    for (InFlight one : branches.prompt.moment.waiting()) {
      String text = one.spoken() + (one.due() > 0 ? ", which is late" : "");
      items.add(Styles.plainItem(text, () -> branches.prompt.about(one)));
    }
    if (branches.isByHand()) {
      items.add(Styles.item("Deliver all of this ballot (Enter)", branches.prompt::deliverAll));
    }
    return items;
  }

  static Stream<Integer> living(Branch run) {
    Timeline timeline = run.timeline();
    return timeline.peerLanes().stream().filter(lane -> timeline.killedAt(lane) == timeline.size());
  }

  static String nextValue(Branch run) {
    long started = run.trace().choices().stream().filter(c -> c.key().contains("/start/")).count();
    return String.valueOf(VALUES.charAt((int) (started % VALUES.length())));
  }

  /** Opens the row in which the user enters a peer's call of start or done. */
  void ask() {
    Branch run = branches.now().shown();
    opened = run;
    peer.getItems().setAll(living(run).map(run.timeline()::laneName).toList());
    peer.getSelectionModel().selectFirst();
    value.setText(nextValue(run));
    Styles.shown(row, peer.getValue() != null);
    // Defer, so that the key that opened the row isn't typed into the field.
    Platform.runLater(value::requestFocus);
  }

  private void close() {
    Styles.shown(row, false);
    branches.window.focus();
  }

  private void step() {
    String number = instance.getText().strip();
    if (!number.matches("\\d{1,9}")) {
      branches.window.say(
          "The instance is a whole number from 0 to 999999999, not \"" + number + "\".");
      return;
    }
    int lane = branches.window.run().timeline().laneNames().indexOf(peer.getValue());
    int seq = Integer.parseInt(number);
    boolean done = call.getValue().equals("done");
    close();
    branches.advance(done ? LiveStep.done(lane, seq) : LiveStep.start(lane, seq, value.getText()));
  }

  /** The menu items for a manual run's faults: cuts, heals and kills. */
  List<MenuItem> network(Branch run, Optional<InFlight> asked) {
    List<LiveStep> steps = new ArrayList<>();
    asked.ifPresent(message -> steps.add(LiveStep.cut(message.from(), message.to())));
    living(run).map(LiveStep::cutOff).forEach(steps::add);
    if (!Cut.after(run.timeline().size() - 1, run.timeline()).isEmpty()) {
      steps.add(LiveStep.heal());
    }
    living(run).map(LiveStep::kill).forEach(steps::add);
    return steps.stream()
        .map(step -> Styles.item(step.text(), () -> branches.advance(step)))
        .toList();
  }
}
