package paxoslab.visualizer.playback.narration;

import paxoslab.check.store.StoreChecks;
import paxoslab.diagnose.GuidingQuestion;
import paxoslab.rules.Rules;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.wire.Place;

/** Writes two texts that accompany a violation: the violated rule, and a question as a hint. */
public final class FindingCaptions {
  private FindingCaptions() {}

  /** The report's question about a violation; empty for an unknown rule. */
  public static String question(Finding finding, Timeline timeline) {
    return Place.of(finding.line())
        .map(line ->
            GuidingQuestion.compose(
                finding, timeline.run(), "line " + line.line() + " of " + line.file()))
        .orElseGet(() -> GuidingQuestion.compose(finding, timeline.run()));
  }

  /**
   * The violated rule as a sentence with its source; empty for an unknown rule. For a test's own
   * expectation, this is the test's title.
   */
  public static String rule(Finding finding, Trace trace) {
    String title = finding.violates(Rules.LESSON) ? trace.header().title() : "";
    var rule = finding.ruleInWords(StoreChecks.hasClients(trace.header())).orElse(null);
    if (rule == null) {
      return "";
    }
    String sentence = title.isEmpty() ? rule.sentence() : title + ".";
    return "Rule: %s (%s)".formatted(sentence, rule.source());
  }
}
