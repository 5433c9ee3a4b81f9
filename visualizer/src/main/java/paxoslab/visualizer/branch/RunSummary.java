package paxoslab.visualizer.branch;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.apache.commons.lang3.StringUtils;
import paxoslab.trace.Sentence;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;
import paxoslab.visualizer.playback.ballots.Votes;
import paxoslab.visualizer.playback.narration.Captions;
import paxoslab.visualizer.playback.narration.Milestone;
import paxoslab.visualizer.playback.narration.ProofPoint;

/**
 * A short summary of one of the two runs that a what-if compares, shown beside or below its
 * diagram.
 *
 * @param verdict how the run ends; empty while it continues
 * @param ending the kind of verdict
 * @param steps the numbered captions, in time order
 * @param buggyEvents the event indexes of the steps that are part of a bug, which are drawn red
 * @param goalIndex the event index of the milestone by which the runs are compared; -1 for none
 */
public record RunSummary(
    String title,
    String verdict,
    Ending ending,
    List<ProofPoint.Numbered> steps,
    Set<Integer> buggyEvents,
    int goalIndex) {
  static final int NO_EVENT = -1;

  public static final RunSummary NONE = of("", "", Ending.CORRECT, Map.of(), Set.of(), NO_EVENT);

  /** How a run ends. */
  public enum Ending {
    CORRECT,
    /** The peers have a bug, but no rule is violated. */
    HIDDEN_BUG,
    /** A rule is violated. */
    VIOLATION,
    /** A rule is violated, and one Paxos instance has two values. */
    TWO_VALUES
  }

  /** A summary whose steps are the given captions, by event index. */
  static RunSummary of(
      String title,
      String verdict,
      Ending ending,
      Map<Integer, String> captions,
      Set<Integer> buggyIndexes,
      int goal) {
    return new RunSummary(title, verdict, ending, numbered(captions), buggyIndexes, goal);
  }

  /** True if the run violates a rule. The steps are then the proof. */
  public boolean hasViolation() {
    return ending == Ending.VIOLATION || ending == Ending.TWO_VALUES;
  }

  /** The verdict with a lower-case first letter, for use inside a sentence. */
  String verdictAsClause() {
    return StringUtils.uncapitalize(verdict);
  }

  private static List<ProofPoint.Numbered> numbered(Map<Integer, String> captions) {
    List<ProofPoint.Numbered> steps = new ArrayList<>();
    for (Map.Entry<Integer, String> entry : new TreeMap<>(captions).entrySet()) {
      String caption = Wording.asHeadline(entry.getValue());
      steps.add(new ProofPoint.Numbered(steps.size() + 1, entry.getKey(), caption));
    }
    return steps;
  }

  /**
   * Adds a caption for each chosen value. If its step already has a caption, that caption is
   * replaced before the index {@code divergence}. From there on it stays, and is extended if the
   * step completes a majority.
   */
  static void addDecisions(Map<Integer, String> captions, Timeline run, int divergence) {
    captions.replaceAll((_, caption) -> Sentence.of(caption).text());
    for (Milestone decision : Milestone.decisions(run, 0)) {
      int decidedAt = decision.index();
      Predicate<Integer> isInSameStep =
          index -> index < run.size() && run.column(index) == run.column(decidedAt);
      int step = captions.keySet().stream().filter(isInSameStep).findFirst().orElse(decidedAt);
      boolean completesMajority = run.event(decidedAt) instanceof TraceEvent.Reply;
      String text =
          completesMajority
              ? decision.sentence() + " by " + Votes.of(run).choosers(decidedAt).orElseThrow()
              : decision.detailedSentence();
      String suffix = completesMajority ? ", so " + text : "";
      captions.merge(step, text, (old, added) -> step < divergence ? added : old + suffix);
    }
  }

  /** A copy with an extra last step, whose event isn't drawn. */
  RunSummary withLastStep(String caption) {
    List<ProofPoint.Numbered> all = new ArrayList<>(steps);
    all.add(new ProofPoint.Numbered(steps.size() + 1, NO_EVENT, caption));
    return new RunSummary(title, verdict, ending, all, buggyEvents, goalIndex);
  }

  /**
   * If only the other run violates a rule, returns a copy whose steps before the divergence are
   * those of the other run's proof. The first buggy one stays red, to show that the bug still
   * occurs.
   *
   * <p>A proof's caption may describe what the other run does later, such as a retry. So only a
   * lecturer's labels are kept, and the other steps say what their event does.
   *
   * @param isLecture true if the other run has lecture notes. All steps of its proof are then red,
   *     so the first, which is harmless, doesn't count as buggy.
   */
  RunSummary withSharedProofOf(RunSummary other, Timeline run, int divergence, boolean isLecture) {
    if (!other.hasViolation() || hasViolation()) {
      return this;
    }
    Map<Integer, String> captions = new HashMap<>();
    steps.stream()
        .filter(step -> step.index() >= divergence)
        .forEach(step -> captions.put(step.index(), step.caption()));
    for (ProofPoint.Numbered step : other.steps) {
      if (step.index() < divergence) {
        String caption =
            isLecture ? step.caption() : Sentence.of(new Captions(run).at(step.index())).text();
        captions.put(step.index(), caption);
      }
    }
    int earliestBug = isLecture ? other.steps.getFirst().index() + 1 : 0;
    List<Integer> firstBuggyStep =
        other.buggyEvents.stream()
            .filter(index -> index >= earliestBug && index < divergence)
            .sorted()
            .limit(1)
            .toList();
    return new RunSummary(
        title, verdict, ending, numbered(captions), Set.copyOf(firstBuggyStep), goalIndex);
  }

  /** True if the peers have a bug, but no rule is violated. */
  public boolean hasHiddenBug() {
    return ending == Ending.HIDDEN_BUG;
  }

  /** The index of the step that states a correct outcome; -1 for none. */
  public int outcomeIndex() {
    return ending == Ending.CORRECT && events().contains(goalIndex) ? goalIndex : NO_EVENT;
  }

  /** The indexes of the events that have a number. */
  public List<Integer> events() {
    return steps.stream().map(ProofPoint::index).filter(index -> index >= 0).toList();
  }
}
