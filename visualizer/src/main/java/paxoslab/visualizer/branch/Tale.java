package paxoslab.visualizer.branch;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Evidence;
import paxoslab.visualizer.playback.Milestone;
import paxoslab.visualizer.playback.ProofPoint;
import paxoslab.visualizer.playback.Timeline;

/**
 * One of two runs in a few words, which stand beside its picture.
 *
 * @param given what else is to be said: where two recorded runs part, or after its picture ends
 * @param verdict how it ends; empty while it goes on
 * @param broken true if it breaks a rule, which its steps prove
 * @param wrong the indexes of the steps that have a part in a mistake
 * @param shared so many of its first steps are told of the run above already; -1 if its numbers
 *     stand for themselves
 */
public record Tale(
    String title,
    String given,
    String verdict,
    boolean broken,
    List<ProofPoint> steps,
    Set<Integer> wrong,
    int shared) {
  public static final Tale NONE = of("", "");

  /** The verdict on a run of faulty peers in which no rule breaks. */
  public static final String HIDDEN = "No rule breaks this time";

  /** That of a recorded run, which has no steps. */
  public static Tale of(String title, String given) {
    return new Tale(title, given, "", false, List.of(), Set.of(), -1);
  }

  /** With the words for some events by their indexes. */
  static Tale of(
      String title, String verdict, boolean broken, Map<Integer, String> words, Set<Integer> red) {
    return new Tale(title, "", verdict, broken, numbered(words), red, -1);
  }

  private static List<ProofPoint> numbered(Map<Integer, String> events) {
    List<ProofPoint> steps = new ArrayList<>();
    for (Map.Entry<Integer, String> event : new TreeMap<>(events).entrySet()) {
      String words = Evidence.asHeadline(event.getValue());
      steps.add(new ProofPoint(steps.size() + 1, event.getKey(), words, false));
    }
    return steps;
  }

  /** Adds what is chosen: to the step that brings it about, or as one of its own. */
  static void addDecisions(Map<Integer, String> steps, Timeline run, int parting) {
    steps.replaceAll((index, words) -> words.replaceFirst("\\.$", ""));
    for (Milestone chosen : Milestone.decisions(run, 0)) {
      int at = chosen.index();
      Predicate<Integer> same = index -> index < run.size() && run.column(index) == run.column(at);
      int step = steps.keySet().stream().filter(same).findFirst().orElse(at);
      String by = chosen.step().replaceFirst(": (.*) accepted it at .*", " by $1");
      String so = run.event(at) instanceof TraceEvent.Reply ? ", so " + by : "";
      steps.merge(step, by, (words, own) -> step < parting ? own : words + so);
    }
  }

  Tale adding(String sentence) {
    return new Tale(title, sentence, verdict, broken, steps, wrong, shared);
  }

  /** The same below another run; the steps of a mistake that both share come first. */
  Tale below(Tale other, int parting) {
    List<Integer> early = other.events().stream().filter(i -> i < parting).toList();
    // Two rules may tell one mistake, each in its own steps.
    boolean before = broken && !early.isEmpty() && wrong.stream().allMatch(i -> i < parting);
    List<Integer> own = events().stream().filter(i -> i < parting).toList();
    if (!other.broken || (broken && !before && !own.isEmpty() && !own.equals(early))) {
      return this; // The runs share no proof, so each has numbers of its own.
    }
    Map<Integer, String> all = new HashMap<>();
    // A letter before the choice would seem to change the past.
    steps.stream().filter(s -> s.index() >= parting).forEach(s -> all.put(s.index(), s.words()));
    other.steps.subList(0, early.size()).forEach(one -> all.put(one.index(), one.words()));
    Set<Integer> red = new HashSet<>(early.stream().filter(other.wrong::contains).toList());
    wrong.stream().filter(i -> !before && all.containsKey(i)).forEach(red::add);
    return new Tale(title, given, verdict, broken, numbered(all), red, early.size());
  }

  /** By their events, its signs: a tick for a good outcome, and letters below another's proof. */
  public Map<Integer, String> signs() {
    Map<Integer, String> signs = new HashMap<>();
    int good = broken ? -1 : outcome();
    int count = 0;
    for (int step : events()) {
      count += step == good ? 0 : 1;
      int own = shared < 0 ? 0 : count - shared;
      signs.put(step, step == good ? "✓" : own > 0 ? "" + (char) ('A' + own - 1) : "" + count);
    }
    return signs;
  }

  /** The index of the event whose step says how the run ends; -1 if the verdict has to. */
  public int outcome() {
    // A broken rule's verdict tells the last step if that is all the proof, or has its subject.
    int last = wrong.stream().reduce(-1, Math::max);
    boolean alone = wrong.size() == 1 && steps.size() <= 2;
    String who = verdict.split(" ")[0] + " ";
    Predicate<ProofPoint> breaks = s -> s.index() == last && (alone || s.words().startsWith(who));
    Predicate<ProofPoint> ends = broken ? breaks : step -> step.words().contains(verdict);
    Stream<ProofPoint> own = steps.stream().skip(Math.max(0, shared)).filter(ends);
    return verdict.isEmpty() ? -1 : own.mapToInt(ProofPoint::index).max().orElse(-1);
  }

  /** The indexes of the events that have a number. */
  public List<Integer> events() {
    return steps.stream().map(ProofPoint::index).toList();
  }
}
