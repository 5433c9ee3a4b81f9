package paxoslab.visualizer.steps;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.GroupLanes;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.selection.Attempt;
import paxoslab.visualizer.playback.selection.Round;
import paxoslab.visualizer.playback.state.ShardHistory;

/**
 * Builds the replay of a sharded service whose groups are single lanes. Its steps are the clients'
 * operations, the faults, and the messages between groups. A group counts as one sender, so a
 * request that any of its servers has sent before with the same outcome is an omitted resend.
 */
final class GroupReplay {
  private final Timeline run;
  private final ShardHistory shards;

  /** The events at which the messages leave whose sending needs no step. */
  private final BitSet minorDepartures = new BitSet();

  /** The events at which the messages leave whose arrival needs no step. */
  private final BitSet minorArrivals = new BitSet();

  /** A message and its fate, without the servers that sent and received it. */
  private record GroupMessage(int from, int to, @Nullable Record content, Arrow.Outcome outcome) {}

  GroupReplay(Timeline run) {
    this.run = run;
    this.shards = ShardHistory.ofGroups(run);
  }

  ReplayPart chapter() {
    List<Action> nodeActions = new ArrayList<>(NodeActions.find(run));
    nodeActions.removeIf(
        action -> action.kind() != Action.Kind.FAULT && !run.isClient(action.lane()));
    List<Round> rounds =
        new ArrayList<>(
            Round.group(
                run.arrows().stream().filter(arrow -> !GroupLanes.isInternal(arrow, run)).toList(),
                run));
    NavigableMap<Integer, Attempt> omitted = repetitions(rounds, nodeActions);
    rounds.removeIf(round -> omitted.containsKey(round.start()));

    findMinorMessages(rounds);
    MessageActions messages = new MessageActions(run, rounds, nodeActions);
    List<Action> actions = new ArrayList<>(messages.actions());
    if (!actions.isEmpty()) {
      // The last one stays, so that the replay reaches the end of the run.
      actions.subList(0, actions.size() - 1).removeIf(this::isMinor);
    }
    addMoves(actions);
    return new ReplayPart(
        /* instance= */ -1, ActionGroup.join(actions, run), messages.all(), omitted);
  }

  private NavigableMap<Integer, Attempt> repetitions(List<Round> rounds, List<Action> nodeActions) {
    NavigableMap<Integer, Attempt> omitted =
        new Repetitions(run, nodeActions).among(rounds.stream().filter(this::isOfClient).toList());
    Set<GroupMessage> requests = new HashSet<>();
    Set<List<GroupMessage>> exchanges = new HashSet<>();
    // A gap is marked before a drawn event, so the last round stays.
    for (Round round : rounds.subList(0, Math.max(0, rounds.size() - 1))) {
      GroupMessage request = groupMessage(round.first());
      boolean isNew = requests.add(request);
      for (Arrow message : round.messages()) {
        if (message.kind() == Arrow.Kind.REPLY) {
          isNew |= exchanges.add(List.of(request, groupMessage(message))) || completesMove(message);
        }
      }
      if (!isNew && !isOfClient(round)) {
        omitted.put(round.start(), new Attempt(Attempt.Kind.OTHER, List.of(round)));
      }
    }
    return omitted;
  }

  private GroupMessage groupMessage(Arrow message) {
    return new GroupMessage(
        GroupLanes.laneOf(message.from(), run),
        GroupLanes.laneOf(message.to(), run),
        run.carries(message.start()),
        message.outcome());
  }

  private boolean isOfClient(Round round) {
    return run.isClient(round.first().from());
  }

  private boolean isPrompt(Arrow message) {
    return message.isHeard() && !message.copy() && !MessageActions.isLate(message, run);
  }

  private boolean completesMove(Arrow reply) {
    return shards.moveArrivingAt(reply.start()).isPresent();
  }

  /** A prompt reply needs one step. A poll has only that step. */
  private void findMinorMessages(List<Round> rounds) {

    for (Round round : rounds) {
      for (Arrow reply : round.messages()) {
        if (reply.kind() != Arrow.Kind.REPLY || !isPrompt(reply)) {
          continue;
        }
        minorDepartures.set(reply.start());
        if (completesMove(reply)) {
          minorArrivals.set(reply.start());
        } else if (isPoll(round) && round.messages().stream().allMatch(this::isPrompt)) {
          minorDepartures.set(round.start());
        }
      }
    }
  }

  /** True for a server's request to a group that never has a shard, such as the master. */
  private boolean isPoll(Round round) {
    int receiver = shards.groupOf(round.first().to());
    return !isOfClient(round)
        && receiver != shards.initialOwner()
        && shards.moves().stream().noneMatch(move -> move.to() == receiver);
  }

  private boolean isMinor(Action action) {
    Stream<Integer> departures = action.layer().arrows().stream().map(Arrow::start);
    return switch (action.kind()) {
      case REQUESTS, REPLY_SENT -> departures.allMatch(minorDepartures::get);
      case REPLIES -> departures.allMatch(minorArrivals::get);
      case ARRIVAL -> isPrompt(action.firstArrow());
      default -> false;
    };
  }

  private void addMoves(List<Action> actions) {
    for (ShardHistory.Move move : shards.moves()) {
      if (move.arrives() < run.size() && !GroupLanes.isInternal(move.arrives(), run)) {
        actions.removeIf(action -> action.index() == move.arrives());
        actions.add(Action.ofEvent(move.arrives(), run));
      }
    }
    actions.sort(Comparator.comparingInt(Action::index));
  }
}
