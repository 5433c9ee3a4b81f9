package paxoslab.visualizer.view.whatif;

import java.util.ArrayList;
import java.util.List;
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
import javafx.scene.control.SeparatorMenuItem;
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
import paxoslab.visualizer.branch.InFlightMessage;
import paxoslab.visualizer.branch.WhatIfOptions;
import paxoslab.visualizer.playback.Cut;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.view.widgets.CanvasView;
import paxoslab.visualizer.view.widgets.KeyPresses;
import paxoslab.visualizer.view.widgets.Styles;

/**
 * The toolbar at the bottom of the what-if screen, on which the user decides what happens to
 * messages. It has buttons to leave and to undo, menus, and the diagram's legend.
 *
 * <p>In a manual run, the user also acts as the application of each Paxos peer. For that, a form
 * above the buttons opens on request, and calls a peer's {@code start(instance, value)} or {@code
 * done(instance)}.
 */
final class WhatIfToolbar extends VBox {
  /** The one-letter values that are suggested for successive proposals. */
  private static final String SUGGESTED_VALUES = "xyzuvwabc";

  private final WhatIfController controller;
  private final Button backButton;
  private final Button undoButton;
  private final MenuButton messagesMenu = Styles.styled(new MenuButton(), "framed");
  private final MenuButton rulesMenu = Styles.styled(new MenuButton("Another rule…"), "framed");

  final CanvasView legend = Styles.growing(new CanvasView("Legend"));

  private final ChoiceBox<String> peerChoice = new ChoiceBox<>();
  private final ChoiceBox<String> methodChoice = new ChoiceBox<>();
  private final TextField instanceField = new TextField("0");
  private final TextField valueField = new TextField();
  private final HBox callForm;

  /** The branch for which the call form was opened. Showing another branch closes the form. */
  private @Nullable Branch callFormBranch;

  WhatIfToolbar(WhatIfController controller) {
    this.controller = controller;
    backButton = button("Back to the run", "Esc", controller::toggle);
    undoButton = button("Undo", "Ctrl+Z", controller::undo);
    fillWhenOpened(messagesMenu, this::inFlightItems);
    fillWhenOpened(rulesMenu, this::ruleItems);
    MenuButton moreMenu = Styles.styled(new MenuButton("More"), "framed");
    moreMenu.setId("more-by-hand");
    fillWhenOpened(moreMenu, this::moreItems);
    callForm = createCallForm();
    getChildren()
        .addAll(
            callForm, new HBox(backButton, undoButton, messagesMenu, rulesMenu, moreMenu, legend));
    getStyleClass().addAll("tools", "above");
  }

  private HBox createCallForm() {
    peerChoice.setAccessibleText("Peer");
    peerChoice.setStyle("-fx-pref-width: 5em;");
    methodChoice.getItems().setAll("start", "done");
    methodChoice.setAccessibleText("What its application calls");
    methodChoice.setValue("start");
    methodChoice.setOnAction(_ -> valueField.setDisable(!methodChoice.getValue().equals("start")));
    instanceField.setAccessibleText("Instance");
    instanceField.setPrefColumnCount(3);
    instanceField.setOnAction(_ -> submitCall());
    valueField.setAccessibleText("Value");
    valueField.setId("value");
    valueField.setPrefColumnCount(8);
    valueField.setOnAction(_ -> submitCall());
    HBox form =
        new HBox(
            peerChoice,
            methodChoice,
            new Label("instance"),
            instanceField,
            new Label("value"),
            valueField);
    form.getChildren().add(button("Do it", "Enter", this::submitCall));
    KeyPresses.bind(form, KeyCode.ESCAPE, this::closeCallForm);
    Styles.setShown(form, false);
    return form;
  }

  private static void fillWhenOpened(MenuButton button, Supplier<List<MenuItem>> items) {
    button.setPopupSide(Side.TOP);
    button.setOnShowing(_ -> button.getItems().setAll(items.get()));
    button.getItems().add(new MenuItem()); // A placeholder, because an empty menu doesn't open.
    // JavaFX places the menu before it knows its height, so it would cover its button.
    button.setOnShown(_ -> {
      ContextMenu menu = button.getItems().getFirst().getParentPopup();
      menu.setY(button.localToScreen(0, 0).getY() - menu.getHeight());
    });
  }

  /**
   * Returns an item for each rule of Paxos, which starts a new run whose peers ignore that rule.
   */
  private List<MenuItem> ruleItems() {
    return DisabledRule.all(ProjectRoot.ofProcess()).stream()
        .map(disabled -> Rules.find(disabled.rule()).orElseThrow())
        .map(rule -> Styles.menuItem(rule.title(), () -> controller.startWithoutRule(rule.id())))
        .toList();
  }

  private static Button button(String text, String key, Runnable action) {
    Button button = Styles.textButton(text, text + " (" + key + ")", action, "framed");
    button.setFocusTraversable(false);
    return button;
  }

  /**
   * Shows the commands that are available, given the user's options at the playhead.
   *
   * @param askedMessage the message that the user is being asked about; null for none
   */
  void show(Branch run, WhatIfOptions options, @Nullable InFlightMessage askedMessage) {
    boolean offersPreparedStep =
        askedMessage == null && controller.session().nextPreparedStep().isPresent();
    boolean isOngoingManualRun = run.isManual() && run.trace().failure().isEmpty();
    // Outside a presentation, the window's top bar already has a button that leads back.
    Styles.setShown(backButton, !run.isManual() && controller.window.isPresenting());
    Styles.setShown(
        rulesMenu,
        run.isManual() && controller.session().twoClusters() != null && !isOngoingManualRun);
    undoButton.setText(run.isManual() ? "Undo" : "Choose again");
    Styles.setShown(
        undoButton, run.parent().isPresent() || (askedMessage == null && !run.isManual()));
    boolean hasOtherMessages =
        options.waiting().stream()
            .anyMatch(message -> !message.equals(askedMessage) && !message.isIrrelevantReply());
    Styles.setShown(messagesMenu, hasOtherMessages);
    Styles.setShown(callForm, callForm.isVisible() && isOngoingManualRun && run == callFormBranch);
    messagesMenu.setText(offersPreparedStep ? "Choose yourself…" : "Other messages…");
  }

  /** A menu of the in-flight messages. Each item opens the prompt for its message. */
  List<MenuItem> inFlightItems() {
    List<MenuItem> items = new ArrayList<>();
    for (InFlightMessage message : controller.prompt.choices.waiting()) {
      String text = message.spoken() + (message.delayedUntil() > 0 ? ", which is late" : "");
      items.add(Styles.verbatimMenuItem(text, () -> controller.prompt.askAbout(message)));
    }
    if (controller.isManual()) {
      items.add(
          Styles.menuItem("Deliver all of this ballot (Enter)", controller.prompt::deliverAll));
    }
    return items;
  }

  /** Returns the items of the "More" menu: further commands, and the tree of the runs so far. */
  List<MenuItem> moreItems() {
    WhatIfSession session = controller.session();
    List<MenuItem> items = new ArrayList<>();
    if (session.isManual()) {
      items.add(Styles.menuItem("Start any value or instance (S)", this::openCallForm));
      items.add(Styles.menuItem("Let time pass (J)", controller::passToNextTimeout));
      items.addAll(faultItems(session.shownBranch()));
    } else if (session.showsSimulatedBranch() && !controller.prompt.showsBaseline) {
      items.add(
          Styles.menuItem(
              "Keep this choice, and make another (Tab)", controller.prompt::askNextQuestion));
    }
    if (session.showsSimulatedBranch()) {
      items.add(Styles.menuItem("Save this run (Ctrl+S)", controller.saver::askAndSave));
    }
    items.add(new SeparatorMenuItem());
    for (Branch branch : session.tree().tree()) {
      String indentedTitle = "  ".repeat(branch.depth()) + branch.title();
      items.add(
          Styles.verbatimMenuItem(indentedTitle, () -> controller.showBranch(session, branch)));
    }
    return items;
  }

  /**
   * Returns the indexes of the peers that haven't been killed, for which {@code killedAt} is the
   * run's size.
   */
  static Stream<Integer> livePeers(Branch run) {
    Timeline timeline = run.timeline();
    return timeline.peerLanes().stream().filter(lane -> timeline.killedAt(lane) == timeline.size());
  }

  /** Suggests a value for the next proposal, by counting the calls of {@code start} so far. */
  static String nextValue(Branch run) {
    long proposals =
        run.trace().choices().stream().filter(choice -> choice.key().contains("/start/")).count();
    return String.valueOf(SUGGESTED_VALUES.charAt((int) (proposals % SUGGESTED_VALUES.length())));
  }

  /** Opens the form in which the user calls a peer's {@code start} or {@code done}. */
  void openCallForm() {
    Branch run = controller.session().shownBranch();
    callFormBranch = run;
    peerChoice.getItems().setAll(livePeers(run).map(run.timeline()::laneName).toList());
    peerChoice.getSelectionModel().selectFirst();
    valueField.setText(nextValue(run));
    Styles.setShown(callForm, peerChoice.getValue() != null);
    // Defer, so that the key that opened the form isn't typed into the field.
    Platform.runLater(valueField::requestFocus);
  }

  private void closeCallForm() {
    Styles.setShown(callForm, false);
    controller.window.focus();
  }

  private void submitCall() {
    String instanceText = instanceField.getText().strip();
    if (!instanceText.matches("\\d{1,9}")) {
      controller.window.showNotice(
          "The instance is a whole number from 0 to 999999999, not \"" + instanceText + "\".");
      return;
    }
    int lane = controller.window.run().timeline().laneNames().indexOf(peerChoice.getValue());
    int instance = Integer.parseInt(instanceText);
    boolean callsDone = methodChoice.getValue().equals("done");
    closeCallForm();
    controller.advance(
        callsDone
            ? LiveStep.done(lane, instance)
            : LiveStep.start(lane, instance, valueField.getText()));
  }

  /**
   * Returns the items that cut the selected message's link, isolate a peer, heal the network, or
   * kill a peer.
   */
  private List<MenuItem> faultItems(Branch run) {
    List<LiveStep> steps = new ArrayList<>();
    controller
        .prompt
        .selectedMessage()
        .ifPresent(message -> steps.add(LiveStep.cut(message.from(), message.to())));
    livePeers(run).map(LiveStep::cutOff).forEach(steps::add);
    if (!Cut.after(run.timeline().size() - 1, run.timeline()).isEmpty()) {
      steps.add(LiveStep.heal());
    }
    livePeers(run).map(LiveStep::kill).forEach(steps::add);
    return steps.stream()
        .map(step -> Styles.menuItem(step.description(), () -> controller.advance(step)))
        .toList();
  }
}
