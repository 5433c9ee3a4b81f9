package paxoslab.visualizer.drawing;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.api.KvResult;
import paxoslab.api.PutReply;
import paxoslab.config.ProjectRoot;
import paxoslab.lab.InstalledLab;
import paxoslab.lab.Labs;
import paxoslab.trace.Header;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Why;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.Labels;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.RunPalette;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.drawing.layout.DiagramSizes;
import paxoslab.visualizer.drawing.layout.GroupRows;
import paxoslab.visualizer.drawing.layout.Pause;
import paxoslab.visualizer.drawing.layout.Viewport;
import paxoslab.visualizer.drawing.layout.VoteBox;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Cut;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.Votes;
import paxoslab.visualizer.playback.narration.MessageLabel;
import paxoslab.visualizer.playback.narration.ProofPoint;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.ShardHistory;

/**
 * Reads a diagram as a student would, from its marks and their places, and lists what the trace
 * doesn't confirm.
 */
final class DiagramAudit {
  private static final Pattern QUOTED = Pattern.compile("\"((?:\\\\.|[^\"\\\\])*)(?:\"|$)");
  private static final Pattern QUOTED_KEY = Pattern.compile("‘(.*)’");
  private static final Pattern KEY =
      Pattern.compile("^(\\S+) = \"|\\b(?:get|put|append)\\(([^,)\"]+)");

  /** The label of a command without a text. */
  private static final String EMPTY_COMMAND = "read";

  private static final Pattern ENTRY = Pattern.compile("(?:term |t|ballot |b)\\d+: (.+)");
  private static final Pattern LEADS =
      Pattern.compile("(?:leads|(?:leader|primary) of) (?:term|view|ballot) (\\d+)");
  private static final Pattern OPERATION = Pattern.compile("\\b(\\w+)\\(([^()]*)\\)");
  private static final Pattern ENCODED = Pattern.compile("\\d+\\.\\d+\\.\\d+ \\w");

  /** In pixels: marks this close are in one place. */
  private static final double SAME = 1;

  /** A fence stands this far outside the ribbon that it encloses. */
  private static final double FENCE = 4;

  /** The width of the frame around a vote that has chosen a value. */
  private static final double FRAME = 4;

  private final Timeline run;
  private final TraceFacts facts;
  private final DiagramLayout layout;
  private final Viewport view;
  private final Theme theme;
  private final int present;
  private final boolean endsNow;

  /** The last event of which the diagram may tell: a lecture shows nothing that comes later. */
  private final int last;

  /** The records that name a leader, of the run's lab and of those that it runs on. */
  private final Map<Class<? extends Record>, String> leaders = new HashMap<>();

  private final Set<String> problems = new LinkedHashSet<>();

  DiagramAudit(
      Timeline run,
      TraceFacts facts,
      DiagramLayout layout,
      Theme theme,
      int present,
      boolean endsNow) {
    this.run = run;
    this.facts = facts;
    this.layout = layout;
    this.view = layout.view();
    this.theme = theme;
    this.present = present;
    this.endsNow = endsNow;
    Header header = run.trace().header();
    InstalledLab lab = run.isPaxos() ? null : Labs.find(header, ProjectRoot.ofProcess());
    for (; lab != null; lab = lab.baseLab()) {
      leaders.putAll(lab.declaration().leaders());
    }
    this.last = endsNow ? run.lastOfStep(present) : run.size() - 1;
  }

  /** Checks all that is drawn. */
  Set<String> ofMarks() {
    layout.routes().forEach(this::checkMessage);
    marks(Mark.Cross.class).filter(cross -> isAmongLanes(cross.centre())).forEach(this::checkCross);
    bolts(layout.drawing()).filter(this::isAmongLanes).forEach(this::checkBolt);
    layout.labels().forEach(this::checkLabel);
    marks(Mark.Words.class).filter(words -> !isOfLabel(words)).forEach(this::checkWords);
    marks(Mark.Path.class).forEach(this::checkLeaderFrame);
    problems.addAll(new BoxAudit(run, layout, last).problems());
    checkPartitions();
    checkOpenOperation();
    return problems;
  }

  private void require(boolean holds, String problem, Object... values) {
    if (!holds) {
      problems.add(problem.formatted(values));
    }
  }

  // ---- messages and losses ----

  private void checkMessage(Route route) {
    int sent = route.arrow().start();
    TraceEvent event = run.event(sent);
    require(sent <= last, "message: %s is drawn before it is sent", name(sent));
    require(
        route.start().distance(view.at(sent, event.peer())) < SAME,
        "message: %s doesn't leave its sender",
        name(sent));
    require(
        route.arrow().end() >= 0 || endsNow || facts.isInFlight(sent, present),
        "message: %s is drawn in flight after its end",
        name(sent));
    for (Pause pause : view.axis().pauses()) {
      double sign = view.x(pause);
      require(
          route.arrow().isHeard()
              || route.start().x() >= sign
              || route.end().x() <= sign
              || facts.isInFlight(sent, pause.after() - 1),
          "message: %s is drawn beyond a pause in which it ends",
          name(sent));
    }
    if (event instanceof TraceEvent.Send
        && run.isClient(event.peer())
        && view.shows(sent)
        && !view.isFolded(event.peer())) {
      checkBar(event.peer(), sent);
    }
    int request = event instanceof TraceEvent.Reply ? facts.request(sent) : -1;
    // A diagram of groups has a client's bar in place of its requests.
    if (request >= 0 && view.shows(sent) && !view.hasGroupBoxes()) {
      boolean drawn = layout.routes().stream().anyMatch(other -> other.arrow().start() == request);
      require(
          drawn
              || layout.boxes().keySet().stream().anyMatch(vote -> vote.index() == sent)
              || view.x(request) < layout.left(),
          "reply: %s is drawn without its request",
          name(sent));
    }
  }

  private void checkCross(Mark.Cross cross) {
    Point at = cross.centre();
    boolean drops =
        layout.routes().stream()
            .filter(route -> route.end().distance(at) < SAME)
            .anyMatch(route -> isDropped(route, Why.LOSS, Why.PARTITION, Why.DEAD));
    require(drops || view.dense(), "loss: the cross near %s is no loss", name(indexAt(at.x())));
  }

  /** The centres of the crashes' bolts. Unlike a vote's hexagon, a bolt begins at its top. */
  static Stream<Point> bolts(Drawing drawing) {
    return drawing.marks(Mark.Area.class).stream()
        .map(Mark.Area::points)
        .filter(corners -> corners.size() == 6)
        .filter(corners -> corners.stream().skip(1).allMatch(at -> at.y() > corners.getFirst().y()))
        .map(corners -> corners.getFirst().toward(corners.get(3), 0.5));
  }

  private void checkBolt(Point at) {
    require(
        indexes()
            .anyMatch(i ->
                run.event(i) instanceof TraceEvent.Kill && placeOfCrash(i).distance(at) < SAME),
        "crash: the bolt near %s is no crash",
        name(indexAt(at.x())));
  }

  /** On the server's lane, or on the lower edge of its group's box. */
  private Point placeOfCrash(int index) {
    int server = run.event(index).peer();
    int group = ShardHistory.of(run).map(parts -> parts.groupOf(server)).orElse(-1);
    return view.layout() instanceof GroupRows rows && group >= 0
        ? new Point(view.x(index), rows.box(group).bottom())
        : view.at(index, server);
  }

  private boolean isDropped(Route route, Why... reasons) {
    return facts.drops(route.arrow().start(), run.size()).stream()
        .anyMatch(List.of(reasons)::contains);
  }

  // ---- keys and values ----

  /** A label belongs to a message if it points at one, and else to the nearest lane. */
  private void checkLabel(Labels.Written label) {
    String text = label.text();
    require(!ENCODED.matcher(text).find(), "value: '%s' shows a command's encoding", text);
    int node = nodeAt(label.meant().y());
    List<Route> meant =
        layout.routes().stream().filter(route -> route.distance(label.meant()) < SAME).toList();
    // The middle of an arrow may lie on a lane that it only crosses.
    boolean crosses =
        !meant.isEmpty()
            && meant.stream().map(Route::arrow).allMatch(a -> a.from() != node && a.to() != node);
    boolean onLane = !crosses && node >= 0 && Math.abs(view.y(node) - label.meant().y()) < SAME;
    if (!onLane && !meant.isEmpty()) {
      // A message may name an operation by its id, so its sender has to know the value.
      checkValues(
          text,
          meant.stream()
              .map(Route::arrow)
              .flatMap(a -> facts.knownTo(a.from(), a.start()).stream())
              .toList());
      boolean lost = QUOTED.matcher(text).replaceAll("").matches(".*\\blost");
      require(
          !lost || meant.stream().anyMatch(route -> isDropped(route, Why.LOSS, Why.PARTITION)),
          "loss: '%s' stands at a message that isn't lost",
          text);
    } else {
      int index = Math.min(last, indexAt(label.meant().x()));
      // An invariant's label may say what a node lacks.
      boolean own =
          onLane
              && run.trace().findings().stream()
                  .flatMap(found -> found.steps().stream())
                  .noneMatch(step -> step.label().equals(text));
      checkValues(text, own ? facts.knownTo(node, index) : facts.knownToAny(last));
    }
    Matcher leads = LEADS.matcher(text);
    // A claim is the server's own statement, in a lab whose messages name no leader.
    if (onLane && leads.find() && !text.startsWith("claims that ")) {
      checkLeaderLabel(label, node, Integer.parseInt(leads.group(1)));
    }
  }

  /** The table left of the lanes tells of the present; bars and strands of the whole diagram. */
  private void checkWords(Mark.Words words) {
    Point at = words.left();
    if (at.x() < layout.left() - SAME
        && at.y() > view.area().y()
        && at.y() < view.area().bottom()
        && !view.hasGroupBoxes()) {
      // Further lines stand below their lane.
      int node =
          view.lanes().stream()
              .filter(lane -> view.y(lane) <= at.y())
              .reduce((_, below) -> below)
              .orElse(-1);
      List<String> known = facts.knownTo(node, run.lastOfStep(present));
      checkValues(words.text(), known);
      Matcher entry = ENTRY.matcher(words.text());
      require(
          !entry.matches()
              || TraceFacts.isMadeOf(entry.group(1).replace("\"", ""), known)
              || (entry.group(1).equals(EMPTY_COMMAND) && known.contains(""))
              || !entry.group(1).matches("\\w+"),
          "value: %s has never seen the entry '%s'",
          run.laneName(node),
          words.text());
    } else {
      int node = nodeAt(at.y());
      boolean inBar = run.isClient(node) && Math.abs(view.y(node) - at.y()) < words.font().size();
      checkValues(words.text(), inBar ? facts.knownTo(node, last) : facts.knownToAny(last));
    }
  }

  private void checkValues(String text, List<String> known) {
    // A key may contain a quotation mark.
    String withoutKeys =
        QUOTED_KEY.matcher(text).replaceAll(key -> facts.isKey(key.group(1)) ? "" : "$0");
    for (MatchResult value :
        QUOTED.matcher(facts.isKey(text) ? "" : withoutKeys).results().toList()) {
      String unescaped = value.group(1).replace("\\n", "\n").replace("\\t", "\t").replace("\\", "");
      boolean reply =
          value.group(1).equals(MessageLabel.of(new PutReply(KvResult.RETRY), run).name());
      require(
          reply
              || TraceFacts.isMadeOf(value.group(1), known)
              || TraceFacts.isMadeOf(unescaped, known),
          "value: '%s' names a value that isn't there at that time",
          text);
    }
    for (MatchResult key : KEY.matcher(text).results().toList()) {
      require(
          facts.isKey(Objects.requireNonNullElse(key.group(1), key.group(2))),
          "key: '%s' names a key that no client uses",
          text);
    }
  }

  // ---- leaders ----

  private void checkLeaderLabel(Labels.Written label, int node, int term) {
    String server = run.laneName(node);
    require(leadsFrom(node, term) <= last, "leader: '%s' is not true of %s", label.text(), server);
    boolean numbered =
        marks(Mark.Disc.class)
            .anyMatch(disc ->
                disc.radius() == DiagramSizes.DISC_RADIUS
                    && disc.centre().distance(label.meant()) < SAME);
    for (int lane : view.lanes()) {
      Box ribbon =
          new Box(
              layout.left(), view.y(lane) - view.ribbon() / 2, view.area().width(), view.ribbon());
      boolean lies = ribbon.overlaps(label.box());
      require(
          lane == node
              ? lies || numbered || label.text().contains(server)
              : !lies || run.isClient(lane),
          "leader: '%s' doesn't read as a label of %s",
          label.text(),
          server);
    }
  }

  /** A leader's ribbon is framed in the colour of its term. */
  private void checkLeaderFrame(Mark.Path frame) {
    List<Point> corners = frame.points();
    if (corners.size() != 5
        || frame.width() != 2
        || view.ribbon() == 0
        || corners.getFirst().x() < layout.left()) {
      return;
    }
    int node = nodeAt((corners.getFirst().y() + corners.get(2).y()) / 2);
    double left = corners.getFirst().x();
    double right = corners.get(2).x();
    int begins =
        indexes()
            .filter(i -> view.x(i) <= Math.max(left, layout.left()) + view.columnWidth())
            .max()
            .orElse(0);
    boolean leads =
        IntStream.rangeClosed(0, Math.min(run.size() - 1, begins + 1))
            .flatMap(i -> termsLed(node, i).stream().mapToInt(term -> term))
            .anyMatch(term -> new RunPalette(run, theme).termInk(term) == frame.ink());
    require(
        leads,
        "leader: %s is framed from %s on, and doesn't lead then",
        run.laneName(node),
        name(begins));
    indexes()
        .filter(i -> run.event(i) instanceof TraceEvent.Kill kill && kill.peer() == node)
        // All events before the diagram share one place.
        .filter(i -> view.x(i) > view.x(0))
        .forEach(i ->
            require(
                view.x(i) < left + SAME || view.x(i) > right - SAME || i > lastDrawn(),
                "leader: %s still leads after its crash",
                run.laneName(node)));
  }

  private int leadsFrom(int node, int term) {
    return IntStream.range(0, run.size())
        .filter(i -> termsLed(node, i).contains(term))
        .findFirst()
        .orElse(run.size());
  }

  private List<Integer> termsLed(int node, int index) {

    return run.event(index).peer() == node
        ? facts.termsLedBy(run.laneName(node), index, leaders)
        : List.of();
  }

  // ---- partitions and heals ----

  /** A wall or fence begins at a partition, and is closed only where that ends. */
  private void checkPartitions() {
    int wall = theme.faint(theme.text(), 0.12);
    List<Mark.Line> lines =
        marks(Mark.Line.class).filter(line -> line.from().y() <= view.area().bottom()).toList();
    List<Mark.Line> walls =
        lines.stream()
            .filter(line -> line.from().y() == line.to().y() && line.to().x() > line.from().x())
            .filter(line ->
                line.dash() > 0
                    ? line.ink() == theme.text()
                    : line.ink() == wall && line.width() == 4)
            .toList();
    double near = view.columnWidth() / 2 + 16;
    for (Mark.Line side : walls) {
      double left = side.from().x();
      double right = side.to().x();
      require(
          indexes()
              .anyMatch(
                  i -> run.event(i) instanceof TraceEvent.Partition && view.x(i) <= right + near),
          "heal: a wall stands where the network is whole");
      boolean oneWay = run.cuts().stream().anyMatch(cut -> cut.isOneWay());
      require(
          oneWay
              || walls.stream()
                  .map(other -> other.from().x())
                  .noneMatch(next -> next > left + SAME && next < right - SAME - FENCE),
          "heal: a wall outlasts the start of the next near %s",
          name(indexAt(right)));
      for (Route route : layout.routes()) {
        Arrow arrow = route.arrow();
        Box inner =
            new Box(
                left + FENCE + SAME,
                side.from().y() - SAME,
                right - left - 2 * (FENCE + SAME),
                2 * SAME);
        boolean passes =
            inner.width() > 0
                && route.points().size() == 2
                && inner.isCutBy(route.start(), route.end());
        // A message may pass a fence on its way to another lane.
        require(
            !passes
                || oneWay
                || side.dash() > 0
                || !arrow.isHeard()
                || arrow.isOfClient(run)
                || !isParted(arrow, indexAt(left + near)),
            "partition: %s passes a wall",
            name(arrow.start()));
      }
      boolean closed =
          lines.stream()
              .anyMatch(end ->
                  end.from().x() == end.to().x()
                      && end.ink() == theme.text()
                      && Box.around(side.to(), 2, 2).isCutBy(end.from(), end.to()));
      boolean ends = indexes().anyMatch(i -> facts.endsCuts(i) && isAt(i, right, near));
      require(!closed || ends, "heal: a partition seems to end near %s", name(indexAt(right)));
      indexes()
          .filter(i ->
              run.event(i) instanceof TraceEvent.Heal
                  && !isUndoneBeforeTheDiagram(i)
                  && view.x(i) > left + near
                  && view.x(i) < right - near)
          .forEach(
              i -> require(isAt(i, right, near), "heal: a wall outlasts the heal at %s", name(i)));
    }
  }

  /** All events before the first drawn one share a place, so only the last change counts there. */
  private boolean isUndoneBeforeTheDiagram(int heal) {
    return indexes()
        .anyMatch(i ->
            i > heal && run.event(i) instanceof TraceEvent.Partition && view.x(i) == view.x(0));
  }

  /** An event may stand at a later step of its time, or during a pause at the pause's sign. */
  private boolean isAt(int index, double x, double near) {
    return IntStream.range(index, run.size())
            .takeWhile(i -> run.time(i) == run.time(index))
            .anyMatch(i -> Math.abs(view.x(i) - x) <= near)
        || view.axis().pauses().stream()
            .anyMatch(
                p -> p.before() < index && index < p.after() && Math.abs(view.x(p) - x) <= near);
  }

  private boolean isParted(Arrow arrow, int index) {
    return Cut.after(index, run).stream().anyMatch(cut -> cut.parts(arrow.from(), arrow.to()));
  }

  // ---- cards ----

  /** Checks that the diagram shows the steps of a proof, and the calls that their words name. */
  Set<String> ofCards(List<ProofPoint> cards) {
    for (ProofPoint card : cards) {
      if (card instanceof ProofPoint.Numbered step) {
        String number = String.valueOf(step.number());
        boolean drawn =
            marks(Mark.Words.class)
                .anyMatch(words ->
                    words.text().equals(number)
                        && words.font().bold()
                        && isInStep(words, card.index()));
        require(drawn, "card: step %s, '%s', is not drawn", number, card.caption());
      }
      for (MatchResult call : OPERATION.matcher(card.caption()).results().toList()) {
        int[] named = indexes().filter(i -> isCall(i, call.group(1), call.group(2))).toArray();
        require(
            named.length == 0 || IntStream.of(named).anyMatch(this::isCallDrawn),
            "card: %s is named and not drawn",
            call.group());
      }
    }
    return problems;
  }

  private boolean isInStep(Mark.Words number, int index) {
    Point centre = number.left().plus(number.font().size() * 0.3, -number.font().size() * 0.36);
    // The number of a request or its reply stands at their box, however long the reply has waited.
    boolean isAtBox =
        layout.boxes().entrySet().stream()
            .filter(box ->
                IntStream.of(box.getKey().place(), box.getKey().index())
                    .anyMatch(end -> run.column(end) == run.column(index)))
            .map(box ->
                box.getValue().grown(Votes.of(run).hasChosen(box.getKey(), run.size()) ? FRAME : 0))
            .anyMatch(box -> box.overlaps(Box.around(centre, 1, VoteBox.HEIGHT)));
    return isAtBox
        || IntStream.rangeClosed(0, index)
            .filter(i ->
                run.lane(i) >= 0
                    && (run.column(i) == run.column(index) || i == Origins.trigger(run, index)))
            .anyMatch(i ->
                !view.isFolded(run.lane(i))
                    && view.at(i, run.lane(i)).distance(centre)
                        < (run.isPaxosAlone() ? VoteBox.HEIGHT + 2 : DiagramSizes.DISC_RADIUS));
  }

  private boolean isCall(int index, String op, String arguments) {
    if (!(run.event(index) instanceof TraceEvent.Call call)) {
      return false;
    }
    record Named(String op, int seq) {}
    Named named =
        switch (call) {
          case TraceEvent.Start start -> new Named("start", start.seq());
          case TraceEvent.Done done -> new Named("done", done.seq());
          case TraceEvent.Invoke invoke -> new Named(invoke.op(), invoke.seq());
        };
    if (!named.op().equals(op)) {
      return false;
    }
    List<String> own = new ArrayList<>(facts.texts(index));
    own.add(String.valueOf(named.seq()));
    return Stream.of(arguments.replace("\"", "").split(", "))
        .allMatch(argument ->
            argument.contains("…") ? TraceFacts.isMadeOf(argument, own) : own.contains(argument));
  }

  /** A client that acts at the present event has the bar of its operation, however old. */
  private void checkOpenOperation() {
    int lane = run.lane(present);
    if (run.isClient(lane) && !view.isFolded(lane) && !view.dense() && view.shows(present)) {
      checkBar(lane, present);
    }
  }

  private void checkBar(int client, int index) {
    IntStream.rangeClosed(0, index)
        .filter(i -> run.lane(i) == client && Operations.isCallOrResult(run.event(i)))
        .max()
        .stream()
        .filter(i -> run.event(i) instanceof TraceEvent.Call)
        .forEach(i -> require(isCallDrawn(i), "bar: the call at %s has none", name(i)));
  }

  /** A call is a box on its lane: a client's bar, or the sign of start or done. */
  private boolean isCallDrawn(int index) {
    int lane = run.event(index).peer();
    Box at = Box.around(new Point(view.clamp(view.x(index)), view.y(lane)), 2, 2);
    return !view.isFolded(lane)
        && (run.isClient(lane) || view.shows(index))
        && marks(Mark.Box.class)
            .anyMatch(box ->
                box.height() <= DiagramSizes.DISC_RADIUS * view.scale()
                    && box.arc() > 0
                    && new Box(box.x(), box.y(), box.width(), box.height()).overlaps(at));
  }

  // ---- places ----

  private <M extends Mark> Stream<M> marks(Class<M> kind) {
    return layout.drawing().marks(kind).stream();
  }

  private IntStream indexes() {
    return IntStream.rangeClosed(0, last);
  }

  private int lastDrawn() {
    return layout.routes().stream()
        .mapToInt(route -> route.arrow().end())
        .reduce(present, Math::max);
  }

  private boolean isAmongLanes(Point at) {
    return at.y() <= view.area().bottom() && at.x() >= layout.left() && at.x() <= layout.right();
  }

  private boolean isOfLabel(Mark.Words words) {
    return layout.labels().stream()
        .anyMatch(label -> label.box().overlaps(Box.around(words.left(), 1, 1)));
  }

  /** The last event that stands at or before a place. */
  private int indexAt(double x) {
    return Math.max(0, view.firstAt(x + SAME) - 1);
  }

  /** The node of the nearest lane; -1 if it is the row of a group. */
  private int nodeAt(double y) {
    int lane =
        view.lanes().stream()
            .min(Comparator.comparingDouble(candidate -> Math.abs(view.y(candidate) - y)))
            .orElse(-1);
    return lane >= 0 && layout.y(lane).isPresent() ? lane : -1;
  }

  private String name(int index) {
    return "event " + index;
  }
}
