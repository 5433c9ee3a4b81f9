package paxoslab.visualizer.steps;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.VirtualTime;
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
  /** The number of events within which an equal request counts as a resend. */
  private static final int MAX_RESEND_DISTANCE = 1_000;

  /** The predicate of the sender, such as {@code sends prepare 3 to all}. */
  String describe(List<Arrow> requests, ActionGroup step) {
    Arrow first = requests.getFirst();
    String receivers = describeReceivers(requests);
    TimelineOperation operation = Operations.of(run).at(first.start()).orElse(null);
    if (operation != null && operation.client() == first.from()) {
      String text = operation.text(Wording.LABEL_VALUE);

      if (isRetry(first, operation)) {
        int trigger = Origins.trigger(run, first.start());
        boolean timesOut = trigger >= 0 && run.event(trigger) instanceof TraceEvent.Timeout;
        return (timesOut ? "times out and " : "") + "retries %s at %s".formatted(text, receivers);
      }
      boolean stepBeginsWithCall = operation.call() == step.actions().getFirst().index();
      return "sends %s to %s".formatted(stepBeginsWithCall ? "it" : text, receivers);
    }
    Optional<String> shards = movedShards(first);
    if (shards.isPresent()) {
      return "%s %s to %s".formatted(verb(first, run), shards.get(), receivers);
    }
    return "%s%s %s to %s"
        .formatted(
            electionPrefix(first),
            verb(first, run),
            ReplyCaptions.quotedLabel(first, run),
            receivers);
  }

  /**
   * A candidate may get other messages while it saves its vote, and its timeout is then no longer
   * news.
   */
  private String electionPrefix(Arrow request) {
    int trigger = Origins.trigger(run, request.start());
    if (trigger < 0 || !ServerTable.ofReplication(run).beginsElection(trigger)) {
      return "";
    }
    boolean isInterrupted =
        IntStream.range(trigger, request.start())
            .anyMatch(index ->
                run.event(index) instanceof TraceEvent.Deliver arrival
                    && arrival.to() == request.from());
    return isInterrupted
        ? "timed out at %s, and now ".formatted(VirtualTime.formatPrecise(run.time(trigger)))
        : "times out and ";
  }

  private boolean isRetry(Arrow request, TimelineOperation operation) {
    return Operations.of(run).messages(operation).stream()
        .anyMatch(sent ->
            sent.from() == request.from() && run.time(sent.start()) < run.time(request.start()));
  }

  /** "resends" if the receiver has lately been sent the same, and otherwise "sends". */
  static String verb(Arrow request, Timeline run) {
    int trigger = Origins.trigger(run, request.start());
    if (run.isClient(request.from())
        && trigger >= 0
        && !Objects.equals(run.matter().requestMessage(trigger), run.carries(request.start()))) {
      return "sends"; // The page has another request as its cause.
    }
    MessageLabel label = MessageLabel.of(request, run);
    int first =
        label.kind() == MessageLabel.Kind.HEARTBEAT
            ? request.start()
            : request.start() - MAX_RESEND_DISTANCE;
    boolean isResend =
        IntStream.range(Math.max(0, first), request.start())
            .anyMatch(index ->
                run.event(index) instanceof TraceEvent.Send earlier
                    && earlier.t() < run.time(request.start())
                    && earlier.from() == request.from()
                    && laneOf(earlier.to(), run) == laneOf(request.to(), run)
                    && earlier.msg().equals(run.carries(request.start())));

    return isResend ? "resends" : "sends";
  }

  private static int laneOf(int node, Timeline run) {
    return GroupLanes.areUsed(run) ? GroupLanes.laneOf(node, run) : node;
  }

  /** A handover's own label would name both groups a second time. */
  Optional<String> movedShards(Arrow request) {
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
    List<Integer> drawn = requests.stream().map(Arrow::to).distinct().toList();
    List<Integer> receivers = allReceivers(first);
    List<Integer> others = drawn.stream().filter(lane -> lane != first.from()).toList();
    // A violation's diagram may have only a part of a broadcast.
    boolean isPart =
        receivers.stream().anyMatch(lane -> lane != first.from() && !drawn.contains(lane));
    return isPart && !others.isEmpty()
        ? ReplyCaptions.listNames(others, first, run) + ", among others"
        : describeReceivers(isPart ? receivers : drawn, first);
  }

  /** The nodes to which a request's sender sends the same in one go. */
  private List<Integer> allReceivers(Arrow request) {
    return IntStream.rangeClosed(run.firstOfStep(request.start()), run.lastOfStep(request.start()))
        .mapToObj(run::event)
        .filter(TraceEvent.Send.class::isInstance)
        .map(TraceEvent.Send.class::cast)
        .filter(send -> send.msg().equals(run.carries(request.start())))
        .map(TraceEvent.Send::to)
        .distinct()
        .toList();
  }

  private String describeReceivers(List<Integer> receivers, Arrow first) {
    if (receivers.size() > 1
        && run.peerLanes().stream()
            .allMatch(lane -> lane == first.from() || receivers.contains(lane))) {
      return run.isClient(first.from()) ? "all servers" : "all";
    }
    return receivers.equals(List.of(first.from()))
        ? "itself"
        : ReplyCaptions.listNames(receivers, first, run);
  }

  /** Names the receivers of the requests that are lost by the end of the action. */
  String lossSuffix(Action action) {
    List<Arrow> requests =
        action.layer().arrows().stream().filter(request -> !request.loopback()).toList();
    List<Arrow> lost =
        requests.stream()
            .filter(request -> request.isLost() && request.end() <= action.index())
            .toList();
    if (lost.isEmpty()) {
      return "";
    } else if (requests.size() == 1) {
      return ", but it " + ReplyCaptions.describeLoss(lost.getFirst(), run);
    } else if (lost.size() == requests.size()) {
      return ", but it reaches nobody";
    }
    return (lost.size() == 1 ? "; the one to %s is lost" : "; those to %s are lost")
        .formatted(
            ReplyCaptions.listNames(lost.stream().map(Arrow::to).toList(), lost.getFirst(), run));
  }
}
