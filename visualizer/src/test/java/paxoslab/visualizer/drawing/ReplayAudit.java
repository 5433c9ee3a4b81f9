package paxoslab.visualizer.drawing;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.api.AcceptArgs;
import paxoslab.api.PrepareArgs;
import paxoslab.api.PrepareReply;
import paxoslab.diagnose.TraceIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.chapters.RunChapters;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.layout.Gap;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.state.LogHistory;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.visualizer.playback.state.StateTable;
import paxoslab.visualizer.steps.Step;
import paxoslab.visualizer.steps.Steps;
import paxoslab.wire.Messages;

/** Compares what the pages of a passing run with clients draw with what happens in the trace. */
final class ReplayAudit {
  /**
   * Other steps may come between a request and its reply, or between the replies to a broadcast.
   */
  private static final int MAX_STEPS_AHEAD = 12;

  private final Timeline run;
  private final TraceIndex trace;
  private final Steps steps;
  private final StepPictureAudit pictures;
  private final List<String> problems = new ArrayList<>();

  /** The sends of a message that their node has never sent before. */
  private final BitSet newMessages = new BitSet();

  /** The sends of the broadcasts that ask any of their receivers the same again. */
  private final BitSet resends = new BitSet();

  /** The arrivals of promises, by proposer and prepare. */
  private final Map<List<Object>, List<Integer>> promises = new HashMap<>();

  /** By chapter, the places that its first checked step has. */
  private final Map<Object, List<Object>> places = new HashMap<>();

  private final Map<Integer, List<Arrow>> messagesByStep = new HashMap<>();

  ReplayAudit(Timeline run, Steps steps, StepPictureAudit pictures) {
    this.run = run;
    this.trace = new TraceIndex(run.trace());
    this.steps = steps;
    this.pictures = pictures;
    Set<List<Object>> sent = new HashSet<>();
    List<TraceEvent.Send> broadcast = new ArrayList<>();
    boolean repeats = false;
    for (int index = 0; index < run.size(); index++) {
      if (run.event(index) instanceof TraceEvent.Send send) {
        newMessages.set(index, sent.add(List.of(send.from(), send.msg())));
        if (!broadcast.stream().allMatch(earlier -> areOneBroadcast(earlier, send))) {
          broadcast.clear();
          repeats = false;
        }
        broadcast.add(send);
        repeats |= !sent.add(List.of(send.from(), send.to(), send.msg()));
        if (repeats) {
          broadcast.forEach(part -> resends.set(part.id()));
        }
      } else if (run.event(index) instanceof TraceEvent.DeliverReply arrival
          && arrival.from() != arrival.to()
          && trace.reply(arrival).orElseThrow().msg() instanceof PrepareReply reply
          && reply.ok()) {
        promises
            .computeIfAbsent(
                List.of(arrival.to(), trace.request(arrival).orElseThrow().msg()),
                _ -> new ArrayList<>())
            .add(index);
      }
    }
  }

  private static boolean areOneBroadcast(TraceEvent.Send first, TraceEvent.Send second) {
    return first.from() == second.from()
        && first.t() == second.t()
        && first.msg().equals(second.msg())
        && first.to() != second.to();
  }

  List<String> problems(List<Integer> numbers) {
    numbers.forEach(number -> new Screen(number).check());
    return problems;
  }

  private final class Screen {
    private final int number;
    private final Step step;
    private final Content.Replay page;
    private final DiagramLayout layout;

    /** The event of the step before; -1 where the run begins. */
    private final int previous;

    /** The events at the ends of the drawn arrows, and those with a symbol. */
    private final BitSet drawn = new BitSet();

    Screen(int number) {
      this.number = number;
      step = steps.get(number);
      page = (Content.Replay) step.diagram();
      layout = pictures.check(step);

      previous = number == 1 ? -1 : steps.index(number - 1);
      layout.routes().forEach(route -> route.arrow().addTo(drawn));
      page.earlier().points().stream().filter(layout.view()::shows).forEach(drawn::set);
    }

    void check() {
      boolean isLast = number == steps.size() - 1;
      List<Integer> events =
          IntStream.range(previous + 1, isLast ? run.size() : step.shown() + 1)
              .filter(this::isFollowed)
              .boxed()
              .toList();

      checkGaps(events);
      events.forEach(this::checkDrawn);
      events.forEach(this::checkCauseOfChange);
      for (Route route : layout.routes()) {
        checkBeginning(route);
      }
      page.current().arrows().stream()
          .filter(message ->
              message.isUnderWay(step.index())
                  || run.column(message.start()) == run.column(message.end())
                  || (message.isHeard() && run.isClient(message.to())))
          .forEach(message -> checkAwaitedReplies(message.start()));
      checkNothingJumps();
    }

    /** An arrow leaves its sender's lane when it was sent, and a reply follows its request. */
    private void checkBeginning(Route route) {
      Arrow message = route.arrow();
      require(
          route.start().x() > layout.left()
              && route.start().equals(layout.view().at(message.start(), message.from())),
          "arrow begins elsewhere",
          message.start());
      int request = run.matter().requestIndex(message.start());
      require(
          message.kind() == Arrow.Kind.REQUEST
              || message.loopback()
              || layout.routes().stream()
                  .filter(other -> other.arrow().start() == request)
                  .anyMatch(other -> other.end().x() <= route.start().x()),
          "reply without its request",
          message.start());
    }

    /** The servers' rows and the places of the log's columns stay for a chapter. */
    private void checkNothingJumps() {
      Object chapter = RunChapters.of(run).spanAround(step.index());
      List<Object> servers =
          List.of(
              layout.left(), layout.laneHeight(), run.peerLanes().stream().map(layout::y).toList());
      require(
          servers.equals(places.computeIfAbsent(chapter, _ -> servers)),
          "lane moves",
          step.index());
      List<Long> columns =
          layout.drawing().marks(Mark.Words.class).stream()
              .filter(words ->
                  words.left().x() < layout.left()
                      && words.left().y() < layout.view().area().bottom())
              .filter(words -> words.text().matches("(#|instance |index |slot )\\d+"))
              .map(words -> Math.round(TextAudit.boxOf(words).centre().x()))
              .toList();
      List<Object> ofLog = List.of(columns);
      require(
          ofLog.equals(places.computeIfAbsent(List.of(chapter, "log"), _ -> ofLog)),
          "log moves",
          step.index());
      for (int lane : page.current().lanes(run)) {
        require(
            layout.y(lane).isPresent() && !layout.view().isSharedRow(lane),
            "no own row",
            step.index());
      }
    }

    private void require(boolean holds, String problem, int index) {
      if (!holds) {
        problems.add(
            "%s: event %d, step %d, %s".formatted(problem, index, number, step.text().sentence()));
      }
    }

    private boolean isFollowed(int index) {
      TraceEvent event = run.event(index);
      if (run.isPaxos()) {
        // A store's logs stand for its Paxos.
        return !(event instanceof TraceEvent.PeerCall)
            && trace.request(event).map(send -> Messages.isOfStore(send.msg())).orElse(true);
      }
      return !page.rows().hasGroupLanes() || !isWithinGroup(event);
    }

    private boolean isWithinGroup(TraceEvent event) {
      return trace
          .request(event)
          .map(send -> run.group(send.from()).equals(run.group(send.to())))
          .orElse(!isFault(event) && run.group(event.peer()).isPresent());
    }

    /** Each request is drawn or counted, and each count is written in the diagram. */
    private void checkGaps(List<Integer> events) {
      int undrawn = 0;
      for (int index : events) {
        if (run.event(index) instanceof TraceEvent.Send send && !hasStep(send)) {
          boolean beginsVote =
              send.msg() instanceof PrepareArgs
                  || ServerTable.ofReplication(run).asksForVote(index);
          boolean isPartOfBallot =
              (beginsVote || send.msg() instanceof AcceptArgs) && !resends.get(index);
          undrawn += !isPartOfBallot || (beginsVote && newMessages.get(index)) ? 1 : 0;
        }
      }
      int counted = 0;
      if (!page.gaps().isEmpty()) {
        Gap omitted = Gap.sum(page.gaps());
        counted = omitted.counts().values().stream().reduce(0, Integer::sum);
        require(
            LabPictureTest.texts(layout.drawing()).contains(omitted.describeWithSenders(run)),
            "omission without count",
            omitted.after());
      }
      require(undrawn == counted, undrawn + " omitted, but " + counted + " counted", step.index());
    }

    /**
     * True if a step is about a request, or about the reply to a group's poll. A broadcast also
     * stands for its sender's request to itself.
     */
    private boolean hasStep(TraceEvent.Send send) {
      return messagesFrom(send.id())
          .anyMatch(message ->
              message.kind() == Arrow.Kind.REPLY
                  ? page.rows().hasGroupLanes()
                      && run.matter().requestIndex(message.start()) == send.id()
                  : message.start() == send.id()
                      || (send.from() == send.to()
                          && message.from() == send.from()
                          && run.time(message.start()) == send.t()
                          && send.msg().equals(run.carries(message.start()))));
    }

    /** The messages that the first steps from an event on are about. */
    private Stream<Arrow> messagesFrom(int index) {
      return IntStream.range(Math.max(1, steps.firstStepFrom(index) - 1), steps.size())
          .limit(MAX_STEPS_AHEAD)
          .boxed()
          .flatMap(later ->
              messagesByStep
                  .computeIfAbsent(
                      later, _ -> ((Content.Replay) steps.get(later).diagram()).current().arrows())
                  .stream());
    }

    private void checkDrawn(int index) {
      TraceEvent event = run.event(index);
      if (event instanceof TraceEvent.Call || (isFault(event) && index > 0)) {
        require(drawn.get(index), "not drawn", index);
      }
      for (Arrow reply : run.arrows().ending(index).filter(Arrow::rejected).toList()) {
        require(
            reply.loopback()
                || !hasStep(trace.request(event).orElseThrow())
                || messagesFrom(index).anyMatch(reply::equals),
            "rejection not drawn",
            index);
      }
    }

    private void checkCauseOfChange(int index) {
      int lane = run.lane(index);

      if (lane < 0 || run.isClient(lane) || state(index - 1, lane).equals(state(index, lane))) {

        return;
      }
      require(index <= step.shown(), "change after the last step", index);
      boolean hasCause = false;
      for (int cause : new int[] {index, Math.max(0, Origins.trigger(run, index))}) {
        hasCause |=
            drawn.get(cause)
                || trace.request(run.event(cause)).filter(this::hasStep).isPresent()
                // A candidate's timeout is drawn with its requests, which may wait for the disk.
                || messagesFrom(index)
                    .anyMatch(request -> Origins.trigger(run, request.start()) == cause);
      }
      boolean isAtCrash =
          run.event(index) instanceof TraceEvent.Disk disk && disk.op() == TraceEvent.DiskOp.LOST;
      boolean followsRetries =
          page.gaps().stream()
              .anyMatch(gap -> !gap.counts().keySet().equals(Set.of(Gap.Unit.HEARTBEAT)));
      require(hasCause || isAtCrash || followsRetries, "change without cause", index);
    }

    private List<Object> state(int index, int lane) {
      StateTable table = Protocol.of(run).stateTable(-1, -1);
      LogHistory log = ServerTable.of(run).log();
      List<Object> state =
          new ArrayList<>(List.of(log.at(index, lane), log.commitIndex(index, lane)));
      IntStream.range(0, table.headings().size())
          .forEach(column -> state.add(table.at(index, lane, column)));
      return state;
    }

    private void checkAwaitedReplies(int sent) {
      int stimulus = run.firstOfStep(sent);
      if (run.event(stimulus) instanceof TraceEvent.DeliverReply reply
          && reply.from() != reply.to()
          && isFollowed(stimulus)) {
        require(drawn.get(stimulus), "awaited reply missing", stimulus);
      }
      if (run.carries(sent) instanceof AcceptArgs accept) {
        for (int promise :
            promises.getOrDefault(
                List.<Object>of(run.lane(sent), new PrepareArgs(accept.seq(), accept.n())),
                List.of())) {
          require(promise > sent || drawn.get(promise), "promise missing", promise);
        }
      }
    }
  }

  private static boolean isFault(TraceEvent event) {
    return Origins.isCrashOrRestart(event)
        || event instanceof TraceEvent.Partition
        || event instanceof TraceEvent.Heal
        || event instanceof TraceEvent.Deaf;
  }
}
