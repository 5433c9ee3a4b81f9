package paxoslab.visualizer.chapters;

import paxoslab.util.Phrases;
import paxoslab.visualizer.playback.state.TimelineOperation;
import java.util.function.Function;
import paxoslab.trace.Header;
import java.util.Optional;
import paxoslab.visualizer.playback.state.ValueLabel;
import paxoslab.api.AcceptArgs;
import paxoslab.visualizer.playback.Wording;
import java.util.stream.Stream;
import paxoslab.visualizer.playback.protocol.LogTerms;
import paxoslab.visualizer.playback.ballots.Votes;
import paxoslab.visualizer.playback.protocol.Protocol;
import org.jspecify.annotations.Nullable;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.state.ShardHistory;
import java.util.List;
/** Words a chapter's changes other than faults, with one clause for each kind. */
final class ProgressClauses {
  /** A longer list of nodes, or of ranges of positions, is only counted. */
  private static final int MAX_LISTED = 3;

  private final Timeline run;
  private final Chapter chapter;

  /** A clause, and the event at which the last change that it tells happens. */
  record Clause(String text, int event) {}

  ProgressClauses(Timeline run, Chapter chapter) {
    this.run = run;
    this.chapter = chapter;
  }

  /** The clauses, the most important first. */
  List<Clause> all() {
    return Stream.of(
            tell(StateChange.Moved.class, this::moves),
            tell(StateChange.Elected.class, this::elections),
            tell(StateChange.Chosen.class, this::choices),
            tell(StateChange.CaughtUp.class, this::catchUps),
            tell(StateChange.Completed.class, this::operations),
            tell(StateChange.Preempted.class, this::preemptions),
            tell(StateChange.Forgotten.class, this::forgetting),
            tell(StateChange.Compacted.class, this::snapshots))
        .flatMap(Optional::stream)
        .toList();
  }

  private <T extends StateChange> Optional<Clause> tell(
      Class<T> kind, Function<List<T>, String> words) {
    List<T> changes = chapter.changes(kind);
    return changes.isEmpty()
        ? Optional.empty()
        : Optional.of(new Clause(words.apply(changes), changes.getLast().event()));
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
    String clause =
        "%s becomes %s in %s %d"
            .formatted(run.laneName(last.server()), role.office(), role.epochName(), role.epoch());
    return changes.size() == 1
        ? clause
        : "after " + Phrases.count(changes.size() - 1, "other election") + ", " + clause;
  }

  private String choices(List<StateChange.Chosen> changes) {
    LogTerms terms = Protocol.of(run).logTerms().orElseThrow();
    String verb = Protocol.of(run).hasPhases() ? "chosen" : terms.finalLabel();
    if (changes.size() == 1 && run.isPaxosAlone()) {
      StateChange.Chosen only = changes.getFirst();
      return ValueLabel.of(chosenValue(only), run)
          + " is chosen"
          + terms.positionSuffix(only.position());
    }
    return positions(changes.stream().map(StateChange.Chosen::position).toList())
        + (changes.size() == 1 ? " is " : " are ")
        + verb;
  }

  private @Nullable Object chosenValue(StateChange.Chosen change) {
    AcceptArgs accepted = Votes.of(run).choices(change.position()).get(change.event());
    return accepted == null ? run.matter().value(change.event()) : accepted.v();
  }

  /** Such as {@code instances 12 to 40}, or {@code 9 slots between 3 and 20}. */
  private String positions(List<Integer> positions) {
    LogTerms terms = Protocol.of(run).logTerms().orElseThrow();
    List<Integer> numbers =
        positions.stream().sorted().map(position -> position + terms.firstPosition()).toList();
    boolean isEntry = !Protocol.of(run).hasPhases();
    if (numbers.size() == 1) {
      return (isEntry ? "entry" : terms.positionName()) + " " + numbers.getFirst();
    }
    String plural = isEntry ? "entries" : terms.positionName() + "s";
    if (numbers.size() > 2 && numbers.getLast() - numbers.getFirst() + 1 == numbers.size()) {
      return "%s %d to %d".formatted(plural, numbers.getFirst(), numbers.getLast());
    }
    return numbers.size() <= MAX_LISTED
        ? plural + " " + Phrases.joinWithAnd(numbers.stream().map(String::valueOf).toList())
        : "%d %s between %d and %d"
            .formatted(numbers.size(), plural, numbers.getFirst(), numbers.getLast());
  }

  private String catchUps(List<StateChange.CaughtUp> changes) {
    return subject(changes.stream().map(StateChange.CaughtUp::server), "catches up", "catch up");
  }

  private String operations(List<StateChange.Completed> changes) {
    if (changes.size() > 1) {
      return Phrases.count(changes.size(), "operation") + " complete";
    }
    TimelineOperation only = changes.getFirst().operation();
    return run.laneName(only.client()) + " completes " + only.text(Wording.LABEL_VALUE);
  }

  private String preemptions(List<StateChange.Preempted> changes) {
    StateChange.Preempted first = changes.getFirst();
    boolean hasOneRival = changes.stream().allMatch(change -> change.rival() == first.rival());
    if (hasOneRival) {
      return run.laneName(first.rival())
          + " preempts "
          + names(changes.stream().map(StateChange.Preempted::proposer));
    }
    return "rivals preempt " + Phrases.count(changes.size(), "ballot");
  }

  private String forgetting(List<StateChange.Forgotten> changes) {
    int highest = changes.getLast().min() - 1;
    return highest == 0
        ? "instance 0 is forgotten"
        : "instances up to " + highest + " are forgotten";
  }

  private String snapshots(List<StateChange.Compacted> changes) {
    return subject(
        changes.stream().map(StateChange.Compacted::server),
        "compacts its log",
        "compact their logs");
  }

  private String subject(Stream<Integer> servers, String singular, String plural) {
    List<Integer> distinct = servers.distinct().toList();
    return names(distinct.stream()) + " " + (distinct.size() == 1 ? singular : plural);
  }

  private String names(Stream<Integer> servers) {
    List<String> names = servers.distinct().sorted().map(run::laneName).toList();
    return names.size() > MAX_LISTED
        ? Phrases.count(names.size(), run.isPaxosAlone() ? "peer" : "server")
        : Phrases.joinWithAnd(names);
  }
}
