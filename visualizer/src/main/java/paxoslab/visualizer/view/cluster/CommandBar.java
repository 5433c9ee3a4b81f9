package paxoslab.visualizer.view.cluster;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import javafx.application.Platform;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;
import paxoslab.store.ClientCalls;
import paxoslab.visualizer.cluster.live.ClusterCommands;
import paxoslab.visualizer.cluster.live.ClusterPlayer;
import paxoslab.visualizer.cluster.live.LiveSession;
import paxoslab.visualizer.cluster.live.OpenCards;
import paxoslab.visualizer.view.widgets.KeyPresses;
import paxoslab.visualizer.view.widgets.Styles;

/**
 * The buttons and keys with which the user controls a live run: sending requests, crashing servers,
 * partitioning the network, and dropping or delaying messages. {@link ClusterCommands} executes
 * each command on the selected server or message, and reports why if it is impossible.
 *
 * <p>The bar stacks three rows and shows the one that applies: the command buttons, a form for
 * typing a request, or the options for a run that has stopped at a stub, which is a method that the
 * student hasn't implemented yet.
 */
final class CommandBar extends StackPane {
  /** In a narrower bar, the buttons have no room to show their shortcut keys. */
  private static final double MIN_WIDTH_FOR_KEY_LABELS = 1180;

  private final ClusterPlayer player;
  private final ClusterCommands commands;
  private final OpenCards cards;
  private final Runnable focusCanvas;
  private final ClusterWindow window;

  /** The action of each key, by a name such as "X" or "Shift+X". */
  private final Map<String, Runnable> actionByKey = new HashMap<>();

  /** The command buttons, by the names of their keys. */
  private final Map<String, Button> buttonByKey = new HashMap<>();

  private final HBox commandRow;
  private final TextField requestField = new TextField();
  private final HBox requestForm;
  private final HBox stubRow;

  CommandBar(
      ClusterPlayer player,
      ClusterCommands commands,
      OpenCards cards,
      Runnable focusCanvas,
      ClusterWindow window) {
    this.player = player;
    this.commands = commands;
    this.cards = cards;
    this.focusCanvas = focusCanvas;
    this.window = window;
    commandRow =
        new HBox(
            command("Request", "R", "Send the next request", this::sendDefaultRequest),
            shortcut("Other…", "F2", "Type a request", this::openForm),
            Styles.spacer(),
            command("Crash", "C", "Crash or restart the selected server", commands::crashOrRestart),
            command("Time out", "J", "Fire the selected server's timer now", commands::timeOut),
            command(
                "Isolate",
                "I",
                "Cut it off from the other servers, or heal",
                commands::isolateOrHeal),
            Styles.spacer(),
            command(
                "Partition",
                "Y",
                "Cut off a minority; or drag a line across the ring",
                commands::partition),
            command("Heal", "H", "Restore all links", commands::heal),
            Styles.spacer(),
            command("Message", "M", "Select a message", commands::selectNextMessage),
            command("Drop", "X", "Lose the selected message", commands::dropSelectedMessage),
            command("Delay", "Shift+X", "Make it a second late", commands::delaySelectedMessage),
            Styles.spacer(),
            shortcut("Undo", "Z", "Take the last command back", player::undo),
            shortcut("Save", "S", "Save the run as a trace", window.runs()::save));
    actionByKey.put(
        "Shift+R", () -> commands.execute(() -> commands.requestAt(commands.selectedServer())));
    actionByKey.put("Up", () -> changeSelection(() -> commands.selectNextServer(-1)));
    actionByKey.put("Down", () -> changeSelection(() -> commands.selectNextServer(1)));
    requestForm = createRequestForm();
    stubRow = createStubRow();
    List.of(commandRow, requestForm, stubRow)
        .forEach(row -> Styles.styled(row, "bar", "cluster-bar"));
    getChildren().addAll(commandRow, requestForm, stubRow);
    getStyleClass().add("above");
    widthProperty()
        .addListener((_, _, _) ->
            Styles.setStyleClass(this, "narrow", getWidth() < MIN_WIDTH_FOR_KEY_LABELS));
    closeForm();
  }

  /** A button and its key, for a command that returns why it is impossible. */
  private Button command(String text, String key, String purpose, Supplier<String> command) {
    return shortcut(text, key, purpose, () -> commands.execute(command));
  }

  private Button shortcut(String text, String key, String purpose, Runnable action) {
    Button button = button(text, key, purpose, action);
    actionByKey.put(key, action);
    buttonByKey.put(key, button);
    return button;
  }

  /** A button that shows a key. */
  private Button button(String text, String key, String purpose, Runnable action) {
    Button button = Styles.textButton(text, purpose + " (" + key + ")", action, "framed", "keyed");
    button.setGraphic(Styles.label(key, "quiet", "key"));
    // After a click, Enter must not repeat the command. A user who tabbed here keeps the focus.
    button.setOnMouseClicked(_ -> focusCanvas.run());
    return button;
  }

  private HBox createStubRow() {
    HBox row = new HBox();
    window
        .lectureOpener(player)
        .map(open -> button("Watch a recorded run", "Enter", "Open this lab's first lecture", open))
        .ifPresent(row.getChildren()::add);
    row.getChildren()
        .add(button("Run my code again", "Ctrl+R", "Compile it anew", window.runs()::rerun));
    return row;
  }

  private LiveSession session() {
    return player.session().orElseThrow();
  }

  private HBox createRequestForm() {
    requestField.setAccessibleText("The request");
    requestField.setOnAction(_ -> sendTypedRequest());
    KeyPresses.bind(requestField, KeyCode.ESCAPE, this::closeForm);
    Label usage =
        Styles.label(
            session().cluster().clientCalls().map(ClientCalls::usage).orElse("any value"), "quiet");
    return new HBox(
        requestField,
        button("Send", "Enter", "Send this request", this::sendTypedRequest),
        button("Cancel", "Esc", "Send nothing", this::closeForm),
        usage);
  }

  private void closeForm() {
    requestForm.setVisible(false);
    commandRow.setVisible(true);
    focusCanvas.run();
  }

  private void openForm() {
    if (player.takesCommands()) {
      player.pause();
      requestField.setText(session().defaultRequest(player.micros()));
      // Defer, so that the key that opened the form isn't typed into the field.
      Platform.runLater(() -> {
        requestForm.setVisible(true);
        commandRow.setVisible(false);
        requestField.requestFocus();
      });
    }
  }

  private void sendTypedRequest() {
    commands.execute(() -> {
      String problem = commands.request(requestField.getText());
      if (problem.isEmpty()) {
        closeForm();
        player.play();
      }
      return problem;
    });
  }

  private String sendDefaultRequest() {
    return commands.request(session().defaultRequest(player.micros()));
  }

  /**
   * Selects another server. If a card with a server's fields is open, opens that of the new server.
   */
  private void changeSelection(Runnable selection) {
    player.whenComputed(() -> {
      selection.run();
      if (!cards.isEmpty()) {
        cards.open(commands.selectedServer());
      }
    });
  }

  /**
   * Labels the buttons for the selected server, and disables those whose command is impossible now.
   */
  void update() {
    int server = commands.selectedServer();
    String name = commands.selectedServerName();
    boolean canRestart = commands.isDown(server) && session().cluster().mayRestart(server);
    Map<String, String> labels =
        Map.of(
            "R", commands.proposesAtPeers() ? "Propose at " + name : "Request",
            "C", (canRestart ? "Restart " : "Crash ") + name,
            "I", (commands.network().isolates(server) ? "Reconnect " : "Isolate ") + name,
            "J", "Time out " + name);
    buttonByKey.forEach((key, button) -> {
      button.setText(labels.getOrDefault(key, button.getText()));
      button.setDisable(!isPossible(key, server));
    });
    stubRow.setVisible(player.isAtStub());
    commandRow.setVisible(!player.isAtStub() && !requestForm.isVisible());
  }

  private boolean isPossible(String key, int server) {
    boolean isRunning = player.takesCommands();
    return switch (key) {
      case "C" -> isRunning && commands.crashObstacle(server).isEmpty();
      case "J" -> isRunning && commands.timeOutObstacle(server).isEmpty();
      case "H" -> isRunning && !commands.network().isConnected();
      case "X", "Shift+X" -> isRunning && commands.selectedMessage().isPresent();
      case "Z" -> player.canUndo();
      case "S" -> true;
      default -> isRunning;
    };
  }

  /**
   * Runs a key's command, and returns false if it has none. Z (undo) and S (save) work with or
   * without Ctrl.
   */
  boolean handleKey(KeyEvent key) {
    KeyCode code = key.getCode();
    if (KeyPresses.hasControl(key) && code == KeyCode.R) {
      window.runs().rerun();
      return true;
    } else if (KeyPresses.hasControl(key) && code != KeyCode.Z && code != KeyCode.S) {
      return false;
    } else if (code == KeyCode.ENTER && player.isAtStub() && !(key.getTarget() instanceof Button)) {
      window.lectureOpener(player).ifPresent(Runnable::run);
      return true;
    }
    String character = key.getText().isEmpty() ? code.getName() : key.getText();
    if (character.matches("\\d")) {
      changeSelection(() -> commands.selectServer(Integer.parseInt(character)));
      return true;
    }
    String name = (code == KeyCode.DELETE ? KeyCode.X : code).getName();
    Runnable plain = actionByKey.get(name);
    if (plain != null) {
      (key.isShiftDown() ? actionByKey.getOrDefault("Shift+" + name, plain) : plain).run();
    }
    return plain != null;
  }
}
