package paxoslab.visualizer.drawing;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import paxoslab.rules.HostRules;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.LabelSide;
import paxoslab.visualizer.drawing.canvas.Labels;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Sketch;
import paxoslab.visualizer.drawing.layout.BallotAxis;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.layout.DiagramSizes;
import paxoslab.visualizer.drawing.layout.Ruler;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Cut;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;
import paxoslab.visualizer.playback.ballots.LearnedDecision;
import paxoslab.visualizer.playback.ballots.Proposers;
import paxoslab.visualizer.playback.ballots.Vote;
import paxoslab.visualizer.playback.ballots.Votes;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.ForgettingTracker;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.ReconstructedDisks;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.visualizer.playback.state.ValueLabel;
import paxoslab.wire.Brief;

/** The events on a lane: calls, decisions, timeouts, deaths; the ruler; the playhead. */
final class EventMarks extends DiagramPainter {
  /** The radius of the larger signs. */
  private static final double SIGN = 9;

  /** The radius of the part of a diamond that labels keep clear of. */
  private static final double DIAMOND_CORE = 7;

  /** The radius of the ring around the current event. */
  private static final double RING = 11;

  // The halo behind the symbols of the current step.
  private static final double HALO_RADIUS = 8;
  private static final double HALO_WIDTH = 10;
  private static final double HALO_OPACITY = 0.3;

  /** Half the height of the bolt where a node crashes. */
  private static final double BOLT = 14;

  private final Set<Integer> evidence;
  private final int playhead;

  EventMarks(Plan plan) {
    super(plan);
    this.evidence = plan.evidence();
    this.playhead = plan.playhead();
  }

  /**
   * Among boxes, the arrows show the current step, and a violation has its red number. Only the
   * view of all events needs more.
   */
  private boolean hasPlayhead() {
    if (plan.isProof() && timeline.eventOf(plan.focus().orElseThrow()) == plan.present()) {
      return false;
    }
    return protocol.drawsVoteBoxes() ? content instanceof Content.Run : plan.hasPresent();
  }

  void drawPlayhead() {
    if (!hasPlayhead() || playhead < 0) {
      return;
    }
    double width = Math.max(3, Math.min(view.columnWidth() * 0.8, sketch.px(40)));
    Box area = view.area();
    Box now = new Box(view.x(plan.present()) - width / 2, area.y(), width, area.height());
    sketch.box(now, 4, theme.now());
    if (content.events() == null) {
      labels.edge(now);
    }
  }

  void drawPoints() {
    for (int i : plan.inSight().toArray()) {
      int lane = timeline.lane(i);
      boolean later = plan.isHidden(i);
      // A lecture's labels keep their places from slide to slide.
      boolean placed = !later || content instanceof Content.Lecture;
      if (lane >= 0 && placed && !view.isFolded(lane)) {
        // What a group does is seen at its parts.
        if (!later && (!view.hasGroupBoxes() || timeline.isClient(lane))) {
          curtain.drawFrom(i, () -> drawPoint(i, timeline.event(i), view.at(i, lane)));
        }
        TraceEvent event = timeline.event(i);
        double bolt = event instanceof TraceEvent.Kill ? 2 * BOLT : 0;
        double sign =
            sketch.px(Math.max(bolt, hasDiamond(i) ? 2 * DIAMOND_CORE : beginsStep(i) ? SIGN : 0));
        boolean isSymbol =
            sign > sketch.px(SIGN)
                || event instanceof TraceEvent.Call
                || event instanceof TraceEvent.Restart;
        labels.reserve(Box.around(view.at(i, lane), sign, sign), isSymbol && isPageOfBallots());
        if (isSymbol && plan.isReplay() && !timeline.isClient(lane)) {
          // Just beside a symbol, a message's label would seem to name it.
          labels.edge(Box.around(view.at(i, lane), sign, sign).grown(sketch.px(SIGN)));
        }
      }
    }
  }

  private boolean isPageOfBallots() {
    return plan.isReplay() && protocol.drawsVoteBoxes();
  }

  private void drawPoint(int i, TraceEvent e, Point at) {
    Vote vote = Votes.of(timeline).shownBy(i);
    if (vote != null && !vote.inferred() && plan.boxes().containsKey(vote)) {
      return;
    }
    if (isOfStep(i) && canBeHighlighted(i, e)) {
      // A thin, bright ring would look like a timeout.
      int halo = theme.faint(theme.text(), HALO_OPACITY);
      sketch.add(new Mark.Ring(at, sketch.px(HALO_RADIUS), sketch.px(HALO_WIDTH), halo));
    }
    boolean past = i <= plan.present() && plan.isLit(i);
    int text = past ? theme.text() : theme.faint(theme.text(), 0.3);
    boolean completes = e instanceof TraceEvent.Return;
    boolean barred = Operations.isCallOrResult(e) && plan.hasBars(); // Its bar begins or ends here.
    if (!barred && (e instanceof TraceEvent.Call || completes)) {
      boolean isIdle = plan.isReplay() && isIdleStart(i);
      drawSquare(sketch, at, text, completes || isIdle);
      if (e instanceof TraceEvent.PeerCall && !plan.hasDisc(i)) {
        legend.sign(
            isIdle ? "repeated or late start" : e instanceof TraceEvent.Done ? "done()" : "start",
            (page, centre) -> drawSquare(page, centre, theme.text(), isIdle));
      }
    } else if (hasDiamond(i)) {
      int ink = past ? plan.chosenInk(Acceptors.of(timeline).instance(i)) : theme.decided();
      sketch.diamond(afterBox(i, at), sketch.px(10), past ? ink : theme.faint(ink, 0.3));
      // A proof's number covers the diamond.
      if (!plan.isProof() || !plan.hasDisc(i)) {
        explainDiamond(legend);
      }
    } else if (e instanceof TraceEvent.Kill && (plan.isSlide() || !plan.hasDisc(i))) {
      sketch.bolt(at, sketch.px(BOLT), text);
      // In a proof, a crash and a restart have their words beside them.
      if (!plan.isProof()) {
        explainCrash(legend);
      }
    } else if (e instanceof TraceEvent.Restart) {
      sketch.head(at.plus(sketch.px(8), 0), 0, sketch.px(16), Arrow.Kind.REQUEST, text);
      if (!plan.isProof()) {
        legend.sign(
            "restart",
            (page, centre) ->
                page.head(
                    centre.plus(page.px(7), 0), 0, page.px(14), Arrow.Kind.REQUEST, theme.text()));
      }
    } else if (e instanceof TraceEvent.Timeout
        || e instanceof TraceEvent.Deaf
        || (plan.isWhatIf() && ServerTable.of(timeline).beginsElection(i))) {
      sketch.add(new Mark.Ring(at, sketch.px(6), sketch.px(2), text));
      if (!(e instanceof TraceEvent.Deaf) && !plan.hasDisc(i)) {
        legend.sign(
            "timeout",
            (page, centre) ->
                page.add(new Mark.Ring(centre, page.px(6), page.px(2), theme.text())));
      }
    } else if (hasDot(i, e)) {
      sketch.add(new Mark.Disc(at, sketch.px(4), past ? theme.muted() : theme.lane()));
    }
    // A lecture's stop at a call or a timeout may have no arrow to mark it.
    boolean isSymbolAtStop =
        content instanceof Content.Lecture
            && plan.isWith(playhead, i)
            && beginsStep(i)
            && timeline.arrows().at(i).isEmpty();
    boolean atPlayhead = (hasPlayhead() ? i == playhead : isSymbolAtStop) && curtain.isOpen();
    if (atPlayhead && !isOfStep(i) && canBeHighlighted(i, e)) {
      sketch.add(new Mark.Ring(at, sketch.px(RING), sketch.px(2.5), theme.text()));
    }
  }

  private boolean isOfStep(int index) {
    return plan.isCurrent(index) || curtain.isCurrent(index);
  }

  private boolean canBeHighlighted(int i, TraceEvent e) {
    // A ring would merge with a loss's cross, a crash's bolt or the text of a client's bar.
    boolean covered = plan.hasBars() && timeline.isClient(timeline.lane(i));
    // In a store's proof, it would cut through the number beside a diamond.
    boolean endsPhase =
        protocol.drawsVoteBoxes()
            ? e instanceof TraceEvent.Send || LearnedDecision.at(timeline, i).isPresent()
            : hasOnlyInstance(i) && !plan.isReplay();
    return !covered
        && !endsPhase
        && !(e instanceof TraceEvent.Drop || e instanceof TraceEvent.Kill);
  }

  private static void drawSquare(Sketch page, Point at, int ink, boolean isEmpty) {
    Box square = Box.around(at, page.px(12), page.px(12));
    page.box(square, 2, ink);
    if (isEmpty) {
      page.box(square.grown(-page.px(2)), 1, page.theme().ground());
    }
  }

  /**
   * A replay has the diamond where a peer learns the value, and other diagrams where it reports it.
   */
  private boolean hasDiamond(int index) {
    return chosen(timeline.event(index))
        || (Acceptors.of(timeline).learns(index)
            && (plan.isReplay() || (protocol.drawsVoteBoxes() && timeline.hasClients())));
  }

  static void explainDiamond(Legend legend) {
    legend.sign("learned", (page, at) -> page.diamond(at, page.px(8), page.theme().decided()));
  }

  static void explainCrash(Legend legend) {
    legend.sign("crash", (page, at) -> page.bolt(at, page.px(8), page.theme().text()));
  }

  /** A peer may learn from the request for which it votes, and the box keeps its place. */
  private Point afterBox(int index, Point at) {
    Box box = plan.boxes().get(Votes.of(timeline).shownBy(timeline.firstOfStep(index)));
    return box == null || box.right() < at.x()
        ? at
        : new Point(box.right() + sketch.px(14), at.y());
  }

  private boolean hasDot(int index, TraceEvent event) {
    if (event instanceof TraceEvent.Disk || plan.isOfResults()) {
      return !plan.inShort(index).isEmpty();
    } else if (protocol.drawsVoteBoxes()) {
      return ForgettingTracker.isMinAboveZero(event);
    } else if (event instanceof TraceEvent.Reply reply && reply.from() != reply.to()) {
      return true;
    }
    return beginsStep(index)
        && (event instanceof TraceEvent.Send
            || event instanceof TraceEvent.Deliver
            || ServerTable.of(timeline).beginsElection(index));
  }

  /** True for the first event of a step that is drawn. */
  private boolean beginsStep(int i) {
    return IntStream.range(timeline.firstOfStep(i), i).noneMatch(plan::isKept);
  }

  static boolean chosen(TraceEvent e) {
    return e instanceof TraceEvent.StatusIs r && r.isChosen();
  }

  void drawRuler() {
    if (sketch.isDown() || !plan.hasRuler()) {
      return; // Beside columns there is no room, either.
    }
    int[] events =
        plan.inSight().filter(index -> plan.isReplay() || timeline.lane(index) >= 0).toArray();
    if (events.length == 0) {
      return;
    }

    Content.Stepwise step = content instanceof Content.Replay page ? page : plan.reveal();
    int current =
        step == null ? -1 : step.current().events().previousSetBit(plan.atStep().present());
    // The current step may be drawn only by one of its later events.
    int[] revealed =
        IntStream.of(events)
            .filter(index ->
                plan.isVisible(index)
                    || (current >= 0 && timeline.column(index) == timeline.column(current)))
            .toArray();
    int[] ticks =
        IntStream.of(revealed).filter(i -> leavesMark(i) || plan.isWith(current, i)).toArray();
    Box area = view.area();
    double top = area.bottom() + (plan.hasObject() ? sketch.px(DiagramSizes.VALUE_ROW_HEIGHT) : 0);
    labels.band(new Box(area.x(), top, area.width(), sketch.px(DiagramSizes.RULER_HEIGHT)));
    new Ruler(sketch, timeline, new Box(area.x(), top, area.width(), 0), view::x)
        .draw(ticks, view.dense() ? new int[0] : revealed, current);
  }

  /** On a page, a vote's reply leaves no mark after its step. */
  private boolean leavesMark(int index) {
    Vote vote = Votes.of(timeline).shownBy(index);
    return !isPageOfBallots()
        || (vote == null
            ? !(timeline.event(index) instanceof TraceEvent.DeliverReply)
            : vote.place() == index);
  }

  /**
   * Names the events so far.
   *
   * @param all true for those that say little, too; else of these only the present one has a word
   */
  void label(boolean all) {
    if (plan.isSlide()) {
      plan.inSight().forEach(i -> label(i, plan.isCurrent(i)));
      return;
    }
    IntStream.range(view.first(), Math.min(view.end(), plan.present()))
        .forEach(i -> curtain.drawFrom(i, () -> label(i, all || evidence.contains(i))));
    if (timeline.size() > 0 && timeline.isStep(plan.present()) && view.shows(plan.present())) {
      curtain.drawFrom(plan.present(), () -> label(plan.present(), true));
    }
  }

  private void label(int i, boolean fully) {
    if (!plan.isKept(i)) {
      return;
    } else if (view.dense() && !fully) {
      return; // Thousands of words would look for a place between the bars.
    }
    TraceEvent e = timeline.event(i);
    String text = text(i, e, fully);
    int lane = timeline.lane(i);
    boolean starts = e instanceof TraceEvent.Call;
    if (text.isEmpty() || !plan.inShort(i).isEmpty() || view.isFolded(lane)) {
      return;
    }
    if (!protocol.instancePrefix(0, plan.manyInstances()).isEmpty()
        && (hasDiamond(i) || e instanceof TraceEvent.Start)) {
      legend.explainInstanceSign();
    }
    if (view.isGroupLane(lane)) {
      text = timeline.laneName(lane) + " " + text;
    }
    boolean now = i == plan.present() && !plan.isSlide();

    boolean decides = (chosen(e) || e instanceof TraceEvent.Log) && plan.isSlide();
    boolean lives = e instanceof TraceEvent.Kill || e instanceof TraceEvent.Restart;
    boolean returns = plan.isSlide() && e instanceof TraceEvent.Return r && r.value() != null;
    boolean matters = evidence.contains(i) || returns || starts || decides || lives;
    // That an election begins is seen by the term as well; who leads then says more.
    boolean begins = ServerTable.of(timeline).beginsElection(i);
    double rank = matters ? Labels.PROOF - (begins ? 2 : 0) : now ? 80 : begins ? -1 : 40;
    rank += (double) i / timeline.size();
    if (protocol.drawsVoteBoxes() && matters) {
      rank = Labels.PROOF + 1 - (double) i / timeline.size(); // No later label moves it.
    } else if (plan.isReplay()) {
      rank =
          plan.isCurrent(i)
              ? Labels.CURRENT
              : hasOnlyInstance(i) || hasDiamond(i) ? Labels.PROOF : 1;
    } else if (hasOnlyInstance(i)) {
      rank = 3 * Labels.PROOF; // Nothing else says which instance it is.
    }
    int ink = hasDiamond(i) ? plan.chosenInk(Acceptors.of(timeline).instance(i)) : theme.second();
    ink = plan.inkAt(i, ink);
    Mark.Font font = sketch.font(14, hasDiamond(i));
    if (lane < 0) {
      String fits = sketch.fit(text, font, view.area().width());
      double half = sketch.width(fits, font) / 2 + sketch.px(8);
      double x = Math.max(Math.min(view.x(i), view.area().right() - half), view.area().x() + half);
      Point above = new Point(x, view.area().y() - sketch.px(2));
      labels.near(List.of(above), fits, font, plan.inkAt(i, theme.muted()), rank);
    } else {
      boolean disc = plan.hasDisc(i) || evidence.contains(i) || plan.cited().contains(i);
      boolean large = disc || e instanceof TraceEvent.Kill || (begins && plan.isWhatIf());
      // A call's label stays in place when its step puts a ring around it.
      boolean mayHaveRing = plan.isCurrent(i) || (starts && protocol.drawsVoteBoxes());
      double sign = large ? DiagramSizes.DISC_RADIUS : mayHaveRing ? RING + 1.5 : SIGN;

      if (hasOnlyInstance(i) && view.laneHeight() < sketch.px(2 * sign + 20) && sign == SIGN) {
        sign = DIAMOND_CORE; // Any further away, the number would be nearer to the next lane.
      }
      // Between two close lanes, a bare number could belong to either.
      LabelSide side = plan.isReplay() && hasOnlyInstance(i) ? LabelSide.AFTER : labelSide(e);
      labels.at(view.at(i, lane), sketch.px(sign), side, text, font, ink, rank);
    }
    if (curtain.isCurrent(i)
        || plan.isCurrent(i)
        || hasOnlyInstance(i)
        || (starts && protocol.drawsVoteBoxes() && !(content instanceof Content.Run))) {
      labels.requireFrom(labels.size() - 1);
    }
  }

  private LabelSide labelSide(TraceEvent event) {
    if (event instanceof TraceEvent.Call && protocol.drawsVoteBoxes()) {
      return LabelSide.BEFORE;
    } else if (event instanceof TraceEvent.Call call) {
      return call instanceof TraceEvent.Invoke || !timeline.hasClients()
          ? LabelSide.LEFT
          : LabelSide.ABOVE;
    }
    if (chosen(event) && protocol.drawsVoteBoxes()) {
      return view.outerSide(event.peer());
    }
    return event instanceof TraceEvent.Restart ? LabelSide.RIGHT : LabelSide.ABOVE;
  }

  private String text(int i, TraceEvent e, boolean fully) {
    if ((Operations.isCallOrResult(e) && plan.hasBars()) || (plan.isReplay() && isIdleStart(i))) {
      return "";
    } else if (e instanceof TraceEvent.Invoke) {
      return Operations.of(timeline).at(i).map(o -> o.text(Wording.LABEL_VALUE)).orElse("");
    } else if (e instanceof TraceEvent.Return r) {
      return r.value() == null
          ? "complete"
          : (r.op().equals("get") ? "read " : "") + Wording.value(r.value(), Wording.LABEL_VALUE);
    } else if (e instanceof TraceEvent.PeerCall call && protocol.drawsVoteBoxes()) {
      return BallotAxis.callLabel(call, plan.manyInstances(), timeline);
    } else if (hasOnlyInstance(i)) {
      String clients =
          Operations.of(timeline)
              .clientsOf(e instanceof TraceEvent.Start start ? start.value() : null);
      return "#"
          + Acceptors.of(timeline).instance(i)
          + (clients.isEmpty() ? "" : " for " + clients);
    } else if (e instanceof TraceEvent.Start start) {
      return started(start, timeline);
    } else if (e instanceof TraceEvent.Done done) {
      return "done " + done.seq();
    } else if (e instanceof TraceEvent.StatusIs r && r.isChosen()) {
      // The call of start beside it has the number, too.
      String instance = protocol.instancePrefix(r.seq(), plan.manyInstances());
      boolean named = !instance.isEmpty();
      String prefix = named ? instance + "known: " : "knows ";
      if (timeline.matter().isJustLearned(i)) {
        prefix = named ? instance + "learned " : "learns ";
      }
      // The diamonds of the later peers say enough, unless they learn another value.
      boolean repeats =
          protocol.drawsVoteBoxes()
              && !named
              && !evidence.contains(i)
              && plan.inSight()
                  .mapToObj(timeline::event)
                  .filter(EventMarks::chosen)
                  .findFirst()
                  .filter(first ->
                      first.id() < r.id()
                          && Objects.equals(((TraceEvent.StatusIs) first).value(), r.value()))
                  .isPresent();
      boolean isFramed =
          !named
              && !evidence.contains(i)
              && new VoteMarks(plan)
                  .inSight().stream()
                      .anyMatch(vote ->
                          Votes.of(timeline).hasChosen(vote, i)
                              && Objects.equals(vote.value(), r.value()))
              && Votes.of(timeline).choices(r.seq()).size() == 1;
      return timeline.matter().isJustLearned(i) && (repeats || isFramed)
          ? ""
          : prefix + ValueLabel.of(r.value(), timeline);
    } else if (ServerTable.of(timeline).beginsElection(i)) {
      // A server with a bug may begin an election before its timeout is over.
      boolean due = plan.isSlide() || timeline.trace().failure().isEmpty();
      String timer = due ? "election timeout" : "timer fires";
      return plan.isWordedProof() && evidence.size() > 1 ? "" : timer;
    } else if (e instanceof TraceEvent.Kill) {
      return isPageOfBallots() ? "" : "crashed";
    } else if (e instanceof TraceEvent.Restart r) {
      int snapshot = ServerTable.of(timeline).log().snapshotLength(i, r.peer());
      if (!r.memory() && snapshot > 0 && ServerTable.of(timeline).isLogFromDisk(r.peer())) {
        return "restarts, snapshot " + snapshot + " on disk";
      }
      boolean blank = ReconstructedDisks.of(timeline).at(i, r.peer()).isEmpty();
      String plain = isPageOfBallots() ? "" : "restarts";
      return r.memory() ? "resumes" : blank ? "restarts, empty disk" : plain;
    } else if (e instanceof TraceEvent.Timeout) {
      // Except for an exception, what proves something there has nothing to do with the wait.
      boolean throwsThere =
          plan.focus()
              .map(Finding::ruleId)
              .filter(HostRules.EXCEPTION_ESCAPED.id()::equals)
              .isPresent();
      return evidence.contains(i) && !throwsThere ? "" : unanswered(i);
    } else if (e instanceof TraceEvent.Deaf d) {
      return d.deaf() ? "receives no requests" : "receives requests again";
    } else if (e instanceof TraceEvent.Log claim && claim.isClaim() && plan.isStop(i)) {
      return claim.text();
    } else if (e instanceof TraceEvent.Note n) {
      if (n instanceof TraceEvent.Caption note && plan.isReplay()) {
        return plan.isCurrent(i) || isPageOfBallots() ? "" : "test: " + note.text();
      }
      // A lecture has words of its own.
      return plan.isSlide() && !plan.isCurrent(i) ? "" : n.shown(timeline::laneName);
    } else if (e instanceof TraceEvent.Heal && content instanceof Content.Excerpt) {
      return Cut.after(i - 1, timeline).isEmpty() && protocol.drawsVoteBoxes()
          ? "all links work"
          : "network heals";
    }
    String logged =
        plan.isCurrent(i)
            ? ServerTable.of(timeline).log().updateAt(i, timeline.lane(i)).label()
            : "";
    if (!logged.isEmpty()) {
      return logged;
    }
    return fully || ForgettingTracker.isMinAboveZero(e) ? aside(e) : "";
  }

  /** True for a start of a peer that already has a value to propose, or has learned one. */
  private boolean isIdleStart(int index) {
    if (!(timeline.event(index) instanceof TraceEvent.Start call)) {
      return false;
    }
    return Acceptors.of(timeline).at(index, call.seq(), call.peer()).chosen() != null
        || !Proposers.of(timeline).ownValues(index).isEmpty();
  }

  /**
   * In a store's run, the symbol says what happens, and the log or the caption has the operation.
   */
  private boolean hasOnlyInstance(int index) {
    TraceEvent event = timeline.event(index);
    boolean starts = event instanceof TraceEvent.Start;
    return timeline.hasClients()
        && !protocol.drawsVoteBoxes()
        && (plan.isReplay()
            ? starts || hasDiamond(index)
            : content instanceof Content.Excerpt && chosen(event));
  }

  /** All that a peer gives up waiting for at one time, such as {@code no reply from p1, p2}. */
  private String unanswered(int index) {
    int lane = timeline.lane(index);
    long now = timeline.time(index);
    List<String> silent =
        IntStream.iterate(index, i -> i >= 0 && timeline.time(i) == now, i -> i - 1)
            .filter(i -> timeline.lane(i) == lane)
            .mapToObj(timeline::event)
            .filter(TraceEvent.Timeout.class::isInstance)
            .flatMap(waited -> timeline.run().request(waited).stream())
            .map(TraceEvent.Send::to)
            .sorted()
            .map(view::name)
            .distinct()
            .toList();
    String names =
        silent.size() <= Wording.MAX_NAMES ? String.join(", ", silent) : silent.size() + " peers";
    // Above a client's bar, the words could as well belong to the server there.
    String who = timeline.isClient(lane) ? timeline.laneName(lane) + ": " : "";
    return who + (silent.isEmpty() ? "no reply" : "no reply from " + names);
  }

  static String started(TraceEvent.Start call, Timeline timeline) {
    boolean many = Acceptors.of(timeline).manyInstances();
    return Protocol.of(timeline).instancePrefix(call.seq(), many)
        + "start "
        + ValueLabel.of(call.value(), timeline);
  }

  private static String aside(TraceEvent e) {
    if (e instanceof TraceEvent.Log l) {
      return Brief.fit(l.text(), 28);
    } else if (e instanceof TraceEvent.PeerAnswer answer) {
      return switch (answer) {
        case TraceEvent.StatusIs status ->
            "status " + status.fate().name().toLowerCase(Locale.ROOT);
        case TraceEvent.MinIs min -> "min() = " + min.number();
        case TraceEvent.MaxIs max -> "max() = " + max.number();
      };
    }
    return "";
  }
}
