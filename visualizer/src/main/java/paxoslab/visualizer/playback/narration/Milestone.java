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
import java.util.stream.IntStream;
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
 * An outcome by which two runs are compared: a value is chosen, learned or forgotten, a server
 * becomes leader or gets an entry, or a client gets its result.
 *
 * @param question identifies the milestone across runs, such as the value chosen in an instance
 * @param answer equal in two runs with the same outcome
 * @param value the value, entry or role as text
 * @param sentence the outcome as a sentence, such as {@code "a" is chosen}
 * @param step the same sentence, with how the outcome came about
 * @param never the sentence for a run that ends without reaching the milestone
 * @param index the index of its event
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

  /** Events of two runs count as simultaneous within this many virtual microseconds. */
  public static final long SIMULTANEOUS_MICROS = 10_000;

  public enum Kind {
    CHOSEN,
    LEARNED,
    FORGOTTEN,
    LEADER,
    ANSWER,
    ENTRY
  }

  /**
   * Identifies a milestone across runs.
   *
   * @param lane the node that it concerns; -1 for all
   * @param subject an instance, the number of an operation or of a leader, or an entry's text
   */
  public record Question(Kind kind, int lane, Object subject) {
    /** A question that no run answers. */
    public static final Question NONE = new Question(Kind.ANSWER, -1, -1);
  }

  private Milestone(
      Question question, Object answer, String value, String sentence, String never, int index) {
    this(question, answer, value, sentence, sentence, never, index);
  }

  public Kind kind() {
    return question.kind();
  }

  /**
   * The milestones of Paxos peers, in time order.
   *
   * @param usual the default instance, which sentences don't name
   */
  public static List<Milestone> ofPeers(Timeline run, int usual) {
    Stream<Milestone> results =
        run.where(Result.class::isInstance).stream()
            .boxed()
            .flatMap(i -> Stream.ofNullable(of((Result) run.event(i), i, run, usual)));
    return firstAnswers(Stream.concat(decisions(run, usual).stream(), results));
  }

  /** The milestones of servers and their clients, in time order. */
  public static List<Milestone> ofService(Timeline run, int usual) {
    List<Integer> leads = Roles.of(run).begins(run).boxed().toList();
    return firstAnswers(
        IntStream.range(0, run.size())
            .boxed()
            .flatMap(
                i ->
                    leads.contains(i)
                        ? Stream.of(leader(i, leads.indexOf(i), run))
                        : at(i, run, usual)));
  }

  private static List<Milestone> firstAnswers(Stream<Milestone> all) {
    Map<Question, Milestone> first = new LinkedHashMap<>();
    all.forEach(one -> first.putIfAbsent(one.question, one));
    return first.values().stream().sorted(Comparator.comparing(Milestone::index)).toList();
  }

  /** Leaders are matched across runs by the number of leaders before them. */
  private static Milestone leader(int index, int before, Timeline run) {
    int lane = run.lane(index);
    Roles.Role role = Roles.of(run).at(index, lane);
    return new Milestone(
        new Question(Kind.LEADER, -1, before),
        List.of(lane, role.number()),
        role.time() + " " + role.number(),
        role.of(run.laneName(lane)),
        "no new leader takes over",
        index);
  }

  /** The milestones at one event: a client's result, or new log entries. */
  private static Stream<Milestone> at(int index, Timeline run, int usual) {
    if (run.event(index) instanceof Result result && result.isStores()) {
      return Stream.ofNullable(of(result, index, run, usual));
    }
    ServerLog log = ServerTable.of(run).log();
    int lane = run.lane(index);
    List<ServerLog.Entry> before = log.at(index - 1, lane);
    List<ServerLog.Entry> now = log.at(index, lane);
    // A slot without a ballot was only learned.
    return IntStream.range(log.inSnapshot(index, lane), now.equals(before) ? 0 : now.size())
        .filter(place -> place >= before.size() || !now.get(place).equals(before.get(place)))
        .mapToObj(now::get)
        .filter(entry -> !entry.isHole() && (!log.hasSlots() || entry.number() >= 0))
        .map(entry -> entry(entry.text(), index, run));
  }

  /** Only a write shows that a server has an entry in its log. */
  private static Milestone entry(String text, int index, Timeline run) {
    int lane = run.lane(index);
    TraceEvent event = run.event(index);
    String who = run.laneName(lane);
    String entry = '"' + text + '"';
    boolean written = ServerTable.of(run).isLogFromDisk(lane) || event instanceof TraceEvent.Disk;
    String verb = event instanceof TraceEvent.Deliver ? " acknowledges " : " sends ";
    return new Milestone(
        new Question(Kind.ENTRY, lane, text),
        text,
        entry,
        written ? who + " adds " + entry + " to its log" : who + verb + entry,
        who + (written ? " has not added " : " has not acknowledged ") + entry,
        index);
  }

  private static @Nullable Milestone of(Result result, int index, Timeline run, int usual) {
    String who = run.laneName(result.peer());
    Optional<Value> answer = Optional.ofNullable(result.value());
    String value = answer.map(its -> ValueLabel.of(its, MAX_VALUE_LENGTH, run)).orElse("");
    if (result.isStores()) {
      String words = who + " gets " + (answer.isEmpty() ? "its reply" : "the result " + value);
      return new Milestone(
          new Question(Kind.ANSWER, result.peer(), result.seq()),
          answer,
          value,
          words,
          who + " has no reply",
          index);
    } else if (result.isChosen()) {
      String where = instance(result.seq(), usual);
      return new Milestone(
          new Question(Kind.LEARNED, result.peer(), result.seq()),
          answer,
          value,
          who + " learns " + value + where,
          who + " has learned nothing" + where,
          index);
    } else if (ForgettingTracker.isRise(result)) {
      int last = result.number() - 1;
      String gone = (last == 0 ? "instance " : "instances up to ") + last;
      return new Milestone(
          new Question(Kind.FORGOTTEN, result.peer(), last),
          last,
          gone,
          who + " forgets " + gone,
          who + " still keeps instance " + last,
          index);
    }
    return null;
  }

  public boolean isSameAs(@Nullable Milestone other) {
    return other != null && question.equals(other.question) && answer.equals(other.answer);
  }

  /** The last decision of a run, such as {@code "a" is chosen}. */
  public static Optional<String> chosen(Timeline run) {
    return decisions(run, 0).stream().reduce((earlier, later) -> later).map(Milestone::sentence);
  }

  /** True if a run ends with two values for one instance. */
  public static boolean choosesTwice(Timeline run) {
    List<Milestone> chosen = decisions(run, 0);
    return chosen.size() == 2 && chosen.get(0).question.equals(chosen.get(1).question);
  }

  /**
   * The decisions of a run, each at the event where a majority first accepts the value or, failing
   * that, a peer reports it.
   */
  public static List<Milestone> decisions(Timeline run, int usual) {
    return run.cached(List.of(Milestone.class, usual), () -> findDecisions(run, usual));
  }

  private static List<Milestone> findDecisions(Timeline run, int usual) {
    List<Milestone> all = new ArrayList<>();
    for (Majorities.Reached it : Acceptors.choices(run)) {
      int i = run.indexOf(it.event());
      String who = Names.listed(it.members().stream().map(run::laneName).toList());
      String how =
          ": " + who + " accepted it" + (run.hasBallots() ? " at ballot " + it.ballot() : "");
      all.add(decision(it.instance(), Objects.requireNonNull(it.value()), how, i, run, usual));
    }
    for (int i = 0; i < run.size(); i++) {
      if (run.event(i) instanceof Result result && result.isChosen() && result.value() != null) {
        String how = ", says " + run.laneName(result.peer());
        all.add(decision(result.seq(), result.value(), how, i, run, usual));
      }
    }
    all.sort(Comparator.comparingInt(Milestone::index));
    Set<List<Object>> seen = new HashSet<>();
    return all.stream().filter(one -> seen.add(List.of(one.question, one.answer))).toList();
  }

  private static Milestone decision(
      int seq, Object answer, String how, int index, Timeline run, int usual) {
    String value = ValueLabel.of(answer, MAX_VALUE_LENGTH, run);
    String chosen = " is chosen" + instance(seq, usual);
    return new Milestone(
        new Question(Kind.CHOSEN, -1, seq),
        answer,
        value,
        value + chosen,
        value + chosen + how,
        "nothing" + chosen,
        index);
  }

  private static String instance(int seq, int usual) {
    return seq == usual ? "" : " in instance " + seq;
  }
}
