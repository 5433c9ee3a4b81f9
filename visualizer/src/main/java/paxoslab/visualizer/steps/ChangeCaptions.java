package paxoslab.visualizer.steps;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
import paxoslab.visualizer.playback.selection.CountedVotes;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.ForgettingTracker;
import paxoslab.visualizer.playback.state.LogHistory;
import paxoslab.visualizer.playback.state.ObjectHistory;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.visualizer.playback.state.TimelineOperation;
import paxoslab.wire.Brief;

/**
 * Describes what happens at nodes apart from messages: calls, results, faults and changes of state.
 */
record ChangeCaptions(Timeline run) {
  private static final int MAX_RESULT_LENGTH = 64;
  private static final int MAX_LISTED_VALUES = 3;

  /** Describes an action at one node or several. */
  Clause clause(Action action) {
    int index = action.index();
    TraceEvent event = run.event(index);
    Set<Integer> lanes = action.layer().lanes(run);
    if (lanes.isEmpty()) {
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
                  StepCaptions.formatValue(run.matter().value(index), run),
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
    int min = ((TraceEvent.MinIs) run.event(results.getFirst())).number();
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
    return StepCaptions.listNames(results.stream().map(run::lane).toList(), run)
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
    // Beside another kind, the starts that can't change a proposal are only mentioned.
    List<Integer> idle = new ArrayList<>();
    if (byKind.size() > 1) {
      idle.addAll(Objects.requireNonNullElse(byKind.remove(NodeActions.Start.REPEATED), List.of()));
      idle.addAll(
          Objects.requireNonNullElse(byKind.remove(NodeActions.Start.ALREADY_LEARNED), List.of()));
    }
    List<Clause> clauses = new ArrayList<>();
    byKind.forEach((kind, starts) ->
        clauses.add(
            new Clause(
                StepCaptions.listNames(starts.stream().map(run::lane).toList(), run),
                describeStarts(kind, starts))));
    if (!idle.isEmpty()) {
      String names = StepCaptions.listNames(idle.stream().map(run::lane).toList(), run);
      String rest = idle.size() == 1 ? "already has a value" : "already have a value";
      clauses.add(
          new Clause(names, clauses.isEmpty() ? "are asked to propose, but " + rest : rest));
    }
    return clauses.size() == 1
        ? clauses.getFirst()
        : Clause.whole(clauses.stream().map(Clause::text).collect(Collectors.joining("; ")));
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
          subject,
          voters.isEmpty()
              ? leads
              : leads + StepCaptions.tallySuffix(allVoters.size(), action.lane(), run));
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
}
