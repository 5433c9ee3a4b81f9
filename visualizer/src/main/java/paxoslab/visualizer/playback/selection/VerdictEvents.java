package paxoslab.visualizer.playback.selection;

import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import paxoslab.rules.Cause;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.state.FindingText;
import paxoslab.visualizer.playback.state.ForgettingTracker;
import paxoslab.visualizer.playback.state.ObjectHistory;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.ServerStores;
import paxoslab.visualizer.playback.state.TimelineOperation;

/**
 * What the slide that states a violation draws: its proof, and nothing else. The steps that lead to
 * the violation have more, such as the faults and the messages around the proof.
 *
 * @param events the indexes of the events to draw. Those of an omitted server only take room
 * @param omittedServers the servers that have no part in the proof
 * @param isOfResults true if the clients' results prove the violation, so that no message is drawn
 */
public record VerdictEvents(BitSet events, List<Integer> omittedServers, boolean isOfResults) {
  public static VerdictEvents of(Finding violation, Timeline run) {
    Evidence evidence = Evidence.of(violation, run);
    return run.cached(
        List.of(VerdictEvents.class, violation, evidence),
        () ->
            isWrongResult(violation, run)
                ? ofResults(violation, evidence, run)
                : ofMessages(violation, run));
  }

  @Override
  public BitSet events() {
    return (BitSet) events.clone();
  }

  private static boolean isWrongResult(Finding violation, Timeline run) {
    return run.event(run.eventOf(violation)) instanceof TraceEvent.Return
        && (violation.kind() == Finding.Kind.WRONG_ANSWER
            || violation.kind() == Finding.Kind.REPEATED);
  }

  /** The operations concerned, and what the proof says of the servers at fault. */
  private static VerdictEvents ofResults(Finding violation, Evidence evidence, Timeline run) {
    int last = run.eventOf(violation);
    BitSet events = new BitSet();
    evidence.numbers().keySet().forEach(events::set);
    new FindingText(violation, run).captions().keySet().forEach(events::set);
    Set<Integer> needed = lanesOf(events, run);
    if (run.peerLanes().contains(violation.peer())) {
      needed.add(violation.peer());
    }
    for (TimelineOperation operation : Operations.of(run).at(evidence.events())) {
      ServerStores.of(run)
          .repeatedDecisions(operation)
          .forEach(index -> needed.add(run.lane(index)));
    }
    // The server that has sent the wrong result.
    int stimulus = Origins.stimulus(run, last);
    if (run.event(stimulus) instanceof TraceEvent.DeliverReply reply) {
      needed.add(reply.from());
    }
    EventSelection.of(run).forViolation(violation).stream()
        .filter(index ->
            isOfOperation(run.event(index))
                || (evidence.events().contains(index)
                    && run.event(index) instanceof TraceEvent.Reply
                    && needed.contains(run.lane(index))))
        .forEach(events::set);
    for (ObjectHistory.Version version : ObjectHistory.of(run).values()) {
      TimelineOperation writer = version.writer();
      if (writer != null && events.get(writer.call()) && version.from() <= last) {
        events.set(version.from());
      }
    }
    return new VerdictEvents(
        events.get(0, run.lastOfStep(last) + 1),
        serversExcept(needed, run),
        /* isOfResults= */ true);
  }

  /** True for an operation's call, its result, or the decision that puts it into a log. */
  private static boolean isOfOperation(TraceEvent event) {
    return Operations.isCallOrResult(event)
        || (event instanceof TraceEvent.StatusIs status && status.isChosen());
  }

  private static VerdictEvents ofMessages(Finding violation, Timeline run) {
    EventSelection selection = EventSelection.of(run);
    BitSet events = selection.forProofOf(violation);
    removeOtherOperations(events, violation, run);
    if (violation.hasCause(Cause.DONE_UNCALLED)) {
      // The server fails to call done, so how Paxos chose the instance doesn't matter.
      events.andNot(
          run.where(event ->
              event instanceof TraceEvent.Start
                  || run.phase(event.id()) == Phase.PREPARE
                  || run.phase(event.id()) == Phase.ACCEPT));
    }
    // A reader counts these proofs' servers, or looks for the one that holds the others up.
    if (violation.facts().countsVotes()
        || (Protocol.of(run).drawsVoteBoxes()
            && (violation.kind() == Finding.Kind.PROGRESS
                || ForgettingTracker.of(run).isAboutForgetting(run.eventOf(violation))))) {
      return new VerdictEvents(events, selection.idleServers(events), /* isOfResults= */ false);
    }
    BitSet acts = (BitSet) events.clone();
    acts.andNot(run.where(Origins::isCrashOrRestart));
    Evidence.of(violation, run).numbers().keySet().forEach(acts::set);
    Set<Integer> needed = lanesOf(acts, run);
    acts.stream().boxed().flatMap(run.arrows()::leaving).forEach(sent -> needed.add(sent.to()));
    needed.addAll(violation.facts().nodes());
    needed.add(violation.peer());
    selection.idleServers(selection.forViolation(violation)).forEach(needed::remove);
    List<Integer> omitted = serversExcept(needed, run);
    events.stream()
        .filter(index -> omitted.contains(run.lane(index)))
        .boxed()
        .toList()
        .forEach(events::clear);
    return new VerdictEvents(events, omitted, /* isOfResults= */ false);
  }

  /** If the violation is about some operations, removes the others with their messages. */
  private static void removeOtherOperations(BitSet events, Finding violation, Timeline run) {
    Evidence evidence = Evidence.of(violation, run);
    Operations operations = Operations.of(run);
    Set<TimelineOperation> concerned = new HashSet<>(operations.at(evidence.events()));
    if (violation.kind() == Finding.Kind.PROGRESS
        && concerned.stream().anyMatch(TimelineOperation::isPending)) {
      concerned.removeIf(operation -> !operation.isPending());
    }
    // A numbered event keeps its whole operation, unless it only proposes that: then the bar is
    // enough.
    for (int numbered : evidence.numbers().keySet()) {
      if (run.isClient(run.lane(numbered)) || run.matter().requestIndex(numbered) >= 0) {
        operations.at(numbered).ifPresent(concerned::add);
      }
    }
    if (concerned.isEmpty()) {
      return;
    }
    List<TimelineOperation> named = operations.at(evidence.numbers().keySet());
    BitSet others = new BitSet();
    for (int index : events.stream().toArray()) {
      int request = run.matter().requestIndex(index);
      boolean isBar = Operations.isCallOrResult(run.event(index));
      boolean isOther =
          operations
              .at(request < 0 ? index : request)
              .filter(operation ->
                  !concerned.contains(operation) && !(isBar && named.contains(operation)))
              .isPresent();
      others.set(index, isOther && !evidence.numbers().containsKey(index));
    }
    events.andNot(others);
  }

  private static Set<Integer> lanesOf(BitSet events, Timeline run) {
    return new HashSet<>(events.stream().map(run::lane).boxed().toList());
  }

  /** Without any server, a diagram would show no state, so then none is omitted. */
  private static List<Integer> serversExcept(Set<Integer> needed, Timeline run) {
    List<Integer> omitted =
        run.peerLanes().stream().filter(lane -> !needed.contains(lane)).toList();
    return omitted.size() == run.peerLanes().size() ? List.of() : omitted;
  }
}
