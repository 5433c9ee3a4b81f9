package paxoslab.visualizer.chapters;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.VirtualTime;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Replies;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.state.LogHistory;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.RequestedOperation;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.visualizer.playback.state.ShardAssignments;
import paxoslab.visualizer.playback.state.ShardHistory;
import paxoslab.wire.Value;

/**
 * Words what a viewer needs to follow a chapter's sentence: why a leader was replaced, what a crash
 * cost, or which old requests arrive. Each remark comes from the run's events, not from a guess.
 */
final class ChapterCauses {
  private final Timeline run;
  private final Chapter chapter;

  /** The changes of the earlier chapters, and then this one's. */
  private final List<StateChange> history;

  ChapterCauses(Timeline run, Chapter chapter, List<Chapter> chapters) {
    this.run = run;
    this.chapter = chapter;
    this.history =
        chapters.subList(0, chapter.number()).stream()
            .flatMap(earlier -> earlier.changes().stream())
            .toList();
  }

  /** The remark that explains most. */
  Optional<String> best() {
    ProposerCauses proposers = new ProposerCauses(run, chapter);
    return election()
        .or(this::repeatedRequests)
        .or(this::oldRequests)
        .or(proposers::refusal)
        .or(new CrashLosses(run, chapter)::describe)
        .or(proposers::adoption)
        .or(this::outdatedMove);
  }

  /** Says who ended the previous leader's time, unless that leader has crashed. */
  private Optional<String> election() {
    List<StateChange.Elected> own = chapter.changes(StateChange.Elected.class);
    List<StateChange.Elected> all =
        history.stream()
            .filter(StateChange.Elected.class::isInstance)
            .map(StateChange.Elected.class::cast)
            .toList();
    if (own.isEmpty() || all.size() == own.size()) {
      return Optional.empty();
    }
    StateChange.Elected previous = all.get(all.size() - own.size() - 1);
    StateChange.Elected next = own.getFirst();
    ServerTable table = ServerTable.ofReplication(run);
    return IntStream.rangeClosed(previous.event() + 1, next.event())
        .filter(table::beginsElection)
        .filter(timer -> Roles.of(run).at(timer, run.lane(timer)).epoch() > previous.role().epoch())
        .boxed()
        .findFirst()
        .map(timer -> describeTimeout(timer, previous, next));
  }

  private String describeTimeout(
      int timer, StateChange.Elected previous, StateChange.Elected next) {
    String candidate = run.laneName(run.lane(timer));
    String leader = run.laneName(previous.server());
    Roles.Role asked = Roles.of(run).at(timer, run.lane(timer));
    boolean hasCrashed =
        run.faultsAfter(timer).isDown(previous.server())
            || run.lifeAt(timer, previous.server()) > previous.event();
    String cause =
        hasCrashed
            ? "after the leader %s crashed, %s timed out".formatted(leader, candidate)
            : "%s timed out waiting for the leader %s".formatted(candidate, leader);
    if (run.lane(timer) == previous.server()) {
      cause =
          "after %s, %s timed out"
              .formatted(hasCrashed ? "restarting" : "losing its lead", candidate);
    }
    boolean wins = run.lane(timer) == next.server() && asked.epoch() == next.role().epoch();
    return cause
        + (wins
            ? " and began this election"
            : ", and raised the %s without winning".formatted(asked.epochName()));
  }

  /** Explains why shards move to a group to which they are no longer assigned. */
  private Optional<String> outdatedMove() {
    List<StateChange.Moved> moves = chapter.changes(StateChange.Moved.class);
    if (moves.isEmpty()) {
      return Optional.empty();
    }
    ShardHistory.Move move = moves.getLast().move();
    String receiver = ShardHistory.ofGroups(run).groups().get(move.to()).name();
    List<ShardAssignments.Assignment> known =
        ShardAssignments.of(run).all().reversed().stream()
            .filter(assignment -> assignment.event() <= chapter.span().last())
            .toList();
    return known.stream()
        .filter(assignment ->
            move.shards().stream().allMatch(shard -> assignment.gives(shard, receiver)))
        .findFirst()
        .filter(followed -> !followed.equals(known.getFirst()))
        .map(followed ->
            "the groups are still carrying out %s, and get to %s afterwards"
                .formatted(followed.name(), known.getFirst().name()));
  }

  /** Says that requests arrive which left a second or more before. */
  private Optional<String> oldRequests() {
    List<Arrow> old =
        IntStream.rangeClosed(chapter.span().first(), chapter.span().last())
            .filter(event -> run.event(event) instanceof TraceEvent.Deliver)
            .boxed()
            .flatMap(event -> MessageFaults.arrivingAt(event, run))
            .filter(request -> request.isDelayed(run))
            .toList();
    if (old.isEmpty()) {
      return Optional.empty();
    }
    long age =
        old.stream()
            .mapToLong(request -> run.time(request.end()) - run.time(request.start()))
            .max()
            .orElseThrow();
    long rejected = old.stream().filter(request -> Replies.isRejected(request.end(), run)).count();
    if (old.size() == 1) {
      Arrow only = old.getFirst();
      return Optional.of(
          "%s %s a request that %s sent %s earlier"
              .formatted(
                  run.laneName(only.to()),
                  rejected > 0 ? "rejects" : "gets",
                  run.laneName(only.from()),
                  VirtualTime.format(age)));
    }
    String fate =
        rejected == 0
            ? ""
            : rejected == old.size()
                ? ", and are rejected"
                : ", and " + rejected + (rejected == 1 ? " is" : " are") + " rejected";
    return Optional.of(
        "%d old %s arrive, up to %s late%s"
            .formatted(old.size(), MessageNames.of(old, run), VirtualTime.format(age), fate));
  }

  /** Says that the newly chosen entries hold operations which are in the log already. */
  private Optional<String> repeatedRequests() {
    List<StateChange.Chosen> own = chapter.changes(StateChange.Chosen.class);
    if (own.isEmpty() || !run.hasClients() || run.isPaxosAlone()) {
      return Optional.empty();
    }
    Map<Object, Integer> firstPositions = new HashMap<>();
    NavigableMap<Integer, Integer> repeats = new TreeMap<>();
    for (StateChange change : history) {
      if (change instanceof StateChange.Chosen chosen) {
        List<?> operations = operationsOf(chosen);
        if (!operations.isEmpty()
            && firstPositions.keySet().containsAll(operations)
            && chapter.span().contains(chosen.event())) {
          repeats.put(chosen.position(), firstPositions.get(operations.getFirst()));
        }
        operations.forEach(operation -> firstPositions.putIfAbsent(operation, chosen.position()));
      }
    }
    if (repeats.isEmpty()) {
      return Optional.empty();
    }
    String subject = PositionNames.of(List.copyOf(repeats.keySet()), run);
    return Optional.of(
        repeats.size() == 1
            ? "%s holds a client's retry of the request in %s"
                .formatted(subject, PositionNames.of(List.copyOf(repeats.values()), run))
            : subject + " hold clients' retries of requests that are already in the log");
  }

  private List<?> operationsOf(StateChange.Chosen chosen) {
    if (run.isPaxos()) {
      return Operations.of(run).encodedIn(ProgressClauses.chosenValue(chosen, run));
    }
    List<LogHistory.Entry> log =
        ServerTable.ofReplication(run).log().at(chosen.event(), run.lane(chosen.event()));
    return chosen.position() < log.size()
            && log.get(chosen.position()).value() instanceof Value.Struct entry
        ? RequestedOperation.id(entry).stream().toList()
        : List.of();
  }
}
