package paxoslab.visualizer.playback.narration;

import paxoslab.check.store.StoreChecks;
import paxoslab.debug.Place;
import paxoslab.diagnose.Question;
import paxoslab.rules.Rules;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.visualizer.playback.Timeline;

/** The rule and the question that are shown with a finding. */
public final class FindingCaptions {
  private FindingCaptions() {}

  /** The question about a finding, as the report asks it; empty for an unknown rule. */
  public static String question(Finding finding, Timeline timeline) {
    return Place.of(finding.line())
        .map(
            line ->
                Question.of(finding, timeline.run(), "line " + line.line() + " of " + line.file()))
        .orElseGet(() -> Question.of(finding, timeline.run()));
  }

  /**
   * The rule that a finding is about, in a sentence with its source; empty for an unknown one. What
   * a lesson expects, its title says.
   */
  public static String rule(Finding finding, Trace trace) {
    String title = finding.rule().equals(Rules.LESSON.id()) ? trace.header().title() : "";
    var rule = finding.ruleInWords(StoreChecks.isFor(trace.header())).orElse(null);
    return rule == null
        ? ""
        : "Rule: %s (%s)".formatted(title.isEmpty() ? rule.sentence() : title + ".", rule.source());
  }
}
