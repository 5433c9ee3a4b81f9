package paxoslab.visualizer.image;

import java.util.Locale;
import java.util.stream.Collectors;
import paxoslab.trace.Finding;
import paxoslab.util.Markup;
import paxoslab.visualizer.branch.RunSummary;
import paxoslab.visualizer.cluster.ClickableMessage;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.Note;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.narration.FindingCaptions;
import paxoslab.visualizer.playback.narration.ProofPoint;
import paxoslab.visualizer.playback.narration.Slide;
import paxoslab.visualizer.playback.source.EventLines;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.visualizer.playback.source.Snippet;
import paxoslab.wire.Location;
import paxoslab.wire.Place;

/**
 * Renders the text around an exported page's diagram as HTML. A method with nothing to show returns
 * an empty string, so callers can concatenate the results.
 */
final class PageText {
  private PageText() {}

  /** A slide's sentence, with the terms that it defines. */
  static String sentence(Slide slide) {
    return slide.spans().stream()
        .map(span -> span.isTerm() ? element("dfn", span.text()) : escape(span.text()))
        .collect(Collectors.joining());
  }

  static String link(Note.Link link) {
    return "<p>Read on: <a href=\"%s\">%s</a></p>"
        .formatted(escape(link.url()), escape(link.title()));
  }

  /** A numbered list of the key events in a what-if, which is an alternative version of a run. */
  static String points(RunSummary summary) {
    return summary.steps().stream()
        .map(step -> point(step, summary.buggyEvents().contains(step.index())))
        .collect(Collectors.joining("", "<ol class=\"points\">", "</ol>"));
  }

  /**
   * The list under a slide's sentence. A statement has numbered points, a question has a button for
   * each choice, and an answer marks those choices as right or wrong.
   */
  static String pointsOrChoices(Slide slide, Timeline run) {
    return switch (slide.kind()) {
      case STATEMENT -> points(slide, run);
      case QUESTION ->
          slide.numberedBoxes().stream().map(PageText::openChoice).collect(Collectors.joining());
      case ANSWER ->
          slide.numberedBoxes().stream()
              .map(choice -> revealedChoice(slide, choice))
              .collect(Collectors.joining());
    };
  }

  private static String points(Slide slide, Timeline run) {
    Finding violation = slide.violation();
    StringBuilder html = new StringBuilder();
    for (ProofPoint box : slide.boxes()) {
      html.append(
          point(
              box,
              violation != null && ProofPoint.wrongStepFilter(violation, run).test(box.index())));
    }
    return html.isEmpty() ? "" : "<ol class=\"points\">" + html + "</ol>";
  }

  private static String openChoice(ProofPoint.Numbered choice) {
    return "<button><kbd>%d</kbd> %s</button>".formatted(choice.number(), escape(choice.caption()));
  }

  private static String point(ProofPoint point, boolean wrong) {
    String disc =
        point instanceof ProofPoint.Numbered step
            ? "<i class=\"disc\">" + step.number() + "</i> "
            : "";
    return (wrong ? "<li class=\"violation\">" : "<li>") + disc + escape(point.caption()) + "</li>";
  }

  private static String revealedChoice(Slide slide, ProofPoint.Numbered choice) {
    boolean right = slide.correctChoice() == choice.number();
    String verdict = right ? "<b>Right:</b> " : "<b>Wrong:</b> ";
    return "<p class=\"choice%s\"><span>%s%s</span>%s</p>"
        .formatted(
            right ? " right" : "",
            slide.correctChoice() == 0 ? "" : verdict,
            escape(choice.caption()),
            element("small", slide.whyWrong(choice)));
  }

  /**
   * An invisible SVG button over a message. Pressing it shows the text that has the given id in
   * {@link PageParts}.
   */
  static String button(ClickableMessage message, int fieldsTextId) {
    Box box = message.box();
    String format =
        "<rect role=\"button\" tabindex=\"0\" aria-label=\"%s\" data-fields=\"%d\""
            + " x=\"%.0f\" y=\"%.0f\" width=\"%.0f\" height=\"%.0f\"/>";
    return String.format(
        Locale.ROOT,
        format,
        escape(message.title()),
        fieldsTextId,
        box.x(),
        box.y(),
        box.width(),
        box.height());
  }

  static String fields(ClickableMessage message) {
    StringBuilder html = new StringBuilder(element("h2", message.title()) + "<dl>");
    for (ClickableMessage.Field field : message.fields()) {
      html.append(element("dt", field.name())).append(element("dd", field.value()));
    }
    return html + "</dl>";
  }

  /** A question that guides the student to the bug, if the event belongs to a violation. */
  static String question(Timeline timeline, int index) {
    return Evidence.latestViolation(timeline, index)
        .map(violation -> element("h2", FindingCaptions.question(violation, timeline)))
        .orElse("");
  }

  /** The text of the violated rule, if the event belongs to a violation. */
  static String rule(Timeline timeline, int index) {
    return Evidence.latestViolation(timeline, index)
        .map(violation -> element("p", FindingCaptions.rule(violation, timeline.trace())))
        .orElse("");
  }

  /** An event's source line, if it is known. */
  static String sourceLine(Timeline timeline, RunSources code, int index) {
    if (code.files().isEmpty()) {
      return "";
    }
    Finding violation = Evidence.latestViolation(timeline, index).orElse(null);
    Location violationLine =
        violation != null && timeline.eventOf(violation) == index ? violation.line() : null;
    Place line =
        Place.of(violationLine).or(() -> new EventLines(timeline).nearestLine(index)).orElse(null);
    if (line == null || code.text(line).isEmpty()) {
      return "";
    }
    String location = element("small", line.file() + ":" + line.line());
    return "<p class=\"line\">%s %s</p>"
        .formatted(location, element("code", code.text(line).orElseThrow()));
  }

  /**
   * Renders a snippet of source code with line numbers.
   *
   * @param markedClass the CSS class of the lines that the step refers to
   */
  static String code(Snippet snippet, String markedClass) {
    String listClass = snippet.tagLength() == 0 ? "code" : "code diff";
    StringBuilder html = new StringBuilder("<ol class=\"" + listClass + "\" tabindex=\"0\">");
    for (Snippet.Row row : snippet.rows()) {
      html.append(row.gap() ? "<li><b>…</b></li>" : "");
      String style =
          switch (row.kind()) {
            case PLAIN -> "";
            case PROSE -> "file";
            case MARKED -> markedClass;
            case BUG -> "bug";
            case FIX -> "fix";
            case FILE_NAME -> "file";
          };
      String margin = row.label() + element("i", row.tag());
      String format = "<li class=\"%s\"><b>%s</b><code style=\"--in:%dch\">%s</code></li>";
      html.append(format.formatted(style, margin, row.indent(), escape(row.text())));
    }
    return html + "</ol>";
  }

  static String element(String name, String text) {
    return text.isEmpty() ? "" : "<%1$s>%2$s</%1$s>".formatted(name, escape(text));
  }

  /** Escapes text so that it is also safe in an attribute. */
  static String escape(String text) {
    return Markup.escape(SvgPainter.replaceUnsafeCharacters(text));
  }
}
