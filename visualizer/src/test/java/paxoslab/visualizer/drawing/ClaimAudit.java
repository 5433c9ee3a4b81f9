package paxoslab.visualizer.drawing;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.api.ChooseArgs;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Labels;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.layout.Pause;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Replies;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.Proposers;
import paxoslab.visualizer.playback.ballots.Vote;
import paxoslab.visualizer.playback.ballots.Votes;
import paxoslab.visualizer.playback.protocol.NodeState;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.state.AcceptorState;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.ForgettingTracker;
import paxoslab.visualizer.playback.state.ReconstructedDisks;
import paxoslab.visualizer.steps.Claim;
import paxoslab.visualizer.steps.Step;
import paxoslab.visualizer.steps.Steps;
import paxoslab.wire.Messages;

/**
 * Checks that a slide of a Paxos instance shows one moment. Whatever its caption claims must be in
 * the trace, be marked on the lanes, and agree with the table and the log.
 */
final class ClaimAudit {
  private final Timeline run;
  private final Step step;
  private final DiagramLayout layout;
  private final Content.Stepwise diagram;
  private final boolean passes;
  private final int instance;
  private final int now;
  private final List<String> problems = new ArrayList<>();

  ClaimAudit(Timeline run, Step step, DiagramLayout layout) {
    this.run = run;
    this.step = step;
    this.layout = layout;
    this.diagram = (Content.Stepwise) step.diagram();
    // The excerpt that proves a warning doesn't show every vote.
    this.passes =
        diagram instanceof Content.Replay
            ? run.trace().failure().isEmpty()
            : run.trace().findings().isEmpty();
    this.instance = diagram.instance();
    this.now = step.shown();
  }

  List<String> problems() {
    step.claims().forEach(this::checkClaim);
    if (diagram instanceof Content.Replay) {
      layout.labels().stream()
          .filter(label ->
              label
                  .text()
                  .matches("(adopts|prepare|accept|choose|start|done|.*ha(s|ve)(?! a )) .*"))
          .forEach(this::checkLabel);
    }
    for (int index : diagram.current().points()) {
      require(
          !passes
              || !(run.event(index) instanceof TraceEvent.Call)
              || run.time(now) - run.time(index) < Pause.MIN_MICROS,
          "was called at another moment",
          run.lane(now));
    }
    if (passes && !step.claims().isEmpty()) {
      diagram.current().arrows().stream()
          .filter(message -> message.isHeard() && message.end() <= now)
          .forEach(this::checkEffect);
    }
    if (passes) {
      run.peerLanes().stream().filter(lane -> !isForgotten(lane)).forEach(this::checkLane);
    }
    return problems;
  }

  /** A request that has arrived has had its effect on the same slide. */
  private void checkEffect(Arrow message) {
    int lane = message.to();
    Vote vote = Votes.of(run).shownBy(message.end());
    if (vote != null && !vote.isCopy() && vote.place() == message.end()) {
      require(layout.boxes().containsKey(vote), "has a request, but no box for its vote", lane);
    } else if (run.carries(message.start()) instanceof ChooseArgs
        && !run.isScripted(message.end(), lane)
        && lastCrash(lane) < message.end()
        && ForgettingTracker.of(run).done(now, lane) < instance) {
      require(table(lane).chosen() != null, "has the decision, but hasn't learned", lane);
    }
  }

  private void require(boolean holds, String problem, int lane) {
    if (!holds) {
      problems.add(run.laneName(lane) + " " + problem);
    }
  }

  private void checkLabel(Labels.Written label) {
    Point mark = label.meant();
    Box span = new Box(label.box().x(), mark.y(), label.box().width(), 1);
    layout
        .boxes()
        .forEach((vote, box) ->
            require(
                box.isCutBy(mark, mark) || !box.overlaps(span),
                "has a box at " + label.text(),
                vote.acceptor()));
  }

  private boolean isForgotten(int lane) {
    return ForgettingTracker.of(run).isBelowMin(now, lane, instance);
  }

  private AcceptorState table(int lane) {
    return Acceptors.of(run).at(now, instance, lane);
  }

  private void checkClaim(Claim claim) {
    Set<Integer> lanes = claim.votes().stream().map(Vote::acceptor).collect(Collectors.toSet());
    int peers = run.peerLanes().size();
    // All messages of a proposer that has waited long may be on an earlier page.
    int send =
        Stream.concat(
                diagram.current().arrows().stream().map(Arrow::start),
                diagram.current().votes().stream()
                    .map(Vote::arrival)
                    .filter(arrival -> arrival >= 0))
            .findFirst()
            .map(run.matter()::requestIndex)
            .orElseThrow();
    boolean asksItself =
        run.arrows().stream()
            .anyMatch(message ->
                message.loopback()
                    && message.from() == run.lane(send)
                    && run.carries(send).equals(run.carries(message.start()))
                    && !isRejected(message));
    Set<Integer> promisers = new HashSet<>(voters(send, TraceEvent.DeliverReply.class));
    claim.votes().stream()
        .filter(vote -> vote.arrival() < 0)
        .forEach(own -> promisers.add(own.acceptor()));
    boolean holds =
        switch (claim.kind()) {
          case COUNTED -> lanes.equals(promisers);
          case PROPOSED ->
              lanes.equals(promisers)
                  && (!passes
                      || 2 * (lanes.size() + (asksItself || lanes.contains(run.lane(send)) ? 0 : 1))
                          > peers);
          case MAJORITY ->
              lanes.containsAll(voters(send, TraceEvent.Reply.class)) && 2 * lanes.size() > peers;
          case MINORITY ->
              2 * Math.max(lanes.size(), voters(send, TraceEvent.Reply.class).size()) <= peers;
          case ADOPTED -> claim.votes().getFirst().value().equals(run.matter().value(now));
          case REJECTED -> claim.votes().stream().noneMatch(Vote::granted);
          case GRANTED -> claim.votes().stream().allMatch(Vote::granted);
          case STRANDED -> run.faultsAfter(now).isDown(run.lane(send));
          case DROPPED, MISSED ->
              Collections.disjoint(lanes, voters(send, TraceEvent.DeliverReply.class))
                  && claim.events().stream()
                      .allMatch(index -> run.event(index) instanceof TraceEvent.Drop);
          case ABANDONED ->
              Collections.disjoint(lanes, voters(send, TraceEvent.DeliverReply.class))
                  && claim.events().stream()
                      .allMatch(index -> run.event(index) instanceof TraceEvent.Timeout);
          case LEARNED ->
              !passes
                  || claim.events().stream()
                      .allMatch(index ->
                          run.matter().value(send).equals(table(run.lane(index)).chosen()));
          default -> true;
        };
    require(holds, "isn't as " + claim.kind() + " claims", run.lane(send));
    if (diagram instanceof Content.Replay) {
      claim.votes().forEach(vote -> checkVote(claim.kind(), vote));
      claim.events().forEach(index -> checkEvent(claim.kind(), index));
    }
  }

  private boolean isRejected(Arrow request) {
    return request.end() >= 0 && Replies.isRejected(request.end(), run);
  }

  /** The peers whose yes to a request has left or arrived so far. */
  private Set<Integer> voters(int send, Class<? extends TraceEvent> kind) {
    return IntStream.rangeClosed(0, step.index())
        .filter(index ->
            kind.isInstance(run.event(index)) && Messages.isYes(run.matter().replyMessage(index)))
        .mapToObj(index -> run.matter().requestSend(index).orElseThrow())
        .filter(
            request -> request.from() == run.lane(send) && request.msg().equals(run.carries(send)))
        .map(TraceEvent.Send::to)
        .collect(Collectors.toSet());
  }

  private void checkVote(Claim.Kind kind, Vote vote) {
    int lane = vote.acceptor();
    Box box = layout.boxes().get(vote);
    require(
        vote.instance() == instance
            && (vote.isCopy() ? layout.view().axis().boxes().containsKey(vote) : box != null),
        "has no box for " + kind,
        lane);
    require(
        box == null || kind == Claim.Kind.OVERTAKEN || isFilled(box),
        "isn't highlighted for " + kind,
        lane);
    boolean isPast =
        kind == Claim.Kind.ADOPTED
            || (kind != Claim.Kind.GRANTED
                && kind != Claim.Kind.MINORITY
                && (lastCrash(lane) > vote.place() || isForgotten(lane)));
    boolean isOvertaken =
        kind != Claim.Kind.OVERTAKEN
            && step.claims().stream()
                .filter(claim -> claim.kind() == Claim.Kind.OVERTAKEN)
                .flatMap(claim -> claim.votes().stream())
                .anyMatch(later -> later.acceptor() == lane);
    if (passes && vote.granted() && !vote.isCopy() && !isPast && !isOvertaken) {
      AcceptorState state = table(lane);
      require(
          state.np() == vote.ballot()
              && (!vote.isAcceptance()
                  || (state.na() == vote.ballot() && vote.value().equals(state.va()))),
          "has another vote in the table than " + kind,
          lane);
      require(
          !vote.isAcceptance()
              || state.chosen() != null
              || cell(lane).text().equals(NodeState.Cell.textOf(vote.value(), run)),
          "has another value in the log than " + kind,
          lane);
    }
  }

  private boolean isFilled(Box box) {
    return layout.drawing().marks(Mark.Area.class).stream()
        .anyMatch(area ->
            area.points().size() == 7
                && area.ink() != layout.drawing().ground()
                && area.points().stream().allMatch(point -> box.overlaps(Box.around(point, 1, 1))));
  }

  private void checkEvent(Claim.Kind kind, int index) {
    boolean isMarked =
        switch (kind) {
          case LEARNED ->
              diamonds(run.lane(index)).stream().anyMatch(at -> at.x() >= layout.x(index) - 0.01);
          case DROPPED, MISSED, ARRIVED, INFORMED ->
              run.arrows().ending(index).allMatch(Arrow::loopback)
                  || layout.routes().stream().anyMatch(route -> route.arrow().end() == index);
          default -> true;
        };
    require(
        index <= now && layout.view().shows(index) && isMarked,
        "has no mark for " + kind,
        run.lane(index));
  }

  /** A vote that is drawn in flight, and that its proposer then misses, is later shown as lost. */
  List<Arrow> unshownLosses(Steps steps) {
    return diagram.current().arrows().stream()
        .filter(reply ->
            reply.end() > now
                && run.event(reply.end()) instanceof TraceEvent.Drop drop
                && drop.why() != TraceEvent.Why.LATE
                && Messages.isYes(run.carries(reply.start())))
        .filter(reply -> Proposers.of(run).lacks(reply.start(), reply.end()))
        .filter(reply ->
            laterClaims(steps, reply.end())
                .noneMatch(claim -> claim.events().contains(reply.end())))
        .toList();
  }

  private Stream<Claim> laterClaims(Steps steps, int index) {
    return IntStream.range(steps.firstStepFrom(index), steps.size())
        .takeWhile(number -> steps.instance(number) == instance)
        .mapToObj(steps::get)
        .flatMap(later -> later.claims().stream());
  }

  private NodeState.Cell cell(int lane) {
    return Protocol.of(run).logCell(now, lane, instance);
  }

  /** In a store's own replay, an instance's step has its learner, and each proposer only once. */
  List<String> storeProblems() {
    List<Integer> points = diagram.current().points();
    if (Acceptors.of(run).instance(now) >= 0
        && !(run.event(now) instanceof TraceEvent.Call)
        && points.contains(now)) {
      int lane = run.lane(now);
      checkEvent(Claim.Kind.LEARNED, now);
      require(
          cell(lane).decided()
              && !Protocol.of(run).logCell(run.firstOfStep(now) - 1, lane, instance).decided(),
          "doesn't learn at this moment in the log",
          lane);
      int first = run.matter().instance(points.getFirst());
      require(
          first <= instance
              && IntStream.rangeClosed(first, instance)
                  .mapToObj(named -> Protocol.of(run).logCell(now, lane, named))
                  .allMatch(cell -> cell.decided() || cell.equals(NodeState.Cell.FORGOTTEN)),
          "hasn't caught up from instance " + first,
          lane);
      List<Integer> proposers =
          points.stream()
              .filter(index -> run.event(index) instanceof TraceEvent.Call)
              .map(run::lane)
              .toList();
      require(proposers.size() == Set.copyOf(proposers).size(), "has a repeated start", lane);
    }
    return problems;
  }

  /** The lane, the table and the log agree on what is learned, and on the votes up to a gap. */
  private void checkLane(int lane) {
    boolean hasLearned = table(lane).chosen() != null;

    int life = lastCrash(lane);
    require(
        diamonds(lane).stream()
            .noneMatch(
                at -> layout.boxes().values().stream().anyMatch(Box.around(at, 1, 1)::overlaps)),
        "has a diamond on a box",
        lane);
    boolean hasDiamond =
        diamonds(lane).stream()
            .anyMatch(at -> life < 0 || !layout.view().shows(life) || at.x() >= layout.x(life));
    require(hasDiamond == hasLearned, "has learned on its lane or in the table, not both", lane);
    require(
        cell(lane).decided() == hasLearned,
        "has learned in the log or in the table, not both",
        lane);
    require(
        hasLearned || IntStream.rangeClosed(life + 1, now).noneMatch(i -> knowsDecision(i, lane)),
        "knows the decision, but hasn't learned",
        lane);
    layout.boxes().entrySet().stream()
        .filter(box -> box.getKey().acceptor() == lane && box.getKey().granted())
        .filter(box -> box.getKey().place() > life)
        .max(Comparator.comparingDouble(box -> box.getValue().x()))
        .map(Map.Entry::getKey)
        .filter(last -> diagram.gaps().stream().noneMatch(gap -> gap.after() > last.place()))
        .ifPresent(last ->
            require(
                last.ballot() == table(lane).np() || hasUndrawnOwnVote(lane),
                "has another promise in the table than on its lane",
                lane));
  }

  /** An own vote gets its box with its request, which may wait for the disk or never leave. */
  private boolean hasUndrawnOwnVote(int lane) {
    Votes votes = Votes.of(run);
    Stream<Vote> unsent =
        IntStream.rangeClosed(0, now).mapToObj(votes::undrawnAt).flatMap(List::stream);
    return Stream.concat(votes.boxesInForce(instance, lane, now).stream(), unsent)
        .filter(vote -> vote.acceptor() == lane && vote.instance() == instance)
        .anyMatch(vote ->
            vote.isUnknown()
                ? table(lane).isPromiseUnknown()
                : vote.arrival() < 0 && vote.index() > now && vote.ballot() == table(lane).np());
  }

  /** The event at which a peer has last lost its memory; -1 if it never has. */
  private int lastCrash(int lane) {
    for (int index = now; index >= 0; index--) {
      if (run.event(index) instanceof TraceEvent.Kill kill
          && kill.peer() == lane
          && ReconstructedDisks.of(run).erasesMemory(index)) {
        return index;
      }
    }
    return -1;
  }

  /** A peer that is done with an instance may ignore its decision. */
  private boolean knowsDecision(int index, int lane) {
    TraceEvent event = run.event(index);
    if (event.peer() != lane || run.isScripted(index, lane) || run.lastOfStep(index) > now) {
      return false;
    } else if (event instanceof TraceEvent.Result) {
      return event instanceof TraceEvent.StatusIs status
          && status.isChosen()
          && status.seq() == instance;
    }
    return (event instanceof TraceEvent.Send || event instanceof TraceEvent.Deliver)
        && run.matter().requestMessage(index) instanceof ChooseArgs decision
        && decision.seq() == instance
        && ForgettingTracker.of(run).done(index, lane) < instance;
  }

  private List<Point> diamonds(int lane) {
    double y = layout.y(lane).orElseThrow();
    return layout.drawing().marks(Mark.Area.class).stream()
        .map(Mark.Area::points)
        .filter(corners -> corners.size() == 4 && corners.get(1).x() == corners.get(3).x())
        .map(corners -> corners.get(0).toward(corners.get(2), 0.5))
        .filter(centre -> Math.abs(centre.y() - y) < 0.01)
        .toList();
  }
}
