package paxoslab.visualizer.playback.narration;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.check.ballots.MajorityTracker;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.MaxIs;
import paxoslab.trace.TraceEvent.MinIs;
import paxoslab.trace.TraceEvent.Result;
import paxoslab.trace.TraceEvent.Return;
import paxoslab.trace.TraceEvent.StatusIs;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.Votes;
import paxoslab.visualizer.playback.state.LogHistory;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.visualizer.playback.state.ValueLabel;
import paxoslab.wire.Value;

/**
 * A visible achievement of a run: a value is chosen, learned or forgotten, a server becomes leader
 * or gets a log entry, or a client gets its result. The static methods list a run's milestones.
 *
 * <p>The visualizer uses milestones to compare a run with a variant of it, for example one in which
 * a message is dropped. It pairs the milestones that have the same key ("the value chosen in
 * instance 0"), and reports those whose outcomes differ ("a" or "b") or that only one run reaches.
 *
 * @param key identifies the milestone across runs
 * @param outcome the result, such as the chosen value, which is compared with {@code equals}
 * @param value the result as a short text, such as {@code "a"} or {@code term 2}
 * @param sentence the result as a sentence, such as {@code "a" is chosen}
 * @param detailedSentence the same sentence; for a chosen value, it adds who accepted or reported
 *     the value
 * @param unreachedSentence the sentence for a run that doesn't reach the milestone, such as {@code
 *     nothing is chosen}
 * @param index the event id of the event at which the milestone is reached
 */
public record Milestone(
    Key key,
    Object outcome,
    String value,
    String sentence,
    String detailedSentence,
    String unreachedSentence,
    int index) {
  private static final int MAX_VALUE_LENGTH = 20;

  /** Takes the place of a node's number in the key of a milestone of the whole cluster. */
  private static final int ALL_NODES = -1;

  /** Events of two runs count as simultaneous within this many virtual microseconds. */
  public static final long SIMULTANEOUS_MICROS = 10_000;

  public enum Kind {
    /** A value is chosen in a Paxos instance. */
    CHOSEN,
    /** A peer reports the chosen value of an instance. */
    LEARNED,
    /** A peer's {@code min()} rises, which means that it has discarded the lower instances. */
    FORGOTTEN,
    /** A server becomes leader. */
    LEADER,
    /** A client's operation completes. */
    CLIENT_RESULT,
    /** An entry appears in a server's log. */
    ENTRY
  }

  /**
   * Identifies a milestone across runs.
   *
   * @param lane the number of the node that reaches the milestone; -1 for the whole cluster
   * @param subject depending on the kind, an instance number, the number of earlier leaders, an
   *     operation's number, or an entry's text
   */
  public record Key(Kind kind, int lane, Object subject) {
    /** A key that no milestone has. */
    public static final Key NONE = new Key(Kind.CLIENT_RESULT, ALL_NODES, -1);
  }

  private Milestone(
      Key key, Object outcome, String value, String sentence, String unreachedSentence, int index) {
    this(key, outcome, value, sentence, sentence, unreachedSentence, index);
  }

  /**
   * The milestones of Paxos peers, in time order.
   *
   * @param defaultInstance the default instance, which sentences don't name
   */
  public static List<Milestone> ofPeers(Timeline run, int defaultInstance) {
    Stream<Milestone> results =
        RunIndex.eventsOfType(run.trace().events(), Result.class)
            .flatMap(result -> fromResult(result, run, defaultInstance).stream());
    return firstOfEachKey(Stream.concat(decisions(run, defaultInstance).stream(), results));
  }

  /** The milestones of servers and their clients, in time order. */
  public static List<Milestone> ofService(Timeline run, int defaultInstance) {
    List<Integer> leaderChanges = Roles.of(run).leadershipStarts(run).boxed().toList();
    List<Milestone> all = new ArrayList<>();
    for (int i = 0; i < run.size(); i++) {
      if (leaderChanges.contains(i)) {
        all.add(newLeader(i, leaderChanges.indexOf(i), run));
      } else if (run.event(i) instanceof Return result) {
        all.add(completion(result, run));
      } else {
        all.addAll(newEntries(i, run));
      }
    }
    return firstOfEachKey(all.stream());
  }

  private static List<Milestone> firstOfEachKey(Stream<Milestone> all) {
    Map<Key, Milestone> first = new LinkedHashMap<>();
    all.forEach(milestone -> first.putIfAbsent(milestone.key, milestone));
    return first.values().stream().sorted(Comparator.comparing(Milestone::index)).toList();
  }

  /** Leaders are matched across runs by the number of leaders before them. */
  private static Milestone newLeader(int index, int earlierLeaders, Timeline run) {
    int lane = run.lane(index);
    Roles.Role role = Roles.of(run).at(index, lane);
    return new Milestone(
        new Key(Kind.LEADER, ALL_NODES, earlierLeaders),
        List.of(lane, role.epoch()),
        role.epochName() + " " + role.epoch(),
        role.describe(run.laneName(lane)),
        "no new leader takes over",
        index);
  }

  /** A milestone for each log entry that an event adds or changes. */
  private static List<Milestone> newEntries(int index, Timeline run) {
    LogHistory log = ServerTable.of(run).log();
    int lane = run.lane(index);
    List<LogHistory.Entry> before = log.at(index - 1, lane);
    List<LogHistory.Entry> after = log.at(index, lane);
    if (after.equals(before)) {
      return List.of();
    }
    List<Milestone> milestones = new ArrayList<>();
    for (int position = log.snapshotLength(index, lane); position < after.size(); position++) {
      LogHistory.Entry entry = after.get(position);
      boolean changed = position >= before.size() || !entry.equals(before.get(position));
      // In Multi-Paxos, an entry without a ballot was learned but never accepted.
      boolean onlyLearned = log.hasSlots() && entry.epoch() < 0;
      if (changed && !entry.isHole() && !onlyLearned) {
        milestones.add(newEntry(entry.text(), index, run));
      }
    }
    return milestones;
  }

  /** The sentence says that the server "adds" the entry only if a disk write proves it. */
  private static Milestone newEntry(String text, int index, Timeline run) {
    int lane = run.lane(index);
    TraceEvent event = run.event(index);
    String server = run.laneName(lane);
    String entry = '"' + text + '"';
    boolean isKnownFromDisk =
        ServerTable.of(run).isLogFromDisk(lane) || event instanceof TraceEvent.Disk;
    String verb = event instanceof TraceEvent.Deliver ? " acknowledges " : " sends ";
    return new Milestone(
        new Key(Kind.ENTRY, lane, text),
        text,
        entry,
        isKnownFromDisk ? server + " adds " + entry + " to its log" : server + verb + entry,
        server + (isKnownFromDisk ? " has not added " : " has not acknowledged ") + entry,
        index);
  }

  /** The milestone, if any, in the result of a client's operation, of status() or of min(). */
  private static Optional<Milestone> fromResult(Result result, Timeline run, int defaultInstance) {
    return switch (result) {
      case Return returned -> Optional.of(completion(returned, run));
      case StatusIs status when status.isChosen() ->
          Optional.of(learning(status, run, defaultInstance));
      case MinIs min when min.number() > 0 -> Optional.of(forgetting(min, run));
      case StatusIs _, MinIs _, MaxIs _ -> Optional.empty();
    };
  }

  private static Milestone completion(Return result, Timeline run) {
    String client = run.laneName(result.peer());
    String label = label(result.value(), run);
    return new Milestone(
        new Key(Kind.CLIENT_RESULT, result.peer(), result.seq()),
        Optional.ofNullable(result.value()),
        label,
        client + " gets " + (result.value() == null ? "its reply" : "the result " + label),
        client + " has no reply",
        result.id());
  }

  private static Milestone learning(StatusIs status, Timeline run, int defaultInstance) {
    String peer = run.laneName(status.peer());
    String label = label(status.value(), run);
    String suffix = instanceSuffix(status.seq(), defaultInstance);
    return new Milestone(
        new Key(Kind.LEARNED, status.peer(), status.seq()),
        Optional.ofNullable(status.value()),
        label,
        peer + " learns " + label + suffix,
        peer + " has learned nothing" + suffix,
        status.id());
  }

  private static Milestone forgetting(MinIs min, Timeline run) {
    String peer = run.laneName(min.peer());
    int lastForgotten = min.number() - 1;
    String instances = (lastForgotten == 0 ? "instance " : "instances up to ") + lastForgotten;
    return new Milestone(
        new Key(Kind.FORGOTTEN, min.peer(), lastForgotten),
        lastForgotten,
        instances,
        peer + " forgets " + instances,
        peer + " still keeps instance " + lastForgotten,
        min.id());
  }

  private static String label(@Nullable Value value, Timeline run) {
    return value == null ? "" : ValueLabel.format(value, MAX_VALUE_LENGTH, run);
  }

  /** True if the other milestone has the same key and the same outcome, at whatever time. */
  public boolean isSameAs(@Nullable Milestone other) {
    return other != null && key.equals(other.key) && outcome.equals(other.outcome);
  }

  /** The last decision of a run, such as {@code "a" is chosen}. */
  public static Optional<String> describeLastDecision(Timeline run) {
    return decisions(run, /* defaultInstance= */ 0).stream()
        .reduce((_, later) -> later)
        .map(Milestone::sentence);
  }

  /**
   * True if a run has exactly two decisions, and they are different values for the same instance.
   */
  public static boolean choosesTwice(Timeline run) {
    List<Milestone> chosen = decisions(run, /* defaultInstance= */ 0);
    return chosen.size() == 2 && chosen.get(0).key.equals(chosen.get(1).key);
  }

  /** The verdict of a run that {@link #choosesTwice}. Without a majority, nothing is chosen. */
  public static String describeTwoValues(Timeline run) {
    return decisions(run, /* defaultInstance= */ 0).stream()
            .anyMatch(decision -> run.event(decision.index) instanceof Result)
        ? "Two values were learned"
        : "Two values were chosen";
  }

  /**
   * The decisions of a run, each at the event where a majority first accepts the value or, failing
   * that, a peer reports it.
   */
  public static List<Milestone> decisions(Timeline run, int defaultInstance) {
    return run.cached(
        List.of(Milestone.class, defaultInstance), () -> findDecisions(run, defaultInstance));
  }

  private static List<Milestone> findDecisions(Timeline run, int defaultInstance) {
    List<Milestone> all = new ArrayList<>();
    for (MajorityTracker.Reached majority : Votes.of(run).choices().values()) {
      int i = majority.event();
      String voters = Votes.of(run).choosers(i).orElseThrow();
      String ballot = run.hasBallots() ? " at ballot " + majority.ballot() : "";
      String explanation = ": " + voters + " accepted it" + ballot;
      Object value = Objects.requireNonNull(majority.value());
      all.add(decision(majority.instance(), value, explanation, i, run, defaultInstance));
    }
    for (int i = 0; i < run.size(); i++) {
      if (run.event(i) instanceof StatusIs result && result.isChosen() && result.value() != null) {
        String explanation = " by " + run.laneName(result.peer());
        all.add(decision(result.seq(), result.value(), explanation, i, run, defaultInstance));
      }
    }
    all.sort(Comparator.comparingInt(Milestone::index));
    // Keep the earliest milestone for each pair of an instance and a value.
    Set<List<Object>> seen = new HashSet<>();
    return all.stream()
        .filter(milestone -> seen.add(List.of(milestone.key, milestone.outcome)))
        .toList();
  }

  private static Milestone decision(
      int seq,
      Object chosenValue,
      String explanation,
      int index,
      Timeline run,
      int defaultInstance) {
    String value = ValueLabel.format(chosenValue, MAX_VALUE_LENGTH, run);
    String suffix = instanceSuffix(seq, defaultInstance);
    String verb = run.event(index) instanceof Result ? " is learned" : " is chosen";
    return new Milestone(
        new Key(Kind.CHOSEN, ALL_NODES, seq),
        chosenValue,
        value,
        value + verb + suffix,
        value + verb + suffix + explanation,
        "nothing is chosen" + suffix,
        index);
  }

  private static String instanceSuffix(int seq, int defaultInstance) {
    return seq == defaultInstance ? "" : " in instance " + seq;
  }
}
