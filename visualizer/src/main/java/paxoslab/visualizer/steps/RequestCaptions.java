package paxoslab.visualizer.steps;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.GroupLanes;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;
import paxoslab.visualizer.playback.narration.MessageLabel;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.visualizer.playback.state.ShardHistory;
import paxoslab.visualizer.playback.state.TimelineOperation;

/** Describes the requests that a node sends in one step of a replay, and their losses. */
record RequestCaptions(Timeline run) {
  /** The predicate of the sender, such as {@code sends prepare 3 to all}. */
  String describe(List<Arrow> requests, ActionGroup step) {
    Arrow first = requests.getFirst();
    String receivers = describeReceivers(requests);
    TimelineOperation operation = Operations.of(run).at(first.start()).orElse(null);
    if (operation != null && operation.client() == first.from()) {
      String text = operation.text(Wording.LABEL_VALUE);
      long number = new ReplyCaptions(run).requestNumber(first, operation);
      // The log's cells have this number.
      Optional<String> id =
          Operations.of(run)
              .sentAt(first.start())
              .filter(_ -> run.isPaxos())
              .map(sent -> "op " + sent.id().opId());
      if (number > 1) {
        int trigger = Origins.trigger(run, first.start());
        boolean timesOut = trigger >= 0 && run.event(trigger) instanceof TraceEvent.Timeout;
        return (timesOut ? "times out and " : "")
            + "retries %s at %s (%sattempt %d)"
                .formatted(text, receivers, id.map(op -> op + ", ").orElse(""), number);
      }
      boolean stepBeginsWithCall = operation.call() == step.actions().getFirst().index();
      return "sends %s to %s%s"
          .formatted(
              stepBeginsWithCall ? "it" : text, receivers, id.map(op -> " as " + op).orElse(""));
    }
    Optional<String> shards = movedShards(first);
    if (shards.isPresent()) {
      return "sends %s to %s".formatted(shards.get(), receivers);
    }
    int trigger = Origins.trigger(run, first.start());
    boolean beginsElection = trigger >= 0 && ServerTable.ofReplication(run).beginsElection(trigger);
    return "%ssends %s to %s"
        .formatted(
            beginsElection ? "times out and " : "",
            ReplyCaptions.quotedLabel(first, run),
            receivers);
  }

  /** A handover's own label would name both groups a second time. */
  private Optional<String> movedShards(Arrow request) {
    if (!GroupLanes.areUsed(run)) {
      return Optional.empty();
    }
    ShardHistory history = ShardHistory.ofGroups(run);
    Object message = run.carries(request.start());
    return history.moves().stream()
        .filter(move -> move.from() == history.groupOf(request.from()))
        .filter(move -> Objects.equals(message, run.carries(move.leaves())))
        .findFirst()
        .map(move -> history.describe(move.shards()));
  }

  private String describeReceivers(List<Arrow> requests) {
    Arrow first = requests.getFirst();
    List<Integer> receivers = requests.stream().map(Arrow::to).distinct().toList();
    if (receivers.size() > 1
        && run.peerLanes().stream()
            .allMatch(lane -> lane == first.from() || receivers.contains(lane))) {
      return run.isClient(first.from()) ? "all servers" : "all";
    }
    return (receivers.equals(List.of(first.from()))
            ? "itself"
            : ReplyCaptions.listNames(receivers, first, run))
        + (otherRequests(requests).isEmpty() ? "" : ", among others");
  }

  /** The rest of a broadcast, whose arrows this step doesn't show. */
  private List<Arrow> otherRequests(List<Arrow> shown) {
    Arrow request = shown.getFirst();
    return IntStream.rangeClosed(run.firstOfStep(request.start()), run.lastOfStep(request.start()))
        .boxed()
        .flatMap(run.arrows()::leaving)
        .filter(other ->
            !other.loopback() && shown.stream().noneMatch(drawn -> drawn.to() == other.to()))
        .filter(other -> MessageLabel.of(other, run).equals(MessageLabel.of(request, run)))
        .toList();
  }

  /** Names the receivers of the requests that are lost by the end of the action. */
  String lossSuffix(Action action) {
    List<Arrow> requests = action.layer().arrows();
    List<Arrow> others = otherRequests(requests);
    List<Integer> lostReceivers =
        Stream.concat(
                requests.stream().filter(request -> request.end() <= action.index()),
                others.stream().filter(request -> request.end() <= run.lastOfStep(request.start())))
            .filter(Arrow::isLost)
            .map(Arrow::to)
            .toList();
    if (lostReceivers.isEmpty()) {
      return "";
    } else if (requests.size() == 1 && others.isEmpty()) {
      return "; the message " + ReplyCaptions.describeLoss(requests.getFirst(), run);
    }
    return (lostReceivers.size() == 1
            ? "; the message to %s is lost"
            : "; the messages to %s are lost")
        .formatted(ReplyCaptions.listNames(lostReceivers, requests.getFirst(), run));
  }
}
