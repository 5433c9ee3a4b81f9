package paxoslab.visualizer.chapters;

import java.util.Comparator;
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
import paxoslab.visualizer.playback.Wording;
import paxoslab.visualizer.playback.state.LogHistory;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.RequestedOperation;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.visualizer.playback.state.ShardAssignments;
import paxoslab.visualizer.playback.state.ShardHistory;
import paxoslab.visualizer.playback.state.TimelineOperation;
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
    return ElectionCause.of(chapter, history, run)
        .flatMap(ElectionCause::describe)
        .or(this::repeatedRequests)
        .or(this::oldRequests)
        .or(proposers::refusal)
        .or(new CrashLosses(run, chapter)::describe)
        .or(proposers::adoption)
        .or(this::outdatedMove)
        .or(this::longRetry);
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

  /** Says that an operation returns which its client has retried since an earlier chapter. */
  private Optional<String> longRetry() {
    return chapter.changes(StateChange.Completed.class).stream()
        .map(StateChange.Completed::operation)
        .filter(operation -> operation.call() < chapter.span().first())
        .min(Comparator.comparingInt(TimelineOperation::call))
        .filter(operation -> duration(operation) >= Arrow.DELAY && requestCount(operation) > 2)
        .map(operation ->
            "%s's %s returns at last, after %s of retries"
                .formatted(
                    run.laneName(operation.client()),
                    operation.text(Wording.LABEL_VALUE),
                    VirtualTime.format(duration(operation))));
  }

  private long duration(TimelineOperation operation) {
    return run.time(operation.result()) - run.time(operation.call());
  }

  private long requestCount(TimelineOperation operation) {
    return IntStream.range(operation.call(), operation.result())
        .filter(event ->
            run.event(event) instanceof TraceEvent.Send && run.lane(event) == operation.client())
        .count();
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
