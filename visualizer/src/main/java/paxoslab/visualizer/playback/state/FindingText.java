package paxoslab.visualizer.playback.state;

import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import paxoslab.diagnose.Verdict;
import paxoslab.history.OperationText;
import paxoslab.trace.Finding;
import paxoslab.trace.Sentence;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;

/** A violation's sentences as a diagram shows them. */
public record FindingText(Finding finding, Timeline timeline) {
  /** The headline. */
  public String verdict() {
    return forDiagram(Verdict.inFull(finding, timeline.trace()));
  }

  /** The headline in a few words. */
  public String brief() {
    return forDiagram(Verdict.of(finding, timeline.trace()));
  }

  /** The detail that the violation's text adds to the headline; "" if none. */
  public String reason() {
    return forDiagram(Verdict.detail(finding, timeline.trace()));
  }

  /**
   * Adapts a text for a diagram: removes terminal-only asides, and labels operations like their
   * bars.
   */
  public String forDiagram(String words) {
    String text = finding.summary().withoutAsides(words);
    for (ClientOperation one : Operations.of(timeline).all()) {
      if (!one.label().isEmpty()) {
        String call = Pattern.quote(OperationText.call(SerialReplay.call(timeline, one)));
        text = text.replaceAll("\\b" + call, Matcher.quoteReplacement(one.label()));
      }
    }
    return Wording.asHeadline(Sentence.of(text).words());
  }

  /** The captions of the violation's key events ({@link Finding#marks}), by event index. */
  public TreeMap<Integer, String> clauses() {
    return timeline.cached(
        this,
        () -> {
          TreeMap<Integer, String> clauses = new TreeMap<>();
          for (Finding.Step caption : finding.summary().captions()) {
            clauses.put(timeline.indexOf(caption.event()), forDiagram(caption.text()));
          }
          clauses.remove(-1);
          return clauses;
        });
  }

  /** The captions of all violations detected up to {@code present}, by event index. */
  public static TreeMap<Integer, String> told(Timeline timeline, int present) {
    TreeMap<Integer, String> captions = new TreeMap<>();
    for (Finding finding : timeline.trace().findings()) {
      if (timeline.indexOf(finding) <= present) {
        captions.putAll(new FindingText(finding, timeline).clauses());
      }
    }
    return captions;
  }
}
