package paxoslab.visualizer.playback.state;

import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import paxoslab.diagnose.ViolationHeadline;
import paxoslab.history.OperationText;
import paxoslab.trace.Finding;
import paxoslab.trace.Sentence;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;

/**
 * Adapts the texts of a violation, which are written for a terminal report, for use in a diagram.
 */
public record FindingText(Finding finding, Timeline timeline) {
  /** The headline. */
  public String verdict() {
    return forDiagram(ViolationHeadline.slideText(finding, timeline.trace()));
  }

  /** The headline in a few words. */
  public String brief() {
    return forDiagram(ViolationHeadline.shortText(finding, timeline.trace()));
  }

  /** The detail that the violation's text adds to the headline; "" if none. */
  public String reason() {
    return forDiagram(ViolationHeadline.detail(finding, timeline.trace()));
  }

  /**
   * Removes the remarks that only a terminal report needs, and names operations as the diagram
   * does.
   */
  public String forDiagram(String original) {
    String text = finding.summary().withoutAsides(original);
    for (TimelineOperation operation : Operations.of(timeline).all()) {
      if (!operation.label().isEmpty()) {
        String call =
            Pattern.quote(OperationText.call(SerialReplay.toModelOperation(timeline, operation)));
        text = text.replaceAll("\\b" + call, Matcher.quoteReplacement(operation.label()));
      }
    }
    return Wording.asHeadline(Sentence.of(text).text());
  }

  /** The captions of the violation's key events ({@link Finding#marks}), by event index. */
  public TreeMap<Integer, String> captions() {
    return timeline.cached(
        this,
        () -> {
          TreeMap<Integer, String> captions = new TreeMap<>();
          for (Finding.Step caption : finding.summary().captions()) {
            if (timeline.has(caption.event())) {
              captions.put(caption.event(), forDiagram(caption.text()));
            }
          }
          return captions;
        });
  }

  /** The captions of all violations detected up to {@code present}, by event index. */
  public static TreeMap<Integer, String> captionsUpTo(Timeline timeline, int present) {
    TreeMap<Integer, String> captions = new TreeMap<>();
    for (Finding finding : timeline.trace().findings()) {
      if (timeline.eventOf(finding) <= present) {
        captions.putAll(new FindingText(finding, timeline).captions());
      }
    }
    return captions;
  }
}
