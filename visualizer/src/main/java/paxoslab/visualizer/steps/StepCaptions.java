package paxoslab.visualizer.steps;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.api.Fate;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.VirtualTime;
import paxoslab.util.Phrases;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.GroupLanes;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;
import paxoslab.visualizer.playback.ballots.Vote;
import paxoslab.visualizer.playback.ballots.Votes;
import paxoslab.visualizer.playback.narration.Captions;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.narration.ProofPoint;
import paxoslab.visualizer.playback.narration.ShardCaptions;
import paxoslab.visualizer.playback.narration.VoteTally;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.ForgettingTracker;
import paxoslab.visualizer.playback.state.ReconstructedDisks;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.visualizer.playback.state.ShardHistory;
import paxoslab.visualizer.playback.state.ValueLabel;

/**
 * Writes the caption of a replay's step, without a full stop. An example is {@code Instance 2: p0
 * proposes "x" and sends prepare 3 to all; the message to p2 is lost}.
 *
 * <p>Each {@link Action} of the step becomes a clause, and consecutive clauses with the same
 * subject are joined. A prefix names the Paxos instance, any long wait and any gap, and a suffix
 * mentions lost requests. {@link RequestCaptions}, {@link ReplyCaptions}, {@link PhaseCaptions} and
 * {@link ChangeCaptions} write the clauses.
 */
record StepCaptions(Timeline run) {
  /** A caption mentions the virtual time since the previous step if it is at least this long. */
  private static final long LONG_WAIT_MICROS = 200_000;

  /**
   * Returns the caption of a step.
   *
   * @param previousIndex the event at which the previous step ended; for the first step of a
   *     chapter -1, unless that goes back in time
   */
  String caption(ActionGroup step, int previousIndex, Content.Stepwise diagram) {
    boolean followsPrevious = previousIndex >= 0 && previousIndex <= step.index();
    String sentence =
        Wording.asHeadline(
            joinClauses(step, diagram)
                + outcomeSuffixes(step, diagram)
                + raceSuffix(step)
                + (followsPrevious ? "" : faultsSuffix(step)));
    String prefix =
        Stream.of(instancePrefix(step, diagram), timePrefix(step, previousIndex))
            .flatMap(Optional::stream)
            .collect(Collectors.joining(", "));
    return prefix.isEmpty() ? sentence : Wording.asHeadline(prefix) + ": " + sentence;
  }

  private Optional<String> instancePrefix(ActionGroup step, Content.Stepwise diagram) {
    int instance =
        diagram instanceof Content.Replay ? diagram.instance() : step.subjectInstance(run);
    boolean isNamed =
        instance >= 0
            && Acceptors.of(run).manyInstances()
            && !LogActions.spansInstances(step.last(), run);
    return isNamed ? Optional.of("Instance " + instance) : Optional.empty();
  }

  /** Mentions a jump back in time, or a long wait since the previous step. */
  private Optional<String> timePrefix(ActionGroup step, int previousIndex) {
    if (previousIndex < 0) {
      return Optional.empty();
    }
    long waitedMicros = run.time(step.index()) - run.time(previousIndex);
    if (waitedMicros < 0) {
      return Optional.of(
          "back at " + VirtualTime.formatPrecise(run.time(step.actions().getFirst().firstEvent())));
    } else if (waitedMicros < LONG_WAIT_MICROS) {
      return Optional.empty();
    }
    // The votes of a phase, or changes of the network, may be spread over the whole wait.
    boolean isInstant = step.claims().isEmpty() && step.layer().points().size() < 2;
    return Optional.of(
        isInstant
            ? VirtualTime.format(waitedMicros) + " later"
            : "by " + VirtualTime.formatPrecise(run.time(step.index())));
  }

  /**
   * Mentions what the step's actions lose: requests, an undecided instance, and a crash's state.
   */
  private String outcomeSuffixes(ActionGroup step, Content.Stepwise diagram) {
    int followed =
        run.isPaxosAlone() && diagram instanceof Content.Replay ? diagram.instance() : -1;
    StringBuilder text = new StringBuilder();
    for (Action action : step.actions()) {
      if (action.kind() == Action.Kind.REQUESTS) {
        text.append(new RequestCaptions(run).lossSuffix(action));
      }
      text.append(undecidedSuffix(action, diagram.instance()));
      if (run.event(action.index()) instanceof TraceEvent.Kill) {
        text.append(new FaultCaptions(run).crashSuffix(action, followed));
      }
    }
    return text.toString();
  }

  /** Lists the faults in force, for a step that the reader doesn't reach from the one before it. */
  private String faultsSuffix(ActionGroup step) {
    List<String> faults =
        new FaultCaptions(run).inForce(step.actions().getFirst().firstEvent() - 1);
    // A crashed Paxos peer's lane says so.
    boolean areOnLanes =
        run.isPaxosAlone()
            && faults.size()
                == run.peerLanes().stream().filter(run.faultsAfter(step.index())::isDown).count();
    boolean stepChangesFaults =
        step.actions().stream().anyMatch(action -> NodeActions.isFault(run.event(action.index())));
    return faults.isEmpty() || areOnLanes || stepChangesFaults
        ? ""
        : " (" + String.join("; ", faults) + ")";
  }

  /** Says so if one vote of a violation's proof is cast while another waits for the disk. */
  private String raceSuffix(ActionGroup step) {
    Votes votes = Votes.of(run);
    for (ProofPoint point : step.evidence()) {
      Vote vote = votes.at(point.index());
      for (int cited : Evidence.of(run).events()) {
        Vote waiting = votes.at(cited);
        if (vote != null
            && waiting != null
            && waiting.acceptor() == vote.acceptor()
            && waiting.arrival() < vote.arrival()
            && vote.arrival() < waiting.index()) {
          return "; at %s, %s ran while %s was waiting%s"
              .formatted(
                  run.laneName(vote.acceptor()),
                  requestName(vote),
                  requestName(waiting),
                  ReconstructedDisks.of(run).areUsed() ? " for the disk" : "");
        }
      }
    }
    return "";
  }

  private static String requestName(Vote vote) {
    return (vote.phase() == Phase.PREPARE ? "prepare " : "accept ") + vote.ballot();
  }

  /** Names the peers whose min() passes an instance that they have last reported as pending. */
  private String undecidedSuffix(Action action, int instance) {
    List<Integer> lanes = new ArrayList<>();
    for (int index : action.layer().points()) {
      if (run.isPaxosAlone()
          && run.event(index) instanceof TraceEvent.MinIs result
          && result.number() > 0
          && instance < result.number()
          && ForgettingTracker.of(run).min(index - 1, result.peer()) <= instance
          && Acceptors.of(run).at(run.firstOfStep(index) - 1, instance, result.peer()).fate()
              == Fate.PENDING) {
        lanes.add(result.peer());
      }
    }
    return lanes.isEmpty()
        ? ""
        : "; instance %d stayed undecided at %s".formatted(instance, listNames(lanes, run));
  }

  /** If replies let their receiver act, the sentence is about that, and only begins with them. */
  private String joinClauses(ActionGroup step, Content.Stepwise diagram) {
    List<Action> actions = step.actions();
    Action first = actions.getFirst();
    if (first.kind() != Action.Kind.REPLIES || actions.size() == 1) {
      return joinClauses(actions, step, diagram);
    }
    ReplyCaptions replies = new ReplyCaptions(run);
    return replies
        .asCause(first, step.last())
        .map(cause ->
            cause
                + ", "
                + joinClauses(actions.subList(1, actions.size()), step, diagram)
                + replies.lossesSuffix(first))
        .orElseGet(() -> joinClauses(actions, step, diagram));
  }

  private String joinClauses(List<Action> actions, ActionGroup step, Content.Stepwise diagram) {
    StringBuilder text = new StringBuilder();
    String previousSubject = null;
    for (Action action : actions) {
      Clause clause = clause(action, step, diagram);
      if (previousSubject != null && previousSubject.equals(clause.subject())) {
        text.append(action.equals(step.last()) ? " and " : ", ").append(clause.rest());
      } else {
        text.append(text.isEmpty() ? "" : "; ").append(clause.text());
      }
      previousSubject = clause.subject();
    }
    return text.toString();
  }

  private Clause clause(Action action, ActionGroup step, Content.Stepwise diagram) {
    return switch (action.kind()) {
      case PHASE -> Clause.whole(new PhaseCaptions(run, action).caption());
      case INSTANCE -> Clause.whole(new LogActions(run).describe(action, diagram));
      case REQUESTS ->
          new Clause(
              ReplyCaptions.senderName(action.firstArrow(), run),
              new RequestCaptions(run).describe(action.layer().arrows(), step));
      case REPLIES -> Clause.whole(describeReplies(action, step));
      case REPLY_SENT ->
          new Clause(
              ReplyCaptions.senderName(action.firstArrow(), run),
              new ReplyCaptions(run).describeSend(action));
      case ARRIVAL ->
          new Clause(
              ReplyCaptions.receiverName(action.firstArrow(), run),
              describeArrival(action.firstArrow()));

      case CHANGE, FAULT -> new ChangeCaptions(run).clause(action);
      case EVENT ->
          Clause.whole(
              provedAtTimer(action.index(), step).orElseGet(() -> describeEvent(action.index())));
    };
  }

  private String describeReplies(Action action, ActionGroup step) {
    return new ReplyCaptions(run).describeArrivals(action) + tallySuffix(action, step);
  }

  /** Counts the votes of a server that is still a candidate after the step. */
  private String tallySuffix(Action replies, ActionGroup step) {
    if (!ServerTable.ofReplication(run).belongsToElection(replies.index())) {
      return "";
    }
    return Protocol.of(run)
        .votes(step.index(), replies.lane())
        .map(votes -> tallySuffix(votes.size(), replies.lane(), run))
        .orElse("");
  }

  static String tallySuffix(int votes, int lane, Timeline run) {
    return " (counting its own vote: " + VoteTally.describe(votes, lane, run) + ")";
  }

  private String describeArrival(Arrow request) {
    String sender = ReplyCaptions.senderName(request, run);
    ReplyCaptions replies = new ReplyCaptions(run);
    String message =
        replies
            .numbered(request, request.end())
            .filter(_ -> run.isPaxos())
            .map(name -> sender + "'s " + name)
            .orElse(ReplyCaptions.quotedLabel(request, run) + " from " + sender);
    return "gets "
        + (request.copy() ? "a duplicate of " : "")
        + message
        + replies.delaySuffix(request);
  }

  /** A timer says nothing by itself, but a proof says what its node did when it fired. */
  private Optional<String> provedAtTimer(int index, ActionGroup step) {
    return step.evidence().stream()
        .filter(point -> point.index() == index && run.event(index) instanceof TraceEvent.Timer)
        .map(ProofPoint::caption)
        .findFirst();
  }

  /** Describes a single event. An event of a message is worded like the steps about messages. */
  private String describeEvent(int index) {
    Optional<String> shardCaption =
        GroupLanes.areUsed(run)
            ? new ShardCaptions(run, ShardHistory.ofGroups(run)).at(index)
            : Optional.empty();
    if (shardCaption.isPresent()) {
      return shardCaption.get();
    }
    Action action = Action.ofEvent(index, run);
    String name = run.laneName(action.lane());
    boolean hasMessage = !action.layer().arrows().isEmpty();
    if (hasMessage && run.event(index) instanceof TraceEvent.Reply) {
      return name + " " + new ReplyCaptions(run).describeSend(action);
    } else if (hasMessage && run.event(index) instanceof TraceEvent.Deliver) {
      return name + " " + describeArrival(action.firstArrow());
    } else if (hasMessage && run.event(index) instanceof TraceEvent.Timeout) {
      return "%s's %s to %s times out"
          .formatted(
              name,
              ReplyCaptions.quotedLabel(action.firstArrow(), run),
              run.laneName(action.firstArrow().to()));
    } else if (run.event(index) instanceof TraceEvent.Send) {
      // A drawn request would have its own action. Another arrow may leave from the same point.
      return new Captions(run).clause(index) + " (this message has no arrow)";
    }
    return new Captions(run).clause(index);
  }

  static String formatValue(@Nullable Object value, Timeline run) {
    return ValueLabel.format(
        value, run.hasClients() ? 2 * Wording.LABEL_VALUE : Wording.LABEL_VALUE, run);
  }

  /** Lists the nodes by name, or only counts them if there are too many. */
  static String listNames(Collection<Integer> lanes, Timeline run) {
    List<String> names = lanes.stream().distinct().sorted().map(run::laneName).toList();
    return names.size() <= Wording.MAX_NAMES
        ? Phrases.joinWithAnd(names)
        : names.size() + (run.hasClients() ? " servers" : " peers");
  }
}
