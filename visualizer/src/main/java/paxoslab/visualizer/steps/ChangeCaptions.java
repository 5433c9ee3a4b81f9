package paxoslab.visualizer.steps;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import paxoslab.trace.TraceEvent;
import paxoslab.util.Phrases;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;
import paxoslab.visualizer.playback.narration.Captions;
import paxoslab.visualizer.playback.narration.VoteTally;
import paxoslab.visualizer.playback.selection.CountedVotes;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.ForgettingTracker;
import paxoslab.visualizer.playback.state.LogHistory;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.visualizer.playback.state.TimelineOperation;
import paxoslab.wire.Value;

/**
 * Describes what happens at nodes apart from messages: calls, results, faults and changes of state.
 */
record ChangeCaptions(Timeline run) {
  private static final int MAX_RESULT_LENGTH = 24;
  private static final int MAX_LISTED_VALUES = 3;

  /** Describes an action at one node or several. */
  Clause clause(Action action, CaptionRoom room) {
    int index = action.index();
    TraceEvent event = run.event(index);
    Set<Integer> lanes = action.layer().lanes(run);
    if (event instanceof TraceEvent.Caption note) {
      return Clause.whole(room.firstFitting("The test notes: " + note.text(), note.text()));
    } else if (lanes.isEmpty()) {
      return Clause.whole(new FaultCaptions(run).describeNetworkEvents(action.layer().points()));
    }
    String subject = StepCaptions.listNames(lanes, run);
    boolean singular = lanes.size() == 1;
    String verbEnding = singular ? "s" : "";
    TimelineOperation operation =
        Operations.isCallOrResult(event) ? Operations.of(run).at(index).orElse(null) : null;
    if (operation != null) {
      return operationClause(subject, operation, event);
    } else if (event instanceof TraceEvent.Start) {
      return startsClause(action, room);
    } else if (event instanceof TraceEvent.Done done) {
      String meaning =
          ": %s no longer need%s %s"
              .formatted(singular ? "it" : "they", verbEnding, instancesUpTo(done.seq()));
      return new Clause(
          subject,
          room.without(subject + " ")
              .withDetail(
                  "call%s done(%d)".formatted(verbEnding, done.seq()),
                  done.seq() < 0 ? List.of() : List.of(meaning)));
    } else if (Acceptors.of(run).learns(index)
        || (event instanceof TraceEvent.StatusIs result && result.isChosen())) {
      String verb = Acceptors.of(run).learns(index) ? "learn" : "report";
      String fact =
          "%s%s that %s is chosen"
              .formatted(
                  verb, verbEnding, StepCaptions.formatValue(run.matter().value(index), run));
      return new Clause(
          subject,
          room.without(subject + " ")
              .withDetail(
                  fact,
                  singular ? List.of(PhaseCaptions.sourceOfDecision(index, run)) : List.of()));
    } else if (event instanceof TraceEvent.MinIs) {
      return Clause.whole(describeMin(action.layer().points(), room));
    } else if (event instanceof TraceEvent.Kill) {
      return new Clause(subject, singular ? "crashes" : "crash");
    } else if (event instanceof TraceEvent.Restart restart) {
      return new Clause(subject, (restart.memory() ? "resume" : "restart") + verbEnding);
    } else if (action.kind() == Action.Kind.FAULT) {
      return Clause.whole(new Captions(run).clause(index));
    }
    return roleOrLogClause(subject, action, room);
  }

  /** Describes results of min() with the same number, which have all risen, stayed or fallen. */
  String describeMin(List<Integer> results, CaptionRoom room) {
    int first = results.getFirst();
    int min = ((TraceEvent.MinIs) run.event(first)).number();
    String subject = StepCaptions.listNames(results.stream().map(run::lane).toList(), run);
    String verbEnding = results.size() == 1 ? "s" : "";
    int direction = NodeActions.directionOfMin(first, run);
    if (direction == 0) {
      return "%s still report%s min() = %d".formatted(subject, verbEnding, min);
    } else if (direction < 0) {
      return "%s now report%s a lower min(): %d".formatted(subject, verbEnding, min);
    }
    boolean hasHeardFromAll =
        results.stream()
            .allMatch(index ->
                ForgettingTracker.of(run).awaitedPeers(index, run.lane(index), min - 1).isEmpty());
    // A buggy peer may keep the instances all the same.
    String rise =
        run.trace().findings().isEmpty()
            ? "forget%s %s".formatted(verbEnding, instancesUpTo(min - 1))
            : "raise%s min() to %d".formatted(verbEnding, min);
    return room.withDetail(
        subject + " " + rise,
        hasHeardFromAll && run.peerLanes().size() > 1
            ? List.of(", having heard that all are done", ", as all are done")
            : List.of());
  }

  static String instancesUpTo(int highest) {
    return highest <= 0 ? "instance " + highest : "instances 0–" + highest;
  }

  private Clause startsClause(Action action, CaptionRoom room) {
    Map<NodeActions.Start, List<Integer>> byKind =
        action.layer().points().stream()
            .sorted(Comparator.comparingInt(run::lane))
            .collect(
                Collectors.groupingBy(
                    index -> NodeActions.start(index, run), TreeMap::new, Collectors.toList()));
    // The kinds are in the order of their importance.
    Map.Entry<NodeActions.Start, List<Integer>> main = byKind.entrySet().iterator().next();
    List<Integer> lanes = main.getValue().stream().map(run::lane).toList();
    boolean areAll = lanes.size() > MAX_LISTED_VALUES && lanes.containsAll(run.peerLanes());
    String subject = areAll ? "all peers" : StepCaptions.listNames(lanes, run);
    boolean areOthersIdle = byKind.size() > 1 && main.getKey() == NodeActions.Start.FIRST;
    return new Clause(
        subject,
        room.without(subject + " ")
            .withDetail(
                describeStarts(main.getKey(), main.getValue()),
                areOthersIdle ? List.of("; the other starts are repeated or late") : List.of()));
  }

  private String describeStarts(NodeActions.Start kind, List<Integer> starts) {
    int first = starts.getFirst();
    int instance = run.matter().instance(first);
    boolean singular = starts.size() == 1;
    List<String> values =
        starts.stream()
            .map(start -> StepCaptions.formatValue(run.matter().value(start), run))
            .distinct()
            .toList();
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

  private Clause roleOrLogClause(String subject, Action action, CaptionRoom room) {
    int index = action.index();
    if (NodeActions.beginsToLead(index, run)) {
      String leads = Roles.of(run).at(index, action.lane()).predicate();
      // A vote for itself needs no message.
      List<String> voters =
          new ArrayList<>(
              CountedVotes.of(run).votesFor(index).stream()
                  .map(Arrow::from)
                  .filter(lane -> lane != action.lane())
                  .distinct()
                  .sorted()
                  .map(run::laneName)
                  .toList());
      if (voters.isEmpty()) {
        return new Clause(subject, leads);
      }
      voters.add("itself");
      String tally = ": " + VoteTally.describe(voters.size(), action.lane(), run);
      return new Clause(
          subject,
          room.without(subject + " ")
              .firstFitting(
                  leads + " with votes from " + Phrases.joinWithAnd(voters) + tally,
                  leads + tally));
    } else if (NodeActions.stepsDown(index, run)) {
      Roles roles = Roles.of(run);
      return new Clause(
          subject,
          "steps down"
              + (roles.epochRises(index, action.lane())
                  ? " on seeing %s %d"
                      .formatted(roles.epochName(), roles.at(index, action.lane()).epoch())
                  : ""));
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
            chosen.size() <= MAX_LISTED_VALUES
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

  /** The end of a long string is what was appended last. */
  private static String describeResult(Object result) {
    return result instanceof Value.Text(String text)
        ? Wording.quotedEnd(text, MAX_RESULT_LENGTH)
        : Wording.value(result, 2 * MAX_RESULT_LENGTH);
  }

  private Clause operationClause(String client, TimelineOperation operation, TraceEvent event) {
    String text = operation.text(Wording.LABEL_VALUE);
    if (event instanceof TraceEvent.Return result) {
      return new Clause(
          client + "'s " + text,
          result.value() == null ? "completes" : "returns " + describeResult(result.value()));
    }
    return new Clause(client, "calls " + text);
  }
}
