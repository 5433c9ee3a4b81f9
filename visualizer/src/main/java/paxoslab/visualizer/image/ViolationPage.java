package paxoslab.visualizer.image;

import static paxoslab.visualizer.image.PageText.escaped;

import java.io.IOException;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import paxoslab.diagnose.Question;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.Diagram;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.image.StepStates.State;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Findings;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.SavedPage;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.narration.FindingCaptions;
import paxoslab.visualizer.playback.narration.ProofPoint;
import paxoslab.visualizer.playback.source.Blame;
import paxoslab.visualizer.playback.source.EventLines;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.visualizer.playback.source.Snippet;
import paxoslab.wire.LabRequest;
import paxoslab.wire.Place;

/**
 * Renders a page that explains a violation step by step, each step with a small diagram, a sentence
 * and the student's lines. It has no scripts and loads nothing, so it can be posted anywhere.
 */
public final class ViolationPage {
  /** The number of columns that fit on a phone. */
  private static final int MAX_COLUMNS = 6;

  /** The weight that gives nodes with evidence a column before all others. */
  private static final int EVIDENCE_WEIGHT = 1_000;

  private static final double WIDTH = 352;

  private final Timeline timeline;
  private final Finding finding;
  private final RunSources code;
  private final List<ViolationSteps.Frame> steps;

  /** The lanes that have a column in the diagrams. */
  private final List<Integer> lanes;

  private final PageColours inks = new PageColours();
  private final String body;

  private ViolationPage(Timeline run, RunSources code) {
    if (run.size() == 0 || run.trace().findings().isEmpty()) {
      throw new IllegalArgumentException(
          "no rule is violated in this run, so there is nothing to explain; leave out --story");
    }
    this.timeline = run;
    this.finding = Findings.main(run.trace()).orElseThrow();
    // Never embed the reference solution's code, because students may get the page.
    this.code = code.isReference() ? RunSources.NONE : code;
    this.steps = new ViolationSteps(finding, run).frames();
    this.lanes = lanes();
    this.body = body(new StepStates(run, steps, finding));
  }

  /**
   * The whole page.
   *
   * @param file the trace's path as a command argument; null if the run has no file
   * @throws IllegalArgumentException if the run violates no rule
   */
  public static String text(Timeline run, RunSources code, @Nullable String file)
      throws IOException {
    ViolationPage page = new ViolationPage(run, code);
    String verdict = Evidence.of(run).verdict();
    String title = run.title() + " · seed\u00a0" + run.trace().header().seed();
    String ranWith = run.trace().played().map(" · "::concat).orElse("");
    Map<String, String> texts =
        Map.ofEntries(
            Map.entry("@STYLE@", page.style()),
            Map.entry("@TITLE@", escaped(verdict)),
            Map.entry("@VERDICT@", unbroken(verdict)),
            Map.entry("@LEAD@", page.lead()),
            Map.entry("@RUN@", escaped(title + ranWith)),
            Map.entry("@FRAMES@", page.body),
            Map.entry("@FOOT@", page.foot(file) + page.leftOut()),
            Map.entry("@TRACE@", SavedPage.element(run.trace(), page.code.isStudents())));
    return HtmlExporter.filled("story.html", texts);
  }

  /** The steps and their style as a fragment for another page; empty if there are too few. */
  static Optional<String> part(Trace trace, RunSources code) {
    ViolationPage page = new ViolationPage(new Timeline(trace), code);
    String form = "<style>\n%s</style>\n<div class=\"story\">\n%s%s</div>\n";
    String html = form.formatted(page.style(), page.body, page.leftOut());
    return page.steps.size() < ViolationSteps.MIN_STEPS ? Optional.empty() : Optional.of(html);
  }

  private String style() {
    String themes =
        ".story { %2$s }\n@media screen and (prefers-color-scheme: dark) { .story { %1$s } }\n";
    return HtmlExporter.resource("story.css") + inks.style(themes);
  }

  /**
   * The most active lanes, those with evidence first. A small group is shown whole, so that its
   * majorities are visible.
   */
  private List<Integer> lanes() {
    Map<Integer, Integer> parts =
        new HashMap<>(Map.of(Math.max(0, finding.peer()), EVIDENCE_WEIGHT));
    for (ViolationSteps.Frame step : steps) {
      int own = Math.max(0, timeline.lane(step.index()));
      parts.merge(own, step.proves() ? EVIDENCE_WEIGHT : 1, Integer::sum);
      for (Arrow arrow : step.arrows()) {
        parts.merge(arrow.from(), 1, Integer::sum);
        parts.merge(arrow.to(), 1, Integer::sum);
      }
    }
    if (timeline.peerLanes().size() <= MAX_COLUMNS) {
      timeline.peerLanes().forEach(lane -> parts.merge(lane, MAX_COLUMNS, Integer::sum));
    }
    Comparator<Integer> busiestFirst = Comparator.comparing(lane -> -parts.getOrDefault(lane, 0));
    return parts.keySet().stream().sorted(busiestFirst).limit(MAX_COLUMNS).sorted().toList();
  }

  /** Renders the steps, with the buggy lines in their step, and the closing question. */
  private String body(StepStates states) {
    EventLines places = new EventLines(timeline);
    int bugIndex = places.of(finding);
    int asked = Math.max(1, step(bugIndex));
    Place line = null;
    if (!isOnlyEffect(bugIndex, places)) {
      line = Place.of(finding.line()).filter(at -> code.text(at).isPresent()).orElse(null);
    }
    StringBuilder html = new StringBuilder("<ol>\n");
    for (int i = 0; i < steps.size(); i++) {
      ViolationSteps.Frame step = steps.get(i);
      String says = unbroken(step.sentence().replaceFirst("[^.?]$", "$0."));
      String votes = i == 0 ? unbroken(states.earlierVotes()) : "";
      String before = step.before().isEmpty() ? "" : unbroken(step.before()) + ". ";
      String words = votes + before + (step.proves() ? "<b>" + says + "</b>" : says);
      html.append(
          "<li class=\"frame\"><p class=\"line1\"><span class=\"step%s\">%d</span>%s</p>"
              .formatted(step.proves() ? " red" : "", i + 1, words));
      html.append("<figure>" + stepDiagram(step, states.after(i)) + "</figure>");
      if (i + 1 == asked && line != null) {
        html.append(code(line));
      }
      html.append("</li>\n");
    }
    // If the line isn't shown, the question refers to its step.
    String question =
        line != null
            ? FindingCaptions.question(finding, timeline)
            : Question.of(finding, timeline.run(), "step " + asked);
    String asking = "<p class=\"quiet asking\">Ask yourself</p>\n<p class=\"asks\">%s</p>\n";
    return html + "</ol>\n" + (question.isEmpty() ? "" : asking.formatted(escaped(question)));
  }

  /** True for a message of a lab's server that is only the effect of a bug elsewhere. */
  private boolean isOnlyEffect(int index, EventLines places) {
    if (index < 0 || !(timeline.matter().asked(index) instanceof LabRequest)) {
      return false;
    }
    if (places.isBlamed(finding) || finding.blamed().map(Finding.Step::line).isPresent()) {
      return false;
    }
    TraceEvent event = timeline.event(index);
    return event instanceof TraceEvent.Send || event instanceof TraceEvent.DeliverReply;
  }

  /**
   * The diagram of a step: a column for each peer, the step's messages, and each peer's state
   * below.
   *
   * @param held each peer's state after the step
   */
  private String stepDiagram(ViolationSteps.Frame frame, Map<Integer, List<State>> held) {
    BitSet events = new BitSet();
    events.set(frame.index());
    frame.arrows().stream()
        // A reply to oneself needs no arrow.
        .filter(arrow -> !arrow.loopback() || arrow.kind() == Arrow.Kind.REQUEST)
        .filter(arrow -> lanes.contains(arrow.from()) && lanes.contains(arrow.to()))
        .forEach(arrow -> arrow.addTo(events));
    Diagram diagram = new Diagram(timeline, SvgPainter.measure());
    Drawing drawing = diagram.drawStep(WIDTH, Theme.DARK, lanes, events);
    Drawing light = diagram.drawStep(WIDTH, Theme.LIGHT, lanes, events);
    String marks = String.join("", inks.elements(drawing, () -> light));
    return "<svg viewBox=\"0 0 %.0f %.0f\" role=\"img\" aria-label=\"%s\">%s</svg>\n%s"
        .formatted(drawing.width(), drawing.height(), escaped(frame.text()), marks, states(held));
  }

  /** Renders a box for each state field of each peer. */
  private String states(Map<Integer, List<State>> held) {
    if (held.values().stream().allMatch(List::isEmpty)) {
      return "";
    }
    StringBuilder html = new StringBuilder("<div class=\"held\">");
    for (int lane : lanes) {
      List<State> states = held.getOrDefault(lane, List.of());
      html.append("<ul>");
      for (State state : states) {
        String phase = state.isNew() ? "new " + state.phase() : "";
        String style = state.wrong() ? "new wrong" : phase;
        String form = "<li class=\"%s\">%s <span>%s</span></li>";
        html.append(form.formatted(style, escaped(state.what()), escaped(state.value())));
      }
      html.append(states.isEmpty() && !timeline.isClient(lane) ? "<li class=\"none\">–</li>" : "");
      html.append("</ul>");
    }
    return html.append("</div>").toString();
  }

  /** The line is red only if it is proved to be the cause. */
  private String code(Place line) {
    Blame blame = Blame.of(finding, timeline, code).orElseThrow();
    String why = meaningOfMark(blame);
    String peer = timeline.laneName(Math.max(0, finding.peer()));
    String rows = PageText.code(Snippet.of(code, line), blame.isCause() ? "bad" : "ran");
    return "<div class=\"lines\"><p class=\"where\"><b>%s</b> at %s%s</p>%s</div>"
        .formatted(escaped(line.file()), peer, why, rows);
  }

  private static String meaningOfMark(Blame blame) {
    if (blame.isCause()) {
      return ". The marked line is the cause.";
    } else if (blame.changed()) {
      return ". The code has changed since this run, so the marked line may not be the one that ran.";
    } else if (blame.isRelated()) {
      return ". The marked line is related code; the bug may be elsewhere.";
    }
    return ". The violation was detected at the marked line; the bug may be elsewhere.";
  }

  /** The visualizer's proof captions, each with the number of its step on this page. */
  private String lead() {
    StringBuilder html = new StringBuilder();
    for (ProofPoint point : ProofPoint.of(finding, timeline)) {
      int step = point.number() == 0 ? 0 : step(point.index());
      html.append(step == 0 ? "" : "<span class=\"step red\">" + step + "</span> ");
      html.append(unbroken(point.caption())).append("<br>\n");
    }
    return html.isEmpty() ? "" : "<p class=\"lead\">" + html + "</p>";
  }

  /** The number of the step whose main event this is, or else of the first that shows it; or 0. */
  private int step(int event) {
    int own = steps.stream().map(ViolationSteps.Frame::index).toList().indexOf(event);
    int shown = steps.stream().map(step -> event >= 0 && step.shows(event)).toList().indexOf(true);
    return 1 + (own >= 0 ? own : shown);
  }

  private String foot(@Nullable String file) {
    String rule = FindingCaptions.rule(finding, timeline.trace());
    String foot = rule.isEmpty() ? "" : "<p>" + escaped(rule) + "</p>\n";
    String at = finding.at() < 0 ? "" : " <span class=\"one\">--at " + finding.at() + "</span>";
    String commands =
        """
        <p>The whole run: <code>./lab view %1$s%2$s</code></p>
        <p>Stop there in a debugger: <code>./lab replay %1$s <span class="one">--debug</span></code></p>
        """;
    return foot + (file == null ? "" : commands.formatted(escaped(file), at));
  }

  private String leftOut() {
    List<Arrow> shown = steps.stream().flatMap(s -> s.arrows().stream()).distinct().toList();
    int rest = timeline.arrows().size() - shown.size();
    boolean dashed = shown.stream().anyMatch(a -> a.outcome() == Arrow.Outcome.IN_FLIGHT);
    String others = rest + (rest == 1 ? " other message" : " other messages");
    return (dashed ? "<p class=\"quiet\">Dashed: still on its way when the run ends.</p>\n" : "")
        + (rest == 0 ? "" : "<p class=\"quiet\">Left out: " + others + ".</p>\n");
  }

  /** Escapes a text as HTML, and prevents line breaks inside short quoted values. */
  private static String unbroken(String words) {
    return escaped(words)
        .replaceAll("&quot;[^&]{0,16}&quot;[.,:;?!)]*", "<span class=\"one\">$0</span>");
  }
}
