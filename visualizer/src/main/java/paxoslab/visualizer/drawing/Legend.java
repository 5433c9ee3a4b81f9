package paxoslab.visualizer.drawing;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.layout.GroupRows;
import paxoslab.visualizer.drawing.layout.VoteBox;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.ballots.Vote;
import paxoslab.visualizer.playback.ballots.Votes;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.ReconstructedDisks;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ServerTable;

/** Says what colours, lines and symbols mean; shrinks to its place. */
final class Legend extends DiagramPainter {
  private static final double INSET = 24;
  private static final double GAP = 18;
  private static final double TEXT = 14;
  private static final double SWATCH = 24;
  private static final double SAMPLE = 30;

  /** The first messages of a long run show all kinds that it has. */
  private static final int FIRST = 5_000;

  private static final int NAMES = 4;

  private final List<Entry> entries = new ArrayList<>();
  private final boolean inMargin = !plan.isWhatIf();
  private double unit;

  /** Below 1 where even two rows have no room for the usual letters. */
  private double textScale = 1;

  /**
   * Chooses the entries for what is drawn.
   *
   * @param alone true if the lanes are in another drawing: then it explains all that they may show
   */
  Legend(Plan plan, boolean alone) {
    super(plan);
    GroupRows rows = view.rows();
    if (rows != null) {
      int faint = theme.faint(theme.muted(), 0.3);
      line("another " + rows.shardHistory().declaration().word(), faint, 0);
      note("value with ?: a guess");
      crashesInGroups(rows);
      omitted();
      return;
    }
    boolean exact = !alone && inMargin && !view.dense();
    List<Arrow> drawn = exact ? plan.routes().stream().map(Route::arrow).toList() : candidates();
    List<Phase> seen = drawn.stream().filter(a -> !a.rejected()).map(protocol::phase).toList();
    // Where Paxos is folded, its decisions have signs.
    boolean signs =
        !protocol.relevance().decisions().isEmpty()
            && (!exact || inSight().anyMatch(EventMarks::chosen));
    boolean decided = signs || seen.contains(Phase.DECIDE);
    if (seen.contains(Phase.OTHER) && Roles.of(timeline).epochName().isEmpty()) {
      boolean others =
          protocol.hasPhases() || decided || seen.stream().anyMatch(p -> p != Phase.OTHER);
      boolean ofClients =
          drawn.stream().allMatch(a -> a.phase() != Phase.OTHER || a.isOfClient(timeline));
      line(others && ofClients ? "client message" : "message", theme.phase(Phase.OTHER), 0);
    }
    if (protocol.drawsVoteBoxes() && !(view.dense() && !alone)) {
      boxes(alone);
    } else {
      if (seen.contains(Phase.PREPARE)) {
        line("phase 1, prepare", theme.phase(Phase.PREPARE), 0);
      }
      if (seen.contains(Phase.ACCEPT)) {
        line(timeline.hasBallots() ? "phase 2, accept" : "accept", theme.phase(Phase.ACCEPT), 0);
      }
      if (decided) {
        line(plan.isWhatIf() ? "decision" : "decided", theme.decided(), 0);
      }
    }
    if (seen.contains(Phase.FORGET) && !protocol.drawsVoteBoxes()) {
      line("done", theme.phase(Phase.FORGET), 0);
    }
    // Bars have neither the colour of a rejection nor crosses.
    List<Arrow> lines = view.dense() && !alone ? List.of() : drawn;
    if (lines.stream()
        .anyMatch(
            arrow ->
                arrow.rejected() && !(protocol.drawsVoteBoxes() && arrow.phase().isVoting()))) {
      line("rejected", theme.reject(), 0);
    }
    if (plan.isManual()) {
      // There each message has its word, and so has its loss.

      line("in flight", theme.second(), 4);
      line("reply not needed", theme.muted(), 0);
      return;
    }
    // A loss that somebody has chosen has its word.
    dropped(
        lines.stream()
            .filter(a -> !plan.isChosen(a) && !plan.isHidden(a.end()))
            .filter(
                a -> alone || !protocol.drawsVoteBoxes() || !new BallotArrows(plan).isInFlight(a))
            .toList());
    if (view.axis().pauses().stream().anyMatch(p -> !exact || PauseMarks.isDrawn(p, plan))) {
      sign("time passes", at -> PauseMarks.drawBreak(sketch, at));
    }
    if (plan.isWhatIf()) {
      IntStream rings = IntStream.range(0, plan.present()).filter(plan::isKept);
      if (rings.anyMatch(ServerTable.of(timeline)::beginsElection)) {
        sign("timeout", at -> sketch.add(new Mark.Ring(at, 6 * unit, 2 * unit, theme.text())));
      }
    } else if ((alone && content.events() == null) || hasDashes()) {
      line("not yet arrived", theme.second(), 4);
    }
    IntFunction<String> name =
        i -> timeline.laneName(i) + (timeline.killedAt(i) < plan.present() ? " (crashed)" : "");
    var lanes =
        view.folded().stream()
            .filter(i -> !timeline.isClient(i) || (inMargin && !protocol.drawsVoteBoxes()));
    List<String> absent = lanes.mapToObj(name).toList();
    if (view.hasGroupLanes()) {
      note("not shown: messages within a group");
      List<String> crashed = GroupCrashMarks.crashedServers(plan);
      if (!crashed.isEmpty()) {
        note("crashed: " + listed(crashed));
      }
    } else if (absent.size() > (plan.isSlide() ? 2 : 0)
        || !view.lanes().containsAll(timeline.peerLanes())) {
      note("not shown: " + listed(absent));
    }
    omitted();
    boolean table = inMargin && view.area().x() > LaneHeaders.namesOnlyWidth(sketch, timeline);
    if ((alone || !inMargin) && protocol.hasLogBesideLanes() && !protocol.drawsVoteBoxes()) {
      note("filled: " + protocol.logTerms().orElseThrow().finalLabel());
    }
    if (inMargin) {
      if (protocol.drawsVoteBoxes() && plan.manyInstances()) {
        note("# marks the instance");
      } else if (protocol.drawsVoteBoxes()
          && !table
          && !plan.isReplay()
          && Acceptors.of(timeline).manyInstances()) {
        plan.inSight()
            .map(Acceptors.of(timeline)::instance)
            .filter(instance -> instance >= 0)
            .findFirst()
            .ifPresent(instance -> note("in instance " + instance));
      }
      // A report writes a request's opId in the same way, but after the request.
      if (timeline.hasClients() && !protocol.drawsVoteBoxes() && namesInstances(drawn)) {
        note("# marks the instance");
      }
      plan.notes().forEach(this::note);
    }
  }

  /**
   * The entries that every diagram of Paxos peers has come first, so that they keep their places.
   */
  private void boxes(boolean alone) {
    boolean hasDone =
        plan.inSight()
            .anyMatch(
                index ->
                    timeline.event(index) instanceof TraceEvent.Call call
                        && call.op().equals("done"));
    sign(
        hasDone ? "start or done" : "start",
        at -> sketch.box(Box.around(at, 11 * unit, 11 * unit), 0, theme.text()));
    if (timeline.hasBallots()) {
      sign("promise", at -> sample(at, Phase.PREPARE, /* granted= */ true, /* inferred= */ false));
    }
    sign("accepted", at -> sample(at, Phase.ACCEPT, /* granted= */ true, /* inferred= */ false));
    entries.add(
        new Entry(
            "rejected",
            2 * SWATCH - 2,
            at -> {
              sample(
                  at.plus(8 * unit, 0), Phase.PREPARE, /* granted= */ false, /* inferred= */ false);
              sample(
                  at.plus(30 * unit, 0), Phase.ACCEPT, /* granted= */ false, /* inferred= */ false);
            }));
    Votes votes = Votes.of(timeline);
    boolean isAcceptedAgain =
        plan.boxes().keySet().stream()
            .anyMatch(
                vote ->
                    vote.isAcceptance()
                        && !votes.hasChosen(vote, timeline.size())
                        && votes.choices(vote.instance()).lowerKey(vote.index()) != null);
    sign(
        isAcceptedAgain ? "first chosen" : "chosen",
        at -> {
          sketch.box(Box.around(at, 23 * unit, 21 * unit), 2, theme.decided());
          sample(at, Phase.ACCEPT, /* granted= */ true, /* inferred= */ false);
        });
    sign("learns", at -> sketch.diamond(at, 8 * unit, theme.decided()));
    VoteMarks marks = new VoteMarks(plan);
    List<Vote> drawn =
        marks.inSight().stream().filter(vote -> alone || marks.isVisible(vote)).toList();
    if (drawn.stream().anyMatch(Vote::inferred)) {
      sign("inferred", at -> sample(at, Phase.PREPARE, /* granted= */ true, /* inferred= */ true));
    }
    if (drawn.stream().anyMatch(Vote::isCopy)) {
      sign("copy", at -> VoteBox.drawCopy(sketch, at, unit));
    }
    if (drawn.stream().anyMatch(marks::hasTail)) {
      int ink = theme.faint(theme.phase(Phase.PREPARE), VoteMarks.TAIL_OPACITY);
      sign(
          ReconstructedDisks.of(timeline).areUsed() ? "disk sync" : "wait",
          at -> sketch.box(Box.around(at, 18 * unit, VoteMarks.TAIL_WIDTH * unit), 0, ink));
    }
  }

  private void sample(Point at, Phase phase, boolean granted, boolean inferred) {
    new VoteBox(
            phase,
            granted,
            inferred ? Vote.Kind.INFERRED : Vote.Kind.REPLIED,
            "",
            "",
            /* offset= */ 0)
        .draw(sketch, Box.around(at, 17 * unit, 15 * unit), /* filled= */ false, /* opacity= */ 1);
  }

  /** A step has the legend of its verdict, so that the entries keep their places. */
  private boolean hasDashes() {
    return curtain.isOpen() || protocol.drawsVoteBoxes()
        ? sketch.hasDashes()
        : plan.routes().stream()
            .map(Route::arrow)
            .anyMatch(arrow -> arrow.end() < 0 || arrow.end() > plan.present());
  }

  private Stream<TraceEvent> inSight() {
    return plan.inSight()
        .filter(i -> !plan.isHidden(i))
        .filter(i -> view.lanes().contains(timeline.lane(i)))
        .mapToObj(timeline::event);
  }

  private boolean namesInstances(List<Arrow> drawn) {
    Predicate<TraceEvent> starts =
        e -> e instanceof TraceEvent.Call c && !c.isStores() && c.op().equals("start");
    return drawn.stream().anyMatch(arrow -> !plan.instance(arrow).isEmpty())
        || inSight().anyMatch(starts.or(EventMarks::chosen));
  }

  /** The messages that the lanes may show, in sight or not. */
  private List<Arrow> candidates() {
    BitSet shown = plan.shown();
    Stream<Arrow> all =
        content.events() == null || shown == null
            ? timeline.arrows().stream()
            : shown.stream().boxed().flatMap(timeline.arrows()::leaving);
    Stream<Arrow> kept = all.limit(FIRST).filter(plan::isDrawn);
    return kept.filter(a -> !plan.isHidden(a.end() < 0 ? timeline.size() : a.end())).toList();
  }

  /** The first names of a long list, and how many follow. */
  private static String listed(List<String> names) {
    return names.size() <= NAMES + 2
        ? String.join(", ", names)
        : String.join(", ", names.subList(0, NAMES)) + " and " + (names.size() - NAMES) + " more";
  }

  private void crashesInGroups(GroupRows rows) {
    GroupCrashMarks crashes = new GroupCrashMarks(plan, rows);
    if (crashes.drawsAny()) {
      sign("crash", at -> sketch.bolt(at, 8 * unit, theme.text()));
      line("a server is down", theme.second(), 0);
    }
    if (!crashes.omittedServers().isEmpty()) {
      note("crashes not shown: " + listed(crashes.omittedServers()));
    }
  }

  private void omitted() {
    // A replay draws each operation on some page.
    if (inMargin && !plan.isReplay() && new OperationMarks(plan).omitsAny()) {
      note("some operations omitted");
    }
  }

  private void note(String text) {
    entries.add(new Entry(text, 0, at -> {}));
  }

  /** Only the network loses messages: others find their receiver down, or their caller gone. */
  private void dropped(List<Arrow> drawn) {
    Predicate<Arrow> late = arrow -> Route.isTooLate(arrow, timeline);
    boolean lost = drawn.stream().anyMatch(Arrow::isLost);
    boolean down =
        drawn.stream().anyMatch(late.negate().and(a -> a.outcome() == Arrow.Outcome.UNHEARD));
    if (lost || down) {
      String text = !down ? "lost" : lost ? "lost, or receiver down" : "receiver down";
      sign(text, at -> sketch.add(new Mark.Cross(at, 5 * unit, 2 * unit, theme.second())));
    }
    if (!view.dense() && drawn.stream().anyMatch(late)) {
      sign("too late", at -> PauseMarks.drawClock(sketch, at, 7 * unit, theme.second()));
    }
  }

  /** Adds an entry whose symbol is drawn around a point. */
  private void sign(String text, Consumer<Point> symbol) {
    entries.add(new Entry(text, SWATCH, at -> symbol.accept(at.plus(8 * unit, 0))));
  }

  private record Entry(String text, double symbolWidth, Consumer<Point> symbol) {}

  void draw(Box place) {
    double room = place.width() - 2 * sketch.px(INSET);
    if (shrinkToFit(entries.size(), room)) {
      row(entries, place.x(), place.y() + place.height() / 2);
      return;
    }
    // Too narrow for one row of texts that can be read.
    int half = 0;
    while (half < entries.size() && widthOfRows(half + 1) < widthOfRows(half)) {
      half++;
    }
    if (!shrinkToFit(half, room)) {
      textScale = room / widthOfRows(half);
      unit *= textScale;
    }
    row(entries.subList(0, half), place.x(), place.y() + place.height() * 0.27);
    row(entries.subList(half, entries.size()), place.x(), place.y() + place.height() * 0.73);
  }

  /** Shrinks the entries towards a width, and returns true if both rows then fit. */
  private boolean shrinkToFit(int firstRowSize, double room) {
    unit = sketch.px(1);
    unit *= Math.min(1, room / widthOfRows(firstRowSize));
    return widthOfRows(firstRowSize) <= room * 1.001;
  }

  private double widthOfRows(int firstRowSize) {
    return Math.max(
        width(entries.subList(0, firstRowSize)),
        width(entries.subList(firstRowSize, entries.size())));
  }

  private void row(List<Entry> some, double left, double y) {
    int ink = inMargin ? theme.muted() : theme.second();
    double x = left + INSET * unit;
    for (Entry entry : some) {
      entry.symbol().accept(new Point(x, y));
      x += entry.symbolWidth() * unit;
      sketch.words(x, y + font().size() * 0.36, entry.text(), font(), ink);
      x += sketch.width(entry.text(), font()) + GAP * unit;
    }
  }

  private Font font() {
    return new Font(TEXT * Math.max(textScale * Math.min(1, sketch.px(1)), unit), false);
  }

  private double width(List<Entry> row) {
    return row.stream()
        .mapToDouble(e -> sketch.width(e.text(), font()) + (e.symbolWidth() + GAP) * unit)
        .sum();
  }

  private void line(String text, int ink, double dash) {
    Consumer<Point> symbol =
        at -> sketch.add(new Mark.Line(at, at.plus(20 * unit, 0), 2.5 * unit, dash * unit, ink));
    entries.add(new Entry(text, SAMPLE, symbol));
  }
}
