package paxoslab.visualizer.drawing;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.canvas.Labels;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.layout.Viewport;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Findings;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.ProofPoint;
import paxoslab.wire.LabReply;

/**
 * Lists the messages and crashes that a diagram misstates, or omits although a reader needs them.
 */
final class MessageAudit {
  private static final Pattern QUOTED = Pattern.compile("\"(?:\\\\.|[^\"\\\\])*(?:\"|$)");
  private static final Pattern OMITTED = Pattern.compile("messages from (\\w+) not shown");
  private static final Pattern NUMBER = Pattern.compile("(?<![\\w#+.-])-?\\d+(?![\\w…]| requests)");

  private final Timeline run;
  private final TraceFacts facts;
  private final DiagramLayout layout;
  private final Viewport view;
  private final Set<String> problems = new LinkedHashSet<>();

  MessageAudit(Timeline run, TraceFacts facts, DiagramLayout layout) {
    this.run = run;
    this.facts = facts;
    this.layout = layout;
    this.view = layout.view();
  }

  Set<String> problems(List<ProofPoint> cards) {
    if (!view.dense() && !view.hasGroupBoxes()) {
      layout.labels().forEach(this::checkLabel);
      // The proof of a wrong result has no messages at all.
      if (!layout.routes().isEmpty() || !endsInWrongResult()) {
        cards.stream().filter(ProofPoint.Numbered.class::isInstance).forEach(this::checkCard);
      }
      checkCrashes();
      layout.routes().forEach(this::checkStump);
    }
    return problems;
  }

  private boolean endsInWrongResult() {
    return Findings.mainViolation(run.trace())
        .filter(violation -> Findings.blamesResult(violation, run.eventOf(violation), run))
        .isPresent();
  }

  /** A message whose arrival isn't drawn ends just before its receiver, unless a wall is nearer. */
  private void checkStump(Route route) {
    Arrow arrow = route.arrow();
    boolean hidden = view.isFolded(arrow.from()) || view.isFolded(arrow.to());
    if (arrow.end() >= 0 || arrow.loopback() || hidden || Route.isCut(arrow, run)) {
      return;
    }
    double rest = Math.abs(view.y(arrow.to()) - route.end().y());
    if (rest < 1 || rest >= view.laneHeight()) {
      String problem = rest < 1 ? "seems to arrive" : "seems to go to a nearer lane";
      problems.add("stump: event %d %s".formatted(arrow.start(), problem));
    }
  }

  /** The numbers on an arrow are in its message, and a yes is in a reply that has one. */
  private void checkLabel(Labels.Written label) {
    boolean onLane =
        view.lanes().stream().anyMatch(l -> Math.abs(view.y(l) - label.meant().y()) < 1);
    List<Integer> meant =
        layout.routes().stream()
            .filter(route -> !onLane && route.distance(label.meant()) < 1)
            .map(route -> route.arrow().start())
            .toList();
    Matcher omitted = OMITTED.matcher(label.text());
    if (omitted.matches()) {
      int crash = run.killedAt(run.laneNames().indexOf(omitted.group(1)));
      if (crash < run.size() && view.shows(crash) && label.box().x() > view.x(crash)) {
        problems.add("label: '%s' stands after that node's crash".formatted(label.text()));
      }
    }
    // The label of a pause keeps its place, although an arrow of the current step may cross it.
    boolean namesPause =
        run.isPaxosAlone()
            && view.axis().pauses().stream()
                .anyMatch(pause -> pause.label(run).equals(label.text()));
    if (meant.isEmpty() || namesPause) {
      return;
    }
    String carried =
        String.join(" ", meant.stream().flatMap(i -> facts.texts(i).stream()).toList());
    String text = QUOTED.matcher(label.text()).replaceAll("");
    for (MatchResult number : NUMBER.matcher(text).results().toList()) {
      if (!Pattern.compile("(?<!\\d)" + number.group() + "(?!\\d)").matcher(carried).find()) {
        problems.add(
            "label: %s of '%s' is not in its message".formatted(number.group(), label.text()));
      }
    }
    if (text.matches("(duplicate of )?yes(, lost)?") && meant.stream().noneMatch(this::saysYes)) {
      problems.add("label: '%s' stands at a reply without a yes".formatted(text));
    }
  }

  private boolean saysYes(int sent) {
    return run.carries(sent) instanceof LabReply reply
        && reply.body().fields().stream().anyMatch(it -> it.value().toString().equals("true"));
  }

  /** A step that sends a message to another lane has an arrow. */
  private void checkCard(ProofPoint card) {
    int index = card.index();
    boolean sends =
        run.arrows()
            .leaving(index)
            .anyMatch(arrow -> !arrow.loopback() && !view.isFolded(arrow.to()));
    boolean drawn =
        layout.routes().stream()
            .map(route -> route.arrow().start())
            .filter(sent -> run.column(sent) == run.column(index))
            .anyMatch(sent -> run.event(sent).getClass() == run.event(index).getClass());
    if (sends && !drawn) {
      problems.add("card: the message of '%s' is not drawn".formatted(card.caption()));
    }
  }

  /** Between two messages in sight, each crash of a node with a lane has a bolt or a number. */
  private void checkCrashes() {
    int[] sent =
        layout.routes().stream()
            .map(Route::arrow)
            .mapToInt(Arrow::start)
            .filter(view::shows)
            .sorted()
            .toArray();
    for (int i = sent.length == 0 ? 0 : sent[0];
        sent.length > 0 && i < sent[sent.length - 1];
        i++) {
      if (run.event(i) instanceof TraceEvent.Kill kill && !view.isFolded(kill.peer())) {
        Point at = view.at(i, kill.peer());
        boolean bolt =
            DiagramAudit.bolts(layout.drawing()).anyMatch(centre -> centre.distance(at) < 1);
        boolean disc =
            layout.drawing().marks(Mark.Disc.class).stream()
                .anyMatch(symbol -> symbol.centre().distance(at) < 1);
        if (!bolt && !disc) {
          problems.add("crash: event %d is not drawn".formatted(kill.id()));
        }
      }
    }
  }
}
