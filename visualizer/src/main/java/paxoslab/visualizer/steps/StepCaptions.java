package paxoslab.visualizer.steps;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.api.Fate;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.VirtualTime;
import paxoslab.util.Phrases;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.GroupLanes;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;
import paxoslab.visualizer.playback.ballots.Vote;
import paxoslab.visualizer.playback.ballots.Votes;
import paxoslab.visualizer.playback.narration.Captions;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.narration.MessageLabel;
import paxoslab.visualizer.playback.narration.ProofPoint;
import paxoslab.visualizer.playback.narration.ShardCaptions;
import paxoslab.visualizer.playback.narration.VoteTally;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.selection.CountedVotes;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.ForgettingTracker;
import paxoslab.visualizer.playback.state.LogHistory;
import paxoslab.visualizer.playback.state.ObjectHistory;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.ReconstructedDisks;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.visualizer.playback.state.ShardHistory;
import paxoslab.visualizer.playback.state.TimelineOperation;
import paxoslab.visualizer.playback.state.ValueLabel;
import paxoslab.wire.Brief;

/**
 * Writes the caption of a replay's step, without a full stop. An example is {@code Instance 2: p0
 * proposes "x" and sends prepare 3 to all; the message to p2 is lost}.
 *
 * <p>Each {@link Action} of the step becomes a clause, and consecutive clauses with the same
 * subject are joined. A prefix names the Paxos instance, any long wait and any gap, and a suffix
 * mentions lost requests. Events are given by index, and nodes by lane.
 */
record StepCaptions(Timeline run) {
  private static final int MAX_RESULT_LENGTH = 64;
  private static final int MAX_LISTED_VALUES = 3;

  /** A caption mentions the virtual time since the previous step if it is at least this long. */
  private static final long LONG_WAIT_MICROS = 200_000;

  /** A subject and its predicate. If the subject is null, {@code rest} is the whole clause. */
  private record Clause(@Nullable String subject, String rest) {
    static Clause whole(String text) {
      return new Clause(null, text);
    }

    String text() {
      return (subject == null ? rest : subject + " " + rest).strip();
    }
  }

  /**
   * Returns the caption of a step.
   *
   * @param previousIndex the event at which the previous step ended; for the first step of a
   *     chapter -1, unless that goes back in time
   */
  String caption(ActionGroup step, int previousIndex, Content.Stepwise diagram) {
    StringBuilder text = new StringBuilder(joinClauses(step, diagram));
    int followed =
        run.isPaxosAlone() && diagram instanceof Content.Replay ? diagram.instance() : -1;
    for (Action action : step.actions()) {
      if (action.kind() == Action.Kind.REQUESTS) {
        text.append(lossSuffix(action));
      }
      text.append(undecidedSuffix(action, diagram.instance()));
      if (run.event(action.index()) instanceof TraceEvent.Kill) {
        text.append(new FaultCaptions(run).crashSuffix(action, followed));
      }
    }
    text.append(raceSuffix(step));
    List<String> prefixes = new ArrayList<>();
    int instance =
        diagram instanceof Content.Replay ? diagram.instance() : step.subjectInstance(run);
    if (instance >= 0
        && Acceptors.of(run).manyInstances()
        && !LogActions.spansInstances(step.last(), run)) {
      prefixes.add("Instance " + instance);
    }
    long waitedMicros = run.time(step.index()) - run.time(Math.max(0, previousIndex));
    String now = VirtualTime.formatPrecise(run.time(step.index()));
    if (waitedMicros < 0) {
      prefixes.add(
          "back at " + VirtualTime.formatPrecise(run.time(step.actions().getFirst().firstEvent())));
    }
    if (previousIndex < 0 || previousIndex > step.index()) {
      List<String> faults = new FaultCaptions(run).inForce(step.actions().get(0).firstEvent() - 1);
      // A crashed Paxos peer's lane says so.
      boolean areOnLanes =
          run.isPaxosAlone()
              && faults.size()
                  == run.peerLanes().stream().filter(run.faultsAfter(step.index())::isDown).count();
      if (!faults.isEmpty()
          && !areOnLanes
          && step.actions().stream()
              .noneMatch(action -> NodeActions.isFault(run.event(action.index())))) {
        text.append(" (").append(String.join("; ", faults)).append(')');
      }
    } else if (waitedMicros >= LONG_WAIT_MICROS) {
      // The votes of a phase, or changes of the network, may be spread over the whole wait.
      boolean isInstant = step.claims().isEmpty() && step.layer().points().size() < 2;
      prefixes.add(isInstant ? VirtualTime.format(waitedMicros) + " later" : "by " + now);
    }
    String sentence = Wording.asHeadline(text.toString());
    return prefixes.isEmpty()
        ? sentence
        : Wording.asHeadline(String.join(", ", prefixes)) + ": " + sentence;
  }

  /** Says so if one vote of a violation's proof is cast while another waits for the disk. */
  private String raceSuffix(ActionGroup step) {
    Votes votes = Votes.of(run);
    for (ProofPoint point : step.evidence()) {
      Vote vote = votes.at(point.index());
      for (int cited : Evidence.of(run).numbers().keySet()) {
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

  private String joinClauses(ActionGroup step, Content.Stepwise diagram) {
    StringBuilder text = new StringBuilder();
    String previousSubject = null;
    for (Action action : step.actions()) {
      Clause clause = clause(action, step, diagram);
      if (previousSubject != null && previousSubject.equals(clause.subject)) {
        text.append(action.equals(step.last()) ? " and " : ", ").append(clause.rest);
      } else {
        text.append(text.isEmpty() ? "" : "; ").append(clause.text());
      }
      previousSubject = clause.subject;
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
              describeRequests(action.layer().arrows(), step));
      case REPLIES -> Clause.whole(describeReplies(action, step));
      case REPLY_SENT ->
          new Clause(
              ReplyCaptions.senderName(action.firstArrow(), run),
              new ReplyCaptions(run).describeSend(action));
      case ARRIVAL ->
          new Clause(
              ReplyCaptions.receiverName(action.firstArrow(), run),
              describeArrival(action.firstArrow()));

      case CHANGE, FAULT -> changeClause(action);
      case EVENT -> Clause.whole(describeEvent(action.index()));
    };
  }

  /** A reply that completes an operation isn't quoted, because the result follows. */
  private String describeReplies(Action action, ActionGroup step) {
    Arrow reply = action.firstArrow();
    if (action.layer().arrows().size() == 1
        && reply.isHeard()
        && !reply.rejected()
        && Operations.isCallOrResult(run.event(step.last().index()))) {
      return ReplyCaptions.senderName(reply, run)
          + "'s reply arrives"
          + new ReplyCaptions(run).delaySuffix(reply);
    }
    return new ReplyCaptions(run).describeArrivals(action) + tallySuffix(action, step);
  }

  /** Counts the votes of a server that is still a candidate after the step. */
  private String tallySuffix(Action replies, ActionGroup step) {
    if (!ServerTable.ofReplication(run).belongsToElection(replies.index())) {
      return "";
    }
    return Protocol.of(run)
        .votes(step.index(), replies.lane())
        .map(votes -> tallySuffix(votes.size(), replies.lane()))
        .orElse("");
  }

  private String tallySuffix(int votes, int lane) {
    return " (with its own vote: " + VoteTally.describe(votes, lane, run) + ")";
  }

  private String describeArrival(Arrow request) {
    String sender = ReplyCaptions.senderName(request, run);
    ReplyCaptions replies = new ReplyCaptions(run);
    String message =
        replies
            .numbered(request, request.end())
            .filter(any -> run.isPaxos())
            .map(name -> sender + "'s " + name)
            .orElse(ReplyCaptions.quotedLabel(request, run) + " from " + sender);
    return "gets "
        + (request.copy() ? "a duplicate of " : "")
        + message
        + replies.delaySuffix(request);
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

  private String describeRequests(List<Arrow> requests, ActionGroup step) {
    Arrow first = requests.get(0);
    String receivers = describeReceivers(requests);
    TimelineOperation operation = Operations.of(run).at(first.start()).orElse(null);
    if (operation != null && operation.client() == first.from()) {
      String text = operation.text(Wording.LABEL_VALUE);
      long number = new ReplyCaptions(run).requestNumber(first, operation);
      // The log's cells have this number.
      Optional<String> id =
          Operations.of(run)
              .sentAt(first.start())
              .filter(any -> run.isPaxos())
              .map(sent -> "op " + sent.id().opId());
      if (number > 1) {
        int trigger = Origins.trigger(run, first.start());
        boolean timesOut = trigger >= 0 && run.event(trigger) instanceof TraceEvent.Timeout;
        return (timesOut ? "times out and " : "")
            + "retries %s at %s (%sattempt %d)"
                .formatted(text, receivers, id.map(op -> op + ", ").orElse(""), number);
      }
      boolean stepBeginsWithCall = operation.call() == step.actions().get(0).index();
      return "sends %s to %s%s"
          .formatted(
              stepBeginsWithCall ? "it" : text, receivers, id.map(op -> " as " + op).orElse(""));
    }
    int trigger = Origins.trigger(run, first.start());
    boolean beginsElection = trigger >= 0 && ServerTable.ofReplication(run).beginsElection(trigger);
    return "%ssends %s to %s"
        .formatted(
            beginsElection ? "times out and " : "",
            ReplyCaptions.quotedLabel(first, run),
            receivers);
  }

  private String describeReceivers(List<Arrow> requests) {
    Arrow first = requests.get(0);
    List<Integer> receivers = requests.stream().map(Arrow::to).distinct().toList();
    if (receivers.size() > 1
        && run.peerLanes().stream()
            .allMatch(lane -> lane == first.from() || receivers.contains(lane))) {
      return run.isClient(first.from()) ? "all servers" : "all";
    }
    return (receivers.equals(List.of(first.from()))
            ? "itself"
            : ReplyCaptions.listNames(receivers, first, run))
        + (otherRequests(requests).isEmpty() ? "" : ", among others");
  }

  /** The rest of a broadcast, whose arrows this step doesn't show. */
  private List<Arrow> otherRequests(List<Arrow> shown) {
    Arrow request = shown.get(0);
    return IntStream.rangeClosed(run.firstOfStep(request.start()), run.lastOfStep(request.start()))
        .boxed()
        .flatMap(run.arrows()::leaving)
        .filter(other ->
            !other.loopback() && shown.stream().noneMatch(drawn -> drawn.to() == other.to()))
        .filter(other -> MessageLabel.of(other, run).equals(MessageLabel.of(request, run)))
        .toList();
  }

  private String lossSuffix(Action action) {
    List<Arrow> requests = action.layer().arrows();
    List<Arrow> others = otherRequests(requests);
    List<Integer> lostReceivers =
        Stream.concat(
                requests.stream().filter(request -> request.end() <= action.index()),
                others.stream().filter(request -> request.end() <= run.lastOfStep(request.start())))
            .filter(Arrow::isLost)
            .map(Arrow::to)
            .toList();
    if (lostReceivers.isEmpty()) {
      return "";
    } else if (requests.size() == 1 && others.isEmpty()) {
      return "; the message " + ReplyCaptions.describeLoss(requests.getFirst(), run);
    }
    return (lostReceivers.size() == 1
            ? "; the message to %s is lost"
            : "; the messages to %s are lost")
        .formatted(ReplyCaptions.listNames(lostReceivers, requests.get(0), run));
  }

  /** Describes a call, a result, a fault or a change of state, at one node or several. */
  private Clause changeClause(Action action) {
    int index = action.index();
    TraceEvent event = run.event(index);
    Set<Integer> lanes = action.layer().lanes(run);
    if (lanes.isEmpty()) {
      return Clause.whole(new FaultCaptions(run).describeNetworkEvents(action.layer().points()));
    }
    String subject = listNames(lanes, run);
    boolean singular = lanes.size() == 1;
    String verbEnding = singular ? "s" : "";
    TimelineOperation operation =
        Operations.isCallOrResult(event) ? Operations.of(run).at(index).orElse(null) : null;
    if (operation != null) {
      return operationClause(subject, operation, event);
    } else if (event instanceof TraceEvent.Start) {
      return startsClause(action);
    } else if (event instanceof TraceEvent.Done done) {
      return new Clause(subject, "call%s done(%d)".formatted(verbEnding, done.seq()));
    } else if (Acceptors.of(run).learns(index)
        || (event instanceof TraceEvent.StatusIs result && result.isChosen())) {
      String verb = Acceptors.of(run).learns(index) ? "learn" : "report";
      return new Clause(
          subject,
          "%s%s that %s is chosen%s"
              .formatted(
                  verb,
                  verbEnding,
                  formatValue(run.matter().value(index)),
                  singular ? PhaseCaptions.sourceOfDecision(index, run) : ""));
    } else if (event instanceof TraceEvent.MinIs) {
      return Clause.whole(describeRisesOfMin(action.layer().points()));
    } else if (event instanceof TraceEvent.Kill) {
      return new Clause(subject, singular ? "crashes" : "crash");
    } else if (event instanceof TraceEvent.Restart restart) {
      return new Clause(subject, (restart.memory() ? "resume" : "restart") + verbEnding);
    } else if (action.kind() == Action.Kind.FAULT) {
      return Clause.whole(new Captions(run).clause(index));
    }
    return roleOrLogClause(subject, action);
  }

  /** Describes results of min() with the same number. */
  String describeRisesOfMin(List<Integer> results) {
    int min = ((TraceEvent.MinIs) run.event(results.get(0))).number();
    // A buggy peer may keep the instances all the same.
    String rise =
        (run.trace().findings().isEmpty()
                ? "forget%s the instances below %d"
                : "raise%s min() to %d")
            .formatted(results.size() == 1 ? "s" : "", min);
    boolean hasHeardFromAll =
        results.stream()
            .allMatch(index ->
                ForgettingTracker.of(run).awaitedPeers(index, run.lane(index), min - 1).isEmpty());
    return listNames(results.stream().map(run::lane).toList(), run)
        + " "
        + rise
        + (hasHeardFromAll && run.peerLanes().size() > 1
            ? ", having heard that all peers are done"
            : "");
  }

  private Clause startsClause(Action action) {
    Map<NodeActions.Start, List<Integer>> byKind =
        action.layer().points().stream()
            .sorted(Comparator.comparingInt(run::lane))
            .collect(
                Collectors.groupingBy(
                    index -> NodeActions.start(index, run), TreeMap::new, Collectors.toList()));
    List<Clause> clauses = new ArrayList<>();
    byKind.forEach((kind, starts) ->
        clauses.add(
            new Clause(
                listNames(starts.stream().map(run::lane).toList(), run),
                describeStarts(kind, starts))));
    return clauses.size() == 1
        ? clauses.get(0)
        : Clause.whole(clauses.stream().map(Clause::text).collect(Collectors.joining("; ")));
  }

  private String describeStarts(NodeActions.Start kind, List<Integer> starts) {
    int first = starts.get(0);
    int instance = run.matter().instance(first);
    boolean singular = starts.size() == 1;
    List<String> values =
        starts.stream().map(start -> formatValue(run.matter().value(start))).distinct().toList();
    return switch (kind) {
      case FIRST ->
          (!run.hasClients()
                  ? (singular ? "is" : "are") + " asked to propose "
                  : singular ? "proposes " : "propose ")
              + (values.size() <= MAX_LISTED_VALUES
                  ? Phrases.joinWithAnd(values)
                  : values.size() + " values")
              + (instance < ForgettingTracker.of(run).min(first, run.lane(first))
                  ? " in a forgotten instance"
                  : "");
      case REPEATED ->
          singular
              ? "is asked to propose " + values.getFirst() + ", but already has a value"
              : "are asked again, but already have values to propose";
      case ALREADY_LEARNED ->
          singular
              ? "is asked to propose, but has already learned the value"
              : "are asked to propose, but have already learned the value";
      case IGNORED ->
          "ignore%s the start, because instance %d is forgotten"
              .formatted(singular ? "s" : "", instance);
    };
  }

  private Clause roleOrLogClause(String subject, Action action) {
    int index = action.index();
    if (NodeActions.beginsToLead(index, run)) {
      String leads = Roles.of(run).at(index, action.lane()).predicate();
      List<Integer> voters =
          CountedVotes.of(run).votesFor(index).stream().map(Arrow::from).toList();
      // A vote for itself needs no message.
      Set<Integer> allVoters = new HashSet<>(voters);
      allVoters.add(action.lane());
      return new Clause(
          subject, voters.isEmpty() ? leads : leads + tallySuffix(allVoters.size(), action.lane()));
    } else if (NodeActions.stepsDown(index, run)) {
      return new Clause(subject, "steps down");
    }
    LogHistory.Update update = ServerTable.of(run).log().updateAt(index, action.lane());
    return switch (update.action()) {
      case SNAPSHOTS -> new Clause(subject, "has a " + update.label());
      case REPLACES ->
          ServerTable.of(run).log().hasSlots()
              ? new Clause(subject, update.label())
              : Clause.whole("at %s, %s".formatted(subject, update.label()));
      case COMMITS -> new Clause(subject, describeCommit(index, quoteEntry(update.entry())));
      default -> new Clause(subject, update.label());
    };
  }

  /**
   * Describes a commit. If the trace first reveals it in a request that the leader sends, the verb
   * is "announces", because the leader may have learned of it much earlier.
   */
  private String describeCommit(int index, String entry) {
    String verb = run.event(index) instanceof TraceEvent.Send ? "announces" : "learns";
    if (!ServerTable.of(run).log().hasSlots()) {
      return "%s that %s is committed".formatted(verb, entry);
    }
    List<String> chosen = newlyChosen(index);
    if (chosen.size() < 2) {
      return "%s that %s is chosen".formatted(verb, entry);
    }
    return "%s that %s are chosen"
        .formatted(
            verb,
            chosen.size() <= Wording.MAX_NAMES
                ? Phrases.joinWithAnd(chosen)
                : chosen.size() + " commands");
  }

  private List<String> newlyChosen(int index) {
    LogHistory log = ServerTable.of(run).log();
    List<LogHistory.Entry> before = log.at(index - 1, run.lane(index));
    List<LogHistory.Entry> after = log.at(index, run.lane(index));
    return IntStream.range(0, after.size())
        .filter(slot ->
            after.get(slot).chosen() && (slot >= before.size() || !before.get(slot).chosen()))
        .mapToObj(slot -> quoteEntry(after.get(slot).text()))
        .toList();
  }

  private static String quoteEntry(String text) {
    return text.isEmpty() ? "a no-op" : Wording.quoted(text, Wording.LABEL_VALUE);
  }

  private Clause operationClause(String client, TimelineOperation operation, TraceEvent event) {
    String text = operation.text(Wording.LABEL_VALUE);
    if (event instanceof TraceEvent.Return result) {
      return new Clause(
          client + "'s " + text,
          result.value() == null
              ? "completes"
              : "returns "
                  + Brief.fit(ObjectHistory.resultText(run, operation), MAX_RESULT_LENGTH));
    }
    return new Clause(client, "calls " + text);
  }

  String formatValue(@Nullable Object value) {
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
