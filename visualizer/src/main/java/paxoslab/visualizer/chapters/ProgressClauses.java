package paxoslab.visualizer.chapters;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.api.AcceptArgs;
import paxoslab.trace.Header;
import paxoslab.util.Phrases;
import paxoslab.visualizer.chapters.Clause.Topic;
import paxoslab.visualizer.playback.GroupLanes;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.Vote;
import paxoslab.visualizer.playback.ballots.Votes;
import paxoslab.visualizer.playback.protocol.LogTerms;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ShardAssignments;
import paxoslab.visualizer.playback.state.ShardHistory;
import paxoslab.visualizer.playback.state.TimelineOperation;
import paxoslab.visualizer.playback.state.ValueLabel;
import paxoslab.visualizer.playback.state.ViolationObjects;

/** Words a chapter's changes other than faults, with one clause for each kind. */
final class ProgressClauses {
  private final Timeline run;
  private final Chapter chapter;

  private final List<Chapter> earlier;

  ProgressClauses(Timeline run, Chapter chapter, List<Chapter> chapters) {
    this.run = run;
    this.chapter = chapter;
    this.earlier = chapters.subList(0, chapter.number() - 1);
  }

  /** The clauses, the most important first. */
  List<Clause> all() {
    return Stream.of(
            tell(StateChange.Moved.class, Topic.STATE, this::moves),
            tell(StateChange.Assigned.class, Topic.STATE, this::assignments),
            tell(StateChange.Elected.class, Topic.STATE, this::elections),
            tell(StateChange.Chosen.class, Topic.STATE, this::choices),
            tell(StateChange.Overwritten.class, Topic.STATE, this::overwrites),
            tell(StateChange.CaughtUp.class, Topic.CATCH_UP, this::catchUps),
            tell(StateChange.Completed.class, Topic.RESULTS, this::operations),
            tell(StateChange.Preempted.class, Topic.RIVALRY, this::preemptions),
            tell(StateChange.Forgotten.class, Topic.CLEAN_UP, this::forgetting),
            tell(StateChange.Compacted.class, Topic.CLEAN_UP, this::snapshots))
        .flatMap(Optional::stream)
        .toList();
  }

  private <T extends StateChange> Optional<Clause> tell(
      Class<T> kind, Topic topic, Function<List<T>, String> words) {
    List<T> changes = chapter.changes(kind);
    if (changes.isEmpty()) {
      return Optional.empty();
    }
    T last = changes.getLast();
    return Optional.of(new Clause(words.apply(changes), topic, last.event(), positionsOf(last)));
  }

  private <T extends StateChange> Stream<T> earlierChanges(Class<T> kind) {
    return earlier.stream().flatMap(earlierChapter -> earlierChapter.changes(kind).stream());
  }

  private List<Integer> positionsOf(StateChange change) {
    return switch (change) {
      case StateChange.Chosen chosen -> List.of(chosen.position());
      case StateChange.Preempted preempted -> List.of(preempted.instance());
      case StateChange.CaughtUp caughtUp -> List.of(caughtUp.positions().getLast());
      case StateChange.Forgotten forgotten -> List.of(forgotten.min() - 1);
      case StateChange.Overwritten(int event, _) ->
          Protocol.of(run).logPositions(event, event).stream().limit(1).toList();
      case StateChange.Compacted(int event, int server) ->
          List.of(Protocol.of(run).snapshotLength(event, server) - 1);
      case StateChange.Elected _,
          StateChange.Completed _,
          StateChange.Moved _,
          StateChange.Assigned _,
          StateChange.OfFault _ ->
          List.of();
    };
  }

  private String assignments(List<StateChange.Assigned> changes) {
    ShardAssignments.Assignment last = changes.getLast().assignment();
    if (changes.size() > 1) {
      return "the %ss are reassigned %d times"
          .formatted(ShardHistory.ofGroups(run).declaration().word(), changes.size());
    }

    return "%s assigns %s to %s"
        .formatted(
            last.name(),
            ShardHistory.ofGroups(run).describe(last.changed()),
            Phrases.joinWithAnd(last.receivers()));
  }

  private String moves(List<StateChange.Moved> changes) {
    ShardHistory shards = ShardHistory.ofGroups(run);
    List<ShardHistory.Move> moves = changes.stream().map(StateChange.Moved::move).toList();
    List<Integer> moved =
        moves.stream().flatMap(move -> move.shards().stream()).distinct().toList();
    String subject = shards.describe(moved) + (moved.size() == 1 ? " moves" : " move");
    if (moves.stream().mapToInt(move -> move.shards().size()).sum() > moved.size()) {
      return subject + " in " + Phrases.count(moves.size(), "handover");
    }
    return "%s from %s to %s"
        .formatted(
            subject,
            groupNames(moves.stream().map(ShardHistory.Move::from)),
            groupNames(moves.stream().map(ShardHistory.Move::to)));
  }

  private String groupNames(Stream<Integer> groups) {
    List<Header.Group> all = ShardHistory.ofGroups(run).groups();
    return Phrases.joinWithAnd(
        groups.distinct().sorted().map(group -> all.get(group).name()).toList());
  }

  private String elections(List<StateChange.Elected> changes) {
    StateChange.Elected last = changes.getLast();
    Roles.Role role = last.role();
    // A lab's title is a noun, as in "primary of view 2", or a verb, as in "leads term 2".
    boolean isVerb = role.predicate().equals(role.leaderTitle());
    String title =
        isVerb ? "leader in " + role.epochName() + " " + role.epoch() : role.leaderTitle();
    String leader = run.laneName(last.server());
    if (changes.size() == 1) {
      boolean ledLast =
          earlierChanges(StateChange.Elected.class)
              .reduce((_, later) -> later)
              .filter(previous -> previous.server() == last.server())
              .isPresent();
      return leader + (ledLast ? " again becomes " : " becomes ") + title;
    } else if (changes.size() == 2 && changes.getFirst().server() != last.server()) {
      return "%s takes over, and then %s becomes %s"
          .formatted(run.laneName(changes.getFirst().server()), leader, title);
    }
    return "in the last of %d elections, %s becomes %s".formatted(changes.size(), leader, title);
  }

  private String choices(List<StateChange.Chosen> changes) {
    LogTerms terms = Protocol.of(run).logTerms().orElseThrow();

    if (changes.size() == 1 && run.isPaxosAlone()) {
      StateChange.Chosen only = changes.getFirst();
      return "the value "
          + ValueLabel.of(chosenValue(only, run), run)
          + " is chosen"
          + terms.positionSuffix(only.position());
    }
    return PositionNames.of(changes.stream().map(StateChange.Chosen::position).toList(), run)
        + (changes.size() == 1 ? " is " : " are ")
        + terms.chosenLabel();
  }

  static @Nullable Object chosenValue(StateChange.Chosen change, Timeline run) {
    AcceptArgs accepted = Votes.of(run).choices(change.position()).get(change.event());
    return accepted == null ? run.matter().value(change.event()) : accepted.v();
  }

  /** A clause on the peers that learn values which were chosen in earlier chapters. */
  Optional<Clause> lateLearning() {
    Acceptors acceptors = Acceptors.of(run);
    List<Integer> events =
        IntStream.rangeClosed(chapter.span().first(), chapter.span().last())
            .filter(acceptors::learns)
            .boxed()
            .toList();
    if (events.isEmpty() || !run.isPaxosAlone()) {
      return Optional.empty();
    }
    List<Integer> instances = events.stream().map(acceptors::instance).distinct().toList();
    long learners = events.stream().map(run::lane).distinct().count();
    String learned =
        learners * instances.size() == events.size()
            ? PositionNames.of(instances, run)
            : "earlier decisions";
    String text = subject(events.stream().map(run::lane), "learns", "learn") + " " + learned;
    return Optional.of(
        new Clause(text, Topic.STATE, events.getLast(), List.of(instances.getLast())));
  }

  /** A clause on how the real acceptors answer the proposers that the test acts as. */
  Optional<Clause> answersToScript() {
    List<Vote> votes = votesForScript(chapter, run);
    if (votes.isEmpty()) {
      return Optional.empty();
    }
    long rejected = votes.stream().filter(vote -> !vote.granted()).count();
    Stream<Integer> acceptors = votes.stream().map(Vote::acceptor);
    String requests = Phrases.count(votes.size(), "request");
    String text =
        rejected == 0
            ? subject(acceptors, "grants", "grant") + " the test's " + requests
            : "%s %d of the test's %s"
                .formatted(subject(acceptors, "rejects", "reject"), rejected, requests);
    Vote last = votes.stream().filter(vote -> rejected == 0 || !vote.granted()).toList().getLast();
    return Optional.of(new Clause(text, Topic.RIVALRY, last.index(), List.of(last.instance())));
  }

  static List<Vote> votesForScript(Chapter chapter, Timeline run) {
    return IntStream.rangeClosed(chapter.span().first(), chapter.span().last())
        .mapToObj(Votes.of(run)::at)
        .filter(vote ->
            vote != null
                && run.isScripted(vote.index(), vote.proposer())
                && !run.isScripted(vote.index(), vote.acceptor()))
        .toList();
  }

  private String overwrites(List<StateChange.Overwritten> changes) {
    return subject(changes.stream().map(StateChange.Overwritten::server), "discards", "discard")
        + " conflicting entries";
  }

  private String catchUps(List<StateChange.CaughtUp> changes) {
    String clause =
        subject(changes.stream().map(StateChange.CaughtUp::server), "catches up", "catch up");
    List<Integer> missed = changes.getFirst().positions();
    boolean areAlike = changes.stream().allMatch(change -> change.positions().equals(missed));
    boolean hasPositions = !Protocol.of(run).logTerms().orElseThrow().positionName().isEmpty();
    boolean bySnapshot =
        changes.stream()
            .allMatch(
                change -> StateChangeFinder.extendsSnapshot(change.event(), change.server(), run));
    return clause
        + (areAlike && hasPositions ? " on " + PositionNames.of(missed, run) : "")
        + (bySnapshot ? ", from a snapshot" : "");
  }

  private String operations(List<StateChange.Completed> changes) {
    if (changes.size() > 1) {
      return Phrases.count(changes.size(), "operation") + " complete";
    }
    TimelineOperation only = changes.getFirst().operation();
    return run.laneName(only.client())
        + " completes "
        + ChapterText.labelOf(only, run)
        + (changesNoAssignment(only) ? ", which reassigns nothing" : "");
  }

  /**
   * True for a sharded service's own operation, such as a join, that has no effect on the
   * assignment.
   */
  private boolean changesNoAssignment(TimelineOperation operation) {
    return GroupLanes.areUsed(run)
        && !ShardHistory.ofGroups(run).declaration().assignments().isEmpty()
        && !ViolationObjects.isKey(operation.key(), run)
        && ShardAssignments.of(run).all().stream()
            .noneMatch(assignment ->
                operation.call() < assignment.event() && assignment.event() < operation.result());
  }

  private String preemptions(List<StateChange.Preempted> changes) {
    StateChange.Preempted first = changes.getFirst();
    String where =
        changes.stream().allMatch(change -> change.instance() == first.instance())
            ? Protocol.of(run).logTerms().orElseThrow().positionSuffix(first.instance())
            : "";
    List<Integer> rivals = changes.stream().map(StateChange.Preempted::rival).toList();
    List<Integer> losers = changes.stream().map(StateChange.Preempted::proposer).toList();
    if (Collections.disjoint(rivals, losers)) {
      return subject(rivals.stream(), "preempts", "preempt")
          + " "
          + NodeNames.of(losers, run)
          + where;
    }
    return "%s compete%s, and %s are preempted"
        .formatted(
            NodeNames.of(Stream.concat(rivals.stream(), losers.stream()).toList(), run),
            where,
            Phrases.count(changes.size(), "ballot"));
  }

  private String forgetting(List<StateChange.Forgotten> changes) {
    int before =
        earlierChanges(StateChange.Forgotten.class)
            .mapToInt(StateChange.Forgotten::min)
            .max()
            .orElse(0);
    int highest = changes.getLast().min() - 1;
    return subject(run.peerLanes().stream(), "forgets", "forget")
        + " "
        + (highest - before < 2
            ? PositionNames.of(IntStream.rangeClosed(before, highest).boxed().toList(), run)
            : "instances %d to %d".formatted(before, highest));
  }

  private String snapshots(List<StateChange.Compacted> changes) {
    return subject(
        changes.stream().map(StateChange.Compacted::server),
        "compacts its log",
        "compact their logs");
  }

  private String subject(Stream<Integer> servers, String singular, String plural) {
    List<Integer> distinct = servers.distinct().toList();
    return NodeNames.of(distinct, run) + " " + (distinct.size() == 1 ? singular : plural);
  }
}
