package paxoslab.visualizer.chapters;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ServerTable;

/** Words how it came to an election, from the time of the leader before. */
record ElectionCause(StateChange.Elected previous, StateChange.Elected winner, Timeline run) {
  /**
   * That of a chapter's last election; empty for the run's first.
   *
   * @param history the run's changes up to the chapter's end
   */
  static Optional<ElectionCause> of(Chapter chapter, List<StateChange> history, Timeline run) {
    List<StateChange.Elected> all =
        history.stream()
            .filter(StateChange.Elected.class::isInstance)
            .map(StateChange.Elected.class::cast)
            .toList();
    return all.size() < 2 || !chapter.span().contains(all.getLast().event())
        ? Optional.empty()
        : Optional.of(new ElectionCause(all.get(all.size() - 2), all.getLast(), run));
  }

  Optional<String> describe() {
    return eventsBefore(winner.event() + 1)
        .filter(ServerTable.ofReplication(run)::beginsElection)
        .filter(timer ->
            run.lane(timer) == winner.server()
                && Roles.of(run).at(timer, winner.server()).epoch() == winner.role().epoch())
        .boxed()
        .findFirst()
        .map(timer -> timeout(timer) + " and began this election");
  }

  private String timeout(int timer) {
    String candidate = run.laneName(winner.server());
    String leader = run.laneName(previous.server());
    boolean isSameServer = winner.server() == previous.server();
    if (run.faultsAfter(timer).isDown(previous.server())
        || run.lifeAt(timer, previous.server()) > previous.event()) {
      return isSameServer
          ? "after restarting, %s timed out".formatted(candidate)
          : "after the leader %s crashed, %s timed out".formatted(leader, candidate);
    }
    Optional<Integer> rival = failedRival(timer);
    if (rival.isPresent()) {
      return "after %s had raised the %s without winning, %s timed out"
          .formatted(run.laneName(rival.get()), winner.role().epochName(), candidate);
    } else if (isSameServer) {
      return "after losing its lead, %s timed out".formatted(candidate);
    }
    return Roles.of(run).at(timer, previous.server()).leads()
        ? "%s timed out waiting for the leader %s".formatted(candidate, leader)
        : "after %s had lost its lead, %s timed out".formatted(leader, candidate);
  }

  /** The last other server that has asked for votes in between. A crash may erase a timeout. */
  private Optional<Integer> failedRival(int timer) {
    return eventsBefore(timer)
        .filter(event -> {
          if (!(run.event(event) instanceof TraceEvent.Send)
              || !ServerTable.ofReplication(run).asksForVote(event)) {
            return false;
          }
          int epoch = Roles.of(run).epochOfMessage(event, run);
          return previous.role().epoch() < epoch && epoch < winner.role().epoch();
        })
        .mapToObj(run::lane)
        .filter(server -> server != winner.server() && !run.isScripted(timer, server))
        .reduce((_, later) -> later);
  }

  private IntStream eventsBefore(int end) {
    return IntStream.range(previous.event() + 1, end);
  }
}
