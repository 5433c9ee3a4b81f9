package paxoslab.visualizer.chapters;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import paxoslab.topology.ActiveFaults;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.GroupLanes;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.TimelineOperation;

/** Words why clients or proposers wait, from the run's state. */
final class WaitingClauses {

  private final Timeline run;
  private final Chapter chapter;

  WaitingClauses(Timeline run, Chapter chapter) {
    this.run = run;
    this.chapter = chapter;
  }

  /** A clause for the time before the chapter's first leader, if clients retry during it. */
  Optional<String> beforeElection() {
    int first = chapter.span().first();
    int elected =
        chapter.changes(StateChange.Elected.class).stream()
            .mapToInt(StateChange::event)
            .findFirst()
            .orElse(first);
    boolean isIdleBefore =
        chapter.changes(StateChange.Completed.class).stream()
            .allMatch(change -> change.event() > elected);
    return isIdleBefore && leaders(first).isEmpty() && clientsRetry(new EventSpan(first, elected))
        ? Optional.of(
            "until then "
                + (waitingClients(elected).size() == 1 ? "a client retries" : "the clients retry")
                + ", because "
                + noLeader(first))
        : Optional.empty();
  }

  /**
   * A clause for the chapter's end, if somebody waits then.
   *
   * @param evenWithoutReason false if the chapter has something better to tell than a bare wait
   */
  Optional<Clause> atEnd(boolean evenWithoutReason) {
    int last = chapter.span().last();
    List<Integer> waiting = run.isPaxosAlone() ? openProposers(last) : waitingClients(last);
    if (waiting.isEmpty()) {
      return Optional.empty();
    }
    String consequence =
        NodeNames.of(waiting, run)
            + (waiting.size() == 1 ? " waits" : " wait")
            + (run.isPaxosAlone() ? " for a decision" : "");
    return reason(last, waiting)
        .map(reason -> reason + ", so " + consequence)
        .or(() -> Optional.of(consequence).filter(_ -> evenWithoutReason))
        .map(text -> new Clause(text, Clause.Topic.RIVALRY, last, List.of()));
  }

  /** Names a message on which a proposer's wait hangs, if nothing else holds it up. */
  Optional<String> messageUnderWay() {
    int last = chapter.span().last();
    List<Integer> waiting = run.isPaxosAlone() ? openProposers(last) : List.of();
    if (waiting.isEmpty() || reason(last, waiting).isPresent()) {
      return Optional.empty();
    }
    return run.arrows().crossing(last, last).stream()
        .filter(message ->
            message.isUnderWay(last)
                && message.kind() == Arrow.Kind.REQUEST
                && message.phase().isVoting()
                && !message.isLost()
                && !message.copy()
                && !message.loopback()
                && waiting.contains(message.from()))
        .reduce((_, later) -> later)
        .map(request ->
            "%s's %s to %s is still under way"
                .formatted(
                    run.laneName(request.from()),
                    request.phase() == Phase.PREPARE ? "prepare" : "accept",
                    run.laneName(request.to())));
  }

  private Optional<String> reason(int event, List<Integer> waiting) {
    ActiveFaults faults = run.faultsAfter(event);
    if (run.trace().header().groups().size() > 1) {
      return run.trace().header().groups().stream()
          .filter(group -> hasNoMajority(group.nodes(), faults))
          .findFirst()
          .map(group -> GroupLanes.titleOf(group, run) + " has no majority");
    }
    boolean needsMajority = Protocol.of(run).logTerms().isPresent();
    if (needsMajority && hasNoMajority(run.peerLanes(), faults)) {
      return Optional.of("no majority is connected");
    } else if (run.isPaxosAlone()) {
      return waiting.stream().noneMatch(faults::reachesMajority)
          ? Optional.of("no proposer reaches a majority")
          : Optional.empty();
    } else if (!needsMajority || Roles.of(run).epochName().isEmpty()) {
      return Optional.empty();
    }
    List<Integer> leaders = leaders(event);
    if (leaders.isEmpty()) {
      List<Integer> former = leaders(Math.max(0, chapter.span().first() - 1));
      return Optional.of(
          former.size() == 1
              ? run.laneName(former.getFirst()) + " no longer leads"
              : noLeader(event));
    }
    return leaders.stream().noneMatch(faults::reachesMajority)
        ? Optional.of("no leader reaches a majority")
        : Optional.empty();
  }

  private static boolean hasNoMajority(List<Integer> group, ActiveFaults faults) {
    return group.stream().noneMatch(server -> faults.reachesMajority(server, group));
  }

  private String noLeader(int event) {
    boolean hadLeader = Roles.of(run).leadershipStarts(run).anyMatch(start -> start <= event);
    return hadLeader ? "there is no leader" : "there is no leader yet";
  }

  private List<Integer> leaders(int event) {
    return run.peerLanes().stream()
        .filter(server -> Roles.of(run).at(event, server).leads() || run.isScripted(event, server))
        .toList();
  }

  private boolean clientsRetry(EventSpan span) {
    Set<TimelineOperation> requested = new HashSet<>();
    return IntStream.rangeClosed(span.first(), span.last())
        .filter(
            event -> run.event(event) instanceof TraceEvent.Send && run.isClient(run.lane(event)))
        .boxed()
        .flatMap(event -> Operations.of(run).at(event).stream())
        .anyMatch(operation -> !requested.add(operation));
  }

  private List<Integer> waitingClients(int event) {
    return Operations.of(run).all().stream()
        .filter(operation -> operation.isWaitingAfter(event))
        .map(TimelineOperation::client)
        .distinct()
        .sorted()
        .toList();
  }

  /** The peers that have been asked to propose in an instance whose value they haven't learned. */
  private List<Integer> openProposers(int event) {
    Acceptors acceptors = Acceptors.of(run);
    return IntStream.rangeClosed(0, event)
        .mapToObj(run::event)
        .filter(earlier ->
            earlier instanceof TraceEvent.Start start
                && !acceptors.pendingValues(event, start.seq(), start.peer()).isEmpty())
        .map(TraceEvent::peer)
        .distinct()
        .sorted()
        .toList();
  }
}
