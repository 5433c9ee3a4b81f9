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
import paxoslab.visualizer.playback.state.ObjectHistory.Held;

/** Replays the clients' operations on the lab's model, in the order in which they took effect. */
record SerialReplay(Timeline timeline) {
  /**
   * The index at which an operation took effect: where a server first knew that it was chosen, or
   * else replied to it; -1 if it never did.
   */
  int effect(ClientOperation operation) {
    return timeline.cached(List.of(SerialReplay.class, operation), () -> findEffect(operation));
  }

  /**
   * Orders operations by when they take effect, and within one instance by their position in its
   * batch.
   */
  Comparator<ClientOperation> order() {
    return Comparator.comparingInt(this::effect).thenComparingInt(Operations.of(timeline)::rank);
  }

  private int findEffect(ClientOperation operation) {
    Operations operations = Operations.of(timeline);
    int chosen = operations.chosenAt(operation);
    // A write that no instance has chosen has no effect, whatever reply its client got.
    boolean proposed =
        !operation.isRead()
            && operations.on(operation.key()).stream()
                .anyMatch(one -> operations.chosenAt(one) >= 0);
    return proposed || chosen >= 0 ? chosen : replyIndex(operation);
  }

  /** The result that the sequential model gives an operation; "" if the model has none. */
  String expectedResult(ClientOperation operation) {
    return answer(between(0, effect(operation)), operation);
  }

  /** False if the sequential model's result differs from the one that the client got. */
  boolean confirms(ClientOperation operation) {
    String right = expectedResult(operation);
    return right.isEmpty() || right.equals(result(timeline, operation));
  }

  /**
   * Finds a second execution of {@code twice} that explains the result of {@code wrong}: repeating
   * it where a server replied again makes the model give exactly that result.
   */
  Optional<Held> repetition(ClientOperation twice, ClientOperation wrong) {
    int end = effect(wrong);
    for (int again : replies(twice, end).skip(1).toArray()) {
      List<ClientOperation> order = new ArrayList<>(between(0, again));
      String value = answer(order, twice);
      order.add(twice);
      order.addAll(between(again, end));
      if (answer(order, wrong).equals(result(timeline, wrong))) {
        return Optional.of(new Held(value, again, twice, true));
      }
    }
    return Optional.empty();
  }

  /** True if executing an operation twice differs from executing it once, as for an append. */
  boolean accumulates(ClientOperation operation) {
    return !queryStateAfter(List.of(operation), state -> state)
        .equals(queryStateAfter(List.of(operation, operation), state -> state));
  }

  private List<ClientOperation> between(int first, int end) {
    return Operations.of(timeline).all().stream()
        .filter(one -> effect(one) >= first && effect(one) < end)
        .sorted(order())
        .toList();
  }

  private String answer(List<ClientOperation> before, ClientOperation operation) {
    return queryStateAfter(before, state -> state.answer(call(timeline, operation)))
        .map(value -> Wording.value(value, Integer.MAX_VALUE))
        .orElse("");
  }

  private <T> Optional<T> queryStateAfter(
      List<ClientOperation> operations, Function<State, @Nullable T> question) {
    Optional<State> state = Labs.model(timeline.trace().header().lab()).map(Model::initial);
    try {
      for (ClientOperation one : operations) {
        state = state.map(before -> before.after(call(timeline, one)));
      }
      return state.map(question);
    } catch (SolutionException | IllegalArgumentException e) {
      return Optional.empty(); // The run is of another version of the lab.
    }
  }

  /** The indexes before {@code end} at which a server replies to an operation with success. */
  private IntStream replies(ClientOperation operation, int end) {
    return IntStream.range(operation.call(), end)
        .filter(
            i ->
                timeline.answersClient(i)
                    && timeline.event(i) instanceof TraceEvent.Reply r
                    && Replies.isOk(r.msg()))
        .filter(i -> Operations.of(timeline).at(i).equals(Optional.of(operation)));
  }

  /**
   * The index of the reply that the client used. A write took effect when that server first replied
   * to it, even if the reply was lost.
   */
  private int replyIndex(ClientOperation operation) {
    int heard = operation.isPending() ? -1 : timeline.cause(operation.result());
    if (heard >= 0 && timeline.event(heard) instanceof TraceEvent.Timeout) {
      // The client gave up. In a store on Paxos, only an instance would show an effect.
      return timeline.isPaxos() ? -1 : operation.result();
    }
    int sent = heard < 0 ? -1 : timeline.sent(heard);
    if (sent < 0) {
      return operation.result();
    }
    return replies(operation, operation.isRead() ? 0 : sent)
        .filter(i -> timeline.lane(i) == timeline.lane(sent))
        .findFirst()
        .orElse(sent);
  }

  /** A client's result as text; "–" for none. */
  static String result(Timeline timeline, ClientOperation operation) {
    TraceEvent end = operation.isPending() ? null : timeline.event(operation.result());
    return Wording.value(
        end instanceof TraceEvent.Result result ? result.value() : null, Integer.MAX_VALUE);
  }

  /** An operation as the lab's model knows it. */
  static Operation call(Timeline timeline, ClientOperation one) {
    TraceEvent.Call call = (TraceEvent.Call) timeline.event(one.call());
    return new Operation(
        one.client(), call.op(), "", call.arguments(), null, call.t(), Operation.PENDING);
  }
}
