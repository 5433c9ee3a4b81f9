package paxoslab.visualizer.playback.state;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import paxoslab.history.Model;
import paxoslab.history.Model.State;
import paxoslab.history.Operation;
import paxoslab.lab.Labs;
import paxoslab.solution.SolutionException;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Replies;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;
import paxoslab.visualizer.playback.state.ObjectHistory.Version;

/**
 * Computes the results that a correct service would have returned. It replays the clients'
 * operations one at a time on the lab's sequential {@link Model}, in the order in which they took
 * effect in the run. Events are given by id.
 */
record SerialReplay(Timeline timeline) {
  /**
   * The index at which an operation took effect: where a server first knew that it was chosen, or
   * else replied to it; -1 if it never did.
   */
  int effectIndex(TimelineOperation operation) {
    return timeline.cached(List.of(SerialReplay.class, operation), () -> findEffect(operation));
  }

  /**
   * Orders operations by when they take effect, and within one instance by their position in its
   * batch.
   */
  Comparator<TimelineOperation> order() {
    return Comparator.comparingInt(this::effectIndex)
        .thenComparingInt(Operations.of(timeline)::rank);
  }

  private int findEffect(TimelineOperation operation) {
    Operations operations = Operations.of(timeline);
    int chosen = operations.chosenAt(operation);
    // A write that no instance has chosen has no effect, whatever reply its client got.
    boolean mustBeChosen =
        !operation.isRead()
            && operations.onKey(operation.key()).stream()
                .anyMatch(other -> operations.chosenAt(other) >= 0);
    return mustBeChosen || chosen >= 0 ? chosen : replyIndex(operation);
  }

  /** The result that the sequential model gives an operation; "" if the model has none. */
  String expectedResult(TimelineOperation operation) {
    return resultAfter(operationsBetween(0, effectIndex(operation)), operation);
  }

  /** False if the sequential model's result differs from the one that the client got. */
  boolean confirms(TimelineOperation operation) {
    String expected = expectedResult(operation);
    return expected.isEmpty() || expected.equals(ObjectHistory.resultText(timeline, operation));
  }

  /**
   * Finds a second execution of {@code repeated} that explains the result of {@code wrong}. It
   * tries each further reply to {@code repeated} as the moment of that execution, until the model
   * gives that result.
   */
  Optional<Version> findRepetition(TimelineOperation repeated, TimelineOperation wrong) {
    int end = effectIndex(wrong);
    for (int laterReply : successfulReplies(repeated, end).skip(1).toArray()) {
      List<TimelineOperation> order = new ArrayList<>(operationsBetween(0, laterReply));
      String value = resultAfter(order, repeated);
      order.add(repeated);
      order.addAll(operationsBetween(laterReply, end));
      if (resultAfter(order, wrong).equals(ObjectHistory.resultText(timeline, wrong))) {
        return Optional.of(new Version(value, laterReply, repeated, true));
      }
    }
    return Optional.empty();
  }

  /** True if executing an operation twice differs from executing it once, as for an append. */
  boolean accumulates(TimelineOperation operation) {
    return !queryStateAfter(List.of(operation), state -> state)
        .equals(queryStateAfter(List.of(operation, operation), state -> state));
  }

  private List<TimelineOperation> operationsBetween(int first, int end) {
    return Operations.of(timeline).all().stream()
        .filter(operation -> effectIndex(operation) >= first && effectIndex(operation) < end)
        .sorted(order())
        .toList();
  }

  private String resultAfter(List<TimelineOperation> before, TimelineOperation operation) {
    return queryStateAfter(before, state -> state.answer(toModelOperation(timeline, operation)))
        .map(value -> Wording.value(value, Integer.MAX_VALUE))
        .orElse("");
  }

  private <T> Optional<T> queryStateAfter(
      List<TimelineOperation> operations, Function<State, @Nullable T> query) {
    Optional<State> state = Labs.model(timeline.trace().header().lab()).map(Model::initial);
    try {
      for (TimelineOperation operation : operations) {
        state = state.map(before -> before.after(toModelOperation(timeline, operation)));
      }
      return state.map(query);
    } catch (SolutionException | IllegalArgumentException _) {
      return Optional.empty(); // The run is of another version of the lab.
    }
  }

  /** The indexes before {@code end} at which a server replies to an operation with success. */
  private IntStream successfulReplies(TimelineOperation operation, int end) {
    return IntStream.range(operation.call(), end)
        .filter(i ->
            timeline.answersClient(i)
                && timeline.event(i) instanceof TraceEvent.Reply reply
                && Replies.isOk(reply.msg()))
        .filter(i -> Operations.of(timeline).at(i).equals(Optional.of(operation)));
  }

  /**
   * The index of the reply that the client used. A write took effect when that server first replied
   * to it, even if the reply was lost.
   */
  private int replyIndex(TimelineOperation operation) {
    int completion = operation.isPending() ? -1 : timeline.cause(operation.result());
    if (completion >= 0 && timeline.event(completion) instanceof TraceEvent.Timeout) {
      // The client gave up. In a store on Paxos, only an instance would show an effect.
      return timeline.isPaxos() ? -1 : operation.result();
    }
    int sent = completion < 0 ? -1 : timeline.sent(completion);
    if (sent < 0) {
      return operation.result();
    }
    return successfulReplies(operation, operation.isRead() ? 0 : sent)
        .filter(i -> timeline.lane(i) == timeline.lane(sent))
        .findFirst()
        .orElse(sent);
  }

  /** An operation as the lab's model knows it. */
  static Operation toModelOperation(Timeline timeline, TimelineOperation operation) {
    TraceEvent.Invoke call = (TraceEvent.Invoke) timeline.event(operation.call());
    return new Operation(
        operation.client(), call.op(), "", call.arguments(), null, call.t(), Operation.PENDING);
  }
}
