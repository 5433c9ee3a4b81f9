package paxoslab.visualizer.image;

import java.util.regex.Pattern;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Deliver;
import paxoslab.trace.TraceEvent.DeliverReply;
import paxoslab.trace.TraceEvent.Drop;
import paxoslab.visualizer.image.EventRange.Excerpt;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Captions;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;

/**
 * Tells a run as a sequence diagram in Mermaid's language, which many wikis draw. Such a diagram
 * knows no crossing messages: each stands where it arrives, or where it is lost.
 */
final class MermaidExporter {
  /** Mermaid takes a semicolon for the end of a line, and a hash for the begin of a character. */
  private static final Pattern SIGNS = Pattern.compile("[#;<>]");

  private final Timeline timeline;
  private final StringBuilder out = new StringBuilder("sequenceDiagram\n");

  MermaidExporter(Timeline timeline) {
    this.timeline = timeline;
  }

  /**
   * The diagram's text.
   *
   * @param shown the events that it tells
   */
  String text(Excerpt shown) {
    for (int node = 0; node < timeline.laneNames().size(); node++) {
      String who = timeline.isClient(node) ? "actor" : "participant";
      line("%s n%d as %s".formatted(who, node, safe(timeline.laneName(node))));
    }
    for (int i = shown.first(); i < shown.end(); i++) {
      tell(i, timeline.event(i));
      int id = timeline.event(i).id();
      timeline.trace().findings().stream().filter(f -> f.at() == id).forEach(this::finding);
    }
    return out.toString();
  }

  private void tell(int index, TraceEvent event) {
    if (event instanceof Deliver || event instanceof DeliverReply || event instanceof Drop) {
      timeline.arrows().ending(index).forEach(this::message);
    } else if (timeline.carries(index) == null && !saysLittle(event)) {
      note(timeline.lane(index), new Captions(timeline).at(index));
    }
  }

  /** True for a peer's answer to the application that is no decision. */
  private static boolean saysLittle(TraceEvent event) {
    return event instanceof TraceEvent.Result result && !result.isChosen() && !result.isStores();
  }

  private void message(Arrow arrow) {
    String sign = (arrow.kind() == Arrow.Kind.REPLY ? "--" : "-") + (arrow.isHeard() ? ">>" : "x");
    String label = safe(Wording.label(arrow, timeline));
    line("n%d%sn%d: %s".formatted(arrow.from(), sign, arrow.to(), label));
  }

  private void finding(Finding finding) {
    note(finding.peer(), "BROKEN " + finding.rule() + ": " + finding.text());
  }

  /** A note over a lane, or for -1 over all. */
  private void note(int lane, String text) {
    int last = timeline.laneNames().size() - 1;
    String over = lane >= 0 ? "n" + lane : last == 0 ? "n0" : "n0,n" + last;
    line("Note over %s: %s".formatted(over, safe(text)));
  }

  private void line(String text) {
    out.append("  ").append(text).append('\n');
  }

  private static String safe(String text) {
    return SIGNS
        .matcher(text.replaceAll("\\p{Cc}", " "))
        .replaceAll(sign -> "#" + sign.group().codePointAt(0) + ";");
  }
}
