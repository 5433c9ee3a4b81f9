package paxoslab.visualizer.image;

import java.util.List;
import paxoslab.debug.Place;
import paxoslab.trace.Finding;
import paxoslab.trace.Markup;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.narration.FindingCaptions;
import paxoslab.visualizer.playback.narration.ProofPoint;
import paxoslab.visualizer.playback.narration.Slide;
import paxoslab.visualizer.playback.source.EventLines;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.visualizer.playback.source.Snippet;

/** Renders the text around a page's diagram as HTML. */
final class PageText {
  private PageText() {}

  /** The sentence, with the steps that prove it. */
  static String head(Slide slide) {
    StringBuilder html = new StringBuilder(escaped(slide.sentence()));
    for (ProofPoint step :
        slide.kind() == Slide.Kind.STATEMENT ? slide.boxes() : List.<ProofPoint>of()) {
      String disc = step.number() > 0 ? "<i class=\"disc\">" + step.number() + "</i> " : "";
      html.append("<small>").append(disc).append(escaped(step.caption())).append("</small>");
    }
    return html.toString();
  }

  /** The answer choices as buttons or, once answered, with the correct one marked. */
  static String choices(Slide slide) {
    boolean waits = slide.kind() == Slide.Kind.QUESTION;
    if (waits && slide.boxes().isEmpty()) {
      return "<button type=\"button\">Show the answer</button>";
    }
    StringBuilder html = new StringBuilder();
    for (ProofPoint choice : slide.boxes()) {
      if (waits) {
        add(html, "button", choice.number() + ". " + choice.caption());
      } else if (slide.right() == choice.number()) {
        add(html, "h2", "✓ " + choice.caption());
      } else {
        add(html, "p", choice.caption());
      }
    }
    return html.toString();
  }

  /**
   * The side panel: the violation's question and rule, and the current event's source line. A
   * lecture asks its own questions.
   */
  static String side(Timeline timeline, RunSources code, int index) {
    boolean lecture = !LectureStops.of(timeline).notes().isEmpty();
    StringBuilder html = new StringBuilder();
    Finding violation = Evidence.focus(timeline, index).orElse(null);
    if (violation != null) {
      add(html, "h2", lecture ? "" : FindingCaptions.question(violation, timeline));
      add(html, "p", FindingCaptions.rule(violation, timeline.trace()));
    }
    String blamed =
        violation != null && timeline.indexOf(violation) == index ? violation.line() : null;
    Place line = Place.of(blamed).or(() -> new EventLines(timeline).at(index)).orElse(null);
    if (line != null && code.text(line).isPresent()) {
      html.append(code(Snippet.of(code, line), "ran"));
      add(html, "small", line.file());
    }
    return html.toString();
  }

  /**
   * Renders a snippet of the student's code, for both kinds of page.
   *
   * @param marked the CSS class of the lines that the step refers to
   */
  static String code(Snippet snippet, String marked) {
    StringBuilder html = new StringBuilder("<ol class=\"code\">");
    for (Snippet.Row row : snippet.rows()) {
      html.append(row.gap() ? "<li><b>…</b></li>" : "");
      String style = row.marked() ? marked : "";
      String form = "<li class=\"%s\"><b>%d</b><code style=\"--in:%dch\">%s</code></li>";
      html.append(form.formatted(style, row.number(), row.indent(), escaped(row.text())));
    }
    return html + "</ol>";
  }

  private static void add(StringBuilder html, String element, String text) {
    if (!text.isEmpty()) {
      html.append("<%1$s>%2$s</%1$s>".formatted(element, escaped(text)));
    }
  }

  /** Escapes text so that it is also safe in an attribute. */
  static String escaped(String text) {
    return Markup.escape(SvgPainter.legal(text));
  }
}
