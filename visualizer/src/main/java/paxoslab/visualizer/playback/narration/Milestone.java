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
import paxoslab.check.ballots.Majorities;
import paxoslab.diagnose.Names;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Result;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.ForgettingTracker;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ServerLog;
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
 * @param question identifies the milestone across runs
 * @param answer the result, such as the chosen value, which is compared with {@code equals}
 * @param value the result as a short text, such as {@code "a"} or {@code term 2}
 * @param sentence the result as a sentence, such as {@code "a" is chosen}
 * @param step the same sentence; for a chosen value, it adds who accepted or reported the value
 * @param never the sentence for a run that doesn't reach the milestone, such as {@code nothing is
 *     chosen}
 * @param index the timeline index of the event at which the milestone is reached
 */
public record Milestone(
    Question question,
    Object answer,
    String value,
    String sentence,
    String step,
    String never,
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
    ANSWER,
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
  public record Question(Kind kind, int lane, Object subject) {
    /** A key that no milestone has. */
    public static final Question NONE = new Question(Kind.ANSWER, ALL_NODES, -1);
  }

  private Milestone(
      Question key,
      Object outcome,
      String value,
      String sentence,
      String unreachedSentence,
      int index) {
    this(key, outcome, value, sentence, sentence, unreachedSentence, index);
  }

  public Kind kind() {
    return question.kind();
  }

  /**
   * The milestones of Paxos peers, in time order.
   *
   * @param defaultInstance the default instance, which sentences don't name
   */
  public static List<Milestone> ofPeers(Timeline run, int defaultInstance) {
    Stream<Milestone> results =
        run.where(Result.class::isInstance).stream()
            .boxed()
            .flatMap(i -> fromResult((Result) run.event(i), i, run, defaultInstance).stream());
    return firstOfEachKey(Stream.concat(decisions(run, defaultInstance).stream(), results));
  }

  /** The milestones of servers and their clients, in time order. */
  public static List<Milestone> ofService(Timeline run, int defaultInstance) {
    List<Integer> leaderChanges = Roles.of(run).begins(run).boxed().toList();
    List<Milestone> all = new ArrayList<>();
    for (int i = 0; i < run.size(); i++) {
      if (leaderChanges.contains(i)) {
        all.add(newLeader(i, leaderChanges.indexOf(i), run));
      } else if (run.event(i) instanceof Result result && result.isStores()) {
        // A client's operation completes.
        fromResult(result, i, run, defaultInstance).ifPresent(all::add);
      } else {
        all.addAll(newEntries(i, run));
      }
    }
    return firstOfEachKey(all.stream());
  }

  private static List<Milestone> firstOfEachKey(Stream<Milestone> all) {
    Map<Question, Milestone> first = new LinkedHashMap<>();
    all.forEach(milestone -> first.putIfAbsent(milestone.question, milestone));
    return first.values().stream().sorted(Comparator.comparing(Milestone::index)).toList();
  }

  /** Leaders are matched across runs by the number of leaders before them. */
  private static Milestone newLeader(int index, int earlierLeaders, Timeline run) {
    int lane = run.lane(index);
    Roles.Role role = Roles.of(run).at(index, lane);
    return new Milestone(
        new Question(Kind.LEADER, ALL_NODES, earlierLeaders),
        List.of(lane, role.number()),
        role.time() + " " + role.number(),
        role.of(run.laneName(lane)),
        "no new leader takes over",
        index);
  }

  /** A milestone for each log entry that an event adds or changes. */
  private static List<Milestone> newEntries(int index, Timeline run) {
    ServerLog log = ServerTable.of(run).log();
    int lane = run.lane(index);
    List<ServerLog.Entry> before = log.at(index - 1, lane);
    List<ServerLog.Entry> after = log.at(index, lane);
    if (after.equals(before)) {
      return List.of();
    }
    List<Milestone> milestones = new ArrayList<>();
    for (int position = log.inSnapshot(index, lane); position < after.size(); position++) {
      ServerLog.Entry entry = after.get(position);
      boolean changed = position >= before.size() || !entry.equals(before.get(position));
      // In Multi-Paxos, an entry without a ballot was learned but never accepted.
      boolean onlyLearned = log.hasSlots() && entry.number() < 0;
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
        new Question(Kind.ENTRY, lane, text),
        text,
        entry,
        isKnownFromDisk ? server + " adds " + entry + " to its log" : server + verb + entry,
        server + (isKnownFromDisk ? " has not added " : " has not acknowledged ") + entry,
        index);
  }

  /** The milestone, if any, in the result of a client's operation, of status() or of min(). */
  private static Optional<Milestone> fromResult(
      Result result, int index, Timeline run, int defaultInstance) {
    String node = run.laneName(result.peer());
    Optional<Value> returned = Optional.ofNullable(result.value());
    String label = returned.map(value -> ValueLabel.of(value, MAX_VALUE_LENGTH, run)).orElse("");
    if (result.isStores()) {
      var operationKey = new Question(Kind.ANSWER, result.peer(), result.seq());
      String sentence =
          node + " gets " + (returned.isEmpty() ? "its reply" : "the result " + label);
      return Optional.of(
          new Milestone(operationKey, returned, label, sentence, node + " has no reply", index));
    } else if (result.isChosen()) {
      String suffix = instanceSuffix(result.seq(), defaultInstance);
      return Optional.of(
          new Milestone(
              new Question(Kind.LEARNED, result.peer(), result.seq()),
              returned,
              label,
              node + " learns " + label + suffix,
              node + " has learned nothing" + suffix,
              index));
    } else if (ForgettingTracker.isRise(result)) {
      int lastForgotten = result.number() - 1;
      String instances = (lastForgotten == 0 ? "instance " : "instances up to ") + lastForgotten;
      return Optional.of(
          new Milestone(
              new Question(Kind.FORGOTTEN, result.peer(), lastForgotten),
              lastForgotten,
              instances,
              node + " forgets " + instances,
              node + " still keeps instance " + lastForgotten,
              index));
    }
    return Optional.empty();
  }

  /** True if the other milestone has the same key and the same outcome, at whatever time. */
  public boolean isSameAs(@Nullable Milestone other) {
    return other != null && question.equals(other.question) && answer.equals(other.answer);
  }

  /** The last decision of a run, such as {@code "a" is chosen}. */
  public static Optional<String> chosen(Timeline run) {
    return decisions(run, 0).stream().reduce((earlier, later) -> later).map(Milestone::sentence);
  }

  /**
   * True if a run has exactly two decisions, and they are different values for the same instance.
   */
  public static boolean choosesTwice(Timeline run) {
    List<Milestone> chosen = decisions(run, 0);
    return chosen.size() == 2 && chosen.get(0).question.equals(chosen.get(1).question);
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
    for (Majorities.Reached majority : Acceptors.choices(run)) {
      int i = run.indexOf(majority.event());
      String voters = Names.listed(majority.members().stream().map(run::laneName).toList());
      String explanation =
          ": "
              + voters
              + " accepted it"
              + (run.hasBallots() ? " at ballot " + majority.ballot() : "");
      all.add(
          decision(
              majority.instance(),
              Objects.requireNonNull(majority.value()),
              explanation,
              i,
              run,
              defaultInstance));
    }
    for (int i = 0; i < run.size(); i++) {
      if (run.event(i) instanceof Result result && result.isChosen() && result.value() != null) {
        String explanation = ", says " + run.laneName(result.peer());
        all.add(decision(result.seq(), result.value(), explanation, i, run, defaultInstance));
      }
    }
    all.sort(Comparator.comparingInt(Milestone::index));
    Set<List<Object>> seen = new HashSet<>();
    return all.stream()
        .filter(milestone -> seen.add(List.of(milestone.question, milestone.answer)))
        .toList();
  }

  private static Milestone decision(
      int seq,
      Object chosenValue,
      String explanation,
      int index,
      Timeline run,
      int defaultInstance) {
    String value = ValueLabel.of(chosenValue, MAX_VALUE_LENGTH, run);
    String chosen = " is chosen" + instanceSuffix(seq, defaultInstance);
    return new Milestone(
        new Question(Kind.CHOSEN, ALL_NODES, seq),
        chosenValue,
        value,
        value + chosen,
        value + chosen + explanation,
        "nothing" + chosen,
        index);
  }

  private static String instanceSuffix(int seq, int defaultInstance) {
    return seq == defaultInstance ? "" : " in instance " + seq;
  }
}
