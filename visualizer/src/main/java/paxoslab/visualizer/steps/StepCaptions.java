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
import paxoslab.visualizer.playback.Cut;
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
 * Writes the caption of a replay's step, without a full stop. An example is {@code s0 sends
 * ‘heartbeat’ to all; the message to s2 is lost}.
 *
 * <p>It states the step's main {@link Action}, and a cause or a detail if its {@link CaptionRoom}
 * allows. A prefix names the Paxos instance and any long wait. {@link RequestCaptions}, {@link
 * ReplyCaptions}, {@link PhaseCaptions} and {@link ChangeCaptions} write the clauses.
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
  String caption(ActionGroup step, int previousIndex, Content.Stepwise diagram, CaptionRoom line) {
    Optional<String> instance = instancePrefix(step, diagram);
    CaptionRoom room = line.without(instance.map(name -> name + ": ").orElse(""));
    String evidence = evidenceSuffixes(step, diagram) + raceSuffix(step);
    boolean followsPrevious = previousIndex >= 0 && previousIndex <= step.index();
    String sentence =
        Wording.asHeadline(
            room.withDetail(
                describe(step, diagram, room.without(evidence)) + evidence,
                followsPrevious ? List.of() : List.of(faultsSuffix(step, diagram))));
    Optional<String> wait =
        waitPrefix(step, previousIndex)
            .filter(_ -> agreesWithRuler(step, previousIndex, diagram))
            .filter(time -> room.fits(time + ", " + sentence));
    String prefix =
        Stream.of(instance, wait).flatMap(Optional::stream).collect(Collectors.joining(", "));
    return prefix.isEmpty() ? sentence : prefix + ": " + sentence;
  }

  private Optional<String> instancePrefix(ActionGroup step, Content.Stepwise diagram) {
    int instance =
        diagram instanceof Content.Replay ? diagram.instance() : step.subjectInstance(run);
    boolean isNamed =
        instance >= 0
            && Acceptors.of(run).manyInstances()
            && !step.isAboutForgetting(run)
            && !LogActions.spansInstances(step.last(), run);
    return isNamed ? Optional.of("Instance " + instance) : Optional.empty();
  }

  /** Mentions a long wait since the previous step. */
  private Optional<String> waitPrefix(ActionGroup step, int previousIndex) {
    long waitedMicros = previousIndex < 0 ? 0 : run.time(step.index()) - run.time(previousIndex);
    // The votes of a phase, or changes of the network, may be spread over the whole wait.
    boolean isInstant = step.claims().isEmpty() && step.layer().points().size() < 2;
    return isInstant && waitedMicros >= LONG_WAIT_MICROS
        ? Optional.of(VirtualTime.format(waitedMicros) + " later")
        : Optional.empty();
  }

  /** False if a page that lacks the previous step draws a cause, from which the wait differs. */
  private boolean agreesWithRuler(ActionGroup step, int previousIndex, Content.Stepwise diagram) {
    if (run.isPaxosAlone() || !(diagram instanceof Content.Replay page)) {
      return true;
    }
    return page.earlier().and(page.current()).events().stream()
        .mapToLong(run::time)
        .filter(time -> time < run.time(step.index()))
        .max()
        .stream()
        .allMatch(time -> time == run.time(previousIndex));
  }

  /**
   * Mentions what no diagram shows: an instance that is forgotten while pending, and writes that
   * are undone.
   */
  private String evidenceSuffixes(ActionGroup step, Content.Stepwise diagram) {
    StringBuilder text = new StringBuilder();
    for (Action action : step.actions()) {
      text.append(undecidedSuffix(action, diagram.instance()));
      text.append(new FaultCaptions(run).undoneWritesSuffix(action, followedInstance(diagram)));
    }
    return text.toString();
  }

  private int followedInstance(Content.Stepwise diagram) {
    return run.isPaxosAlone() && diagram instanceof Content.Replay ? diagram.instance() : -1;
  }

  /** Lists the faults in force, for a step that the reader doesn't reach from the one before it. */
  private String faultsSuffix(ActionGroup step, Content.Stepwise diagram) {
    List<String> faults =
        new FaultCaptions(run).inForce(step.actions().getFirst().firstEvent() - 1);
    // A crashed node's lane says so, and a page's status has the partition.
    long crashes = run.peerLanes().stream().filter(run.faultsAfter(step.index())::isDown).count();
    boolean areShown =
        diagram instanceof Content.Replay
            ? faults.size() == crashes + Cut.after(step.index(), run).size()
            : run.isPaxosAlone() && faults.size() == crashes;
    boolean stepChangesFaults =
        step.actions().stream().anyMatch(action -> NodeActions.isFault(run.event(action.index())));
    return faults.isEmpty() || areShown || stepChangesFaults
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
        : "; instance %d was pending %s"
            .formatted(
                instance,
                lanes.size() == action.layer().points().size()
                    ? "there"
                    : "at " + listNames(lanes, run));
  }

  /** Describes all actions of a step if they fit, and otherwise the main one. */
  private String describe(ActionGroup step, Content.Stepwise diagram, CaptionRoom room) {
    List<Action> actions = step.actions();
    Action first = actions.getFirst();
    Action main =
        actions.stream()
            .filter(action -> action.kind() == Action.Kind.CHANGE)
            .findFirst()
            .orElse(first);
    String fact = clause(main, step, diagram, room).text();
    if (first.kind() != Action.Kind.REPLIES || actions.size() == 1) {
      String all = joinClauses(actions, step, diagram, room);
      return actions.size() == 1 || room.fits(all)
          ? room.withDetail(all, details(step, diagram))
          : fact;
    } else if (main.kind() == Action.Kind.CHANGE
        && (NodeActions.beginsToLead(main.index(), run)
            || NodeActions.stepsDown(main.index(), run))) {
      return fact; // It names its own cause.
    }
    // If replies let their receiver act, the sentence is about that, and only begins with them.
    Action outcome = main.equals(first) ? actions.get(1) : main;
    String effect = clause(outcome, step, diagram, room).text();
    return new ReplyCaptions(run)
        .asCause(first, step.last())
        .map(cause -> room.firstFitting(cause + ", " + effect, effect))
        .orElseGet(() ->
            room.firstFitting(joinClauses(List.of(first, outcome), step, diagram, room), fact));
  }

  /** What a step's messages or crashes lose, and how late a request is. */
  private List<String> details(ActionGroup step, Content.Stepwise diagram) {
    Action last = step.last();
    return switch (last.kind()) {
      case REQUESTS -> List.of(new RequestCaptions(run).lossSuffix(last));
      case ARRIVAL -> List.of(new ReplyCaptions(run).delaySuffix(last.firstArrow()));
      case FAULT ->
          List.of(
              new FaultCaptions(run)
                  .erasureSuffix(step.actions().getFirst(), followedInstance(diagram)));
      case PHASE, INSTANCE, REPLIES, REPLY_SENT, CHANGE, EVENT -> List.of();
    };
  }

  private String joinClauses(
      List<Action> actions, ActionGroup step, Content.Stepwise diagram, CaptionRoom room) {
    StringBuilder text = new StringBuilder();
    String previousSubject = null;
    for (Action action : actions) {
      Clause clause = clause(action, step, diagram, room);
      if (previousSubject != null && previousSubject.equals(clause.subject())) {
        text.append(action.equals(actions.getLast()) ? " and " : ", ").append(clause.rest());
      } else {
        text.append(text.isEmpty() ? "" : "; ").append(clause.text());
      }
      previousSubject = clause.subject();
    }
    return text.toString();
  }

  private Clause clause(
      Action action, ActionGroup step, Content.Stepwise diagram, CaptionRoom room) {
    return switch (action.kind()) {
      case PHASE -> Clause.whole(new PhaseCaptions(run, action).caption(room));
      case INSTANCE -> Clause.whole(new LogActions(run).describe(action, room));
      case REQUESTS ->
          new Clause(
              ReplyCaptions.senderName(action.firstArrow(), run),
              new RequestCaptions(run).describe(action.layer().arrows(), step));
      case REPLIES ->
          Clause.whole(
              new ReplyCaptions(run).describeArrivals(action, tallySuffix(action, step), room));
      case REPLY_SENT ->
          new Clause(
              ReplyCaptions.senderName(action.firstArrow(), run),
              new ReplyCaptions(run).describeSend(action, room));
      case ARRIVAL ->
          new Clause(
              ReplyCaptions.receiverName(action.firstArrow(), run),
              describeArrival(action.firstArrow()));
      case CHANGE, FAULT -> new ChangeCaptions(run).clause(action, room);
      case EVENT ->
          Clause.whole(
              provedAtTimer(action.index(), step)
                  .orElseGet(() -> describeEvent(action.index(), room)));
    };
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
    return "; with its own vote: " + VoteTally.describe(votes, lane, run);
  }

  private String describeArrival(Arrow request) {
    String sender = ReplyCaptions.senderName(request, run);
    String message =
        new ReplyCaptions(run)
            .operationName(request, request.end())
            .map(name -> sender + "'s " + name)
            .orElseGet(() -> ReplyCaptions.briefLabel(request, run) + " from " + sender);
    return "gets " + (request.copy() ? "a duplicate of " : "") + message;
  }

  /** A timer says nothing by itself, but a proof says what its node did when it fired. */
  private Optional<String> provedAtTimer(int index, ActionGroup step) {
    return step.evidence().stream()
        .filter(point -> point.index() == index && run.event(index) instanceof TraceEvent.Timer)
        .map(ProofPoint::caption)
        .findFirst();
  }

  /** Describes a single event. An event of a message is worded like the steps about messages. */
  private String describeEvent(int index, CaptionRoom room) {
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
      return name + " " + new ReplyCaptions(run).describeSend(action, room);
    } else if (hasMessage && run.event(index) instanceof TraceEvent.Deliver) {
      return room.withDetail(
          name + " " + describeArrival(action.firstArrow()),
          List.of(new ReplyCaptions(run).delaySuffix(action.firstArrow())));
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
    String change = action.lane() < 0 ? "" : ServerTable.of(run).actionLabel(index);
    if (run.event(index) instanceof TraceEvent.Timer && !change.isEmpty()) {
      return name + " times out: " + change;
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
