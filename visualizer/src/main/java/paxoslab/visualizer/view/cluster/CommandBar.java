package paxoslab.visualizer.view.cluster;

import java.util.List;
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
import paxoslab.visualizer.view.widgets.KeyEvents;
import paxoslab.visualizer.view.widgets.Styles;

/**
 * The buttons and keys for the commands of a live run, or the input field while a request is typed.
 */
final class CommandBar extends StackPane {
  private final ClusterPlayer player;
  private final ClusterCommands commands;
  private final KeyButtons keys;
  private final ClusterWindow window;
  private final Button request;
  private final Button other;
  private final Button crash;
  private final Button isolate;
  private final Button pick;
  private final Button drop;
  private final Button delay;
  private final Button undo;
  private final HBox buttons;
  private final TextField typed = new TextField();
  private final HBox form;

  CommandBar(
      ClusterPlayer player, ClusterCommands commands, KeyButtons keys, ClusterWindow window) {
    this.player = player;
    this.commands = commands;
    this.keys = keys;
    this.window = window;
    request = keys.button("Request", "R", "Send the next request", this::request);
    other = keys.button("Other…", "E", "Type a request", this::openForm);
    crash = keys.button("Crash", "C", "Crash or restart the selected server", this::crash);
    isolate =
        keys.button("Isolate", "I", "Cut it off from the other servers, or heal", this::isolate);
    pick = keys.button("Next message", "M", "Select a message", this::pick);
    drop = keys.button("Drop", "X", "Lose the selected message", () -> interfere(true));
    delay = keys.button("Delay", "L", "Make it a second late", () -> interfere(false));
    undo = keys.button("Undo", "Z", "Take the last command back", player::undo);
    Button save = keys.button("Save", "S", "Save the run as a trace", window::save);
    buttons =
        new HBox(
            request,
            other,
            Styles.space(),
            crash,
            isolate,
            Styles.space(),
            pick,
            drop,
            delay,
            Styles.space(),
            undo,
            save);
    form = form();
    List.of(buttons, form).forEach(row -> Styles.styled(row, "bar", "cluster-bar"));
    getChildren().addAll(buttons, form);
    getStyleClass().add("above");
    showForm(false);
  }

  private LiveSession session() {
    return player.session().orElseThrow();
  }

  private HBox form() {
    typed.setAccessibleText("The request");
    typed.setOnAction(e -> send());
    KeyEvents.on(typed, KeyCode.ESCAPE, () -> showForm(false));
    Label usage =
        Styles.label(
            session().cluster().calls().map(ClientCalls::usage).orElse("any value"), "quiet");
    return new HBox(
        typed,
        keys.button("Send", "Enter", "Send this request", this::send),
        keys.button("Cancel", "Esc", "Send nothing", () -> showForm(false)),
        usage);
  }

  private void showForm(boolean shown) {
    form.setVisible(shown);
    buttons.setVisible(!shown);
    if (shown) {
      typed.requestFocus();
    } else {
      keys.focusRing().run();
    }
  }

  private void openForm() {
    if (player.takesCommands()) {
      player.pause();
      typed.setText(session().usualRequest(player.micros()));
      // The character of the key that opened the form is still to come, and must not be typed.
      Platform.runLater(() -> showForm(true));
    }
  }

  private void send() {
    execute(
        () -> {
          String problem = commands.request(typed.getText());
          if (problem.isEmpty()) {
            showForm(false);
            player.play();
          }
          return problem;
        });
  }

  private void request() {
    execute(() -> commands.request(session().usualRequest(player.micros())));
  }

  private void crash() {
    execute(commands::crashOrRestart);
  }

  private void isolate() {
    execute(commands::isolateOrHeal);
  }

  private void pick() {
    execute(commands::selectNextMessage);
  }

  private void interfere(boolean drops) {
    execute(() -> commands.interfere(drops));
  }

  private void execute(Supplier<String> command) {
    player.whenComputed(
        () ->
            window.say(
                player.takesCommands()
                    ? command.get()
                    : "The violation ends this run. Go back (←) or undo (Z) to try something else."));
  }

  void update() {
    boolean over = !player.takesCommands();
    String name = commands.name();
    boolean restarts = commands.isDown() && session().cluster().mayRestart(commands.server());
    request.setText(commands.proposes() ? "Propose at " + name : "Request");
    crash.setText((restarts ? "Restart " : "Crash ") + name);
    isolate.setText((commands.isIsolated() ? "Heal " : "Isolate ") + name);
    List.of(request, other, isolate, pick).forEach(button -> button.setDisable(over));
    crash.setDisable(over || !commands.crashObstacle().isEmpty());
    boolean unselected = over || commands.message().isEmpty();
    drop.setDisable(unselected);
    delay.setDisable(unselected);
    undo.setDisable(!player.canUndo());
  }

  /** Runs a key's command; false if it has none. Ctrl+Z and Ctrl+S work too. */
  boolean press(KeyEvent key) {
    KeyCode code = key.getCode();
    if (key.isShortcutDown() && code != KeyCode.Z && code != KeyCode.S) {
      return false;
    }
    String character = key.getText().isEmpty() ? code.getName() : key.getText();
    if (character.matches("\\d")) {
      player.whenComputed(() -> commands.selectServer(Integer.parseInt(character)));
      return true;
    }
    switch (code) {
      case UP -> player.whenComputed(() -> commands.selectNextServer(-1));
      case DOWN -> player.whenComputed(() -> commands.selectNextServer(1));
      case R -> request();
      case E -> openForm();
      case C -> crash();
      case I -> isolate();
      case M -> pick();
      case X, DELETE -> interfere(true);
      case L -> interfere(false);
      case Z -> player.undo();
      case S -> window.save();
      default -> {
        return false;
      }
    }
    return true;
  }
}
