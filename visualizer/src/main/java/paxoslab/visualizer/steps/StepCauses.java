package paxoslab.visualizer.steps;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.layout.Layer;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.GroupLanes;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.selection.CountedVotes;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.visualizer.playback.state.TimelineOperation;

/**
 * Finds what has directly caused a step of a run with clients or leaders: the messages to which its
 * nodes react, and the request of each reply. A viewer needs no earlier slide to follow it.
 */
record StepCauses(Timeline run) {
  /** The arrows and symbols of a step that ends at an event, with those of its causes. */
  Layer addTo(Layer step, int now) {
    Set<Arrow> arrows = new LinkedHashSet<>(step.arrows());
    Set<Integer> points = new TreeSet<>(step.points());
    for (int point : step.points()) {
      arrows.addAll(awaitedAt(point));
    }
    if (!step.points().isEmpty()) {
      proposedRequest(step.points()).ifPresent(arrows::add);
    }
    for (Arrow message : step.arrows()) {
      // Why a message was sent is old news when it ends, except for a client's result.
      boolean hasEnded =
          message.endsBefore(now + 1) && run.column(message.end()) != run.column(message.start());
      if (hasEnded && !(message.isHeard() && run.isClient(message.to()))) {
        continue;
      }
      arrows.addAll(awaitedAt(message.start()));
      int trigger = Origins.trigger(run, message.start());
      if (message.kind() == Arrow.Kind.REPLY) {
        points.addAll(consensusBefore(message));
      } else if (trigger >= 0 && run.event(trigger) instanceof TraceEvent.Timeout) {
        if (run.isClient(message.from())) {
          points.add(trigger);
          run.arrows().leaving(run.sent(trigger)).limit(1).forEach(arrows::add);
        }
      } else if (trigger >= 0 && beginsElection(trigger)) {
        points.add(trigger);
      }
    }
    for (Arrow message : List.copyOf(arrows)) {
      if (message.kind() == Arrow.Kind.REPLY && !message.loopback()) {
        arrows.add(requestOf(message, run));
      }
    }
    // A request that outlives its operation must not seem to belong to the client's next one.
    arrows.stream()
        .filter(request -> run.isClient(request.from()))
        .flatMap(request -> Operations.of(run).at(request.start()).stream())
        .filter(operation -> !operation.isPending() && operation.result() < now)
        .forEach(operation -> points.add(operation.result()));
    return new Layer(List.copyOf(arrows), List.copyOf(points), step.votes());
  }

  /** The request that a reply answers. Of a duplicated one, it is the copy that was handled. */
  static Arrow requestOf(Arrow reply, Timeline run) {
    List<Arrow> copies = run.arrows().leaving(run.matter().requestIndex(reply.start())).toList();
    int arrival = Origins.trigger(run, reply.start());
    return copies.stream()
        .filter(request -> request.end() == arrival)
        .findFirst()
        .orElse(copies.getFirst());
  }

  private boolean beginsElection(int index) {
    return !run.isPaxos()
        && !GroupLanes.areUsed(run)
        && ServerTable.ofReplication(run).beginsElection(index);
  }

  /** The messages to which an event reacts, and the votes that allow it. */
  private List<Arrow> awaitedAt(int index) {
    List<Arrow> awaited = new ArrayList<>(CountedVotes.of(run).votesFor(index));
    arrivalAt(Origins.trigger(run, index)).ifPresent(awaited::add);
    arrivalAt(Origins.stimulus(run, index))
        .ifPresent(message -> {
          awaited.add(message);
          // A request follows from one reply, but a result may have needed a majority.
          if (message.kind() == Arrow.Kind.REPLY
              && !(run.event(index) instanceof TraceEvent.Send)
              && !run.isClient(message.to())) {
            awaited.addAll(repliesLike(message));
          }
        });
    awaited.removeIf(message -> !hasArrow(message));
    return awaited;
  }

  /** Of each other sender, the last equal reply to a request that is no older than this one's. */
  private List<Arrow> repliesLike(Arrow reply) {
    Map<Integer, Arrow> bySender = new TreeMap<>();
    int asked = run.firstOfStep(run.matter().requestIndex(reply.start()));
    for (int index = asked; index <= reply.end(); index++) {
      if (run.lane(index) == reply.to()) {
        arrivalAt(index)
            .filter(other -> Objects.equals(run.carries(other.start()), run.carries(reply.start())))
            .filter(other -> run.matter().requestIndex(other.start()) >= asked)
            .ifPresent(other -> bySender.put(other.from(), other));
      }
    }
    return List.copyOf(bySender.values());
  }

  private Optional<Arrow> arrivalAt(int index) {
    return index < 0
        ? Optional.empty()
        : run.arrows().ending(index).filter(Arrow::isHeard).findFirst();
  }

  /** A store's logs stand for its Paxos, and a group's lane for what happens within it. */
  private boolean hasArrow(Arrow message) {
    return !message.loopback()
        && !(run.isPaxos() && message.phase() != Phase.OTHER)
        && !(GroupLanes.areUsed(run) && GroupLanes.isInternal(message, run));
  }

  /** The client's request for the operation that the server of a step's last symbol proposes. */
  private Optional<Arrow> proposedRequest(List<Integer> points) {
    int server = run.lane(points.getLast());
    return points.stream()
        .filter(point -> run.lane(point) == server && run.event(point) instanceof TraceEvent.Start)
        .findFirst()
        .flatMap(start ->
            Operations.of(run).at(start).flatMap(operation -> lastRequest(operation, start)));
  }

  /** The last request for an operation that has reached the server of an event. */
  private Optional<Arrow> lastRequest(TimelineOperation operation, int now) {
    return IntStream.iterate(now, index -> index > operation.call(), index -> index - 1)
        .filter(index -> run.lane(index) == run.lane(now))
        .mapToObj(this::arrivalAt)
        .flatMap(Optional::stream)
        .filter(request -> request.from() == operation.client())
        .filter(
            request -> Operations.of(run).at(request.start()).filter(operation::equals).isPresent())
        .findFirst();
  }

  /** Where a store's server has last proposed and learned the operation that it replies to. */
  private List<Integer> consensusBefore(Arrow reply) {
    Operations operations = Operations.of(run);
    TimelineOperation operation = operations.at(reply.start()).orElse(null);
    if (!run.isPaxos() || operation == null || !run.isClient(reply.to())) {
      return List.of();
    }
    Map<Boolean, Integer> byLearning = new TreeMap<>();
    for (int index = requestOf(reply, run).end(); index < reply.start(); index++) {
      if (run.lane(index) != reply.from()) {
        continue;
      }
      boolean learns = Acceptors.of(run).learns(index);
      boolean proposes =
          run.event(index) instanceof TraceEvent.Start
              && NodeActions.start(index, run) == NodeActions.Start.FIRST;
      if ((learns || proposes)
          && operations.encodedIn(run.matter().value(index)).stream()
              .anyMatch(requested -> requested.operation().equals(operation))) {
        byLearning.put(learns, index);
      }
    }
    return List.copyOf(byLearning.values());
  }
}
