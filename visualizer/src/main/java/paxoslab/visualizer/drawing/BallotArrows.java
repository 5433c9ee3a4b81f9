package paxoslab.visualizer.drawing;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.LabelSide;
import paxoslab.visualizer.drawing.canvas.Labels;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Sketch;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.layout.VoteBox;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.MissedDeadline;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.ballots.Proposers;
import paxoslab.visualizer.playback.ballots.Vote;
import paxoslab.visualizer.playback.ballots.Votes;
import paxoslab.visualizer.playback.selection.BallotEvents;
import paxoslab.visualizer.playback.state.Acceptors;

/**
 * Draws the messages of Paxos peers. The boxes keep the past, so only the current step has arrows,
 * except in the view of all events. The labels that outlast a step don't avoid these arrows.
 */
final class BallotArrows extends DiagramPainter {
  private static final double LABEL_RANK = Labels.PASSING - 1;
  private static final double OTHER_OPACITY = 0.35;
  private static final double CROSS_ROOM = 16;
  private static final double BEND_STRIDE = 3;
  private static final int BEND_SIZES = 12;

  /** In columns, the least length of a message that doesn't arrive. */
  private static final double STUMP = 0.45;

  /** In lanes, how far such a message ends before its receiver. */
  private static final double SHORTFALL = 0.42;

  private final BallotEvents ballots = new BallotEvents(timeline);
  private final int now = plan.atStep().present();
  private final VoteMarks boxes = new VoteMarks(plan);
  private final List<Vote> shownVotes = boxes.inSight().stream().filter(boxes::isVisible).toList();

  BallotArrows(Plan plan) {
    super(plan);
  }

  /** The selected messages in sight, whether or not they have an arrow now. */
  List<Arrow> candidates() {
    return view.arrows().stream()
        .filter(message -> plan.isKept(message.start()) && plan.isVisible(message.start()))
        .filter(message -> !view.isFolded(message.from()) && !view.isFolded(message.to()))
        .filter(message -> plan.isDrawn(message) || message.end() > now || isLostWhenSent(message))
        .toList();
  }

  private boolean isLostWhenSent(Arrow message) {
    return message.isLost() && plan.isWith(message.end(), message.start());
  }

  /** The messages that the step, the note, the violation or the what-if is about. */
  List<Arrow> current() {
    if (plan.reveal() != null) {
      return plan.reveal().current().arrows();
    } else if (content instanceof Content.Replay page) {
      return page.current().arrows();
    } else if (timeline.size() == 0) {
      return List.of();
    }
    List<Arrow> candidates = candidates();
    Set<Arrow> current = new LinkedHashSet<>();
    boolean numbered = !(content instanceof Content.Run) && plan.numbers().containsValue(1);
    for (int index : new TreeSet<>(content instanceof Content.Run ? Set.of() : plan.topic())) {
      current.addAll(
          numbered ? ballots.messagesAt(index, candidates) : ballots.phaseAt(index, candidates));
    }
    if (content instanceof Content.Excerpt) {
      addContextOfProof(candidates, current);
    } else if (plan.chosenMessage() >= 0 && !plan.isOutcome()) {
      current.addAll(ballots.phaseAt(plan.chosenMessage(), candidates));
    } else if (current.isEmpty()) {
      BitSet drawn = content.events();
      current.addAll(
          ballots.phaseAt(
              drawn == null ? now : Math.max(0, drawn.previousSetBit(now)), candidates));
    }
    return List.copyOf(current);
  }

  /** Adds the replies' requests, the messages that leave no box, and the phase before a stall. */
  private void addContextOfProof(List<Arrow> candidates, Set<Arrow> current) {
    if (!candidates.isEmpty() && (current.isEmpty() || MissedDeadline.endsAt(now, timeline))) {
      current.addAll(ballots.phaseAt(candidates.getLast().start(), candidates));
    }
    Set<Integer> answered =
        current.stream()
            .filter(message -> message.kind() == Arrow.Kind.REPLY)
            .map(reply -> timeline.cause(reply.start()))
            .collect(Collectors.toSet());
    candidates.stream()
        .filter(message -> message.kind() == Arrow.Kind.REQUEST)
        .filter(request ->
            request.phase() == Phase.FORGET
                || (request.isHeard() && answered.contains(request.end())))
        .forEach(current::add);
  }

  void draw(List<Arrow> current, Runnable votes) {
    reserveEnds();
    List<Arrow> messages = new ArrayList<>();
    boolean showsAll = content instanceof Content.Run;
    if (showsAll || plan.lit() != null) {
      candidates().stream()
          .filter(message -> !current.contains(message) && plan.isLit(message.start()))
          .forEach(messages::add);
    }
    messages.addAll(current);
    // For a peer's message to itself, the box is enough.
    messages.removeIf(message -> message.loopback() || plan.hasWhatIfArrow(message));
    List<Route> straight =
        Route.apart(messages.stream().map(this::route).toList(), sketch.px(CROSS_ROOM), plan);
    // On low lanes, a box would hide where a message in flight ends.
    boolean areLow = SHORTFALL * view.laneHeight() < (VoteBox.HEIGHT / 2 + 5) * view.boxScale();
    List<Route> routes = new ArrayList<>();
    List<Route> onTop = new ArrayList<>();
    for (Route way : straight) {
      Route route = showsAll ? way : bent(way, straight);
      routes.add(route);
      // From under another peer's box, a message would seem to be that peer's.
      if ((areLow && isInFlight(way.arrow()))
          || (!showsAll && boxesOfOthers(way.arrow()).anyMatch(route::cuts))) {
        onTop.add(route);
      }
    }
    routes.stream().filter(route -> !onTop.contains(route)).forEach(route -> draw(route, current));
    votes.run();
    onTop.forEach(route -> draw(route, current));
    labelRequests(current);
  }

  private void draw(Route route, List<Arrow> current) {
    boolean bright =
        plan.lit() == null ? current.contains(route.arrow()) : plan.isLit(route.arrow().start());
    drawArrow(route, bright ? 1 : OTHER_OPACITY);
  }

  /** A lasting label doesn't avoid a message in flight, so that one's end is drawn over it. */
  void drawOverLabels() {
    for (Route route : List.copyOf(plan.routes())) {
      if (labels.written().stream()
          .anyMatch(label -> label.box().isCutBy(route.end(), route.end()))) {
        drawArrow(route, /* opacity= */ 1);
      }
    }
  }

  /** Bends a route around the marks at which its message would seem to begin or end. */
  private Route bent(Route route, List<Route> routes) {
    Arrow message = route.arrow();
    Stream<Box> votes = boxesOfOthers(message).map(box -> box.grown(sketch.px(2)));
    double size = sketch.px(VoteBox.HEIGHT);
    Stream<Box> symbols =
        plan.inSight()
            .filter(index -> plan.isVisible(index) && hasSymbol(index))
            .filter(index ->
                timeline.lane(index) != message.from() && timeline.lane(index) != message.to())
            .mapToObj(index -> Box.around(view.at(index, timeline.lane(index)), size, size / 2));
    Stream<Box> ends =
        routes.stream()
            .flatMap(other -> Stream.of(other.start(), other.end()))
            .filter(end -> end.distance(route.start()) > size && end.distance(route.end()) > size)
            .map(end -> Box.around(end, size / 2, size / 2));
    // A flat line must move further to clear a box.
    double flatness =
        (route.end().x() - route.start().x())
            / Math.max(size, Math.abs(route.end().y() - route.start().y()));
    List<Box> obstacles = Stream.of(votes, symbols, ends).flatMap(Function.identity()).toList();
    return route.around(
        obstacles, sketch.px(BEND_STRIDE) * Math.max(1, 1.5 * flatness), BEND_SIZES);
  }

  private Stream<Box> boxesOfOthers(Arrow message) {
    return shownVotes.stream()
        .filter(vote -> vote.acceptor() != message.from() && vote.acceptor() != message.to())
        .map(boxes::bounds);
  }

  private boolean hasSymbol(int index) {
    return Acceptors.of(timeline).learns(index)
        || timeline.event(index) instanceof TraceEvent.Call
        || Origins.isCrashOrRestart(timeline.event(index));
  }

  /** Equal requests share a label, but each numbered send and each done has its own. */
  private void labelRequests(List<Arrow> messages) {
    Set<List<Object>> named = new HashSet<>();
    for (Arrow message : messages) {
      boolean standsAlone =
          plan.hasDisc(message.start()) || (plan.isReplay() && message.phase() == Phase.FORGET);
      int column = standsAlone ? timeline.column(message.start()) : -1;
      boolean hasOnlyABox =
          message.loopback()
              && message.phase().isVoting()
              && message.isHeard()
              && message.end() <= now
              && !plan.isReplay()
              && plan.reveal() == null;
      if (message.kind() == Arrow.Kind.REQUEST
          && !hasOnlyABox
          && !plan.hasWhatIfArrow(message)
          && plan.isLit(message.start())
          && (plan.isReplay() || view.shows(message.start()))
          && named.add(List.of(message.from(), message.copy(), column, plan.label(message)))) {
        label(message);
      }
    }
  }

  boolean isInFlight(Arrow message) {
    boolean showsFuture = content instanceof Content.Run && plan.isKept(Math.max(0, message.end()));
    return message.end() < 0
        || (message.end() > now
            && !showsFuture
            && (plan.hidesFuture() || !isLostWhenSent(message)));
  }

  /** A message's line, as far as it has come. */
  Route route(Arrow message) {
    return route(message, isInFlight(message));
  }

  private Route route(Arrow message, boolean inFlight) {
    Point start = view.at(message.start(), message.from());
    double down = Math.signum(view.y(message.to()) - start.y());
    Vote cast = boxes.shownBy(timeline.firstOfStep(message.start()));
    if (plan.isReplay() && !view.shows(message.start())) {
      // A reply of an earlier page leaves its vote's box, and any other message the left edge.
      Vote vote = Votes.of(timeline).at(message.start());
      start =
          vote != null && view.axis().boxes().containsKey(vote)
              ? boxes.anchor(vote)
              : new Point(view.area().x(), start.y() + down * view.laneHeight() / 4);
    } else if (cast != null
        && !cast.isCopy()
        && plan.isWith(cast.place(), message.start())
        && (plan.isReplay() || message.kind() == Arrow.Kind.REQUEST)) {
      // What a peer sends as it votes would begin under that vote's box.
      double half = boxes.bounds(cast).height() / 2;
      start =
          message.kind() == Arrow.Kind.REQUEST
              ? start.plus(0, down * (half + 5 * view.boxScale()))
              : start.plus(0.7 * half, down * half);
    }
    double endX = view.x(inFlight ? Math.max(now, message.start()) : message.end());
    if (message.isHeard() && !inFlight) {
      Point end = new Point(endX, view.y(message.to()));
      Vote vote = boxes.shownBy(message.end());
      double half = VoteBox.HEIGHT / 2 * view.boxScale();
      if (vote != null
          && vote.place() == message.end()
          && !vote.isCopy()
          && boxes.isVisible(vote)) {
        // At the corner, the arrow passes the boxes of the lanes in between.
        double across = boxes.bounds(vote).height() / 2;
        return new Route(message, List.of(start, end.plus(-0.7 * half, -down * 0.8 * across)));
      }
      boolean endsAtSmallSymbol =
          (vote != null && vote.isCopy()) || Acceptors.of(timeline).learns(message.end());
      double edge = plan.hasDisc(message.end()) ? half : endsAtSmallSymbol ? 0.7 * half : 0;
      return new Route(message, List.of(start, end)).endingAt(edge, /* round= */ true);
    }
    boolean endsAtWall =
        plan.hasWalls() && !inFlight && message.isLost() && Route.isCut(message, timeline);
    double y =
        endsAtWall
            ? Route.of(message, plan).end().y()
            : view.y(message.to()) - down * SHORTFALL * view.laneHeight();
    return new Route(
            message,
            List.of(
                start,
                new Point(Math.max(endX, view.clamp(start.x() + STUMP * view.columnWidth())), y)))
        .beforePause(message.end(), view)
        .beforeLater(plan);
  }

  /** Keeps labels off the ends of messages, including those of other steps, so that none moves. */
  private void reserveEnds() {
    for (Arrow message : view.arrows()) {
      if (plan.isKept(message.start()) && message.end() >= 0 && !message.loopback()) {
        Route route = route(message, /* inFlight= */ false);
        if (!message.isHeard()) {
          labels.reserve(
              Box.around(
                  route.end(),
                  sketch.px((plan.isReplay() ? 2 : 5) * CROSS_ROOM),
                  sketch.px(CROSS_ROOM)));
        }
        if (!plan.isReplay()) {
          labels.reserveEnds(route.points());
        }
      }
    }
  }

  private void drawArrow(Route route, double opacity) {
    Arrow message = route.arrow();
    int ink = theme.faint(palette.arrowInk(message), opacity);
    boolean isPending = isInFlight(message) || (message.end() > now && !isLostWhenSent(message));
    sketch.add(
        new Mark.Path(
            route.points(),
            sketch.px(message.kind() == Arrow.Kind.REQUEST ? 2 : 1.2),
            isPending ? sketch.px(4) : SOLID,
            ink));
    ArrowMarks.begin(plan, route, ink, isPending);
    if (plan.isReplay() || plan.isWhatIf()) {
      labels.arrow(route.points());
    } else {
      labels.passingArrow(route.points());
    }
    if (route.dropped() && !isInFlight(message)) {
      ArrowMarks.end(plan, route, ink);
    } else {
      double angle = route.along(0.9).angleTo(route.end());
      sketch.head(
          Sketch.back(route.end(), angle, sketch.px(2)), angle, sketch.px(9), message.kind(), ink);
    }
    plan.routes().add(route);
  }

  private void label(Arrow request) {
    boolean isNamedByCall =
        request.phase() == Phase.FORGET
            && timeline.event(timeline.firstOfStep(request.start()))
                instanceof TraceEvent.PeerCall call
            && call.seq() == timeline.matter().instance(request.start())
            && plan.isKept(timeline.firstOfStep(request.start()));
    boolean isNamedByWhatIf =
        plan.chosenMessage() >= 0
            && Objects.equals(
                timeline.carries(request.start()), timeline.carries(plan.chosenMessage()));
    boolean isNamedAtNumber =
        plan.labelsAtNumber(request.start())
            .anyMatch(label -> label.kind() != StepLabel.Kind.OTHER);
    boolean isNamedByAdoption =
        request.phase() == Phase.ACCEPT
            && Proposers.of(timeline).adopts(request.start())
            && view.shows(request.start())
            && plan.isWith(Proposers.of(timeline).firstAccept(request.start()), request.start());
    int ink = theme.words(palette.arrowInk(request));
    if (request.copy()) {
      labels.at(
          route(request).end(),
          sketch.px(VoteBox.HEIGHT / 2),
          LabelSide.AFTER,
          "duplicate",
          plainFont(14),
          ink,
          LABEL_RANK);
    } else if (!isNamedByCall && !isNamedByWhatIf && !isNamedAtNumber && !isNamedByAdoption) {
      Point start = new Point(view.clamp(view.x(request.start())), view.y(request.from()));
      labels.at(
          start,
          sketch.px(VoteBox.HEIGHT / 2),
          plan.hasDisc(request.start()) ? view.outerSide(request.from()) : LabelSide.LEFT,
          plan.label(request),
          plainFont(14),
          ink,
          LABEL_RANK);
      labels.requireFrom(labels.size() - 1);
    }
  }
}
