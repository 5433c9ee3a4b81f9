package paxoslab.visualizer.image;

import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Deliver;
import paxoslab.trace.TraceEvent.DeliverReply;
import paxoslab.trace.TraceEvent.Drop;
import paxoslab.visualizer.image.EventRange.Excerpt;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.Captions;
import paxoslab.visualizer.playback.narration.MessageLabel;

/**
 * Exports a run as a Mermaid sequence diagram, which many wikis render. Such a diagram can't show
 * crossing messages, so each message appears where it arrives or is lost.
 */
record MermaidExporter(Timeline timeline) {
  /**
   * Mermaid reads a semicolon as the end of a line, and a hash as the start of a character code.
   */
  private static final Pattern SPECIAL_CHARACTERS = Pattern.compile("[#;<>]");

  /**
   * The diagram's source.
   *
   * @param shown the events to include
   */
  String text(Excerpt shown) {
    StringJoiner lines = new StringJoiner("\n  ", "", "\n").add("sequenceDiagram");
    for (int node = 0; node < timeline.laneNames().size(); node++) {
      String keyword = timeline.isClient(node) ? "actor" : "participant";
      lines.add("%s n%d as %s".formatted(keyword, node, escape(timeline.laneName(node))));
    }
    for (int i = shown.first(); i < shown.end(); i++) {
      TraceEvent event = timeline.event(i);
      if (event instanceof Deliver || event instanceof DeliverReply || event instanceof Drop) {
        timeline.arrows().ending(i).map(this::message).forEach(lines::add);
      } else if (timeline.carries(i) == null && !isMinorResult(event)) {
        lines.add(note(timeline.lane(i), new Captions(timeline).at(i)));
      }
      Stream<Finding> findings = timeline.trace().findings().stream();
      findings.filter(finding -> finding.at() == event.id()).map(this::finding).forEach(lines::add);
    }
    shown.omission().ifPresent(notice -> lines.add(note(/* lane= */ -1, notice)));
    return lines.toString();
  }

  /** True for a peer's result to the application that isn't a decision. */
  private static boolean isMinorResult(TraceEvent event) {
    return event instanceof TraceEvent.PeerAnswer
        && !(event instanceof TraceEvent.StatusIs status && status.isChosen());
  }

  private String message(Arrow arrow) {
    String arrowSyntax =
        (arrow.kind() == Arrow.Kind.REPLY ? "--" : "-") + (arrow.isHeard() ? ">>" : "x");
    String label = escape(MessageLabel.of(arrow, timeline).text());
    return "n%d%sn%d: %s".formatted(arrow.from(), arrowSyntax, arrow.to(), label);
  }

  private String finding(Finding finding) {
    return note(finding.peer(), "VIOLATION " + finding.ruleId() + ": " + finding.text());
  }

  /** A note over one lane, or over all lanes for -1. */
  private String note(int lane, String text) {
    int last = timeline.laneNames().size() - 1;
    String allLanes = last == 0 ? "n0" : "n0,n" + last;
    String over = lane >= 0 ? "n" + lane : allLanes;
    return "Note over %s: %s".formatted(over, escape(text));
  }

  private static String escape(String text) {
    return SPECIAL_CHARACTERS
        .matcher(text.replaceAll("\\p{Cc}", " "))
        .replaceAll(match -> "#" + match.group().codePointAt(0) + ";");
  }
}
