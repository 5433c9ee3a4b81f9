package paxoslab.visualizer.view.cluster;

import java.util.List;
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
  private final KeyButtons buttonFactory;
  private final ClusterWindow window;
  private final Button requestButton;
  private final Button customRequestButton;
  private final Button crashButton;
  private final Button isolateButton;
  private final Button timeOutButton;
  private final Button partitionButton;
  private final Button healButton;
  private final Button messageButton;
  private final Button dropButton;
  private final Button delayButton;
  private final Button undoButton;
  private final HBox commandRow;
  private final TextField requestField = new TextField();
  private final HBox requestForm;
  private final HBox stubRow;

  CommandBar(
      ClusterPlayer player,
      ClusterCommands commands,
      OpenCards cards,
      KeyButtons buttonFactory,
      ClusterWindow window) {
    this.player = player;
    this.commands = commands;
    this.cards = cards;
    this.buttonFactory = buttonFactory;
    this.window = window;
    requestButton =
        buttonFactory.button("Request", "R", "Send the next request", this::sendDefaultRequest);
    customRequestButton = buttonFactory.button("Other…", "F2", "Type a request", this::openForm);
    crashButton =
        buttonFactory.button(
            "Crash", "C", "Crash or restart the selected server", this::crashOrRestart);
    isolateButton =
        buttonFactory.button(
            "Isolate", "I", "Cut it off from the other servers, or heal", this::isolateOrReconnect);
    timeOutButton =
        buttonFactory.button(
            "Time out", "J", "Fire the selected server's timer now", this::timeOut);
    partitionButton =
        buttonFactory.button(
            "Partition",
            "Y",
            "Cut off a minority; or drag a line across the ring",
            this::partition);
    healButton = buttonFactory.button("Heal", "H", "Restore all links", this::heal);
    messageButton =
        buttonFactory.button("Message", "M", "Select a message", this::selectNextMessage);
    dropButton = buttonFactory.button("Drop", "X", "Lose the selected message", this::dropMessage);
    delayButton =
        buttonFactory.button("Delay", "Shift+X", "Make it a second late", this::delayMessage);
    undoButton = buttonFactory.button("Undo", "Z", "Take the last command back", player::undo);
    Button saveButton =
        buttonFactory.button("Save", "S", "Save the run as a trace", window.runs()::save);
    commandRow =
        new HBox(
            requestButton,
            customRequestButton,
            Styles.spacer(),
            crashButton,
            timeOutButton,
            isolateButton,
            Styles.spacer(),
            partitionButton,
            healButton,
            Styles.spacer(),
            messageButton,
            dropButton,
            delayButton,
            Styles.spacer(),
            undoButton,
            saveButton);
    requestForm = createRequestForm();
    stubRow = createStubRow();
    List.of(commandRow, requestForm, stubRow)
        .forEach(row -> Styles.styled(row, "bar", "cluster-bar"));
    getChildren().addAll(commandRow, requestForm, stubRow);
    getStyleClass().add("above");
    widthProperty()
        .addListener(
            (property, oldValue, newValue) ->
                Styles.setStyleClass(this, "narrow", getWidth() < MIN_WIDTH_FOR_KEY_LABELS));
    closeForm();
  }

  private HBox createStubRow() {
    HBox row = new HBox();
    if (window.hasLecture(player)) {
      Button watch =
          buttonFactory.button(
              "Watch a recorded run",
              "Enter",
              "Open this lab's first lecture",
              window::showLecture);
      row.getChildren().add(watch);
    }
    Button rerun =
        buttonFactory.button(
            "Run my code again", "Ctrl+R", "Compile it anew", window.runs()::rerun);
    row.getChildren().add(rerun);
    return row;
  }

  private LiveSession session() {
    return player.session().orElseThrow();
  }

  private HBox createRequestForm() {
    requestField.setAccessibleText("The request");
    requestField.setOnAction(e -> sendTypedRequest());
    KeyPresses.bind(requestField, KeyCode.ESCAPE, this::closeForm);
    Label usage =
        Styles.label(
            session().cluster().clientCalls().map(ClientCalls::usage).orElse("any value"), "quiet");
    return new HBox(
        requestField,
        buttonFactory.button("Send", "Enter", "Send this request", this::sendTypedRequest),
        buttonFactory.button("Cancel", "Esc", "Send nothing", this::closeForm),
        usage);
  }

  private void closeForm() {
    requestForm.setVisible(false);
    commandRow.setVisible(true);
    buttonFactory.focusCanvas().run();
  }

  private void openForm() {
    if (player.takesCommands()) {
      player.pause();
      requestField.setText(session().defaultRequest(player.micros()));
      // Defer, so that the key that opened the form isn't typed into the field.
      Platform.runLater(
          () -> {
            requestForm.setVisible(true);
            commandRow.setVisible(false);
            requestField.requestFocus();
          });
    }
  }

  private void sendTypedRequest() {
    commands.execute(
        () -> {
          String problem = commands.request(requestField.getText());
          if (problem.isEmpty()) {
            closeForm();
            player.play();
          }
          return problem;
        });
  }

  private void sendDefaultRequest() {
    commands.execute(() -> commands.request(session().defaultRequest(player.micros())));
  }

  private void crashOrRestart() {
    commands.execute(commands::crashOrRestart);
  }

  private void isolateOrReconnect() {
    commands.execute(commands::isolateOrHeal);
  }

  private void timeOut() {
    commands.execute(commands::timeOut);
  }

  private void partition() {
    commands.execute(commands::partition);
  }

  private void heal() {
    commands.execute(commands::heal);
  }

  private void selectNextMessage() {
    commands.execute(commands::selectNextMessage);
  }

  private void dropMessage() {
    commands.execute(commands::dropSelectedMessage);
  }

  private void delayMessage() {
    commands.execute(commands::delaySelectedMessage);
  }

  /**
   * Selects another server. If a card with a server's fields is open, opens that of the new server.
   */
  private void changeSelection(Runnable selection) {
    player.whenComputed(
        () -> {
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
    boolean disableAll = !player.takesCommands();
    int server = commands.selectedServer();
    String name = commands.selectedServerName();
    boolean canRestart = commands.isDown(server) && session().cluster().mayRestart(server);
    requestButton.setText(commands.proposesAtPeers() ? "Propose at " + name : "Request");
    crashButton.setText((canRestart ? "Restart " : "Crash ") + name);
    isolateButton.setText((commands.network().isolates(server) ? "Reconnect " : "Isolate ") + name);
    timeOutButton.setText("Time out " + name);
    timeOutButton.setDisable(disableAll || commands.timeOutObstacle(server).isPresent());
    healButton.setDisable(disableAll || commands.network().isConnected());
    List.of(requestButton, customRequestButton, isolateButton, partitionButton, messageButton)
        .forEach(button -> button.setDisable(disableAll));
    crashButton.setDisable(disableAll || commands.crashObstacle(server).isPresent());
    boolean noMessageSelected = disableAll || commands.selectedMessage().isEmpty();
    dropButton.setDisable(noMessageSelected);
    delayButton.setDisable(noMessageSelected);
    undoButton.setDisable(!player.canUndo());
    stubRow.setVisible(player.isAtStub());
    commandRow.setVisible(!player.isAtStub() && !requestForm.isVisible());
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
      window.showLecture();
      return true;
    }
    String character = key.getText().isEmpty() ? code.getName() : key.getText();
    if (character.matches("\\d")) {
      changeSelection(() -> commands.selectServer(Integer.parseInt(character)));
      return true;
    }
    switch (code) {
      case UP -> changeSelection(() -> commands.selectNextServer(-1));
      case DOWN -> changeSelection(() -> commands.selectNextServer(1));
      case R -> {
        if (key.isShiftDown()) {
          commands.execute(() -> commands.requestAt(commands.selectedServer()));
        } else {
          sendDefaultRequest();
        }
      }
      case F2 -> openForm();
      case C -> crashOrRestart();
      case I -> isolateOrReconnect();
      case J -> timeOut();
      case Y -> partition();
      case H -> heal();
      case M -> selectNextMessage();
      case X, DELETE -> {
        if (key.isShiftDown()) {
          delayMessage();
        } else {
          dropMessage();
        }
      }
      case Z -> player.undo();
      case S -> window.runs().save();
      default -> {
        return false;
      }
    }
    return true;
  }
}
