package paxoslab.visualizer.cluster.live;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import paxoslab.visualizer.cluster.NodeCard;

/**
 * Tracks which nodes' {@link NodeCard}s are open. A click on a node reuses the card of the previous
 * click, unless the user has pinned that card with "Keep open". Only the card of the latest click
 * has command buttons. A lane is a node's index.
 */
public final class OpenCards {
  private static final int MAX_CARDS = 3;

  private final ClusterPlayer player;
  private final ClusterCommands commands;
  private final List<CardState> openCards = new ArrayList<>();
  private int lastClickedLane = -1;

  private static final class CardState {
    int lane;
    boolean isPinned;
    double firstRow;
    final Set<String> opened = new HashSet<>();
  }

  public OpenCards(ClusterPlayer player, ClusterCommands commands) {
    this.player = player;
    this.commands = commands;
  }

  public boolean isEmpty() {
    return openCards.isEmpty();
  }

  /**
   * Shows a node's card. A reused card keeps its scroll position, which helps to compare two
   * servers.
   */
  public void open(int lane) {
    lastClickedLane = lane;
    if (openCards.stream().anyMatch(card -> card.lane == lane)) {
      return;
    }
    CardState card =
        openCards.stream().filter(other -> !other.isPinned).findFirst().orElseGet(CardState::new);
    card.lane = lane;
    if (!openCards.contains(card)) {
      openCards.add(card);
    }
    if (openCards.size() > MAX_CARDS) {
      openCards.remove(0);
    }
  }

  /** Opens a node's card, or pins it if it is already open. */
  public void openOrPin(int lane) {
    openCards.forEach(card -> card.isPinned |= card.lane == lane);
    open(lane);
  }

  public void closeAll() {
    openCards.clear();
  }

  public List<NodeCard> cards() {
    return openCards.stream().map(this::toCard).toList();
  }

  private NodeCard toCard(CardState card) {
    List<NodeCard.Button> controls = new ArrayList<>();
    if (!card.isPinned) {
      controls.add(new NodeCard.Button("Keep open", () -> card.isPinned = true));
    }
    controls.add(new NodeCard.Button("×", () -> openCards.remove(card)));
    boolean showsActions =
        player.takesCommands() && (card.lane == lastClickedLane || openCards.size() == 1);
    return new NodeCard(
        card.lane,
        controls,
        showsActions ? actions(card.lane) : List.of(),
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
  private List<NodeCard.Button> actions(int lane) {
    List<NodeCard.Button> actions = new ArrayList<>();
    boolean isServer = !player.run().timeline().isClient(lane);
    if (commands.requestObstacle(lane).isEmpty()) {
      String label = commands.proposesAtPeers() ? "Propose" : "Request";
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

  private NodeCard.Button action(String label, int lane, Supplier<String> command) {
    Supplier<String> selectAndRun =
        () -> {
          commands.selectServer(lane);
          return command.get();
        };
    return new NodeCard.Button(label, () -> commands.execute(selectAndRun));
  }
}
