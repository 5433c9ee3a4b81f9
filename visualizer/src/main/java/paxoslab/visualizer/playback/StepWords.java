package paxoslab.visualizer.playback;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import paxoslab.rules.Rules;
import paxoslab.trace.Finding;
import paxoslab.visualizer.playback.FindingText.Clause;

/** Finds the words with which a finding's sentence speaks of the steps of its proof. */
record StepWords(Finding finding, String sentence, Timeline timeline) {
  /** The end of a sentence's first clause. */
  private static final Pattern CLAUSE = Pattern.compile(", (?=but|although|and|when)|[;:.] ");

  /**
   * A number that is a part of a name or of another one, such as of a time, is not meant, nor is
   * what an operation was asked for.
   */
  private static final String ALONE_BEFORE = "(?<!\\w)(?<!\\d\\.)(?<!\\w\\([^()]{0,40})";

  private static final String ALONE_AFTER = "(?!\\d|\\.\\d)";

  /** By step, where its words end in the sentence; a step that has none is missing. */
  Map<List<Integer>, Integer> ends(List<List<Integer>> steps) {
    // What broke is what the sentence is about, whatever its words.
    int broken = timeline.indexOf(finding.at());
    Map<List<Integer>, Integer> places = new HashMap<>();
    Map<Integer, Clause> clauses = new FindingText(finding, timeline).clauses(sentence);
    for (List<Integer> step : inOrder(steps, broken)) {
      int end = clauses.isEmpty() ? end(step, places.values()) : -1;
      for (int index : step) {
        end = clauses.containsKey(index) ? clauses.get(index).end() : end;
      }
      if (end < 0 && clauses.isEmpty() && step.contains(broken) && accusesLastEvent()) {
        Matcher clause = CLAUSE.matcher(sentence);
        end = clause.find() ? clause.start() : sentence.length();
      }
      if (end >= 0) {
        places.put(step, end);
      }
    }
    // A law that contrasts a deed with one earlier event speaks of that in its last clause.
    int contrast = sentence.lastIndexOf("; but ");
    boolean alone = places.size() == 1 && places.values().stream().allMatch(end -> end <= contrast);
    if (finding.law() != null && alone && finding.marks().size() == 2) {
      steps.stream()
          .filter(step -> step.contains(timeline.indexOf(Collections.min(finding.marks()))))
          .forEach(step -> places.putIfAbsent(step, sentence.length()));
    }
    return places;
  }

  /** Where the rule breaks comes first, since the sentence begins with it; then the latest. */
  private static List<List<Integer>> inOrder(List<List<Integer>> steps, int broken) {
    Comparator<List<Integer>> brokenFirst = Comparator.comparing(step -> !step.contains(broken));
    return steps.stream().sorted(brokenFirst.thenComparing(step -> -step.get(0))).toList();
  }

  /** A missing event is no fault of whoever did something last. */
  private boolean accusesLastEvent() {
    return !ProofSteps.isOfProgress(finding)
        && !(finding.rule().equals(Rules.LESSON.id()) && finding.evidence().isEmpty());
  }

  /** Where the words for a step end that no other step has; -1 if the sentence has none. */
  private int end(List<Integer> step, Collection<Integer> taken) {
    for (int i = step.size() - 1; i >= 0; i--) {
      for (String words : EventWords.inSentence(step.get(i), timeline)) {
        Matcher said =
            Pattern.compile(ALONE_BEFORE + Pattern.quote(words) + ALONE_AFTER).matcher(sentence);
        while (!words.isEmpty() && said.find()) {
          if (!taken.contains(said.end())) {
            return said.end();
          }
        }
      }
    }
    return -1;
  }
}
