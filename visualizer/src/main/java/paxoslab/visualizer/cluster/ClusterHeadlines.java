package paxoslab.visualizer.cluster;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.MessageLabel;
import paxoslab.visualizer.playback.protocol.LogTerms;
import paxoslab.visualizer.playback.protocol.NodeState;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.state.Campaign;
import paxoslab.visualizer.playback.state.Campaigns;

/**
 * Lists the notable events of a run, each with a one-line headline such as "s1 crashes", for the
 * cluster view. They are the faults and the protocol's progress: elections, preemptions, retries,
 * decisions and recovered values.
 */
public final class ClusterHeadlines {
  private final Timeline run;
  private final Protocol protocol;
  private final List<Item> items = new ArrayList<>();

  /** The event index of each ballot's first prepare. The key is (proposer, ballot). */
  private final Map<List<Integer>, Integer> firstPrepares = new HashMap<>();

  /** The pairs (ballot, log position) that have been checked for a recovered value. */
  private final Set<List<Integer>> checkedPositions = new HashSet<>();

  /**
   * A headline for the event with this index.
   *
   * @param fault true for a crash, restart, partition, heal or loss, which the user or the test
   *     causes
   */
  public record Item(int index, String text, boolean fault) {}

  /** The items in the order of their events. */
  public static List<Item> findAll(Timeline run) {
    return run.cached(ClusterHeadlines.class, () -> List.copyOf(new ClusterHeadlines(run).items));
  }

  private ClusterHeadlines(Timeline run) {
    this.run = run;
    this.protocol = Protocol.of(run);
    if (!run.hasClients()) {
      // With clients, each operation already has three headlines.
      Majority.findAll(run).stream().filter(Majority::choosesValue).forEach(this::addChosen);
    }
    Campaigns.of(run).preemptions().forEach(this::addPreemption);
    new RivalLeaders(run).findPreemptions().forEach(this::addProgress);
    RetryHeadlines retries = new RetryHeadlines(run);
    Map<Integer, String> splitVotes = SplitVotes.findHeadlines(run);
    for (int i = 0; i < run.size(); i++) {
      int index = i;
      protocol.describeProgress(index).ifPresent(text -> addProgress(index, text));
      if (splitVotes.containsKey(i)) {
        addProgress(i, splitVotes.get(i));
      }
      retries.headlineAt(index).ifPresent(text -> addProgress(index, text));
      describeFault(index).ifPresent(text -> items.add(new Item(index, text, /* fault= */ true)));
      Optional<Arrow> sent = run.arrows().leaving(i).findFirst();
      if (sent.isPresent() && sent.get().kind() == Arrow.Kind.REQUEST) {
        addRecoveries(sent.get());
      }
    }
    items.sort(Comparator.comparingInt(Item::index));
  }

  private void addChosen(Majority majority) {
    String text = "A majority has accepted %s in instance %d: it is chosen";
    addProgress(majority.index(), text.formatted(majority.quotedValue(), majority.position()));
  }

  private void addPreemption(Campaigns.Preemption preemption) {
    Campaign loser = preemption.loser();
    String text = "%s preempts %s%s: %d of %d have promised a ballot above %d";
    addProgress(
        preemption.index(),
        text.formatted(
            run.laneName(preemption.rival()),
            run.laneName(loser.proposer()),
            protocol.logTerms().orElseThrow().positionSuffix(loser.instance()),
            preemption.acceptors(),
            Ring.groupOf(loser.proposer(), run).size(),
            loser.ballot()));
  }

  private void addProgress(int index, String text) {
    if (!text.isEmpty()) {
      items.add(new Item(index, text, /* fault= */ false));
    }
  }

  private Optional<String> describeFault(int index) {
    TraceEvent event = run.event(index);
    int lane = run.lane(index);
    if (event instanceof TraceEvent.Kill) {
      boolean losesEntries = entryCount(index, lane) < entryCount(index - 1, lane);
      return Optional.of(
          run.laneName(lane)
              + (losesEntries ? " crashes, and loses what it had not synced" : " crashes"));
    } else if (event instanceof TraceEvent.Restart) {
      return Optional.of(run.laneName(lane) + " restarts");
    } else if (event instanceof TraceEvent.Note note && note.peer() != TraceEvent.NONE) {
      return Optional.of(run.laneName(lane) + " " + note.shown(run::laneName));
    } else if (event instanceof TraceEvent.Heal) {
      return Optional.of("The network heals");
    } else if (event instanceof TraceEvent.Partition) {
      return run.cuts().stream()
          .filter(cut -> cut.start() == index)
          .findFirst()
          .map(cut -> cut.words(run, _ -> true))
          .filter(text -> !text.isEmpty());
    } else if (event instanceof TraceEvent.Drop drop && drop.why() == TraceEvent.Why.LOSS) {
      Optional<Arrow> lost = run.arrows().leaving(run.sent(index)).findFirst();
      return lost.map(arrow -> "Dropped: " + describe(arrow, run));
    }
    return Optional.empty();
  }

  private long entryCount(int index, int lane) {
    return protocol.node(index, lane).log().stream().filter(cell -> !cell.text().isEmpty()).count();
  }

  /** Describes a message, as in {@code accept 4 from s0 to s1}. */
  public static String describe(Arrow arrow, Timeline run) {
    return "%s from %s to %s"
        .formatted(
            MessageLabel.of(arrow, run).brief(),
            run.laneName(arrow.from()),
            run.laneName(arrow.to()));
  }

  /**
   * Adds a headline for each value that a leader recovers, which means that it proposes a value
   * that was accepted before its phase 1 began. Call it for all requests, in order.
   */
  private void addRecoveries(Arrow request) {
    Phase phase = protocol.phase(request);
    LogTerms terms = protocol.logTerms().orElse(null);
    if (terms == null || !phase.isVoting()) {
      return;
    }
    int index = request.start();
    NodeState leader = protocol.node(index, request.from());
    List<Integer> ballot = List.of(request.from(), leader.epoch());
    if (phase == Phase.PREPARE) {
      firstPrepares.putIfAbsent(ballot, index);
    }
    Integer phase1Start = firstPrepares.get(ballot);
    if (phase == Phase.PREPARE || phase1Start == null || !leader.leads()) {
      return;
    }
    for (int position = 0; position < leader.log().size(); position++) {
      NodeState.Cell cell = leader.log().get(position);
      if (cell.epoch() == leader.epoch() && checkedPositions.add(List.of(cell.epoch(), position))) {
        int earlierBallot = highestBallot(phase1Start, request.from(), position, cell.text());
        if (earlierBallot >= 0 && earlierBallot < cell.epoch()) {
          String text =
              "%s recovers %s %d from %s %d: it proposes %s again"
                  .formatted(
                      run.laneName(request.from()),
                      terms.positionName(),
                      position + terms.firstPosition(),
                      terms.epochName(),
                      earlierBallot,
                      cell.text().isEmpty() ? "a no-op" : '"' + cell.text() + '"');
          addProgress(index, text);
        }
      }
    }
  }

  /** The highest ballot with which a member of the leader's group held a value; -1 if none did. */
  private int highestBallot(int index, int leader, int position, String value) {
    int highest = -1;
    for (int lane : Ring.groupOf(leader, run)) {
      List<NodeState.Cell> log = protocol.node(index, lane).log();
      if (position < log.size() && log.get(position).text().equals(value)) {
        highest = Math.max(highest, log.get(position).epoch());
      }
    }
    return highest;
  }
}
