package paxoslab.visualizer.cluster.live;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import paxoslab.visualizer.cluster.Card;

/**
 * The cards that are open. A click on a node replaces the card of the previous click, unless the
 * user keeps that one. Only the card of the latest click has the actions.
 */
public final class OpenCards {
  private static final int MOST = 3;

  private final ClusterPlayer player;
  private final ClusterCommands commands;
  private final List<State> open = new ArrayList<>();
  private int latest = -1;

  private static final class State {
    int lane;
    boolean kept;
    double firstRow;
    final Set<String> opened = new HashSet<>();
  }

  public OpenCards(ClusterPlayer player, ClusterCommands commands) {
    this.player = player;
    this.commands = commands;
  }

  public boolean isEmpty() {
    return open.isEmpty();
  }

  /** Shows a node's card. It keeps its scroll position, which helps to compare two servers. */
  public void open(int lane) {
    latest = lane;
    if (open.stream().anyMatch(card -> card.lane == lane)) {
      return;
    }
    State card = open.stream().filter(it -> !it.kept).findFirst().orElseGet(State::new);
    card.lane = lane;
    if (!open.contains(card)) {
      open.add(card);
    }
    if (open.size() > MOST) {
      open.remove(0);
    }
  }

  /** Opens a node's card, or keeps it if it is open. */
  public void openOrKeep(int lane) {
    open.forEach(card -> card.kept |= card.lane == lane);
    open(lane);
  }

  public void closeAll() {
    open.clear();
  }

  public List<Card> cards() {
    return open.stream().map(this::card).toList();
  }

  private Card card(State card) {
    List<Card.Button> controls = new ArrayList<>();
    if (!card.kept) {
      controls.add(new Card.Button("Keep open", () -> card.kept = true));
    }
    controls.add(new Card.Button("×", () -> open.remove(card)));
    boolean acts = player.takesCommands() && (card.lane == latest || open.size() == 1);
    return new Card(
        card.lane,
        controls,
        acts ? actions(card.lane) : List.of(),
        (int) Math.round(card.firstRow),
        card.opened,
        move -> card.firstRow = move.applyAsDouble(card.firstRow),
        path -> {
          if (!card.opened.remove(path)) {
            card.opened.add(path);
          }
        });
  }

  /** The commands that the lab allows for a node now. */
  private List<Card.Button> actions(int lane) {
    List<Card.Button> actions = new ArrayList<>();
    boolean isServer = !player.run().timeline().isClient(lane);
    if (commands.requestObstacle(lane).isEmpty()) {
      String label = commands.proposes() ? "Propose" : "Request";
      actions.add(action(label, lane, () -> commands.requestAt(lane)));
    }
    if (isServer && commands.timeOutObstacle(lane).isEmpty()) {
      actions.add(action("Time out", lane, commands::timeOut));
    }
    if (isServer && commands.crashObstacle(lane).isEmpty()) {
      String label = commands.isDown(lane) ? "Restart" : "Crash";
      actions.add(action(label, lane, commands::crashOrRestart));
    }
    boolean isolated = isServer && commands.network().isolates(lane);
    if (isServer) {
      actions.add(action(isolated ? "Reconnect" : "Isolate", lane, commands::isolateOrHeal));
    }
    if (commands.network().isPartitioned() && !isolated) {
      actions.add(action("Switch side", lane, () -> commands.switchSide(lane)));
    }
    return actions;
  }

  private Card.Button action(String label, int lane, Supplier<String> command) {
    Supplier<String> selected =
        () -> {
          commands.selectServer(lane);
          return command.get();
        };
    return new Card.Button(label, () -> commands.give(selected));
  }
}
